package client

import (
	"cmp"
	"slices"
	"sort"

	"interleave/txnproto"
)

// searchRows returns the place of key k among sorted rows, and whether it is there.
func searchRows(rows []txnproto.Row, k txnproto.Key) (int, bool) {
	return slices.BinarySearchFunc(rows, k, func(r txnproto.Row, k txnproto.Key) int { return cmp.Compare(r.Key, k) })
}

func sortRows(rows []txnproto.Row) {
	sort.Slice(rows, func(i, j int) bool { return rows[i].Key < rows[j].Key })
}

// firstRows cuts sorted rows after the limit-th that exists, and reports whether there are that
// many. A limit of 0 cuts nothing.
func firstRows(rows []txnproto.Row, limit uint32) (_ []txnproto.Row, reached bool) {
	n := uint32(0)
	for i := range rows {
		if !rows[i].Exists {
			continue
		}
		if n++; n == limit {
			return rows[:i+1], true
		}
	}
	return rows, false
}

// afterWrite returns the row that op produces from the value before.
func afterWrite(op *txnproto.Op, before txnproto.Value) txnproto.Row {
	r := txnproto.Row{Key: op.Key, Value: op.Value, Exists: true, Own: true}
	switch op.Kind {
	case txnproto.Write, txnproto.Insert:
	case txnproto.Modify:
		r.Value += before
	case txnproto.Delete:
		r.Value, r.Exists = 0, false
	default:
		panic("client: not a write: " + op.Kind.String())
	}
	return r
}
