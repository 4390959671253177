package rtttable

import (
	"fmt"
	"slices"

	"interleave/internal/base/sheet"
	"interleave/internal/base/zones"
)

// list is the layout with one pair of zones in each row.
type list struct {
	header   row
	from, to int
	named    bool  // the header identifies the two columns, or the times
	numeric  []int // the other columns that have numbers
}

// Words in the headings of a list.
var (
	fromWords  = []string{"from", "source", "src", "origin", "sending", "sender"}
	toWords    = []string{"to", "destination", "dest", "dst", "target", "receiving", "receiver"}
	placeWords = []string{"region", "zone"}
)

// pairList returns the layout of a section that lists pairs of zones, or nil. Without known headings, it must
// have exactly two columns of names, with a name in common.
func pairList(s section) *list {
	numbers, texts := census(s.rows)
	if len(numbers) < 3 || slices.Max(numbers) == 0 {
		return nil
	}
	l := &list{header: s.header, from: endColumn(s.header, fromWords), to: endColumn(s.header, toWords)}
	if l.named = l.from >= 0 && l.to >= 0 && l.from != l.to; !l.named {
		var named []int
		for i := range texts {
			if texts[i] > numbers[i] && (len(named) < 2 || s.header.cell(i) == "") && !otherMeasure().MatchString(s.rows[0].cell(i)) {
				named = append(named, i)
			}
		}
		if len(named) != 2 {
			return nil
		}
		l.from, l.to = named[0], named[1]
	}
	for i, n := range numbers {
		if n > 0 && i != l.from && i != l.to {
			l.numeric = append(l.numeric, i)
		}
	}
	if len(l.numeric) == 0 || !l.named && !l.sharesName(s.rows) {
		return nil
	}
	l.named = l.named || l.namesTimes()
	return l
}

// isListHeader reports whether a row has headings for both zones of a pair, and a third.
func isListHeader(r row) bool {
	from := endColumn(r, fromWords)
	return from >= 0 && len(r.cells)-r.first() >= 3 && !slices.Contains([]int{-1, from}, endColumn(r, toWords))
}

// endColumn returns the only column whose heading has one of the words, preferring src_region to src_provider.
// It returns -1 if there is none.
func endColumn(header row, words []string) int {
	var all, places []int
	for i, heading := range header.cells[:min(len(header.cells), maxNames)] {
		if hasWord(heading, words) {
			if all = append(all, i); hasWord(heading, placeWords) {
				places = append(places, i)
			}
		}
	}
	for _, columns := range [][]int{all, places} {
		if len(columns) == 1 {
			return columns[0]
		}
	}
	return -1
}

// sharesName reports whether some zone is in both columns, as it must be in a complete list of several pairs.
func (l *list) sharesName(rows []row) bool {
	sources, pairs := map[string]bool{}, 0
	for _, r := range rows {
		if r.cell(l.to) != "" {
			sources[zones.Name(r.cell(l.from))] = true
			pairs++
		}
	}
	delete(sources, "")
	return pairs == 1 && len(rows) == 1 && (l.header.cells == nil || l.namesTimes()) ||
		slices.ContainsFunc(rows, func(r row) bool { return sources[zones.Name(r.cell(l.to))] })
}

// namesTimes reports whether some heading may be that of the times.
func (l *list) namesTimes() bool {
	return slices.ContainsFunc(l.numeric, func(c int) bool { return parseHeading(l.header.cell(c)).claim() != noClaim })
}

func (l *list) read(t *table, rows []row) error {
	t.isList = true
	column, err := l.timeColumn(t, rows)
	if err != nil {
		return err
	}
	t.heading = l.header.cell(column)
	unitColumn := endColumn(l.header, []string{"unit", "units"})
	metricColumn := endColumn(l.header, []string{"metric", "quantity", "measure"})
	for i, r := range rows {
		text := r.cell(column)
		if unit := r.cell(unitColumn); unitColumn != column && isNumeric(text) && isText(unit) && !milli().MatchString(unit) {
			return fmt.Errorf("line %d: %q names another unit: want round-trip times in milliseconds", r.line, unit)
		}
		if metric := r.cell(metricColumn); isNumeric(text) && metric != "" && parseHeading(metric).isOther() {
			return fmt.Errorf("line %d: %q names another quantity: want only the rows of round-trip times", r.line, metric)
		}
		if zones.Name(r.cell(l.from)) == "" || zones.Name(r.cell(l.to)) == "" {
			if isNumeric(text) {
				t.notes = append(t.notes, fmt.Sprintf("ignored line %d, which has a number but not two zone names", r.line))
			} else if i == 0 && text != "" { // a second line of headings
				t.heading += " " + text
			}
			continue
		}
		from, err := t.zone(r.cell(l.from))
		if err != nil {
			return err
		}
		to, err := t.zone(r.cell(l.to))
		if err != nil {
			return err
		}
		// An unquoted decimal comma makes a row longer than its header.
		if last := len(r.cells) - 1; last > column && l.header.cells != nil && l.header.cell(last) == "" && isNumeric(r.cells[last]) {
			return fmt.Errorf("line %d, column %d: %q has no heading: want one number in each row, or a heading for each column", r.line, last+1, r.cells[last])
		}
		if from != to && isZero(text) {
			t.zeros[[2]int{from, to}], t.zeros[[2]int{to, from}] = true, true
		}
		if earlier, ok := t.value(from, to); !ok {
			t.add(from, to, text, r.line)
		} else if earlier.text != text && !sheet.IsBlank(text) && t.zones[from].err == nil {
			t.zones[from].err = fmt.Errorf("line %d: the pair %s, %s repeats line %d with another value: want each pair once",
				r.line, t.zones[from].name, t.zones[to].name, earlier.line)
		}
	}
	return nil
}
