package exec

import (
	"interleave/txnproto"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/rowstore"
	"interleave/workloads/sql/internal/value"
)

// Writer runs INSERT, UPDATE and DELETE, and maintains the indexes.
type Writer struct {
	run    *Run
	db     *Database
	access *Accessor
	reader *Reader
	keys   *KeyEnforcer

	stored   rowstore.Usage        // the memory used by the row versions written
	inserted bool                  // the statement has inserted a row
	upserted map[txnproto.Key]bool // the rows that ON CONFLICT DO UPDATE has written
}

// CheckRow enforces a row's NOT NULL and CHECK constraints.
func (w *Writer) CheckRow(t *catalog.Table, row []value.Value) {
	for i := range t.Columns {
		if t.Columns[i].NotNull && row[i].IsNull() {
			diag.Raise(diag.NotNullViolation, "null value in column %q of relation %q violates not-null constraint", t.Columns[i].Name, t.Name)
		}
	}
	if len(t.Checks) == 0 {
		return
	}
	f := expr.Frame{Env: w.run.env, Rows: [][]value.Value{row}}
	for _, k := range t.Checks {
		if v := k.Cond.Eval(&f); !v.IsNull() && !v.IsTrue() {
			diag.Raise(diag.CheckViolation, "new row for relation %q violates check constraint %q", t.Name, k.Name)
		}
	}
}

// InsertWithEntries inserts a row with its index entries and returns its key. On a duplicate it returns the
// index and the key of the existing row.
func (w *Writer) InsertWithEntries(t *catalog.Table, row []value.Value, on *plan.ConflictClause) (*catalog.Index, txnproto.Key) {
	key := t.Key.Start()
	if len(t.Key.Columns) == 0 {
		key |= t.Key.DirectOffset(value.NewInt(w.run.Session.NextValue(&t.RowNumbers)))
	} else {
		values, _ := t.Key.Values(row)
		key = t.Key.KeysOf(values).First
	}
	w.NoteWrite(t, key)
	if _, taken := w.insertKey(key, w.StoreVersion(t, row), Arbitrates(on, &t.Key)); taken {
		return &t.Key, key
	}
	for _, x := range t.Indexes {
		if other, taken := w.insertEntry(x, row, key, Arbitrates(on, x)); taken {
			return x, other
		}
	}
	w.run.engine.RowCounted(t, row, 1)
	return nil, key
}

// insertEntry inserts a row's entry into an index. On a duplicate it returns the key of the existing row.
func (w *Writer) insertEntry(x *catalog.Index, row []value.Value, key txnproto.Key, arbiter bool) (other txnproto.Key, taken bool) {
	entry, ok := x.Entry(w.db.Catalog, row, key)
	if !ok {
		return 0, false
	}
	word, taken := w.insertKey(entry, catalog.EntryValue(key), arbiter)
	if taken && !x.Unique {
		// The row was read from a stale version, so an optimistic protocol will abort the transaction at validation.
		w.access.Do(txnproto.Op{Kind: txnproto.Write, Key: entry, Value: catalog.EntryValue(key)})
		return 0, false
	}
	return txnproto.Key(word), taken
}

// insertKey inserts a key or, if the key exists, returns its value. If the key is in an arbiter index of ON CONFLICT,
// the existing value must be visible to the transaction.
func (w *Writer) insertKey(k txnproto.Key, v txnproto.Value, arbiter bool) (existing txnproto.Value, taken bool) {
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

// replaceRow updates a locked row and returns its new key.
func (w *Writer) replaceRow(t *catalog.Table, at expr.RowRef, old, row []value.Value) txnproto.Key {
	w.CheckRow(t, row)
	key := at.Key
	if value.ColumnsDiffer(old, row, t.Key.Columns) {
		w.deleteWithEntries(t, key, old)
		var x *catalog.Index
		if x, key = w.InsertWithEntries(t, row, &plan.ConflictClause{}); x != nil {
			panic(catalog.DuplicateKeyError(t, x, row))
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
func (w *Writer) Overwrite(t *catalog.Table, at expr.RowRef, old, row []value.Value) {
	key := at.Key
	w.NoteWrite(t, key)
	write := txnproto.Op{Kind: txnproto.Write, Key: key, Value: w.StoreVersion(t, row), SQL: w.run.engine.UpdateFlags(t, old, row)}
	w.access.Do(write)
	w.run.engine.RowUpdated(at.Version, write.Value)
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
		if _, taken := w.insertEntry(x, row, key, false); taken {
			panic(catalog.DuplicateKeyError(t, x, row))
		}
	}
}

// deleteRow deletes a locked row and applies the foreign keys that reference it.
func (w *Writer) deleteRow(t *catalog.Table, key txnproto.Key, row []value.Value) {
	w.deleteWithEntries(t, key, row)
	w.run.Session.Txn.dirtyPages = true
	w.keys.afterParentChange(t, row, nil)
}

// deleteWithEntries deletes a row and its index entries.
func (w *Writer) deleteWithEntries(t *catalog.Table, key txnproto.Key, row []value.Value) {
	w.NoteWrite(t, key)
	w.access.deleteKey(key)
	w.run.engine.RowCounted(t, row, -1)
	for _, x := range t.Indexes {
		if entry, ok := x.Entry(w.db.Catalog, row, key); ok {
			w.access.deleteKey(entry)
		}
	}
}

// StoreVersion stores a row version and returns its address. All statements of a schema share one memory
// limit.
func (w *Writer) StoreVersion(t *catalog.Table, row []value.Value) txnproto.Value {
	u := &w.stored
	if w.access.isInitial() {
		u = &w.db.InitialBytes
	}
	u.Add("stored rows", catalog.StoredBytes(t, row), 0)
	return w.db.Records.Put(row)
}

// NewRowKey returns the key of a new row.
func (w *Writer) NewRowKey(t *catalog.Table, row []value.Value) txnproto.Key {
	if len(t.Key.Columns) == 0 {
		return t.Key.Start() | t.Key.DirectOffset(value.NewInt(w.run.Session.NextValue(&t.RowNumbers)))
	}
	values, _ := t.Key.Values(row)
	return t.Key.KeysOf(values).First
}

// repeatEntry checks the predicate locks on index x for an update that leaves x's key unchanged, but still adds an
// entry to x because it is not a heap-only (HOT) update.
func (w *Writer) repeatEntry(x *catalog.Index, row []value.Value, key txnproto.Key) {
	if entry, ok := x.Entry(w.db.Catalog, row, key); ok {
		w.access.Do(txnproto.Op{Kind: txnproto.Read, Key: entry, Newest: true, SQL: txnproto.NewVersion})
	}
}
