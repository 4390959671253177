package zones

import (
	"cmp"
	"encoding/csv"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/input"
	"interleave/internal/base/names"
)

// row is a record of a file, without empty cells at its end.
type row struct {
	line  int
	cells []string
}

func (r row) cell(i int) string {
	if i < len(r.cells) {
		return r.cells[i]
	}
	return ""
}

// table is the rows of a file, divided at its header.
type table struct {
	separator rune
	titles    []row
	header    row
	rows      []row
	labels    int // the column of the rows' zone names
}

// ReadCSV reads a matrix as spreadsheets save it: zone names in the first row and column, and
// round-trip times in milliseconds. The zones are in the order of the columns. Rows may be in any
// order, and titles, notes, remarks and empty rows are ignored. An error names the cell.
func ReadCSV(text string) (Matrix, error) {
	t, err := findTable(input.Plain(text))
	if err != nil {
		return Matrix{}, err
	}
	var m Matrix
	var columns []int
	for i, name := range t.header.cells {
		if i <= t.labels || name == "" || i <= maxZones && t.isRemarks(i) {
			continue
		}
		if err := m.addZone(name); err != nil {
			return Matrix{}, fmt.Errorf("line %d, column %d: %w", t.header.line, i+1, err)
		}
		columns = append(columns, i)
	}
	if len(columns) == 0 || t.namesAreValues(columns) {
		return Matrix{}, errNoMatrix
	}
	if err := t.checkUnit(); err != nil {
		return Matrix{}, err
	}
	rows, err := t.rowsOf(m.Names)
	if err != nil {
		return Matrix{}, err
	}
	return m, t.fill(&m, rows, columns)
}

// findTable finds the separator and the header together: the header is the first row that has, after
// its first cell, the name with which a later row begins.
func findTable(text string) (*table, error) {
	var best *table
	bestScore := 0
	for _, separator := range ",;\t|" {
		rows := readRows(text, separator)
		for i, r := range rows[:min(len(rows), maxTitleRows)] {
			t := &table{separator: separator, titles: rows[:i], header: r, rows: rows[i+1:]}
			if score := t.align(); score > bestScore {
				best, bestScore = t, score
			}
		}
	}
	if best == nil {
		return nil, errNoMatrix
	}
	return best, nil
}

const maxTitleRows = 50

var errNoMatrix = errors.New("no matrix found: want the same zone names in the first row and the first column, separated by commas, semicolons or tabs")

// align finds the column of the rows' names, and returns how many of them the header has.
func (t *table) align() (matches int) {
	inHeader := map[string]int{}
	for i, cell := range t.header.cells {
		inHeader[Name(cell)] = i
	}
	for _, r := range t.rows[:min(len(t.rows), 2*maxZones)] {
		first := slices.IndexFunc(r.cells, func(cell string) bool { return cell != "" })
		name := Name(r.cells[first])
		if _, ok := inHeader[name]; ok && name != "" && len(r.cells) > first+1 {
			if matches++; matches == 1 || first < t.labels {
				t.labels = first
			}
		}
	}
	// R writes no corner cell, so the header begins with a zone.
	corner := Name(t.header.cell(t.labels))
	if corner != "" && slices.ContainsFunc(t.rows, func(r row) bool {
		return Name(r.cell(t.labels)) == corner && len(r.cells) == len(t.header.cells)+1
	}) {
		t.header.cells = slices.Insert(slices.Clone(t.header.cells), t.labels, "")
	}
	return matches
}

// readRows returns the rows that are neither empty nor comments.
func readRows(text string, separator rune) (rows []row) {
	r := csv.NewReader(strings.NewReader(text))
	r.Comma, r.FieldsPerRecord, r.LazyQuotes, r.TrimLeadingSpace = separator, -1, true, separator != '\t'
	for {
		cells, err := r.Read()
		if err != nil { // with lazy quotes, only the end of the text
			return rows
		}
		for i := range cells {
			cells[i] = strings.TrimSpace(cells[i])
		}
		for len(cells) > 0 && cells[len(cells)-1] == "" {
			cells = cells[:len(cells)-1]
		}
		if line, _ := r.FieldPos(0); len(cells) > 0 && !strings.HasPrefix(cells[0], "#") {
			rows = append(rows, row{line, cells})
		}
	}
}

// isRemarks reports whether a column has text but no number, and no row of its name.
func (t *table) isRemarks(column int) bool {
	name := Name(t.header.cell(column))
	return name != "" && slices.ContainsFunc(t.rows, func(r row) bool { return r.cell(column) != "" }) &&
		!slices.ContainsFunc(t.rows, func(r row) bool { return isNumeric(r.cell(column)) || Name(r.cell(t.labels)) == name })
}

// namesAreValues reports whether the header is a row of values, as in a symmetric matrix without names.
// Numbers are names only if all are, and they have a heading in the corner or count from 0 or 1.
func (t *table) namesAreValues(columns []int) bool {
	var numbers, fromZero, fromOne int
	for i, c := range columns {
		name := t.header.cell(c)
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
	switch corner := t.header.cell(t.labels); {
	case numbers == 0:
		return false
	case numbers < len(columns) || isNumeric(corner):
		return true
	default:
		return isBlank(corner) && max(fromZero, fromOne) < numbers
	}
}

var (
	// "(US)" and "zone(s)" are no units.
	otherUnit = regexp.MustCompile(`(^|\s)[(\[](s|secs?|[uµμn]s|[uµμ]sec)[)\]]|_(s|sec|[un]s|usec)$|\bin [µμ]s|(?i:(\bin |[(\[])(micro|nano)?seconds)`)
	milli     = regexp.MustCompile(`(?i)(\b|_)ms\b|millisecond`)
	oneWay    = regexp.MustCompile(`(?i)one[-_ ]way`)
	roundTrip = regexp.MustCompile(`(?i)round[-_ ]?trip|rtt`)
)

// checkUnit refuses a table whose titles or corner say that its values are something else.
func (t *table) checkUnit() error {
	for _, r := range append(slices.Clone(t.titles), row{t.header.line, []string{t.header.cell(t.labels)}}) {
		text := strings.TrimSpace(strings.Join(r.cells, " "))
		switch {
		case otherUnit.MatchString(text) && !milli.MatchString(text):
			return fmt.Errorf("line %d: %q names another unit: want round-trip times in milliseconds", r.line, text)
		case oneWay.MatchString(text) && !roundTrip.MatchString(text):
			return fmt.Errorf("line %d: %q names one-way times: want round-trip times in milliseconds", r.line, text)
		}
	}
	return nil
}

// rowsOf returns the row of each zone.
func (t *table) rowsOf(zones []string) ([]row, error) {
	rows := make([]row, len(zones))
	for _, r := range t.rows {
		label := r.cell(t.labels)
		z := slices.Index(zones, Name(label))
		switch {
		case z < 0 && !slices.ContainsFunc(r.cells[min(t.labels+1, len(r.cells)):], isNumeric): // a note
			continue
		case z < 0 && isNumeric(label):
			return nil, errNoMatrix
		case z < 0:
			return nil, fmt.Errorf("line %d: row %q has no column%s: want one of %s", r.line, label, names.Suggestion(Name(label), zones), strings.Join(zones, ", "))
		case rows[z].cells != nil:
			return nil, fmt.Errorf("line %d: row %s repeats line %d: want each zone once", r.line, zones[z], rows[z].line)
		}
		for i := t.labels + 1; i < len(r.cells); i++ {
			if r.cells[i] != "" && t.header.cell(i) == "" {
				return nil, fmt.Errorf("line %d, row %s, column %d: %q has no zone name above it: want one value for each of the %d zones",
					r.line, zones[z], i+1, r.cells[i], len(zones))
			}
		}
		rows[z] = r
	}
	if z := slices.IndexFunc(rows, func(r row) bool { return r.cells == nil }); z >= 0 {
		return nil, fmt.Errorf("row %s is missing: want a row for each column of line %d", zones[z], t.header.line)
	}
	return rows, nil
}

// fill converts the cells. The diagonal may be blank, but only as a whole: one blank among numbers
// is a missing value, as in a truncated file.
func (t *table) fill(m *Matrix, rows []row, columns []int) error {
	blankDiagonal := true
	var cells []string
	for i, r := range rows {
		blankDiagonal = blankDiagonal && isBlank(r.cell(columns[i]))
		for _, c := range columns {
			cells = append(cells, withoutUnit(r.cell(c)))
		}
	}
	mark, certain := t.decimalMark(cells)
	for i, r := range rows {
		m.RoundTrips = append(m.RoundTrips, make([]time.Duration, len(columns)))
		for j, c := range columns {
			var err error
			switch number := cells[i*len(columns)+j]; {
			case i == j && blankDiagonal:
				m.RoundTrips[i][j] = Local
			case r.cell(c) == "":
				err = errors.New("is missing: want a round-trip time in milliseconds")
			case isNumeric(number) && strings.Contains(number, otherMark(mark)):
				err = fmt.Errorf("is ambiguous, since the decimal mark of this file is %q: want no other mark and no thousands separator", mark)
			case !certain && maybeThousands.MatchString(number):
				err = errors.New("is ambiguous: want no thousands separator, or a fourth decimal place")
			default:
				err = m.set(i, j, strings.Replace(number, mark, ".", 1))
			}
			if err != nil {
				return fmt.Errorf("line %d, row %s, column %s: %s %w", r.line, m.Names[i], m.Names[j], describeCell(r.cell(c)), err)
			}
		}
	}
	return nil
}

func describeCell(text string) string {
	if text == "" {
		return "the value"
	}
	return fmt.Sprintf("%q", text)
}

var (
	numeric = regexp.MustCompile(`^[-+]?[\d.,]*\d[\d.,]*([eE][-+]?\d+)?$`)
	// With more digits before the separator, the number would be out of range.
	maybeThousands = regexp.MustCompile(`^[1-9][.,]\d{3}$`)
	unitSuffix     = regexp.MustCompile(`(?i) *ms$`)
)

func withoutUnit(cell string) string { return unitSuffix.ReplaceAllString(cell, "") }

func isNumeric(cell string) bool { return numeric.MatchString(withoutUnit(cell)) }

func isBlank(cell string) bool { return cell == "" || cell == "-" || cell == "—" }

func otherMark(mark string) string { return strings.Trim(".,", mark) }

// decimalMark returns the mark that most cells unmistakably have. Without such cells, only the
// separator can tell whether 1.234 and 1,234 are about one or about a thousand.
func (t *table) decimalMark(cells []string) (mark string, certain bool) {
	points, commas, unclear := 0, 0, ""
	for _, cell := range cells {
		switch {
		case !isNumeric(cell):
		case maybeThousands.MatchString(cell):
			unclear = cell[1:2]
		case strings.Contains(cell, "."):
			points++
		case strings.Contains(cell, ","):
			commas++
		}
	}
	if commas > points {
		return ",", true
	}
	if points > 0 {
		return ".", true
	}
	mark = cmp.Or(unclear, ".")
	return mark, mark == "." && t.separator == ',' || mark == "," && t.separator == ';'
}
