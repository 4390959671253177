package calibrate

import (
	"errors"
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
	cells, err := sheet.Read(text, isOwn)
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
	isKnown := func(cell string) bool { _, known := v.translate(cell); return known || isOwn(cell) }
	isPlausible := func(t *sheet.Table, err error) bool {
		return err == nil && !slices.ContainsFunc(t.Header.Cells, func(cell string) bool { return cell != "" && strings.Trim(cell, "0123456789.,") == "" })
	}
	first, firstErr := sheet.Read(text, isKnown)
	// Data files for gnuplot have only spaces between their cells.
	isOneUnknownColumn := firstErr == nil && !strings.ContainsAny(text, ",;|\t") && !isKnown(first.Header.Cells[0])
	if isOneUnknownColumn && strings.Contains(first.Rows[0].Cells[0], " ") {
		text = spaces().ReplaceAllString(text, "$1,")
		first, firstErr = sheet.Read(text, isKnown)
	}
	if isPlausible(first, firstErr) {
		return first, nil
	}
	if t, err := sheet.Read(commentedHeader().ReplaceAllString(text, "$1 #"), isKnown); isPlausible(t, err) {
		return t, nil
	}
	widest, err := sheet.Read(text, func(string) bool { return false })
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
		t, err := sheet.Read(header+"\n"+text, func(cell string) bool { return cell == placeholder })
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
