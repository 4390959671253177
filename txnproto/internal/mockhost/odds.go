package mockhost

import (
	"slices"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// Odds are the relative speeds of the steps in one random run. Each run has its own, because a bug often needs one kind of
// step, or one transaction, to be much slower than the rest.
type Odds struct {
	random *rng.Stream
	kinds  [NumStepKinds]uint64
	txns   []uint64 // by Step.Txn
	// open limits the transactions that have begun, but are not over.
	open int
	// A step of the kind pauseAfter can make its transaction much slower than the others, and its next step ends that.
	pauseAfter StepKind
	paused     int
	// stall is the number of steps after which the first transaction waits for all others, or 0.
	stall         int
	leaderChanges int
	// atRisk counts the transactions for which a new leader of a shard matters most.
	atRisk func(*Execution, *Shard) int

	options []option // reused by takeStep
}

const pauseFactor = 1024

// newOdds returns equal odds for some kinds of step.
func newOdds(r *rng.Stream, open int, kinds ...StepKind) *Odds {
	o := &Odds{random: r, open: open, pauseAfter: NumStepKinds}
	for _, kind := range kinds {
		o.kinds[kind] = 1
	}
	return o
}

func drawOdds(r *rng.Stream, steps StepKinds, open int) *Odds {
	o := newOdds(r, open)
	for kind := range o.kinds {
		o.kinds[kind] = pick[uint64](r, 8, 64, 512)
	}
	for _, fault := range []StepKind{StepAbort, StepAbandon, StepTick} {
		o.kinds[fault] = pick[uint64](r, 0, 0, 0, 1, 8)
	}
	if steps.Has(StepPrepare) { // A whole commit leaves no room between its steps.
		o.kinds[StepCommit] *= r.Uint64n(2)
	}
	for kind := range NumStepKinds {
		if !steps.Has(kind) {
			o.kinds[kind] = 0
		}
	}
	o.pauseAfter = pick(r, StepOp, StepOp, StepPrepare, StepDecide, StepInstall, StepFinish)
	if steps.Has(StepLeader) {
		o.leaderChanges = pick(r, 1, 2, 3)
		if r.Uint64n(2) == 0 {
			o.atRisk, o.pauseAfter = inDoubt, pick(r, o.pauseAfter, StepPrepare, StepDecide)
		} else {
			o.atRisk, o.pauseAfter = overtaken, pick(r, StepOp, StepBegin)
		}
	}
	return o
}

// RunAtRandom is Run, but takes only the programs from the schedule, and draws the steps.
func (e *Execution) RunAtRandom(o *Odds) error {
	e.start()
	o.txns = []uint64{2}
	for range e.txns {
		o.addTransaction()
	}
	for range 20 * (len(e.txns) + len(e.given.Steps)) { // Timers and messages may go on for ever.
		if _, ok := o.takeStep(e); !ok {
			break
		}
	}
	return e.complete()
}

// addTransaction draws the speed of the next transaction.
func (o *Odds) addTransaction() { o.txns = append(o.txns, pick[uint64](o.random, 1, 4)) }

// takeStep draws a step and takes it, unless there is none.
func (o *Odds) takeStep(e *Execution) (_ Step, ok bool) {
	options := o.appendOptions(o.options[:0], e)
	o.options = options
	if len(options) == 0 || e.failure != nil {
		return Step{}, false
	}
	drawn := o.random.Uint64n(options[len(options)-1].upTo)
	step := options[slices.IndexFunc(options, func(x option) bool { return drawn < x.upTo })].step
	if step.Kind == StepLeader {
		o.leaderChanges--
	}
	if step.Txn == 1 && len(e.taken)+1 == o.stall {
		o.txns[1] = 0
	}
	switch {
	case step.Txn == o.paused:
		o.paused = 0
	case o.paused == 0 && step.Kind == o.pauseAfter && o.random.Uint64n(3) > 0:
		o.paused = step.Txn
	}
	if e.try(step); o.kinds[StepDeliver] == 0 { // Messages take no time.
		e.deliverAll()
	}
	return step, true
}

// An option is a step that can come next.
type option struct {
	step Step
	upTo uint64 // the sum of the odds of this and the earlier options
}

// retryWindow is the number of transactions that are over, but can still be retried.
const retryWindow = 8

func (o *Odds) appendOptions(options []option, e *Execution) []option {
	var sum uint64
	offer := func(s Step, odds uint64) {
		odds *= o.txns[s.Txn]
		if s.Txn == 0 || s.Txn != o.paused {
			odds *= pauseFactor
		}
		if odds > 0 {
			sum += odds
			options = append(options, option{s, sum})
		}
	}
	open, aborted := 0, 0
	for _, t := range e.txns[max(0, e.over-retryWindow):] {
		if t.aborted() && !t.retried {
			aborted = t.number
		}
		if t.isOver() {
			continue
		}
		if open++; open > o.open || t.number > 1 && len(e.taken) < o.stall {
			break
		}
		t.eachAllowed(aborted, func(s Step) {
			rollsBack := t.rollsBack && t.committing && !t.aborted()
			if s.Kind == StepAbort && (t.aborted() || rollsBack) { // It is no fault then.
				offer(s, max(1, o.kinds[StepFinish]))
			} else if !rollsBack {
				offer(s, o.kinds[s.Kind])
			}
		})
		if t.a == nil { // Transactions begin in their order.
			break
		}
	}
	if open == 0 {
		return options
	}
	for _, m := range e.held {
		offer(Step{Kind: StepDeliver, Shard: m.from, To: m.to}, o.kinds[StepDeliver])
	}
	if e.Loop.Len() > 0 && (e.Protocol.Sequenced || sum == 0 && o.stall == 0) { // Its epochs are no faults, and neither is the end of a wait.
		offer(Step{Kind: StepTick}, max(1, o.kinds[StepDeliver]))
	} else if sum > 0 {
		offer(Step{Kind: StepTick}, o.kinds[StepTick])
	}
	for _, shard := range e.Shards {
		// The odds follow those of the other steps, so that a leader can change at any point, and most often with work to recover.
		if o.leaderChanges > 0 && sum > 0 {
			sum += sum * uint64(1+40*o.atRisk(e, shard)) / 100
			options = append(options, option{Step{Kind: StepLeader, Shard: shard.id}, sum})
		}
	}
	return options
}

// inDoubt counts the writers that a new leader would have to recover, and that can still commit then.
func inDoubt(_ *Execution, s *Shard) (n int) {
	for _, b := range s.prepared {
		outcome := b.attempt.Outcome
		if !b.logged && len(b.tx.Puts) > 0 && (outcome == txnproto.Committed || outcome == txnproto.Undecided && s.d.Protocol.DropReadOnly) {
			n++
		}
	}
	return n
}

// overtaken counts the transactions that have yet to reach a shard on which a younger one has committed. A new leader does not
// know what that one has read.
func overtaken(e *Execution, s *Shard) (n int) {
	for _, t := range e.txns {
		if t.a == nil || t.a.Outcome != txnproto.Undecided || t.a.branches[s.id] != nil {
			continue
		}
		isHere := func(op txnproto.Op) bool { return e.ShardOf(op.Key) == s }
		isYounger := func(a *Attempt) bool { return a.ID > t.a.ID && a.branches[s.id] != nil }
		if slices.ContainsFunc(t.ops, isHere) && slices.ContainsFunc(e.History, isYounger) {
			n++
		}
	}
	return n
}
