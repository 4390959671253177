package postgres

import (
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking"
	"interleave/txnproto/internal/builtin/snapshot/mvcc"
)

type controller struct {
	mvcc.Engine
	txns         txnTable
	rows         rowVersions
	waits        writerWaits
	serializable serializable
}

// fromSQL reports whether op belongs to a SQL statement, as opposed to a workload or schedule.
func fromSQL(op *txnproto.Op) bool { return op.SQL.Has(txnproto.FromSQL) }

// locksVersions reports whether op locks a row version, as PostgreSQL does, instead of a key; see
// rowVersions.
func locksVersions(op *txnproto.Op) bool { return fromSQL(op) || op.Strength != txnproto.ForAnyUpdate }

func (c *controller) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	plainRead := op.Named == txnproto.NotNamed && mvcc.IsRead(op) && !op.SQL.Has(txnproto.AwaitWriter)
	state := c.txns.of(tx)
	state.mustVote = state.mustVote || !plainRead || c.txns.serializable(tx)
	tx.ReadsFinal = !state.mustVote
	if op.Named != txnproto.NotNamed {
		return c.lockNamed(tx, op)
	}
	if c.txns.serializable(tx) {
		if !c.Fence.Admits(tx) {
			return txnproto.Abort(txnproto.LeaderChange)
		}
		c.serializable.track(tx, op)
	}
	b := c.Start(tx, op)
	c.txns.of(tx).hasRead = false
	if plainRead {
		return c.Read(b, c.snapshot(b))
	}
	v := c.accessLocking(b)
	c.WakeWaiters()
	return v
}

// lockNamed takes a table or advisory lock. It reads no row and needs no snapshot, so SSI does not
// track the transaction yet.
func (c *controller) lockNamed(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	c.Start(tx, op)
	op.Skip = true
	v := c.Locks.Manager.Access(tx, op)
	c.WakeWaiters()
	return v
}

// snapshot returns the snapshot of b's operation.
func (c *controller) snapshot(b *mvcc.Branch) txnproto.Version {
	switch op := b.Op; {
	case !op.Newest && !c.txns.readCommitted(b.Tx):
		return txnproto.Version(b.Tx.TS)
	case !op.Newest && op.Snapshot != 0: // the statement already has a snapshot
		return op.Snapshot
	default:
		return c.Latest()
	}
}

// OnRead waits for prepared writers, and applies SSI to a serializable read.
func (c *controller) OnRead(b *mvcc.Branch) txnproto.Answer {
	op, serializable := b.Op, c.txns.serializable(b.Tx)
	if serializable && !fromSQL(op) {
		return c.serializable.SSI.Read(b)
	}
	horizon := op.Snapshot
	if serializable {
		horizon = mvcc.AnyVersion
	}
	switch v := c.AwaitPreparedWriters(b, horizon); {
	case !v.IsGranted() || !fromSQL(op):
		return v
	case op.SQL.Has(txnproto.MustBeVisible) && !c.txns.readCommitted(b.Tx) && c.rows.newerThanSnapshot(b):
		return txnproto.Refuse(txnproto.WriteConflict)
	case serializable && !c.txns.of(b.Tx).hasRead:
		return c.serializable.read(b)
	default:
		return txnproto.Granted
	}
}

// accessLocking runs an operation that can wait in the lock table.
func (c *controller) accessLocking(b *mvcc.Branch) txnproto.Answer {
	switch op := b.Op; {
	case !locksVersions(op):
		return c.lock(b)
	case op.SQL.Has(txnproto.AwaitWriter):
		op.Snapshot = 0
		return c.waits.awaitWriter(b, op.Key)
	case op.Kind == txnproto.ReadForUpdate && op.SQL.Has(txnproto.LeftSnapshot): // the row has been deleted
		return txnproto.Refuse(txnproto.WriteConflict)
	case op.Kind == txnproto.Insert && b.Tx.Put(op.Key) == nil:
		return c.insert(b)
	case op.Kind == txnproto.ReadForUpdate && b.Tx.Put(op.Key) == nil:
		return c.lockVisibleRow(b)
	default:
		return c.lock(b)
	}
}

// lockVisibleRow runs a locking read. If the snapshot has no row with the key, it runs as a plain read
// and takes no row lock.
func (c *controller) lockVisibleRow(b *mvcc.Branch) txnproto.Answer {
	op := b.Op
	if op.Snapshot = c.snapshot(b); !c.txns.readCommitted(b.Tx) {
		op.Snapshot = txnproto.Version(b.Tx.TS) // even a constraint check locks the version in the transaction's snapshot
	}
	_, writer, prepared := c.Prepared.First(op.Key, op.Key+1)
	mayAppear := prepared && op.Snapshot > txnproto.Version(c.Branches[writer].PrepareTS)
	if !mayAppear && !presentAt(c.Host.Store(), op.Key, op.Snapshot) {
		return c.OnRead(b)
	}
	if !prepared && op.SQL.Has(txnproto.TableRow) {
		// The read is recorded first, because it counts for SSI even if the lock is not granted.
		if v := c.OnRead(b); !v.IsGranted() {
			return v
		}
		c.txns.of(b.Tx).hasRead = true
	}
	return c.waits.listIfWaiting(b, c.lock(b))
}

// lock requests the row lock, unless the row has already been updated concurrently.
func (c *controller) lock(b *mvcc.Branch) txnproto.Answer {
	if c.rows.updatedConcurrently(b) {
		return c.refuseConcurrentUpdate(b)
	}
	return c.Acquire(b)
}

// refuseConcurrentUpdate fails an operation whose row a concurrent transaction has changed. The error
// is a serialization failure, except that a plain INSERT of an existing key gets a unique violation.
// INSERT … ON CONFLICT, which has the strength ForShare, gets the serialization failure, because it
// must not act on a row that it cannot see.
func (c *controller) refuseConcurrentUpdate(b *mvcc.Branch) txnproto.Answer {
	if op := b.Op; op.Kind == txnproto.Insert && op.Strength != txnproto.ForShare && c.Host.Store().Present(op.Key) {
		return c.refuseDuplicate(b)
	}
	return txnproto.Refuse(txnproto.WriteConflict)
}

// OnLock decides a write or locking read by the rules of its isolation level.
func (c *controller) OnLock(b *mvcc.Branch) txnproto.Answer {
	op := b.Op
	if fromSQL(op) && c.FindsDuplicate(b) { // another transaction inserted the key while this one waited
		locking.Unlock(c.Locks.Manager, b.Tx, op.Key)
		return c.refuseDuplicate(b)
	}
	if locksVersions(op) {
		if op.Kind == txnproto.Insert {
			c.serializable.predicates.noteInsert(op.Key)
		}
		c.rows.noteLock(b)
	}
	if !c.txns.readCommitted(b.Tx) {
		return c.firstUpdaterWins(b)
	}
	if c.rows.keepsSnapshotVersion(op) {
		return c.OnRead(b)
	}
	op.Snapshot = 0 // the latest version, which the lock keeps from changing
	return txnproto.Granted
}

// firstUpdaterWins continues a write or locking read that holds its lock, at repeatable read and
// serializable. It fails if a concurrent transaction has updated the row.
func (c *controller) firstUpdaterWins(b *mvcc.Branch) txnproto.Answer {
	if c.rows.updatedConcurrently(b) {
		return c.refuseConcurrentUpdate(b)
	}
	op := b.Op
	op.Snapshot = txnproto.Version(b.Tx.TS)
	if op.Kind == txnproto.Insert && fromSQL(op) && c.rows.newerThanSnapshot(b) { // the key was deleted concurrently
		if op.Try && !op.SQL.Has(txnproto.LeftSnapshot) && presentAt(c.Host.Store(), op.Key, op.Snapshot) {
			return txnproto.Granted // the host returns the snapshot's row as a duplicate
		}
		op.Snapshot, op.SQL = 0, op.SQL|txnproto.LeftSnapshot
	}
	switch {
	case op.Strength == txnproto.ForKeyShare: // the row may have a prepared writer, which FOR KEY SHARE does not block
		return c.OnRead(b)
	case !c.txns.serializable(b.Tx):
		return txnproto.Granted
	case !op.Kind.Writes() || c.FindsDuplicate(b):
		return c.OnRead(b)
	default:
		return c.serializable.write(b)
	}
}

// OnWake continues after a lock wait. Besides row locks, it handles table and advisory locks, and waits
// for another transaction's write.
func (c *controller) OnWake(b *mvcc.Branch, v txnproto.Answer) txnproto.Answer {
	switch {
	case c.waits.probing(b.Tx):
		if c.waits.endProbe(b.Tx, v); v.IsGranted() {
			return c.accessLocking(b)
		}
		return v
	case !b.Preparing && b.Op.Named != txnproto.NotNamed:
		return v
	default:
		return c.Engine.OnWake(b, v)
	}
}

func (c *controller) OnPrepare(b *mvcc.Branch) txnproto.Answer {
	if !c.txns.serializable(b.Tx) {
		return c.Engine.OnPrepare(b)
	}
	if v := c.serializable.SSI.AwaitTurn(b); !v.IsGranted() {
		return v
	}
	c.Engine.OnPrepare(b)
	c.serializable.SSI.Vote(b)
	return txnproto.Granted
}

func (c *controller) Finish(tx *txnproto.Txn, o txnproto.Outcome) {
	c.serializable.SSI.Finish(tx, o)
	if o == txnproto.Committed {
		c.rows.commit(tx)
	}
	*c.txns.of(tx) = txnState{}
	if c.EndBranch(tx) {
		c.waits.release(tx, true)
		c.ReleaseLocks(tx, o)
	}
}

// KeepsVersionsInHeap tells the host that an update leaves a dead row, as a delete does.
func (c *controller) KeepsVersionsInHeap() {}

func (c *controller) RollbackTo(tx *txnproto.Txn, save int) {
	if c.txns.of(tx).sql != nil {
		c.rows.rollbackTo(tx, save)
		c.serializable.SSI.DropUndoneWrites(tx)
	}
	c.waits.release(tx, false)
	c.Engine.RollbackTo(tx, save)
}

func (c *controller) Describe(n *txnproto.Names) string {
	return c.Engine.Describe(n) + c.serializable.SSI.Describe(n)
}
