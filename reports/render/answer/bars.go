package answer

import (
	"math"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/reports/render/prose"
)

// minBarWidth is the least width at which bars are drawn.
const minBarWidth = 4

// barChart draws a table of the style Bars. The names have no head, so the head of the first values may reach over them.
type barChart struct {
	Table
	heads  [2][]string // the upper and the lower line of each head
	widths []int       // of each column
	bars   int         // the index of the column of the bars
	padded bool        // two spaces separate the columns, instead of one
}

// newBarChart returns the chart without bars and padding.
func newBarChart(t Table) *barChart {
	c := &barChart{Table: t, widths: make([]int, len(t.Heads)), bars: slices.Index(t.Heads, "")}
	for i, head := range t.Heads {
		upper, lower, divided := strings.Cut(head, "\n")
		if !divided {
			upper, lower = "", head
		}
		c.heads[0] = append(c.heads[0], upper)
		c.heads[1] = append(c.heads[1], lower)
		if i > 1 {
			c.widths[i] = max(layout.Width(upper), layout.Width(lower))
		}
	}
	for _, row := range t.Rows {
		for i, text := range row.texts(layout.Styler{}) {
			c.widths[i] = max(c.widths[i], layout.Width(text))
		}
	}
	c.widths[1] = max(c.widths[1], layout.Width(t.Heads[1])-c.widths[0])
	return c
}

// width returns the width of the longest possible line.
func (c *barChart) width() int {
	var widest []string
	for _, w := range c.widths {
		widest = append(widest, strings.Repeat("x", w))
	}
	return layout.Width(c.line(widest))
}

// stretch narrows the names if the chart is too wide. Otherwise it spends the spare width on padding, and then on the bars.
func (c *barChart) stretch(width int) {
	c.widths[0] = max(0, c.widths[0]-max(0, c.width()-width))
	c.padded = true
	switch spare := width - c.width(); {
	case spare < 0:
		c.padded = false
	case spare >= minBarWidth:
		c.widths[c.bars] = min(spare, width/5)
	}
}

func (c *barChart) text(p prose.Printer) string {
	c.stretch(p.Width)
	var lines []string
	for _, heads := range c.heads {
		lines = append(lines, c.line(slices.Concat([]string{""}, heads[1:])))
	}
	for _, row := range c.Rows {
		if row.Cells == nil {
			lines = append(lines, prose.Wrap(row.Heading, p.Width, "  "))
			continue
		}
		texts := row.texts(p.Style)
		texts[c.bars] = p.Style.Good(blocks(row.Cells[c.bars].Bar * float64(c.widths[c.bars])))
		if layout.Width(texts[0]) > c.widths[0] {
			lines = append(lines, texts[0])
			texts[0] = ""
		}
		lines = append(lines, c.line(texts))
	}
	return prose.Breakable(strings.Join(lines, "\n")) + "\n"
}

// line aligns the texts of one line.
func (c *barChart) line(texts []string) string {
	gap := " "
	if c.padded {
		gap = "  "
	}
	line := texts[0] + layout.PadLeft(texts[1], c.widths[0]+1+c.widths[1]-layout.Width(texts[0]))
	for i := 2; i < len(texts); i++ {
		switch {
		case i == c.bars && c.padded:
			line += " " + layout.Pad(texts[i], c.widths[i])
		case i == c.bars: // Without padding, there are no bars.
		case i == c.bars+1:
			line += " " + layout.PadLeft(texts[i], c.widths[i])
		case c.IsText(i):
			line += gap + layout.Pad(texts[i], c.widths[i])
		default:
			line += gap + layout.PadLeft(texts[i], c.widths[i])
		}
	}
	return strings.TrimRight(line, " ")
}

// blocks draws a bar of the given length, with a resolution of an eighth of a column.
func blocks(length float64) string {
	eighths := int(math.Round(length * 8))
	return strings.Repeat("█", eighths/8) + []string{"", "▏", "▎", "▍", "▌", "▋", "▊", "▉"}[eighths%8]
}
