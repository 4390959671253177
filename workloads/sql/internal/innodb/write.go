package innodb

import (
	"cmp"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/indexop"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/value"
)

// writer inserts, updates and deletes rows index by index, and enforces foreign keys as it does so.
type writer struct {
	run    *exec.Run
	db     *exec.Database
	access *exec.Accessor
	reader *exec.Reader
	writer *exec.Writer
	keys   *exec.KeyEnforcer
	server *server
	engine *engine

	cascading *catalog.ForeignKey // the foreign key being cascaded, whose parent is not yet written
	reserved  reservedIDs
	replaced  int // the number of replaced rows, which count as affected too
}

// change runs an UPDATE or DELETE. It changes each row before it locks the next, unless the
// change could move the row within the search, or the search reads other tables.
func (w *writer) change(m *plan.Write) (rows [][]value.Value, n int) {
	w.engine.checkServer(m)
	w.engine.prepareChange(m)
	search := *m.Query
	empty := w.run.NewFrame(len(search.Relations), nil)
	t, q := m.Table, w.engine.optimizer.planQuery(w.engine.planConversions(&search, empty), empty)
	change := func(f *expr.Frame) {
		if w.keys.Cascaded && !w.refresh(t, f) {
			return
		}
		row := f.Rows[0]
		if m.Values == nil {
			w.deleteRow(t, f.Refs[0].Key, row)
		} else {
			row = assignInOrder(t, f, m.Columns, m.Values)
			w.updateRow(t, f.Refs[0].Key, f.Rows[0], row)
		}
		exec.AppendReturning(m, f, row, &rows)
		n++
	}
	if m.Values != nil {
		w.engine.updating = q
	}
	buffers := joinsTables(q) || w.engine.rereadsTarget || m.Values != nil && movedBy(q.Steps[0].Path, m.Columns)
	var buffered []*expr.Frame
	var held exec.RowBuffer
	seen := map[txnproto.Key]bool{}
	w.reader.Query(q, nil, 0, func(f *expr.Frame, _ []value.Value) bool {
		if k := f.Refs[0].Key; !buffers {
			change(f)
		} else if !seen[k] {
			seen[k] = true
			buffered = append(buffered, held.HoldFrame(f, 0))
		}
		return true
	})
	for _, f := range buffered {
		change(f)
	}
	return rows, n
}

// joinsTables reports whether q's steps after the first do more than test IN with a subquery.
func joinsTables(q *plan.Query) bool {
	return slices.ContainsFunc(q.Steps[1:], func(s plan.Step) bool { return !q.Relations[s.Relation].Hidden })
}

// movedBy reports whether assigning to the columns can move a row along the path.
func movedBy(p *plan.Path, columns []int) bool {
	keys := slices.Concat(p.Index.Columns, p.Table.Key.Columns)
	return !p.IsSingleRow() && slices.ContainsFunc(columns, func(at int) bool { return slices.Contains(keys, at) })
}

// refresh reads a locked row again after referential actions, and reports whether it still exists.
func (w *writer) refresh(t *catalog.Table, f *expr.Frame) bool {
	row := w.access.ReadNewest(f.Refs[0].Key)
	if row.Exists {
		f.Rows[0] = w.db.ReadRow(t, &row)
	}
	return row.Exists
}

// recordKey returns the key of a row's record in an index, and false if the index has no record for the row.
func (w *writer) recordKey(x *catalog.Index, row []value.Value, key txnproto.Key) (txnproto.Key, bool) {
	if x.Primary() {
		return key, true
	}
	return x.Entry(w.db.Catalog, row, key)
}

// insertRecord checks the foreign keys that an index serves, and then adds the row's record. On a
// duplicate it returns the key of the existing row.
func (w *writer) insertRecord(x *catalog.Index, row []value.Value, key txnproto.Key, flags indexop.Flags) (other txnproto.Key, duplicate bool) {
	w.requireParents(x, row)
	k, ok := w.recordKey(x, row, key)
	if !ok {
		return 0, false
	}
	text := catalog.EntryValue(key)
	if _, complete := x.Values(row); x.Primary() {
		w.writer.NoteWrite(x.Table, key)
		text = w.writer.StoreVersion(x.Table, row)
	} else if x.Unique && complete {
		flags |= indexop.Unique
	}
	switch found := w.access.Try(txnproto.Op{Kind: txnproto.Insert, Key: k, Value: text, Index: describeAccess(x, indexop.Lookup, flags)}); {
	case found.Refused == txnproto.NoReason:
		return 0, false
	case found.Refused != txnproto.Constraint:
		panic(diag.AbortError(found.Refused))
	case x.Primary():
		return key, true
	default:
		return txnproto.Key(found.Row.Value), true
	}
}

// deleteRecord deletes a row's record from an index, and enforces the foreign keys that reference the index.
// row is the updated row, or nil for a delete.
func (w *writer) deleteRecord(x *catalog.Index, old, row []value.Value, key txnproto.Key) {
	if k, ok := w.recordKey(x, old, key); ok {
		w.access.Do(txnproto.Op{Kind: txnproto.Delete, Key: k, Index: describeAccess(x, indexop.Lookup, 0)})
		w.applyToChildren(x, old, row)
	}
}

func (w *writer) deleteRow(t *catalog.Table, key txnproto.Key, row []value.Value) {
	w.enforceKeysFirst(t, row, nil)
	w.writer.NoteWrite(t, key)
	for x := range t.AllIndexes {
		w.deleteRecord(x, row, nil, key)
	}
}

// updateRow replaces a locked row. An update that changes nothing writes nothing.
func (w *writer) updateRow(t *catalog.Table, key txnproto.Key, old, row []value.Value) (changed bool) {
	if slices.EqualFunc(old, row, value.Equal) {
		w.run.NoteUnchanged(key)
		return false
	}
	w.writer.CheckRow(t, row)
	w.enforceKeysFirst(t, old, row)
	w.writer.NoteWrite(t, key)
	moved, to := value.ColumnsDiffer(old, row, t.Key.Columns), key
	if moved {
		to = w.writer.NewRowKey(t, row)
	} else {
		w.access.Do(txnproto.Op{Kind: txnproto.Write, Key: key, Value: w.writer.StoreVersion(t, row), Index: describeAccess(&t.Key, indexop.Lookup, 0)})
	}
	for x := range t.AllIndexes {
		if !moved && !x.Changes(w.db.Catalog, old, row) {
			continue
		}
		w.deleteRecord(x, old, row, key)
		if _, taken := w.insertRecord(x, row, to, 0); taken {
			panic(catalog.DuplicateKeyError(t, x, row))
		}
	}
	t.AdvanceAutoIncrement(row)
	return true
}

// insertRow inserts a row or resolves its conflict. It reports whether it wrote a row, which is then in f.
func (w *writer) insertRow(m *plan.Write, f *expr.Frame, row []value.Value) (wrote bool) {
	t, on := m.Table, &m.Conflict
	generated := w.assignAutoIncrement(m, row)
	defer func() { w.reserved.giveBack(generated) }()
	f.Rows[0] = row
	updates := on.Replace || on.Values != nil
	if updates || on.Skip {
		w.access.Store.Savepoint(exec.RowSavepoint)
	}
	if on.Ignore {
		defer w.ignoreViolation(&wrote)
	}
	w.writer.CheckRow(t, row)
	for {
		x, other := w.insertRecords(t, row, updates)
		switch {
		case x == nil:
			w.run.FirstInsertID = cmp.Or(w.run.FirstInsertID, generated)
			generated = 0
			return true
		case !on.AnyKey && !exec.Arbitrates(on, x):
			panic(catalog.DuplicateKeyError(t, x, row))
		}
		w.access.Store.RollbackTo(exec.RowSavepoint)
		if !updates {
			return false
		}
		old := w.access.Do(txnproto.Op{Kind: txnproto.ReadForUpdate, Key: other, Strength: txnproto.ForUpdate, Index: describeAccess(&t.Key, indexop.Lookup, 0)}).Row
		if old.Exists && w.resolveDuplicate(m, f, x, &old, &wrote) {
			return wrote
		}
		w.access.Store.Savepoint(exec.RowSavepoint)
	}
}

// insertRecords adds a row to each index in turn. On a duplicate it stops, and returns the index and the key
// of the existing row.
func (w *writer) insertRecords(t *catalog.Table, row []value.Value, updates bool) (*catalog.Index, txnproto.Key) {
	var flags indexop.Flags
	if updates {
		flags = indexop.Replaces
	}
	w.enforceKeysFirst(t, nil, row)
	key := w.writer.NewRowKey(t, row)
	for x := range t.AllIndexes {
		if other, taken := w.insertRecord(x, row, key, flags); taken {
			return x, other
		}
	}
	return nil, 0
}

// resolveDuplicate applies REPLACE or ON DUPLICATE KEY UPDATE to the locked row, which conflicts in index x with the
// new row in f. It returns false if it has deleted the locked row and the insert must be repeated.
func (w *writer) resolveDuplicate(m *plan.Write, f *expr.Frame, x *catalog.Index, locked *txnproto.Row, wrote *bool) (done bool) {
	t, on := m.Table, &m.Conflict
	old, row := w.db.ReadRow(t, locked), f.Rows[0]
	if on.Replace {
		// REPLACE deletes a row of a referenced table, except in MySQL 9.6, which can update it in place too.
		referenced := len(t.ReferencedBy) > 0 && !w.server.checksKeysFirst
		if referenced || slices.ContainsFunc(t.Indexes[slices.Index(t.Indexes, x)+1:], func(y *catalog.Index) bool { return y.Unique }) {
			w.deleteRow(t, locked.Key, old)
			w.replaced++
			return false
		}
		if w.server.mysql && slices.EqualFunc(old, row, value.Equal) {
			// For an unchanged row, MySQL still writes an undo record, which adds to the transaction's weight in
			// choosing a deadlock victim.
			w.writer.NoteWrite(t, locked.Key)
			w.access.Do(txnproto.Op{Kind: txnproto.Write, Key: locked.Key, Value: locked.Value, Index: describeAccess(&t.Key, indexop.Lookup, 0)})
		}
	} else {
		f.Rows[0], f.Rows[1] = old, row
		if on.Where != nil && !on.Where.Eval(f).IsTrue() {
			return true
		}
		row = assignInOrder(t, f, on.Columns, on.Values)
		f.Rows[0] = row
	}
	if *wrote = true; w.updateRow(t, locked.Key, old, row) && (on.Replace || on.AnyKey) {
		w.replaced++
	}
	return true
}

// ignoreViolation recovers from a constraint violation and undoes the row, so that INSERT IGNORE skips it. It must be
// called with defer.
func (w *writer) ignoreViolation(wrote *bool) {
	p := recover()
	err, _ := p.(*diag.Error)
	switch {
	case p == nil:
	case err != nil && err.Code == diag.NotNullViolation:
		panic(diag.Refusal(-1, "INSERT IGNORE of a null into a NOT NULL column"))
	case err != nil && slices.Contains([]diag.Code{diag.UniqueViolation, diag.CheckViolation, rowIsReferenced, noReferencedRow}, err.Code):
		w.access.Store.RollbackTo(exec.RowSavepoint)
		*wrote = false
	default:
		panic(p)
	}
}

// assignInOrder returns a copy of the row in f's first relation, with the assignments applied. In a
// single-table statement, each assignment sees the result of those to its left.
func assignInOrder(t *catalog.Table, f *expr.Frame, columns []int, values []*expr.Expr) []value.Value {
	old := f.Rows[0]
	row := slices.Clone(old)
	if len(f.Rows) == 1 || f.Refs[1].Key == 0 {
		f.Rows[0] = row
		defer func() { f.Rows[0] = old }()
	}
	exec.AssignTo(row, t, f, columns, values)
	return row
}
