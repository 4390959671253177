package exercise

import (
	"cmp"
	"strings"

	"interleave/internal/base/layout"
	"interleave/sim/stepwise/trace"
	"interleave/sim/stepwise/tracefmt"
	"interleave/txnproto/schedule"
	"interleave/txnproto/schedule/notation"
)

var titles = map[string]string{
	"2pl":           "lock table with FIFO queues and deadlock detection",
	"2pl-waitdie":   "lock table with wait-die: an older requester waits, and a younger one aborts",
	"2pl-woundwait": "lock table with wound-wait: an older requester aborts the younger holders, and a younger one waits",
	"2pl-nowait":    "lock table without queues: a requester aborts on any conflict",
	"occ-parallel":  "backward validation with overlapping write phases",
	"occ":           "serial backward validation, which checks only the read set",
	"occ-forward":   "forward validation against the transactions in their read phase",
}

// Report returns the answer as text for 80 columns.
func (a *Answer) Report(style layout.Styler) string {
	t := &report{answer: a, style: style}
	// The parser's notes come first, because they apply to every run.
	for _, n := range a.exercise.Notes {
		t.Wrap("", n)
		t.Line("")
	}
	if a.Needs != nil {
		t.needs(a.Needs)
		t.Line("")
	}
	for _, r := range a.Runs {
		t.run(r)
		t.Line("")
	}
	if a.Discipline != nil {
		t.discipline(a.Discipline)
		t.Line("")
	}
	if notes := a.Notes[len(a.exercise.Notes):]; len(notes) > 0 {
		t.Line("Notes")
		for _, n := range notes {
			t.Wrap("  ", n)
		}
	}
	return strings.TrimRight(t.String(), "\n") + "\n"
}

type report struct {
	layout.Text
	answer       *Answer
	style        layout.Styler
	showedSyntax bool // of a hierarchy
}

func (t *report) fact(name, text string) { tracefmt.WriteFact(&t.Text, name, text) }

func (t *report) needs(all []Needs) {
	t.Line("Locks needed, from the root down (each is held until its transaction ends)")
	for _, n := range all {
		t.fact(n.Access+" ", cmp.Or(trace.List(n.Locks), "none: the locks that "+n.Txn.String()+" holds cover it"))
	}
}

func (t *report) run(r *Run) {
	title := titles[r.Protocol]
	if strings.EqualFold(r.Param["detect"], "off") {
		title = "lock table with FIFO queues, which leaves deadlocks unresolved"
	}
	t.Wrap(r.Protocol+": ", title)
	t.timestamps(r)
	tracefmt.WriteTable(&t.Text, t.style, transactions(t.answer.exercise), r.Trace, tracefmt.Exercise)
	t.Line("")
	t.ends(r)
}

func (t *report) timestamps(r *Run) {
	byAge := r.Timestamps()
	if byAge == nil {
		return
	}
	var order []string
	for _, ts := range byAge {
		order = append(order, ts.String())
	}
	if t.answer.exercise.Timestamps != nil {
		t.fact("timestamps", strings.Join(order, " < ")+" (as declared)")
		return
	}
	t.fact("timestamps", strings.Join(order, " < ")+" (in order of first operation)")
	if !trace.InNumberOrder(byAge) {
		tracefmt.WriteNumberingHint(&t.Text, transactions(t.answer.exercise))
	}
}

func (t *report) ends(r *Run) {
	var states []string
	for _, x := range r.Transactions {
		state := x.Txn.String() + " " + x.State
		if x.Reason != "" {
			state += " (" + x.Reason + ")"
		}
		states = append(states, state)
	}
	t.fact("at the end", strings.Join(states, ", "))
	switch {
	case r.Waits == nil:
		t.fact("serial order", cmp.Or(schedule.JoinTxns(r.Order, " "), "none"))
	case len(r.Waits.Cycle) > 0:
		t.fact("waits-for", r.Waits.String()+" (at the first deadlock)")
		t.fact("deadlock", t.style.Bad("yes")+": "+schedule.JoinTxns(r.Waits.Cycle, " → "))
	default:
		t.fact("waits-for", cmp.Or(r.Waits.String(), "no edges")+" (at the end)")
		t.fact("deadlock", "no")
	}
	if r.Waits != nil && r.Order != nil {
		t.fact("can finish", "in the order "+schedule.JoinTxns(r.Order, " "))
	}
	for _, n := range r.Notes {
		t.fact("note", n)
	}
}

func (t *report) verdict(title string, v Verdict) {
	answer := "no   "
	if v.Holds {
		answer = "yes  "
	}
	if v.NotChecked {
		answer, title = "?    ", title+": not checked"
	}
	if v.Because != "" {
		title += ": " + v.Because
	}
	t.Wrap("  "+answer, title)
	if v.NotChecked && t.answer.Hierarchy == nil && !t.showedSyntax {
		t.Line("       for example: " + notation.HierarchyExample)
		t.showedSyntax = true
	}
}

func (t *report) discipline(d *Discipline) {
	t.Line("As written")
	for _, x := range d.Transactions {
		name := x.Txn.String()
		t.verdict(name+" is well formed", x.WellFormed)
		if x.Intentions != nil && !x.Intentions.NotChecked {
			t.verdict(name+" follows the intention rules", *x.Intentions)
		}
		switch {
		case !x.TwoPhase.Holds:
			t.verdict(name+" is two-phase", x.TwoPhase)
		case x.Rigorous.Holds:
			t.verdict(name+" is two-phase", Verdict{Holds: true, Because: "also strict and rigorous"})
		case x.Strict.Holds:
			t.verdict(name+" is two-phase", Verdict{Holds: true, Because: "also strict, but not rigorous, because " + x.Rigorous.Because})
		default:
			t.verdict(name+" is two-phase", Verdict{Holds: true, Because: "not strict, because " + x.Strict.Because})
		}
	}
	if first := d.Transactions[0].Intentions; first != nil && first.NotChecked {
		t.verdict("the intention rules", *first)
	}
	if d.Legal != nil && t.answer.Hierarchy != nil {
		t.verdict("legal (no locks conflict, explicit or implicit)", *d.Legal)
	} else if d.Legal != nil {
		t.verdict("legal (no request has to wait)", *d.Legal)
	}
	if d.Serializable == nil {
		return
	}
	t.verdict("conflict serializable", *d.Serializable)
	if d.Accesses == "" {
		return
	}
	if d.fromLocks {
		t.Wrap("       ", "with S locks as reads and X locks as writes: "+d.Accesses)
	} else {
		t.Wrap("       ", "without the locks: "+d.Accesses)
	}
}
