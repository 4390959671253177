package innodb

import (
	"interleave/txnproto"
	"interleave/txnproto/indexop"
)

// write locks the record of an insert, update or delete, and adds the write to the undo log. An insert
// first checks for a duplicate if its key has a record. A write that creates a record first requests an
// insert intention lock on the gap.
func (x *executor) write(t *txnState) progress {
	op := t.op
	u := undoRecord{key: op.Key, supremum: supremum(op), save: t.tx.Save, row: !op.Index.Has(indexop.Secondary), created: !x.index.exists(op.Key)}
	if op.Kind == txnproto.Insert && !u.created {
		if p := x.checkDuplicate(t); p != finished || x.index.live(u.key) {
			return p
		}
	}
	if u.created {
		next := x.index.next(u.key, u.supremum)
		if p := x.locks.request(t, next, modeX, insertIntention); p != finished {
			return p
		}
		x.index.inheritGaps(next, u.key, false)
	}
	if q := x.table.queue(u.key); q.held(t, modeX, recordOnly) == nil && q.implicit(t) == nil {
		x.table.convertImplicit(t, u.key)
		if p := x.locks.request(t, u.key, modeX, recordOnly); p != finished {
			return p
		}
		if u.implicit = op.Index.Table != 0 || u.created; u.implicit {
			x.table.add(recordLock{txn: t, key: u.key, mode: modeX, extent: recordOnly, implicit: true})
		} else {
			x.table.grant(t, u.key, modeX, recordOnly)
		}
	}
	if op.Kind == txnproto.Delete || !x.index.live(u.key) {
		x.index.mark(t, u)
	} else {
		t.undo = append(t.undo, u)
	}
	if u.row {
		t.changes++
	}
	return finished
}

// checkDuplicate locks the existing record with an insert's key. In a unique secondary index it
// takes next-key locks, at any isolation level, up to the first record with another key.
func (x *executor) checkDuplicate(t *txnState) progress {
	op, m := t.op, modeS
	if op.Index.Has(indexop.Replaces) {
		m = modeX
	}
	switch {
	case !op.Index.Has(indexop.Secondary):
		return x.lockToRead(t, op.Key, m, recordOnly)
	case !op.Index.Has(indexop.Unique):
		return finished
	}
	if p := x.lockToRead(t, op.Key, m, nextKey); p != finished || x.index.live(op.Key) {
		return p
	}
	next, e := x.index.next(op.Key+1, supremum(op)), nextKey
	if x.config.MySQL && m == modeS || next == supremum(op) {
		e = gapOnly
	}
	if p := x.locks.lock(t, next, m, e); p != finished {
		return p
	}
	// The duplicate is delete-marked. Unless it belonged to the same row, InnoDB inserts a new record
	// before or after it, in primary key order, and so needs an insert intention lock on that gap.
	switch old, _ := x.index.marked.Get(op.Key); {
	case old.value < op.Value:
		return x.locks.request(t, next, modeX, insertIntention)
	case old.value > op.Value:
		return x.locks.request(t, op.Key, modeX, insertIntention)
	default:
		return finished
	}
}
