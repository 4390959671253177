package exec

import (
	"interleave/internal/sql/catalog"
	"interleave/internal/sql/diag"
	"interleave/internal/sql/expr"
	"interleave/internal/sql/plan"
	"interleave/internal/sql/storage"
	"interleave/internal/sql/value"
	"interleave/txnproto"
)

// Writer runs INSERT, UPDATE and DELETE, and maintains the indexes.
type Writer struct {
	run    *Run
	db     *Database
	access *Accessor
	reader *Reader
	keys   *KeyEnforcer

	stored   storage.Usage         // memory of the row versions written
	inserted bool                  // the statement has inserted a row
	upserted map[txnproto.Key]bool // the rows that ON CONFLICT DO UPDATE has written
}

// Check looks at what a row must be by itself.
func (w *Writer) Check(t *catalog.Table, row []value.Value) {
	for i := range t.Columns {
		if t.Columns[i].NotNull && row[i].IsNull() {
			diag.Raise(diag.NotNullViolation, "null value in column %q of relation %q violates not-null constraint", t.Columns[i].Name, t.Name)
		}
	}
	if len(t.Checks) == 0 {
		return
	}
	f := expr.Frame{Run: w.run.env, Rows: [][]value.Value{row}}
	for _, k := range t.Checks {
		if v := k.Cond.Eval(&f); !v.IsNull() && !v.IsTrue() {
			diag.Raise(diag.CheckViolation, "new row for relation %q violates check constraint %q", t.Name, k.Name)
		}
	}
}

// Place inserts a row with its index entries and returns its key. On a duplicate it returns the
// index and the key of the existing row.
func (w *Writer) Place(t *catalog.Table, row []value.Value, on *plan.Conflict) (*catalog.Index, txnproto.Key) {
	key := t.Key.Start()
	if len(t.Key.Columns) == 0 {
		key |= t.Key.Whole56(value.IntValue(w.run.Session.Draw(&t.Numbers)))
	} else {
		values, _ := t.Key.Values(row)
		key = t.Key.At(values).First
	}
	w.NoteWrite(t, key)
	if _, taken := w.put(key, w.Record(t, row), Arbitrates(on, &t.Key)); taken {
		return &t.Key, key
	}
	for _, x := range t.Indexes {
		if other, taken := w.putEntry(x, row, key, Arbitrates(on, x)); taken {
			return x, other
		}
	}
	w.run.engine.RowCounted(t, row, 1)
	return nil, key
}

// putEntry inserts a row's entry into an index, or returns the key of the row that has it.
func (w *Writer) putEntry(x *catalog.Index, row []value.Value, key txnproto.Key, arbiter bool) (other txnproto.Key, taken bool) {
	entry, ok := x.Entry(w.db.Catalog, row, key)
	if !ok {
		return 0, false
	}
	word, taken := w.put(entry, catalog.Int64Word(key), arbiter)
	if taken && !x.Unique { // the row was stale, so an optimistic protocol aborts at validation
		w.access.Do(txnproto.Op{Kind: txnproto.Write, Key: entry, Value: catalog.Int64Word(key)})
		return 0, false
	}
	return txnproto.Key(word), taken
}

// put inserts a key, or returns its existing value. With arbiter, that value must be visible to
// the transaction.
func (w *Writer) put(k txnproto.Key, v txnproto.Value, arbiter bool) (existing txnproto.Value, taken bool) {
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
		panic(diag.AbortError(found.Refused))
	}
}

// replace updates a locked row and returns its new key.
func (w *Writer) replace(t *catalog.Table, at expr.Found, old, row []value.Value) txnproto.Key {
	w.Check(t, row)
	key := at.Key
	if value.Differ(old, row, t.Key.Columns) {
		w.takeOut(t, key, old)
		var x *catalog.Index
		if x, key = w.Place(t, row, &plan.Conflict{}); x != nil {
			panic(catalog.Duplicate(t, x, row))
		}
		w.run.engine.RowMoved(at, key)
	} else {
		w.Overwrite(t, at, old, row)
	}
	w.run.Session.Txn.dirtyPages = true
	w.keys.afterParentChange(t, old, row)
	// Unchanged foreign keys are checked again by PostgreSQL if the transaction wrote the old
	// version, and by SQLite if the primary key changes.
	recheck := key != at.Key
	if w.run.Rules.RechecksOwnRows {
		recheck = at.Own
	}
	if recheck {
		old = nil
	}
	w.keys.checkParents(t, key, old, row)
	return key
}

// Overwrite updates a row whose primary key stays the same.
func (w *Writer) Overwrite(t *catalog.Table, at expr.Found, old, row []value.Value) {
	key := at.Key
	w.NoteWrite(t, key)
	write := txnproto.Op{Kind: txnproto.Write, Key: key, Value: w.Record(t, row), SQL: w.run.engine.UpdateFlags(t, old, row)}
	w.access.Do(write)
	w.run.engine.RowUpdated(at.Word, write.Value)
	for _, x := range t.Indexes {
		if !x.Changes(w.db.Catalog, old, row) {
			if write.SQL.Has(txnproto.NewVersion) {
				w.repeatEntry(x, row, key)
			}
			continue
		}
		if entry, ok := x.Entry(w.db.Catalog, old, key); ok {
			w.access.deleteKey(entry)
		}
		if _, taken := w.putEntry(x, row, key, false); taken {
			panic(catalog.Duplicate(t, x, row))
		}
	}
}

// remove deletes a locked row and applies the foreign keys that reference it.
func (w *Writer) remove(t *catalog.Table, key txnproto.Key, row []value.Value) {
	w.takeOut(t, key, row)
	w.run.Session.Txn.dirtyPages = true
	w.keys.afterParentChange(t, row, nil)
}

// takeOut deletes a row and its index entries.
func (w *Writer) takeOut(t *catalog.Table, key txnproto.Key, row []value.Value) {
	w.NoteWrite(t, key)
	w.access.deleteKey(key)
	w.run.engine.RowCounted(t, row, -1)
	for _, x := range t.Indexes {
		if entry, ok := x.Entry(w.db.Catalog, row, key); ok {
			w.access.deleteKey(entry)
		}
	}
}

// Record stores a row version. All statements of a schema share one limit.
func (w *Writer) Record(t *catalog.Table, row []value.Value) txnproto.Value {
	u := &w.stored
	if w.access.isInitial() {
		u = &w.db.Stored
	}
	u.Add("stored rows", catalog.StoredBytes(t, row), 0)
	return w.db.Records.Put(row)
}

// PrimaryKey returns the key of a new row.
func (w *Writer) PrimaryKey(t *catalog.Table, row []value.Value) txnproto.Key {
	if len(t.Key.Columns) == 0 {
		return t.Key.Start() | t.Key.Whole56(value.IntValue(w.run.Session.Draw(&t.Numbers)))
	}
	values, _ := t.Key.Values(row)
	return t.Key.At(values).First
}

// repeatEntry checks the predicate locks on an index to which an update adds an unchanged entry.
func (w *Writer) repeatEntry(x *catalog.Index, row []value.Value, key txnproto.Key) {
	if entry, ok := x.Entry(w.db.Catalog, row, key); ok {
		w.access.Do(txnproto.Op{Kind: txnproto.Read, Key: entry, Newest: true, SQL: txnproto.NewVersion})
	}
}
