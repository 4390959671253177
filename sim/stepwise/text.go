package stepwise

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/sim/stepwise/trace"
	"interleave/sim/stepwise/tracefmt"
	"interleave/txnproto/schedule"
)

// Report returns the executed schedule as text, for a reader who is learning it.
func (r *Result) Report() string { return r.text(layout.Styler{}) }

// WriteReport writes Report to w.
func (r *Result) WriteReport(w io.Writer) error {
	_, err := io.WriteString(w, r.text(layout.StylerFor(w)))
	return err
}

// text begins with the textbook's answer, if there is one.
func (r *Result) text(style layout.Styler) string {
	if r.book == nil {
		return r.simulatorText(style)
	}
	return r.book.Report(style) + "\n" + r.simulatorText(style)
}

// simulatorText omits the steps if they repeat the textbook's.
func (r *Result) simulatorText(style layout.Styler) string {
	t := &report{r: r, style: style}
	restarts := slices.ContainsFunc(r.Steps, func(s Step) bool { return s.Attempt > 1 })
	switch {
	case r.book == nil:
		t.Wrap(r.Protocol+": ", r.Help)
		t.timestamps()
	case r.Textbook != nil:
		t.Wrap("", "The simulator differs: it "+r.Textbook.Difference+".")
	case restarts:
		t.Line("The simulator makes the same decisions, and restarts aborted transactions.")
	default:
		t.Line("The simulator makes the same decisions.")
		t.outcome()
		return t.String()
	}
	var txns []schedule.Txn
	for _, x := range r.Transactions {
		txns = append(txns, x.Txn)
	}
	tracefmt.WriteTable(&t.Text, style, txns, r.model(), tracefmt.Simulated)
	t.Line("")
	t.outcome()
	return t.String()
}

type report struct {
	layout.Text
	r     *Result
	style layout.Styler
}

// timestamps writes the transactions' first timestamps, and how to choose others.
func (t *report) timestamps() {
	remark := ""
	if t.r.TimestampUse == TimestampsChooseVictim {
		remark = "; they only choose deadlock victims"
	}
	if first := t.r.FirstTimestamps(); first != nil {
		tracefmt.WriteTimestamps(&t.Text, t.r.schedule, first, remark)
	}
}

// FirstTimestamps returns those of the first attempts in ascending order, or nil if the protocol
// has had no use for them.
func (r *Result) FirstTimestamps() []schedule.Timestamp {
	if r.TimestampUse == TimestampsUnused || r.schedule == nil {
		return nil
	}
	var out []schedule.Timestamp
	for i := range r.Steps {
		if s := &r.Steps[i]; s.Event == StepBegun && s.Attempt == 1 {
			out = append(out, schedule.Timestamp{Txn: s.Txn, Value: s.Timestamp})
		}
	}
	slices.SortFunc(out, func(a, b schedule.Timestamp) int { return cmp.Compare(a.Value, b.Value) })
	// A victim's step has the comparison, which suffices if age follows the transactions' numbers.
	byAge := slices.ContainsFunc(r.Steps, func(s Step) bool { return s.Comparison != "" })
	if r.TimestampUse == TimestampsChooseVictim && r.schedule.Timestamps == nil && (!byAge || trace.InNumberOrder(out)) {
		return nil
	}
	return out
}

// outcome writes the final values, the executed schedule and the verdict.
func (t *report) outcome() {
	r := t.r
	var notRun []string
	for _, x := range r.Transactions {
		if len(x.NotRun) > 0 {
			notRun = append(notRun, x.notRunText())
		}
	}
	if notRun != nil {
		t.fact("not run", strings.Join(notRun, ", "))
	}
	if r.Stuck {
		t.fact(t.style.Bad("stalled"), "no transaction can proceed: "+r.Waits.String())
		for _, w := range r.unwoken {
			t.fact("", fmt.Sprintf("%v has already ended, but %v was never woken", w.To, w.From))
		}
	}
	if r.Starves {
		t.fact(t.style.Bad("starvation"), "FAILED: the older transaction is aborted as if it were the younger one, and so is each of its retries")
	}
	if final := tracefmt.FinalText(r.Final); final != "" {
		t.fact("final values", final)
	}
	if r.Executed != nil {
		t.fact("executed", strings.ReplaceAll(r.ExecutedText, "\n", " "))
		if r.Deferred {
			t.fact("", "(deferred writes are shown at commit)")
		}
		t.fact("properties", r.classText())
	}
	check := "check " + t.style.Good("passed")
	switch {
	case !r.Kept:
		check = "check " + t.style.Bad("FAILED")
	case r.Stuck, r.Starves:
		check = "undecided"
	}
	t.fact("isolation", fmt.Sprintf("%s: observed %s, guaranteed %s", check, r.Found, r.Promised))
	for _, a := range r.Anomalies {
		for _, l := range a {
			t.Lines("    ", l)
		}
	}
	if r.Server != "" {
		t.fact("server", r.Server)
	}
	for _, n := range r.Notes {
		t.fact("note", n)
	}
}

// notRunText lists the operations that were not reached, with assignments as courses write them.
func (x Txn) notRunText() string {
	if !x.skipsAssignment {
		return strings.Join(x.NotRun, " ")
	}
	ops := make([]string, len(x.NotRun))
	for i, op := range x.NotRun {
		ops[i] = schedule.ShortName(op, x.Txn)
	}
	return x.Txn.String() + ": " + strings.Join(ops, "; ")
}

// fact writes a labelled line.
func (t *report) fact(name, words string) { tracefmt.WriteFact(&t.Text, name, words) }

// classText names the classes that the executed schedule is in.
func (r *Result) classText() string {
	var in []string
	add := func(c schedule.Class, text string) bool {
		if r.Class.Finding(c).Holds == schedule.Yes {
			in = append(in, text)
			return true
		}
		return false
	}
	serial := add(schedule.Serial, "serial")
	switch {
	case r.Class.Finding(schedule.ConflictSerializable).Holds == schedule.Yes:
		order := ""
		if o := r.Class.ConflictOrders.List; len(o) > 0 && len(o[0]) > 1 && !serial {
			order = " (order " + schedule.JoinTxns(o[0], " ") + ")"
		}
		in = append(in, "conflict serializable"+order)
	case add(schedule.ViewSerializable, "view serializable"):
	default:
		in = append(in, "NOT serializable")
	}
	switch {
	case add(schedule.Rigorous, "rigorous"), add(schedule.Strict, "strict"), add(schedule.Cascadeless, "cascadeless"), add(schedule.Recoverable, "recoverable"):
	default:
		in = append(in, "NOT recoverable")
	}
	return strings.Join(in, ", ")
}
