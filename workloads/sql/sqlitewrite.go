package sql

import (
	"slices"

	"interleave/txnproto"
)

// rewritesPage reports whether SQLite modifies a page for an update. It overwrites a row in place,
// and skips identical bytes, unless the update assigns an indexed column or a foreign key.
func (t *table) rewritesPage(assigned []int, old, row []Value) bool {
	assigns := func(columns []int) bool {
		return slices.ContainsFunc(assigned, func(at int) bool { return slices.Contains(columns, at) })
	}
	return !slices.Equal(old, row) || assigns(t.key.columns) ||
		slices.ContainsFunc(t.indexes, func(x *index) bool { return assigns(x.columns) }) ||
		slices.ContainsFunc(t.refers, func(f *reference) bool { return assigns(f.columns) })
}

// ignoresRow reports whether INSERT OR IGNORE skips a row that violates a NOT NULL or CHECK
// constraint.
func (w *writer) ignoresRow(t *table, row []Value) bool {
	var err *Error
	func() {
		defer catch(&err)
		w.check(t, row)
	}()
	switch {
	case err == nil:
		return false
	case err.Code != NotNullViolation && err.Code != CheckViolation:
		panic(err)
	}
	return true
}

// defaultNulls gives NOT NULL columns their defaults, as INSERT OR REPLACE does.
func (w *writer) defaultNulls(t *table, f *frame, row []Value) {
	for at := range t.columns {
		if t.columns[at].notNull && row[at].IsNull() {
			row[at] = t.columns[at].defaultValue(f)
		}
	}
}

// removeConflicting deletes a row for REPLACE.
func (w *writer) removeConflicting(t *table, key txnproto.Key) {
	if old := w.access.lockNewest(key, txnproto.ForUpdate); old.Exists {
		w.remove(t, key, w.db.columnsOf(t, &old))
		w.keys.cascaded = true // the new row may satisfy the foreign keys that reference the old one
	}
}
