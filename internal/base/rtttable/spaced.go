package rtttable

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/sheet"
	"interleave/internal/base/zones"
)

// space is the separator of a table whose cells are separated by any run of spaces and tabs.
const space = ' '

var (
	spacedCell = lazyregexp.New(`"[^"]*"|\S+`)
	connector  = lazyregexp.New(`^(<?[-=]+>|[=:→↔])$`)
	rule       = lazyregexp.New(`^[-=+\s]*$`)
)

// splitSpaced returns the cells of a line, up to a comment. A unit stays with the number or heading before it.
func splitSpaced(line string) (cells []string) {
	line = strings.TrimSpace(line)
	if rule().MatchString(line) || strings.ContainsAny(line[:1], ";%") || strings.HasPrefix(line, "-- ") {
		return nil
	}
	for _, cell := range spacedCell().FindAllString(line, 2*maxNames) {
		if strings.HasPrefix(cell, "#") || strings.HasPrefix(cell, "//") {
			break
		}
		cell = strings.Trim(strings.TrimRight(cell, ",;"), `"`)
		switch last := len(cells) - 1; {
		case connector().MatchString(cell):
		case last >= 0 && isUnitOf(cells[last], cell):
			cells[last] += " " + cell
		default:
			cells = append(cells, cell)
		}
	}
	return cells
}

// isUnitOf reports whether a word continues the number or heading before it, as in "40 ms" and "rtt (ms)".
func isUnitOf(cell, word string) bool {
	return strings.IndexAny(word, "([") == 0 || isNumeric(cell) && isMeasure(cell+" "+word) ||
		slices.Contains(milliseconds, word) && timeNames[strings.ToLower(cell)] != noName
}

// spacedTable returns the table of a file whose cells are separated by spaces, or nil. An empty cell leaves no
// trace there, and a name with a space becomes two cells. So all rows must have the same length.
func spacedTable(lines []string) *table {
	rows, names := spacedRows(lines)
	if len(rows) == 0 {
		return nil
	}
	isPair := func(r row) bool {
		isName := func(i int) bool {
			return !sheet.IsBlank(r.cell(i)) && (!isNumeric(r.cell(i)) || withoutUnit(r.cell(2)) != r.cell(2))
		}
		return len(r.cells) == 3 && isName(0) && isName(1) && (names[zones.Name(r.cell(0))] || names[zones.Name(r.cell(1))])
	}
	if count(rows, isPair) == len(rows) {
		return newTable(&list{from: 0, to: 1, numeric: []int{2}}, section{rows: rows}, space)
	}
	if tables := tablesOf(rows, space); len(tables) > 0 {
		t := tables[0]
		if !t.isList && t.heading == "" && len(rows[1].cells) == len(rows[0].cells)+1 { // the header has no corner
			rows = rows[1:]
		}
		t.err = cmp.Or(checkLengths(rows), t.err)
		return t
	}
	endsInTime := func(r row) bool { return len(r.cells) > 2 && isNumeric(r.cells[len(r.cells)-1]) }
	if err := checkLengths(rows); err != nil && 2*count(rows, endsInTime) > len(rows) {
		return &table{firstLine: rows[0].line, separator: space, err: err}
	}
	return nil
}

// spacedRows returns the rows of the table, and the names in their first two cells. Any sentence splits into
// cells, so a line without numbers is a row only if it has such a name, and a header only if it fits the rows.
func spacedRows(lines []string) (rows []row, names map[string]bool) {
	names = map[string]bool{}
	hasNumber := func(r row) bool { return slices.ContainsFunc(r.cells, isMeasure) }
	var candidates []row
	for i, line := range lines {
		if r := (row{line: i + 1, cells: splitSpaced(line)}); len(r.cells) > 1 {
			if candidates = append(candidates, r); hasNumber(r) {
				names[zones.Name(r.cell(0))], names[zones.Name(r.cell(1))] = true, true
			}
		}
	}
	first := slices.IndexFunc(candidates, hasNumber)
	if first < 0 {
		return nil, nil
	}
	delete(names, "")
	for i, r := range candidates {
		named := func(cell int) bool { return names[zones.Name(r.cell(cell))] }
		fits := len(r.cells) == len(candidates[first].cells)
		isHeader := i == first-1 && (fits && (r.line+1 == candidates[first].line || isListHeader(r)) || named(1) && (named(0) || named(2)))
		if hasNumber(r) || isHeader || (fits || i > first && len(r.cells) == 2) && (named(0) || named(1)) || i > first && named(0) && named(1) {
			rows = append(rows, r)
		}
	}
	return rows, names
}

func checkLengths(rows []row) error {
	for _, r := range rows {
		if first := rows[0]; len(r.cells) != len(first.cells) {
			return fmt.Errorf("line %d has %d cells but line %d has %d: want the same number where spaces separate them, "+
				"with - for an empty cell, quotes around a name with spaces, and # before other text", r.line, len(r.cells), first.line, len(first.cells))
		}
	}
	return nil
}

func count(rows []row, is func(row) bool) (n int) {
	for _, r := range rows {
		if is(r) {
			n++
		}
	}
	return n
}
