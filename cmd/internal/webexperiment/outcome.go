package webexperiment

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"path"
	"strings"

	"interleave/cmd/internal/webtext"
	"interleave/internal/base/layout"
	"interleave/reports"
	"interleave/reports/charts"
	"interleave/reports/draw"
	"interleave/reports/figures"
)

// outcome is the result of an experiment of any kind.
type outcome struct {
	charts  []charts.Chart
	points  func(*charts.Chart) []point // optional
	summary []block
	details []block
	notes   []string
	results []*reports.Result // whose notes follow those in notes

	figures func(kind string) ([]figures.File, error) // the files of the charts of at least that kind
	files   []resultFile
}

// resultFile is a download that covers the whole experiment.
type resultFile struct {
	name  string
	write func(context.Context, io.Writer) error
}

// view is what the page shows of an outcome.
type view struct {
	Charts  []chart  `json:"charts"`
	Summary []block  `json:"summary"`
	Details []block  `json:"details"`
	Files   []string `json:"files"`
	webtext.NoteList
}

type chart struct {
	Kind    string  `json:"kind"`
	File    string  `json:"file"` // the name of its downloads, without .svg, .pdf or .csv
	Caption string  `json:"caption"`
	SVG     string  `json:"svg"` // with the legend and the footnotes
	Points  []point `json:"points,omitempty"`
	Table   block   `json:"table"`
}

// point links a marker or a bar to a run. The points of a series are in the order of its markers.
type point struct {
	Series string `json:"series"` // the CSS classes of its line or bar
	Run    int    `json:"run"`    // the index in the sweep of its run on the first seed
	Name   string `json:"name"`
}

// block is a heading, a paragraph, a failure, a command or a table.
type block struct {
	Kind string     `json:"kind"`
	Text string     `json:"text,omitempty"`
	Rows [][]string `json:"rows,omitempty"` // of a table, beginning with its headings
}

// blocks returns a block of the given kind for each text that is not empty.
func blocks(kind string, texts ...string) (all []block) {
	for _, text := range texts {
		if text != "" {
			all = append(all, block{Kind: kind, Text: text})
		}
	}
	return all
}

// table returns a block for t, unless it is empty.
func table(t *layout.Table) []block {
	if t == nil || len(t.Rows) == 0 {
		return nil
	}
	return []block{{Kind: "table", Rows: append([][]string{t.Heads}, t.Rows...)}}
}

func (o *outcome) view() *view {
	v := &view{Charts: []chart{}, Summary: append([]block{}, o.summary...), Details: append([]block{}, o.details...)}
	for i := range o.charts {
		c := &o.charts[i]
		canvas, height := c.Alone()
		shown := chart{Kind: c.Kind, File: c.FileName(), Caption: c.Caption(), SVG: canvas.SVG(draw.Width, height, c.Label()), Table: dataTable(&c.Data)}
		if o.points != nil {
			shown.Points = o.points(c)
		}
		v.Charts = append(v.Charts, shown)
	}
	for _, f := range o.files {
		v.Files = append(v.Files, f.name)
	}
	return v
}

func dataTable(t *charts.Table) block {
	b := block{Kind: "table"}
	add := func(cells []charts.Cell) {
		var row []string
		for _, c := range cells {
			row = append(row, c.Shown)
		}
		b.Rows = append(b.Rows, row)
	}
	add(t.Heads)
	for _, r := range t.Rows {
		add(r.Cells)
	}
	return b
}

// file returns a download, with the bytes that the command line writes under that name.
func (o *outcome) file(ctx context.Context, name string) ([]byte, error) {
	for _, f := range o.files {
		if f.name == name {
			var out bytes.Buffer
			err := f.write(ctx, &out)
			return out.Bytes(), err
		}
	}
	for i := range o.charts {
		if o.charts[i].FileName() != strings.TrimSuffix(name, path.Ext(name)) {
			continue
		}
		files, err := o.figures(o.charts[i].Kind)
		if err != nil {
			return nil, err
		}
		for _, f := range files {
			if f.Name == name {
				return []byte(f.Text), nil
			}
		}
	}
	return nil, fmt.Errorf("file: %q is not allowed: want a download of this experiment", name)
}
