package page

import (
	_ "embed" // for the template
	"html/template"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/shell"
	"interleave/reports"
	"interleave/reports/render/charts"
)

//go:embed data.html
var dataSource string

var dataTemplate = template.Must(template.New("data").Funcs(template.FuncMap{
	"short": func(digest string) string { return digest[:min(12, len(digest))] },
}).Parse(dataSource))

// maxRows is the maximum number of rows in a table, which keeps the page small.
const maxRows = 120

// data returns a table that the reader can save as a CSV file of the given name, or nothing if it has no rows.
func data(t charts.Table, subject, file string, open bool) template.HTML {
	if len(t.Rows) == 0 {
		return ""
	}
	omitted := max(0, len(t.Rows)-maxRows)
	t.Rows = layout.Sampled(t.Rows, maxRows)
	var b strings.Builder
	err := dataTemplate.Execute(&b, struct {
		charts.Table
		Subject, File string
		Omitted       int
		Open          bool
		Empty         []bool // by column; a saved file still has these columns
	}{t, subject, file, omitted, open, emptyColumns(t)})
	if err != nil {
		panic("page: " + err.Error())
	}
	return template.HTML(b.String())
}

// emptyColumns reports for each column whether it has nothing but dashes.
func emptyColumns(t charts.Table) (empty []bool) {
	for i := range t.Heads {
		empty = append(empty, !slices.ContainsFunc(t.Rows, func(r charts.Row) bool { return r.Cells[i].Shown != "–" }))
	}
	return empty
}

func runs(results []*reports.Result) charts.Table {
	t := charts.Table{Left: 3}
	for _, name := range []string{"digest", "verdict", "command"} {
		t.Heads = append(t.Heads, charts.Cell{Shown: name, Raw: name})
	}
	for _, r := range results {
		row := charts.Row{Runs: []*reports.Result{r}}
		for _, text := range []string{r.Digest, string(r.Verdict), shell.Requote(r.Command)} {
			row.Cells = append(row.Cells, charts.Cell{Shown: text, Raw: text})
		}
		t.Rows = append(t.Rows, row)
	}
	return t
}
