package bamboo

import (
	"cmp"

	"interleave/txnproto"
)

// txn is a transaction's state on one shard.
type txn struct {
	*txnproto.Txn // nil while the slot is free

	ts txnproto.Timestamp // its age; under timestamp=conflict, 0 until its first conflict

	locks           []*lock // granted or waiting
	scanned         bool    // it has range locks
	commitSemaphore int     // number of its locks that a conflicting lock precedes

	waiting bool
	op      *txnproto.Op // the blocked operation; nil if Prepare is waiting

	prepared bool // it has voted to commit on this shard
	decided  bool // prepared, and not waiting on any other shard
	aborting bool // killed, or its coordinator has been asked to abort it
	seen     bool // another transaction has read one of its uncommitted writes
}

// txn returns the state of tx, which it initializes at the first call.
func (c *controller) txn(tx *txnproto.Txn) *txn {
	slot := txnproto.BySlot(&c.txns, tx)
	if *slot == nil {
		*slot = &txn{}
	}
	t := *slot
	if t.Txn == nil {
		t.ts = c.assignment.initial(tx)
	}
	t.Txn = tx
	return t
}

// reset frees the slot and keeps its memory.
func (t *txn) reset() { *t = txn{locks: t.locks[:0]} }

// olderThan is the timestamp order of wound-wait, in which a higher priority counts as older. The ID
// orders two attempts that share their request's timestamp.
func (t *txn) olderThan(other *txn) bool {
	return cmp.Or(cmp.Compare(other.Priority, t.Priority), cmp.Compare(t.ts, other.ts), cmp.Compare(t.ID, other.ID)) < 0
}
