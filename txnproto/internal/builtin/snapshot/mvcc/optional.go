package mvcc

import (
	"fmt"
	"strings"

	"interleave/txnproto"
)

// The optional interfaces of a controller, which mostly forward to the lock manager.
var (
	_ txnproto.Recoverer    = (*Engine)(nil)
	_ txnproto.Savepointer  = (*Engine)(nil)
	_ txnproto.Timed        = (*Engine)(nil)
	_ txnproto.Messenger    = (*Engine)(nil)
	_ txnproto.LockReporter = (*Engine)(nil)
	_ txnproto.Describer    = (*Engine)(nil)
)

// RollbackTo implements txnproto.Savepointer.
func (e *Engine) RollbackTo(tx *txnproto.Txn, save int) {
	if s, ok := e.Locks.Manager.(txnproto.Savepointer); ok {
		s.RollbackTo(tx, save)
		e.WakeWaiters()
	}
}

// Timer implements txnproto.Timed.
func (e *Engine) Timer(arg uint64) {
	e.Locks.Manager.(txnproto.Timed).Timer(arg)
	e.WakeWaiters()
}

// Receive implements txnproto.Messenger.
func (e *Engine) Receive(from txnproto.ShardID, m *txnproto.PeerMessage) {
	e.Locks.Manager.(txnproto.Messenger).Receive(from, m)
	e.WakeWaiters()
}

// PeerReset implements txnproto.Messenger.
func (e *Engine) PeerReset(s txnproto.ShardID) {
	e.Locks.Manager.(txnproto.Messenger).PeerReset(s)
	e.WakeWaiters()
}

// HoldsLocks implements txnproto.LockReporter. A prepared write counts, with or without a row lock.
func (e *Engine) HoldsLocks() bool {
	return e.Prepared.writers.Len() > 0 || e.Locks.Manager.(txnproto.LockReporter).HoldsLocks()
}

// Describe lists the locks and the prepared writes.
func (e *Engine) Describe(n *txnproto.Names) string {
	var b strings.Builder
	b.WriteString(e.Locks.describe(n))
	for k, slot, ok := e.Prepared.writers.Ceil(0); ok; k, slot, ok = e.Prepared.writers.Ceil(k + 1) {
		fmt.Fprintf(&b, "%s: prepared write by %s\n", n.Key(k), n.Txn(e.Branches[slot].id))
	}
	return b.String()
}

// Inspect implements txnproto.Inspector.
func (e *Engine) Inspect(s *txnproto.State) {
	from := len(s.Locks)
	if locks, ok := e.Locks.Manager.(txnproto.Inspector); ok {
		locks.Inspect(s)
	}
	for i := from; i < len(s.Locks); i++ {
		if l := &s.Locks[i]; l.Scope == txnproto.ScopeRow && l.Key >= firstTxnKey {
			l.Scope, l.Key = txnproto.ScopeTxn, l.Key-firstTxnKey
		}
	}
}

// String formats the protocol's state, with keys and transactions as numbers.
func (e *Engine) String() string { return e.rules.(txnproto.Describer).Describe(nil) }
