package stepwise

import (
	"slices"
	"strconv"
	"time"

	"interleave/sim/stepwise/trace"
	"interleave/sim/stepwise/tracefmt"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// model returns the steps in the form from which the text and the timeline are rendered.
func (r *Result) model() []trace.Step {
	steps := make([]trace.Step, len(r.Steps))
	timed := r.schedule != nil && (r.schedule.Timed || r.waitsForTimer())
	for i := range r.Steps {
		s := &r.Steps[i]
		steps[i] = s.model(r.TimestampUse)
		if timed {
			steps[i].Time = time.Duration(s.At).Round(StepTime / 100).String()
		}
	}
	trace.Complete(steps, &trace.State{}, func(schedule.Txn) uint64 { return 0 }) // every attempt has a begin
	return steps
}

// waitsForTimer reports whether an operation resumes long after the step before it. Without the times, that step would seem
// to be the cause.
func (r *Result) waitsForTimer() bool {
	for i := 1; i < len(r.Steps); i++ {
		s := &r.Steps[i]
		if s.Late && s.Event == StepGranted && time.Duration(s.At-r.Steps[i-1].At) > StepTime/2 {
			return true
		}
	}
	return false
}

func (e StepEvent) decision() trace.Decision {
	switch e {
	case StepWaits:
		return trace.Blocked
	case StepRolledBack:
		return trace.RolledBack
	case StepMarked:
		return trace.Done
	case StepPlaced:
		return trace.Sequenced
	default: // The other events have the names of their decisions.
		return trace.Decision(e)
	}
}

func (s *Step) model(use TimestampUse) trace.Step {
	out := trace.Step{
		Number: max(s.Number, s.op+1), Txn: s.Txn, Attempt: s.Attempt, Op: s.operation(), Resumed: s.Late,
		Decision: s.Event.decision(), Reason: s.cause(use), State: s.state, Explanation: s.State,
		Effect: trace.Effect{Skipped: s.Skipped, Timestamp: s.Timestamp, Position: s.Place},
	}
	if s.Number > 0 {
		out.Label = strconv.Itoa(s.Number)
	}
	if s.Timestamp != 0 {
		out.FirstTimestamp = s.first
	}
	for _, x := range s.Reads {
		out.Reads = append(out.Reads, x.model())
	}
	switch {
	case s.Event == StepComputed && s.value != nil:
		out.Result = trace.Ref(schedule.NewItemValue(out.Op.Variable, s.value))
	case s.Event == StepGranted && s.source != nil && s.source.Kind.Writes():
		out.Wrote = &trace.Value{ItemValue: schedule.NewItemValue(s.source.Item, s.value), Writer: &out.Txn}
		if s.source.Kind == schedule.Delete {
			out.Wrote.State = stateAbsent
		}
	}
	return out
}

func (s *Step) operation() trace.Op {
	switch {
	case s.source != nil:
		return trace.OpOf(*s.source)
	case s.Event == StepBegun:
		return trace.OpOf(schedule.Op{Kind: schedule.Begin, Txn: s.Txn})
	case s.lock.Text != "":
		return s.lock
	case s.Event == StepAborted:
		return trace.Op{Action: trace.Abort, Text: s.Op, Short: s.Op}
	default:
		return trace.Op{Action: trace.Sequence, Text: s.Op, Short: s.Op}
	}
}

func (s *Step) cause(use TimestampUse) trace.Reason {
	r := trace.Reason{LastGap: s.overGap, By: s.by, FirstCommitter: s.claim, Comparisons: s.comparisons, Mechanism: s.Why, Unseen: s.unseen}
	if !s.overGap {
		r.Item = schedule.Item(s.Over)
	}
	for _, t := range s.For {
		r.Blockers = append(r.Blockers, trace.Blocker{Txn: t, Wounded: slices.Contains(s.wounds, t)})
	}
	if s.wounds == nil { // wound-wait breaks a cycle at once, so it is no deadlock
		r.Cycle = s.cycle
	}
	switch {
	case s.Event == StepAborted:
		r.Kind = trace.Cause(s.Reason)
		if s.reason == txnproto.LockTimeout {
			r.Waited = s.Waited
		} else if s.reason == txnproto.WaitDie && len(s.comparisons) == 1 {
			r.By = s.comparisons[0].Right.Txn
		}
	case s.Event == StepWaits && s.For == nil:
		r.Kind = trace.AwaitsTurn
	case s.Event == StepWaits && use == TimestampsOrder:
		r.Kind = trace.UncommittedWrite
	case s.Event == StepWaits:
		r.Kind = trace.LockConflict
	case s.Skipped != nil:
		r.Kind = trace.ObsoleteWrite
	case s.Why != "":
		r.Kind = trace.SystemRule
	case s.private:
		r.Kind = trace.PrivateCopy
	case s.unseen != nil:
		r.Kind = trace.UnseenWrite
	}
	return r
}

func (x ItemRead) model() trace.Value {
	return trace.Value{ItemValue: schedule.ItemValue{Item: x.Item, State: x.State, Value: x.Value, Fraction: x.Fraction}, Writer: x.from}
}

// String describes the read: x=5 from T2.
func (x ItemRead) String() string {
	if x.From == sourceInitial {
		return tracefmt.DescribeRead(x.model(), "")
	}
	return tracefmt.DescribeRead(x.model(), x.From)
}

// TimelineSVG returns the executed schedule as a picture, with the waits shaded.
func (r *Result) TimelineSVG() string {
	return tracefmt.TimelineSVG(r.Protocol, r.model(), r.FirstTimestamps())
}
