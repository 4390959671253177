package sessions

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/sim/stepwise/trace"
	"interleave/sim/stepwise/tracefmt"
	"interleave/txnproto/history"
)

const infeasible = "infeasible: the next statement belongs to a blocked session"

// Text returns the transcript, the final state and the result of the isolation check.
func (r *Result) Text(s *Script) string { return r.text(s, layout.Styler{}) }

// WriteText writes Text to w.
func (r *Result) WriteText(w io.Writer, s *Script) error {
	_, err := io.WriteString(w, r.text(s, layout.StylerFor(w)))
	return err
}

// Story returns the transcript: each statement with its result.
func (r *Result) Story(s *Script) string { return r.transcript(s, layout.Styler{}) }

// WriteStory writes Story to w.
func (r *Result) WriteStory(w io.Writer, s *Script) error {
	_, err := io.WriteString(w, r.transcript(s, layout.StylerFor(w)))
	return err
}

func (r *Result) text(s *Script, style layout.Styler) string {
	t := &layout.Text{}
	field := func(label, value string) {
		const indent = len("final state  ")
		for _, line := range layout.Fill(layout.Pad(label, indent), layout.Pad("", indent), strings.Split(value, " "), layout.ScreenWidth) {
			t.Line(line)
		}
	}
	t.Line("")
	if r.Deadlocked != nil {
		field("deadlocked", style.Bad(strings.Join(r.Deadlocked, ", "))+" (blocked for ever)")
	}
	if len(r.Open) > 0 {
		field("rolled back", strings.Join(r.Open, ", ")+" (transaction still open at the end of the script)")
	}
	label := "final state"
	for _, table := range r.FinalState() {
		field(label, table)
		label = ""
	}
	switch found := strings.Join(r.AnomalyNames(), ", "); {
	case !r.Kept:
		field("anomalies", fmt.Sprintf("%s (%s: %s guarantees %s)", found, style.Bad("isolation check failed"), r.Protocol, r.Promised))
	case found == "" && r.Deadlocked != nil:
		field("anomalies", "undecided, because the script could not finish")
	case found == "":
		field("anomalies", "none (equivalent to a serial execution)")
	case r.Promised == history.NoLevel.String():
		field("anomalies", fmt.Sprintf("%s (protocol %s guarantees no isolation)", style.Bad(found), r.Protocol))
	default:
		field("anomalies", fmt.Sprintf("%s (allowed by %s at this isolation level)", style.Bad(found), r.Protocol))
	}
	if r.Violation != "" {
		field("constraints", r.Violation)
	}
	if len(r.Lost) > 0 {
		field("overwritten", "the update by "+strings.Join(unique(r.Lost), " and "))
	}
	if r.Server != "" {
		field("server", r.Server)
	}
	for _, n := range r.Notes {
		field("note", n)
	}
	for _, outcome := range r.OtherPlans {
		field("other plan", outcome)
	}
	return r.transcript(s, style) + t.String()
}

// transcriptLine is a statement and its result. The session's name is padded.
type transcriptLine struct{ session, statement, result string }

// fits reports whether the result can start at column on the statement's line.
func (l transcriptLine) fits(column int) bool {
	return layout.Width(l.session+l.statement)+2 <= column && column+layout.Width(l.result) <= layout.ScreenWidth
}

// resultColumn returns the leftmost column at which the most results fit.
func resultColumn(lines []transcriptLine) int {
	const leftmost = 46
	best, most := leftmost, 0
	for column := leftmost; column < layout.ScreenWidth; column++ {
		n := 0
		for _, l := range lines {
			if l.result != "" && l.fits(column) {
				n++
			}
		}
		if n > most {
			best, most = column, n
		}
	}
	return best
}

func (r *Result) transcript(s *Script, style layout.Styler) string {
	indent := 0
	for _, x := range s.Sessions {
		indent = max(indent, layout.Width(x.Name)+2)
	}
	lines := make([]transcriptLine, len(r.Events))
	for i := range r.Events {
		e := &r.Events[i]
		statement, result := strings.Join(strings.Fields(e.Text), " "), e.Answer()
		if e.Late {
			statement = "(wait ends)"
		}
		if e.Waits {
			result = style.Wait(result)
		} else if e.Error != "" {
			result = style.Bad(result)
		}
		lines[i] = transcriptLine{layout.Pad(e.Session, indent), input.Printable(statement), result}
	}
	t, column := &layout.Text{}, resultColumn(lines)
	for _, l := range lines {
		if l.fits(column) {
			t.Line(layout.Pad(l.session+l.statement, column) + l.result)
			continue
		}
		t.Wrap(l.session, l.statement)
		if l.result != "" {
			t.Wrap(strings.Repeat(" ", indent+2)+"→ ", l.result)
		}
	}
	if r.Impossible {
		t.Line("Interleaving " + infeasible + ".")
	}
	return t.String()
}

// Answer is the statement's result in one printable line.
func (e *Event) Answer() string {
	if e.Waits {
		return tracefmt.Wait(e.For, e.Over)
	}
	return tracefmt.Reply(e.Text, e.reply())
}

// Text returns the rows in one line with their column names: "id = 1, v = 2" for one row,
// "id = 1, 2" for one column, and otherwise "(id, v) = (1, 2), (2, 5)".
func (t *Table) Text() string { return tracefmt.Rows(t.Columns, t.Rows) }

func unique(names []string) []string {
	names = slices.Clone(names)
	slices.Sort(names)
	return slices.Compact(names)
}

// Describe lists the final tables, errors and anomalies in one labelled line.
func (r *Result) Describe() string {
	if r.Impossible {
		return infeasible
	}
	parts := slices.Concat(r.FinalState(), r.Errors())
	if names := r.AnomalyNames(); len(names) > 0 {
		parts = append(parts, "anomaly: "+strings.Join(names, ", "))
	}
	return strings.Join(parts, "; ")
}

// FinalState returns a line for each table.
func (r *Result) FinalState() []string {
	var lines []string
	for _, t := range r.Final {
		lines = append(lines, input.Printable(t.Name)+": "+t.Text())
	}
	return lines
}

// anomalyLabels maps values of Result.Anomalies, which are fixed in JSON, to standard terms.
var anomalyLabels = map[string]string{
	staleRead:                        "stale read",
	"the history contradicts itself": "inconsistent history",
	"no snapshot explains the reads": "snapshot violation",
	"order of real time broken":      "real-time order violation",
}

// AnomalyNames returns the distinct anomalies under their display names.
func (r *Result) AnomalyNames() []string {
	var names []string
	for _, a := range r.Anomalies {
		names = append(names, cmp.Or(anomalyLabels[a], a))
	}
	return unique(names)
}

// Condition names the statement's error, such as "deadlock" or "error 42601". It is empty if there is none, or if the
// statement fails only because its transaction has already failed.
func (e *Event) Condition() string { return e.reply().Condition() }

// Errors lists an unresolved deadlock, and the failed statements, such as "B: deadlock (40P01)". It omits those
// that fail only because their transaction has already failed.
func (r *Result) Errors() []string {
	all := r.deadlock()
	for i := range r.Events {
		e := &r.Events[i]
		text := e.Condition()
		if text == "" {
			continue
		}
		if trace.ConditionName(e.Code) != "" {
			text += " (" + e.Code + ")"
		}
		all = append(all, e.Session+": "+text)
	}
	return all
}

// AccessPathsText lists how the statements have read their tables. It returns "" if none has.
func (r *Result) AccessPathsText() string {
	if len(r.AccessPaths) == 0 {
		return ""
	}
	t := &layout.Text{}
	t.Line("")
	t.Line("Access paths")
	previous := ""
	for _, a := range r.AccessPaths {
		if a.Statement != previous {
			t.Line("  " + a.Statement)
		}
		t.Line("    " + a.Scan())
		previous = a.Statement
	}
	return t.String()
}
