package storage

import (
	"cmp"
	"slices"

	"interleave/txnproto"
)

// LimitScan shortens a scan's range to the rows that currently satisfy its limit, and saves the
// original end in Op.Value. If some are gone by the time it is granted, ContinueScan covers the
// rest. found has the rows of the earlier parts. REQUIRES: the scan has a limit.
func LimitScan(store *Store, op *txnproto.Op, found []txnproto.Row) {
	if op.Value == 0 {
		op.Value = txnproto.Value(op.End)
	}
	op.End = op.Key
	for n := CountExisting(found); n < op.Limit; n++ {
		k, ok := store.NextKey(op.End)
		if !ok || k >= txnproto.Key(op.Value) {
			op.End = txnproto.Key(op.Value)
			return
		}
		op.End = k + 1
	}
}

// LimitBackward shortens a backward scan's range to its last Op.Value rows. The store searches only
// forwards, so it bisects for each.
func LimitBackward(store *Store, op *txnproto.Op, result *txnproto.Result) {
	first, ok := store.NextKey(op.Key)
	start := op.End
	for n := op.Value; ok && n > 0 && first < start; n-- {
		low, high := first, start // low is present, and nothing is from high up to start
		for step := txnproto.Key(1); low+1 < high; step = min(16*step, 1<<txnproto.RelationBits) {
			probe := high - min(step, (high-low)/2)
			if k, found := store.NextKey(probe); found && k < high {
				low = k
			} else {
				high = probe
			}
		}
		start = low
	}
	if ok && first < start && start < op.End {
		op.Key = start
		result.Rows = append(result.Rows, txnproto.Row{Key: start - 1, Skipped: true})
	}
}

// ContinueScan advances a scan to the rest of its range and reports true, if the range has a
// rest and the limit is not reached.
func ContinueScan(op *txnproto.Op, found []txnproto.Row) bool {
	if op.End >= txnproto.Key(op.Value) || CountExisting(found) >= op.Limit {
		return false
	}
	op.Key = op.End
	return true
}

// CountExisting returns how many of rows are present.
func CountExisting(rows []txnproto.Row) (n uint32) {
	for i := range rows {
		if rows[i].Exists {
			n++
		}
	}
	return n
}

// ScanOp appends the committed rows of a scan, and returns the placeholders of those it omits.
func ScanOp(store *Store, op *txnproto.Op, rows []txnproto.Row) (_, omitted []txnproto.Row) {
	from := len(rows)
	if op.SQL.Has(txnproto.OmitPurged) {
		rows, omitted = store.scanUnpurged(op.Key, op.End, op.Snapshot, rows, nil)
	} else {
		rows = store.Scan(op.Key, op.End, op.Snapshot, rows)
	}
	for i := from; i < len(rows) && op.Snapshot != 0 && store.tombstones > 0; i++ {
		if rows[i].Exists && store.find(rows[i].Key).deleted() {
			store.revived++
		}
	}
	return rows, omitted
}

// SearchRows is a binary search for k in rows, which are sorted.
func SearchRows(rows []txnproto.Row, k txnproto.Key) (int, bool) {
	return slices.BinarySearchFunc(rows, k, func(r txnproto.Row, k txnproto.Key) int { return cmp.Compare(r.Key, k) })
}

// Overlay puts an uncommitted row among sorted ones, in place of its committed version.
func Overlay(rows []txnproto.Row, row txnproto.Row) []txnproto.Row {
	at, found := SearchRows(rows, row.Key)
	if !found || rows[at].Purged {
		return slices.Insert(rows, at, row)
	}
	rows[at] = row
	return rows
}
