// Package innodb registers the protocol innodb, a model of the storage engine of MySQL and MariaDB
// (MySQL 8.4 manual, ch. 17.7). Each transaction runs at the isolation level that it requests:
//
//   - repeatable read, the default: a consistent (non-locking) read sees the snapshot of the
//     transaction's first such read, its read view. Locking reads and writes see the latest committed
//     rows, and take next-key locks, which also block inserts into the gaps before those rows.
//   - read committed: each statement has its own read view, and gaps are not locked.
//   - read uncommitted: as read committed, but plain reads see uncommitted writes.
//   - serializable: plain reads take shared next-key locks.
//
// The rules for locks and deadlocks are those of locking.NextKeys. A wait longer than
// innodb_lock_wait_timeout fails the statement (error 1205), and the transaction may continue.
//
// With innodb_snapshot_isolation, locking a row that has changed since the read view aborts the
// transaction (error 1020). That applies at repeatable read, at serializable, where the first statement
// creates the view, and at read committed after a subquery has read without locks. MariaDB has it, by
// default since 11.6.2. MySQL does not, and can lose updates.
//
// InnoDB has no shards. With several, a transaction uses the snapshot of its first statement on all.
package innodb

import (
	"interleave/txnproto"
	"interleave/txnproto/indexop"
	"interleave/txnproto/internal/builtin/snapshot/mvcc"
)

type controller struct {
	mvcc.Engine
	defaultLevel   txnproto.Level
	checksSnapshot bool // innodb_snapshot_isolation
	views          readViews
}

func (c *controller) level(tx *txnproto.Txn) txnproto.Level {
	if tx.Level == txnproto.DefaultLevel {
		return c.defaultLevel
	}
	return tx.Level
}

func (c *controller) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	if op.Kind.Writes() && !c.Fence.Admits(tx) { // a leader change may have lost a shared lock on the row
		return txnproto.Abort(txnproto.LeaderChange)
	}
	b, level := c.Start(tx, op), c.level(tx)
	c.views.start(tx)
	locking, state := locks(b, level), c.views.of(tx)
	state.locked = state.locked || locking
	tx.ReadsFinal = !state.locked
	if !locking {
		if level == txnproto.ReadUncommitted && !op.Newest {
			op.SQL |= txnproto.Dirty
		}
		return c.Read(b, c.views.snapshot(b, level))
	}
	if c.checksSnapshot && level == txnproto.Serializable {
		c.views.snapshot(b, level) // create the read view before any lock wait
	}
	return c.Lock(b)
}

// planned reports whether op comes from the SQL layer, which has chosen its index and its lock.
func planned(op *txnproto.Op) bool { return op.Index.Table != 0 }

// locks reports whether b's operation takes locks.
func locks(b *mvcc.Branch, level txnproto.Level) bool {
	switch op := b.Op; {
	case !mvcc.IsRead(op) || planned(op):
		return true
	case op.Newest:
		return false
	case level == txnproto.Serializable:
		return !b.Tx.ReadOnly
	default:
		return level == txnproto.RepeatableRead && op.Strength != txnproto.ForAnyUpdate
	}
}

// OnLock lets a write or locking read see the latest committed version.
func (c *controller) OnLock(b *mvcc.Branch) txnproto.Answer {
	op, level := b.Op, c.level(b.Tx)
	if planned(op) { // the lock manager has already checked each record against the read view
		op.Snapshot = 0
		if level == txnproto.Serializable { // all its reads take locks, so seeing a newer version is no anomaly
			op.SQL &^= txnproto.LeftSnapshot
		}
		if op.Index.Purpose == indexop.Restart && c.Host.Shards() == 1 {
			c.views.of(b.Tx).transaction = 0
		}
		return txnproto.Granted
	}
	checked := c.checksSnapshot && level >= txnproto.RepeatableRead
	view := c.views.of(b.Tx).transaction
	if checked && view != 0 && c.changedSince(op, view) {
		return txnproto.Abort(txnproto.WriteConflict)
	}
	op.Snapshot = 0
	if checked && level == txnproto.RepeatableRead && op.Kind == txnproto.Scan && !op.Newest {
		// The scan reads at the read view, so it still returns a row that has been deleted since. The
		// transaction aborts if it then locks that row by its key.
		op.Snapshot = view
	}
	return txnproto.Granted
}

// changedSince reports whether op's row has a committed version that is newer than the read view. For a
// scan, it checks every row that now exists in the range.
func (c *controller) changedSince(op *txnproto.Op, view txnproto.Version) bool {
	store := c.Host.Store()
	if op.Kind != txnproto.Scan {
		return store.Get(op.Key).Version > view
	}
	if op.Newest {
		return false
	}
	for k, ok := store.NextKey(op.Key); ok && k < op.End; k, ok = store.NextKey(k + 1) {
		if store.Get(k).Version > view {
			return true
		}
	}
	return false
}

// changedSinceView reports whether row k has a committed version that is newer than tx's read view. The
// lock manager calls it to enforce innodb_snapshot_isolation.
func (c *controller) changedSinceView(tx *txnproto.Txn, k txnproto.Key) bool {
	view := c.views.of(tx).transaction
	if c.level(tx) <= txnproto.ReadCommitted {
		view = c.views.statementView(&c.Branches[tx.Slot])
	}
	return view != 0 && c.Host.Store().Get(k).Version > view
}

// PurgeHorizon tells the host which deleted records a search no longer passes. Only read views hold back purge.
func (c *controller) PurgeHorizon() txnproto.Version { return txnproto.Version(c.views.oldest()) }

func (c *controller) Finish(tx *txnproto.Txn, o txnproto.Outcome) {
	*c.views.of(tx) = txnViews{} // close the read views first, so that they do not hold back purge
	c.Engine.Finish(tx, o)
}
