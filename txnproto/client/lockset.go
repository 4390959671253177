package client

import (
	"cmp"
	"slices"

	"interleave/txnproto"
)

// ShardLock is one lock that a session asks for before its program begins: of
// kind LockShared or LockExclusive on a row of the shard, or, with Op.End,
// LockShared on the shard's rows of [Key, End).
type ShardLock struct {
	Op    txnproto.Op
	Shard txnproto.ShardID
}

// LockSet appends to dst[:0] the locks that a program's declared operations need, in
// the order of shard and key in which everybody asks for them, the stronger where
// a key is declared twice. A range is cut at the keys in it that are locked
// exclusively, so no lock is strengthened later: ranges would be out of order. The lock of a
// row that is written whatever it holds comes without the row.
//
// The order goes by shard first because a range that spans shards is locked in
// one shard after another, and its keys there interleave.
func LockSet(dst []ShardLock, declared []txnproto.Op, at txnproto.Sharding) []ShardLock {
	d := dst[:0]
	ranges := false
	for _, op := range declared {
		lock := txnproto.Op{Kind: txnproto.LockShared, Key: op.Key}
		if op.Kind.Writes() || op.Kind == txnproto.ReadForUpdate {
			lock.Kind, lock.LockOnly = txnproto.LockExclusive, !op.Kind.Reads()
		}
		if op.Kind != txnproto.Scan {
			d = append(d, ShardLock{lock, at.ShardOf(op.Key)})
			continue
		}
		lock.End = op.End
		for sh := txnproto.ShardID(0); int(sh) < at.Shards(); sh++ {
			if op.Key < op.End && at.Covers(sh, op.Key, op.End) {
				ranges = true
				d = append(d, ShardLock{lock, sh})
			}
		}
	}
	if ranges {
		d = cutRanges(d)
	}
	slices.SortStableFunc(d, func(a, b ShardLock) int {
		return cmp.Or(compareLocks(a, b), cmp.Compare(b.Op.Kind, a.Op.Kind)) // exclusive first
	})
	n := 0
	for i := range d {
		single := d[i].Op.End == 0
		if n > 0 && single && d[n-1].Op.End == 0 && d[n-1].Op.Key == d[i].Op.Key {
			d[n-1].Op.LockOnly = d[n-1].Op.LockOnly && d[i].Op.LockOnly
			continue
		}
		d[n] = d[i]
		n++
	}
	return d[:n]
}

// compareLocks orders locks by shard and key.
func compareLocks(a, b ShardLock) int {
	return cmp.Or(cmp.Compare(a.Shard, b.Shard), cmp.Compare(a.Op.Key, b.Op.Key))
}

// cutRanges takes the keys that are locked exclusively out of the ranges.
func cutRanges(d []ShardLock) []ShardLock {
	var exclusive []ShardLock
	for i := range d {
		if d[i].Op.Kind == txnproto.LockExclusive {
			exclusive = append(exclusive, d[i])
		}
	}
	slices.SortFunc(exclusive, compareLocks)
	for i := 0; i < len(d); i++ { // d grows by what is cut off
		if d[i].Op.End == 0 {
			continue
		}
		j, _ := slices.BinarySearchFunc(exclusive, d[i], compareLocks)
		for ; j < len(exclusive) && exclusive[j].Shard == d[i].Shard && exclusive[j].Op.Key < d[i].Op.End; j++ {
			switch k := exclusive[j].Op.Key; {
			case k == d[i].Op.Key:
				d[i].Op.Key++
			case k > d[i].Op.Key:
				rest := d[i]
				rest.Op.Key, d[i].Op.End = k+1, k
				d = append(d, rest)
			}
		}
	}
	return slices.DeleteFunc(d, func(l ShardLock) bool { return l.Op.End != 0 && l.Op.Key >= l.Op.End })
}
