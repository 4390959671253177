package page

import (
	"html/template"

	"interleave/internal/render/frame"
	"interleave/reports/charts"
)

// grid returns charts side by side, each with its own legend and footnotes.
func grid(all ...charts.Chart) template.HTML {
	var figures []frame.Figure
	for i := range all {
		c := &all[i]
		figures = append(figures, frame.Figure{Caption: c.Caption(), SVG: template.HTML(c.SVG()), Legend: legend(c.Legend), Notes: c.Explanations()})
	}
	return frame.Grid(figures...)
}

func legend(samples []charts.Sample) template.HTML {
	var entries []template.HTML
	for _, s := range samples {
		entries = append(entries, sample(s))
	}
	return frame.Legend(entries...)
}
