package page

import (
	"html/template"
	"io"

	"interleave/internal/base/layout"
	"interleave/internal/base/shell"
	"interleave/reports/analysis/tunereport"
	"interleave/reports/render/charts"
	"interleave/reports/render/frame"
	"interleave/reports/render/seriesstyle"
	"interleave/reports/render/tunetext"
)

// WriteTuning writes the page of a result of simulate tune.
func WriteTuning(w io.Writer, r *tunereport.Report) error {
	p := frame.Page{Title: tunetext.Title(r), Answer: tunetext.Answer(r, nil)}
	var names []string
	var searches template.HTML
	for _, group := range r.Scenarios() {
		searches += frame.Parts(tunetext.Parts(r, group))
		for _, b := range group {
			names = append(names, b.Label())
		}
	}
	for _, f := range tunetext.Failures(r, layout.Styler{}) {
		p.Failures += f.Heading + "\n" + shell.Requote(f.Command) + "\n"
	}
	first, rest := firstRow(charts.Tuning(r))
	p.Markers, p.Charts = frame.Markers(seriesstyle.AssignByName(names)), grid(first...)
	p.Sections = []frame.Section{
		{Title: "Effects and commands", Body: searches},
		{Title: "More charts", Body: grid(rest...)},
		{Title: "Method", Body: frame.Paragraphs(tunetext.Notes(r)...)},
	}
	return p.Write(w)
}

// chartsInRow is the number of charts that fit side by side on the first screen.
const chartsInRow = 4

// firstRow divides the first row of charts evenly among the scenarios, and returns the other charts separately.
func firstRow(scenarios []charts.Group) (first, rest []charts.Chart) {
	for _, g := range scenarios {
		n := min(max(chartsInRow/len(scenarios), 1), chartsInRow-len(first), len(g.Charts))
		first, rest = append(first, g.Charts[:n]...), append(rest, g.Charts[n:]...)
	}
	return first, rest
}
