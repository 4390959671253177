package postgres

import (
	"slices"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/value"
)

// TryInsert inserts speculatively under ON CONFLICT: it searches the arbiter indexes before it writes
// anything.
func (en *engine) TryInsert(t *catalog.Table, row []value.Value, on *plan.ConflictClause) (key txnproto.Key, inserted bool) {
	if !exec.Handles(on) {
		return en.Writer.TryInsert(t, row, on)
	}
	for range exec.MaxUpsertTries {
		if key, found := en.findConflict(t, row, on); found {
			en.Access.Do(txnproto.Op{Kind: txnproto.Read, Key: key, Newest: true, SQL: txnproto.MustBeVisible})
			return key, false
		}
		if len(t.Indexes) > 0 {
			en.Access.Store.Savepoint(exec.RowSavepoint)
		}
		x, key := en.Writer.InsertWithEntries(t, row, on)
		if x == nil {
			return key, true
		}
		if !exec.Arbitrates(on, x) {
			panic(catalog.DuplicateKeyError(t, x, row))
		}
		if len(t.Indexes) > 0 {
			en.Access.Store.RollbackTo(exec.RowSavepoint)
		}
	}
	panic(diag.AbortError(txnproto.WriteConflict))
}

// findConflict returns the key of a row that has the same values in an arbiter index, and was committed or written by
// this transaction. It first waits for any other transaction that is writing such a row.
func (en *engine) findConflict(t *catalog.Table, row []value.Value, on *plan.ConflictClause) (txnproto.Key, bool) {
	settled := func(k txnproto.Key) txnproto.Row {
		return en.Access.Do(txnproto.Op{Kind: txnproto.Read, Key: k, Newest: true, SQL: txnproto.AwaitWriter}).Row
	}
	for _, x := range append([]*catalog.Index{&t.Key}, t.Indexes...) {
		values, complete := x.Values(row)
		if !x.Unique || len(values) == 0 || !complete || !exec.Arbitrates(on, x) || !x.Covers(en.DB.Catalog, row) {
			continue
		}
		k := x.KeysOf(values).First
		entry := settled(k)
		if entry.Exists && x.Primary() {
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

// Above read committed, PostgreSQL lets a transaction insert a key whose row is in its snapshot, if another
// transaction has since deleted that row. The inserting transaction then sees both rows. The store has one row per
// key, so there the insert hides the snapshot's row. The session keeps the hidden row in Txn.Hidden.

// InsertKey runs an insert. If the key exists only in the snapshot, it keeps that row as hidden and forces the
// insert.
func (en *engine) InsertKey(op txnproto.Op) *txnproto.Result {
	found := en.Access.Try(op)
	if row := found.Row; found.Refused == txnproto.Constraint && row.Exists && !row.Own {
		en.Run.Session.Txn.Hidden = append(slices.Clip(en.Run.Session.Txn.Hidden), row)
		op.SQL |= txnproto.LeftSnapshot
		return en.Access.Try(op)
	}
	return found
}

// lockHidden tries to lock a hidden row, which fails because another transaction has deleted it. The protocol
// raises the error, so that it counts as an abort.
func (en *engine) lockHidden(op txnproto.Op) {
	op.SQL = txnproto.LeftSnapshot
	en.Access.Do(op)
}
