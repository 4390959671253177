package catalog

import (
	"cmp"
	"slices"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/rowstore"
)

// Final returns a store that reads the final state of a run.
func (d *Catalog) Final(v txnproto.View) rowstore.Store {
	f := &FinalStore{db: d, view: v}
	v.Inserted(func(r txnproto.Row) { f.inserted = append(f.inserted, r) })
	return f
}

// FinalStore is a read-only Store of the final state of a run.
type FinalStore struct {
	db       *Catalog
	view     txnproto.View
	inserted []txnproto.Row // in key order
}

// Try implements Store.
func (f *FinalStore) Try(op txnproto.Op) *txnproto.Result {
	if op.Kind != txnproto.Scan {
		return &txnproto.Result{Row: f.view.Get(op.Key)}
	}
	var r txnproto.Result
	for k, ok := f.db.From(op.Key); ok && k < op.End; k, ok = f.db.From(k + 1) {
		if row := f.view.Get(k); row.Exists {
			r.Rows = append(r.Rows, row)
		}
		if op.Limit > 0 && len(r.Rows) == int(op.Limit) {
			op.End = k + 1
		}
	}
	first, _ := slices.BinarySearchFunc(f.inserted, op.Key, func(r txnproto.Row, k txnproto.Key) int { return cmp.Compare(r.Key, k) })
	for i := first; i < len(f.inserted) && f.inserted[i].Key < op.End; i++ {
		r.Rows = append(r.Rows, f.inserted[i])
	}
	slices.SortFunc(r.Rows, func(a, b txnproto.Row) int {
		if a.Key < b.Key {
			return -1
		}
		return 1
	})
	return &r
}

// Savepoint implements Store.
func (f *FinalStore) Savepoint(int) {}

// RollbackTo implements Store.
func (f *FinalStore) RollbackTo(int) {}
