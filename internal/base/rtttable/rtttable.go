// Package rtttable reads tables of round-trip times as providers publish them and spreadsheets save them.
//
//	text ─ readRows ─► rows ─ findTables ─► tables ─ Selection ─► one table and its zones ─► zones.Matrix
//
// A table is a matrix, full or triangular, or a list of pairs. Only the values between the zones in use are
// converted, so a gap elsewhere is not an error. A note reports whatever is mirrored or left out.
//
// Without a selection, a zone is dropped if it has no data, or only a row or only a column of a full matrix. A large
// table also loses a few zones with missing values (matrix.go).
//
// Where two readings are plausible, the error names both. That applies to the column of a list (column.go), the
// quantity and unit (caption.go, unit.go), the two triangles of a matrix (symmetry.go) and the spelling of a zone
// (spelling.go).
package rtttable

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/message"
	"interleave/internal/base/names"
	"interleave/internal/base/zones"
)

// Limits of the input.
const (
	MaxBytes = 1 << 20 // bytes of a network file
	maxLines = 50_000  // lines of a network file
	maxNames = 1000    // of one table; at most zones.MaxZones of them can be in use
)

// Selection chooses a part of a file. The zero value is the first table, with all its usable zones.
type Selection struct {
	Table int      // counted from 1; 0 is the first table that has the zones, with its other parts
	Zones []string // in the order that the network gets
}

// Forms of a selection, for messages.
const (
	ZonesForm = "FILE:ZONE+ZONE"
	TableForm = "FILE#NUMBER"
)

var zonesForm, tableForm = message.Syntax(ZonesForm), message.Syntax(TableForm)

// ParseSelection reads what may follow a file name: #2 for a table, :east+west for zones, or #2:east+west.
func ParseSelection(suffix string) (s Selection, err error) {
	number, list, hasZones := strings.Cut(suffix, ":")
	if number != "" {
		if s.Table, err = strconv.Atoi(strings.TrimPrefix(number, "#")); err != nil || s.Table < 1 {
			return Selection{}, message.Errorf("%q is not the number of a table: want %s, counting from 1", number, tableForm)
		}
	}
	if hasZones {
		l := zones.ParseList(list)
		if s.Zones = l.Names; slices.Contains(s.Zones, "") {
			return Selection{}, message.Errorf("%q has an empty zone name: want %s", suffix, zonesForm)
		}
	}
	return s, nil
}

// Read returns the selected round-trip times of a text, and notes on what was mirrored or left out.
// An error names the cell.
func Read(text string, s Selection) (m zones.Matrix, notes []message.Message, err error) {
	if len(text) > MaxBytes {
		return zones.Matrix{}, nil, &input.TooLargeError{Limit: MaxBytes}
	}
	text = strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(input.Plain(text))
	lines := strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	if len(lines) > maxLines {
		return zones.Matrix{}, nil, fmt.Errorf("%d lines are too many: want at most %d", len(lines), maxLines)
	}
	tables := findTables(lines)
	if len(tables) == 0 {
		return zones.Matrix{}, nil, noTable(text)
	}
	i, err := s.choose(tables, lines)
	if err != nil {
		return zones.Matrix{}, nil, err
	}
	t := tables[i]
	var parts []int
	if _, err = t.checkUnit(lines); err == nil && s.Table == 0 {
		parts, err = t.join(tables, s.Zones, lines)
	}
	t.format = t.numberFormat()
	// The caption of one triangle is not the unit of the whole table.
	if t.err == nil && (err == nil || slices.ContainsFunc(t.captions(lines), caption.namesTriangle)) {
		err = cmp.Or(t.checkTriangles(lines), err)
	}
	if err == nil {
		var texts []string
		m, texts, err = t.matrix(s.Zones)
		for _, text := range texts {
			notes = append(notes, message.Text(text))
		}
	}
	switch {
	case len(tables) == 1 || s.Table != 0:
	case parts != nil:
		var numbers []string
		for _, part := range slices.Sorted(slices.Values(append(parts, i))) {
			numbers = append(numbers, strconv.Itoa(part+1))
		}
		joined := fmt.Sprintf("joined tables %s of %d, which are parts of one matrix", abridge(numbers, maxListed), len(tables))
		if err != nil {
			return m, nil, fmt.Errorf("%s: %w", joined, err)
		}
		notes = slices.Insert(notes, 0, message.Text(joined))
	case err != nil:
		err = message.Errorf("%w; this is table %d of %d, and %s selects another", err, i+1, len(tables), tableForm)
	default:
		notes = slices.Insert(notes, 0, message.Sprintf("read table %d of %d, at line %d, and ignored the others; select another with %s or %s",
			i+1, len(tables), t.firstLine, tableForm, zonesForm))
	}
	return m, notes, err
}

func noTable(text string) error {
	if strings.Contains(strings.ToLower(text), "<table") {
		return errors.New("HTML is not read: want the table as text, such as copied from a browser")
	}
	return errors.New("no matrix found: want the same zone names above the columns and beside the rows, or one pair in each line " +
		"under the headings from, to and rtt, separated by commas, semicolons, tabs, spaces or |; " +
		"zone names must not be numbers, so write 7 as zone-7")
}

// choose returns the index of the selected table. It prefers one that has both a row and a column for each
// zone, because a page may split a matrix by columns before it gives the whole. It passes over tables of
// other quantities, such as throughput.
func (s Selection) choose(tables []*table, lines []string) (int, error) {
	if s.Table > len(tables) {
		return 0, fmt.Errorf("there is no table %d: want a number up to %d, since only tables of values between zones are counted", s.Table, len(tables))
	}
	if s.Table > 0 {
		return s.Table - 1, nil
	}
	var best []int
	bestScore := 0
	for i, t := range tables {
		score := 0
		for _, name := range s.Zones {
			if z, ok := t.index[name]; ok {
				if score += len(s.Zones) + 1; t.hasCounterpart(z) {
					score++
				}
			}
		}
		if score > bestScore {
			best, bestScore = nil, score
		}
		if score == bestScore {
			best = append(best, i)
		}
	}
	const maxPassed = 10 // bounds the time
	for _, i := range best[:min(len(best), maxPassed)] {
		if isTime, _ := tables[i].checkUnit(lines); isTime {
			return i, nil
		}
	}
	return best[0], nil
}

// find returns the zones that have the given names.
func (t *table) find(selected []string) (used []int, err error) {
	var known []string
	for _, z := range t.zones {
		known = append(known, z.name)
	}
	for _, name := range selected {
		z, ok := t.index[name]
		if !ok {
			return nil, fmt.Errorf("the table has no zone %q%s: want one of %s", name, names.Suggestion(name, known), abridge(known, zones.MaxZones))
		}
		used = append(used, z)
	}
	return used, nil
}

// abridge joins at most limit items, and counts the rest.
func abridge(items []string, limit int) string {
	if len(items) > limit {
		return fmt.Sprintf("%s and %d more", strings.Join(items[:limit], ", "), len(items)-limit)
	}
	return strings.Join(items, ", ")
}
