package rtttable

import (
	"cmp"
	"slices"

	"interleave/internal/base/sheet"
	"interleave/internal/base/zones"
)

// section is a header and the rows under it. The header has no cells if a file or block begins with values.
type section struct {
	header row
	rows   []row
}

// layout interprets the rows of a section.
type layout interface {
	read(t *table, rows []row) error
}

// findTables returns the tables of a file in order. A page may use several separators. If two of them find a
// table in the same lines, the one that finds more values is right. Spaces are tried last, and also where
// runs of tabs may align the columns.
func findTables(lines []string) (tables []*table) {
	var found []*table
	for _, separator := range ",;\t|" {
		found = append(found, tablesOf(readRows(lines, separator), separator)...)
	}
	slices.SortStableFunc(found, func(a, b *table) int { return cmp.Compare(a.firstLine, b.firstLine) })
	for _, t := range found {
		switch last := len(tables) - 1; {
		case last < 0 || t.firstLine > tables[last].lastLine:
			tables = append(tables, t)
		case len(t.values) > len(tables[last].values):
			tables[last] = t
		}
	}
	if len(tables) == 0 || len(tables) == 1 && tables[0].separator == '\t' {
		if t := spacedTable(lines); t != nil && (tables == nil || t.err == nil && len(t.values) > len(tables[0].values)) {
			tables = []*table{t}
		}
	}
	for i, t := range tables {
		if t.isLast = i == len(tables)-1; i > 0 {
			t.previousEnd = tables[i-1].lastLine
		}
	}
	return tables
}

// tablesOf divides rows into tables. A table continues over notes, empty lines and immediate repetitions of its
// header, so that none of its rows is lost.
func tablesOf(rows []row, separator rune) (tables []*table) {
	if !slices.ContainsFunc(rows, func(r row) bool { return slices.ContainsFunc(r.cells, isNumeric) }) {
		return nil
	}
	sections := divide(rows)
	for i := 0; i < len(sections); {
		s := sections[i]
		l := s.layout()
		if i++; l == nil {
			continue
		}
		body := slices.Clip(s.rows)
		for ; i < len(sections) && sections[i].header.above != newBlock; i++ {
			if next := sections[i]; next.header.above != noGap || !slices.Equal(next.header.cells, s.header.cells) {
				if next.isTitled() {
					break
				}
				body = append(body, next.header)
			}
			body = append(body, sections[i].rows...)
		}
		tables = append(tables, newTable(l, section{s.header, body}, separator))
	}
	if len(tables) > 0 {
		return tables
	}
	// A header of numbers, or of a single zone, does not look like a heading.
	const maxTitleRows = 20
	for i, r := range rows[:min(len(rows), maxTitleRows)] {
		if l := numberedGrid(section{r, rows[i+1 : min(len(rows), i+1+maxNames)]}); l != nil {
			return []*table{newTable(l, section{r, rows[i+1:]}, separator)}
		}
	}
	return nil
}

// divide starts a section at each heading and block. A row without numbers is not a heading if it continues a
// list, or begins with a name from the header above it.
func divide(rows []row) []section {
	sections := []section{{}}
	var columns map[string]int
	inList := false
	for _, r := range rows {
		header := sections[len(sections)-1].header
		continues := func() bool {
			return inList && !isListHeader(r) && (r.above == noGap || isNumeric(r.cell(0)) || sheet.IsBlank(r.cell(len(header.cells)-1))) ||
				r.above == noGap && len(r.cells) <= len(header.cells) && columns[zones.Name(r.cell(r.first()))] > r.first()
		}
		if r.isHeading() && (r.above == newBlock || !continues()) {
			sections = append(sections, section{header: r})
			columns, inList = columnsByName(r), isListHeader(r)
			continue
		}
		if r.above == newBlock {
			sections, columns, inList = append(sections, section{header: row{above: newBlock}}), nil, false
		}
		last := &sections[len(sections)-1]
		last.rows = append(last.rows, r)
	}
	return sections
}

func columnsByName(header row) map[string]int {
	columns := map[string]int{}
	for i, cell := range header.cells[:min(len(header.cells), 2*maxNames)] {
		if name := zones.Name(cell); name != "" {
			columns[name] = i
		}
	}
	return columns
}

// layout returns nil if the section is not a table of times between zones.
func (s section) layout() layout {
	if len(s.rows) == 0 {
		return nil
	}
	if g := namedGrid(s); g != nil {
		return g
	}
	if l := pairList(s); l != nil {
		return l
	}
	return nil
}

// isTitled reports whether the section is a table with a header of its own.
func (s section) isTitled() bool {
	l := s.layout()
	list, isList := l.(*list)
	return l != nil && (!isList || list.named)
}

// census counts the numbers and the texts in each column.
func census(rows []row) (numbers, texts []int) {
	for _, r := range rows {
		for i, cell := range r.cells[:min(len(r.cells), 2*maxNames)] {
			if i == len(numbers) {
				numbers, texts = append(numbers, 0), append(texts, 0)
			}
			if isNumeric(cell) {
				numbers[i]++
			} else if !sheet.IsBlank(cell) {
				texts[i]++
			}
		}
	}
	return numbers, texts
}

// at returns a count of census, which is 0 beyond the longest row.
func at(counts []int, column int) int {
	if column < len(counts) {
		return counts[column]
	}
	return 0
}
