package innodb

import (
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/indexop"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
	"interleave/txnproto/keymap"
)

// indexes tracks which index records exist. Besides the committed rows of the store, these are
// uncommitted inserts, and delete-marked records until they are purged. It also keeps the undo logs.
type indexes struct {
	shard
	locks  *lockManager
	marked keymap.Ordered[markedRecord]
	purges []pendingPurge // oldest first
}

// markedRecord is a record with an uncommitted insert or delete, or one that is deleted but not yet purged.
type markedRecord struct {
	writes   int                // the number of uncommitted inserts and deletes of it
	deleted  txnproto.Timestamp // the commit timestamp of its deletion, or 0
	value    txnproto.Value     // the record's value before it was delete-marked
	supremum txnproto.Key       // the supremum pseudo-record of its index
}

// undoRecord is one write in a transaction's undo log.
type undoRecord struct {
	key, supremum  txnproto.Key
	save           int  // the latest savepoint at the time of the write
	row            bool // the record is in the clustered index
	insertOrDelete bool // the write is not an update in place
	created        bool // the write created the record
	implicit       bool // the write acquired the record's implicit lock
}

type pendingPurge struct {
	key     txnproto.Key
	deleted txnproto.Timestamp
	due     event.Time
}

// defaultPurgeDelay is that of Config.PurgeDelay. Real purge threads vary, but
// transactions that waited for the deletion nearly always find the record.
const defaultPurgeDelay = 500 * time.Microsecond

// indexMask selects the bits of a key that identify a record within its index.
const indexMask = 1<<txnproto.RelationBits - 1

// supremum returns the pseudo-record that owns the gap at the end of op's index.
func supremum(op *txnproto.Op) txnproto.Key {
	if op.Index.Table == 0 {
		return lockmgr.Supremum
	}
	return op.Key | indexMask
}

func isSupremum(k txnproto.Key) bool { return k&indexMask == indexMask }

// exists reports whether k has a record, which may be uncommitted or delete-marked.
func (ix *indexes) exists(k txnproto.Key) bool {
	_, ok := ix.marked.Get(k)
	return ok || ix.host.Store().Present(k)
}

// next returns the first record in [k, last), or last if there is none.
func (ix *indexes) next(k, last txnproto.Key) txnproto.Key {
	if stored, ok := ix.host.Store().NextKey(k); ok {
		last = min(last, stored)
	}
	if marked, _, ok := ix.marked.Ceil(k); ok {
		last = min(last, marked)
	}
	return last
}

// live reports whether k has a record that is not delete-marked.
func (ix *indexes) live(k txnproto.Key) bool {
	if p := ix.table.uncommittedWrite(k); p != nil {
		return !p.Deleted
	}
	return ix.host.Store().Present(k)
}

// mark appends an insert or delete to t's undo log, and keeps its record in the index.
func (ix *indexes) mark(t *txnState, u undoRecord) {
	r, _ := ix.marked.Get(u.key)
	if p := t.tx.Put(u.key); p != nil && !p.Deleted {
		r.value = p.Value
	} else if p == nil && ix.host.Store().Present(u.key) {
		r.value = ix.host.Store().Get(u.key).Value
	}
	r.writes++
	r.supremum, u.insertOrDelete = u.supremum, true
	ix.marked.Set(u.key, r)
	t.undo = append(t.undo, u)
}

func (ix *indexes) commitWrites(t *txnState) {
	for _, u := range t.undo {
		if u.insertOrDelete {
			ix.unmark(u.key, max(t.tx.CommitTS, 1))
		}
	}
}

// unmark ends one uncommitted insert or delete of k. commit is the writer's commit timestamp, or 0 if
// the write is undone. If no uncommitted one is left and the row does not exist, the delete-marked
// record is queued for purge.
func (ix *indexes) unmark(k txnproto.Key, commit txnproto.Timestamp) {
	r, _ := ix.marked.Get(k)
	r.writes--
	r.deleted = max(r.deleted, commit)
	switch {
	case r.writes > 0:
	case ix.host.Store().Present(k):
		ix.marked.Delete(k)
		return
	default:
		ix.purges = append(ix.purges, pendingPurge{k, r.deleted, ix.host.Now().Add(ix.config.PurgeDelay)})
		if len(ix.table.queue(k).locks) > 1 {
			// Purging the record may unblock a waiter, so it cannot be left to the next operation.
			ix.host.After(ix.config.PurgeDelay, purgeTimer)
		}
	}
	ix.marked.Set(k, r)
}

// undoWrites undoes the writes made since savepoint save.
func (ix *indexes) undoWrites(t *txnState, save int) {
	for n := len(t.undo); n > 0 && t.undo[n-1].save >= save; n-- {
		u := t.undo[n-1]
		t.undo = t.undo[:n-1]
		if u.row {
			t.changes--
		}
		if u.created && ix.config.MySQL && t.id != 0 && ix.config.Gaps(t.tx) {
			// MySQL makes the implicit lock explicit, so that the next record inherits it as a gap lock
			// when the inserted record is removed.
			ix.table.convertImplicit(t, u.key)
		}
		if l := ix.table.queue(u.key).implicit(t); l != nil && u.implicit && t.id != 0 {
			ix.table.drop(l)
		}
		if u.created {
			ix.remove(u.key, u.supremum)
		} else if u.insertOrDelete {
			ix.unmark(u.key, 0)
		}
	}
}

// purge removes the deleted records that no snapshot can see.
func (ix *indexes) purge() {
	if len(ix.purges) == 0 || ix.purges[0].due > ix.host.Now() {
		return
	}
	oldest := ^txnproto.Timestamp(0)
	if ix.config.OldestSnapshot != nil {
		oldest = ix.config.OldestSnapshot()
	}
	for ; len(ix.purges) > 0 && ix.purges[0].due <= ix.host.Now() && ix.purges[0].deleted <= oldest; ix.purges = ix.purges[1:] {
		p := ix.purges[0]
		if r, ok := ix.marked.Get(p.key); ok && r.writes == 0 && r.deleted == p.deleted {
			ix.remove(p.key, r.supremum)
		}
	}
}

// remove deletes a record from its index. Its locks, granted or not, become gap locks on the next
// record, and its waiters try again.
func (ix *indexes) remove(k, last txnproto.Key) {
	ix.marked.Delete(k)
	if len(ix.table.queue(k).locks) == 0 {
		return
	}
	ix.inheritGaps(k, ix.next(k, last), true)
	for _, l := range slices.Clone(ix.table.queue(k).locks) {
		if l.waiting {
			ix.locks.wake(l.txn)
		}
		ix.table.drop(l)
	}
}

// inheritGaps gives the owners of locks on record from a gap lock on record to. If removed is set, from
// is being removed, and to is its successor. Otherwise to is being inserted before from, and only the
// granted locks that cover that gap are inherited.
func (ix *indexes) inheritGaps(from, to txnproto.Key, removed bool) {
	for _, l := range ix.table.queue(from).locks {
		t := l.txn
		inherits := l.extent.hasGap() && !l.waiting
		if removed {
			inherits = !l.implicit && l.extent != insertIntention && t.id != 0 &&
				(ix.config.Gaps(t.tx) || l.mode == modeS || l.waiting && t.op.Index.Has(indexop.Replaces))
		}
		if inherits && ix.table.queue(to).held(t, l.mode, gapOnly) == nil {
			ix.table.grant(t, to, l.mode, gapOnly)
		}
	}
}
