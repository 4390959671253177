package page

import (
	"cmp"
	"io"
	"slices"

	"interleave/internal/base/layout"
	"interleave/internal/base/shell"
	"interleave/reports/analysis/sensreport"
	"interleave/reports/render/charts"
	"interleave/reports/render/frame"
	"interleave/reports/render/senstext"
	"interleave/reports/render/seriesstyle"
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
		p.Sections = append(p.Sections, frame.Section{Title: cmp.Or(q.Scenario, "Alternatives"), Body: frame.Parts(senstext.Parts(r, q, senstext.Full))})
	}
	for _, f := range senstext.Failures(r, layout.Styler{}) {
		p.Failures += f.Heading + "\n" + shell.Requote(f.Command) + "\n"
	}
	first, rest := firstRow(groups)
	p.Markers, p.Charts = frame.Markers(seriesstyle.AssignByName(names)), grid(first...)
	p.Sections = append(p.Sections, frame.Section{Title: "More charts", Body: grid(rest...)}, frame.Section{Title: "Method", Body: frame.Paragraphs(senstext.Notes(r)...)})
	return p.Write(w)
}
