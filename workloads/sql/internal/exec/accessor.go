package exec

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/engine/execmode"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/rowstore"
)

// Accessor sends a statement's operations to the store, and reads key ranges in batches.
type Accessor struct {
	run     *Run
	db      *Database
	Store   rowstore.Store
	newest  bool        // reads see the latest committed versions instead of the snapshot
	Scanned int64       // the number of rows that the latest range scan returned
	op      txnproto.Op // the operation being sent; a local variable would escape to the heap

	tableLocks map[*catalog.Table]txnproto.NamedLock // the strongest lock that the statement has taken on each table
}

// isInitial reports whether the statement runs directly on the initial rows.
func (a *Accessor) isInitial() bool { return a.Store == rowstore.Store(&a.db.Rows) }

// Do runs an operation, and raises an error if the store refuses it.
func (a *Accessor) Do(op txnproto.Op) *txnproto.Result {
	found := a.Try(op)
	if found.Refused != txnproto.NoReason {
		panic(diag.AbortError(found.Refused))
	}
	return found
}

// Try runs an operation, which the store may refuse.
func (a *Accessor) Try(given txnproto.Op) *txnproto.Result {
	op := &a.op
	*op = given
	a.run.Session.Settings.Timeouts.Apply(op)
	op.Database, op.Newest = max(op.Database, a.run.Session.databaseLock), op.Newest || a.newest
	if a.run.Writes {
		op.Database = max(op.Database, txnproto.DatabaseToWrite)
	}
	if op.Kind.Writes() || op.Database != txnproto.DatabaseAsNeeded && !a.run.Session.wrote {
		a.run.Session.writtenKey, a.run.Session.wrote = op.Key, true
	}
	if op.Kind.Writes() || op.Kind == txnproto.ReadForUpdate && op.Named == txnproto.NotNamed {
		a.run.Session.Txn.hasID = true
	}
	if op.Limit != 0 || op.SQL.Has(txnproto.Backward) {
		op.SQL |= txnproto.OmitPurged
	}
	if op.Database == txnproto.DatabaseToCommit && a.run.Session.Txn.dirtyPages {
		op.SQL |= txnproto.DirtyPages
	}
	a.run.engine.Annotate(op)
	return a.Store.Try(*op)
}

// doAlone runs an operation outside a query or write, and returns its error instead of raising it.
func (a *Accessor) doAlone(op txnproto.Op) (err *diag.Error) {
	defer diag.Catch(&err)
	a.Do(op)
	return nil
}

// ReadNewest reads the latest committed version of a key, regardless of the snapshot.
func (a *Accessor) ReadNewest(k txnproto.Key) txnproto.Row {
	return a.Do(txnproto.Op{Kind: txnproto.Read, Key: k, Newest: true}).Row
}

// lockNewest locks a key and reads it with a fresh statement snapshot. If the transaction has a snapshot of its own,
// that still applies.
func (a *Accessor) lockNewest(k txnproto.Key, s txnproto.Strength) txnproto.Row {
	return a.Do(txnproto.Op{Kind: txnproto.ReadForUpdate, Key: k, Strength: s, Newest: true}).Row
}

func (a *Accessor) deleteKey(k txnproto.Key) {
	a.Do(txnproto.Op{Kind: txnproto.Delete, Key: k, Strength: txnproto.ForUpdate})
}

// lockToCommit takes the database lock that a commit needs, if the dialect has one.
func (a *Accessor) lockToCommit() *diag.Error {
	if !a.run.Session.Options.CommitsLock || !a.run.Session.wrote || a.Store == nil {
		return nil
	}
	return a.doAlone(txnproto.Op{Kind: txnproto.Begin, Key: a.run.Session.writtenKey, Database: txnproto.DatabaseToCommit})
}

// scanPath yields the rows on an access path, and reports whether it reached the end. wanted is the number of
// rows that are probably needed, or 0 for all. If lock is set, rows are locked as they are read.
func (a *Accessor) scanPath(p *plan.Path, f *expr.Frame, wanted int, lock *plan.RowLock, flags txnproto.SQLFlags, yield func(*txnproto.Row) bool) bool {
	return a.EachRange(p, f, wanted, func(keys rowstore.KeyRange, wanted int) bool {
		return a.scanIndex(p.Index, keys, wanted, lock, flags|p.Direction(), yield)
	})
}

// EachRange calls read for each key range of a path, until read returns false.
func (a *Accessor) EachRange(p *plan.Path, f *expr.Frame, wanted int, read func(keys rowstore.KeyRange, wanted int) bool) bool {
	if p.IsSingleRow() {
		keys, ok := p.SingleKey(f)
		return !ok || read(keys, 0)
	}
	lookups := int64(1)
	for _, values := range p.Equal {
		lookups *= int64(len(values))
		a.run.CheckExamined(lookups)
	}
	all := p.KeyRanges(f)
	if p.Backward {
		slices.Reverse(all)
	}
	for _, keys := range all {
		if !read(keys, wanted) {
			return false
		}
	}
	return true
}

// scanIndex yields the rows of the index entries in a key range.
func (a *Accessor) scanIndex(x *catalog.Index, keys rowstore.KeyRange, wanted int, lock *plan.RowLock, flags txnproto.SQLFlags, yield func(*txnproto.Row) bool) bool {
	if a.db.Ranges[x.RangeID].Index == nil { // the primary index stores the rows
		return a.ReadRange(keys, wanted, lock, flags, yield)
	}
	return a.ReadRange(keys, wanted, nil, flags, func(entry *txnproto.Row) bool {
		row := txnproto.Key(entry.Value)
		return a.ReadRange(rowstore.KeyRange{First: row, End: row + 1}, 0, lock, flags, yield)
	})
}

// ReadRange yields the rows in a key range.
func (a *Accessor) ReadRange(keys rowstore.KeyRange, wanted int, lock *plan.RowLock, flags txnproto.SQLFlags, yield func(*txnproto.Row) bool) bool {
	if keys.IsPoint() {
		op := txnproto.Op{Kind: txnproto.Read, Key: keys.First, SQL: flags &^ txnproto.Backward}
		if lock != nil {
			op = lock.Op(keys.First)
		}
		row := a.Do(op).Row
		return !row.Exists || row.Skipped || yield(&row)
	}
	return a.Scan(txnproto.Op{Kind: txnproto.Scan, SQL: flags}, keys, wanted, nil, yield)
}

// MaxBatch is the maximum number of rows that one scan operation requests.
const MaxBatch = 1 << 16

// maxTombstones is how many tombstones a scan without a limit may return, before the later scans of its table or index omit
// the old ones too. Until then, the checks of reads and of isolation see every deleted row. From then on, the memory of the
// history no longer grows quadratically.
const maxTombstones = 256

// Scan yields the rows of a key range, which it reads in batches of growing size. If the comparison function order is
// not nil, each batch is sorted with it.
func (a *Accessor) Scan(op txnproto.Op, keys rowstore.KeyRange, wanted int, order func(a, b txnproto.Row) int, yield func(*txnproto.Row) bool) bool {
	if wanted == 0 || wanted > rowstore.MaxExamined {
		a.run.CheckExamined(a.db.Rows.CountGenerated(keys))
	}
	if op.SQL.Has(txnproto.Backward) {
		return a.scanFromEnd(op, keys, wanted, yield)
	}
	for keys.First < keys.End {
		op.Key, op.End, op.Limit = keys.First, keys.End, uint32(wanted)
		owner := &a.db.Ranges[op.Key>>catalog.OffsetBits]
		if owner.ManyDeleted {
			op.SQL |= txnproto.OmitPurged
		}
		rows := slices.Clone(a.Do(op).Rows) // the store reuses the slice for its next operation
		if a.Scanned = int64(len(rows)); len(rows) == 0 {
			break
		}
		keys.First = rows[len(rows)-1].Key + 1
		rows = slices.DeleteFunc(a.withHidden(rows), func(row txnproto.Row) bool { return !row.Exists })
		if a.Scanned-int64(len(rows)) > maxTombstones {
			owner.ManyDeleted = true
		}
		if order != nil {
			slices.SortStableFunc(rows, order)
		}
		for i := range rows {
			if !yield(&rows[i]) {
				return false
			}
		}
		if wanted == 0 || len(rows) < wanted {
			break
		}
		wanted = min(4*wanted, 1<<16)
	}
	return true
}

// scanFromEnd yields the rows of a key range in descending order.
func (a *Accessor) scanFromEnd(op txnproto.Op, keys rowstore.KeyRange, wanted int, yield func(*txnproto.Row) bool) bool {
	for wanted = max(wanted, 1); keys.First < keys.End; wanted = min(4*wanted, MaxBatch) {
		op.Key, op.End, op.Value = keys.First, keys.End, txnproto.Value(wanted)
		rows := a.withHidden(slices.Clone(a.Do(op).Rows))
		keys.End = keys.First
		for _, row := range rows {
			if row.Skipped { // marks where the scan stopped; with several shards, the last mark applies
				keys.End = row.Key + 1
			}
		}
		for i := len(rows) - 1; i >= 0 && rows[i].Key >= keys.End; i-- {
			if rows[i].Exists && !yield(&rows[i]) {
				return false
			}
		}
	}
	return true
}

// scansBackward reports whether the store can stop a backward scan early. A protocol that declares its ranges
// in advance cannot, because it must know where they start.
func (a *Accessor) scansBackward() bool {
	p := a.db.Protocol
	return p != nil && a.run.Simulated && !execmode.Of(p).NeedsAccessSet()
}

// HiddenBy handles a row that the transaction has inserted under a key that its snapshot still shows for a deleted
// row. It returns that older, hidden row, and false if there is none. See InsertKey in package postgres.
func (a *Accessor) HiddenBy(row *txnproto.Row) (txnproto.Row, bool) {
	if row.Own && !a.newest {
		for _, hidden := range a.run.Session.Txn.Hidden {
			if hidden.Key == row.Key {
				return hidden, true
			}
		}
	}
	return txnproto.Row{}, false
}

// withHidden inserts each hidden snapshot row (see HiddenBy) before the row that hides it.
func (a *Accessor) withHidden(rows []txnproto.Row) []txnproto.Row {
	for i := len(rows) - 1; i >= 0 && len(a.run.Session.Txn.Hidden) > 0; i-- {
		if hidden, ok := a.HiddenBy(&rows[i]); ok {
			rows = slices.Insert(rows, i, hidden)
		}
	}
	return rows
}
