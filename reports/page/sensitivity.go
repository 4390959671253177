package page

import (
	_ "embed" // for the template
	"html/template"
	"io"

	"interleave/internal/render/sensreport"
	"interleave/reports/charts"
	"interleave/reports/draw"
)

//go:embed sensitivity.html
var sensitivitySource string

// sensitivityPage shares the templates of a table and of the notes with tuningPage.
var sensitivityPage = template.Must(template.Must(tuningPage.Clone()).New("sensitivity").Parse(sensitivitySource))

// WriteSensitivity writes the page of a result of simulate sensitivity.
func WriteSensitivity(w io.Writer, r *sensreport.Report) error {
	type section struct {
		*sensreport.Question
		Chart charts.Chart
	}
	var sections []section
	for i, c := range charts.Tornadoes(r) {
		sections = append(sections, section{&r.Questions[i], c})
	}
	return sensitivityPage.Execute(w, struct {
		Report   *sensreport.Report
		Sections []section
		Full     sensreport.Detail
		Advice   string
		Style    template.CSS
	}{r, sections, sensreport.Full, sensreport.ReproductionAdvice, template.CSS(draw.CSS() + style)})
}
