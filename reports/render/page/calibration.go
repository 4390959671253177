package page

import (
	"fmt"
	"html/template"
	"io"
	"strings"

	"interleave/internal/base/layout"
	"interleave/reports/analysis/calreport"
	"interleave/reports/render/caltext"
	"interleave/reports/render/charts"
	"interleave/reports/render/frame"
)

// WriteCalibration writes the page of a result of simulate calibrate.
func WriteCalibration(w io.Writer, r *calreport.Report) error {
	var commands template.HTML
	for _, row := range r.Rows {
		commands += frame.Note(fmt.Sprint("Row ", row.FileRows[0])) + frame.Command(row.Command)
	}
	return frame.Page{
		Title: "Calibration: " + caltext.Heading(r), Answer: caltext.Answer(r, caltext.Brief), Charts: grid(charts.Calibration(r)...),
		Failures: strings.Join(caltext.Failures(r, layout.Styler{}), "\n"),
		Sections: []frame.Section{
			{Title: "Fitted costs", Body: frame.Paragraphs(caltext.FittedCosts(r, caltext.Full)...)},
			{Title: "Largest errors", Body: frame.Parts(caltext.WorstRows(r))},
			{Title: "All rows", Body: frame.Parts(caltext.AllRows(r))},
			{Title: "Commands", Body: commands},
		},
	}.Write(w)
}
