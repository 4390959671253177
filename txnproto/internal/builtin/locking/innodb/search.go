package innodb

import (
	"interleave/txnproto"
	"interleave/txnproto/indexop"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

// executor decides which locks an operation takes, record by record. After a wait it continues at
// txnState.cursor.
type executor struct {
	shard
	locks *lockManager
	index *indexes
}

// lockOperation acquires the locks that t's operation still needs.
func (x *executor) lockOperation(t *txnState) progress {
	op := t.op
	mode := modeX
	switch op.Kind {
	case txnproto.Read, txnproto.Scan, txnproto.ReadForUpdate:
		if op.Strength == txnproto.ForKeyShare || op.Strength == txnproto.ForShare ||
			op.Strength == txnproto.ForAnyUpdate && op.Kind != txnproto.ReadForUpdate {
			mode = modeS
		}
		switch op.Index.Purpose {
		case indexop.Unlock:
			x.locks.unlock(t, op.Key, mode)
			return finished
		case indexop.Restart:
			x.locks.releaseAll(t)
			t.locks, t.structs, t.tables = t.locks[:0], t.structs[:0], t.tables[:0]
			return finished
		default:
		}
		t.lockTable(mode)
		return x.search(t, mode)
	case txnproto.Write, txnproto.Modify, txnproto.Insert, txnproto.Delete:
		t.lockTable(modeX)
		return x.write(t)
	case txnproto.LockShared:
		return x.locks.lock(t, op.Key, modeS, recordOnly)
	case txnproto.LockExclusive:
		return x.locks.lock(t, op.Key, modeX, recordOnly)
	default:
		panic("locking: not an operation for a controller: " + op.Kind.String())
	}
}

// lockToRead locks a record. With innodb_snapshot_isolation, it fails if the record has changed since
// the snapshot. Only clustered records fail this check, so a search of a secondary index can miss a row
// that the snapshot has.
func (x *executor) lockToRead(t *txnState, k txnproto.Key, m lockmgr.Mode, e extent) progress {
	if op := t.op; x.config.Changed != nil && op.Index.Table != 0 && e != gapOnly && x.table.uncommittedWrite(k) == nil && x.config.Changed(t.tx, k) {
		if !op.Index.Has(indexop.Secondary) {
			return snapshotConflict
		}
		op.SQL |= txnproto.LeftSnapshot
	}
	return x.locks.lock(t, k, m, e)
}

// search locks the records that a read or scan visits. A scan with a limit stops at the last record
// that it returns, so that the caller can change that row before the next is locked.
func (x *executor) search(t *txnState, m lockmgr.Mode) progress {
	op, gaps := t.op, x.config.Gaps(t.tx)
	end, point := op.End, op.Kind != txnproto.Scan
	switch {
	case op.Index.Purpose == indexop.Gap:
		end, point = op.Key, false
	case point:
		end = op.Key + 1
	case op.Limit != 0 && op.Value != 0:
		end = txnproto.Key(op.Value)
	}
	for {
		k := t.cursor
		if !point || !x.index.exists(k) {
			k = x.index.next(k, supremum(op))
		}
		if k >= end || k == supremum(op) {
			if op.Kind == txnproto.Scan {
				op.End = end
			}
			return x.lockRangeEnd(t, k, m, gaps)
		}
		p := x.lockToRead(t, k, m, x.extentOf(t, k, gaps))
		switch {
		case p == skipped && !point && !op.Index.Has(indexop.SemiConsistent):
			t.cursor, op.Key = k+1, k+1
			continue
		case p == skipped && point:
			if op.Index.Has(indexop.Secondary) { // a secondary index search goes on to the gap after the skipped record
				x.lockRangeEnd(t, x.index.next(k+1, supremum(op)), m, gaps)
			}
			return p
		case p == blocked && op.Index.Table != 0 && !point && t.found == 0:
			// After the wait, the scan resumes at k, so it misses any row inserted before k meanwhile.
			t.cursor, op.Key = k, k
			return p
		case p != finished && p != skipped:
			return p
		}
		t.cursor = k + 1
		live := x.index.live(k)
		if p == skipped && !op.SQL.Has(txnproto.Dirty) {
			live = x.host.Store().Present(k)
		}
		if op.Index.Has(indexop.Instant) || !live && !gaps && op.Index.Purpose != indexop.ForeignKey {
			x.locks.unlock(t, k, m)
		}
		if live {
			t.found++
		}
		switch {
		case point && (live || !op.Index.Has(indexop.Secondary) && op.Index.Purpose != indexop.ForeignKey):
			return finished
		case live && t.found == op.Limit:
			op.End = k + 1
			return finished
		}
	}
}

// extentOf returns the kind of lock that a search takes on a record in its range.
func (x *executor) extentOf(t *txnState, k txnproto.Key, gaps bool) extent {
	a, point := t.op.Index, t.op.Kind != txnproto.Scan
	withoutGap := point || a.Has(indexop.ExactStart) && k == t.first
	switch {
	case a.Purpose == indexop.ForeignKey:
		withoutGap = x.index.live(k)
	case a.Has(indexop.Secondary):
		withoutGap = point && x.index.live(k) && x.config.MySQL
	}
	if withoutGap || !gaps {
		return recordOnly
	}
	return nextKey
}

// lockRangeEnd locks the gap at the end of a search's range, where k is the first record beyond it. A
// range scan also locks the records from k up to the first live one.
func (x *executor) lockRangeEnd(t *txnState, k txnproto.Key, m lockmgr.Mode, gaps bool) progress {
	if !gaps {
		return finished
	}
	last := supremum(t.op)
	for t.op.Index.Purpose == indexop.Range && k != last {
		switch p := x.lockToRead(t, k, m, nextKey); {
		case p == finished && x.index.live(k):
			return finished
		case p != finished && p != skipped:
			return p
		}
		k = x.index.next(k+1, last)
	}
	return x.lockToRead(t, k, m, gapOnly)
}
