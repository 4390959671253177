package postgres

import (
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/snapshot/mvcc"
)

// insert runs an insert with its duplicate check. The check waits only for a writer of the conflicting
// row, and keeps no lock on it.
func (c *controller) insert(b *mvcc.Branch) txnproto.Answer {
	op, store := b.Op, c.Host.Store()
	if c.txns.serializable(b.Tx) && op.SQL.Has(txnproto.TableRow) { // the row enters the heap before the index
		if v := c.serializable.insertIntoHeap(b); !v.IsGranted() {
			return v
		}
	}
	if v := c.waits.awaitWriter(b, op.Key); !v.IsGranted() {
		return v
	}
	if !op.Try || !store.Present(op.Key) {
		return c.lock(b)
	}
	if op.SQL.Has(txnproto.IndexEntry) { // wait for a writer of the row that the entry points to
		if v := c.waits.awaitWriter(b, txnproto.Key(store.Get(op.Key).Value)); !v.IsGranted() {
			return v
		}
	}
	if fromSQL(op) {
		return c.refuseDuplicate(b)
	}
	if v := c.checkDuplicate(b); !v.IsGranted() {
		return v
	}
	return c.Locked(b) // grant it without a lock; the host then fails it with a unique violation
}

// refuseDuplicate fails an insert with a unique violation, unless checkDuplicate fails it first.
func (c *controller) refuseDuplicate(b *mvcc.Branch) txnproto.Answer {
	if v := c.checkDuplicate(b); !v.IsGranted() {
		return v
	}
	return txnproto.Refuse(txnproto.Constraint)
}

// checkDuplicate reports a serialization failure in preference to a unique violation, if the insert
// would have made b a pivot (PostgreSQL 17 manual, sec. 13.2.3).
func (c *controller) checkDuplicate(b *mvcc.Branch) txnproto.Answer {
	if !c.txns.serializable(b.Tx) || b.Op.Strength != txnproto.ForUpdate {
		return txnproto.Granted
	}
	return c.serializable.failedInsert(b)
}
