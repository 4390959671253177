package stepwise

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/note"
	"interleave/txnproto/schedule"
)

// Brief says in one line who waited, who was aborted, and what holds at the end.
func (r *Result) Brief() string {
	return fmt.Sprintf("%s; %s; %s; %s", r.WaitsText(), r.AbortsText(), r.finalText(), r.Found)
}

// WaitsText lists the waits in order: T2 for T1 (x). Wounding a lock holder is not a wait.
func (r *Result) WaitsText() string {
	var out []string
	for i := range r.Steps {
		s := &r.Steps[i]
		if s.Event != StepWaits || s.onlyWounds() {
			continue
		}
		text := s.Txn.String()
		if blockers := s.blockers(); len(blockers) > 0 { // a wait for a batch has none
			text += " for " + schedule.JoinTxns(blockers, ", ")
		}
		if s.Over != "" {
			text += " (" + s.Over + ")"
		}
		out = append(out, text)
	}
	if len(out) == 0 {
		return "no waits"
	}
	return strings.Join(out, ", ")
}

// AbortsText lists who was aborted, and why; the same several times running, once with
// how often: "T1 aborted (no-wait, 5 times)".
func (r *Result) AbortsText() string {
	var who []string
	var times []int
	for i := range r.Steps {
		s := &r.Steps[i]
		if s.Event != StepAborted {
			continue
		}
		text := fmt.Sprintf("%v aborted (%s", s.Txn, s.Reason)
		if n := len(who); n > 0 && who[n-1] == text {
			times[n-1]++
			continue
		}
		who, times = append(who, text), append(times, 1)
	}
	if len(who) == 0 {
		return "no aborts"
	}
	for i, n := range times {
		if n > 1 {
			who[i] += fmt.Sprintf(", %d times", n)
		}
		who[i] += ")"
	}
	return strings.Join(who, ", ")
}

// Table is what several protocols made of one schedule, a row each: who waited,
// who was aborted, the values at the end, and the isolation level found.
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
		}
		aborts := strings.ReplaceAll(dash(r.AbortsText(), "no aborts"), " aborted", "")
		t.Add(r.Protocol, few(dash(r.WaitsText(), "no waits")), few(aborts), few(cmp.Or(r.finalText(), "unknown")), level)
	}
	if !slices.ContainsFunc(runs, func(r *Result) bool { return r.finalText() != "" }) {
		const final = 3
		t.Heads, t.Prose = slices.Delete(t.Heads, final, final+1), t.Prose-1
		for i, row := range t.Rows {
			t.Rows[i] = slices.Delete(row, final, final+1)
		}
	}
	var notes layout.Text
	for _, r := range runs {
		if r.Textbook != nil {
			notes.Wrap(r.Protocol+": ", "the textbook algorithm differs: it "+r.Textbook.summary())
		}
	}
	if at := slices.IndexFunc(runs, func(r *Result) bool { return r.Server != "" }); at >= 0 {
		notes.Line(note.ModelledServer.With(note.Args{Detail: runs[at].Server}).Text)
	}
	if notes.String() == "" {
		return t.Text(layout.ScreenWidth)
	}
	return t.Text(layout.ScreenWidth) + "\n" + notes.String()
}

// tableItems is how many items of a list a table's cell shows.
const tableItems = 12

// few shortens a list of many.
func few(list string) string {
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

func dash(s, none string) string {
	if s == none {
		return "–"
	}
	return s
}
