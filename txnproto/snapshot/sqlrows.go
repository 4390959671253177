package snapshot

import (
	"slices"

	"interleave/txnproto"
)

// The lock table locks keys, but PostgreSQL locks row versions. For SQL statements, therefore:
//
//   - a key with no visible row is neither locked nor waited for;
//   - a row that was deleted and reinserted is not the row that the statement found;
//   - a duplicate check waits only for a writer of the key, and keeps no lock.

// sqlState is the per-transaction state for these rules.
type sqlState struct {
	deleted []deletedKey
	probe   txnproto.Op // waits for the writer of a key
	probing bool
	save    int // the transaction's savepoint, while probing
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

func (s *sqlState) rollbackTo(save int) {
	s.deleted = slices.DeleteFunc(s.deleted, func(d deletedKey) bool { return d.save >= save })
}

func (c *controller) followsSQL(op *txnproto.Op) bool {
	return op.Strength != txnproto.ForAnyUpdate && c.kind == postgres
}

// accessSQL runs a locking operation of a SQL statement.
func (c *controller) accessSQL(b *txnState) txnproto.Answer {
	op := b.op
	switch {
	case b.tx.Put(op.Key) != nil:
	case op.Kind == txnproto.Insert:
		return c.insertSQL(b)
	case op.Kind == txnproto.ReadForUpdate:
		if op.Snapshot = c.snapshot(b); b.kind != readCommitted {
			op.Snapshot = txnproto.Version(b.tx.TS) // even for a constraint check
		}
		_, writer, prepared := c.prepared.within(op.Key, op.Key+1)
		undecided := prepared && (op.Snapshot > txnproto.Version(c.branches[writer].bound))
		if !undecided && !c.visible(op) {
			return c.read(b)
		}
	}
	return c.lock(b)
}

// visible reports whether op's snapshot has its row. The cost of the operation covers this test, so
// it avoids At, which is charged separately.
func (c *controller) visible(op *txnproto.Op) bool {
	type uncharged interface {
		PresentAt(txnproto.Key, txnproto.Version) bool
	}
	if s, ok := c.host.Store().(uncharged); ok {
		return s.PresentAt(op.Key, op.Snapshot)
	}
	return c.host.Store().At(op.Key, op.Snapshot).Exists
}

func (c *controller) insertSQL(b *txnState) txnproto.Answer {
	if c.hasWriter(b.op.Key) {
		if v := b.startProbe(c.locks); !v.IsGranted() {
			return v
		}
	}
	if !b.op.Try || !c.host.Store().Present(b.op.Key) {
		return c.lock(b)
	}
	if v := c.checkDuplicate(b); !v.IsGranted() {
		return v
	}
	return c.change(b) // the host finds the duplicate
}

func (c *controller) hasWriter(k txnproto.Key) bool {
	for i := range c.branches {
		if tx := c.branches[i].tx; tx != nil && tx.Put(k) != nil {
			return true
		}
	}
	return false
}

// probeSavepoint is above all real savepoints, so rolling back to it releases only the probe.
const probeSavepoint = 1<<31 - 1

// startProbe requests an instant-duration share lock, which takes part in deadlock detection.
func (b *txnState) startProbe(l *rowLocks) txnproto.Answer {
	s := b.needSQL()
	s.probe = *b.op
	s.probe.Kind, s.probe.Strength = txnproto.ReadForUpdate, txnproto.ForShare
	s.probing, s.save, b.tx.Save = true, b.tx.Save, probeSavepoint
	v := l.control.Access(b.tx, &s.probe)
	if !v.IsWaiting() {
		b.endProbe(l, v)
	}
	return v
}

func (b *txnState) endProbe(l *rowLocks, v txnproto.Answer) {
	b.sql.probing, b.tx.Save = false, b.sql.save
	if _, aborted := v.Aborted(); !aborted {
		l.control.(txnproto.Savepointer).RollbackTo(b.tx, probeSavepoint)
	}
}

// checkDuplicate reports a serialization failure in preference to a unique violation, if the insert
// would have made b a pivot (PostgreSQL 17 manual, sec. 13.2.3).
func (c *controller) checkDuplicate(b *txnState) txnproto.Answer {
	if b.record == 0 || b.op.Strength != txnproto.ForUpdate {
		return txnproto.Granted
	}
	c.conflicts.overwrite(b.record, b.op.Key, 0)
	return c.unlessPivot(b, txnproto.Granted)
}

// trackIdentity records a delete, or skips a row that replaces the one in the statement's snapshot.
// REQUIRES: b has its lock.
func (c *controller) trackIdentity(b *txnState) {
	switch op := b.op; {
	case op.Kind == txnproto.Delete && !c.overtaken(b):
		s := b.needSQL()
		s.deleted = append(s.deleted, deletedKey{op.Key, b.tx.Save})
	case op.Kind == txnproto.ReadForUpdate && b.kind == readCommitted:
		op.Skip = c.deletions.since(op.Key, op.Snapshot) && c.host.Store().Present(op.Key) && b.tx.Put(op.Key) == nil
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
