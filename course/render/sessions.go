package render

import (
	"fmt"
	"slices"

	"interleave/course"
	"interleave/course/sessions"
	"interleave/internal/base/layout"
)

// sessionsText formats the results of SQL sessions. Unless the request lists the
// protocols, only the first is shown in full, and a table summarizes all of them.
func sessionsText(a *course.Answer) string {
	byProtocol := a.Interleavings
	shown := byProtocol
	if a.Request.All() {
		shown = byProtocol[:1]
	}
	var b layout.Styled
	for i, runs := range shown {
		if i > 0 {
			b.WriteByte('\n')
		}
		writeSessionRuns(&b, a.Script, runs, a.Request.Explain)
	}
	if len(shown) < len(byProtocol) {
		b.WriteString("\nOutcome by protocol (--protocol NAME shows each step)\n")
		b.WriteString(outcomeTable(byProtocol))
	}
	return b.String()
}

// writeSessionRuns shows one protocol's only interleaving step by step, or the outcomes of several.
func writeSessionRuns(b *layout.Styled, s *sessions.Script, runs []*sessions.Result, explain bool) {
	first := runs[0]
	if len(runs) == 1 {
		fmt.Fprintf(b, "%s\n\n", first.Protocol)
		_ = first.WriteText(b, s) // Writing to memory cannot fail.
	} else {
		fmt.Fprintf(b, "%s: outcomes of %d interleavings\n\n%s", first.Protocol, len(runs), sessions.OutcomesText(runs))
		if explain {
			outcomes, _ := sessions.Outcomes(runs)
			for _, o := range outcomes {
				fmt.Fprintf(b, "\nInterleaving: %s\n\n", s.OrderText(o.First.Order))
				_ = o.First.WriteText(b, s) // Writing to memory cannot fail.
			}
		}
	}
	if explain {
		b.WriteString(first.AccessPathsText())
	}
}

// outcomeTable summarizes the outcome under each protocol. It omits the notes of the first protocol,
// which have already been shown.
func outcomeTable(byProtocol [][]*sessions.Result) string {
	t, shownNotes := &layout.Text{}, sessions.NotesOf(byProtocol[0])
	for _, runs := range byProtocol {
		outcomes, _ := sessions.Outcomes(runs)
		summary := runs[0].Describe()
		if len(outcomes) > 0 {
			summary = outcomes[0].First.Describe()
		}
		if len(outcomes) > 1 {
			summary = fmt.Sprintf("%d outcomes; most frequent: %s", len(outcomes), summary)
		}
		t.Wrap(layout.Pad("  "+runs[0].Protocol, 17), summary)
		if runs[0].Server != "" {
			t.Wrap(layout.Pad("", 17), "server: "+runs[0].Server)
		}
		for _, n := range sessions.NotesOf(runs) {
			if !slices.Contains(shownNotes, n) {
				t.Wrap(layout.Pad("", 17), "note: "+n)
			}
		}
	}
	return t.String()
}
