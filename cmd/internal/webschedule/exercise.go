package webschedule

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/cmd/internal/exercise"
	"interleave/internal/base/layout"
	"interleave/internal/course/notation"
	"interleave/internal/course/trace"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// exerciseInput is a lock exercise or a validation exercise.
type exerciseInput struct {
	text     string
	exercise *notation.Exercise
}

func (in *exerciseInput) kind() string {
	if in.exercise.Kind == notation.Validation {
		return "a validation exercise"
	}
	return "a lock exercise"
}

func (in *exerciseInput) protocols() []string  { return exercise.Protocols(in.exercise.Kind) }
func (in *exerciseInput) favourites() []string { return in.protocols() }
func (*exerciseInput) canRetry(string) bool    { return false }

func (*exerciseInput) params(protocol string) []txnproto.Param {
	return exercise.Params(txnproto.MustProtocol(protocol))
}

func (in *exerciseInput) run(s settings) (*Result, error) {
	answer := exercise.New(in.exercise)
	result := &Result{Warnings: answer.Notes}
	if answer.Needs != nil {
		result.Tables = append(result.Tables, needsTable(answer.Needs))
	}
	if d := answer.Discipline; d != nil {
		result.Written, result.Tables = disciplineVerdicts(d), append(result.Tables, disciplineTable(d))
		if d.Class != nil {
			result.Precedence = precedenceGraph(d.Class)
			result.diagrams = []diagram{{"precedence.svg", "The precedence graph", d.Class.GraphSVG}}
		}
	}
	if !in.exercise.Unordered {
		if err := answer.Run(s.protocol, exercise.Options{Param: s.params, State: s.states, Explain: s.states}); err != nil {
			return nil, err
		}
		r := answer.Runs[0]
		result.Runs = []Run{in.convert(answer, r)}
		result.Warnings = append(result.Warnings, timestampWarning(in.exercise.Timestamps != nil, exerciseTimestamps(r))...)
		result.addDiagrams(s.protocol, nil, r.Waits, nil)
	}
	result.Report = answer.Report(layout.Styler{})
	return result, nil
}

// exerciseTimestamps returns the timestamps in ascending order, or nil if they decide nothing.
func exerciseTimestamps(r *exercise.Run) (all []schedule.Timestamp) {
	if !r.UsesTimestamps() {
		return nil
	}
	for _, t := range r.Transactions {
		all = append(all, schedule.Timestamp{Txn: t.Txn, Value: t.Timestamp})
	}
	slices.SortFunc(all, func(a, b schedule.Timestamp) int { return cmp.Compare(a.Value, b.Value) })
	return all
}

func (in *exerciseInput) convert(answer *exercise.Answer, r *exercise.Run) Run {
	t := traceRun{steps: r.Trace, timestamps: exerciseTimestamps(r)}
	for _, step := range answer.Exercise().Steps {
		t.spans = append(t.spans, spanOf(in.text, step.Span().From, step.Span().To))
	}
	run := t.convert()
	run.Notes, run.outcome = r.Notes, Outcome{Headline: endingOf(r.Trace, r.Stuck).headline()}
	var states []string
	for _, x := range r.Transactions {
		states = append(states, fmt.Sprintf("%v is %s", x.Txn, x.State))
	}
	detail, tone := "At the end, "+strings.Join(states, ", ")+".", Neutral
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

func needsTable(all []exercise.Needs) Table {
	t := Table{Title: "Locks needed", Heads: []string{"Access", "From the root down"}, Note: "Each lock is held until its transaction ends."}
	for _, n := range all {
		t.Rows = append(t.Rows, row(n.Access, cmp.Or(trace.List(n.Locks), "none: the locks that "+n.Txn.String()+" holds cover it")))
	}
	return t
}

// disciplineVerdicts judges the exercise as a whole, and then its transactions.
func disciplineVerdicts(d *exercise.Discipline) (verdicts []Verdict) {
	const caption = "The exercise as written"
	var v Verdict
	switch {
	case d.Legal == nil:
		return []Verdict{transactionsVerdict(d)}
	case d.Legal.NotChecked:
		v = newVerdict(caption, "Legality not checked", Neutral, sentence(d.Legal.Because))
	case d.Legal.Holds:
		v = newVerdict(caption, "Legal", Good, "No request conflicts with a lock that is held.")
	default:
		v = newVerdict(caption, "Not legal", Bad, sentence(d.Legal.Because))
	}
	switch s := d.Serializable; {
	case s == nil || s.NotChecked:
	case s.Holds:
		v.Headline.Text += ", serializable"
	default:
		v.Headline = Phrase{v.Headline.Text + ", not serializable", Bad}
	}
	return []Verdict{v, transactionsVerdict(d)}
}

// transactionsVerdict reports the first property that some transaction lacks.
func transactionsVerdict(d *exercise.Discipline) Verdict {
	const caption = "Its transactions"
	unchecked := false
	for _, property := range txnProperties[:3] {
		for _, x := range d.Transactions {
			switch v := property.of(x); {
			case v == nil || v.Holds:
			case v.NotChecked:
				unchecked = true
			default:
				return newVerdict(caption, x.Txn.String()+" "+property.violation, Bad, sentence(v.Because))
			}
		}
	}
	if unchecked {
		return newVerdict(caption, "Two-phase", Neutral, "The other rules cannot be checked without a hierarchy, such as "+notation.HierarchyExample+".")
	}
	return newVerdict(caption, "Well formed and two-phase", Good, "Each access has its lock, and no lock follows an unlock.")
}

// txnProperties begins with the three that two-phase locking requires.
var txnProperties = []struct {
	name, violation string
	of              func(exercise.TxnDiscipline) *exercise.Verdict
}{
	{"is well formed", "is not well formed", func(x exercise.TxnDiscipline) *exercise.Verdict { return &x.WellFormed }},
	{"follows the intention rules", "breaks the intention rules", func(x exercise.TxnDiscipline) *exercise.Verdict { return x.Intentions }},
	{"is two-phase", "is not two-phase", func(x exercise.TxnDiscipline) *exercise.Verdict { return &x.TwoPhase }},
	{"is strict", "", func(x exercise.TxnDiscipline) *exercise.Verdict { return &x.Strict }},
	{"is rigorous", "", func(x exercise.TxnDiscipline) *exercise.Verdict { return &x.Rigorous }},
}

func disciplineTable(d *exercise.Discipline) Table {
	t := Table{Title: "Properties as written", Heads: []string{"Property", "Holds", "Reason"}}
	add := func(name string, v *exercise.Verdict) {
		if v == nil {
			return
		}
		cells := row(name, "no", v.Because)
		switch cells[1].Tone = Bad; {
		case v.NotChecked:
			cells[1].Phrase = Phrase{Text: "not checked"}
		case v.Holds:
			cells[1].Phrase = Phrase{"yes", Good}
		}
		t.Rows = append(t.Rows, cells)
	}
	add("Legal", d.Legal)
	add("Conflict serializable", d.Serializable)
	for _, x := range d.Transactions {
		for _, property := range txnProperties {
			add(x.Txn.String()+" "+property.name, property.of(x))
		}
	}
	if d.Accesses != "" {
		t.Note = "Serializability is that of the accesses " + d.Accesses + "."
	}
	return t
}
