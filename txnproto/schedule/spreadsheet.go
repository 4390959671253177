package schedule

import "strings"

// A table that is copied from a spreadsheet has a tab between any two cells, also between empty ones. In a table that
// is typed, a tab may instead stand for any number of columns. The number of cells in each row tells the two apart.

// tabSeparatedCells returns the cells of a table from a spreadsheet. refusal is the error of reading it as aligned text.
func tabSeparatedCells(text string, at int, ts tokens, refusal error) ([]cell, error) {
	// The corner of the table may be empty, and the parser has then skipped its tab.
	at = len(strings.TrimRight(text[:at], "\t"))
	rows := splitRows(text, at, ts)
	for len(rows) > 0 && !beginsTable(text, rows[0]) {
		rows = rows[1:]
	}
	if len(rows) < 2 || len(rows) > maxRows || !strings.Contains(text[rows[0].from:rows[0].to], "\t") ||
		!strings.Contains(text[rows[1].from:], "\t") {
		return nil, refusal
	}
	if err := checkGrid(text, rows); err != nil {
		return nil, err
	}
	// A bar has the meaning and the length of such a tab, so the cells have the same places in both texts.
	from := rows[0].from
	table, err := alignedCells(text[:from]+strings.ReplaceAll(text[from:], "\t", "|"), from, ts)
	if err != nil {
		return nil, err
	}
	if len(table) == 1 { // with bars, it is no table
		return nil, refusal
	}
	table[0].from = at
	return table, nil
}

// withoutCellQuotes replaces the quotes that some programs put around every cell with spaces.
func withoutCellQuotes(text string) string {
	if !strings.Contains(text, "\"\t\"") {
		return text
	}
	return strings.ReplaceAll(text, `"`, " ")
}

// beginsTable reports whether r is a heading, or the row of a transaction.
func beginsTable(text string, r row) bool {
	return r.txn != "" || header(text, r) != nil || listHeader().MatchString(text[r.from:r.to])
}

// checkGrid refuses rows that do not have as many cells as the first.
//
// Editors remove the tabs at the end of a line. A row may therefore be shorter if it is one step, under a heading of
// transactions: nothing wide precedes its operation, and surplus tabs would show in the rows of the last transaction.
func checkGrid(text string, rows []row) error {
	heading := text[rows[0].from:rows[0].to]
	want := strings.Count(heading, "\t") + 1
	head := header(text, rows[0])
	rowsAreSteps := head != nil && !isDigit(text[head[1].from]) && !rows[1].named || listHeader().MatchString(heading)
	for _, r := range rows[1:] {
		line := text[r.from:r.to]
		got := strings.Count(line, "\t") + 1
		indented := strings.HasPrefix(strings.TrimLeft(line, "\t"), " ") || strings.Contains(strings.TrimSpace(line), "  ")
		if got == want || got < want && rowsAreSteps && !indented {
			continue
		}
		return errorAt(text, r.from, r.to, "tabs make table columns ambiguous unless every row has as many cells as the first, which has %d, "+
			"and this row has %d: use one tab between cells, or spaces or |, or %s", want, got, inOrder)
	}
	return nil
}
