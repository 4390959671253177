package rtttable

import (
	"fmt"
	"slices"
	"strconv"

	"interleave/internal/base/sheet"
	"interleave/internal/base/zones"
)

// grid is the layout of a matrix: zone names above the columns, and in one column beside the rows.
type grid struct {
	header row
	labels int  // the column of the rows' names
	last   bool // the values precede that column
}

// namedGrid returns the layout of a section in which some column has names from the header, or nil.
func namedGrid(s section) *grid {
	columns := columnsByName(s.header)
	numbers, _ := census(s.rows)
	matches := make([]int, len(numbers))
	for _, r := range s.rows {
		for i, cell := range r.cells[:min(len(r.cells), len(matches))] {
			if isText(cell) || cell != "" && i == r.first() && !isNumeric(cell) {
				if _, ok := columns[zones.Name(cell)]; ok {
					matches[i]++
				}
			}
		}
	}
	if len(matches) == 0 || slices.Max(matches) == 0 {
		return nil
	}
	g := &grid{header: s.header, labels: slices.Index(matches, slices.Max(matches))}
	g.last = slices.ContainsFunc(s.rows, func(r row) bool {
		c, ok := columns[zones.Name(r.cell(g.labels))]
		return ok && c < g.labels
	})
	if !g.last && !g.addCorner(s.rows) {
		return nil
	}
	// In a list of pairs, the columns with a zone's name hold names and not numbers.
	columns = columnsByName(g.header)
	for _, r := range s.rows {
		if c, ok := columns[zones.Name(r.cell(g.labels))]; ok && g.holdsValues(c) && (at(numbers, c) > 0 || at(matches, c) == 0 && len(s.rows) > 1) {
			if slices.Max(numbers) > 0 {
				return g
			}
		}
	}
	return nil
}

func (g *grid) holdsValues(column int) bool { return column != g.labels && column < g.labels == g.last }

// addCorner inserts the corner cell if the header begins with a zone, as R writes it. It returns false if no row
// is long enough for that reading, so that the values cannot be assigned to columns.
func (g *grid) addCorner(rows []row) bool {
	corner := zones.Name(g.header.cell(g.labels))
	if corner == "" || !slices.ContainsFunc(rows, func(r row) bool {
		return zones.Name(r.cell(g.labels)) == corner && (len(r.cells) <= g.labels+1 || slices.ContainsFunc(r.cells[g.labels+1:], isNumeric))
	}) {
		return true
	}
	g.header.cells = slices.Insert(slices.Clone(g.header.cells), g.labels, "")
	return slices.ContainsFunc(rows, func(r row) bool { return len(r.cells) == len(g.header.cells) })
}

// numberedGrid returns the layout of a matrix whose zones are numbered, or that has a single zone, or nil.
// A symmetric matrix without names also repeats its first row in its first column. So numbers are names only
// if all are, and they have a heading in the corner or count from 0 or 1.
func numberedGrid(s section) *grid {
	if len(s.rows) == 0 || len(s.header.cells) > maxNames {
		return nil
	}
	g := &grid{header: s.header, labels: s.rows[0].first()}
	if len(s.rows[0].cells) == len(s.header.cells)+1 && s.header.cell(g.labels) != "" && !g.addCorner(s.rows) {
		return nil
	}
	corner, headings := g.header.cell(g.labels), g.header.cells[min(g.labels+1, len(g.header.cells)):]
	var numbers, fromZero, fromOne int
	for i, name := range headings {
		if isNumeric(name) {
			numbers++
		}
		if name == strconv.Itoa(i) {
			fromZero++
		}
		if name == strconv.Itoa(i+1) {
			fromOne++
		}
	}
	counted := max(fromZero, fromOne) == numbers
	if numbers > 0 && (numbers < len(headings) || isNumeric(corner) || sheet.IsBlank(corner) && !counted) || numbers == 0 && len(headings) != 1 {
		return nil
	}
	columns := columnsByName(g.header)
	for i, r := range s.rows {
		label := r.cell(g.labels)
		if named := columns[zones.Name(label)] > g.labels; !named && (i == 0 || isNumeric(label)) {
			return nil
		}
	}
	if numbers, _ := census(s.rows); len(numbers) <= g.labels+1 || slices.Max(numbers[g.labels+1:]) == 0 {
		return nil
	}
	return g
}

func (g *grid) read(t *table, rows []row) error {
	t.heading = g.header.cell(g.labels)
	columns, err := g.readHeader(t, rows)
	if err != nil {
		return err
	}
	for _, r := range rows {
		label := r.cell(g.labels)
		hasNumber := false
		for i, cell := range r.cells {
			hasNumber = hasNumber || g.holdsValues(i) && isNumeric(cell)
		}
		if _, known := t.index[zones.Name(label)]; !known && !hasNumber { // a note
			continue
		}
		if zones.Name(label) == "" {
			t.notes = append(t.notes, fmt.Sprintf("ignored line %d, which has numbers but no zone name", r.line))
			continue
		}
		if err := g.readRow(t, r, columns); err != nil {
			return err
		}
	}
	return nil
}

// readHeader adds the zones of the columns, and returns the zone of each column. A column of remarks has text
// but no number, and no row of its name.
func (g *grid) readHeader(t *table, rows []row) (map[int]int, error) {
	numbers, texts := census(rows)
	labels := map[string]bool{}
	for _, r := range rows {
		labels[zones.Name(r.cell(g.labels))] = true
	}
	columns := map[int]int{}
	for i, text := range g.header.cells {
		name := zones.Name(text)
		if !g.holdsValues(i) || name == "" || at(numbers, i) == 0 && at(texts, i) > 0 && !labels[name] {
			continue
		}
		if _, repeated := t.index[name]; repeated {
			return nil, fmt.Errorf("line %d, column %d: zone %s is repeated: want each zone once", g.header.line, i+1, name)
		}
		z, err := t.zone(text)
		if err != nil {
			return nil, err
		}
		columns[i], t.zones[z].hasColumn = z, true
	}
	return columns, nil
}

func (g *grid) readRow(t *table, r row, columns map[int]int) error {
	from, err := t.zone(r.cell(g.labels))
	if err != nil {
		return err
	}
	z := &t.zones[from]
	if z.line != 0 {
		return fmt.Errorf("line %d: row %s repeats line %d: want each zone once", r.line, z.name, z.line)
	}
	z.line = r.line
	for i, cell := range r.cells {
		if to, ok := columns[i]; ok {
			t.add(from, to, cell, r.line)
		} else if g.holdsValues(i) && !sheet.IsBlank(cell) && zones.Name(g.header.cell(i)) == "" && z.err == nil {
			z.err = fmt.Errorf("line %d, row %s, column %d: %q has no zone name above it: want one value for each of the %d zones",
				r.line, z.name, i+1, cell, len(columns))
		}
	}
	return nil
}
