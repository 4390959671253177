package postgres

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking"
	"interleave/txnproto/internal/builtin/snapshot/mvcc"
)

// rowVersions tracks row identity. The lock table locks keys, but PostgreSQL locks row versions, so:
//
//   - a key with no visible row is neither locked nor waited for;
//   - a row that was deleted and reinserted is not the row that the statement found;
//   - a key that was deleted since the snapshot can be inserted again;
//   - FOR KEY SHARE ignores updates, except those made under FOR UPDATE.
type rowVersions struct {
	engine     *mvcc.Engine
	txns       *txnTable
	deletes    recentChanges
	keyUpdates recentChanges // updates under FOR UPDATE
}

// updatedConcurrently reports whether b's operation must fail under first-updater-wins.
func (r *rowVersions) updatedConcurrently(b *mvcc.Branch) bool {
	if r.txns.readCommitted(b.Tx) {
		return false
	}
	op, store, snapshot := b.Op, r.engine.Host.Store(), txnproto.Version(b.Tx.TS)
	switch {
	case op.Strength == txnproto.ForKeyShare && store.Present(op.Key):
		return r.keyChanged(op.Key, snapshot)
	case fromSQL(op) && (b.Tx.Put(op.Key) != nil || op.Kind == txnproto.Insert && !store.Present(op.Key)):
		return false // the row is b's own, so earlier versions of the key do not matter
	default:
		return store.Get(op.Key).Version > snapshot
	}
}

// newerThanSnapshot reports whether another transaction has changed the key of b's operation since
// b's snapshot, and b has not written it.
func (r *rowVersions) newerThanSnapshot(b *mvcc.Branch) bool {
	return b.Tx.Put(b.Op.Key) == nil && r.engine.Host.Store().Get(b.Op.Key).Version > txnproto.Version(b.Tx.TS)
}

// keyChanged reports whether a row has been deleted, or updated under FOR UPDATE, since a snapshot.
func (r *rowVersions) keyChanged(k txnproto.Key, snapshot txnproto.Version) bool {
	return r.deletes.since(k, snapshot) || r.keyUpdates.since(k, snapshot)
}

// keepsSnapshotVersion reports whether a locking read at read committed returns the version in the
// statement's snapshot instead of the latest one.
func (r *rowVersions) keepsSnapshotVersion(op *txnproto.Op) bool {
	return fromSQL(op) && op.Strength == txnproto.ForKeyShare && !r.keyChanged(op.Key, op.Snapshot)
}

// noteLock is called when b's operation has acquired its row lock. It records a delete or a FOR UPDATE
// lock. At read committed, if the row has been deleted since the statement's snapshot, it releases the
// lock again, and the statement skips any new row with the same key.
func (r *rowVersions) noteLock(b *mvcc.Branch) {
	op, s := b.Op, r.txns.sql(b.Tx)
	switch {
	case op.Kind == txnproto.Delete && !r.updatedConcurrently(b):
		s.deleted = append(s.deleted, savedKey{op.Key, b.Tx.Save})
	case op.Kind == txnproto.ReadForUpdate && b.Tx.Put(op.Key) == nil:
		present, readCommitted := r.engine.Host.Store().Present(op.Key), r.txns.readCommitted(b.Tx)
		op.Skip = readCommitted && present && r.deletes.since(op.Key, op.Snapshot)
		if op.Skip || readCommitted && !present {
			locking.Unlock(r.engine.Locks.Manager, b.Tx, op.Key)
		} else if op.Strength == txnproto.ForUpdate {
			s.forUpdate = append(s.forUpdate, savedKey{op.Key, b.Tx.Save})
		}
	}
}

func (r *rowVersions) rollbackTo(tx *txnproto.Txn, save int) {
	s := r.txns.sql(tx)
	undone := func(k savedKey) bool { return k.save >= save }
	s.deleted, s.forUpdate = slices.DeleteFunc(s.deleted, undone), slices.DeleteFunc(s.forUpdate, undone)
}

func (r *rowVersions) commit(tx *txnproto.Txn) {
	s := r.txns.of(tx).sql
	if s == nil {
		return
	}
	updated := slices.DeleteFunc(s.forUpdate, func(k savedKey) bool { return tx.Put(k.key) == nil })
	oldest := r.engine.Host.OldestTS()
	r.deletes.add(s.deleted, tx.CommitTS, oldest)
	r.keyUpdates.add(updated, tx.CommitTS, oldest)
}

// presentAt reports whether row k exists in the snapshot. It avoids Store.At where possible, because
// the simulator charges for that call, and the cost of the operation already includes this test.
func presentAt(store txnproto.Store, k txnproto.Key, snapshot txnproto.Version) bool {
	type uncharged interface {
		PresentAt(txnproto.Key, txnproto.Version) bool
	}
	if s, ok := store.(uncharged); ok {
		return s.PresentAt(k, snapshot)
	}
	return store.At(k, snapshot).Exists
}

// recentChanges records when each row was last deleted, or last updated under FOR UPDATE, for as long
// as an older snapshot may exist. The store's versions do not show that: a delete and an insert by one
// transaction leave a single version, like an update.
type recentChanges struct {
	latest map[txnproto.Key]txnproto.Timestamp
	queue  []change // for pruning, the oldest first
}

type change struct {
	key    txnproto.Key
	commit txnproto.Timestamp
}

func (c *recentChanges) since(k txnproto.Key, snapshot txnproto.Version) bool {
	return txnproto.Version(c.latest[k]) > snapshot
}

// add records the changes of one commit, and forgets those before oldest.
func (c *recentChanges) add(keys []savedKey, commit, oldest txnproto.Timestamp) {
	for ; len(c.queue) > 0 && c.queue[0].commit < oldest; c.queue = c.queue[1:] {
		if first := c.queue[0]; c.latest[first.key] == first.commit {
			delete(c.latest, first.key)
		}
	}
	if c.latest == nil {
		c.latest = map[txnproto.Key]txnproto.Timestamp{}
	}
	for _, k := range keys {
		c.latest[k.key] = commit
		c.queue = append(c.queue, change{k.key, commit})
	}
}
