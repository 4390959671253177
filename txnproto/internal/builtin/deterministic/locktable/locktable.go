// Package locktable is the lock manager of deterministic protocols, which request locks in a predetermined order.
package locktable

import (
	"slices"

	"interleave/internal/base/freelist"
	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

// Table is a shard's lock manager, with a FIFO queue for each locked key. Transactions request
// all their locks at once, in the global order, and never upgrade them. A request is granted when
// it is compatible with every request ahead of it in the queue.
//
// A range lock is a shared lock on every key in the range, present or not.
//
// Invariant: the owner of a range lock has a request in every queue within the range. A queue that
// is created later starts with these requests.
type Table struct {
	mode Mode

	index      keymap.Map                // key → queueID
	ordered    *keymap.Ordered[struct{}] // the keys of index; nil until the first range lock
	queues     []lockQueue               // by queueID
	freeQueues []queueID

	requests     []request // by requestID
	freeRequests []requestID
	owners       []owner     // by Ref
	ranges       []rangeLock // in the order requested

	granted  []Ref // reused for the result of Release
	blockers []Ref // reused for the result of FirstWait
}

// Ref is the caller's number for a transaction, from 1. The table's memory grows with the highest one.
type Ref int32

// Queues and requests are identified by their positions in the pools; 0 is none.
type (
	queueID   int32
	requestID int32
)

// Mode is the value of the parameter locks.
type Mode string

// The modes.
const (
	Shared     Mode = "shared"    // reads take shared locks, and writes exclusive ones
	Exclusive  Mode = "exclusive" // all row locks are exclusive
	WholeShard Mode = "shard"     // every transaction locks only shardKey, exclusively
)

const shardKey txnproto.Key = 0

// lockQueue lists the requests for one key. The granted ones precede the waiting ones.
type lockQueue struct {
	key         txnproto.Key
	head, tail  requestID
	firstWaiter requestID
	waiters     int32
}

type request struct {
	owner      Ref
	queue      queueID
	next, prev requestID // its neighbours in the queue
	sibling    requestID // the owner's next request
	exclusive  bool
	granted    bool
}

// owner lists a transaction's requests.
type owner struct {
	first, last requestID
	waiting     int32 // number of requests that are not granted
	hasRange    bool
}

// rangeLock is a shared lock on [lo, hi).
type rangeLock struct {
	owner  Ref
	lo, hi txnproto.Key
}

// New returns an empty table.
func New(mode Mode) Table {
	return Table{mode: mode, queues: make([]lockQueue, 1), requests: make([]request, 1)}
}

// Acquire requests all of a transaction's locks. REQUIRES: claims is sorted.
func (t *Table) Acquire(o Ref, claims []txnproto.Claim) {
	t.addOwner(o)
	if t.mode == WholeShard {
		t.enqueue(o, t.queueFor(shardKey, o), true)
		return
	}
	for i := range claims {
		if c := &claims[i]; !c.Ranged() {
			t.enqueue(o, t.queueFor(c.Key, o), c.Exclusive || t.mode == Exclusive)
		}
	}
	for i := range claims {
		if c := &claims[i]; c.Ranged() {
			t.acquireRange(o, c.Key, c.End)
		}
	}
}

// Restore reacquires the locks of an in-doubt transaction, and reports whether its locks were free.
// Several transactions may be in doubt at once, so under WholeShard they share the lock.
func (t *Table) Restore(o Ref, claims []txnproto.Claim) bool {
	if t.mode == WholeShard {
		t.addOwner(o)
		t.enqueue(o, t.queueFor(shardKey, o), false)
	} else {
		t.Acquire(o, claims)
	}
	return t.HoldsAll(o)
}

// HoldsAll reports whether every request of o has been granted.
func (t *Table) HoldsAll(o Ref) bool { return t.owners[o].waiting == 0 }

func (t *Table) addOwner(o Ref) {
	for int(o) >= len(t.owners) {
		t.owners = append(t.owners, owner{})
	}
	t.owners[o] = owner{}
}

// enqueue appends a request to a queue, and grants it if there is no conflict.
func (t *Table) enqueue(o Ref, queue queueID, exclusive bool) {
	id := freelist.Index(&t.requests, &t.freeRequests)
	q := &t.queues[queue]
	granted := q.head == 0 || !exclusive && q.firstWaiter == 0 && !t.requests[q.tail].exclusive
	t.requests[id] = request{owner: o, queue: queue, prev: q.tail, exclusive: exclusive, granted: granted}
	if q.tail != 0 {
		t.requests[q.tail].next = id
	} else {
		q.head = id
	}
	q.tail = id
	own := &t.owners[o]
	if own.last != 0 {
		t.requests[own.last].sibling = id
	} else {
		own.first = id
	}
	own.last = id
	if granted {
		return
	}
	own.waiting++
	q.waiters++
	if q.firstWaiter == 0 {
		q.firstWaiter = id
	}
}

// queueFor returns the queue of k. A new queue starts with the range locks that cover k, apart
// from those of the requester.
func (t *Table) queueFor(k txnproto.Key, requester Ref) queueID {
	ref := t.index.Ref(k)
	if *ref != 0 {
		return queueID(*ref)
	}
	id := freelist.Index(&t.queues, &t.freeQueues)
	t.queues[id] = lockQueue{key: k}
	*ref = int32(id)
	if t.ordered != nil {
		t.ordered.Set(k, struct{}{})
	}
	for i := range t.ranges {
		if r := &t.ranges[i]; r.lo <= k && k < r.hi && r.owner != requester {
			t.enqueueForRange(r.owner, id)
		}
	}
	return id
}

// acquireRange requests a shared lock on [lo, hi).
func (t *Table) acquireRange(o Ref, lo, hi txnproto.Key) {
	if t.ordered == nil {
		t.ordered = &keymap.Ordered[struct{}]{}
		t.index.Each(func(k txnproto.Key, _ int32) { t.ordered.Set(k, struct{}{}) })
	}
	t.owners[o].hasRange = true
	t.ranges = append(t.ranges, rangeLock{o, lo, hi})
	for k, _, ok := t.ordered.Ceil(lo); ok && k < hi; k, _, ok = t.ordered.Ceil(k + 1) {
		t.enqueueForRange(o, queueID(t.index.Get(k)))
	}
}

// enqueueForRange appends a shared request unless o already has one in the queue. That could only
// be the last one, since transactions request their locks one after another.
func (t *Table) enqueueForRange(o Ref, queue queueID) {
	if tail := t.queues[queue].tail; tail == 0 || t.requests[tail].owner != o {
		t.enqueue(o, queue, false)
	}
}

// Release removes all of o's requests, granted or not. It returns the transactions that hold all
// their locks as a result. The slice is valid until the next call.
func (t *Table) Release(o Ref) []Ref {
	own := t.owners[o]
	t.owners[o] = owner{}
	if own.hasRange {
		t.ranges = slices.DeleteFunc(t.ranges, func(r rangeLock) bool { return r.owner == o })
	}
	t.granted = t.granted[:0]
	for id := own.first; id != 0; id = t.requests[id].sibling {
		t.dequeue(id)
		t.freeRequests = append(t.freeRequests, id)
	}
	return t.granted
}

// dequeue removes a request from its queue, and deletes the queue if it is then empty.
func (t *Table) dequeue(id requestID) {
	r := t.requests[id]
	q := &t.queues[r.queue]
	if r.prev != 0 {
		t.requests[r.prev].next = r.next
	} else {
		q.head = r.next
	}
	if r.next != 0 {
		t.requests[r.next].prev = r.prev
	} else {
		q.tail = r.prev
	}
	if q.firstWaiter == id {
		q.firstWaiter = r.next
	}
	if !r.granted {
		q.waiters--
	}
	if q.head == 0 {
		t.index.Delete(q.key)
		if t.ordered != nil {
			t.ordered.Delete(q.key)
		}
		t.freeQueues = append(t.freeQueues, r.queue)
		return
	}
	t.grantWaiters(q)
}

// grantWaiters grants the waiting requests of a queue in order, up to the first that conflicts.
func (t *Table) grantWaiters(q *lockQueue) {
	for q.firstWaiter != 0 {
		r := &t.requests[q.firstWaiter]
		if q.head != q.firstWaiter && (r.exclusive || t.requests[r.prev].exclusive) {
			return
		}
		r.granted = true
		q.waiters--
		q.firstWaiter = r.next
		own := &t.owners[r.owner]
		if own.waiting--; own.waiting == 0 {
			t.granted = append(t.granted, r.owner)
		}
	}
}
