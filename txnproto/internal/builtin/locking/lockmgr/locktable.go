package lockmgr

import (
	"fmt"
	"math"

	"interleave/internal/base/freelist"
	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

// Keys of the lock table that are not rows.
const (
	// Supremum is the key under which the gap after the last key is locked. A row with this key would
	// share its entry, which is harmless because no scan includes it.
	Supremum txnproto.Key = math.MaxUint64
	// TableKey stands for the shard's whole table in multiple-granularity locking.
	TableKey = Supremum - 1
)

// Table is the lock table: the holders and the wait queue of each locked key. Its rules are:
//
//  1. Queueing. A new request is granted if it is compatible with all holders and all waiters.
//     Otherwise it joins the tail of the queue. With only S and X this is FIFO order, so readers
//     cannot starve a writer.
//  2. Upgrade (conversion). A holder that requests a stronger mode must be compatible only with the
//     other holders. If it is not, it waits ahead of all new requests: they may be waiting for it,
//     and queueing behind them would deadlock.
//  3. Release. The queue is scanned from its head, and every request that now satisfies rule 1 or 2
//     is granted. A granting policy may choose other waiters first; see granting.go.
//
// After r1(x) r2(x) w3(x) w1(x), the entry of x is
//
//	x: T1 S, T2 S | waiting: T1 X, T3 X
//
// T1 gets X when T2 releases its lock, although T3 asked first.
type Table struct {
	// Barging relaxes rule 1 as PostgreSQL does: a new request for a row ignores the waiters.
	Barging bool
	// Precedes, if set, is a total order of transactions that replaces FIFO order; see ordering.go.
	Precedes func(a, b *Txn) bool
	// NewAtHead says that a new transaction usually precedes all waiters, so its place is searched from the head.
	NewAtHead bool
	// MayOvertake, if set, can forbid t to pass the conflicting waiters of e that it precedes. The policy must then
	// reject t's request, since it may have no blocker to wait for.
	MayOvertake func(t *Txn, e *Entry) bool
	// QuietOvertaking omits Policy.OnNewBlocker for the waiters that a granting policy passes over.
	QuietOvertaking bool
	// Work counts lock requests (Checks) and visited waiters (Steps), which the host charges as CPU time.
	Work *txnproto.Work
	Txns []*Txn // by slot

	index        keymap.Map // key -> index in entries, or a thinLock
	sorted       *KeySet    // the locked keys; nil unless KeepSorted was called
	entries      []*Entry   // entries[0] is nil
	freeEntries  []*Entry
	freeQueues   []*waitQueue
	freeRequests []*Request
	granting     granting

	// Events that Manager.Settle consumes.
	granted   []*Txn     // transactions whose waiting requests were granted
	reblocked []*Request // waiters that may have a new blocker
	scanned   []*Entry   // with Barging, the queues that grantWaiters has scanned
}

// KeySet is an ordered set of keys.
type KeySet struct{ keymap.Ordered[struct{}] }

// Add adds k to the set.
func (s *KeySet) Add(k txnproto.Key) { s.Set(k, struct{}{}) }

// KeepSorted returns a set in which the table maintains its locked keys from now on.
// REQUIRES: the table is empty.
func (tab *Table) KeepSorted() *KeySet {
	tab.sorted = &KeySet{}
	return tab.sorted
}

// Len returns the number of keys with a holder or a waiter.
func (tab *Table) Len() int { return tab.index.Len() }

// entry returns the entry of k, or nil if k is unlocked. It inflates a thin lock.
func (tab *Table) entry(k txnproto.Key) *Entry {
	id := tab.index.Get(k)
	if isThin(id) {
		return tab.inflate(k, thinLock(id))
	}
	return tab.entries[id]
}

// HasWaiters reports whether a request is waiting for k.
func (tab *Table) HasWaiters(k txnproto.Key) bool {
	id := tab.index.Get(k)
	return id > 0 && tab.entries[id].queue != nil
}

// Find returns t's request on k, or nil.
func (tab *Table) Find(t *Txn, k txnproto.Key) *Request {
	if e := tab.entry(k); e != nil {
		return e.find(t)
	}
	return nil
}

// Held returns the lock that t holds on k.
func (tab *Table) Held(t *Txn, k txnproto.Key) Lock {
	if id := tab.index.Get(k); isThin(id) && thinLock(id).slot() == t.Slot {
		return thinLock(id).held()
	}
	if r := tab.Find(t, k); r != nil {
		return r.Held
	}
	return Lock{}
}

// Acquire requests l on k for t, under rules 1 and 2. It returns nil if l is granted, and otherwise
// the request, which is in the wait queue. REQUIRES: t is not waiting.
func (tab *Table) Acquire(t *Txn, k txnproto.Key, l Lock) (waiting *Request) {
	if tab.acquireThin(t, k, l) {
		return nil
	}
	e := tab.entry(k)
	r := e.find(t)
	if r != nil {
		if Covers(r.Held, l) || tab.upgrade(r, JoinLocks(r.Held, l)) {
			return nil
		}
		return r
	}
	tab.Work.Checks++
	r, t.Keys = tab.newRequest(t, e), append(t.Keys, k)
	switch {
	case e.Held.Allows(l) && (e.WaitersAllow(l) || tab.overtakes(t, e, l)):
		e.addHolder(r, l)
	case e.Held.Allows(l) && tab.Barging && l.Gap == None:
		e.addHolder(r, l)
		tab.NoteNewBlocker(r, Lock{}, l)
	default:
		tab.enqueue(r, l)
		return r
	}
	return nil
}

// upgrade applies rule 2 to holder r, and reports whether l was granted.
func (tab *Table) upgrade(r *Request, l Lock) bool {
	tab.Work.Checks++
	e, old := r.Entry, r.Held
	granted := tab.canUpgrade(r, l)
	if granted {
		e.SetHeld(r, l)
	} else {
		tab.enqueue(r, l)
	}
	tab.NoteNewBlocker(r, old, l)
	return granted
}

// canUpgrade reports whether holder r can be granted l without a wait.
func (tab *Table) canUpgrade(r *Request, l Lock) bool {
	return r.Entry.Held.AllowsExcept(r.Held, l) && (tab.Precedes == nil || tab.overtakes(r.Txn, r.Entry, l))
}

// enqueue adds a new request at the tail of its queue, or an upgrade behind the last upgrade.
func (tab *Table) enqueue(r *Request, want Lock) {
	if tab.Precedes != nil {
		tab.enqueueInOrder(r, want)
		return
	}
	r.Upgrade = r.Held != Lock{}
	var after *Request
	if q := r.Entry.queue; q != nil && !r.Upgrade {
		after = q.tail
	} else {
		for w := r.Entry.FirstWaiter(); w != nil && w.Upgrade; w = w.nextWaiter {
			after = w
		}
	}
	tab.EnqueueAfter(r, want, after)
}

// EnqueueAfter makes r wait for want behind after, or at the head of the queue if after is nil.
func (tab *Table) EnqueueAfter(r *Request, want Lock, after *Request) {
	e := r.Entry
	if e.queue == nil {
		e.queue = freelist.Record(&tab.freeQueues)
		e.queue.reordered, e.queue.overtaken = false, false
	}
	e.queue.insert(r, want, after)
	e.queue.descents += tab.descentsAt(r)
}

func (tab *Table) dequeue(r *Request) {
	e := r.Entry
	e.queue.descents -= tab.descentsAt(r)
	if e.queue.remove(r); e.queue.head == nil {
		tab.freeQueues, e.queue = append(tab.freeQueues, e.queue), nil
	}
}

// grantWaiters applies rule 3 to e.
func (tab *Table) grantWaiters(e *Entry) {
	if e.queue != nil && tab.granting.policy != nil {
		tab.grantChosen(e)
	}
	if e.queue == nil {
		return
	}
	var ahead Group // the requests that were visited and still wait
	behind := e.queue.wanted
	for r := e.queue.head; r != nil; {
		tab.Work.Steps++
		next, want := r.nextWaiter, r.Want
		behind.remove(want)
		if (r.Upgrade || r.SkipsQueue() || ahead.Allows(want)) && e.Held.AllowsExcept(r.Held, want) {
			tab.grantWaiter(r)
			r = next
			continue
		}
		if !r.SkipsQueue() {
			ahead.Add(want)
			if tab.Precedes != nil && ahead.blocksAll(&behind) {
				break
			}
			upgradesLeft := next != nil && next.Upgrade
			if q := e.queue; !upgradesLeft && q.fifo() {
				if tab.Barging && ahead.blocksAll(&behind) { // is charged for the whole queue
					tab.Work.Steps += uint64(len(q.ids) - 1 - q.position(r))
					break
				}
				if ahead.rowModes.has(X) && behind.gapModes == 0 {
					break // a waiting X blocks all the remaining requests
				}
			}
		}
		tab.Work.Steps += uint64(r.Represents() - 1)
		r = r.nextDistinct()
	}
	if tab.Barging {
		tab.scanned = append(tab.scanned, e)
	}
}

func (tab *Table) grantWaiter(r *Request) {
	e, old, want := r.Entry, r.Held, r.Want
	overtakes := r != e.queue.head
	tab.dequeue(r)
	if old == (Lock{}) {
		e.addHolder(r, want)
	} else {
		e.SetHeld(r, JoinLocks(old, want))
	}
	if old != (Lock{}) || overtakes && tab.Barging { // it may block waiters that were ahead of it
		tab.NoteNewBlocker(r, old, want)
	}
	tab.granted = append(tab.granted, r.Txn)
}

// CanAcquire reports whether Acquire would grant l on k without a wait.
func (tab *Table) CanAcquire(t *Txn, k txnproto.Key, l Lock) bool {
	e := tab.entry(k)
	if e == nil {
		return true
	}
	r := e.find(t)
	if r == nil {
		return e.Held.Allows(l) && (tab.Barging || e.WaitersAllow(l) || tab.overtakes(t, e, l))
	}
	return Covers(r.Held, l) || tab.canUpgrade(r, JoinLocks(r.Held, l))
}

// Force grants l on k to t without checking for conflicts. It records a lock that t logically holds
// already, such as an inherited gap lock. t may be waiting, even for k.
func (tab *Table) Force(t *Txn, k txnproto.Key, l Lock) {
	e := tab.entry(k)
	if e == nil {
		e = tab.newEntry(k)
		tab.addSorted(k)
	}
	r := e.find(t)
	var old Lock
	switch {
	case r == nil:
		r, t.Keys = tab.newRequest(t, e), append(t.Keys, k)
		e.addHolder(r, l)
	case r.Held == Lock{}: // its waiting request becomes an upgrade
		want := r.Want
		tab.dequeue(r)
		e.addHolder(r, l)
		tab.enqueue(r, JoinLocks(l, want))
	default:
		old = r.Held
		e.SetHeld(r, JoinLocks(old, l))
		if r.Waiting() {
			e.queue.setWant(r, JoinLocks(r.Want, l))
		}
	}
	tab.NoteNewBlocker(r, old, JoinLocks(r.Held, r.Want))
}

// NoteNewBlocker records the waiters that r starts to block as its held or wanted lock changes from
// old to l. These are new edges of the waits-for graph, which the deadlock policy must see. A request
// that follows rule 1 adds none: it is compatible with the waiters, or queued behind them. In an
// ordered queue, the waiters that r precedes are omitted: they may always have to wait for it.
func (tab *Table) NoteNewBlocker(r *Request, old, l Lock) {
	for w := r.Entry.FirstWaiter(); w != nil; w = w.nextDistinct() {
		if tab.Precedes != nil && tab.Precedes(r.Txn, w.Txn) {
			return
		}
		if w != r && !Conflict(w.Want, old) && Conflict(w.Want, l) {
			tab.reblocked = append(tab.reblocked, w)
		}
	}
}

// Reorder puts the waiters of e in the given order, and grants those that are then unblocked.
// REQUIRES: e has no cohort.
func (tab *Table) Reorder(e *Entry, order []*Request) {
	e.queue.reorder(order)
	e.queue.reordered = true
	tab.reblocked = append(tab.reblocked, order...)
	tab.grantWaiters(e)
}

// cancel removes r from its wait queue. A cancelled upgrade keeps the lock that it holds.
func (tab *Table) cancel(r *Request) {
	e := r.Entry
	tab.dequeue(r)
	if r.Held == (Lock{}) {
		r.Txn.forget(e.Key)
		tab.freeRequest(r)
	}
	tab.afterRelease(e)
}

// remove removes a granted request from its entry. The caller must remove its key from Txn.Keys,
// and call afterRelease.
func (tab *Table) remove(r *Request) {
	if r.Waiting() {
		panic(fmt.Sprintf("locking: %v releases key %d while it waits for it", r.Txn.ID, r.Entry.Key))
	}
	r.Entry.removeHolder(r)
	tab.freeRequest(r)
}

// afterRelease grants the waiters of e that are no longer blocked, and frees e if it is unused.
func (tab *Table) afterRelease(e *Entry) {
	tab.grantWaiters(e)
	if e.unused() {
		tab.unlock(e.Key)
		tab.freeEntries = append(tab.freeEntries, e)
	}
}

func (tab *Table) addSorted(k txnproto.Key) {
	if tab.sorted != nil {
		tab.sorted.Add(k)
	}
}

// unlock removes k, which has a thin lock or an unused entry.
func (tab *Table) unlock(k txnproto.Key) {
	tab.index.Delete(k)
	if tab.sorted != nil {
		tab.sorted.Delete(k)
	}
}

// newEntry takes an entry for k from the pool. A freed entry has no holders or waiters, so it needs no reset.
func (tab *Table) newEntry(k txnproto.Key) *Entry {
	e := freelist.Record(&tab.freeEntries)
	if e.id == 0 {
		e.id = int32(len(tab.entries))
		tab.entries = append(tab.entries, e)
	}
	e.Key, *tab.index.Ref(k) = k, e.id
	return e
}

// newRequest takes a request from the pool. A freed request neither holds nor wants a lock, and pins no key.
func (tab *Table) newRequest(t *Txn, e *Entry) *Request {
	t.ensureColdState()
	r := freelist.Record(&tab.freeRequests)
	r.Txn, r.Entry, r.index = t, e, int32(len(t.requests))
	t.requests = append(t.requests, r)
	return r
}

func (tab *Table) freeRequest(r *Request) {
	t := r.Txn
	last := t.requests[len(t.requests)-1]
	t.requests[r.index], last.index = last, r.index
	t.requests = t.requests[:len(t.requests)-1]
	tab.freeRequests = append(tab.freeRequests, r)
}
