package postgres

import (
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/snapshot/mvcc"
	"interleave/txnproto/internal/builtin/snapshot/ssi"
)

// predicateLocks holds PostgreSQL's SIREAD locks on pages and relations (Ports and Grittner 2012,
// sec. 5.2):
//
//	taken by                           on                   conflicts with
//	an index scan                      the index pages      inserts into these pages
//	reading 3 rows of one heap page    that page            updates and deletes there
//	32 locks in a relation             the relation         the same, and inserts
//	a sequential scan                  the table            every write
//
// The row and range locks of package ssi already ensure serializability. The coarser locks here
// reproduce PostgreSQL's false positives.
type predicateLocks struct {
	host        txnproto.Host
	tracker     *ssi.Tracker
	index, heap pageMap
	holders     ssi.Index   // by lockTarget
	held        []heldLocks // by ssi.ID
	lastPage    lockTarget  // pages are numbered from 1
}

// Defaults of max_pred_locks_per_page and max_pred_locks_per_relation.
const (
	maxLocksPerPage     = 2
	maxLocksPerRelation = 31
)

// lockTarget identifies a page or relation that can have a predicate lock. A table's heap and its
// primary-key index are separate targets, although they have the same row keys.
type lockTarget = txnproto.Key

func heapTarget(k txnproto.Key) lockTarget  { return k>>txnproto.RelationBits | 1<<62 }
func indexTarget(k txnproto.Key) lockTarget { return k>>txnproto.RelationBits | 1<<63 }

// heldLocks counts one transaction's predicate locks, to decide when to promote them to a coarser lock.
type heldLocks struct {
	children map[lockTarget]int32      // the number of finer locks below a target, or lockedWhole
	rows     map[txnproto.Key]struct{} // the rows that are counted in children
}

const lockedWhole = -1

func newPredicateLocks(h txnproto.Host, t *ssi.Tracker) predicateLocks {
	return predicateLocks{
		host: h, tracker: t, holders: ssi.NewIndex(),
		index: pageMap{capacity: indexPageEntries}, heap: pageMap{capacity: heapPageRows},
	}
}

// lockRead takes the predicate locks for b's read: on the table for a sequential scan, and otherwise on
// the index pages searched and the heap rows fetched.
func (p *predicateLocks) lockRead(id ssi.ID, b *mvcc.Branch) {
	flags, store := b.Op.SQL, p.host.Store()
	lo, hi := mvcc.Keys(b.Op)
	if flags.Has(txnproto.SeqScan) {
		p.lock(id, heapTarget(lo))
		return
	}
	if flags.Has(txnproto.IndexScan) {
		p.lockIndexPages(id, lo, hi)
	}
	if !flags.Has(txnproto.TableRow) {
		return
	}
	for k, ok := lo, true; ok && k < hi; k, ok = store.NextKey(k + 1) {
		if b.Tx.Put(k) == nil && presentAt(store, k, b.Op.Snapshot) && p.lockRow(id, k) || k+1 == hi {
			return
		}
	}
}

// writeHeap adds the conflicts of b's write with the locks on its table and heap page.
func (p *predicateLocks) writeHeap(id ssi.ID, b *mvcc.Branch) {
	k := b.Op.Key
	p.addConflicts(id, heapTarget(k), k)
	if _, page, ok := p.heap.at(k); ok && b.Op.Kind != txnproto.Insert {
		p.addConflicts(id, page.target, k)
		if b.Tx.Save == 0 {
			p.unlockRow(id, k)
		}
	}
}

// writeIndex adds the conflicts of a new entry with the locks on its index and leaf page.
func (p *predicateLocks) writeIndex(id ssi.ID, k txnproto.Key) {
	if _, page, ok := p.index.at(k); ok {
		p.addConflicts(id, indexTarget(k), k)
		p.addConflicts(id, page.target, k)
	}
}

// addConflicts gives writer an inConflict from each concurrent transaction with a predicate lock on t.
// It skips those that have prepared. The writer waits for a prepared reader only if that reader also
// holds a SIREAD lock on the row itself, or on a range that contains it.
func (p *predicateLocks) addConflicts(writer ssi.ID, t lockTarget, k txnproto.Key) {
	for reader := range p.holders.At(t) {
		p.host.Stats().Steps++
		p.tracker.AddInConflict(reader, writer, k, 0)
	}
}

// noteInsert counts a new key towards the size of its pages.
func (p *predicateLocks) noteInsert(k txnproto.Key) {
	p.index.noteInsert(k)
	p.heap.noteInsert(k)
}

func (p *predicateLocks) release(id ssi.ID) {
	p.holders.RemoveAll(id)
	*byID(&p.held, id) = heldLocks{}
}

func (p *predicateLocks) heldBy(id ssi.ID) heldLocks {
	h := byID(&p.held, id)
	if h.children == nil {
		h.children, h.rows = map[lockTarget]int32{}, map[txnproto.Key]struct{}{}
	}
	return *h
}

// lock locks a whole target, and reports whether the lock is new.
func (p *predicateLocks) lock(id ssi.ID, t lockTarget) bool {
	h := p.heldBy(id)
	if h.children[t] == lockedWhole {
		return false
	}
	h.children[t] = lockedWhole
	p.holders.Add(t, id)
	return true
}

// addChildren counts n finer locks below a target, and promotes them to a lock on the target if they
// exceed limit. It reports whether the target is now locked.
func (p *predicateLocks) addChildren(id ssi.ID, t lockTarget, n, limit int32) bool {
	h := p.heldBy(id)
	if h.children[t] == lockedWhole {
		return true
	}
	h.children[t] += n
	return h.children[t] > limit && p.lock(id, t)
}

// lockIndexPages locks the leaf pages of [lo, hi).
func (p *predicateLocks) lockIndexPages(id ssi.ID, lo, hi txnproto.Key) {
	for k := lo; k < hi && p.heldBy(id).children[indexTarget(lo)] != lockedWhole; {
		page := p.index.pageOf(p.host.Store(), k, p)
		if p.lock(id, page.target) {
			p.addChildren(id, indexTarget(lo), 1, maxLocksPerRelation)
		}
		k = page.last + 1
	}
}

// lockRow takes the predicate lock on a row that was read, which may be promoted to a page or relation
// lock. It reports whether the whole table is now locked.
func (p *predicateLocks) lockRow(id ssi.ID, k txnproto.Key) bool {
	h, table := p.heldBy(id), heapTarget(k)
	if h.children[table] == lockedWhole {
		return true
	}
	page := p.heap.pageOf(p.host.Store(), k, p)
	if _, ok := h.rows[k]; ok || h.children[page.target] == lockedWhole {
		return false
	}
	h.rows[k] = struct{}{}
	if p.addChildren(id, page.target, 1, maxLocksPerPage) {
		return p.addChildren(id, table, 1-maxLocksPerPage, maxLocksPerRelation) // one page lock replaces the row locks
	}
	return p.addChildren(id, table, 1, maxLocksPerRelation)
}

// unlockRow releases the transaction's predicate lock on a row that it has written, since its write
// lock now protects the row. The lock no longer counts towards promotion.
func (p *predicateLocks) unlockRow(id ssi.ID, k txnproto.Key) {
	h := p.heldBy(id)
	if _, ok := h.rows[k]; !ok {
		return
	}
	delete(h.rows, k)
	if _, page, _ := p.heap.at(k); h.children[page.target] > 0 {
		h.children[page.target]--
		p.addChildren(id, heapTarget(k), -1, maxLocksPerRelation)
	}
}

// newPage returns the target of a new page. If it is split off another, it inherits that page's locks.
func (p *predicateLocks) newPage(splitFrom lockTarget) lockTarget {
	p.lastPage++
	for id := range p.holders.At(splitFrom) {
		p.lock(id, p.lastPage)
	}
	return p.lastPage
}
