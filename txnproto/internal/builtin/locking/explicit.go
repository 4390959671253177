package locking

import (
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
	"interleave/txnproto/locking/lockmode"
)

// The methods in this file let simulate schedule run a lock exercise, in which the transactions
// request and release their locks themselves. The lock table and the deadlock policy are the same as
// under Access, but nothing enforces two phases. A caller must not use both RequestLock and Access.

// RequestLock requests a lock on row k, and answers as Access does.
func (c *twoPhase) RequestLock(tx *txnproto.Txn, k txnproto.Key, mode Mode) txnproto.Answer {
	c.locks.LockOperation = c.lockRequested
	return c.locks.Run(c.locks.Txn(tx), &txnproto.Op{Key: k, Value: txnproto.Value(mode)})
}

// lockRequested gives U the asymmetric conflicts that exercises assume: U is granted beside S, but S is
// not granted beside U. The table's matrix is symmetric, so the gap mode expresses the difference. A U lock
// has IX on the gap, and a request for S wants S on the gap until it is granted.
func (c *twoPhase) lockRequested(t *lockmgr.Txn) bool {
	k := t.Op.Key
	held := c.locks.Table.Held(t, k).Row
	l := Lock{Row: lockmode.Join(held, Mode(t.Op.Value))}
	switch {
	case l.Row == U:
		l.Gap = IX
	case l.Row == S && held != S:
		l.Gap = S
	}
	granted := c.locks.Lock(t, k, l)
	if granted && l.Row == S {
		c.locks.Release.Downgrade(t, k, Lock{Row: S})
	}
	return granted
}

// Requests returns the lock table without the gap modes of lockRequested.
func (c *twoPhase) Requests() []txnproto.LockState {
	locks := c.locks.Table.Locks()
	for i := range locks {
		locks[i].Gap = ""
	}
	return locks
}

// WeakenLock reduces tx's lock on row k to a weaker mode, or releases it if that is None.
func (c *twoPhase) WeakenLock(tx *txnproto.Txn, k txnproto.Key, mode Mode) {
	if mode != c.HeldLock(tx, k) {
		c.locks.Release.Downgrade(c.locks.Txn(tx), k, Lock{Row: mode})
	}
	c.locks.Settle()
}

// HeldLock returns the mode in which tx holds row k.
func (c *twoPhase) HeldLock(tx *txnproto.Txn, k txnproto.Key) Mode {
	if t := c.locks.Lookup(tx); t != nil {
		return c.locks.Table.Held(t, k).Row
	}
	return None
}

// Blockers returns the transactions that tx is waiting for. The result is valid until the next call.
func (c *twoPhase) Blockers(tx *txnproto.Txn) []txnproto.TxnID {
	if t := c.locks.Lookup(tx); t != nil && t.Waiting() {
		return c.locks.WaitsFor.BlockerIDs(t.Wait.Request)
	}
	return nil
}
