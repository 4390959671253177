package client

import (
	"cmp"
	"slices"
	"sort"

	"interleave/txnproto"
)

// searchRows returns the index at which key k is, or would be inserted, in the sorted rows. It also reports
// whether k is present.
func searchRows(rows []txnproto.Row, k txnproto.Key) (int, bool) {
	return slices.BinarySearchFunc(rows, k, func(r txnproto.Row, k txnproto.Key) int { return cmp.Compare(r.Key, k) })
}

func sortRows(rows []txnproto.Row) {
	sort.Slice(rows, func(i, j int) bool { return rows[i].Key < rows[j].Key })
}

// firstRows applies a scan's limit, counting only the rows that have Exists set. It returns the shortest prefix of
// rows that reaches the limit, and true. If the limit is not reached, or is 0, it returns all rows and false.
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
