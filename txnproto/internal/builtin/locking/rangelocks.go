package locking

import (
	"slices"
	"strings"

	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

// rangeLocks are shared locks on exact key ranges. Next-key locks would violate the lock order: a gap is
// wider than the range that a scan declares, so two scans of disjoint ranges could each block the
// other's insert.
//
// A range lock is S on every key in the range, present or not. It appears in the lock table only on
// keys that others have requested. It never includes a key that its holder will write, because two
// holders that both upgraded would deadlock: txnproto.LockSet splits the range there.
type rangeLocks struct {
	locks      *lockmgr.Manager
	lockedKeys *lockmgr.KeySet // the keys in the lock table
	bySlot     [][]keyRange
	holders    []*lockmgr.Txn // in order of their first range
}

// keyRange is the interval [lo, hi).
type keyRange struct{ lo, hi txnproto.Key }

func (r keyRange) contains(k txnproto.Key) bool { return r.lo <= k && k < r.hi }

func (rl *rangeLocks) of(t *lockmgr.Txn) *[]keyRange { return txnproto.BySlot(&rl.bySlot, t.Tx) }

// lock locks the range of t's operation in key order, starting at t.Cursor. On each key that already
// has an entry in the lock table, it requests S and may wait. It covers the keys in between with range
// locks.
func (rl *rangeLocks) lock(t *lockmgr.Txn) bool {
	for end := t.Op.End; t.Cursor < end; t.Cursor++ {
		k, _, locked := rl.lockedKeys.Ceil(t.Cursor)
		if !locked || k >= end {
			rl.add(t, keyRange{t.Cursor, end})
			return true
		}
		if t.Cursor < k {
			rl.add(t, keyRange{t.Cursor, k})
			t.Cursor = k
		}
		if !rl.locks.Lock(t, k, Lock{Row: S}) {
			return false
		}
	}
	return true
}

func (rl *rangeLocks) add(t *lockmgr.Txn, r keyRange) {
	rl.locks.Table.Work.Checks++
	ranges := rl.of(t)
	if len(*ranges) == 0 {
		rl.holders = append(rl.holders, t)
	}
	*ranges = append(*ranges, r)
}

// materialize enters S on k in the lock table for each holder of a range that contains k, so that a
// writer of k waits for them.
func (rl *rangeLocks) materialize(k txnproto.Key) {
	for _, t := range rl.holders {
		if slices.ContainsFunc(rl.bySlot[t.Slot], func(r keyRange) bool { return r.contains(k) }) {
			rl.locks.Table.Force(t, k, Lock{Row: S})
		}
	}
}

// canRead reports whether t's range and row locks cover [lo, hi).
func (rl *rangeLocks) canRead(t *lockmgr.Txn, lo, hi txnproto.Key) bool {
	ranges := *rl.of(t)
	for k := lo; k < hi; {
		next := k
		for _, r := range ranges {
			if r.contains(k) {
				next = max(next, r.hi)
			}
		}
		if next == k {
			if rl.locks.Table.Held(t, k).Row == None {
				return false
			}
			next++
		}
		k = next
	}
	return true
}

// release removes t's range locks. The S locks that materialize has entered for them in the lock table
// are released with t's row locks.
func (rl *rangeLocks) release(t *lockmgr.Txn) {
	if ranges := rl.of(t); len(*ranges) > 0 {
		*ranges = (*ranges)[:0]
		i := slices.Index(rl.holders, t)
		rl.holders = slices.Delete(rl.holders, i, i+1)
	}
}

// describe formats the range locks, one line per holder.
func (rl *rangeLocks) describe(n *txnproto.Names) string {
	var b strings.Builder
	for _, t := range rl.holders {
		b.WriteString("range locks of " + n.Txn(t.ID) + ":")
		for _, r := range rl.bySlot[t.Slot] {
			b.WriteString(" " + n.Range(r.lo, r.hi))
		}
		b.WriteByte('\n')
	}
	return b.String()
}
