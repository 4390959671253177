package client

import (
	"cmp"
	"slices"

	"interleave/txnproto"
)

// ShardLock is a lock that a session requests before its program begins. Op is a LockShared or LockExclusive on one
// row of the shard. If Op.End is set, Op is a LockShared on the shard's rows in [Op.Key, Op.End).
type ShardLock struct {
	Op    txnproto.Op
	Shard txnproto.ShardID
}

// LockSet appends to dst[:0] the locks that a program's declared operations need. They are sorted by
// shard and key, the global order in which all transactions acquire them.
//
// No lock is upgraded later, since an upgrade would violate the global order. A key that is declared twice
// therefore gets the stronger mode, and a range is split around its exclusively locked keys. The lock for a blind
// write has LockOnly set, so that the shard does not return the row.
//
// The locks are ordered by shard before key, because a range that spans shards is locked at one shard after
// another, even if the keys of those shards interleave.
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
		return cmp.Or(compareLocks(a, b), cmp.Compare(b.Op.Kind, a.Op.Kind)) // an exclusive lock sorts first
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

// cutRanges splits the ranges around the keys that are locked exclusively.
func cutRanges(d []ShardLock) []ShardLock {
	var exclusive []ShardLock
	for i := range d {
		if d[i].Op.Kind == txnproto.LockExclusive {
			exclusive = append(exclusive, d[i])
		}
	}
	slices.SortFunc(exclusive, compareLocks)
	for i := 0; i < len(d); i++ { // d grows during the loop: splitting a range appends the range's upper part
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
