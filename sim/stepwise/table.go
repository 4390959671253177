package stepwise

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/reports/finding"
	"interleave/reports/result/note"
	"interleave/sim/stepwise/tracefmt"
	"interleave/txnproto/schedule"
)

// Brief lists the waits, the aborts, the final values and the observed isolation level in one line.
func (r *Result) Brief() string {
	return fmt.Sprintf("%s; %s; %s; %s", r.WaitsText(), r.AbortsText(), tracefmt.FinalText(r.Final), r.Found)
}

// WaitsText lists the waits in order: T2 for T1 (x). Wounding a lock holder is not a wait.
func (r *Result) WaitsText() string { return cmp.Or(r.waitList(), "no waits") }

// waitList is WaitsText, but returns "" if there are no waits.
func (r *Result) waitList() string {
	var out []string
	for i := range r.Steps {
		s := &r.Steps[i]
		cause := s.cause(r.TimestampUse)
		if s.Event != StepWaits || cause.OnlyWounds() {
			continue
		}
		text := s.Txn.String()
		if blockers := cause.Txns(false); len(blockers) > 0 { // a wait for a batch has none
			text += " for " + schedule.JoinTxns(blockers, ", ")
		}
		if s.Over != "" {
			text += " (" + s.Over + ")"
		}
		out = append(out, text)
	}
	return strings.Join(out, ", ")
}

// AbortsText lists the aborted transactions with the reasons. Consecutive equal aborts are listed
// once, with their count: "T1 aborted (no-wait, 5 times)".
func (r *Result) AbortsText() string { return cmp.Or(r.abortList(" aborted"), "no aborts") }

// abortList lists the aborts with verb after each transaction, or returns "" if there are none.
func (r *Result) abortList(verb string) string {
	var aborts []*Step
	var times []int
	for i := range r.Steps {
		s := &r.Steps[i]
		if s.Event != StepAborted {
			continue
		}
		if n := len(aborts); n > 0 && aborts[n-1].Txn == s.Txn && aborts[n-1].reason == s.reason {
			times[n-1]++
			continue
		}
		aborts, times = append(aborts, s), append(times, 1)
	}
	out := make([]string, len(aborts))
	for i, s := range aborts {
		why := s.Reason
		if times[i] > 1 {
			why += fmt.Sprintf(", %d times", times[i])
		}
		out[i] = fmt.Sprintf("%v%s (%s)", s.Txn, verb, why)
	}
	return strings.Join(out, ", ")
}

// Table compares the runs of one schedule. Each protocol has a row with its waits, aborts, final values and
// observed isolation level.
func Table(runs []*Result) string { return table(runs, layout.Styler{}) }

// WriteTable writes Table to w.
func WriteTable(w io.Writer, runs []*Result) error {
	_, err := io.WriteString(w, table(runs, layout.StylerFor(w)))
	return err
}

func table(runs []*Result, style layout.Styler) string {
	t := layout.Table{Heads: []string{"protocol", "waits", "aborts", "final values", "observed isolation"}, Names: 1, Prose: 4}
	for _, r := range runs {
		level := r.Found
		switch {
		case !r.Kept:
			level += style.Bad(" (check FAILED)")
		case r.Stuck:
			level += style.Bad(" (stalled)")
		case r.Starves:
			level += style.Bad(" (starvation)")
		}
		t.Add(r.Protocol, abbreviate(cmp.Or(r.waitList(), "–")), abbreviate(cmp.Or(r.abortList(""), "–")), abbreviate(cmp.Or(tracefmt.FinalText(r.Final), "unknown")), level)
	}
	if !slices.ContainsFunc(runs, func(r *Result) bool { return tracefmt.FinalText(r.Final) != "" }) {
		const final = 3
		t.Heads, t.Prose = slices.Delete(t.Heads, final, final+1), t.Prose-1
		for i, row := range t.Rows {
			t.Rows[i] = slices.Delete(row, final, final+1)
		}
	}
	var notes layout.Text
	var differing []string
	for _, r := range runs {
		if r.Textbook != nil {
			differing = append(differing, r.Protocol)
		}
	}
	if slices.ContainsFunc(runs, func(r *Result) bool { return !r.AsWritten }) {
		notes.Wrap("", "Each row describes what the protocol executed. Waits, aborts, private writes and older versions make that differ from the schedule as written.")
	}
	if differing != nil {
		notes.Wrap("", "The simulator differs from the textbook's rules under "+strings.Join(differing, ", ")+".")
	}
	if at := slices.IndexFunc(runs, func(r *Result) bool { return r.Server != "" }); at >= 0 {
		notes.Line(finding.Note(finding.ModelledServer, note.Args{Detail: runs[at].Server}).Text)
	}
	if notes.String() == "" {
		return t.Text(layout.ScreenWidth)
	}
	return t.Text(layout.ScreenWidth) + "\n" + notes.String()
}

// tableItems is how many items of a list a table's cell shows.
const tableItems = 12

// abbreviate shortens a list to tableItems items.
func abbreviate(list string) string {
	items := strings.Split(list, "), ")
	sep := "), "
	if len(items) == 1 {
		items, sep = strings.Split(list, ", "), ", "
	}
	if len(items) <= tableItems {
		return list
	}
	return strings.Join(items[:tableItems], sep) + sep + fmt.Sprintf("and %d more", len(items)-tableItems)
}
