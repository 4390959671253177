package innodb

import (
	"cmp"
	"slices"
	"time"

	"interleave/txnproto"
	"interleave/txnproto/engine/lockstate"
	"interleave/txnproto/internal/builtin/locking/deadlock"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

// Config holds the server's settings, and callbacks into the protocol that provides snapshots.
type Config struct {
	LockTimeout time.Duration // lock wait time before the operation fails; 0: no limit
	// RollsBack makes a lock timeout abort the whole transaction.
	RollsBack bool
	// Gaps reports whether a transaction's searches lock gaps, which depends on its isolation level.
	Gaps func(*txnproto.Txn) bool
	// MySQL selects MySQL's rules where they differ from MariaDB's.
	MySQL bool
	// Changed, if set, reports whether a row has a committed version that the transaction's snapshot
	// lacks. Locking such a row aborts the transaction.
	Changed func(*txnproto.Txn, txnproto.Key) bool
	// PurgeDelay is the minimum time from a delete's commit to its purge; 0 means 500 µs.
	PurgeDelay time.Duration
	// OldestSnapshot, if set, delays the purge of the records deleted after the snapshot it returns.
	OldestSnapshot func() txnproto.Timestamp
}

// shard holds the settings, the host and the lock table, which all parts of the controller use.
type shard struct {
	config Config
	host   txnproto.Host
	table  *lockTable
}

// Controller is the lock manager of one shard.
type Controller struct {
	shard
	locks     *lockManager
	deadlocks *deadlockDetector
	index     *indexes
	ops       *executor
}

// New returns the controller of h's shard.
func New(h txnproto.Host, config Config) *Controller {
	config.PurgeDelay = cmp.Or(config.PurgeDelay, defaultPurgeDelay)
	s := shard{config, h, &lockTable{mysql: config.MySQL, queues: []*lockQueue{{}}}}
	// Lock waits are numbered from the current time, so that their numbers exceed the previous
	// leader's.
	locks := &lockManager{shard: s, work: &h.Stats().Work, epoch: uint64(h.Now())}
	index := &indexes{shard: s, locks: locks}
	c := &Controller{s, locks, &deadlockDetector{shard: s, locks: locks}, index, &executor{s, locks, index}}
	locks.link = deadlock.NewLink(h, deadlock.FewestLocks, c.deadlocks.abortVictim)
	return c
}

func (c *Controller) txn(tx *txnproto.Txn) *txnState {
	slot := txnproto.BySlot(&c.locks.txns, tx)
	if *slot == nil {
		*slot = &txnState{}
	}
	t := *slot
	t.id, t.tx = tx.ID, tx
	return t
}

// Access locks what op accesses.
func (c *Controller) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	t := c.txn(tx)
	t.op, t.first, t.cursor, t.found = op, op.Key, op.Key, 0
	c.locks.current, c.locks.answer = t, txnproto.Waiting
	c.index.purge()
	c.resume(t)
	c.settle()
	c.locks.current = nil
	return c.locks.answer
}

// resume acquires the remaining locks of t's operation, and answers it unless it must wait.
func (c *Controller) resume(t *txnState) {
	switch c.ops.lockOperation(t) {
	case finished:
		c.locks.resolve(t, txnproto.Granted)
	case skipped:
		t.op.Skip = true
		c.locks.resolve(t, txnproto.Granted)
	case blocked:
		c.locks.beginWait(t)
	case notAvailable:
		c.locks.resolve(t, txnproto.Refuse(txnproto.CannotLock))
	case snapshotConflict:
		c.locks.resolve(t, txnproto.Abort(txnproto.WriteConflict))
	default:
		panic("locking: unknown progress")
	}
}

// settle resumes the operations whose lock waits have ended, and checks each waiter with a new blocker
// for a deadlock. It repeats until neither is left.
func (c *Controller) settle() {
	for woken, checked := 0, 0; ; {
		switch {
		case woken < len(c.locks.woken):
			woken++
			c.resume(c.locks.woken[woken-1])
		case checked < len(c.locks.unchecked):
			checked++
			c.deadlocks.run(checked - 1)
		default:
			c.locks.woken, c.locks.unchecked = c.locks.woken[:0], c.locks.unchecked[:0]
			return
		}
	}
}

// Prepare has nothing to validate.
func (c *Controller) Prepare(*txnproto.Txn) txnproto.Answer { return txnproto.Granted }

// Finish undoes the writes of an aborted transaction, and then releases its locks.
func (c *Controller) Finish(tx *txnproto.Txn, outcome txnproto.Outcome) {
	if tx.Slot >= len(c.locks.txns) || c.locks.txns[tx.Slot] == nil || c.locks.txns[tx.Slot].id != tx.ID {
		return
	}
	t := c.locks.txns[tx.Slot]
	c.locks.cancelWait(t)
	t.id = 0 // so that it inherits no gap locks while its writes are undone
	if outcome == txnproto.Committed {
		c.index.commitWrites(t)
	} else {
		c.index.undoWrites(t, 0)
	}
	c.locks.releaseAll(t)
	*t = txnState{locks: t.locks[:0], structs: t.structs[:0], tables: t.tables[:0], undo: t.undo[:0], waiter: waiter{reported: t.reported[:0]}}
	c.settle()
}

// Recover locks the write set of a prepared transaction after a leader change.
func (c *Controller) Recover(tx *txnproto.Txn) {
	t := c.txn(tx)
	for i := range tx.Puts {
		k := tx.Puts[i].Key
		c.table.grant(t, k, modeX, recordOnly)
		c.index.mark(t, undoRecord{key: k, created: !c.index.exists(k), supremum: lockmgr.Supremum})
	}
}

// RollbackTo undoes the writes made since savepoint save. It releases the implicit locks of those
// writes, and keeps all explicit locks.
func (c *Controller) RollbackTo(tx *txnproto.Txn, save int) {
	c.index.undoWrites(c.txn(tx), save)
	c.settle()
}

// Timer runs a purge, or handles a lock wait timeout.
func (c *Controller) Timer(arg uint64) {
	if arg == purgeTimer {
		c.index.purge()
		c.settle()
		return
	}
	t := c.locks.txns[uint32(arg)]
	if t.request == nil || uint32(t.epoch) != uint32(arg>>epochShift) {
		return
	}
	v := txnproto.Refuse(txnproto.LockTimeout)
	if c.config.RollsBack {
		v = txnproto.Abort(txnproto.LockTimeout)
	}
	c.locks.abort(t, v)
	c.settle()
}

// Receive implements txnproto.Messenger.
func (c *Controller) Receive(from txnproto.ShardID, m *txnproto.PeerMessage) {
	c.locks.link.Receive(from, m)
	c.settle()
}

// PeerReset implements txnproto.Messenger. If the central detector was lost, all waits are reported again.
func (c *Controller) PeerReset(s txnproto.ShardID) {
	c.locks.link.PeerReset(s)
	for _, t := range c.locks.txns {
		if s == deadlock.DetectorShard && t != nil && t.request != nil {
			t.reported = t.reported[:0]
			c.locks.unchecked = append(c.locks.unchecked, pendingCheck{txn: t})
		}
	}
	c.settle()
}

// HoldsLocks implements txnproto.LockReporter. It includes the implicit locks of writes.
func (c *Controller) HoldsLocks() bool {
	return slices.ContainsFunc(c.locks.txns, func(t *txnState) bool { return t != nil && len(t.locks)+len(t.undo) > 0 })
}

// Describe implements txnproto.Describer.
func (c *Controller) Describe(n *txnproto.Names) string { return lockstate.Format(n, c.table.locks()) }

// Inspect implements txnproto.Inspector.
func (c *Controller) Inspect(s *txnproto.State) { s.Locks = append(s.Locks, c.table.locks()...) }

// String formats the lock table.
func (c *Controller) String() string { return c.Describe(nil) }
