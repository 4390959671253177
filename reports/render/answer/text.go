package answer

import (
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/reports/render/prose"
)

// Text draws the table in a terminal, with its title and its note. Each of these may have several paragraphs, which newlines
// separate. A table that does not fit the width is divided, so that no value is lost.
func (t Table) Text(p prose.Printer) string {
	if len(t.Rows) == 0 {
		return ""
	}
	title, note := p.Sentences(strings.Split(t.Title, "\n")), p.Sentences(strings.Split(t.Note, "\n"))
	if t.Style == Bars {
		return title + newBarChart(t).text(p) + note
	}
	return title + ruledText(t.ruled(p), p.Width) + note
}

// Fits reports whether Text draws the table in one piece, in the way that its style allows.
func (t Table) Fits(p prose.Printer) bool {
	switch t.Style {
	case Bars:
		return newBarChart(t).width() <= p.Width
	case Matrix:
		return t.ruled(p).OneLine(p.Width)
	default:
		return !t.ruled(p).Divides(p.Width)
	}
}

// ruled returns the text of the cells, for any style but Bars.
func (t Table) ruled(p prose.Printer) *layout.Table {
	beside := t.plain(p.Style)
	if t.Style != Estimates || !beside.Divides(p.Width) {
		return beside
	}
	below := t
	below.Rows = nil
	for _, row := range t.Rows {
		below.Rows = append(below.Rows, row.withIntervalsBelow()...)
	}
	return below.plain(p.Style)
}

func (t Table) plain(style layout.Styler) *layout.Table {
	out := &layout.Table{Heads: t.Heads, Names: t.Names, Prose: t.Prose}
	for _, row := range t.Rows {
		if row.Cells == nil {
			out.Add(row.Heading)
		} else {
			out.Add(row.texts(style)...)
		}
	}
	return out
}

// withIntervalsBelow moves the confidence intervals of a row, if it has any, to a second row.
func (r Row) withIntervalsBelow() []Row {
	if !slices.ContainsFunc(r.Cells, func(c Cell) bool { return c.Interval != "" }) {
		return []Row{r}
	}
	var values, intervals Row
	for _, c := range r.Cells {
		values.Cells = append(values.Cells, Cell{Text: c.Text, Mark: c.Mark})
		intervals.Cells = append(intervals.Cells, Cell{Text: c.Interval})
	}
	intervals.Cells[0].Text = layout.NoBreak + layout.NoBreak + prose.CIHead
	return []Row{values, intervals}
}

// texts returns the cells of a row, with words and colours for their marks.
func (r Row) texts(style layout.Styler) (texts []string) {
	for _, c := range r.Cells {
		text := strings.TrimSuffix(c.Text+layout.NoBreak+c.Interval, layout.NoBreak)
		switch c.Mark {
		case Best, Tied:
			text = style.Good(string(c.Mark) + " " + text)
		case Warning:
			text = style.Bad(text)
		}
		texts = append(texts, text)
	}
	return texts
}

func ruledText(t *layout.Table, width int) string {
	if len(t.Rows) == 0 {
		return ""
	}
	text := t.Text(width)
	if head := t.Heads[0]; t.NamesAbove(width) && head != "" { // Such a table omits the head of its names.
		return prose.Breakable(head) + "\n" + text
	}
	return text
}
