package sql

import (
	"slices"

	"interleave/txnproto"
)

// InitialKeys is the bound of all keys that rows of the start can have.
func (d *catalogDB) InitialKeys() uint64 { return uint64(len(d.ranges)) << placeBits }

// Initial returns the word of a row of the start. REQUIRES: there is one.
func (d *catalogDB) Initial(k txnproto.Key) txnproto.Value { return d.rows.Get(k).Value }

// From returns the first key from k on that holds a row at the start.
func (d *catalogDB) From(k txnproto.Key) (txnproto.Key, bool) { return d.rows.From(k) }

// Final returns a store that reads the final state of a run.
func (d *catalogDB) Final(v txnproto.View) Store {
	f := &final{db: d, view: v}
	v.Inserted(func(r txnproto.Row) { f.inserted = append(f.inserted, r) })
	return f
}

// final is a store that can only be read.
type final struct {
	db       *catalogDB
	view     txnproto.View
	inserted []txnproto.Row // in order of their keys
}

// Try implements Store.
func (f *final) Try(op txnproto.Op) *txnproto.Result {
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
	for i := range f.inserted {
		if k := f.inserted[i].Key; k >= op.Key && k < op.End {
			r.Rows = append(r.Rows, f.inserted[i])
		}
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
func (f *final) Savepoint(int) {}

// RollbackTo implements Store.
func (f *final) RollbackTo(int) {}
