package maat

import (
	"math"

	"interleave/txnproto"
)

// infinity is the upper bound of an unconstrained range. infinity+1 does not overflow, so ordering a
// transaction after infinity empties its range.
const infinity = txnproto.Timestamp(math.MaxUint64 - 1)

// bounds is a range of commit timestamps, including both ends.
type bounds struct{ lower, upper txnproto.Timestamp }

func (b bounds) empty() bool { return b.lower > b.upper }

// vote encodes b so that the zero Vote, from which the coordinator starts, constrains nothing.
func (b bounds) vote() txnproto.Vote { return txnproto.Vote{uint64(b.lower), ^uint64(b.upper)} }

func boundsOf(v txnproto.Vote) bounds {
	return bounds{txnproto.Timestamp(v[0]), txnproto.Timestamp(^v[1])}
}

// txn is a transaction's entry in the time table.
type txn struct {
	tx *txnproto.Txn // nil: the entry is free
	bounds
	validated bool         // its bounds are final at this shard
	emptiedBy txnproto.Key // the row whose conflict emptied the range

	reads  []span         // its soft read locks
	writes []txnproto.Key // its soft write locks
}

// orderAfter raises the lower bound above ts, because of a conflict on key.
func (t *txn) orderAfter(ts txnproto.Timestamp, key txnproto.Key) {
	if !t.empty() {
		t.lower, t.emptiedBy = max(t.lower, ts+1), key
	}
}

// orderBefore lowers the upper bound below ts, because of a conflict on key. REQUIRES: ts > 0.
func (t *txn) orderBefore(ts txnproto.Timestamp, key txnproto.Key) {
	if !t.empty() {
		t.upper, t.emptiedBy = min(t.upper, ts-1), key
	}
}

// timeTable holds the running and the validated transactions of a shard, by Txn.Slot.
type timeTable []*txn

// entry returns the entry of tx, which starts with the range [1, infinity].
func (table *timeTable) entry(tx *txnproto.Txn) *txn {
	slot := txnproto.BySlot((*[]*txn)(table), tx)
	if *slot == nil {
		*slot = new(txn)
	}
	t := *slot
	if t.tx == nil {
		t.tx, t.bounds = tx, bounds{1, infinity}
	}
	return t
}

// remove frees the entry of t. REQUIRES: it holds no soft lock.
func (*timeTable) remove(t *txn) { t.tx, t.validated = nil, false }
