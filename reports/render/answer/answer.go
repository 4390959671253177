// Package answer defines what a reader sees first of any experiment, apart from its charts. The HTML reports, the web
// UI and the terminal draw the same types, and decide nothing about their contents.
package answer

import (
	"slices"

	"interleave/internal/base/layout"
)

// Answer is the text of a first screen. Names within its sentences are in backquotes.
type Answer struct {
	Sentence string
	Critical []string // the findings that invalidate the sentence, and are shown with it
	Facts    []string // what is needed to cite the result: its origin, version, workload, cluster and checks
	TradeOff string   // what the lead costs in other metrics and what causes it, unless a table has both
	Mapped   bool     // the map of who wins where precedes the tables
	Tables   []Table
	Caveats  []string // the other findings that qualify it
}

// Shows reports whether a table has a row of the series.
func (a Answer) Shows(series string) bool {
	return slices.ContainsFunc(a.Tables, func(t Table) bool {
		return slices.ContainsFunc(t.Rows, func(r Row) bool { return r.Series == series })
	})
}

// Table is a table with marks.
type Table struct {
	Title string
	Heads []string
	// Names and Prose are the numbers of the first and the last columns that have text rather than numbers.
	Names, Prose int
	Rows         []Row
	Note         string // explains its symbols
	Style        Style  `json:"-"` // matters only in a terminal
}

// Style is the way in which a terminal draws a table. It decides what gives way if the table is too wide.
type Style int

// The styles.
const (
	// Ruled has a rule under the heads. Its heads and its prose may take several lines.
	Ruled Style = iota
	// Matrix looks like Ruled, but counts as too wide unless each row takes one line.
	Matrix
	// Estimates looks like Ruled, but its confidence intervals may move to a line below their values.
	Estimates
	// Bars has no rule, and its one column without a head has a bar for each row. The bars and the padding give way first,
	// and long names then get a line of their own. A newline divides a head into two lines, and an empty row is a blank line.
	Bars
)

// Row is either a subheading or a row of cells.
type Row struct {
	Heading string
	Series  string // identifies the marker that the row has in the charts, if any
	Cells   []Cell
}

// Cell is a name or a value.
type Cell struct {
	Text     string
	Interval string // the confidence interval, as in "±20", or another qualification of Text
	Mark     Mark
	Bar      float64 `json:"-"` // in the column of the bars, the length of this one as a share of the longest
}

// Mark is the emphasis of a cell.
type Mark string

// The marks.
const (
	Best    Mark = "best"    // the value is significantly better than all that it is compared with
	Tied    Mark = "tied"    // it shares the lead, and differs only negligibly from the best value
	Warning Mark = "warning" // it cannot be taken at face value
)

// Cells returns a cell without a mark for each text.
func Cells(texts ...string) (cells []Cell) {
	for _, text := range texts {
		cells = append(cells, Cell{Text: text})
	}
	return cells
}

// TableOf converts a table for the terminal.
func TableOf(t *layout.Table) Table {
	out := Table{Heads: t.Heads, Names: t.Names, Prose: t.Prose}
	for _, row := range t.Rows {
		if len(row) == 1 && len(t.Heads) > 1 {
			out.Rows = append(out.Rows, Row{Heading: row[0]})
		} else {
			out.Rows = append(out.Rows, Row{Cells: Cells(row...)})
		}
	}
	return out
}

// Remove removes a column. REQUIRES: it exists, and has text.
func (t *Table) Remove(head string) {
	at := slices.Index(t.Heads, head)
	if at < t.Names {
		t.Names--
	} else {
		t.Prose--
	}
	t.Heads = slices.Delete(t.Heads, at, at+1)
	for i, row := range t.Rows {
		if row.Cells != nil {
			t.Rows[i].Cells = slices.Delete(row.Cells, at, at+1)
		}
	}
}

// IsText reports whether a column has text rather than numbers.
func (t Table) IsText(column int) bool { return column < t.Names || column >= len(t.Heads)-t.Prose }
