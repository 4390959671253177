package exec

import (
	"slices"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/rowstore"
	"interleave/workloads/sql/internal/value"
)

// Insert runs an INSERT, and returns the rows of RETURNING and the number of rows affected.
func (w *Writer) Insert(m *plan.Write) (rows [][]value.Value, n int) {
	streams := w.run.engine.BeginInsert(m)
	if m.Generated != nil {
		if n, ok := w.insertGenerated(m.Generated); ok {
			return nil, n
		}
	}
	add := func(given []value.Value, isDefault func(int) bool) {
		f := w.run.NewFrame(2, nil)
		row := make([]value.Value, len(m.Table.Columns))
		for at := range row {
			i := slices.Index(m.Columns, at)
			if i < 0 || isDefault(i) {
				row[at] = m.Table.Columns[at].DefaultValue(f)
			} else {
				row[at] = m.Table.Columns[at].Type.Coerce(given[i])
			}
		}
		if affected := w.run.engine.InsertRow(m, f, row); affected > 0 {
			AppendReturning(m, f, f.Rows[0], &rows)
			n += affected
		}
	}
	if m.Rows == nil {
		var all [][]value.Value // buffered, so that the query does not see the inserted rows
		w.reader.Query(m.Query, nil, 0, func(f *expr.Frame, row []value.Value) bool {
			if w.run.result.hold(f, row); streams {
				add(row, func(int) bool { return false })
			} else {
				all = append(all, row)
			}
			return true
		})
		addAll := func() {
			for _, row := range all {
				add(row, func(int) bool { return false })
			}
		}
		if len(all) > 1 && m.InsertsUnordered() {
			reorder(w.run, all)
			w.run.lockAt(m, addAll)
		} else {
			addAll()
		}
		return rows, n
	}

	for _, l := range m.Rows {
		f := w.run.NewFrame(1, nil)
		given := make([]value.Value, len(l))
		for i, e := range l {
			if e != nil {
				given[i] = e.Eval(f)
			}
		}
		add(given, func(i int) bool { return l[i] == nil })
	}
	return rows, n
}

// MaxUpsertTries bounds how often an upsert restarts because the conflicting row has disappeared.
const MaxUpsertTries = 100

// insertRow inserts a row or applies ON CONFLICT. It reports whether it wrote a row, which is then in f.
func (w *Writer) insertRow(m *plan.Write, f *expr.Frame, row []value.Value) bool {
	t := m.Table

	if m.Conflict.Replace {
		w.defaultNulls(t, f, row)
	}
	if m.Conflict.Ignore && w.ignoresRow(t, row) {
		return false
	}
	w.CheckRow(t, row)
	f.Rows[0] = row
	for range MaxUpsertTries {
		key, inserted := w.run.engine.TryInsert(t, row, &m.Conflict)
		if inserted {
			w.keys.afterInsert(t, key, row)
			w.noteUpsert(m, key)
			w.run.engine.RowInserted(t, row)
			// SQLite checks the foreign keys of a single-row insert before it modifies a page. Such an insert
			// therefore sets dirtyPages only later, in enforcePending.
			w.inserted = true
			w.run.Session.Txn.dirtyPages = w.run.Session.Txn.dirtyPages || len(m.Rows) != 1
			return true
		}
		if m.Conflict.Skip {
			return false
		}
		if m.Conflict.Replace {
			w.removeConflicting(t, key)
			continue
		}
		if w.upserted[key] {
			diag.Raise(diag.CardinalityWrong, "ON CONFLICT DO UPDATE command cannot affect row a second time")
		}
		old := w.access.lockNewest(key, t.UpdateLockMode(m.Conflict.Columns))
		if !old.Exists {
			continue
		}
		if values := w.db.ReadRow(t, &old); !value.ColumnsDiffer(values, row, m.Conflict.Index.Columns) {
			f.Rows[0], f.Rows[1], f.Refs[0] = values, row, RefTo(&old, true)
			return w.updateConflicting(m, f)
		}
	}
	panic(diag.AbortError(txnproto.WriteConflict))
}

// Arbitrates reports whether x is an arbiter index, whose duplicates the conflict clause handles.
func Arbitrates(c *plan.ConflictClause, x *catalog.Index) bool {
	return c.Index == x || c.Index == nil && Handles(c)
}

// Handles reports whether the conflict clause handles duplicate keys in any index, instead of failing.
func Handles(c *plan.ConflictClause) bool { return c.Index != nil || c.Skip || c.Replace }

// TryInsert tries to insert a row. It returns the key of the new row and true, or the key of the existing row to
// which ON CONFLICT applies and false.
func (w *Writer) TryInsert(t *catalog.Table, row []value.Value, on *plan.ConflictClause) (key txnproto.Key, inserted bool) {
	undo := len(t.Indexes) > 0 && Handles(on)
	if undo {
		w.access.Store.Savepoint(RowSavepoint)
	}
	x, key := w.InsertWithEntries(t, row, on)
	if x == nil {
		return key, true
	}
	handled := Arbitrates(on, x)
	if slices.Index(t.Indexes, on.Index) > slices.Index(t.Indexes, x) { // the arbiter takes precedence
		key, handled = w.insertEntry(on.Index, row, key, true)
	}
	if undo {
		w.access.Store.RollbackTo(RowSavepoint)
	}
	if !handled {
		panic(catalog.DuplicateKeyError(t, x, row))
	}
	return key, false
}

// updateConflicting applies DO UPDATE to the locked row in f.
func (w *Writer) updateConflicting(m *plan.Write, f *expr.Frame) bool {
	if m.Conflict.Where != nil && !m.Conflict.Where.Eval(f).IsTrue() {
		return false
	}
	row := applyAssignments(m.Table, f, m.Conflict.Columns, m.Conflict.Values)
	w.noteUpsert(m, w.updateRow(m.Table, m.Conflict.Columns, f, row))
	f.Rows[0] = row
	return true
}

// noteUpsert records a row that PostgreSQL does not let the same statement update again.
func (w *Writer) noteUpsert(m *plan.Write, key txnproto.Key) {
	if m.Conflict.Values == nil || len(m.Rows) == 1 || !w.run.Rules.UpsertsRowOnce {
		return
	}
	if w.upserted == nil {
		w.upserted = map[txnproto.Key]bool{}
	}
	w.upserted[key] = true
}

// insertGenerated adds generated rows to the initial rows, without storing each one. It returns false if they must be
// inserted one by one, because the statement is not loading initial rows or some of the keys are in use.
func (w *Writer) insertGenerated(g *catalog.GeneratedRows) (int, bool) {
	if !w.access.isInitial() {
		return 0, false
	}
	start := &w.db.Rows
	f := w.run.NewFrame(1, nil)
	from, to := g.Series[0].Eval(f), g.Series[1].Eval(f)
	if from.IsNull() || to.IsNull() || from.Int() > to.Int() {
		return 0, true
	}
	x := &g.Table.Key
	keys := rowstore.KeyRange{First: x.KeysOf([]value.Value{value.NewInt(from.Int() + g.KeyOffset)}).First, End: x.KeysOf([]value.Value{value.NewInt(to.Int() + g.KeyOffset)}).End}
	if k, ok := start.From(keys.First); ok && k < keys.End {
		return 0, false
	}
	// If the values of the first and last rows fit their columns, so do those of the rows between them.
	for _, k := range []txnproto.Key{keys.First, keys.End - 1} {
		row := make([]value.Value, len(g.Table.Columns))
		g.FillRow(k, row)
		g.Table.AdvanceAutoIncrement(row)
	}
	w.db.Generated = append(w.db.Generated, *g)
	start.Series = append(start.Series, rowstore.Series{KeyRange: keys, Value: txnproto.Value(-len(w.db.Generated))})
	return int(keys.End - keys.First), true
}

// ignoresRow reports whether INSERT OR IGNORE skips a row that violates a NOT NULL or CHECK
// constraint.
func (w *Writer) ignoresRow(t *catalog.Table, row []value.Value) bool {
	var err *diag.Error
	func() {
		defer diag.Catch(&err)
		w.CheckRow(t, row)
	}()
	switch {
	case err == nil:
		return false
	case err.Code != diag.NotNullViolation && err.Code != diag.CheckViolation:
		panic(err)
	}
	return true
}

// defaultNulls replaces each null in a NOT NULL column with the column's default, as INSERT OR REPLACE does.
func (w *Writer) defaultNulls(t *catalog.Table, f *expr.Frame, row []value.Value) {
	for at := range t.Columns {
		if t.Columns[at].NotNull && row[at].IsNull() {
			row[at] = t.Columns[at].DefaultValue(f)
		}
	}
}

// removeConflicting deletes a row for REPLACE.
func (w *Writer) removeConflicting(t *catalog.Table, key txnproto.Key) {
	if old := w.access.lockNewest(key, txnproto.ForUpdate); old.Exists {
		w.deleteRow(t, key, w.db.ReadRow(t, &old))
		w.keys.Cascaded = true // the new row may satisfy the foreign keys that reference the old one
	}
}
