package postgres

import (
	"cmp"
	"math"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/rowstore"
)

// SearchFlags says whether a lookup is an index scan or a sequential scan, for predicate locking.
func (en *engine) SearchFlags(x *catalog.Index) txnproto.SQLFlags {
	if x.Primary() && en.ScansSequentially(x.Table) {
		return txnproto.SeqScan | txnproto.TableRow
	}
	return txnproto.IndexScan | en.DB.KeyFlags(x.Start())
}

// ScanPath reads rows at the statement's snapshot. The executor then locks only those that satisfy the
// conditions, in scan order.
func (en *engine) ScanPath(q *plan.Query, s *plan.Step, p *plan.Path, f *expr.Frame, wanted int, next func(rows int64) bool) bool {
	lock := q.Locks[s.Relation]
	if lock != nil && len(q.Steps) == 1 && p.IsSingleRow() && p.Index.Primary() && len(s.Filters) == len(p.Equal) && en.Run.Session.Txn.Hidden == nil {
		// The key is the whole condition, so one operation can both read and lock.
		keys, ok := p.SingleKey(f)
		if !ok {
			return true
		}
		op := lock.Op(keys.First)
		op.SQL = en.SearchFlags(p.Index)
		row := en.Access.Do(op).Row
		if !row.Exists {
			return true
		}
		f.Refs[s.Relation], f.Rows[s.Relation] = exec.RefTo(&row, true), en.DB.ReadRow(p.Table, &row)
		return next(1)
	}
	var rows int64
	return en.scanUnlocked(p, f, wanted, lock != nil || en.Run.Writes, func(row *txnproto.Row) bool {
		f.Refs[s.Relation], f.Rows[s.Relation] = exec.RefTo(row, false), en.DB.ReadRow(p.Table, row)
		if rows == 0 && p.IsUnbounded() {
			rows = en.Access.Scanned
		}
		return next(max(rows, 1))
	})
}

// scanUnlocked yields a path's rows without locking them. If physical is set, rows that the index does not
// order are yielded in heap order.
func (en *engine) scanUnlocked(p *plan.Path, f *expr.Frame, wanted int, physical bool, yield func(*txnproto.Row) bool) bool {
	op := txnproto.Op{Kind: txnproto.Scan, SQL: en.SearchFlags(p.Index)}
	if p.IsSequential() {
		op.SQL = txnproto.SeqScan | txnproto.TableRow
	}
	var order func(a, b txnproto.Row) int
	switch {
	case !physical || wanted > 0 || p.Ordered:
	case p.IsSequential():
		order = func(a, b txnproto.Row) int {
			return cmp.Compare(exec.HeapPosition(a.Value), exec.HeapPosition(b.Value))
		}
	case !p.Index.Unique:
		order = func(a, b txnproto.Row) int { return entryOrder(en.DB.Catalog, a, b) }
	}
	each := yield
	if !p.Index.Primary() {
		each = func(entry *txnproto.Row) bool {
			row := en.Access.Do(txnproto.Op{Kind: txnproto.Read, Key: txnproto.Key(entry.Value), SQL: txnproto.TableRow}).Row
			if hidden, ok := en.Access.HiddenBy(&row); ok && !entry.Own {
				row = hidden
			}
			return !row.Exists || yield(&row)
		}
	}
	lookups, found := 0, 0
	if !p.IsSequential() && !p.IsSingleRow() && wanted == 0 && en.mayScan() {
		uncounted := each
		each = func(row *txnproto.Row) bool {
			found++
			return uncounted(row)
		}
		defer func() { en.noteSearch(p.Table, lookups, found) }()
	}
	return en.Access.EachRange(p, f, wanted, func(keys rowstore.KeyRange, wanted int) bool {
		if lookups++; !keys.IsPoint() {
			scan := op
			scan.SQL |= p.Direction()
			return en.Access.Scan(scan, keys, wanted, order, each)
		}
		row := en.Access.Do(txnproto.Op{Kind: txnproto.Read, Key: keys.First, SQL: op.SQL}).Row
		if hidden, ok := en.Access.HiddenBy(&row); ok && !each(&hidden) {
			return false
		}
		return !row.Exists || each(&row)
	})
}

// entryOrder orders the equal entries of a non-unique index by the heap position that they point to.
func entryOrder(d *catalog.Catalog, a, b txnproto.Row) int {
	age := func(entry *txnproto.Row) (txnproto.Version, txnproto.Value) {
		switch {
		case entry.Own:
			return math.MaxUint64, 0
		case entry.Version == 0:
			return 0, exec.HeapPosition(d.Initial(txnproto.Key(entry.Value)))
		default:
			return entry.Version, 0
		}
	}
	if c := cmp.Compare(a.Key>>catalog.RowBits, b.Key>>catalog.RowBits); c != 0 {
		return c
	}
	versionA, positionA := age(&a)
	versionB, positionB := age(&b)
	return cmp.Or(cmp.Compare(versionA, versionB), cmp.Compare(positionA, positionB))
}

// LockRow locks a row that the statement has read, and returns its current version.
func (en *engine) LockRow(lock *plan.RowLock, was *expr.RowRef) txnproto.Row {
	op := lock.Op(was.Key)
	op.SQL, op.Value = txnproto.Recheck, was.Version
	row := en.Access.Do(op).Row
	if hidden, ok := en.Access.HiddenBy(&row); ok && hidden.Value == was.Version {
		en.lockHidden(op)
	}
	for tries := 0; !row.Exists && !row.Own && tries < maxMoves; tries++ {
		key, moved := en.movedTo(was)
		if !moved {
			break
		}
		op = lock.Op(key)
		op.Newest = true
		row = en.Access.Do(op).Row
	}
	return row
}
