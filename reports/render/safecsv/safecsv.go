// Package safecsv writes CSV in which no cell is a spreadsheet formula.
package safecsv

import (
	"encoding/csv"
	"io"
	"regexp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Writer is a buffered CSV writer. It puts an apostrophe before any text that a spreadsheet
// would evaluate, escapes terminal control characters, and leaves numbers as they are.
type Writer struct{ csv *csv.Writer }

// NewWriter returns a Writer that writes to w.
func NewWriter(w io.Writer) Writer { return Writer{csv.NewWriter(w)} }

// Write adds a row. Flush reports errors.
func (w Writer) Write(row []string) {
	cells := make([]string, len(row))
	for i, cell := range row {
		cells[i] = Cell(cell)
	}
	_ = w.csv.Write(cells) // bufio.Writer errors are sticky, so Flush reports them
}

// Cell returns a text as a Writer writes it.
func Cell(text string) string {
	if strings.ContainsFunc(text, unicode.IsControl) {
		text = control.ReplaceAllStringFunc(text, func(c string) string { return strings.Trim(strconv.QuoteToASCII(c), `"`) })
	}
	if isFormula(text) {
		return "'" + text
	}
	return text
}

// Flush writes buffered rows and returns the first error of any write.
func (w Writer) Flush() error {
	w.csv.Flush()
	return w.csv.Error()
}

// control matches all control characters except tab and line feed, which are allowed in cells.
var control = regexp.MustCompile(`[^\P{Cc}\t\n]`)

var signedNumber = regexp.MustCompile(`^[-+](\d+\.?\d*|\.\d+)([eE][-+]?\d+)?$`)

// isFormula reports whether a spreadsheet might evaluate the cell as a formula: it starts with =, +, - or @ and
// is not a signed number. Leading white space is skipped and the full-width forms of these characters count too,
// because some importers trim white space or convert full-width characters to ASCII.
func isFormula(cell string) bool {
	first, _ := utf8.DecodeRuneInString(strings.TrimSpace(cell))
	return strings.ContainsRune("=+-@＝＋－＠", first) && !signedNumber.MatchString(cell)
}
