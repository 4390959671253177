// Package ssi has the rules that serializable snapshot isolation adds to snapshot isolation, after
// Cahill, Röhm and Fekete 2008 and Ports and Grittner 2012. The protocols ssi and postgres use it.
//
// T1 -rw-> T2 is an rw-antidependency: T1 read a version of a row, and a concurrent T2 wrote the next.
// It is an outConflict of T1 and an inConflict of T2. Every non-serializable history under snapshot
// isolation contains a dangerous structure (Fekete et al. 2005), where T1 may be T3:
//
//	T1 -rw-> T2 -rw-> T3        T2 is the pivot
//
// SSI prevents it by these rules, which ssi.go has in this order:
//
//  1. A read takes a SIREAD lock, which blocks nothing. It gets an outConflict to the writer of a
//     newer version than the one it sees.
//  2. A write gets an inConflict from each concurrent holder of a SIREAD lock on the version that it
//     overwrites.
//  3. A pivot, which has both an inConflict and an outConflict, aborts. Ports and Grittner add two
//     conditions, without which the structure is harmless:
//     (a) commit ordering: T3 was the first of the three to commit;
//     (b) read-only optimization: if T1 is read-only, T3 committed before T1's snapshot.
//  4. If the pivot has already committed, T1 aborts instead, under the same conditions. If 3b spares T1
//     only because it has not written yet, it aborts at its first write.
//  5. A committed transaction keeps its SIREAD locks and conflicts until all concurrent
//     transactions have ended.
//
// By 3a, a transaction aborts only after T3 has committed. Its retry sees T3's writes, and cannot
// fail on the same structure (safe retry; Ports and Grittner, sec. 5.4).
//
// The other files:
//
//	shards.go     commit order and votes, for a transaction with conflicts on several shards
//	graph.go      transaction records and rw-antidependency edges
//	siread.go     the SIREAD lock table
//	index.go      lists of transactions by key
//	extension.go  what package postgres needs in addition
package ssi

import (
	"math"

	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/snapshot/mvcc"
)

// Tracker applies the rules on one shard.
type Tracker struct {
	engine    *mvcc.Engine
	work      *txnproto.Work
	graph     graph
	siread    sireadLocks
	writers   Index  // the transactions that have written each row
	bySlot    []ID   // the running transactions
	committed []ID   // the committed transactions, in order of finishing
	pruned    int    // the number of leading entries of committed that have been freed
	turns     uint64 // the number of transactions that have reached Prepare, which orders commits
	extension Extension
}

// never is the commit timestamp of a transaction that has not committed.
const never = txnproto.Timestamp(math.MaxUint64)

var abort = txnproto.Abort(txnproto.SSIPivot)

// New returns the tracker of an initialized engine. x may be nil.
func New(e *mvcc.Engine, x Extension) *Tracker {
	return &Tracker{
		engine: e, work: &e.Host.Stats().Work, extension: x,
		graph: newGraph(), siread: sireadLocks{rows: NewIndex()}, writers: newOrderedIndex(),
	}
}

// Track starts to track tx, with no conflicts, unless it is tracked already.
func (t *Tracker) Track(tx *txnproto.Txn) ID {
	id := txnproto.BySlot(&t.bySlot, tx)
	if t.graph.txns[*id].id != tx.ID {
		*id = t.graph.addTxn(tx)
	}
	return *id
}

// Of returns the ID of a running transaction's record, or 0 if it is not tracked.
func (t *Tracker) Of(tx *txnproto.Txn) ID {
	if tx.Slot < len(t.bySlot) {
		return t.bySlot[tx.Slot]
	}
	return 0
}

// Read takes a SIREAD lock, adds outConflicts and checks for a dangerous structure (rules 1, 3 and 4).
// It first waits for every prepared writer of its rows, because such a writer has already voted to
// commit, and a new inConflict could no longer abort it.
func (t *Tracker) Read(b *mvcc.Branch) txnproto.Answer {
	if v := t.engine.AwaitPreparedWriters(b, mvcc.AnyVersion); !v.IsGranted() {
		return v
	}
	if b.Op.Kind != txnproto.Scan && b.Tx.Put(b.Op.Key) != nil { // it reads its own write
		return txnproto.Granted
	}
	if v := t.RecordRead(b.Tx, b.Op); !v.IsGranted() {
		return v
	}
	return t.CheckPivot(b.Tx)
}

// Write adds inConflicts and checks for a dangerous structure (rules 2 and 3). It waits for a prepared
// reader of the row, because that reader has already voted to commit, and a new outConflict could no
// longer abort it.
func (t *Tracker) Write(b *mvcc.Branch) txnproto.Answer {
	v, reader := t.RecordWrite(b.Tx, b.Op.Key)
	switch {
	case v.IsWaiting():
		return t.engine.AwaitPrepared(b, reader, b.Op.Key)
	case v.IsGranted():
		return t.CheckPivot(b.Tx)
	default:
		return v
	}
}

// Rule 1: SIREAD locks and outConflicts.

// RecordRead adds the outConflicts of a read or scan, and takes its SIREAD lock. The lock of a scan
// covers its whole range, so that it detects phantoms. REQUIRES: no row of op has a prepared writer.
func (t *Tracker) RecordRead(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	reader := t.Of(tx)
	if op.Kind != txnproto.Scan {
		if !t.addOutConflicts(reader, tx, op.Key) {
			return abort
		}
		t.siread.rows.Add(op.Key, reader)
		return txnproto.Granted
	}
	if op.Key >= op.End {
		return txnproto.Granted
	}
	for k, ok := t.writers.ceil(op.Key); ok && k < op.End; k, ok = t.writers.ceil(k + 1) {
		if tx.Put(k) == nil && !t.addOutConflicts(reader, tx, k) {
			return abort
		}
	}
	t.siread.lockRange(reader, op.Key, op.End)
	return txnproto.Granted
}

// addOutConflicts adds an edge from reader to the writer of the version of k that follows the one it
// sees. It returns false if reader must abort by rule 4.
//
// That writer is the first to have committed after reader's snapshot. If there is none, it is any of
// the active writers. There can be several, because a rollback to a savepoint releases the row lock:
//
//	T1 sets a savepoint, writes x and rolls back; T2 writes x; T3 reads x
//
// T3 gets an edge to T2, and also to T1, which may write x again.
func (t *Tracker) addOutConflicts(reader ID, tx *txnproto.Txn, k txnproto.Key) bool {
	t.work.Checks++
	r := &t.graph.txns[reader]
	var next ID
	anyActive := false
	for writer := range t.writers.At(k) {
		t.work.Steps++
		// Prepared writers are ignored. The reader has waited for them, unless a rollback to a
		// savepoint undid their write of k.
		w := &t.graph.txns[writer]
		if w.state == committed && w.commitTS > max(r.snapshot, r.latestRead) {
			next = writer
		}
		anyActive = anyActive || w.state == active
	}
	if next != 0 {
		t.addOutConflict(reader, next, k)
		return survivesCommittedPivot(r, tx, &t.graph.txns[next])
	}
	if anyActive {
		for writer := range t.writers.At(k) {
			if writer != reader && t.graph.txns[writer].state == active {
				t.addOutConflict(reader, writer, k)
			}
		}
	}
	return true
}

func (t *Tracker) addOutConflict(reader, writer ID, k txnproto.Key) {
	t.graph.addEdge(reader, writer, k)
	if t.extension != nil {
		t.extension.OnMissedWrite(writer)
	}
}

// Rule 2: inConflicts.

// RecordWrite adds the inConflicts of a write of k, and lists tx as a writer of k. If a reader of k has
// prepared, it returns Waiting and that reader. The caller must then wait for the reader to finish, and
// call RecordWrite again.
func (t *Tracker) RecordWrite(tx *txnproto.Txn, k txnproto.Key) (v txnproto.Answer, reader *mvcc.Branch) {
	writer := t.Of(tx)
	if t.graph.txns[writer].mustNotWrite { // rule 4
		return abort, nil
	}
	t.work.Checks++
	overwritten := txnproto.Timestamp(t.engine.Host.Store().Get(k).Version)
	if r := t.AddInConflicts(writer, k, overwritten); r != 0 {
		return txnproto.Waiting, &t.engine.Branches[t.graph.txns[r].slot]
	}
	if !t.writers.has(k, writer) {
		t.writers.Add(k, writer)
	}
	return txnproto.Granted, nil
}

// AddInConflicts calls AddInConflict for each holder of a SIREAD lock on k. It stops at the first
// that has prepared and returns it, or 0.
func (t *Tracker) AddInConflicts(writer ID, k txnproto.Key, overwritten txnproto.Timestamp) (preparedReader ID) {
	for reader := range t.siread.rows.At(k) {
		t.work.Steps++
		if !t.AddInConflict(reader, writer, k, overwritten) {
			return reader
		}
	}
	for reader := range t.siread.rangesCovering(k) {
		if !t.AddInConflict(reader, writer, k, overwritten) {
			return reader
		}
	}
	return 0
}

// AddInConflict adds an edge from reader to writer if they are concurrent and reader saw the version
// that writer overwrites. A reader of an older version already has an edge to an earlier writer. It
// adds nothing and returns false if reader has prepared.
func (t *Tracker) AddInConflict(reader, writer ID, k txnproto.Key, overwritten txnproto.Timestamp) bool {
	r, w := &t.graph.txns[reader], &t.graph.txns[writer]
	if reader == writer || r.snapshot < overwritten {
		return true
	}
	// A committed reader gets an edge only if it committed after the writer's snapshot. For a read-only
	// reader, rule 3b is stricter: a T3 must commit between the writer's snapshot and the reader's, so
	// the reader's must be the later one.
	if r.state == active || r.state == committed && (r.readOnly && r.snapshot > w.snapshot || !r.readOnly && r.commitTS > w.snapshot) {
		t.graph.addEdge(reader, writer, k)
	}
	return r.state != prepared
}

// Rule 3: abort the pivot of a dangerous structure.

// summary condenses a transaction's inConflicts and outConflicts into one timestamp each. Summaries
// from several shards can be merged; see Agree.
type summary struct {
	// outConflict is the earliest commit of any T3, or never.
	outConflict txnproto.Timestamp
	// inConflict is the time by which a T3 must have committed to form a dangerous structure with any
	// T1, or 0 if there is no T1.
	inConflict txnproto.Timestamp
	// mustNotWrite is set if the transaction has an outConflict to a committed pivot, and is safe only
	// while it is read-only. It aborts if wrote is set too (rule 4).
	wrote, mustNotWrite bool
}

// mustAbort is the test for a dangerous structure.
func (s summary) mustAbort() bool {
	pivot := s.outConflict != never && s.outConflict <= s.inConflict
	return pivot || s.wrote && s.mustNotWrite
}

// conflictsOf summarizes the inConflicts and outConflicts of a potential pivot.
func (t *Tracker) conflictsOf(t2 ID) summary {
	s := summary{outConflict: never}
	for e := range t.graph.outConflicts(t2) {
		s.outConflict = min(s.outConflict, commitAsT3(&t.graph.txns[e.writer]))
	}
	for e := range t.graph.inConflicts(t2) {
		s.inConflict = max(s.inConflict, deadlineAsT1(&t.graph.txns[e.reader]))
	}
	return s
}

// commitAsT3 returns the commit timestamp of t3, the T3 of a structure T1 -rw-> T2 -rw-> T3. If its
// commit is undecided, the result is never: it can only commit after the pivot, which is harmless by
// rule 3a.
func commitAsT3(t3 *txn) txnproto.Timestamp {
	switch {
	case t3.state == committed && !t3.readOnly:
		// A read-only T3 is excluded because it has rolled back the conflicting write.
		return t3.commitTS
	case t3.state == prepared && t3.onePhase: // a one-phase commit is decided once it has prepared
		return t3.prepareTS + 1
	default:
		return never
	}
}

// deadlineAsT1 returns the time by which T3 must have committed for a structure that starts at t1 to
// be dangerous.
func deadlineAsT1(t1 *txn) txnproto.Timestamp {
	switch {
	case t1.doomed:
		return 0
	case t1.readOnly: // rule 3b
		return t1.snapshot
	case t1.state == committed: // rule 3a
		return t1.commitTS
	default:
		return never
	}
}

// summaryOf returns the conflict summary of tx on this shard.
func (t *Tracker) summaryOf(tx *txnproto.Txn) summary {
	id := t.Of(tx)
	s, own := t.conflictsOf(id), &t.graph.txns[id]
	s.wrote, s.mustNotWrite = len(tx.Puts) > 0 || own.doomed, own.mustNotWrite || own.doomed
	return s
}

// CheckPivot aborts tx if its conflicts on this shard already make it the pivot of a dangerous
// structure. At commit, Agree repeats the check with the conflicts of all shards.
func (t *Tracker) CheckPivot(tx *txnproto.Txn) txnproto.Answer {
	if own := &t.graph.txns[t.Of(tx)]; (own.hasBothConflicts() || own.doomed) && t.summaryOf(tx).mustAbort() {
		return abort
	}
	return txnproto.Granted
}

// Rule 4: the pivot has committed.

// survivesCommittedPivot reports whether t1 may continue with a new outConflict to the committed t2.
// If t1 is safe only as long as it is read-only, it continues and aborts at its first write.
func survivesCommittedPivot(t1 *txn, tx *txnproto.Txn, t2 *txn) bool {
	switch t3Commit := t2.outConflict; {
	case t3Commit >= t2.commitTS: // there is no T3, or it was not first (rule 3a)
		return true
	case t3Commit < t1.snapshot:
		return false
	case t1.readOnly: // rule 3b
		return true
	case t1.assumeWrites:
		return false
	default:
		t1.mustNotWrite = true
		return len(tx.Puts) == 0
	}
}

// Rule 5: SIREAD locks outlive the commit.

// Finish frees the record of tx if it has aborted. If it has committed, its record and SIREAD locks are
// kept until all concurrent transactions have ended.
func (t *Tracker) Finish(tx *txnproto.Txn, o txnproto.Outcome) {
	id := t.Of(tx)
	if id == 0 {
		return
	}
	if o != txnproto.Committed {
		t.bySlot[tx.Slot] = 0
		t.forget(id)
		return
	}
	t.DropUndoneWrites(tx)
	t.bySlot[tx.Slot] = 0
	own := &t.graph.txns[id]
	own.state, own.commitTS, own.readOnly = committed, tx.CommitTS, tx.CommitTS == 0
	own.outConflict, own.finishedAt = agreedOutConflict(tx), t.engine.Host.NewestTS()
	if t.extension != nil {
		t.extension.OnCommit(id)
	}
	t.committed = append(t.committed, id)
	t.prune(t.engine.Host.OldestTS())
}

// DropUndoneWrites forgets the writes of tx that a rollback to a savepoint has undone.
func (t *Tracker) DropUndoneWrites(tx *txnproto.Txn) {
	t.writers.removeIf(t.Of(tx), func(k txnproto.Key) bool { return tx.Put(k) == nil })
}

// prune forgets the transactions that finished before the oldest running one began.
func (t *Tracker) prune(oldest txnproto.Timestamp) {
	for ; t.pruned < len(t.committed) && t.graph.txns[t.committed[t.pruned]].finishedAt < oldest; t.pruned++ {
		t.forget(t.committed[t.pruned])
	}
	if t.pruned > 256 && 2*t.pruned > len(t.committed) {
		t.committed, t.pruned = t.committed[:copy(t.committed, t.committed[t.pruned:])], 0
	}
}

func (t *Tracker) forget(id ID) {
	t.siread.release(id)
	t.writers.RemoveAll(id)
	if t.extension != nil {
		t.extension.OnForget(id)
	}
	t.graph.removeTxn(id)
}

// Describe lists the tracked transactions and their outConflicts.
func (t *Tracker) Describe(n *txnproto.Names) string { return t.graph.describe(n) }
