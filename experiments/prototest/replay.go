package prototest

import (
	"strings"

	"interleave/internal/base/exit"
	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/txnproto/conformance/suite"
	"interleave/txnproto/engine/calltrace"
)

// Replay is the execution of one schedule on a cluster.
type Replay struct{ *calltrace.Replay }

// Replay runs a schedule for which suite.IsClusterSchedule holds. It uses only the protocol and its parameters.
// If explains is set, the calls are those that the library of a protocol in a file has seen, with its prints and its fields.
func (t *Test) Replay(schedule string, explains bool) (Replay, error) {
	p, err := t.withParams()
	if err != nil {
		return Replay{}, exit.Bad(err)
	}
	run := suite.Replay
	if explains {
		run = suite.Trace
	}
	r, err := run(p, schedule)
	if err != nil {
		return Replay{}, exit.Badf("schedule: %w", err)
	}
	for i := 0; explains && i < len(r.Steps); i++ {
		r.Steps[i].Calls = calltrace.Explain(r.Steps[i].Trace, true)
	}
	return Replay{r}, nil
}

// Text returns the steps with their calls, and the verdict.
func (r Replay) Text(style layout.Styler) string {
	const stepWidth = 16
	var t layout.Text
	t.Line(style.Faint(layout.Pad("step", stepWidth) + "shard, transaction and call"))
	for i := 0; i < len(r.Steps); i++ {
		step := r.Steps[i]
		for ; i+1 < len(r.Steps) && r.Steps[i+1].Calls == nil && r.Steps[i+1].Step == step.Step; i++ {
			step.Waited += r.Steps[i+1].Waited // A timer can repeat thousands of times.
		}
		if step.Waited > 0 {
			step.Step += " +" + units.Duration(step.Waited) + " "
		}
		t.Line(strings.TrimSpace(layout.Pad(step.Step, stepWidth) + strings.Join(step.Calls, "\n"+layout.Pad("", stepWidth))))
	}
	t.Line("")
	if r.Skipped != nil {
		t.Wrap("Not possible at their place: ", strings.Join(r.Skipped, " "))
	}
	if r.Omits {
		t.Wrap("", calltrace.Omitted)
	}
	if r.Failure == "" {
		t.Wrap(style.Good("PASSED")+"  ", r.Protocol+" ends this schedule, and keeps the isolation level "+r.Isolation+".")
	} else {
		t.Line(style.Bad("FAILED") + "  " + r.Protocol + " fails this schedule:")
		t.Lines("  ", r.Failure)
	}
	return t.String()
}
