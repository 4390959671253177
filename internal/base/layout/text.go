package layout

import (
	"slices"
	"strings"
	"unicode"
)

// Text collects the lines of a report in prose. The zero value is empty.
type Text struct{ b strings.Builder }

// String returns all lines, each with its end.
func (t *Text) String() string { return t.b.String() }

// Line adds a line as it is, without blanks at its end.
func (t *Text) Line(s string) {
	t.b.WriteString(strings.ReplaceAll(strings.TrimRight(s, " "), NoBreak, " ") + "\n")
}

// Wrap adds words after lead, in as many lines as they take, each begun under its end.
func (t *Text) Wrap(lead, words string) {
	fields := strings.FieldsFunc(words, func(r rune) bool { return unicode.IsSpace(r) && string(r) != NoBreak })
	for _, l := range Fill(lead, strings.Repeat(" ", Width(lead)), fields, ScreenWidth) {
		t.Line(l)
	}
}

// Lines adds each line of text behind indent. One that is too long goes on further to the right.
func (t *Text) Lines(indent, text string) {
	for line := range strings.Lines(text) {
		words := strings.TrimLeft(line, " ")
		lead := indent + line[:len(line)-len(words)]
		for _, l := range Fill(lead, lead+"  ", strings.Fields(words), ScreenWidth) {
			t.Line(l)
		}
	}
}

// Columns are parts of a line, each as wide as what is to stand in it. A line fills one
// of them, as an operation stands in the column of its transaction. Where they would take too
// much of it, there is one for all, in which the name stands before the text.
type Columns struct {
	names  []string
	widths []int
	all    int // how wide all are together
	widest int // of all texts behind their names
}

// mostColumns is how wide columns may be together: words need room beside them.
const mostColumns = ScreenWidth * 6 / 10

// Fit makes the column name wide enough for text; a new name gets a new column.
func (c *Columns) Fit(name, text string) {
	i := slices.Index(c.names, name)
	if i < 0 {
		i = len(c.names)
		c.names, c.widths = append(c.names, name), append(c.widths, Width(name)+columnGap)
	}
	c.widths[i] = max(c.widths[i], Width(text)+columnGap)
	c.all = 0
	for _, w := range c.widths {
		c.all += w
	}
	c.widest = max(c.widest, Width(name+" "+text)+columnGap)
}

// one reports whether there is one column for all.
func (c *Columns) one() bool { return c.all > mostColumns }

// Heads returns the names, each in its column.
func (c *Columns) Heads() string {
	if c.one() {
		return ""
	}
	line := ""
	for i, name := range c.names {
		line += Pad(name, c.widths[i])
	}
	return line
}

// Cell returns text in the column name, the others empty.
func (c *Columns) Cell(name, text string) string {
	if c.one() {
		return Pad(name+" "+text, c.widest)
	}
	line := ""
	for i, n := range c.names {
		if n == name {
			line += Pad(text, c.widths[i])
		} else {
			line += Pad("", c.widths[i])
		}
	}
	return line
}
