package page

import (
	_ "embed" // for the template
	"html/template"
	"io"

	"interleave/internal/analysis/sensreport"
	"interleave/internal/render/senstext"
	"interleave/reports/charts"
	"interleave/reports/draw"
)

//go:embed sensitivity.html
var sensitivitySource string

// sensitivityPage shares the templates of a table and of the notes with tuningPage.
var sensitivityPage = template.Must(template.Must(tuningPage.Clone()).New("sensitivity").Funcs(template.FuncMap{
	"heading":  senstext.Heading,
	"sections": senstext.Sections,
	"caveats":  senstext.CaveatsOf,
	"findings": senstext.Findings,
	"notes":    senstext.Notes,
}).Parse(sensitivitySource))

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
		Full     senstext.Detail
		Advice   string
		Style    template.CSS
	}{r, sections, senstext.Full, senstext.ReproductionAdvice, template.CSS(draw.CSS() + style)})
}
