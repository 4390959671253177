package sql

import (
	"cmp"
	"slices"

	"interleave/internal/sql/indexop"
	"interleave/txnproto"
)

// innodbChange runs an UPDATE or DELETE. It changes each row before it locks the next, unless the
// change could move the row within the search, or the search reads other tables.
func (w *innodbWriter) innodbChange(m *changing) (rows [][]Value, n int) {
	w.engine.checkServer(m)
	w.engine.prepareChange(m)
	search := *m.query
	t, q := m.table, w.engine.optimizer.innodbPlan(&search, w.run.newFrame(len(search.parts), nil))
	change := func(f *frame) {
		if w.keys.cascaded && !w.refresh(t, f) {
			return
		}
		row := f.rows[0]
		if m.values == nil {
			w.innodbDelete(t, f.found[0].key, row)
		} else {
			row = innodbAssigned(t, f, m.columns, m.values)
			w.innodbUpdate(t, f.found[0].key, f.rows[0], row)
		}
		m.returned(f, row, &rows)
		n++
	}
	if m.values != nil {
		w.engine.updating = q
	}
	buffers := q.joinsTables() || w.engine.rereadsTarget || m.values != nil && q.steps[0].path.movedBy(m.columns)
	var buffered []*frame
	var held heldRows
	seen := map[txnproto.Key]bool{}
	w.reader.query(q, nil, 0, func(f *frame, _ []Value) bool {
		if k := f.found[0].key; !buffers {
			change(f)
		} else if !seen[k] {
			seen[k] = true
			buffered = append(buffered, held.holdFrame(f, 0))
		}
		return true
	})
	for _, f := range buffered {
		change(f)
	}
	return rows, n
}

// joinsTables reports whether q's steps after the first do more than test IN with a subquery.
func (q *query) joinsTables() bool {
	return slices.ContainsFunc(q.steps[1:], func(s step) bool { return !q.parts[s.part].hidden })
}

// movedBy reports whether assigning to the columns can move a row along the path.
func (p *path) movedBy(columns []int) bool {
	keys := slices.Concat(p.index.columns, p.table.key.columns)
	return !p.single() && slices.ContainsFunc(columns, func(at int) bool { return slices.Contains(keys, at) })
}

// refresh reads a locked row again after referential actions, and reports whether it still exists.
func (w *innodbWriter) refresh(t *table, f *frame) bool {
	row := w.access.readNewest(f.found[0].key)
	if row.Exists {
		f.rows[0] = w.db.columnsOf(t, &row)
	}
	return row.Exists
}

// recordKey returns the key of a row's record in an index, and false if the index omits the row.
func (w *innodbWriter) recordKey(x *index, row []Value, key txnproto.Key) (txnproto.Key, bool) {
	if x.primary() {
		return key, true
	}
	return x.entry(w.db.catalogDB, row, key)
}

// primaryKey returns the key of a new row.
func (w *writer) primaryKey(t *table, row []Value) txnproto.Key {
	if len(t.key.columns) == 0 {
		return t.key.start() | t.key.whole56(IntValue(w.run.session.draw(&t.numbers)))
	}
	values, _ := t.key.values(row)
	return t.key.at(values).first
}

// insertRecord checks the foreign keys that an index serves, and then adds the row's record. On a
// duplicate it returns the key of the existing row.
func (w *innodbWriter) insertRecord(x *index, row []Value, key txnproto.Key, flags indexop.Flags) (other txnproto.Key, duplicate bool) {
	w.requireParents(x, row)
	k, ok := w.recordKey(x, row, key)
	if !ok {
		return 0, false
	}
	value := int64Word(key)
	if _, complete := x.values(row); x.primary() {
		w.writer.noteWrite(x.table, key)
		value = w.writer.record(x.table, row)
	} else if x.unique && complete {
		flags |= indexop.Unique
	}
	switch found := w.access.try(txnproto.Op{Kind: txnproto.Insert, Key: k, Value: value, Index: x.access(indexop.Lookup, flags)}); {
	case found.Refused == txnproto.NoReason:
		return 0, false
	case found.Refused != txnproto.Constraint:
		panic(AbortError(found.Refused))
	case x.primary():
		return key, true
	default:
		return txnproto.Key(found.Row.Value), true
	}
}

// deleteRecord removes a row's record and applies the foreign keys that reference the index. row is
// what an update makes of old, or nil.
func (w *innodbWriter) deleteRecord(x *index, old, row []Value, key txnproto.Key) {
	if k, ok := w.recordKey(x, old, key); ok {
		w.access.do(txnproto.Op{Kind: txnproto.Delete, Key: k, Index: x.access(indexop.Lookup, 0)})
		w.applyToChildren(x, old, row)
	}
}

func (w *innodbWriter) innodbDelete(t *table, key txnproto.Key, row []Value) {
	w.enforceKeysFirst(t, row, nil)
	w.writer.noteWrite(t, key)
	for x := range t.allIndexes {
		w.deleteRecord(x, row, nil, key)
	}
}

// maxUnchanged bounds the log of updates that changed nothing, which only session scripts read.
const maxUnchanged = 10_000

// UpdatedWithoutChange reports whether an update has assigned a row the values that it already had.
// InnoDB writes no version then, so the history shows only a read.
func (d *execDatabase) UpdatedWithoutChange(k txnproto.Key) bool {
	return slices.Contains(d.unchanged, k)
}

// innodbUpdate replaces a locked row. An update that changes nothing writes nothing.
func (w *innodbWriter) innodbUpdate(t *table, key txnproto.Key, old, row []Value) (changed bool) {
	if slices.EqualFunc(old, row, equal) {
		w.run.noteUnchanged(key)
		return false
	}
	w.writer.check(t, row)
	w.enforceKeysFirst(t, old, row)
	w.writer.noteWrite(t, key)
	moved, to := differ(old, row, t.key.columns), key
	if moved {
		to = w.writer.primaryKey(t, row)
	} else {
		w.access.do(txnproto.Op{Kind: txnproto.Write, Key: key, Value: w.writer.record(t, row), Index: t.key.access(indexop.Lookup, 0)})
	}
	for x := range t.allIndexes {
		if !moved && !x.changes(w.db.catalogDB, old, row) {
			continue
		}
		w.deleteRecord(x, old, row, key)
		if _, taken := w.insertRecord(x, row, to, 0); taken {
			panic(duplicate(t, x, row))
		}
	}
	t.advanceAutoIncrement(row)
	return true
}

// innodbAdd is add for InnoDB.
func (w *innodbWriter) innodbAdd(m *changing, f *frame, row []Value) (wrote bool) {
	t, on := m.table, &m.conflict
	generated := w.assignAutoIncrement(m, row)
	defer func() { w.reserved.giveBack(generated) }()
	f.rows[0] = row
	updates := on.replace || on.values != nil
	if updates || on.skip {
		w.access.store.Savepoint(savepointOfRow)
	}
	if on.ignore {
		defer w.ignoreViolation(&wrote)
	}
	w.writer.check(t, row)
	for {
		x, other := w.insertRecords(t, row, updates)
		switch {
		case x == nil:
			w.run.firstInsertID = cmp.Or(w.run.firstInsertID, generated)
			generated = 0
			return true
		case !on.anyKey && !on.arbitrates(x):
			panic(duplicate(t, x, row))
		}
		w.access.store.RollbackTo(savepointOfRow)
		if !updates {
			return false
		}
		old := w.access.do(txnproto.Op{Kind: txnproto.ReadForUpdate, Key: other, Strength: txnproto.ForUpdate, Index: t.key.access(indexop.Lookup, 0)}).Row
		if old.Exists && w.resolveDuplicate(m, f, x, &old, &wrote) {
			return wrote
		}
		w.access.store.Savepoint(savepointOfRow)
	}
}

// insertRecords adds a row to every index, up to the first in which it is a duplicate.
func (w *innodbWriter) insertRecords(t *table, row []Value, updates bool) (*index, txnproto.Key) {
	var flags indexop.Flags
	if updates {
		flags = indexop.Replaces
	}
	w.enforceKeysFirst(t, nil, row)
	key := w.writer.primaryKey(t, row)
	for x := range t.allIndexes {
		if other, taken := w.insertRecord(x, row, key, flags); taken {
			return x, other
		}
	}
	return nil, 0
}

// resolveDuplicate applies REPLACE or ON DUPLICATE KEY UPDATE to the locked row that conflicts in x
// with the one in f. It reports false if it has deleted the row and the insert must be repeated.
func (w *innodbWriter) resolveDuplicate(m *changing, f *frame, x *index, locked *txnproto.Row, wrote *bool) (done bool) {
	t, on := m.table, &m.conflict
	old, row := w.db.columnsOf(t, locked), f.rows[0]
	if on.replace {
		referenced := len(t.referred) > 0 && !w.server.checksKeysFirst // MySQL 9.6 updates such a row in place too
		if referenced || slices.ContainsFunc(t.indexes[slices.Index(t.indexes, x)+1:], func(y *index) bool { return y.unique }) {
			w.innodbDelete(t, locked.Key, old)
			w.replaced++
			return false
		}
		if w.server.mysql && slices.EqualFunc(old, row, equal) { // it still writes an undo record, which adds to its weight
			w.writer.noteWrite(t, locked.Key)
			w.access.do(txnproto.Op{Kind: txnproto.Write, Key: locked.Key, Value: locked.Value, Index: t.key.access(indexop.Lookup, 0)})
		}
	} else {
		f.rows[0], f.rows[1] = old, row
		if on.where != nil && !on.where.eval(f).IsTrue() {
			return true
		}
		row = innodbAssigned(t, f, on.columns, on.values)
		f.rows[0] = row
	}
	if *wrote = true; w.innodbUpdate(t, locked.Key, old, row) && (on.replace || on.anyKey) {
		w.replaced++
	}
	return true
}

// ignoreViolation is deferred by INSERT IGNORE, which skips a row that violates a constraint.
func (w *innodbWriter) ignoreViolation(wrote *bool) {
	p := recover()
	err, _ := p.(*Error)
	switch {
	case p == nil:
	case err != nil && err.Code == NotNullViolation:
		panic(refusal(-1, "INSERT IGNORE of a null into a NOT NULL column"))
	case err != nil && slices.Contains([]Code{UniqueViolation, CheckViolation, rowIsReferenced, noReferencedRow}, err.Code):
		w.access.store.RollbackTo(savepointOfRow)
		*wrote = false
	default:
		panic(p)
	}
}

// noteUnchanged records an update that left a row as it was. See UpdatedWithoutChange.
func (r *run) noteUnchanged(key txnproto.Key) {
	if r.simulated && len(r.db.unchanged) < maxUnchanged {
		r.db.unchanged = append(r.db.unchanged, key)
	}
}

// innodbAssigned returns a copy of the row in f's first relation, with the assignments applied. In a
// single-table statement, each assignment sees the result of those to its left.
func innodbAssigned(t *table, f *frame, columns []int, values []*expression) []Value {
	old := f.rows[0]
	row := slices.Clone(old)
	if len(f.rows) == 1 || f.found[1].key == 0 {
		f.rows[0] = row
		defer func() { f.rows[0] = old }()
	}
	assignTo(row, t, f, columns, values)
	return row
}
