package page

import (
	"cmp"
	"html/template"
	"io"
	"slices"

	"interleave/internal/analysis/sensreport"
	"interleave/internal/render/answer"
	"interleave/internal/render/frame"
	"interleave/internal/render/senstext"
	"interleave/internal/render/seriesstyle"
	"interleave/reports/charts"
)

// WriteSensitivity writes the page of a result of simulate sensitivity.
func WriteSensitivity(w io.Writer, r *sensreport.Report) error {
	p := frame.Page{Title: "Sensitivity of " + r.Title, Answer: senstext.Answer(r, nil)}
	var names []string
	var groups []charts.Group
	tornadoes := charts.Tornadoes(r)
	for i := range r.Questions {
		q := &r.Questions[i]
		for _, row := range q.Ranking {
			names = append(names, row.Protocol)
		}
		groups = append(groups, charts.Group{Charts: slices.DeleteFunc(slices.Clone(tornadoes), func(c charts.Chart) bool { return c.Under != q.Scenario })})
		var body template.HTML
		for _, s := range senstext.Sections(r, q, senstext.Full) {
			body += frame.Paragraphs(s.Text)
			if s.Table != nil {
				body += frame.Table(answer.TableOf(s.Table))
			}
		}
		body += frame.Table(answer.TableOf(senstext.Findings(q, senstext.Full))) + frame.Paragraphs(senstext.ReproductionAdvice) + frame.Command(q.Command)
		p.Sections = append(p.Sections, frame.Section{Title: cmp.Or(q.Scenario, "Alternatives"), Body: body})
	}
	for _, f := range r.Failures {
		p.Failures += f.Verdict + ": " + f.Command + "\n"
	}
	first, rest := firstRow(groups)
	p.Markers, p.Charts = frame.Markers(seriesstyle.AssignByName(names)), grid(first...)
	p.Sections = append(p.Sections, frame.Section{Title: "More charts", Body: grid(rest...)}, frame.Section{Title: "Method", Body: frame.Paragraphs(senstext.Notes(r)...)})
	return p.Write(w)
}
