package answer

import (
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/reports/render/prose"
	"interleave/reports/render/suggest"
)

// Part is a piece of the evidence that follows the Answer of a search in every output. Any field may be empty.
type Part struct {
	Heading string
	Texts   []string
	Table   layout.Table
	Command string
}

// Text returns the answer without its facts, and then the parts, in lines of at most width columns.
func (a Answer) Text(parts []Part, style layout.Styler, width int, program suggest.Program) string {
	printer := prose.Printer{Width: width}
	wrap := func(texts ...string) string { return printer.Sentences(texts) }
	var tables string
	for _, t := range a.Tables {
		plain := t.Plain()
		for i, row := range t.Rows {
			if at := slices.IndexFunc(row.Cells, func(c Cell) bool { return c.Mark == Warning }); at >= 0 {
				plain.Rows[i][at] = style.Bad(plain.Rows[i][at])
			}
		}
		tables += tableText(plain, width) + wrap(t.Note)
	}
	blocks := []string{wrap(a.Sentence) + wrap(a.Critical...), tables + wrap(a.Caveats...)}
	for _, p := range parts {
		text := wrap(p.Heading) + wrap(p.Texts...) + tableText(&p.Table, width)
		if p.Command != "" {
			text += program.Wrap(program.Command(p.Command), width)
		}
		blocks = append(blocks, text)
	}
	return prose.Sections(blocks...)
}

func tableText(t *layout.Table, width int) string {
	if len(t.Rows) == 0 {
		return ""
	}
	text := t.Text(width)
	if title := t.Heads[0]; !strings.Contains(text, title) { // A table that is too wide omits the heading of its names.
		return title + "\n" + text
	}
	return text
}
