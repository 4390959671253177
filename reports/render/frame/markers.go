package frame

import (
	"html/template"

	"interleave/reports/render/seriesstyle"
)

// Markers returns the Page.Markers of series with the given styles; see seriesstyle.Assign.
func Markers(styles map[string]int) map[string]template.HTML {
	markers := map[string]template.HTML{}
	for name, style := range styles { // order: each series has its own entry
		sample := seriesstyle.Sample(style, "point")
		markers[name] = template.HTML(sample.SVG(seriesstyle.SampleWidth, seriesstyle.SampleHeight, ""))
	}
	return markers
}
