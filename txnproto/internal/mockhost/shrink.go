package mockhost

import (
	"reflect"
	"slices"

	"interleave/txnproto"
)

// Shrink tries ever simpler forms of a failing schedule, by delta debugging, until exhausted reports true. The last one that
// fails is the simplest.
func Shrink(s Schedule, fails func(Schedule) bool, exhausted func() bool) {
	k := shrinker{best: s, fails: fails, exhausted: exhausted}
	for k.improved = true; k.improved; {
		k.improved = false
		k.removeTransactions()
		k.removeFreedoms()
		k.removeSteps()
		k.simplifySteps()
	}
}

type shrinker struct {
	best      Schedule
	fails     func(Schedule) bool
	exhausted func() bool
	improved  bool
}

// try keeps an edit if the schedule still fails.
func (k *shrinker) try(edit func(*Schedule)) bool {
	if k.exhausted() {
		return false
	}
	s := k.best
	s.Steps = slices.Clone(s.Steps)
	edit(&s)
	s = s.renumbered()
	if reflect.DeepEqual(s, k.best) || !k.fails(s) {
		return false
	}
	k.best, k.improved = s, true
	return true
}

func (k *shrinker) remove(unwanted func(Step) bool) {
	k.try(func(s *Schedule) { s.Steps = slices.DeleteFunc(s.Steps, unwanted) })
}

func (k *shrinker) removeTransactions() {
	for size := max(1, k.best.txns()/2); size > 0; size /= 2 {
		for last := k.best.txns(); last >= size; last -= size {
			k.remove(func(step Step) bool { return last-size < step.Txn && step.Txn <= last })
		}
	}
}

// removeFreedoms leaves only those that the failure needs, which tells the author where to look.
func (k *shrinker) removeFreedoms() {
	for i := range modeNames {
		k.try(func(s *Schedule) {
			*s.modes()[i] = false
			s.Coarse, s.Delays = k.best.Coarse, k.best.Delays // They are no freedoms of the engine, but of the protocol.
		})
	}
	for shards := 1; shards < k.best.Shards; shards++ {
		k.try(func(s *Schedule) {
			s.Shards = shards
			for i := range s.Steps {
				s.Steps[i].Shard %= txnproto.ShardID(shards)
				s.Steps[i].To %= txnproto.ShardID(shards)
			}
		})
	}
	k.try(func(s *Schedule) {
		for i, step := range s.Steps {
			if step.Kind == StepPrepare || step.Kind == StepDecide {
				s.Steps[i] = Step{Kind: StepCommit, Txn: step.Txn}
			}
		}
	})
	for kind := NumStepKinds - 1; kind > StepOp; kind-- {
		k.remove(func(step Step) bool { return step.Kind == kind })
	}
}

func (k *shrinker) removeSteps() {
	for i := len(k.best.Steps) - 1; i >= 0; i-- {
		k.try(func(s *Schedule) { s.Steps = slices.Delete(s.Steps, i, i+1) })
	}
}

// simplifySteps prefers the textbook's steps and operations.
func (k *shrinker) simplifySteps() {
	for i := range k.best.Steps {
		var simpler []Step
		switch step := k.best.Steps[i]; {
		case step.Kind > StepAbort && step.Txn > 0:
			simpler = []Step{{Kind: StepCommit, Txn: step.Txn}, {Kind: StepAbort, Txn: step.Txn}, {Kind: StepBegin, Txn: step.Txn}}
		case step.Kind == StepOp:
			for _, kind := range rowOps[:2] {
				simpler = append(simpler, Step{Txn: step.Txn, Op: txnproto.Op{Kind: kind, Key: step.Op.Key}})
			}
			if slices.Contains(simpler, step) {
				continue
			}
			simpler = append(simpler, Step{Txn: step.Txn, Op: txnproto.Op{Kind: step.Op.Kind, Key: step.Op.Key, End: step.Op.End, Value: step.Op.Value}})
		}
		for _, step := range simpler {
			if k.try(func(s *Schedule) { s.Steps[i] = step }) {
				break
			}
		}
	}
}
