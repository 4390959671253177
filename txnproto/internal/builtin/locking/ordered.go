package locking

import (
	"interleave/internal/base/param"
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name: "2pl-ordered", Family: family, Promise: "serializable", RealTime: true,
		Help:     "conservative 2PL: locks the predeclared read/write set in shard and key order before execution",
		Source:   "Havender 1968 (ordered allocation); Bernstein, Hadzilacos, Goodman 1987 ch. 3 (conservative 2PL)",
		Declares: true, Reads: txnproto.ReadsLocked, DropReadOnly: true, Writes: txnproto.WritesImmediate,
		Params:  []txnproto.Param{param.Granting()},
		New:     func(h txnproto.Host, p txnproto.Params) txnproto.Controller { return newOrdered(h, p) },
		Latches: &txnproto.Latches{Access: true, Install: true, Release: true},
	})
}

var undeclaredLocks = counter("undeclared", "operations that needed a lock outside the predeclared set", txnproto.LowerIsBetter)

// ordered is conservative two-phase locking with ordered allocation (Havender 1968):
//
//  1. Before a transaction executes, its client locks the predeclared read and write sets, in shard and
//     key order and in their final modes; see txnproto.LockSet.
//  2. An operation takes no locks. If it needs one that was not declared, the transaction aborts.
//  3. Locks are released at commit or abort, as under strict 2PL.
//
// A waiter holds only keys below the one that it waits for, so the waits-for graph has no cycle, on
// one shard or across shards. The textbook's conservative 2PL instead grants all of a transaction's
// locks at once or none, which independent shards cannot do.
type ordered struct {
	*twoPhase
	ranges rangeLocks
}

func newOrdered(h txnproto.Host, p txnproto.Params) *ordered {
	locks := lockmgr.New(h)
	locks.SelectGranting(p)
	c := &ordered{
		twoPhase: newTwoPhase(locks, alwaysWait{}, defaultOptions),
		ranges:   rangeLocks{locks: locks, lockedKeys: locks.Table.KeepSorted()},
	}
	c.fastPath = false
	locks.LockOperation = c.lockOperation
	locks.StatementErrors = []txnproto.AbortReason{txnproto.LockTimeout}
	return c
}

// lockOperation takes a declared lock (rule 1), or checks that an operation has its locks (rule 2).
func (c *ordered) lockOperation(t *lockmgr.Txn) bool {
	var declared bool
	switch op := t.Op; op.Kind {
	case txnproto.LockShared:
		if op.LocksRange() {
			return c.ranges.lock(t)
		}
		return c.locks.Lock(t, op.Key, Lock{Row: S})
	case txnproto.LockExclusive:
		c.ranges.materialize(op.Key)
		return c.locks.Lock(t, op.Key, Lock{Row: X})
	case txnproto.Read:
		declared = c.ranges.canRead(t, op.Key, op.Key+1)
	case txnproto.Scan:
		declared = c.ranges.canRead(t, op.Key, op.End)
	case txnproto.ReadForUpdate, txnproto.Write, txnproto.Modify, txnproto.Insert, txnproto.Delete:
		declared = c.locks.Table.Held(t, op.Key).Row == X
	default:
		panic("locking: not an operation for a controller: " + op.Kind.String())
	}
	if !declared {
		undeclaredLocks.Add(c.locks.Host.Stats(), 1)
		c.locks.Abort(t, txnproto.CannotLock)
	}
	return declared
}

// Finish releases tx's range and row locks (rule 3).
func (c *ordered) Finish(tx *txnproto.Txn, outcome txnproto.Outcome) {
	if t := c.locks.Lookup(tx); t != nil {
		c.ranges.release(t)
		c.twoPhase.Finish(tx, outcome)
	}
}

// Recover locks the write set of a prepared transaction after a leader change.
func (c *ordered) Recover(tx *txnproto.Txn) {
	t := c.locks.Txn(tx)
	for i := range tx.Puts {
		c.locks.RecoverLock(t, tx.Puts[i].Key, X)
	}
}

// HoldsLocks implements txnproto.LockReporter.
func (c *ordered) HoldsLocks() bool { return c.twoPhase.HoldsLocks() || len(c.ranges.holders) > 0 }

// Describe implements txnproto.Describer.
func (c *ordered) Describe(n *txnproto.Names) string {
	return c.twoPhase.Describe(n) + c.ranges.describe(n)
}

// String formats the lock table and the range locks.
func (c *ordered) String() string { return c.Describe(nil) }

// Inspect implements txnproto.Inspector.
func (c *ordered) Inspect(s *txnproto.State) {
	c.twoPhase.Inspect(s)
	for _, t := range c.ranges.holders {
		for _, r := range c.ranges.bySlot[t.Slot] {
			s.Locks = append(s.Locks, txnproto.LockState{Scope: txnproto.ScopeRange, Key: r.lo, End: r.hi, Txn: t.ID, Mode: S.String()})
		}
	}
}
