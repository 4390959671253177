package summary

import (
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/result"
)

// maxValueLines is the space that valuesAsRows may take whatever the remarks need. A table would show only one metric.
const maxValueLines = 16

// valuesAsRows returns the bars of a single protocol, with a line for each value of what is swept. If one can choose some
// of the settings, their values are ranked. Conditions have no best value, so they are compared with the first.
func (w *bodyWriter) valuesAsRows() (body summaryBody, ok bool) {
	if len(w.Configurations) < 2 || len(w.Rows()) != 1 {
		return body, false
	}
	sweeps := w.Sweeps(w.Choosable)
	ranked := len(sweeps) > 0
	if !ranked {
		longest, _ := dimension.Longest(w.Points(), dimension.Dimension{})
		sweeps = w.Sweeps(func(d dimension.Dimension) bool { return d == columnAxis(w.Comparison, longest).Dimension })
	}
	arranged, lines := *w.Comparison, 0
	arranged.Configurations = nil
	for _, s := range sweeps {
		arranged.Configurations = append(arranged.Configurations, s.Configuration)
		lines += len(s.Variants)
	}
	if lines < len(w.Configurations) { // some run has no other value beside it
		return body, false
	}
	cols := (&bodyWriter{Comparison: &arranged, Printer: w.Printer, vsFirst: !ranked}).columns()
	var groups []string
	for _, s := range skewFirst(sweeps, func(s rank.Sweep) *result.Result { return firstRun(s.Configuration) }) {
		title := []string{s.Row.Name, ranktext.Title(&s.Configuration)}
		if len(s.ByRank(false)) > 0 {
			title = append(title, w.Style.Faint(ranktext.WeakerHeading))
		}
		text, standing := w.Wrap(prose.DotList(title)), s.Standing()
		cols.scaleTo(s.Variants)
		for _, v := range s.Variants {
			text += cols.line(v.Name, &v, standing)
		}
		groups = append(groups, text)
	}
	return summaryBody{text: cols.heads() + prose.Sections(groups...), isBars: true}, true
}
