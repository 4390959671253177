package layout

import (
	"slices"
	"strings"
)

// ScreenWidth is the number of columns that text is made for where nobody asks for more:
// those of an ordinary terminal. Nothing is made for fewer.
const ScreenWidth = 80

// NoBreak is the blank at which no line is broken. Text and tables write it as a blank.
const NoBreak = "\u00a0"

// Table is a plain aligned table: no frame, and a rule under the heading. Text stands at the
// left of its column, and numbers at the right.
type Table struct {
	Heads []string
	Names int        // the first columns: text that names the row
	Prose int        // the last columns: text that may take several lines
	Rows  [][]string // a row of one cell, where there are more columns, is a line of its own

	// Labels precede the names of the first columns where these stand above their rows, without heads.
	Labels []string
}

// Add adds a row. If it has several cells, but fewer than there are columns, the others are empty.
func (t *Table) Add(cells ...string) {
	if missing := len(t.Heads) - len(cells); len(cells) > 1 && missing > 0 {
		cells = slices.Concat(cells, make([]string, missing))
	}
	t.Rows = append(t.Rows, cells)
}

// columnGap lies between two columns.
const columnGap = 2

// Text writes the table in lines of at most width columns, unless a word is longer. Where
// room is short, headings and prose take several lines. Where it still is, the columns are
// divided among several tables, each with the names of the rows. Long names stand above their
// rows instead.
func (t *Table) Text(width int) string {
	widths, fits := t.fit(width)
	if fits {
		return t.lines(widths, width)
	}
	if t.longNames(widths, width) {
		return t.unnamed().Text(width)
	}
	parts := t.divide(widths, width)
	if len(parts) == 1 {
		return t.lines(widths, width)
	}
	var texts []string
	for _, p := range parts {
		texts = append(texts, p.Text(width))
	}
	return strings.Join(texts, "\n")
}

// OneLine reports whether all fits, with each cell and heading in one line.
func (t *Table) OneLine(width int) bool {
	most, _ := t.widths()
	return across(most) <= width
}

// NamesAbove reports whether Text puts the names above their rows.
func (t *Table) NamesAbove(width int) bool {
	widths, fits := t.fit(width)
	return !fits && t.longNames(widths, width)
}

// Divides reports whether Text divides the columns among several tables.
func (t *Table) Divides(width int) bool {
	if t.NamesAbove(width) {
		return t.unnamed().Divides(width)
	}
	_, fits := t.fit(width)
	return !fits
}

// longNames reports whether the names take over half of the width.
func (t *Table) longNames(widths []int, width int) bool {
	return t.Names > 0 && across(widths[:t.Names]) > width/2
}

// fit returns how wide each column is to be, and whether all fit then. Where not, they are as
// narrow as can be.
func (t *Table) fit(width int) (widths []int, fits bool) {
	widths, least := t.widths()
	if across(widths) <= width {
		return widths, true
	}
	prose := len(widths) - t.Prose
	copy(widths[:prose], least)
	for across(widths) > width {
		// The column is made narrower that takes the fewest more lines, of several the widest.
		at, to, fewest := -1, 0, 0
		for i := prose; i < len(widths); i++ {
			if widths[i] == least[i] {
				continue
			}
			_, before := t.broken(i, widths[i])
			narrower, after := t.broken(i, widths[i]-1)
			if more := after - before; at < 0 || more < fewest || more == fewest && widths[i] > widths[at] {
				at, to, fewest = i, narrower, more
			}
		}
		if at < 0 {
			return widths, false
		}
		widths[at] = to
	}
	return widths, true
}

// broken returns how wide the column is when its cells are broken into lines of at most width,
// and how many lines its rows take then.
func (t *Table) broken(column, width int) (widest, lines int) {
	for i, cells := range append([][]string{t.Heads}, t.Rows...) {
		if len(cells) < len(t.Heads) {
			continue
		}
		parts := Fill("", "", strings.Split(cells[column], " "), width)
		if i > 0 {
			lines += len(parts)
		}
		for _, p := range parts {
			widest = max(widest, Width(p))
		}
	}
	return widest, lines
}

// widths returns how wide each column is with all in one line, and how wide it is at least.
func (t *Table) widths() (most, least []int) {
	most, least = make([]int, len(t.Heads)), make([]int, len(t.Heads))
	note := func(i int, cell string, broken bool) {
		w := Width(cell)
		if most[i] = max(most[i], w); broken {
			w = 0
			for _, word := range strings.Split(cell, " ") {
				w = max(w, Width(word))
			}
		}
		least[i] = max(least[i], w)
	}
	for i, h := range t.Heads {
		note(i, h, true)
	}
	for _, cells := range t.Rows {
		if len(cells) == len(t.Heads) {
			for i, c := range cells {
				note(i, c, t.prose(i))
			}
		}
	}
	return most, least
}

func (t *Table) prose(column int) bool { return column >= len(t.Heads)-t.Prose }

// across is the width of columns with the gaps between them.
func across(widths []int) int {
	n := -columnGap
	for _, w := range widths {
		n += w + columnGap
	}
	return n
}

// unnamed is the table with the names above their rows.
func (t *Table) unnamed() *Table {
	u := Table{Heads: t.Heads[t.Names:], Prose: min(t.Prose, len(t.Heads)-t.Names)}
	for _, cells := range t.Rows {
		if len(cells) < len(t.Heads) {
			u.Add(cells...)
			continue
		}
		var name []string
		for i, c := range cells[:t.Names] {
			if c != "" && i < len(t.Labels) && t.Labels[i] != "" {
				c = t.Labels[i] + NoBreak + c
			}
			if c != "" {
				name = append(name, c)
			}
		}
		if len(name) > 0 {
			u.Add(strings.Join(name, ", "))
		}
		u.Add(cells[t.Names:]...)
	}
	return &u
}

// divide returns the table in as few parts as fit, about equally wide.
func (t *Table) divide(widths []int, width int) []*Table {
	cuts := t.cuts(widths, width)
	for w := width - 1; w > 0; w-- {
		narrower := t.cuts(widths, w)
		if len(narrower) > len(cuts) {
			break
		}
		cuts = narrower
	}
	var parts []*Table
	for i, from := range cuts {
		to := len(t.Heads)
		if i+1 < len(cuts) {
			to = cuts[i+1]
		}
		pick := func(cells []string) []string {
			if len(cells) < len(t.Heads) {
				return cells
			}
			return slices.Concat(cells[:t.Names], cells[from:to])
		}
		part := &Table{Heads: pick(t.Heads), Names: t.Names, Labels: t.Labels, Prose: max(0, min(to-from, t.Prose-len(t.Heads)+to))}
		for _, cells := range t.Rows {
			part.Add(pick(cells)...)
		}
		parts = append(parts, part)
	}
	return parts
}

// cuts returns the columns with which tables of at most that width begin.
func (t *Table) cuts(widths []int, width int) []int {
	cuts := []int{t.Names}
	names := across(widths[:t.Names])
	used := names
	for i := t.Names; i < len(widths); i++ {
		if used += columnGap + widths[i]; used > width && i > cuts[len(cuts)-1] {
			cuts, used = append(cuts, i), names+columnGap+widths[i]
		}
	}
	return cuts
}

// lines writes the table with columns of these widths, and names in lines of the other width.
func (t *Table) lines(widths []int, width int) string {
	heads, tall := stacks(t.Heads, widths)
	for i, h := range heads { // they stand on the rule
		heads[i] = append(make([]string, tall-len(h)), h...)
	}
	rule := make([][]string, len(widths))
	for i, w := range widths {
		rule[i] = []string{strings.Repeat("─", w)}
	}
	var text Text
	t.row(&text, widths, heads, tall)
	t.row(&text, widths, rule, 1)
	for _, cells := range t.Rows {
		if len(cells) < len(widths) {
			for _, l := range Fill("", "  ", strings.Split(cells[0], " "), width) {
				text.Line(l)
			}
			continue
		}
		parts, tall := stacks(cells, widths)
		t.row(&text, widths, parts, tall)
	}
	return text.String()
}

// stacks returns the lines of each cell, and of how many the row consists.
func stacks(cells []string, widths []int) (parts [][]string, tall int) {
	for i, c := range cells {
		lines := Fill("", "", strings.Split(c, " "), widths[i])
		parts, tall = append(parts, lines), max(tall, len(lines))
	}
	return parts, tall
}

func (t *Table) row(text *Text, widths []int, parts [][]string, tall int) {
	for n := range tall {
		line := ""
		for i, lines := range parts {
			cell := ""
			if n < len(lines) {
				cell = lines[n]
			}
			if i < t.Names || t.prose(i) {
				line += Pad(cell, widths[i]+columnGap)
			} else {
				line += PadLeft(cell, widths[i]) + strings.Repeat(" ", columnGap)
			}
		}
		text.Line(line)
	}
}
