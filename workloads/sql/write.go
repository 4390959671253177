package sql

import (
	"slices"
	"strings"

	"interleave/txnproto"
)

// check looks at what a row must be by itself.
func (w *writer) check(t *table, row []Value) {
	for i := range t.columns {
		if t.columns[i].notNull && row[i].IsNull() {
			raise(NotNullViolation, "null value in column %q of relation %q violates not-null constraint", t.columns[i].name, t.name)
		}
	}
	if len(t.checks) == 0 {
		return
	}
	f := frame{run: w.run.env, rows: [][]Value{row}}
	for _, k := range t.checks {
		if v := k.cond.eval(&f); !v.IsNull() && !v.IsTrue() {
			raise(CheckViolation, "new row for relation %q violates check constraint %q", t.name, k.name)
		}
	}
}

func duplicate(t *table, x *index, row []Value) *Error {
	var columns, values []string
	for _, at := range x.columns {
		columns, values = append(columns, t.columns[at].name), append(values, row[at].String())
	}
	return errorf(UniqueViolation, "duplicate key value violates unique constraint %q: (%s)=(%s) already exists",
		x.name, strings.Join(columns, ", "), strings.Join(values, ", "))
}

// differ reports whether two rows differ in any of the columns.
func differ(a, b []Value, columns []int) bool {
	return slices.ContainsFunc(columns, func(at int) bool { return !equal(a[at], b[at]) })
}

// place inserts a row with its index entries and returns its key. On a duplicate it returns the
// index and the key of the existing row.
func (w *writer) place(t *table, row []Value, on *conflict) (*index, txnproto.Key) {
	key := t.key.start()
	if len(t.key.columns) == 0 {
		key |= t.key.whole56(IntValue(w.run.session.draw(&t.numbers)))
	} else {
		values, _ := t.key.values(row)
		key = t.key.at(values).first
	}
	w.noteWrite(t, key)
	if _, taken := w.put(key, w.record(t, row), on.arbitrates(&t.key)); taken {
		return &t.key, key
	}
	for _, x := range t.indexes {
		if other, taken := w.putEntry(x, row, key, on.arbitrates(x)); taken {
			return x, other
		}
	}
	w.run.engine.RowCounted(t, row, 1)
	return nil, key
}

// putEntry inserts a row's entry into an index, or returns the key of the row that has it.
func (w *writer) putEntry(x *index, row []Value, key txnproto.Key, arbiter bool) (other txnproto.Key, taken bool) {
	entry, ok := x.entry(w.db.catalogDB, row, key)
	if !ok {
		return 0, false
	}
	word, taken := w.put(entry, int64Word(key), arbiter)
	if taken && !x.unique { // the row was stale, so an optimistic protocol aborts at validation
		w.access.do(txnproto.Op{Kind: txnproto.Write, Key: entry, Value: int64Word(key)})
		return 0, false
	}
	return txnproto.Key(word), taken
}

// put inserts a key, or returns its existing value. With arbiter, that value must be visible to
// the transaction.
func (w *writer) put(k txnproto.Key, v txnproto.Value, arbiter bool) (existing txnproto.Value, taken bool) {
	op := txnproto.Op{Kind: txnproto.Insert, Key: k, Value: v, Strength: txnproto.ForUpdate}
	if arbiter {
		op.Strength = txnproto.ForShare
	}
	switch found := w.run.engine.InsertKey(op); found.Refused {
	case txnproto.NoReason:
		return 0, false
	case txnproto.Constraint:
		return found.Row.Value, true
	default:
		panic(AbortError(found.Refused))
	}
}

// replace updates a locked row and returns its new key.
func (w *writer) replace(t *table, at found, old, row []Value) txnproto.Key {
	w.check(t, row)
	key := at.key
	if differ(old, row, t.key.columns) {
		w.takeOut(t, key, old)
		var x *index
		if x, key = w.place(t, row, &conflict{}); x != nil {
			panic(duplicate(t, x, row))
		}
		w.run.engine.RowMoved(at, key)
	} else {
		w.overwrite(t, at, old, row)
	}
	w.run.session.txn.dirtyPages = true
	w.keys.afterParentChange(t, old, row)
	// Unchanged foreign keys are checked again by PostgreSQL if the transaction wrote the old
	// version, and by SQLite if the primary key changes.
	recheck := key != at.key
	if w.run.rules.RechecksOwnRows {
		recheck = at.own
	}
	if recheck {
		old = nil
	}
	w.keys.checkParents(t, key, old, row)
	return key
}

// overwrite updates a row whose primary key stays the same.
func (w *writer) overwrite(t *table, at found, old, row []Value) {
	key := at.key
	w.noteWrite(t, key)
	write := txnproto.Op{Kind: txnproto.Write, Key: key, Value: w.record(t, row), SQL: w.run.engine.UpdateFlags(t, old, row)}
	w.access.do(write)
	w.run.engine.RowUpdated(at.word, write.Value)
	for _, x := range t.indexes {
		if !x.changes(w.db.catalogDB, old, row) {
			if write.SQL.Has(txnproto.NewVersion) {
				w.repeatEntry(x, row, key)
			}
			continue
		}
		if entry, ok := x.entry(w.db.catalogDB, old, key); ok {
			w.access.deleteKey(entry)
		}
		if _, taken := w.putEntry(x, row, key, false); taken {
			panic(duplicate(t, x, row))
		}
	}
}

// remove deletes a locked row and applies the foreign keys that reference it.
func (w *writer) remove(t *table, key txnproto.Key, row []Value) {
	w.takeOut(t, key, row)
	w.run.session.txn.dirtyPages = true
	w.keys.afterParentChange(t, row, nil)
}

// takeOut deletes a row and its index entries.
func (w *writer) takeOut(t *table, key txnproto.Key, row []Value) {
	w.noteWrite(t, key)
	w.access.deleteKey(key)
	w.run.engine.RowCounted(t, row, -1)
	for _, x := range t.indexes {
		if entry, ok := x.entry(w.db.catalogDB, row, key); ok {
			w.access.deleteKey(entry)
		}
	}
}

func (a *accessor) deleteKey(k txnproto.Key) {
	a.do(txnproto.Op{Kind: txnproto.Delete, Key: k, Strength: txnproto.ForUpdate})
}
