package mvcc

import (
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// LockTable wraps a controller of package locking, which manages the row locks and detects
// deadlocks. It intercepts the answers to waiters, because a protocol has its own checks to make
// once a lock is granted.
//
// It also provides transaction locks. As in PostgreSQL, a transaction holds an exclusive lock on its
// own ID, and another waits for it to finish by requesting that lock in shared mode. Deadlock
// detection then covers these waits too, within and across shards.
type LockTable struct {
	Manager txnproto.Controller

	wakeups     []wakeup
	holdOp      txnproto.Op
	awaitOps    []*txnproto.Op // by slot; the manager retains an Op while it waits
	conflictKey txnproto.Key   // the row that caused the latest AwaitTxn
}

// wakeup is the result of a lock wait: a grant, an error or an abort.
type wakeup struct {
	tx     *txnproto.Txn
	answer txnproto.Answer
}

func (l *LockTable) init(h txnproto.Host, newManager func(txnproto.Host) txnproto.Controller) {
	l.Manager = newManager(&managerHost{h, l})
}

// Wake queues the result of tx's lock wait, which Engine.WakeWaiters delivers.
func (l *LockTable) Wake(tx *txnproto.Txn, v txnproto.Answer) {
	l.wakeups = append(l.wakeups, wakeup{tx, v})
}

// firstTxnKey starts the key range of the locks on transaction IDs, which is above all rows.
const firstTxnKey txnproto.Key = 1 << 63

func txnKey(t txnproto.TxnID) txnproto.Key { return firstTxnKey | txnproto.Key(t) }

// HoldTxnLock gives tx the exclusive lock on its own transaction ID. Call it before any other
// transaction can wait for tx.
func (l *LockTable) HoldTxnLock(tx *txnproto.Txn) {
	l.holdOp = txnproto.Op{Kind: txnproto.LockExclusive, Key: txnKey(tx.ID)}
	if v := l.Manager.Access(tx, &l.holdOp); !v.IsGranted() {
		panic("snapshot: another transaction holds the transaction lock of " + tx.ID.String())
	}
}

// AwaitTxn blocks tx until other has finished. k is the row on which they conflict.
func (l *LockTable) AwaitTxn(tx *txnproto.Txn, other txnproto.TxnID, k txnproto.Key) txnproto.Answer {
	l.HoldTxnLock(tx)
	for tx.Slot >= len(l.awaitOps) {
		l.awaitOps = append(l.awaitOps, &txnproto.Op{})
	}
	op := l.awaitOps[tx.Slot]
	*op = txnproto.Op{Kind: txnproto.LockShared, Key: txnKey(other)}
	l.conflictKey = k
	return l.Manager.Access(tx, op)
}

func (l *LockTable) describe(n *txnproto.Names) string {
	d, ok := l.Manager.(txnproto.Describer)
	if !ok {
		return ""
	}
	return d.Describe(&txnproto.Names{Txns: n.Txn, Keys: func(k txnproto.Key) string {
		if k >= firstTxnKey {
			return "transaction lock of " + n.Txn(txnproto.TxnID(k-firstTxnKey))
		}
		return n.Key(k)
	}})
}

// managerHost wraps the host for the lock manager, so that the results of lock waits go to the
// LockTable's queue instead of directly to the waiters.
type managerHost struct {
	txnproto.Host
	table *LockTable
}

func (h *managerHost) Resolve(tx *txnproto.Txn, v txnproto.Answer) { h.table.Wake(tx, v) }

// Blocked passes a lock wait on to the real host. If tx waits for the lock on another transaction's ID,
// the host is given the key of the row on which the two conflict instead.
func (h *managerHost) Blocked(tx *txnproto.Txn, k txnproto.Key, on []txnproto.TxnID) {
	if k >= firstTxnKey {
		k = h.table.conflictKey
	}
	h.Host.Blocked(tx, k, on)
}

// Rand implements txnproto.RandHost, for a granting policy. It returns nil if the host has no stream.
func (h *managerHost) Rand() *rng.Stream {
	if host, ok := h.Host.(txnproto.RandHost); ok {
		return host.Rand()
	}
	return nil
}
