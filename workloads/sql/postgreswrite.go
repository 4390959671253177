package sql

import "interleave/txnproto"

// TryInsert inserts speculatively under ON CONFLICT: it searches the arbiter indexes before it writes
// anything.
func (en *pgEngine) TryInsert(t *table, row []Value, on *conflict) (key txnproto.Key, inserted bool) {
	if !on.handles() {
		return en.writer.tryInsert(t, row, on)
	}
	for range maxUpsertTries {
		if key, found := en.findConflict(t, row, on); found {
			en.access.do(txnproto.Op{Kind: txnproto.Read, Key: key, Newest: true, SQL: txnproto.MustBeVisible})
			return key, false
		}
		if len(t.indexes) > 0 {
			en.access.store.Savepoint(savepointOfRow)
		}
		x, key := en.writer.place(t, row, on)
		if x == nil {
			return key, true
		}
		if !on.arbitrates(x) {
			panic(duplicate(t, x, row))
		}
		if len(t.indexes) > 0 {
			en.access.store.RollbackTo(savepointOfRow)
		}
	}
	panic(AbortError(txnproto.WriteConflict))
}

// findConflict returns the committed or own row that has the same values in an arbiter index. It
// waits for the writers of any such row.
func (en *pgEngine) findConflict(t *table, row []Value, on *conflict) (txnproto.Key, bool) {
	settled := func(k txnproto.Key) txnproto.Row {
		return en.access.do(txnproto.Op{Kind: txnproto.Read, Key: k, Newest: true, SQL: txnproto.AwaitWriter}).Row
	}
	for _, x := range append([]*index{&t.key}, t.indexes...) {
		values, complete := x.values(row)
		if !x.unique || len(values) == 0 || !complete || !on.arbitrates(x) || !x.covers(en.db.catalogDB, row) {
			continue
		}
		k := x.at(values).first
		entry := settled(k)
		if entry.Exists && x.primary() {
			return k, true
		}
		for entry.Exists {
			key := txnproto.Key(entry.Value)
			settled(key)
			if entry = settled(k); entry.Exists && txnproto.Key(entry.Value) == key {
				return key, true
			}
		}
	}
	return 0, false
}

// repeatEntry checks the predicate locks on an index to which an update adds an unchanged entry.
func (w *writer) repeatEntry(x *index, row []Value, key txnproto.Key) {
	if entry, ok := x.entry(w.db.catalogDB, row, key); ok {
		w.access.do(txnproto.Op{Kind: txnproto.Read, Key: entry, Newest: true, SQL: txnproto.NewVersion})
	}
}
