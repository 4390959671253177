package answer

import (
	"strings"

	"interleave/internal/base/layout"
	"interleave/reports/render/prose"
	"interleave/reports/render/suggest"
)

// Part is a piece of the evidence that follows an Answer. Any field may be empty.
type Part struct {
	Heading string
	Texts   []string
	Table   layout.Table // without heads, it is a list in which each row has a name and a text
	Command string
}

// Text returns the answer without its facts, and then the parts, in lines of at most width columns.
func (a Answer) Text(parts []Part, style layout.Styler, width int, program suggest.Program) string {
	p := prose.Printer{Width: width, Style: style, Suggest: suggest.Context{Program: program}}
	var tables string
	for _, t := range a.Tables {
		tables += t.Text(p)
	}
	blocks := []string{p.Sentences([]string{a.Sentence}) + p.Sentences(a.Critical), tables + p.Sentences(a.Caveats)}
	for _, part := range parts {
		blocks = append(blocks, part.Text(p))
	}
	return prose.Sections(blocks...)
}

// Text draws the part in a terminal.
func (part Part) Text(p prose.Printer) string {
	text := p.Sentences([]string{part.Heading}) + p.Sentences(part.Texts)
	if part.Table.Heads == nil {
		text += listText(part.Table.Rows, p.Width)
	} else {
		text += ruledText(&part.Table, p.Width)
	}
	if part.Command != "" {
		program := p.Suggest.Program
		text += program.Wrap(program.Command(part.Command), p.Width)
	}
	return text
}

// listText indents pairs of a name and a text. It aligns the texts, except after a name that takes over a third of the width.
func listText(rows [][]string, width int) (text string) {
	names := 0
	for _, row := range rows {
		names = max(names, min(layout.Width(row[0]), width/3))
	}
	for _, row := range rows {
		lead := "  " + layout.Pad(row[0], names) + "  "
		words := strings.Split(prose.BindUnits(row[1]), " ")
		text += strings.Join(layout.Fill(lead, strings.Repeat(" ", names+4), words, width), "\n") + "\n"
	}
	return prose.Breakable(text)
}
