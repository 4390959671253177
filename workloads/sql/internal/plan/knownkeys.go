package plan

import (
	"slices"

	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/expr"
)

// KeysAreKnown reports whether the statement's parameters determine the keys and ranges that q accesses, whatever
// the rows contain. It does not consider the subqueries of expressions.
func (q *Query) KeysAreKnown() bool {
	if q.Union != nil {
		return !slices.ContainsFunc(q.Union.Arms, func(arm *Query) bool { return !arm.KeysAreKnown() })
	}
	if q.Source != nil {
		return false
	}
	// A range is enough unless the query locks the rows that it finds there, or stops at one of them.
	readsWholeRange := len(q.Steps) == 1 && len(q.Locks) == 0 && q.Limit == nil && !q.ReadsIndexEnd
	fromRow := func(e *expr.Expr) bool { return e.Relations != 0 }
	for i := range q.Steps {
		path := q.Steps[i].Path
		if path == nil || !path.Index.Primary() || q.Steps[i].Arms != nil {
			return false
		}
		lookup := path.IsUniqueLookup() && !slices.ContainsFunc(slices.Concat(path.Equal...), fromRow)
		if !lookup && !readsWholeRange {
			return false
		}
	}
	return true
}

// KeysAreKnown is like Query.KeysAreKnown, and includes the index entries and the rows of other tables that w accesses.
func (w *Write) KeysAreKnown() bool {
	t := w.Table
	removable := len(t.Indexes) == 0 && len(t.ReferencedBy) == 0
	switch {
	case w.Query == nil: // INSERT … VALUES
		viaIndex := func(f *catalog.ForeignKey) bool { return !f.Index.Primary() }
		if slices.ContainsFunc(t.ForeignKeys, viaIndex) {
			return false
		}
		if w.Conflict.Replace {
			return removable
		}
		// With a secondary index, the row that conflicts may have another key.
		return w.Conflict.Columns == nil || len(t.Indexes) == 0 && !slices.ContainsFunc(w.Conflict.Columns, w.isKeyColumn)
	case !w.Query.IsWriteSearch || !w.Query.KeysAreKnown():
		return false
	case w.Columns == nil: // DELETE
		return removable
	default:
		return !slices.ContainsFunc(w.Columns, w.isKeyColumn)
	}
}

// isKeyColumn reports whether a change of the column may concern an index or a foreign key.
func (w *Write) isKeyColumn(column int) bool {
	for x := range w.Table.AllIndexes {
		if x.Where != nil || slices.Contains(x.Columns, column) {
			return true
		}
	}
	return slices.ContainsFunc(w.Table.ForeignKeys, func(f *catalog.ForeignKey) bool { return slices.Contains(f.Columns, column) })
}
