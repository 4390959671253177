package webschedule

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/course"
	"interleave/course/sessions"
	"interleave/reports/render/prose"
	"interleave/txnproto"
)

// sessionsInput is a script of SQL sessions.
type sessionsInput struct {
	parsed *course.Input
	spans  [][]*Span // of the statements of each of the script's steps
}

func newSessionsInput(text string, parsed *course.Input) *sessionsInput {
	in := &sessionsInput{parsed: parsed}
	f := finder{text: text}
	for _, step := range parsed.Script.Steps {
		var spans []*Span
		for _, statement := range step.Text {
			spans = append(spans, f.find(statement.Line, statement.Text))
		}
		in.spans = append(in.spans, spans)
	}
	return in
}

func (*sessionsInput) kind() string        { return "SQL sessions" }
func (*sessionsInput) protocols() []string { return course.SessionProtocols() }

func (*sessionsInput) favourites() []string {
	return []string{"postgres", "innodb", "sqlite", "2pl", "si", "ssi"}
}
func (*sessionsInput) params(protocol string) []txnproto.Param { return declaredParams(protocol) }
func (*sessionsInput) canRetry(string) bool                    { return false }

func (in *sessionsInput) run(s settings) (*Result, error) {
	if err := checkSize(len(in.parsed.Script.Steps), len(in.parsed.Script.Sessions)); err != nil {
		return nil, err
	}
	x, err := in.parsed.Run(s.protocol, s.options())
	if err != nil {
		return nil, err
	}
	all := x.Interleavings
	outcomes, infeasible := sessions.Outcomes(all)
	if len(all) == 1 || outcomes == nil {
		return &Result{Runs: []Run{in.convert(all[0])}, Report: all[0].Text(in.parsed.Script) + all[0].AccessPathsText()}, nil
	}
	return &Result{Runs: in.outcomeRuns(outcomes, len(all), infeasible), Report: sessions.OutcomesText(all)}, nil
}

// outcomeRuns has one interleaving of each outcome. The first run's summary stands for them all.
func (in *sessionsInput) outcomeRuns(outcomes []sessions.Outcome, total, infeasible int) (runs []Run) {
	remark := fmt.Sprintf("The script has %d interleavings. One is shown for each outcome.", total)
	if infeasible > 0 {
		remark += fmt.Sprintf(" Infeasible, because a blocked session would have to go on: %d.", infeasible)
	}
	var anomalies []string
	anomalous := 0
	for _, o := range outcomes {
		run := in.convert(o.First)
		run.Name, run.Remark = fmt.Sprintf("%d of %d: %s", o.Orders, total, o.First.Describe()), remark
		if runs = append(runs, run); run.outcome.Isolation.Tone == Bad {
			anomalies, anomalous = appendNew(anomalies, run.outcome.Isolation.Text), anomalous+o.Orders
		}
	}
	summary := &runs[0].outcome
	if len(outcomes) > 1 {
		summary.Headline = fmt.Sprintf("%d outcomes; most often: %s", len(outcomes), summary.Headline)
	}
	if anomalous > 0 {
		summary.Isolation = Phrase{fmt.Sprintf("%s in %d of %d", strings.Join(anomalies, ", "), anomalous, total), Bad}
	}
	return runs
}

func (in *sessionsInput) convert(r *sessions.Result) Run {
	t := newTranscript(in, r)
	run := t.convert()
	run.Notes = slices.Concat(r.Notes, r.OtherPlans)
	if r.Open != nil {
		run.Notes = append(run.Notes, "Rolled back at the end of the script: the open transaction of "+prose.JoinAnd(r.Open)+".")
	}
	if r.Server != "" {
		run.Notes = append(run.Notes, r.Server+".")
	}
	for _, table := range r.Final {
		run.Tables = append(run.Tables, *rowsTable("Final state of "+table.Name, table.Columns, table.Rows))
	}
	check := isolation{serializable: r.Kept && len(r.Anomalies) == 0, anomalies: r.AnomalyNames(), kept: r.Kept}
	final := strings.Join(r.FinalState(), "; ")
	run.outcome = Outcome{Headline: t.ending.headline(), Values: final, Isolation: check.phrase()}
	under := newVerdict("Under "+protocolName(r.Protocol), run.outcome.Headline, Neutral, "Final state: "+cmp.Or(final, "no tables")+".")
	if r.Violation != "" {
		under.Detail = append(under.Detail, Phrase{" " + sentence(r.Violation), Bad})
	}
	if r.Impossible {
		run.outcome.Headline = "Infeasible interleaving"
		under = newVerdict(under.Caption, run.outcome.Headline, Bad, "The next statement belongs to a session that is blocked.")
	}
	if r.Deadlocked != nil {
		run.outcome.Headline = "Deadlocked"
		under = newVerdict(under.Caption, run.outcome.Headline, Bad, "Blocked for ever: "+prose.JoinAnd(r.Deadlocked)+".")
	}
	if !check.serializable {
		run.markAnomaly(check)
	}
	run.Verdicts = append(sessionsVerdicts(r, check), under)
	return run
}

func sessionsVerdicts(r *sessions.Result, check isolation) []Verdict {
	const execution, anomalies = "This execution", "Its anomalies"
	if check.serializable {
		return []Verdict{
			newVerdict(execution, "Serializable", Good, "It is equivalent to a serial execution."),
			newVerdict(anomalies, "None", Neutral, ""),
		}
	}
	var lost []string
	for _, name := range r.Lost {
		lost = appendNew(lost, name)
	}
	detail := ""
	if lost != nil {
		detail = "The update by " + prose.JoinAnd(lost) + " is overwritten."
	}
	return []Verdict{
		{Caption: execution, Headline: Phrase{"Not serializable", Bad}, Detail: []Phrase{check.permission()}},
		newVerdict(anomalies, prose.Capitalized(cmp.Or(strings.Join(check.anomalies, ", "), "unclassified")), Neutral, detail),
	}
}

// maxRows is the number of rows that the view shows of a table.
const maxRows = 50

func rowsTable(title string, columns []string, rows [][]string) *Table {
	t := &Table{Title: title, Heads: columns, Empty: "No rows."}
	for _, values := range rows[:min(len(rows), maxRows)] {
		t.Rows = append(t.Rows, row(values...))
	}
	if len(rows) > maxRows {
		t.Note = fmt.Sprintf("These are the first %d of %d rows.", maxRows, len(rows))
	}
	return t
}
