package calibrate

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/sheet"
)

// commentedHeader matches the last comment before the first row, which is the header in "#threads,tps".
var commentedHeader = lazyregexp.New(`\A((?:#.*\n|\s)*)#`)

// spaces matches the gap after a cell.
var spaces = lazyregexp.New(`([^\s#]) +`)

// findHeader splits a text into cells. It tries ever wider notions of a heading, because a title may contain a synonym
// and a row may contain a protocol, and neither must displace a header of the simulator's own names.
func findHeader(name, text string, v *vocabulary, o Options) (*header, error) {
	isOwn := func(cell string) bool { _, known := v.column(cell); return known }
	cells, err := sheet.Read(text, maxRows, isOwn)
	if errors.Is(err, sheet.ErrTooLarge) {
		return nil, err
	}
	if err != nil || !isComplete(cells.Header.Cells, o.Ignore, isOwn) {
		cells, err = readForeign(text, v, isOwn)
	}
	if err != nil {
		return nil, err
	}
	lines := strings.SplitN(text, "\n", cells.Header.Number)
	return &header{vocabulary: v, cells: cells, caption: filepath.Base(name) + "\n" + strings.Join(lines[:len(lines)-1], "\n")}, nil
}

// isComplete reports whether each heading is known, ignored or empty.
func isComplete(headings, ignore []string, isKnown func(string) bool) bool {
	ignored, _ := ignoredColumns(headings, ignore) // interpret reports the error
	for i, heading := range headings {
		if heading != "" && !ignored[i] && !isKnown(heading) {
			return false
		}
	}
	return slices.ContainsFunc(headings, isKnown)
}

// readForeign splits a text whose headings need not be known. A row with a number is unlikely to be the header, so it
// then tries the comment above the table, and the first of the widest rows. Failing those, the table has no header.
func readForeign(text string, v *vocabulary, isOwn func(string) bool) (*sheet.Table, error) {
	isKnown := func(cell string) bool {
		_, known := v.translate(cell)
		return known || isOwn(cell) || v.macroNamed(cell) != ""
	}
	isPlausible := func(t *sheet.Table, err error) bool {
		return err == nil && !slices.ContainsFunc(t.Header.Cells, func(cell string) bool { return cell != "" && strings.Trim(cell, "0123456789.,") == "" })
	}
	first, firstErr := sheet.Read(text, maxRows, isKnown)
	// Data files for gnuplot have only spaces between their cells.
	isOneUnknownColumn := firstErr == nil && !strings.ContainsAny(text, ",;|\t") && !isKnown(first.Header.Cells[0])
	if isOneUnknownColumn && strings.Contains(first.Rows[0].Cells[0], " ") {
		text = spaces().ReplaceAllString(text, "$1,")
		first, firstErr = sheet.Read(text, maxRows, isKnown)
	}
	if isPlausible(first, firstErr) {
		return first, nil
	}
	if t, err := sheet.Read(commentedHeader().ReplaceAllString(text, "$1 #"), maxRows, isKnown); isPlausible(t, err) {
		return t, nil
	}
	widest, err := sheet.Read(text, maxRows, func(string) bool { return false })
	if isPlausible(widest, err) && len(widest.Header.Cells) > 1 {
		return widest, nil
	}
	namesQuantity := func(cell string) bool { return isKnown(cell) && v.protocol(wordsOf(cell)) == "" }
	if firstErr != nil || slices.ContainsFunc(first.Header.Cells, namesQuantity) {
		return first, firstErr
	}
	return readWithoutHeader(text, len(first.Header.Cells))
}

// readWithoutHeader returns a table with empty headings, in which the first line of the text is a row too.
func readWithoutHeader(text string, columns int) (*sheet.Table, error) {
	const placeholder = "heading"
	for _, separator := range []string{";", "\t", "|", ","} { // a comma may also be the decimal mark
		header := strings.Join(slices.Repeat([]string{placeholder}, columns), separator)
		t, err := sheet.Read(header+"\n"+text, maxRows, func(cell string) bool { return cell == placeholder })
		if err != nil {
			continue
		}
		clear(t.Header.Cells)
		for i := range t.Rows {
			t.Rows[i].Number--
		}
		return t, nil
	}
	return nil, errors.New("row 1: the table has no header, and its rows differ in length: want a heading for each column")
}

// derivedTables identifies, by some of their headings, the simulator's other CSV files. They lack settings or mix
// quantities, so ignoring their unknown columns would give a wrong result.
var derivedTables = []struct{ headings, cause, command string }{
	{"kind class metric value", "this is the format csv, which lacks the settings that all runs share", "report RESULTS"},
	{"digests commands", "this is the data of a figure", "report RESULTS"},
	{"configuration status settings", "this is the data of a figure of tune", "run"},
	{"kind settings on_front", "this is the data of a figure of tune", "run"},
	{"setting value status ratio", "this is the data of a figure of sensitivity", "run"},
	{"settings used_for_fit", "this is the data of a figure of calibrate", "run"},
}

// checkDerived refuses one of derivedTables, and the csv-wide of real runs beside their predictions.
func (h *header) checkDerived() error {
	isMissing := func(heading string) bool { return !slices.Contains(h.cells.Header.Cells, heading) }
	for _, t := range derivedTables {
		if !slices.ContainsFunc(strings.Fields(t.headings), isMissing) {
			return fmt.Errorf("row %d: %s: want measurements, or the output of simulate %s --format csv-wide", h.cells.Header.Number, t.cause, t.command)
		}
	}
	column := slices.Index(h.cells.Header.Cells, protocolName)
	if column < 0 || isMissing("digest") {
		return nil
	}
	seen := map[string]bool{}
	for _, row := range h.cells.Rows {
		label := row.Cells[column]
		if protocol, measured := strings.CutSuffix(label, " measured"); measured && seen[protocol] {
			return fmt.Errorf("row %d: the table mixes measurements with their predictions: want only measurements, "+
				"such as the measured.csv of simulate measure --out", row.Number)
		}
		seen[label] = true
	}
	return nil
}
