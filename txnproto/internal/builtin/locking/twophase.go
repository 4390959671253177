package locking

import (
	"slices"

	"interleave/internal/base/param"
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

func init() {
	registerStrict(txnproto.Protocol{
		Name: "2pl",
		Help: "strict two-phase locking (2PL) with FIFO lock queues, next-key locking and deadlock detection",
		Source: "Eswaran, Gray, Lorie, Traiger 1976; Gray, Reuter 1993 ch. 7-8; " +
			"key-range locks: Mohan 1990 (ARIES/KVL), Lomet 1993; probes: Chandy, Misra, Haas 1983",
		Params: detectionParams, Priorities: true, Adapt: adaptToDetection,
	}, newDetection, param.Granting())
}

// registerStrict registers strict two-phase locking with a deadlock policy. p needs only the fields
// that depend on the policy. last are the parameters that follow lockParams.
func registerStrict(p txnproto.Protocol, newPolicy func(*lockmgr.Manager, txnproto.Params) lockmgr.Policy, last ...txnproto.Param) {
	p.Params = slices.Concat(p.Params, lockParams, last)
	p.Family, p.Promise, p.RealTime = family, "serializable", true
	p.Latches = &txnproto.Latches{Access: true, Install: true, Release: true}
	p.Reads, p.DropReadOnly, p.Writes = txnproto.ReadsLocked, true, txnproto.WritesDeferrable
	p.WaitClauses, p.Coarse = true, operationsUntilTableLock
	p.New = func(h txnproto.Host, params txnproto.Params) txnproto.Controller {
		locks := lockmgr.New(h)
		if slices.ContainsFunc(last, param.SelectsGranting) {
			locks.SelectGranting(params)
		}
		return newTwoPhase(locks, newPolicy(locks, params), optionsOf(params))
	}
	txnproto.Register(&p)
}

// twoPhase is strict two-phase locking on one shard (Eswaran, Gray, Lorie and Traiger 1976):
//
//  1. Growing phase. Before an operation executes, its transaction acquires S on each row that it
//     reads and X on each row that it writes. A conflicting request waits. See lockOperation.
//  2. Shrinking phase. A transaction acquires no lock after it has released one. Under strictness, it
//     releases all of them together when it commits or aborts. See Finish.
//
// Whether a request may wait, and what ends a deadlock, is left to a lockmgr.Policy.
type twoPhase struct {
	options
	locks     *lockmgr.Manager
	nextKey   lockmgr.NextKeyLocking
	hierarchy hierarchy
	fastPath  bool
	detection *detection // nil under another policy
}

func newTwoPhase(locks *lockmgr.Manager, policy lockmgr.Policy, o options) *twoPhase {
	c := &twoPhase{
		options: o, locks: locks, nextKey: lockmgr.NextKeyLocking{Locks: locks},
		hierarchy: hierarchy{locks: locks, granularity: o.granularity, escalateAfter: o.escalateAfter},
		fastPath:  o.granularity == granularityRow,
	}
	c.detection, _ = policy.(*detection)
	locks.LockOperation, locks.Policy = c.lockOperation, policy
	locks.StatementErrors = []txnproto.AbortReason{txnproto.CannotLock, txnproto.LockTimeout}
	return c
}

// Manager returns the lock manager, for package locktable.
func (c *twoPhase) Manager() *lockmgr.Manager { return c.locks }

// Access grants op once tx holds the locks that lockOperation requests for it.
func (c *twoPhase) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	t := c.locks.Txn(tx)
	if c.fastPath && (c.blindWriteMode == X || op.Kind != txnproto.Write) && c.locks.TryFastPath(t, op, c.updateMode) {
		return txnproto.Granted
	}
	return c.locks.Run(t, op)
}

// lockOperation is the growing phase: it requests the locks that t's operation needs, and reports
// whether t holds them all. After a wait it runs again, and the locks already held are granted at once.
func (c *twoPhase) lockOperation(t *lockmgr.Txn) bool {
	op := t.Op
	if op.Named != txnproto.NotNamed { // LOCK TABLE or an advisory lock
		return c.locks.Lock(t, op.Key, lockmgr.NamedLocks[op.Named])
	}
	// The search of LIMIT … SKIP LOCKED takes no locks, since other workers would skip every row that it
	// passed. A search that finds nothing still locks its range, against phantoms.
	if op.SQL.Has(txnproto.Candidate) && c.granularity != granularityTable && c.locks.Keys.FindsRow(op) {
		op.Newest = true
		return true
	}
	switch op.Kind {
	case txnproto.Read, txnproto.LockShared:
		return c.hierarchy.lockRow(t, op.Key, S)
	case txnproto.ReadForUpdate:
		return c.hierarchy.lockRow(t, op.Key, c.lockingReadMode(op.Strength))
	case txnproto.LockExclusive:
		return c.hierarchy.lockRow(t, op.Key, X)
	case txnproto.Write, txnproto.Modify, txnproto.Insert, txnproto.Delete:
		return c.hierarchy.lockRow(t, op.Key, c.writeMode(t)) && (op.Skip || c.hierarchy.covers(t, X) || c.nextKey.LockGapForWrite(t))
	case txnproto.Scan:
		return c.hierarchy.lockTable(t, S) && (c.hierarchy.covers(t, S) || c.lockRange(t))
	default:
		panic("locking: not an operation for a controller: " + op.Kind.String())
	}
}

// writeMode returns the mode of t's write. It is blind unless t has read the row, or scanned the gap that
// it would be in.
func (c *twoPhase) writeMode(t *lockmgr.Txn) Mode {
	if c.blindWriteMode == X || t.Op.Kind.Reads() {
		return X
	}
	held := c.locks.Table.Held(t, t.Op.Key).Row
	if held == c.blindWriteMode || held == None && !c.nextKey.HasScannedGap(t, t.Op.Key) {
		return c.blindWriteMode
	}
	return X
}

// lockRange takes the next-key locks of a scan, unless they escalate to a table lock.
func (c *twoPhase) lockRange(t *lockmgr.Txn) bool {
	rows := S
	if t.Op.Strength != txnproto.ForAnyUpdate { // a scan with a locking clause
		rows = c.lockingReadMode(t.Op.Strength)
	}
	return c.nextKey.LockRange(t, rows, c.hierarchy.escalateIfDue)
}

// lockingReadMode maps SQL's four row lock strengths to the next stronger mode that exists here.
func (c *twoPhase) lockingReadMode(s txnproto.Strength) Mode {
	switch s {
	case txnproto.ForKeyShare, txnproto.ForShare:
		return S
	case txnproto.ForNoKeyUpdate, txnproto.ForUpdate, txnproto.ForAnyUpdate:
		return c.updateMode
	default:
		panic("locking: unknown lock strength")
	}
}

// Prepare always votes to commit: a transaction that holds all its locks has nothing to validate.
func (c *twoPhase) Prepare(*txnproto.Txn) txnproto.Answer { return txnproto.Granted }

// Finish is the shrinking phase: it releases all of tx's locks, at commit or abort.
func (c *twoPhase) Finish(tx *txnproto.Txn, _ txnproto.Outcome) {
	if t := c.locks.Lookup(tx); t != nil {
		c.locks.CancelWait(t)
		c.hierarchy.finish(t)
		c.locks.End(t)
	}
}

// RollbackTo releases the locks that tx has acquired since the savepoint, unless savepoint-locks=keep.
func (c *twoPhase) RollbackTo(tx *txnproto.Txn, savepoint int) {
	t := c.locks.Txn(tx)
	if c.keepSavepointLocks {
		t.DiscardUndo()
	}
	c.locks.Release.ToSavepoint(t, savepoint)
	c.hierarchy.afterPartialRollback(t)
	c.locks.Settle()
}

// Recover locks the write set of a prepared transaction after a leader change. The transaction is
// past its lock point, so it needs no read locks.
func (c *twoPhase) Recover(tx *txnproto.Txn) {
	if t := c.locks.Txn(tx); !c.hierarchy.recoverTableLock(t) {
		c.nextKey.RecoverWrites(t, c.blindWriteMode)
	}
}

// Timer implements txnproto.Timed.
func (c *twoPhase) Timer(arg uint64) { c.locks.Timer(arg) }

// Receive implements txnproto.Messenger. Only deadlock detection sends messages.
func (c *twoPhase) Receive(from txnproto.ShardID, m *txnproto.PeerMessage) {
	c.detection.global.Receive(from, m)
	c.locks.Settle()
}

// PeerReset implements txnproto.Messenger.
func (c *twoPhase) PeerReset(s txnproto.ShardID) {
	if c.detection != nil {
		c.detection.global.PeerReset(s)
		c.locks.Settle()
	}
}

// HoldsLocks implements txnproto.LockReporter.
func (c *twoPhase) HoldsLocks() bool { return c.locks.Table.Len() > 0 }

// Describe implements txnproto.Describer.
func (c *twoPhase) Describe(n *txnproto.Names) string { return c.locks.Table.Describe(n) }

// String formats the lock table.
func (c *twoPhase) String() string { return c.Describe(nil) }

// Inspect implements txnproto.Inspector.
func (c *twoPhase) Inspect(s *txnproto.State) { s.Locks = append(s.Locks, c.locks.Table.Locks()...) }
