package grading

import (
	"cmp"
	"fmt"
	"html/template"
	"io"
	"slices"
	"strconv"
	"strings"

	"interleave/course/assignment"
	"interleave/experiments/prototest"
	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/finding"
	"interleave/reports/render/answer"
	"interleave/reports/render/findings"
	"interleave/reports/render/frame"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/suggest"
)

func number(x float64) string { return strconv.FormatFloat(x, 'f', -1, 64) }

// Conclusion returns what follows the lines of the properties, with the marks of a layout.Styler.
func (g *Grade) Conclusion() string {
	if g.Status == NotGraded {
		return "NOT GRADED  " + g.Properties[0].Detail + "\n"
	}
	text := fmt.Sprintf("%s\n\n%s of %s points", strings.TrimRight(g.outcome.Conclusion, "\n"), number(g.Points), number(g.MaxPoints))
	if e := g.Entry; e != nil {
		text += ", with " + e.variant.By.Metric().Title() + " " + ranktext.ValueText(e.variant)
	}
	var note layout.Text
	if why := assignment.CreditNote(g.items); why != "" {
		note.Wrap("", why)
	}
	return text + "\n" + note.String()
}

func lines(results []prototest.Result) (text string) {
	for _, r := range results {
		text += r.Line(layout.Styler{})
	}
	return text
}

// plain removes the marks and control characters of a text.
func plain(text string) string { return layout.Plain(input.PrintableLines(text)) }

// feedback returns what the author of a submission would see.
func (g *Grade) feedback() string {
	text := input.Printable(g.Path) + "\n\n"
	if g.Isolation != "" { // Otherwise it was not tested, which the conclusion says.
		text += lines(g.Properties)
	}
	return plain(text + g.Conclusion())
}

func (s *Sheet) answer() answer.Answer {
	a := answer.Answer{
		Sentence: fmt.Sprintf("%d of %s passed%s.", s.Count(Passed), units.Plural(len(s.Grades), "submission"), prototest.Limits(s.Scope)),
		Facts:    []string{"Interleave " + s.Version, "isolation: " + s.Isolation},
	}
	if n := s.Count(NotGraded); n > 0 {
		a.Critical = []string{units.Plural(n, "submission") + " could not be graded. Remove the cause, and repeat the command."}
	}
	if s.comparison != nil {
		a.Tables = append(a.Tables, s.leaderboard())
		a.Caveats = slices.Concat(findings.Writer{}.Of(s.comparison).Lines(finding.Warning))
		if len(a.Caveats) > 0 {
			a.Caveats = append(a.Caveats, "In an assignment, a flag of the simulations is a key of run.")
		}
	}
	t := answer.Table{Title: "Grades", Heads: []string{"submission", "result", "points", "first failure"}, Names: 2, Prose: 1}
	for _, g := range s.Grades {
		cells := answer.Cells(g.Submission, string(g.Status), number(g.Points), plain(g.Reason))
		if g.Status == NotGraded {
			cells[2].Text = "–"
		}
		if !g.Passed {
			cells[1].Mark = answer.Warning
		}
		t.Rows = append(t.Rows, answer.Row{Cells: cells})
	}
	a.Tables = append([]answer.Table{t}, a.Tables...)
	return a
}

func (s *Sheet) leaderboard() answer.Table {
	by := s.comparison.By
	t := answer.Table{
		Title: "Leaderboard", Heads: []string{"place", "submission", ranktext.MetricHeading(by), "95% CI"}, Names: 2,
		Note: ranktext.RankedBy(by) + ". Submissions share a place unless one has a lead that is significant and not negligible.",
	}
	for _, g := range s.leaders {
		place, interval := cmp.Or(ranktext.ExclusionText(g.Entry.variant), "–"), "–"
		if g.Entry.Place > 0 {
			place = strconv.Itoa(g.Entry.Place)
		}
		if g.Entry.CI95 != nil {
			interval = "±" + by.Metric().FormatDifference(*g.Entry.CI95)
		}
		t.Rows = append(t.Rows, answer.Row{Cells: answer.Cells(place, g.Submission, ranktext.ValueCell(g.Entry.variant), interval)})
	}
	return t
}

// shortened omits the middle of a text that is wider than so many columns.
func shortened(text string, width int) string {
	runes := []rune(text)
	for kept := min(len(runes), width) / 2; layout.Width(text) > width; kept-- {
		text = string(runes[:kept]) + "…" + string(runes[len(runes)-kept:])
	}
	return text
}

// Text returns the grades and the leaderboard, with the marks of a layout.Styler.
func (s *Sheet) Text(width int) (text string) {
	all := s.answer()
	// One long name or word would divide the table.
	room := (max(width, layout.ScreenWidth) - len("  not-graded  points  ")) / 2
	for _, row := range all.Tables[0].Rows {
		name, reason := &row.Cells[0].Text, &row.Cells[len(row.Cells)-1].Text
		words := strings.Fields(*reason)
		for i := range words {
			words[i] = shortened(words[i], room-2)
		}
		*name, *reason = shortened(*name, room), shortened(strings.Join(words, " "), 6*room)
	}
	for i := range all.Tables { // Their heads say enough in a terminal.
		all.Tables[i].Title = ""
	}
	grades := answer.Answer{Tables: all.Tables[:1]}
	rest := answer.Answer{Sentence: all.Sentence, Critical: all.Critical, Tables: all.Tables[1:], Caveats: all.Caveats}
	return grades.Text(nil, styler, width, suggest.Program{}) + "\n" + rest.Text(nil, styler, width, suggest.Program{})
}

func (s *Sheet) writeHTML(w io.Writer) error {
	var details template.HTML
	for _, g := range s.Grades {
		details += frame.Folded(g.Submission+": "+string(g.Status), frame.Preformatted(g.feedback()))
	}
	return frame.Page{Title: cmp.Or(s.Assignment, "Grades"), Answer: s.answer(), Sections: []frame.Section{{Title: "Feedback", Body: details}}}.Write(w)
}
