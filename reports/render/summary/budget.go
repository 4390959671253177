package summary

import (
	"math"
	"slices"
	"strings"

	"interleave/reports/render/answer"
	"interleave/reports/render/prose"
)

// size limits the rows and the columns of a table. Each form says what it counts.
type size struct{ rows, columns int }

// A form is one arrangement of a sheet, which it can make in several sizes.
type form struct {
	whole size // a size at which it omits nothing
	least size // no budget reduces it further
	table func(size) answer.Table
}

// A budget is the room that an output has for a table. This file is the only place that measures the height of text.
type budget struct {
	most size
	// screen is set for a terminal, in which a table must also fit the width, and take at most the given number of lines.
	screen *prose.Printer
	lines  int
}

var (
	// pageBudget leaves room for a row of charts on a laptop's screen.
	pageBudget = budget{most: size{rows: 12, columns: 7}}
	unlimited  = budget{most: size{rows: math.MaxInt, columns: math.MaxInt}}
)

const (
	// minTableLines is the height that a table may have whatever else is on the screen. It is enough for eight rows.
	minTableLines = 12
	// minColumnWidth is the least width of a column, including the gap before it.
	minColumnWidth = 3
)

// screenBudget returns the budget of a table in a terminal.
func screenBudget(p prose.Printer, lines int) budget {
	return budget{most: size{rows: lines, columns: p.Width / minColumnWidth}, screen: &p, lines: lines}
}

// room returns the budget of one more table on the screen that has the document.
func (d *Document) room(p prose.Printer) budget {
	used := height(d.Text(p)) + 1 // A blank line precedes the table.
	return screenBudget(p, max(minTableLines, prose.ScreenLines-used))
}

// fit returns the largest table of a form that is within the budget, or else the one of its least size.
func (b budget) fit(f form) answer.Table {
	for rows := max(f.least.rows, min(f.whole.rows, b.most.rows)); ; rows-- {
		// The rows decide how wide the columns are, so each number of rows begins with all columns.
		columns := max(f.least.columns, min(f.whole.columns, b.most.columns))
		t := f.table(size{rows, columns})
		for columns > f.least.columns && b.tooWide(t) {
			columns--
			t = f.table(size{rows, columns})
		}
		if rows <= f.least.rows || !b.tooHigh(t) {
			return t
		}
	}
}

func (b budget) tooWide(t answer.Table) bool { return b.screen != nil && !t.Fits(*b.screen) }

func (b budget) tooHigh(t answer.Table) bool {
	return b.screen != nil && height(t.Text(*b.screen)) > b.lines
}

func height(text string) int { return strings.Count(text, "\n") }

// omitted states how much of a comparison a table shows. It ignores empty arguments, and returns "" if all are empty.
func omitted(parts ...string) string {
	parts = slices.DeleteFunc(parts, func(p string) bool { return p == "" })
	if len(parts) == 0 {
		return ""
	}
	return "showing " + strings.Join(parts, ", ")
}

// note returns the note of a table: what it omits, and the legend of its symbols. Empty arguments are left out.
func (m Medium) note(omission string, legend ...string) string {
	if m.page {
		return prose.Breakable(prose.DotList(append([]string{omission}, legend...)))
	}
	if omission != "" {
		legend = append(legend, prose.Capitalized(omission)+"; see --details for all.")
	}
	return strings.Join(legend, "\n")
}
