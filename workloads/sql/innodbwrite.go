package sql

import (
	"slices"

	"interleave/internal/sql/indexop"
	"interleave/txnproto"
)

// innodbChange runs an UPDATE or DELETE. It changes each row before it locks the next, unless the
// change could move the row within the search, or the search reads other tables.
func (r *running) innodbChange(m *changing) (rows [][]Value, n int) {
	r.checkServer(m)
	r.prepareChange(m)
	search := *m.query
	t, q := m.table, r.innodbPlan(&search, newFrame(r, len(search.parts), nil))
	change := func(f *frame) {
		if r.cascaded && !r.refresh(t, f) {
			return
		}
		row := f.rows[0]
		if m.values == nil {
			r.innodbDelete(t, f.found[0].key, row)
		} else {
			row = r.assigned(t, f, m.columns, m.values)
			r.innodbUpdate(t, f.found[0].key, f.rows[0], row)
		}
		m.returned(f, row, &rows)
		n++
	}
	if m.values != nil {
		r.updating = q
	}
	buffers := q.joinsTables() || r.rereadsTarget || m.values != nil && q.steps[0].path.movedBy(m.columns)
	var buffered []*frame
	var held usage
	seen := map[txnproto.Key]bool{}
	r.query(q, nil, 0, func(f *frame, _ []Value) bool {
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
func (r *running) refresh(t *table, f *frame) bool {
	row := r.readNewest(f.found[0].key)
	if row.Exists {
		f.rows[0] = r.db.columnsOf(t, &row)
	}
	return row.Exists
}

// recordKey returns the key of a row's record in an index, and false if the index omits the row.
func (r *running) recordKey(x *index, row []Value, key txnproto.Key) (txnproto.Key, bool) {
	if x.primary() {
		return key, true
	}
	return x.entry(r.db, row, key)
}

// primaryKey returns the key of a new row.
func (r *running) primaryKey(t *table, row []Value) txnproto.Key {
	if len(t.key.columns) == 0 {
		return t.key.start() | t.key.whole56(IntValue(r.draw(&t.numbers)))
	}
	values, _ := t.key.values(row)
	return t.key.at(values).first
}

// insertRecord checks the foreign keys that an index serves, and then adds the row's record. On a
// duplicate it returns the key of the existing row.
func (r *running) insertRecord(x *index, row []Value, key txnproto.Key, flags indexop.Flags) (other txnproto.Key, duplicate bool) {
	r.requireParents(x, row)
	k, ok := r.recordKey(x, row, key)
	if !ok {
		return 0, false
	}
	value := int64Word(key)
	if _, complete := x.values(row); x.primary() {
		r.noteWrite(x.table, key)
		value = r.record(x.table, row)
	} else if x.unique && complete {
		flags |= indexop.Unique
	}
	switch found := r.try(txnproto.Op{Kind: txnproto.Insert, Key: k, Value: value, Index: x.access(indexop.Lookup, flags)}); {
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
func (r *running) deleteRecord(x *index, old, row []Value, key txnproto.Key) {
	if k, ok := r.recordKey(x, old, key); ok {
		r.do(txnproto.Op{Kind: txnproto.Delete, Key: k, Index: x.access(indexop.Lookup, 0)})
		r.applyToChildren(x, old, row)
	}
}

func (r *running) innodbDelete(t *table, key txnproto.Key, row []Value) {
	r.enforceKeysFirst(t, row, nil)
	r.noteWrite(t, key)
	for x := range t.allIndexes {
		r.deleteRecord(x, row, nil, key)
	}
}

// maxUnchanged bounds the log of updates that changed nothing, which only session scripts read.
const maxUnchanged = 10_000

// UpdatedWithoutChange reports whether an update has assigned a row the values that it already had.
// InnoDB writes no version then, so the history shows only a read.
func (d *Database) UpdatedWithoutChange(k txnproto.Key) bool {
	return slices.Contains(d.system.unchanged, k)
}

// innodbUpdate replaces a locked row. An update that changes nothing writes nothing.
func (r *running) innodbUpdate(t *table, key txnproto.Key, old, row []Value) (changed bool) {
	if slices.EqualFunc(old, row, equal) {
		if s := &r.db.system; len(s.unchanged) < maxUnchanged && r.simulated() {
			s.unchanged = append(s.unchanged, key)
		}
		return false
	}
	r.check(t, row)
	r.enforceKeysFirst(t, old, row)
	r.noteWrite(t, key)
	moved, to := differ(old, row, t.key.columns), key
	if moved {
		to = r.primaryKey(t, row)
	} else {
		r.do(txnproto.Op{Kind: txnproto.Write, Key: key, Value: r.record(t, row), Index: t.key.access(indexop.Lookup, 0)})
	}
	for x := range t.allIndexes {
		if !moved && !x.changes(r.db, old, row) {
			continue
		}
		r.deleteRecord(x, old, row, key)
		if _, taken := r.insertRecord(x, row, to, 0); taken {
			panic(duplicate(t, x, row))
		}
	}
	t.advanceAutoIncrement(row)
	return true
}

// innodbAdd is add for InnoDB.
func (r *running) innodbAdd(m *changing, f *frame, row []Value) (wrote bool) {
	t, on := m.table, &m.conflict
	generated := r.assignAutoIncrement(m, row)
	defer func() { r.reserved.giveBack(generated) }()
	f.rows[0] = row
	updates := on.replace || on.values != nil
	if updates || on.skip {
		r.store.Savepoint(savepointOfRow)
	}
	if on.ignore {
		defer r.ignoreViolation(&wrote)
	}
	r.check(t, row)
	for {
		x, other := r.insertRecords(t, row, updates)
		switch {
		case x == nil:
			if generated != 0 {
				r.noteInsertID(generated)
			}
			generated = 0
			return true
		case !on.anyKey && !on.arbitrates(x):
			panic(duplicate(t, x, row))
		}
		r.store.RollbackTo(savepointOfRow)
		if !updates {
			return false
		}
		old := r.do(txnproto.Op{Kind: txnproto.ReadForUpdate, Key: other, Strength: txnproto.ForUpdate, Index: t.key.access(indexop.Lookup, 0)}).Row
		if old.Exists && r.resolveDuplicate(m, f, x, &old, &wrote) {
			return wrote
		}
		r.store.Savepoint(savepointOfRow)
	}
}

// insertRecords adds a row to every index, up to the first in which it is a duplicate.
func (r *running) insertRecords(t *table, row []Value, updates bool) (*index, txnproto.Key) {
	var flags indexop.Flags
	if updates {
		flags = indexop.Replaces
	}
	r.enforceKeysFirst(t, nil, row)
	key := r.primaryKey(t, row)
	for x := range t.allIndexes {
		if other, taken := r.insertRecord(x, row, key, flags); taken {
			return x, other
		}
	}
	return nil, 0
}

// resolveDuplicate applies REPLACE or ON DUPLICATE KEY UPDATE to the locked row that conflicts in x
// with the one in f. It reports false if it has deleted the row and the insert must be repeated.
func (r *running) resolveDuplicate(m *changing, f *frame, x *index, locked *txnproto.Row, wrote *bool) (done bool) {
	t, on := m.table, &m.conflict
	old, row := r.db.columnsOf(t, locked), f.rows[0]
	if on.replace {
		referenced := len(t.referred) > 0 && !r.checksKeysFirst() // MySQL 9.6 updates such a row in place too
		if referenced || slices.ContainsFunc(t.indexes[slices.Index(t.indexes, x)+1:], func(y *index) bool { return y.unique }) {
			r.innodbDelete(t, locked.Key, old)
			r.replaced++
			return false
		}
		if r.mysql() && slices.EqualFunc(old, row, equal) { // it still writes an undo record, which adds to its weight
			r.noteWrite(t, locked.Key)
			r.do(txnproto.Op{Kind: txnproto.Write, Key: locked.Key, Value: locked.Value, Index: t.key.access(indexop.Lookup, 0)})
		}
	} else {
		f.rows[0], f.rows[1] = old, row
		if on.where != nil && !on.where.eval(f).IsTrue() {
			return true
		}
		row = r.assigned(t, f, on.columns, on.values)
		f.rows[0] = row
	}
	if *wrote = true; r.innodbUpdate(t, locked.Key, old, row) && (on.replace || on.anyKey) {
		r.replaced++
	}
	return true
}

// ignoreViolation is deferred by INSERT IGNORE, which skips a row that violates a constraint.
func (r *running) ignoreViolation(wrote *bool) {
	p := recover()
	err, _ := p.(*Error)
	switch {
	case p == nil:
	case err != nil && err.Code == NotNullViolation:
		panic(refusal(-1, "INSERT IGNORE of a null into a NOT NULL column"))
	case err != nil && slices.Contains([]Code{UniqueViolation, CheckViolation, rowIsReferenced, noReferencedRow}, err.Code):
		r.store.RollbackTo(savepointOfRow)
		*wrote = false
	default:
		panic(p)
	}
}
