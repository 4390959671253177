package page

import (
	_ "embed" // for the template
	"html/template"
	"io"

	"interleave/internal/analysis/tunereport"
	"interleave/internal/base/layout"
	"interleave/internal/render/tunetext"
	"interleave/reports/charts"
	"interleave/reports/draw"
)

//go:embed tuning.html
var tuningSource string

var tuningPage = template.Must(template.New("tuning").Funcs(template.FuncMap{
	"svg":         func(c charts.Chart) template.HTML { return template.HTML(c.SVG()) },
	"sample":      sample,
	"title":       tunetext.Title,
	"lead":        tunetext.Lead,
	"name":        tunetext.Name,
	"search":      tunetext.Search,
	"findings":    tunetext.Findings,
	"details":     tunetext.Details,
	"failureText": tunetext.FailureText,
	"notes":       tunetext.Notes,
}).Parse(tuningSource))

// WriteTuning writes the page of a result of simulate tune.
func WriteTuning(w io.Writer, r *tunereport.Report) error {
	type scenario struct {
		charts.Group
		Summary       *layout.Table
		Searches      []*tunereport.Best
		Before, After template.HTML // the caveats around Summary
	}
	var scenarios []scenario
	groups := charts.Tuning(r)
	for i, searches := range r.Scenarios() {
		before, after := tunetext.Caveats(r, searches, nil)
		scenarios = append(scenarios, scenario{groups[i], tunetext.Summary(r, searches, layout.Styler{}), searches, sentences(before), sentences(after)})
	}
	return tuningPage.Execute(w, struct {
		Report    *tunereport.Report
		Scenarios []scenario
		Style     template.CSS
	}{r, scenarios, template.CSS(draw.CSS() + style)})
}
