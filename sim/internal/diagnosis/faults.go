package diagnosis

import (
	"interleave/internal/base/message"
	"interleave/internal/kernel/fault"
	"interleave/nodes"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/txnproto"
)

// noteFaults adds notes to the result for three cases: faults that did not act as planned, timeouts that no fault
// explains, and clock jumps that are large enough to make leases unsafe.
func (r *run) noteFaults() {
	f := &r.Faults
	for _, late := range f.NotStarted {
		r.note(finding.NoFault, note.Args{Subject: late.String(), Duration: late.At, Limit: f.Elapsed})
	}
	if n := f.FalseTimeouts; n > 0 {
		r.note(finding.FalseTimeouts, note.Args{Count: uint64(n), Limit: f.RPCTimeout, Changes: r.longerTimeout()})
	}
	for _, applied := range f.Log {
		switch {
		case applied.NoEffect:
			r.note(finding.NoFault, note.Args{Subject: applied.Fault.String(), Detail: applied.Targets})
		case applied.Start < r.Settings.Warmup && f.Explicit:
			// Advise a warm-up that ends well before the first fault, so that the window includes some time without
			// faults.
			before := note.Changes{}.Set("warmup", oneDigit(f.Log[0].Start/2))
			r.note(finding.FaultInWarmup, note.Args{Subject: applied.Fault.String(), Limit: r.Settings.Warmup, Changes: before})
		}
	}
	if node, setback := fault.LargestSetback(f.Log, f.Lease); setback >= f.ClockMargin && !r.result.Unlogged() {
		risk := "stale reads are possible"
		if r.Settings.LeaderReads == nodes.ReadIndex {
			risk = "reads are safe, but a deposed coordinator can report a wrong outcome"
		}
		r.note(finding.LeaseUnsafe, note.Args{Subject: txnproto.NodeID(node).String(), Duration: setback, Limit: f.ClockMargin, Detail: risk})
	}
}

// longerTimeout advises a longer RPC timeout for a run in which attempts timed out without a fault. The advised
// timeout is never below the default. On a lossy network, longerTimeout gives no advice, because timing out and
// retrying can be faster than waiting for a lost message to be retransmitted.
func (r *run) longerTimeout() (c note.Changes) {
	const factor = 10
	if r.Settings.Loss > 0 {
		return c
	}
	return c.Set("rpc-timeout", oneDigit(max(factor*r.Faults.RPCTimeout, r.Faults.DefaultRPCTimeout)))
}

// ExplainClock reports a clock whose offset from true time exceeded the bound that the protocol assumes. If the
// run has failed a check that a wrong clock can explain, the report is appended to the verdict's explanation.
// Otherwise it becomes a note. The verdict itself does not change.
func ExplainClock(res *result.Result, c Clock) {
	if c.Offset <= c.Bound {
		return
	}
	args := note.Args{Subject: c.Owner, Duration: c.Offset, Protocol: c.Protocol, Limit: c.Bound}
	switch res.Verdict {
	case result.VerdictIsolation, result.VerdictWrongRead, result.VerdictInvariant, result.VerdictStaleRead:
		res.SetWhy(message.Sprintf("%v; %s", res.Messages().Why, finding.Note(finding.ClockBoundExceeded, args).Text))
	default:
		args.Detail = "its isolation level is not guaranteed"
		if c.OnlyFreshness {
			args.Detail = "reads may be stale"
		}
		res.AddNotes(finding.Note(finding.ClockBoundExceeded, args))
	}
}
