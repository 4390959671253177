package postgres

import (
	"time"

	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/deadlock"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

// Config holds the server's settings for lock waits.
type Config struct {
	DeadlockTimeout time.Duration // lock wait time before a deadlock check
	LockTimeout     time.Duration // lock wait time before the statement fails; 0: no limit
	// WakeupTime is the median time in which a waiter moves to the new version of an updated row. If it is 0, or the host
	// has no random stream, waiters keep their order.
	WakeupTime time.Duration
}

// Controller is the lock manager of one shard.
type Controller struct {
	locks   *lockmgr.Manager
	nextKey lockmgr.NextKeyLocking
	named   namedLocks
	waits   *rowWaits
	global  *deadlock.Centralized
}

// New returns the controller of h's shard.
func New(h txnproto.Host, config Config) *Controller {
	m := lockmgr.New(h)
	c := &Controller{
		locks: m, nextKey: lockmgr.NextKeyLocking{Locks: m}, named: namedLocks{locks: m},
		global: deadlock.NewCentralized(m, deadlock.Youngest),
	}
	c.waits = &rowWaits{table: &m.Table, global: c.global}
	c.waits.timers = &timers{config: config, locks: m, waits: c.waits, minQueue: minCohortQueue}
	p := &policy{timers: c.waits.timers, locks: m, waits: c.waits, global: c.global}
	c.waits.races = newRaces(h, c.waits, config.WakeupTime)
	m.LockOperation, m.Policy, m.OnQueueScan = c.lockOperation, p, c.waits.advance
	m.StatementErrors = []txnproto.AbortReason{txnproto.CannotLock, txnproto.LockTimeout, txnproto.Deadlock}
	m.Table.Barging, m.Release.KeepGaps = true, true
	return c
}

// rowModes encodes the row-level modes as textbook modes with the same conflicts.
var rowModes = [...]lockmgr.Mode{
	txnproto.ForKeyShare:    lockmgr.IS,  // conflicts only with FOR UPDATE
	txnproto.ForShare:       lockmgr.S,   // also with FOR NO KEY UPDATE
	txnproto.ForNoKeyUpdate: lockmgr.SIX, // with all but FOR KEY SHARE
	txnproto.ForUpdate:      lockmgr.X,   // with all
	txnproto.ForAnyUpdate:   lockmgr.X,
}

// txn returns the state of tx, and creates it if necessary.
func (c *Controller) txn(tx *txnproto.Txn) *lockmgr.Txn {
	if t := c.locks.Lookup(tx); t != nil {
		return t
	}
	c.waits.begin(tx)
	c.named.begin(tx)
	return c.locks.Txn(tx)
}

// Access locks what op accesses.
func (c *Controller) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	return c.locks.Run(c.txn(tx), op)
}

func (c *Controller) lockOperation(t *lockmgr.Txn) bool {
	op := t.Op
	c.waits.assignXID(t)
	if op.Named != txnproto.NotNamed {
		return c.named.lock(t)
	}
	if op.SQL.Has(txnproto.Candidate) && c.locks.Keys.FindsRow(op) {
		op.Newest = true // LIMIT … SKIP LOCKED searches the latest versions without locks
		return true
	}
	switch op.Kind {
	case txnproto.Read, txnproto.LockShared:
		return c.lockRow(t, txnproto.ForShare)
	case txnproto.ReadForUpdate:
		return c.lockRow(t, op.Strength)
	case txnproto.LockExclusive:
		return c.lockRow(t, txnproto.ForUpdate)
	case txnproto.Write, txnproto.Modify, txnproto.Insert, txnproto.Delete:
		strength := txnproto.ForUpdate
		if (op.Kind == txnproto.Write || op.Kind == txnproto.Modify) && c.locks.Keys.Present(op.Key) {
			strength = txnproto.ForNoKeyUpdate // an update never changes its row's key here
		}
		return c.lockRow(t, strength) && (op.Skip || c.nextKey.LockGapForWrite(t))
	case txnproto.Scan:
		if op.Strength == txnproto.ForAnyUpdate {
			return c.nextKey.LockRange(t, lockmgr.S, nil)
		}
		return c.nextKey.LockRange(t, rowModes[op.Strength], nil)
	default:
		panic("locking: not an operation for a controller: " + op.Kind.String())
	}
}

func (c *Controller) lockRow(t *lockmgr.Txn, s txnproto.Strength) bool {
	return c.locks.Lock(t, t.Op.Key, lockmgr.Lock{Row: rowModes[s]})
}

// Prepare has nothing to validate.
func (c *Controller) Prepare(*txnproto.Txn) txnproto.Answer { return txnproto.Granted }

// Finish releases tx's locks.
func (c *Controller) Finish(tx *txnproto.Txn, outcome txnproto.Outcome) {
	t := c.locks.Lookup(tx)
	if t == nil {
		return
	}
	c.locks.CancelWait(t)
	if c.waits.races != nil {
		c.waits.races.handOver(t, outcome)
	}
	if outcome == txnproto.Committed {
		c.waits.followUpdates(t, tx)
	}
	c.locks.Release.All(t)
	c.locks.End(t)
}

// RollbackTo releases the locks that tx has acquired since the savepoint.
func (c *Controller) RollbackTo(tx *txnproto.Txn, savepoint int) {
	t := c.txn(tx)
	c.named.rollbackTo(t, savepoint)
	c.locks.Release.ToSavepoint(t, savepoint)
	c.locks.Settle()
}

// Recover locks the write set of a prepared transaction after a leader change.
func (c *Controller) Recover(tx *txnproto.Txn) { c.nextKey.RecoverWrites(c.txn(tx), lockmgr.X) }

// Waits reports whether tx is waiting for a lock.
func (c *Controller) Waits(tx *txnproto.Txn) bool { return c.txn(tx).Waiting() }

// Withdraw cancels tx's lock wait without answering its operation. The waiters that this unblocks
// resume in the next Finish or RollbackTo.
func (c *Controller) Withdraw(tx *txnproto.Txn) { c.locks.CancelWait(c.txn(tx)) }

// Unlock releases tx's lock on row k.
func (c *Controller) Unlock(tx *txnproto.Txn, k txnproto.Key) {
	c.locks.Release.Downgrade(c.txn(tx), k, lockmgr.Lock{})
	c.locks.Settle()
}

// Timer implements txnproto.Timed.
func (c *Controller) Timer(arg uint64) { c.waits.timers.expire(arg) }

// Receive implements txnproto.Messenger.
func (c *Controller) Receive(from txnproto.ShardID, m *txnproto.PeerMessage) {
	c.global.Receive(from, m)
	c.locks.Settle()
}

// PeerReset implements txnproto.Messenger.
func (c *Controller) PeerReset(s txnproto.ShardID) {
	c.global.PeerReset(s)
	c.locks.Settle()
}

// HoldsLocks implements txnproto.LockReporter.
func (c *Controller) HoldsLocks() bool { return c.locks.Table.Len() > 0 }

// Describe implements txnproto.Describer.
func (c *Controller) Describe(n *txnproto.Names) string { return c.locks.Table.Describe(n) }

// String formats the lock table.
func (c *Controller) String() string { return c.Describe(nil) }

// Inspect implements txnproto.Inspector.
func (c *Controller) Inspect(s *txnproto.State) { s.Locks = append(s.Locks, c.locks.Table.Locks()...) }
