package ssi

import "interleave/txnproto"

// Extension has the hooks for PostgreSQL's additions to SSI. The protocol ssi uses nothing in this
// file.
type Extension interface {
	// OnMissedWrite is called when a read has added an rw-antidependency to writer, whose version it
	// did not see.
	OnMissedWrite(writer ID)
	// OnCommit is called when a transaction has been marked as committed.
	OnCommit(id ID)
	// OnForget is called before a transaction's record is freed.
	OnForget(id ID)
}

// DoomIfPivot marks an active transaction for abort (dooms it) if it is the pivot of a dangerous
// structure T1 -rw-> pivot -rw-> T3. It stays doomed even if T1 later aborts or turns out to be
// read-only. A doomed transaction does not count as the T1 of another dangerous structure.
func (t *Tracker) DoomIfPivot(id ID) {
	if x := &t.graph.txns[id]; x.state == active && !x.doomed && x.hasBothConflicts() {
		x.doomed = t.conflictsOf(id).mustAbort()
	}
}

// AppendReaders appends the transactions with an rw-antidependency to writer, the newest edge first.
func (t *Tracker) AppendReaders(readers []ID, writer ID) []ID {
	for e := range t.graph.inConflicts(writer) {
		readers = append(readers, e.reader)
	}
	return readers
}

// AssumeWrites disables the read-only optimization for a transaction that is not declared read-only. An
// outConflict to a committed pivot then aborts the transaction at once, instead of at its first write
// (rule 4 in ssi.go).
func (t *Tracker) AssumeWrites(id ID) { t.graph.txns[id].assumeWrites = true }

// CountAsWriter makes a committed transaction count as read-write even if it has committed no writes.
func (t *Tracker) CountAsWriter(id ID) {
	if x := &t.graph.txns[id]; x.readOnly {
		x.commitTS, x.readOnly = x.finishedAt+1, false
	}
}

// SetReadSnapshot records that the transaction's next reads see the commits up to ts, so that they get
// no outConflicts to those writers. A ts older than the transaction's own snapshot has no effect.
func (t *Tracker) SetReadSnapshot(id ID, ts txnproto.Timestamp) { t.graph.txns[id].latestRead = ts }

// HasWriter reports whether a tracked transaction has written a key in [lo, hi).
func (t *Tracker) HasWriter(lo, hi txnproto.Key) bool {
	k, ok := t.writers.ceil(lo)
	return ok && k < hi
}
