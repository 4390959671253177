package suite

import (
	"fmt"
	"slices"
	"strings"

	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
	"interleave/txnproto/engine/calltrace"
	"interleave/txnproto/internal/mockhost"
)

// IsClusterSchedule reports whether a text is an input of Replay.
func IsClusterSchedule(text string) bool { return mockhost.IsSchedule(text) }

// Replay runs a schedule on a cluster, such as the suite prints. The error is that of a schedule that cannot run.
func Replay(p *txnproto.Protocol, text string) (*calltrace.Replay, error) {
	return replayText(p, text, false)
}

// Trace is Replay for a protocol in a file, and also records its calls.
func Trace(p *txnproto.Protocol, text string) (*calltrace.Replay, error) {
	return replayText(p, text, true)
}

func replayText(p *txnproto.Protocol, text string, traces bool) (*calltrace.Replay, error) {
	s, err := mockhost.ParseSchedule(text)
	if err != nil {
		return nil, err
	}
	x, err := newExplorer(p, property.Search{})
	if err != nil {
		return nil, err
	}
	x.demands = mockhost.Demands{Alone: true, Disjoint: true, Wakeups: true}
	scans := slices.ContainsFunc(s.Steps, func(step mockhost.Step) bool { return step.Op.Kind == txnproto.Scan })
	limitsWaits := slices.ContainsFunc(s.Steps, func(step mockhost.Step) bool { return step.Op.Wait != txnproto.WaitBlock || step.Op.Timeout != 0 })
	switch f := x.freedoms; {
	case p.System != nil:
		return nil, fmt.Errorf("%s is a system with its own commit protocol: want a schedule without cluster(…)", p.Name)
	case s.Buffered && !f.Buffering:
		return nil, fmt.Errorf("%s does not allow buffered writes: want a schedule without buffered", p.Name)
	case s.Has(mockhost.StepLeader) && !f.Steps.Has(mockhost.StepLeader):
		return nil, fmt.Errorf("%s recovers no prepared transactions: want a schedule without leader(…)", p.Name)
	case s.Pipelined && !f.Pipelining:
		return nil, fmt.Errorf("%s locks in advance: want a schedule without pipelined", p.Name)
	case s.Skewed && !f.Skew:
		return nil, fmt.Errorf("%s takes no timestamps from clocks: want a schedule without skewed", p.Name)
	case limitsWaits && !f.WaitClauses:
		return nil, fmt.Errorf("%s has no wait clauses: want a schedule without nowait and timeout", p.Name)
	case scans && !f.Scans:
		return nil, fmt.Errorf("%s has no method scan: want a schedule without range reads", p.Name)
	}
	x.traces = traces
	e, failure := x.try(s)
	r := &calltrace.Replay{Protocol: p.Name, Isolation: p.Promise, Shards: s.Shards}
	steps, calls := e.Transcript()
	for i, step := range steps {
		r.Steps = append(r.Steps, calltrace.Step{
			Step: step.String(), Calls: calls[i], Txn: txnproto.TxnID(step.Txn), Waited: e.Waited(i), Meaning: step.Meaning(e.Waited(i)),
			IsEvent: step.Kind == mockhost.StepLeader || step.Kind == mockhost.StepTick,
		})
	}
	if traces {
		r.Omits = e.OmitsFileCalls()
		for i, traced := range e.FileCalls() {
			r.Steps[i].Trace = traced
		}
	}
	for _, step := range e.Skipped {
		r.Skipped = append(r.Skipped, step.String())
	}
	if failure != nil && traces {
		r.Cause = strings.Split(strings.TrimSpace(failure.Error()), "\n")
		if !isHang(failure) {
			r.Cause = append(r.Cause, x.hints(s, failure)...)
		}
		r.Failure = strings.Join(wrap(strings.Join(r.Cause, "\n")), "\n")
	} else if failure != nil {
		r.Failure = describeFailure(check{}, failure).Text
	}
	return r, nil
}
