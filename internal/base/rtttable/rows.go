package rtttable

import (
	"bufio"
	"encoding/csv"
	"slices"
	"strings"

	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/sheet"
	"interleave/internal/base/zones"
)

// row is a record of a file, without empty cells at its end.
type row struct {
	line  int
	cells []string
	above gap
}

// gap is what separates a row from the previous one.
type gap uint8

const (
	noGap gap = iota
	emptyLine
	newBlock // a code fence, or the start of a Markdown table
)

func (r row) cell(i int) string {
	if i >= 0 && i < len(r.cells) {
		return r.cells[i]
	}
	return ""
}

// first returns the column of the first cell that is not empty.
func (r row) first() int { return slices.IndexFunc(r.cells, func(c string) bool { return c != "" }) }

// isHeading reports whether the row could be a header: it has two names, and no number except in the corner.
func (r row) isHeading() bool {
	texts := 0
	for i, cell := range r.cells {
		if isText(cell) {
			texts++
		} else if i > 0 && isNumeric(cell) {
			return false
		}
	}
	return texts >= 2
}

// readRows returns the rows that are neither empty nor comments. Each line is split on its own, so that a
// stray quotation mark in a page's prose cannot hide a table.
func readRows(lines []string, separator rune) (rows []row) {
	buffer := bufio.NewReader(nil)
	above := noGap
	for i := 0; i < len(lines); {
		n := recordLines(lines[i:], separator)
		r := row{line: i + 1, cells: split(strings.Join(lines[i:i+n], " "), separator, buffer), above: above}
		i += n
		switch first := r.cell(0); {
		case len(r.cells) == 0:
			above = max(above, emptyLine)
		case strings.HasPrefix(lines[r.line-1], "```"):
			above = newBlock
		case strings.HasPrefix(first, "#") && !sheet.IsBlank(first) && !spreadsheetError().MatchString(first):
		case separator == '|' && sheet.IsRule(r.cells):
			if last := len(rows) - 1; last >= 0 && (rows[last].isHeading() || rows[last].above != noGap) {
				rows[last].above = newBlock
			}
		default:
			if rows, above = append(rows, r), noGap; len(r.cells) == 1 { // a title also separates tables
				above = emptyLine
			}
		}
	}
	return rows
}

// recordLines returns the number of lines in the first record. It is more than 1 if quoted cells have line
// breaks, as a spreadsheet's wrapped headings do.
func recordLines(lines []string, separator rune) int {
	const maxCellLines = 4
	last := strings.LastIndex(lines[0], `"`)
	if strings.Count(lines[0], `"`)%2 == 0 || last > 0 && rune(lines[0][last-1]) != separator {
		return 1
	}
	for i, quoted := 1, 0; i < len(lines) && i-quoted < maxCellLines; i++ {
		switch n := strings.Count(lines[i], `"`); {
		case n%2 == 1:
			return i + 1
		case n > 0 && !strings.Contains(lines[i], `"`+string(separator)), n > 0 && lines[i][0] == '"':
			return 1
		case n > 0 && i < zones.MaxZones:
			quoted = i
		}
	}
	return 1
}

var (
	markup           = lazyregexp.New("\\]\\([^)]*\\)|</?[a-zA-Z]+ ?/?>|[*`\\[]")
	spreadsheetError = lazyregexp.New(`^#[A-Z/0]+[!?]$`)
)

func split(record string, separator rune, buffer *bufio.Reader) []string {
	var cells []string
	if strings.Contains(record, `"`) {
		buffer.Reset(strings.NewReader(record))
		r := csv.NewReader(buffer)
		r.Comma, r.LazyQuotes, r.TrimLeadingSpace = separator, true, separator != '\t'
		cells, _ = r.Read() // cannot fail with lazy quotes
	} else {
		cells = strings.Split(record, string(separator))
	}
	for i, cell := range cells {
		if separator == '|' && len(cells) > 1 && strings.ContainsAny(cell, "*`<[") {
			cell = markup().ReplaceAllString(cell, " ")
		}
		cells[i] = strings.TrimSpace(cell)
	}
	for len(cells) > 0 && cells[len(cells)-1] == "" {
		cells = cells[:len(cells)-1]
	}
	return cells
}
