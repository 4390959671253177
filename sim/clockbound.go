package sim

import (
	"fmt"
	"slices"
	"time"

	"interleave/internal/base/message"
	"interleave/internal/base/note"
	"interleave/internal/engine/fault"
	"interleave/reports"
	"interleave/sim/clock"
	"interleave/txnproto"
	"interleave/txnproto/history"
)

// explainClockBound reports a clock whose offset from true time exceeded the bound that the protocol assumes. If the
// run has failed a check that a wrong clock can explain, the report is appended to the verdict's explanation.
// Otherwise it becomes a note. The verdict itself does not change.
func (r *run) explainClockBound() {
	bound, ok := r.spec.ClockBound()
	if !ok || r.stamping.NodeClocks == nil {
		return
	}
	owner, offset := r.worstClock()
	if offset <= bound {
		return
	}
	args := note.Args{Subject: owner, Duration: offset, Protocol: r.spec.Protocol, Limit: bound}
	switch r.verdict() {
	case reports.VerdictIsolation, reports.VerdictWrongRead, reports.VerdictInvariant, reports.VerdictStaleRead:
		r.result.Why = r.text(message.Sprintf("%v; %s", r.result.Messages().Lookup(r.result.Why), note.ClockBoundExceeded.With(args).Text))
	default:
		args.Detail = "its isolation level is not guaranteed"
		if r.protocol.FreshReads && r.checks.guarantee != history.StrictSerializable.String() {
			args.Detail = "reads may be stale"
		}
		r.note(note.ClockBoundExceeded, args)
	}
}

// worstClock returns the client or node whose clock was furthest from true time, and the size of that clock's offset.
func (r *run) worstClock() (owner string, worst time.Duration) {
	consider := func(name string, clocks *clock.Clocks, i int, jump time.Duration) {
		offset := (clocks.Offset(i, r.loop.Now()) + jump).Abs()
		// With drift, the offset varies over time. Assume the worst case: the bound on clock skew, plus the jump.
		if r.spec.ClockDrift > 0 {
			offset = clocks.Bound() + jump.Abs()
		}
		if offset > worst {
			owner, worst = name, offset
		}
	}
	for c := range r.stamping.Clocks.Len() {
		consider(fmt.Sprint("client c", c), r.stamping.Clocks, c, 0)
	}
	var log []fault.Record
	if r.faults.injector != nil {
		log = r.faults.injector.Log()
	}
	for n := range r.stamping.NodeClocks.Len() {
		for _, jump := range clockShifts(log, n) {
			consider(txnproto.NodeID(n).String(), r.stamping.NodeClocks, n, jump)
		}
	}
	return owner, worst
}

// clockShifts returns every total offset that clock jumps have given a node's clock during the run,
// including 0.
func clockShifts(log []fault.Record, node int) []time.Duration {
	jumps := slices.DeleteFunc(slices.Clone(log), func(j fault.Record) bool {
		return j.Fault.Kind != fault.ClockJump || !slices.Contains(j.Nodes, node)
	})
	shifts := []time.Duration{0}
	for _, step := range jumps {
		for _, at := range []time.Duration{step.Start, step.End} {
			var sum time.Duration
			for _, j := range jumps {
				if j.Start <= at && (at < j.End || !j.Healed) {
					sum += time.Duration(j.Fault.Value)
				}
			}
			shifts = append(shifts, sum)
		}
	}
	return shifts
}
