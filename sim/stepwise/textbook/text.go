package textbook

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/sim/stepwise/trace"
	"interleave/sim/stepwise/tracefmt"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// Report returns the run as text for 80 columns.
func (r *Result) Report(style layout.Styler) string {
	var t layout.Text
	t.Wrap(r.Protocol+": ", "textbook "+r.Algorithm)
	tracefmt.WriteTimestamps(&t, r.schedule, r.timestamps(), "")
	tracefmt.WriteTable(&t, style, r.schedule.Txns(), r.Trace, tracefmt.Textbook)
	t.Line("")
	var ends []string
	for _, x := range r.Final.Transactions {
		ends = append(ends, x.Txn.String()+" "+statusWord(x.Status))
	}
	tracefmt.WriteFact(&t, "at the end", strings.Join(ends, ", "))
	for i, x := range r.Final.Items {
		name := ""
		if i == 0 {
			name = "items"
		}
		tracefmt.WriteFact(&t, name, x.String())
	}
	if r.Stuck {
		waits := schedule.NewWaitsFor(r.Final.Waits)
		tracefmt.WriteFact(&t, style.Bad("deadlock"), waits.String()+". The rules do not resolve it: one of them must be rolled back.")
	}
	for _, n := range r.Notes {
		tracefmt.WriteFact(&t, "note", n)
	}
	return t.String()
}

// statusWord is the textbooks' word for a status.
func statusWord(s trace.Status) string {
	switch s {
	case trace.StatusBlocked:
		return "delayed"
	case trace.StatusAborted, trace.StatusRolledBack:
		return "rolled back"
	default:
		return string(s)
	}
}

// timestamps returns those of the transactions in ascending order.
func (r *Result) timestamps() (all []schedule.Timestamp) {
	for _, t := range r.Final.Transactions {
		all = append(all, schedule.Timestamp{Txn: t.Txn, Value: t.Timestamp})
	}
	slices.SortFunc(all, func(a, b schedule.Timestamp) int { return cmp.Compare(a.Value, b.Value) })
	return all
}

// TimelineSVG draws the run with its delays shaded.
func (r *Result) TimelineSVG() string {
	return tracefmt.TimelineSVG(r.Protocol, r.Trace, r.timestamps())
}

// maxEvents is how many events a summary lists.
const maxEvents = 12

// Summary says in one sentence which operations are not accepted at once.
func (r *Result) Summary() string {
	var events []string
	for i := range r.Trace {
		switch s := &r.Trace[i]; {
		case s.Decision == trace.Blocked && s.Reason.Cycle != nil:
			events = append(events, "delays "+s.Op.Text+" in a deadlock")
		case s.Decision == trace.Blocked:
			events = append(events, "delays "+s.Op.Text)
		case s.Decision == trace.Ignored:
			events = append(events, "ignores "+s.Op.Text)
		case s.Decision == trace.Unrecoverable:
			events = append(events, fmt.Sprintf("cannot roll back the committed reader %v", s.Txn))
		case s.Decision == trace.Aborted && s.Reason.Kind.Is(txnproto.Cascade):
			events = append(events, fmt.Sprintf("rolls back %v with %v", s.Txn, s.Reason.By))
		case s.Decision == trace.Aborted:
			events = append(events, fmt.Sprintf("rolls back %v at %s", s.Txn, s.Op.Text))
		}
	}
	if len(events) > maxEvents {
		events = append(events[:maxEvents], fmt.Sprintf("and %d more", len(events)-maxEvents))
	}
	return cmp.Or(strings.Join(events, ", "), "accepts every operation")
}

// Summaries returns a line for each run, with its protocol and its Summary.
func Summaries(runs []*Result) string {
	var t layout.Text
	for _, v := range variants {
		if at := slices.IndexFunc(runs, func(r *Result) bool { return r.Protocol == v.name }); at >= 0 {
			t.Wrap("  "+layout.Pad(v.name, len(CommitBit)+2), runs[at].Summary())
		}
	}
	return t.String()
}
