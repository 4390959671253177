package exercise

import (
	"strconv"

	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
	"interleave/txnproto/schedule/notation"
)

var actions = [...]trace.Action{
	notation.Begin: trace.Begin, notation.Read: trace.Read, notation.Write: trace.Write, notation.Commit: trace.Commit,
	notation.Abort: trace.Abort, notation.Lock: trace.Lock, notation.Unlock: trace.Unlock, notation.Downgrade: trace.Downgrade,
	notation.Validate: trace.Validate, notation.Finish: trace.Finish,
}

var traceDecisions = map[Decision]trace.Decision{
	Done: trace.Done, Granted: trace.Granted, Blocked: trace.Blocked, Deadlock: trace.Blocked, Released: trace.Released,
	Deferred: trace.Deferred, Aborted: trace.Aborted, NotRun: trace.NotRun, Valid: trace.Valid, Invalid: trace.Aborted,
}

// model converts the steps of a finished run to the form from which the text is rendered.
func (h *host) model() []trace.Step {
	steps := make([]trace.Step, len(h.run.Steps))
	for i := range steps {
		s := &h.run.Steps[i]
		step := trace.Step{
			Number: s.Number, Txn: s.Txn, Attempt: 1, Resumed: s.Late, Decision: traceDecisions[s.Decision], Reason: h.cause(s),
			Op:     trace.Op{Action: actions[s.op.Action], Mode: string(s.op.Mode), Text: s.Op, Short: s.op.Short()},
			Effect: trace.Effect{Held: s.Held, Finishes: s.finishes}, State: s.state, Explanation: s.State,
		}
		for _, item := range s.op.Items {
			step.Op.Items = append(step.Op.Items, schedule.Item(item))
		}
		if s.Number > 0 && !s.Late {
			step.Label = strconv.Itoa(s.Number)
		}
		if s.Decision == Done && s.op.Action == notation.Commit {
			step.Decision = trace.Committed
		} else if s.Decision == Done && s.op.Action == notation.Abort {
			step.Decision = trace.RolledBack
		}
		steps[i] = step
	}
	trace.Complete(steps, &trace.State{}, func(t schedule.Txn) uint64 { return h.named(t).Timestamp })
	return steps
}

func (h *host) cause(s *Step) trace.Reason {
	r := s.cause
	r.By, r.Cycle = s.By, s.Cycle
	for _, b := range s.Blockers {
		r.Blockers = append(r.Blockers, trace.Blocker{Txn: b.Txn, Holds: b.Holds, Queued: b.Holds == "", Wounded: b.Wounded})
	}
	for _, c := range s.Comparisons {
		r.Intersections = append(r.Intersections, c.model())
	}
	switch s.Decision {
	case Blocked, Deadlock:
		r.Kind, r.Item, r.Mode = trace.LockConflict, schedule.Item(s.op.Items[0]), ""
		if h.run.decidesByAge() {
			for _, b := range s.Blockers {
				r.Comparisons = append(r.Comparisons, h.compareAges(s.Txn, b.Txn)...)
			}
		}
	case Valid:
		r.Kind = trace.NoConflict
	case Invalid:
		r.Kind = trace.CauseOf(txnproto.Validation)
	case Aborted:
		if r.Kind, r.Item, r.Mode = trace.Cause(s.Reason), "", ""; s.op.Action == notation.Lock {
			r.Item = schedule.Item(s.op.Items[0])
		}
		if r.Kind.Is(txnproto.Deadlock) {
			if r.Policy = h.policy; s.Cycle != nil && (h.policy == "youngest" || h.policy == "oldest") {
				r.Comparisons = h.compareAges(s.Txn, s.Cycle[1:len(s.Cycle)-1]...)
			}
		}
		if s.By != nil && h.exercise.Kind == notation.Locking {
			r.Comparisons = h.compareAges(s.Txn, *s.By)
		}
	default:
	}
	return r
}

// compareAges compares the timestamp of t with that of each of the others.
func (h *host) compareAges(t schedule.Txn, others ...schedule.Txn) (all []trace.Comparison) {
	stamp := func(t schedule.Txn) trace.Stamp { return trace.TimestampOf(t, h.named(t).Timestamp) }
	for _, other := range others {
		all = append(all, trace.Comparison{Left: stamp(t), Right: stamp(other)})
	}
	return all
}
