package rtttable

import (
	"fmt"
	"slices"

	"interleave/internal/base/sheet"
	"interleave/internal/base/zones"
)

// table is the content of a matrix or a list, whose values are still text.
type table struct {
	firstLine, lastLine int
	previousEnd         int // the last line of the table before it, or 0
	separator           rune
	heading             string // the corner cell, or the heading of a list's times
	isList              bool
	isLast              bool // of its file
	isJoined            bool // it has the cells of several tables
	twoWay              bool // some pair has a time in both directions, so that a matrix is not triangular

	zones  []zone
	index  map[string]int // of zones, by name
	values []value
	pairs  map[[2]int32]int32 // indexes of values
	zeros  map[[2]int]bool    // the pairs of different zones that a list gives as 0

	format numberFormat // set once the table is chosen and joined

	notes []string
	err   error // why the rows could not be read
}

// zone is a name that occurs in a table.
type zone struct {
	name      string
	line      int // of its row in a matrix, or 0
	hasColumn bool
	from, to  int   // the number of times from it to other zones, and from other zones to it
	err       error // a fault of its rows, which matters only if the zone is used
}

// value is a cell that is not blank.
type value struct {
	text     string
	line     int
	from, to int
}

func newTable(l layout, s section, separator rune) *table {
	t := &table{firstLine: s.header.line, separator: separator, index: map[string]int{}, pairs: map[[2]int32]int32{}, zeros: map[[2]int]bool{}}
	if s.header.cells == nil {
		t.firstLine = s.rows[slices.IndexFunc(s.rows, func(r row) bool { return len(r.cells) > 1 })].line
	}
	t.lastLine = t.firstLine
	t.err = l.read(t, s.rows)
	return t
}

// zone returns the index of the zone that a cell names, and adds the zone if it is new.
func (t *table) zone(text string) (int, error) {
	name := zones.Name(text)
	z, ok := t.index[name]
	if !ok {
		if z = len(t.zones); z == maxNames {
			return 0, fmt.Errorf("line %d: the table has too many zones: want at most %d", t.firstLine, maxNames)
		}
		t.index[name], t.zones = z, append(t.zones, zone{name: name})
	}
	return z, nil
}

// add records a cell. A zero between two zones is a blank, since spreadsheets fill unused cells with it.
func (t *table) add(from, to int, text string, line int) {
	if sheet.IsBlank(text) || from != to && isZero(text) {
		return
	}
	t.pairs[[2]int32{int32(from), int32(to)}] = int32(len(t.values))
	t.values, t.lastLine = append(t.values, value{text, line, from, to}), line
	if from != to {
		t.zones[from].from++
		t.zones[to].to++
		t.twoWay = t.twoWay || t.has(to, from) && !t.isSummary(from) && !t.isSummary(to)
	}
}

func (t *table) value(from, to int) (value, bool) {
	if i, ok := t.pairs[[2]int32{int32(from), int32(to)}]; ok {
		return t.values[i], true
	}
	return value{}, false
}

// magnitude returns the number in a cell, if it has a valid one.
func (t *table) magnitude(from, to int) (ms float64, ok bool) {
	v, _ := t.value(from, to)
	number, err := t.format.plain(v.text)
	ms, ok = magnitude(number)
	return ms, ok && err == nil
}

func (t *table) has(from, to int) bool { _, ok := t.value(from, to); return ok }

// isHalf reports whether the table may give each pair in one direction only.
func (t *table) isHalf() bool { return t.isList || !t.twoWay }

// hasCounterpart reports whether a zone has times in both its row and its column, or needs only one of them.
func (t *table) hasCounterpart(z int) bool {
	return t.isHalf() || t.zones[z].from > 0 && t.zones[z].to > 0
}

var summaryNames = []string{"average", "avg", "mean", "median", "min", "minimum", "max", "maximum", "sum", "total", "grand-total"}

func (t *table) isSummary(z int) bool { return slices.Contains(summaryNames, t.zones[z].name) }
