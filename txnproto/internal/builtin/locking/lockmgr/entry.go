package lockmgr

import (
	"iter"

	"interleave/txnproto"
)

// Entry is the lock state of one key: its holders and its wait queue. A key with a thinLock has none.
type Entry struct {
	Key         txnproto.Key
	firstHolder *Request   // holders are in order of grant; the first one's prevHolder is the last
	queue       *waitQueue // nil if no request waits
	Held        Group      // the locks of the holders
	numHolders  int32
	id          int32 // index in Table.entries
}

// Request is one transaction's lock on one key. During an upgrade it is both among the holders and
// in the queue.
type Request struct {
	Txn   *Txn
	Entry *Entry
	Held  Lock
	Want  Lock // zero unless the request is waiting

	Upgrade    bool // the request is a waiting upgrade of Held, ahead of all new requests
	skipsQueue bool // see SkipsQueue; out of date while inCohort is set
	inCohort   bool
	pinsKey    bool  // the key is being inserted or deleted under this lock; see KeySpace.pin
	index      int32 // in Txn.requests

	// numBlockers is the number of the request's blockers, which WaitsFor.Expand caches. It is valid
	// only during the graph search whose number is countedIn.
	numBlockers int32
	countedIn   uint64
	arrival     uint64 // its sequence number in the wait queue; see waitQueue.reorder

	nextHolder, prevHolder *Request
	nextWaiter, prevWaiter *Request
}

// Waiting reports whether the request is in its wait queue.
func (r *Request) Waiting() bool { return r.Want != Lock{} }

// SkipsQueue reports whether a waiting request is exempt from FIFO order: it neither blocks other waiters nor is
// blocked by them. Only PostgreSQL's model has such requests.
func (r *Request) SkipsQueue() bool {
	if r.inCohort {
		return r.Entry.queue.cohort.skipsQueue
	}
	return r.skipsQueue
}

// SetSkipsQueue sets SkipsQueue for r and the rest of its cohort. REQUIRES: r is waiting.
func (r *Request) SetSkipsQueue(skips bool) {
	q := r.Entry.queue
	if r.SkipsQueue() {
		q.skipping -= r.Represents()
	}
	if skips {
		q.skipping += r.Represents()
	}
	r.skipsQueue = skips
	if r.inCohort {
		q.cohort.skipsQueue = skips
	}
}

// BlocksRest reports whether waiter r is known to block every waiter behind it.
func (r *Request) BlocksRest() bool {
	q := r.Entry.queue
	return q.plain() && q.wanted.rowModes&^conflicts[r.Want.Row] == 0
}

// Holders yields the granted requests in order of grant.
func (e *Entry) Holders() iter.Seq[*Request] {
	return func(yield func(*Request) bool) {
		for r := e.firstHolder; r != nil; r = r.nextHolder {
			if !yield(r) {
				return
			}
		}
	}
}

// Waiters yields the waiting requests in queue order.
func (e *Entry) Waiters() iter.Seq[*Request] {
	return func(yield func(*Request) bool) {
		for r := e.FirstWaiter(); r != nil; r = r.nextWaiter {
			if !yield(r) {
				return
			}
		}
	}
}

// FirstWaiter returns the head of the wait queue, or nil.
func (e *Entry) FirstWaiter() *Request {
	if e.queue == nil {
		return nil
	}
	return e.queue.head
}

// QueueLen returns the number of waiting requests.
func (e *Entry) QueueLen() int {
	if e.queue == nil {
		return 0
	}
	return len(e.queue.ids)
}

// Wanted returns the locks that the waiters request.
func (e *Entry) Wanted() Group {
	if e.queue == nil {
		return Group{}
	}
	return e.queue.wanted
}

// WaitersAllow reports whether l is compatible with every waiting request.
func (e *Entry) WaitersAllow(l Lock) bool { return e.queue == nil || e.queue.wanted.Allows(l) }

func (e *Entry) unused() bool { return e.numHolders == 0 && e.queue == nil }

// find returns t's request, or nil. It searches the holders or t's requests, whichever are fewer.
func (e *Entry) find(t *Txn) *Request {
	if t.coldState == nil {
		return nil
	}
	if int(e.numHolders) <= len(t.requests) {
		for r := e.firstHolder; r != nil; r = r.nextHolder {
			if r.Txn == t {
				return r
			}
		}
		if e.queue == nil { // with a queue, t's request may be a waiter instead of a holder
			return nil
		}
	}
	for _, r := range t.requests {
		if r.Entry == e {
			return r
		}
	}
	return nil
}

func (e *Entry) addHolder(r *Request, l Lock) {
	r.Held = l
	e.Held.Add(l)
	r.nextHolder = nil
	if first := e.firstHolder; first != nil {
		last := first.prevHolder
		last.nextHolder, r.prevHolder, first.prevHolder = r, last, r
	} else {
		e.firstHolder, r.prevHolder = r, r
	}
	e.numHolders++
}

func (e *Entry) removeHolder(r *Request) {
	e.Held.remove(r.Held)
	r.Held = Lock{}
	if r.nextHolder != nil {
		r.nextHolder.prevHolder = r.prevHolder
	} else {
		e.firstHolder.prevHolder = r.prevHolder
	}
	if r != e.firstHolder {
		r.prevHolder.nextHolder = r.nextHolder
	} else {
		e.firstHolder = r.nextHolder
	}
	e.numHolders--
}

// SetHeld changes the lock of holder r, without checking for conflicts.
func (e *Entry) SetHeld(r *Request, l Lock) {
	e.Held.remove(r.Held)
	e.Held.Add(l)
	r.Held = l
}
