package polaris

import (
	"iter"

	"interleave/txnproto"
)

// keyRange is the keys from lo up to but not including hi.
type keyRange struct{ lo, hi txnproto.Key }

func (r keyRange) contains(k txnproto.Key) bool { return r.lo <= k && k < r.hi }

func (r keyRange) rowsIn(store txnproto.Store) (n uint64) {
	for k, ok := store.NextKey(r.lo); ok && k < r.hi; k, ok = store.NextKey(k + 1) {
		n++
	}
	return n
}

// rangeTable holds the open transactions that have scanned.
type rangeTable struct{ txns []*txn }

func (rt *rangeTable) add(t *txn, keys keyRange) {
	if len(t.ranges) == 0 {
		rt.txns = append(rt.txns, t)
	}
	t.ranges = append(t.ranges, keys)
}

func (rt *rangeTable) remove(t *txn) {
	if len(t.ranges) > 0 {
		rt.txns = without(rt.txns, t)
	}
}

// scanners yields the transactions that have scanned k.
func (rt *rangeTable) scanners(k txnproto.Key) iter.Seq[*txn] {
	return func(yield func(*txn) bool) {
		for _, t := range rt.txns {
			if t.scanned(k) && !yield(t) {
				return
			}
		}
	}
}

// invalidate makes the scanners of k fail validation. It returns the number of transactions examined.
func (rt *rangeTable) invalidate(k txnproto.Key) uint64 {
	for t := range rt.scanners(k) {
		t.rangeChanged, t.changedKey = true, k
	}
	return uint64(len(rt.txns))
}
