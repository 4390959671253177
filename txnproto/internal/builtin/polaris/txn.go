package polaris

import (
	"cmp"
	"slices"

	"interleave/txnproto"
)

// txn is a transaction's state on one shard. Its write set is Txn.Puts.
type txn struct {
	*txnproto.Txn // nil while the slot is free

	prio         txnproto.Priority
	readSet      []read
	reservations []reservation

	ranges       []keyRange // scanned, and reserved at prio
	rowsScanned  uint64
	rangeChanged bool // a write of changedKey has committed since it was scanned
	changedKey   txnproto.Key

	waits         int // how often it has waited in Prepare
	prepared      bool
	protectsReads bool
}

type read struct {
	key         txnproto.Key
	dataVersion txnproto.Version
}

// reservation is valid as long as its record has the same prioVersion.
type reservation struct {
	key         txnproto.Key
	prioVersion prioVersion
}

// txn returns the state of tx, which it initializes at the first call.
func (c *controller) txn(tx *txnproto.Txn) *txn {
	slot := txnproto.BySlot(&c.txns, tx)
	if *slot == nil {
		*slot = &txn{}
	}
	t := *slot
	if t.Txn == nil {
		t.Txn, t.prio = tx, c.policy.priority(tx)
	}
	return t
}

// reset frees the slot and keeps its memory.
func (t *txn) reset() {
	*t = txn{readSet: t.readSet[:0], reservations: t.reservations[:0], ranges: t.ranges[:0]}
}

func (t *txn) scanned(k txnproto.Key) bool {
	return slices.ContainsFunc(t.ranges, func(r keyRange) bool { return r.contains(k) })
}

// compare orders transactions by precedence: the higher priority first, and then the older request.
func compare(a, b *txn) int {
	return cmp.Or(cmp.Compare(b.prio, a.prio), cmp.Compare(a.FirstTS, b.FirstTS), cmp.Compare(a.ID, b.ID))
}

func without(list []*txn, t *txn) []*txn {
	return slices.DeleteFunc(list, func(other *txn) bool { return other == t })
}
