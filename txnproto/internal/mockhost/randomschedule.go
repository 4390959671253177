package mockhost

import (
	"slices"

	"interleave/sim/rng"
	"interleave/txnproto"
)

// Freedoms say what the engine may do to a protocol, beyond what it may do to all.
type Freedoms struct {
	Scans, Buffering, ReadOnly, LeaderChanges bool
}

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
}

const pauseFactor = 1024

// One in so many runs has a stalled transaction among many, and another has a deep queue.
const largeEvery = 100

// DrawSchedule returns the programs of a random run, and the odds for RunAtRandom.
func DrawSchedule(r *rng.Stream, f Freedoms) (Schedule, *Odds) {
	below := func(n int) int { return int(r.Uint64n(uint64(n))) }
	s := Schedule{Shards: []int{1, 2, 2, 2, 2, 3}[below(6)], Buffered: f.Buffering && below(3) == 0, ReadOnly: f.ReadOnly && below(2) == 0}
	txns, keys, ops := 3+below(4), []int{1, 2, 2, 2, 2, 2, 3, 3, 4}[below(9)], 2+below(2)
	o := &Odds{random: r, open: 2 + below(txns)}
	for kind := range o.kinds {
		o.kinds[kind] = 8 << (3 * below(3))
	}
	for _, fault := range []StepKind{StepAbort, StepAbandon, StepTick} {
		o.kinds[fault] = []uint64{0, 0, 0, 1, 8}[below(5)]
	}
	o.kinds[StepCommit] *= uint64(below(2)) // It leaves no room between the steps of a commit.
	o.pauseAfter = []StepKind{StepOp, StepOp, StepPrepare, StepDecide, StepInstall, StepFinish}[below(6)]
	if f.LeaderChanges {
		o.leaderChanges = 1 + below(3)
		if below(2) == 0 {
			o.atRisk, o.pauseAfter = inDoubt, []StepKind{o.pauseAfter, StepPrepare, StepDecide}[below(3)]
		} else {
			o.atRisk, o.pauseAfter = overtaken, []StepKind{StepOp, StepBegin}[below(2)]
		}
	}
	switch below(largeEvery) {
	case 0:
		txns, keys = 30+below(70), min(keys, 2)
		o.open, o.stall = 2, 1+below(2)
	case 1:
		txns, keys, ops = 45, 1, 1
		o.open, o.kinds[StepOp] = txns, 1<<20
	}
	kinds, first := rowOps[:2+below(2)], 0
	if below(3) == 0 {
		kinds, first = rowOps, below(ScheduleKeys-keys+1)
		if f.Scans {
			kinds = append(slices.Clip(kinds), txnproto.Scan, txnproto.Scan)
		}
	}
	o.txns = append(o.txns, 2)
	for txn := 1; txn <= txns; txn++ {
		o.txns = append(o.txns, 1<<(2*below(2)))
		for range 1 + max(below(ops), below(ops)) {
			op := txnproto.Op{Kind: kinds[below(len(kinds))], Key: txnproto.Key(first + below(keys))}
			if op.Kind == txnproto.Scan {
				op.End = min(op.Key+1+txnproto.Key(below(3)), ScheduleKeys)
			}
			s.Steps = append(s.Steps, Step{Txn: txn, Op: op})
		}
	}
	return s, o
}

// RunAtRandom is Run, but takes only the programs from the schedule, and draws the steps.
func (e *Execution) RunAtRandom(o *Odds) error {
	e.start()
	var options []option
	for range 40 * len(e.txns) { // Timers and messages may go on for ever.
		options = o.appendOptions(options[:0], e)
		if len(options) == 0 {
			break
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
		e.try(step)
	}
	return e.complete()
}

// An option is a step that can come next.
type option struct {
	step Step
	upTo uint64 // the sum of the odds of this and the earlier options
}

func (o *Odds) appendOptions(options []option, e *Execution) []option {
	var sum uint64
	offer := func(s Step, odds uint64) {
		odds *= o.txns[s.Txn]
		if s.Txn == 0 || s.Txn != o.paused {
			odds *= pauseFactor
		}
		if odds > 0 && e.allows(s) {
			sum += odds
			options = append(options, option{s, sum})
		}
	}
	open, aborted := 0, 0
	for _, t := range e.txns {
		if t.aborted() && !t.retried {
			aborted = t.number
		}
		if t.isOver() {
			continue
		}
		if open++; open > o.open || t.number > 1 && len(e.taken) < o.stall {
			break
		}
		for kind := range StepFinish + 1 {
			s, odds := Step{Kind: kind, Txn: t.number}, o.kinds[kind]
			if kind == StepRetry {
				s.Earlier = aborted
			} else if kind == StepAbort && t.aborted() { // It is no fault then.
				odds = o.kinds[StepFinish]
			}
			offer(s, odds)
			for s.Shard = 1; kind >= StepFlush && int(s.Shard) < len(e.Shards); s.Shard++ {
				offer(s, odds)
			}
		}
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
	offer(Step{Kind: StepTick}, o.kinds[StepTick])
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
