package webschedule

import (
	"cmp"
	"strings"

	"interleave/course"
	"interleave/course/exercise"
	"interleave/internal/base/layout"
	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
	"interleave/txnproto/schedule/notation"
)

// exerciseInput is a lock exercise or a validation exercise.
type exerciseInput struct {
	parsed *course.Input
	text   string
}

func (in *exerciseInput) kind() string {
	if in.parsed.Exercise.Exercise().Kind == notation.Validation {
		return "a validation exercise"
	}
	return "a lock exercise"
}

func (in *exerciseInput) protocols() []string  { return in.parsed.Protocols() }
func (in *exerciseInput) favourites() []string { return in.protocols() }
func (*exerciseInput) canRetry(string) bool    { return false }

func (*exerciseInput) params(protocol string) []txnproto.Param {
	return exercise.Params(txnproto.MustProtocol(protocol))
}

func (in *exerciseInput) run(s settings) (*Result, error) {
	answer := in.parsed.Exercise
	result := &Result{Warnings: answer.Notes}
	if answer.Needs != nil {
		result.Tables = append(result.Tables, needsTable(answer.Needs))
	}
	if d := answer.Discipline; d != nil {
		result.Written, result.Tables = disciplineVerdicts(d), append(result.Tables, disciplineTables(d)...)
		if d.Class != nil {
			result.Precedence = precedenceGraph(d.Class)
			result.Precedence.GrowsWithSteps = false // Its schedule lacks the lock requests, which are steps too.
			result.diagrams = []diagram{{"precedence.svg", "The precedence graph", precedenceSVG(d.Class)}}
		}
	}
	if !answer.Exercise().Unordered {
		x, err := in.parsed.Run(s.protocol, s.options())
		if err != nil {
			return nil, err
		}
		answer = x.Exercise
		r := answer.Runs[0]
		result.Runs = []Run{in.convert(answer, r)}
		result.Warnings = append(result.Warnings, timestampWarning(answer.Exercise().Timestamps != nil, r.Timestamps())...)
		result.addDiagrams(s.protocol, nil, r.Waits, nil)
	}
	result.Report = answer.Report(layout.Styler{})
	return result, nil
}

func (in *exerciseInput) convert(answer *exercise.Answer, r *exercise.Run) Run {
	t := traceRun{steps: r.Trace, timestamps: r.Timestamps()}
	for _, step := range answer.Exercise().Steps {
		t.spans = append(t.spans, spanOf(in.text, step.Span().From, step.Span().To))
	}
	run := t.convert()
	run.Notes, run.outcome = r.Notes, Outcome{Headline: endingOf(r.Trace, r.Stuck).headline()}
	detail, tone := finalStates(r.Transactions), Neutral
	switch order := schedule.JoinTxns(r.Order, ", "); {
	case r.Waits == nil:
		run.outcome.Values = "serial order: " + cmp.Or(order, "none")
		run.Verdicts = []Verdict{newVerdict("The equivalent serial order", cmp.Or(order, "None"), Neutral, "It is the order of the successful validations.")}
	case len(r.Waits.Cycle) > 0:
		run.outcome.Isolation = Phrase{"deadlock " + schedule.JoinTxns(r.Waits.Cycle, " → "), Bad}
		detail = "The deadlock is " + schedule.JoinTxns(r.Waits.Cycle, " → ") + ". " + detail
	default:
		run.outcome.Values = "no deadlock"
		detail = "There is no deadlock. " + detail
	}
	if r.Waits != nil && r.Order != nil {
		detail += " They can finish in the order " + schedule.JoinTxns(r.Order, ", ") + "."
	}
	if r.Stuck {
		tone = Bad
	}
	run.Verdicts = append(run.Verdicts, newVerdict("Under "+protocolName(r.Protocol), run.outcome.Headline, tone, detail))
	return run
}

// finalStates groups the transactions by their states: "At the end: T1 committed; T2, T3 active."
func finalStates(all []exercise.Outcome) string {
	var states []string
	txns := map[string][]schedule.Txn{}
	for _, x := range all {
		states, txns[x.State] = appendNew(states, x.State), append(txns[x.State], x.Txn)
	}
	for i, state := range states {
		states[i] = schedule.JoinTxns(txns[state], ", ") + " " + state
	}
	return "At the end: " + strings.Join(states, "; ") + "."
}

func needsTable(all []exercise.Needs) Table {
	t := Table{Title: "Locks needed", Heads: []string{"Access", "From the root down"}, Note: "Each lock is held until its transaction ends."}
	for _, n := range all {
		t.Rows = append(t.Rows, row(n.Access, cmp.Or(trace.List(n.Locks), "none: the locks that "+n.Txn.String()+" holds cover it")))
	}
	return t
}
