package summary

import (
	"io"
	"strings"

	"interleave/internal/base/layout"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// Write writes the summary of results under a ranking, for a screen of width columns. It omits no value if the rows are
// named, or the layout has an x-axis or a base.
func Write(w io.Writer, by rank.By, l dimension.Layout, results []*result.Result, width int) error {
	if len(results) == 0 {
		return nil
	}
	view, _ := rank.NewView(by, result.Printable(results), l) // The command has reported any error.
	p := prose.For(w, width)
	_, err := io.WriteString(w, Build(view, Terminal(p)).Text(p))
	return err
}

// Text draws the document in a terminal.
func (d *Document) Text(p prose.Printer) string {
	blocks := []string{d.factsText(p) + p.Sentences(d.Critical) + p.Sentences(d.Scope), d.Failures, p.Sentences([]string{d.Sentence})}
	for _, t := range d.Tables {
		blocks = append(blocks, t.Text(p))
	}
	for _, part := range d.Parts {
		blocks = append(blocks, part.Text(p))
	}
	return prose.Sections(append(blocks, d.Starved.Text(p)+p.Sentences(d.Caveats)+d.Hints)...)
}

// factsText lists the facts. The checks that passed stand at the right of the last line, or below it if they lack the room.
func (d *Document) factsText(p prose.Printer) string {
	text := prose.Wrap(prose.DotList(d.Facts), p.Width, "  ")
	if d.Passed == "" {
		return text + "\n"
	}
	last := text[strings.LastIndexByte(text, '\n')+1:]
	if room := p.Width - layout.Width(last) - layout.Width(d.Passed); room >= 3 {
		return text + strings.Repeat(" ", room) + p.Style.Good(d.Passed) + "\n"
	}
	return text + "\n" + p.Style.Good(d.Passed) + "\n"
}
