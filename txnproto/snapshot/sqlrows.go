package snapshot

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/locking"
)

// The lock table locks keys, but PostgreSQL locks row versions. For SQL statements, therefore:
//
//   - a key with no visible row is neither locked nor waited for;
//   - a row that was deleted and reinserted is not the row that the statement found;
//   - a duplicate check waits only for a writer of the conflicting row, and keeps no lock;
//   - a key that was deleted since the snapshot can be inserted again;
//   - FOR KEY SHARE ignores updates, except those made under FOR UPDATE.

// sqlState is the per-transaction state for these rules.
type sqlState struct {
	deleted   []deletedKey
	exclusive []deletedKey   // locked FOR UPDATE
	probe     txnproto.Op    // waits for the writer of a key
	writer    txnproto.TxnID // that the probe waits for
	probing   bool
	save      int // the transaction's savepoint, while probing
}

type deletedKey struct {
	key  txnproto.Key
	save int
}

func (b *txnState) needSQL() *sqlState {
	if b.sql == nil {
		b.sql = &sqlState{}
	}
	return b.sql
}

func (c *controller) rollbackSQL(b *txnState, save int) {
	undone := func(d deletedKey) bool { return d.save >= save }
	b.sql.deleted, b.sql.exclusive = slices.DeleteFunc(b.sql.deleted, undone), slices.DeleteFunc(b.sql.exclusive, undone)
	if b.record != 0 {
		c.conflicts.dropUndone(b.record, b.tx)
	}
}

func (c *controller) commitSQL(b *txnState) {
	updated := slices.DeleteFunc(b.sql.exclusive, func(d deletedKey) bool { return b.tx.Put(d.key) == nil })
	c.deletions.add(b.sql.deleted, b.tx.CommitTS, c.host.OldestTS())
	c.keyChanges.add(updated, b.tx.CommitTS, c.host.OldestTS())
}

func (c *controller) followsSQL(op *txnproto.Op) bool {
	return (op.Strength != txnproto.ForAnyUpdate || op.SQL.Has(txnproto.FromSQL)) && c.kind == postgres
}

// accessSQL runs an operation of a SQL statement that can wait for a lock.
func (c *controller) accessSQL(b *txnState) txnproto.Answer {
	op := b.op
	own := b.tx.Put(op.Key) != nil
	switch {
	case op.SQL.Has(txnproto.AwaitWriter):
		op.Snapshot = 0
		return c.awaitWriter(b, op.Key)
	case op.Kind == txnproto.ReadForUpdate && op.SQL.Has(txnproto.LeftSnapshot):
		return txnproto.Refuse(txnproto.WriteConflict)
	case op.Kind == txnproto.Insert && !own:
		return c.insertSQL(b)
	case op.Kind == txnproto.ReadForUpdate && !own:
		if op.Snapshot = c.snapshot(b); b.kind != readCommitted {
			op.Snapshot = txnproto.Version(b.tx.TS) // even for a constraint check
		}
		_, writer, prepared := c.prepared.within(op.Key, op.Key+1)
		undecided := prepared && (op.Snapshot > txnproto.Version(c.branches[writer].bound))
		if !undecided && !c.presentAt(op.Key, op.Snapshot) {
			return c.read(b)
		}
		if !prepared && op.SQL.Has(txnproto.TableRow) { // the row is read even if its lock is not granted
			if v := c.read(b); !v.IsGranted() {
				return v
			}
			b.hasRead = true
		}
		return c.noteWait(b, c.lock(b))
	}
	return c.lock(b)
}

// readSQL checks a statement's read of [lo, hi), in which nothing is being decided.
func (c *controller) readSQL(b *txnState, lo, hi txnproto.Key) txnproto.Answer {
	op := b.op
	switch {
	case op.SQL.Has(txnproto.MustBeVisible) && b.kind != readCommitted && c.newerThanSnapshot(b):
		return txnproto.Refuse(txnproto.WriteConflict)
	case b.record == 0 || b.hasRead:
		return txnproto.Granted
	case op.SQL.Has(txnproto.NewVersion):
		c.writeIndex(b)
		return c.unlessPivot(b, txnproto.Granted)
	}
	me := &c.conflicts.records[b.record]
	if me.sees = txnproto.Timestamp(op.Snapshot); op.Newest && op.SQL&^txnproto.OmitPurged == txnproto.FromSQL {
		me.sees = c.host.NewestTS() // the statement has found this row among the latest
	}
	c.lockPredicate(b, lo, hi)
	v, scan := txnproto.Granted, op.Kind == txnproto.Scan
	if scan || b.tx.Put(lo) == nil {
		v = c.conflicts.read(b.record, b.tx, lo, hi, scan)
	}
	if v.IsGranted() && !c.hasVersions(lo, hi) { // a doomed transaction notices that only at a row
		return v
	}
	return c.unlessPivot(b, v)
}

// hasVersions reports whether [lo, hi) has a committed row, or one written by a serializable
// transaction.
func (c *controller) hasVersions(lo, hi txnproto.Key) bool {
	if k, _, ok := c.conflicts.writes.sorted.Ceil(lo); ok && k < hi || c.host.Store().Present(lo) {
		return true
	}
	if lo+1 == hi {
		return false
	}
	k, ok := c.host.Store().NextKey(lo)
	return ok && k < hi
}

// presentAt reports whether a snapshot has a row. The cost of the operation covers this test, so it
// avoids At, which is charged separately.
func (c *controller) presentAt(k txnproto.Key, snapshot txnproto.Version) bool {
	type uncharged interface {
		PresentAt(txnproto.Key, txnproto.Version) bool
	}
	if s, ok := c.host.Store().(uncharged); ok {
		return s.PresentAt(k, snapshot)
	}
	return c.host.Store().At(k, snapshot).Exists
}

func (c *controller) newerThanSnapshot(b *txnState) bool {
	return b.tx.Put(b.op.Key) == nil && c.host.Store().Get(b.op.Key).Version > txnproto.Version(b.tx.TS)
}

// writesNewRow reports whether b's operation concerns a row that b inserts or has written. Earlier
// versions of the key are then irrelevant.
func (c *controller) writesNewRow(b *txnState) bool {
	return b.tx.Put(b.op.Key) != nil || b.op.Kind == txnproto.Insert && !c.host.Store().Present(b.op.Key)
}

// keyChanged reports whether a row has been deleted, or updated under FOR UPDATE, since a snapshot.
func (c *controller) keyChanged(k txnproto.Key, snapshot txnproto.Version) bool {
	return c.deletions.since(k, snapshot) || c.keyChanges.since(k, snapshot)
}

// keepsVersion reports whether a lock at read committed returns the row of the statement's snapshot.
func (c *controller) keepsVersion(op *txnproto.Op) bool {
	return op.SQL.Has(txnproto.FromSQL) && op.Strength == txnproto.ForKeyShare && !c.keyChanged(op.Key, op.Snapshot)
}

func (c *controller) insertSQL(b *txnState) txnproto.Answer {
	op, store := b.op, c.host.Store()
	if b.record != 0 && op.SQL.Has(txnproto.TableRow) { // the row enters the heap before its index
		c.writeHeap(b)
		c.conflicts.records[b.record].wrote = true
		if v := c.unlessPivot(b, txnproto.Granted); !v.IsGranted() {
			return v
		}
	}
	if v := c.awaitWriter(b, op.Key); !v.IsGranted() {
		return v
	}
	if !op.Try || !store.Present(op.Key) {
		return c.lock(b)
	}
	if op.SQL.Has(txnproto.IndexEntry) {
		if v := c.awaitWriter(b, txnproto.Key(store.Get(op.Key).Value)); !v.IsGranted() {
			return v
		}
	}
	if op.SQL.Has(txnproto.FromSQL) {
		return c.refuseDuplicate(b)
	}
	if v := c.checkDuplicate(b); !v.IsGranted() {
		return v
	}
	return c.change(b) // the host finds the duplicate
}

func (c *controller) refuseDuplicate(b *txnState) txnproto.Answer {
	if v := c.checkDuplicate(b); !v.IsGranted() {
		return v
	}
	return txnproto.Refuse(txnproto.Constraint)
}

// checkDuplicate reports a serialization failure in preference to a unique violation, if the insert
// would have made b a pivot (PostgreSQL 17 manual, sec. 13.2.3).
func (c *controller) checkDuplicate(b *txnState) txnproto.Answer {
	if b.record == 0 || b.op.Strength != txnproto.ForUpdate {
		return txnproto.Granted
	}
	if b.op.SQL.Has(txnproto.FromSQL) {
		c.writeIndex(b)
	} else {
		c.conflicts.overwrite(b.record, b.op.Key, 0)
	}
	return c.unlessPivot(b, txnproto.Granted)
}

// trackIdentity records a delete or an exclusive lock. It unlocks a row that has been deleted since
// the statement's snapshot, and skips any that replaces it. REQUIRES: b has its lock.
func (c *controller) trackIdentity(b *txnState) {
	op, s := b.op, b.needSQL()
	switch {
	case op.Kind == txnproto.Insert:
		c.conflicts.predicates.index.inserted(op.Key)
		c.conflicts.predicates.heap.inserted(op.Key)
	case op.Kind == txnproto.Delete && !c.overtaken(b):
		s.deleted = append(s.deleted, deletedKey{op.Key, b.tx.Save})
	case op.Kind == txnproto.ReadForUpdate && b.tx.Put(op.Key) == nil:
		present := c.host.Store().Present(op.Key)
		op.Skip = b.kind == readCommitted && present && c.deletions.since(op.Key, op.Snapshot)
		if op.Skip || !present && b.kind == readCommitted {
			locking.Unlock(c.locks.control, b.tx, op.Key)
		} else if op.Strength == txnproto.ForUpdate {
			s.exclusive = append(s.exclusive, deletedKey{op.Key, b.tx.Save})
		}
	}
}

// deletions remembers committed deletes while an older snapshot may exist. The store cannot tell:
// a delete and an insert by one transaction leave a single version.
type deletions struct {
	latest map[txnproto.Key]txnproto.Timestamp
	queue  []deletion // for pruning, the oldest first
}

type deletion struct {
	key    txnproto.Key
	commit txnproto.Timestamp
}

func (d *deletions) since(k txnproto.Key, snapshot txnproto.Version) bool {
	return txnproto.Version(d.latest[k]) > snapshot
}

func (d *deletions) add(keys []deletedKey, commit, oldest txnproto.Timestamp) {
	for ; len(d.queue) > 0 && d.queue[0].commit < oldest; d.queue = d.queue[1:] {
		if first := d.queue[0]; d.latest[first.key] == first.commit {
			delete(d.latest, first.key)
		}
	}
	if d.latest == nil {
		d.latest = map[txnproto.Key]txnproto.Timestamp{}
	}
	for _, k := range keys {
		d.latest[k.key] = commit
		d.queue = append(d.queue, deletion{k.key, commit})
	}
}
