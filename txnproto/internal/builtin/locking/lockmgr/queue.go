package lockmgr

import (
	"slices"

	"interleave/txnproto"
)

// waitQueue holds the waiting requests of one key: upgrades first, then new requests, each in FIFO order.
type waitQueue struct {
	head, tail *Request
	wanted     Group
	arrivals   uint64 // the highest Request.arrival so far
	skipping   int    // waiters with SkipsQueue
	reordered  bool   // it has had another order since it was last empty
	overtaken  bool   // since then, PostgreSQL's model has moved a waiter; see overtaking.go
	cohort     cohort
	descents   int // under an Order, the waiters that it prefers to the one just ahead
	// The waiters' transactions and wanted row modes, in queue order. Scanning these is several times
	// as fast as following the links of a long queue.
	ids   []txnproto.TxnID
	modes []Mode

	// These let a cycle search skip requests whose blockers it has reached; see
	// Request.alreadyExpanded.
	search     uint64 // the last cycle search that expanded a request for X in this queue
	expandedTo uint64 // the highest Request.arrival among those requests
}

// fifo reports whether the new requests are in order of arrival, and none of them skips the queue.
func (q *waitQueue) fifo() bool { return q.skipping == 0 && !q.reordered }

// plain reports whether the queue is FIFO and has only new requests for the row, as is usual for a hot
// row. The row modes of the waiters then determine which of them block each other.
func (q *waitQueue) plain() bool { return q.fifo() && q.wanted.gapModes == 0 && !q.head.Upgrade }

// insert makes r wait for want behind after, or at the head if after is nil.
func (q *waitQueue) insert(r *Request, want Lock, after *Request) {
	q.arrivals++
	r.Want, r.arrival = want, q.arrivals
	q.wanted.Add(want)
	i := 0
	if r.prevWaiter = after; after != nil {
		i = q.position(after) + 1
		r.nextWaiter, after.nextWaiter = after.nextWaiter, r
	} else {
		r.nextWaiter, q.head = q.head, r
	}
	q.ids, q.modes = slices.Insert(q.ids, i, r.Txn.ID), slices.Insert(q.modes, i, want.Row)
	if r.nextWaiter != nil {
		r.nextWaiter.prevWaiter = r
	} else {
		q.tail = r
	}
}

func (q *waitQueue) remove(r *Request) {
	i := q.position(r)
	q.ids, q.modes = slices.Delete(q.ids, i, i+1), slices.Delete(q.modes, i, i+1)
	q.wanted.remove(r.Want)
	r.LeaveCohort()
	r.SetSkipsQueue(false)
	r.Want, r.Upgrade = Lock{}, false
	if r.prevWaiter != nil {
		r.prevWaiter.nextWaiter = r.nextWaiter
	} else {
		q.head = r.nextWaiter
	}
	if r.nextWaiter != nil {
		r.nextWaiter.prevWaiter = r.prevWaiter
	} else {
		q.tail = r.prevWaiter
	}
	r.nextWaiter, r.prevWaiter = nil, nil
}

// setWant changes the lock that r waits for.
func (q *waitQueue) setWant(r *Request, want Lock) {
	q.wanted.remove(r.Want)
	q.wanted.Add(want)
	r.Want, q.modes[q.position(r)] = want, want.Row
}

// appendConflicting appends the transactions ahead of r whose row modes conflict with r's.
func (q *waitQueue) appendConflicting(dst []txnproto.TxnID, r *Request) []txnproto.TxnID {
	ids, conflicting := q.ids[:q.position(r)], conflicts[r.Want.Row]
	n := len(dst)
	dst = append(dst, ids...)
	if q.wanted.rowModes&^conflicting == 0 {
		return dst
	}
	for i, m := range q.modes[:len(ids)] { // without a branch, which mixed modes would make unpredictable
		dst[n] = ids[i]
		n += int(conflicting >> m & 1)
	}
	return dst[:n]
}

// position returns the number of requests ahead of r. It takes constant time at either end.
func (q *waitQueue) position(r *Request) int {
	if r == q.tail {
		return len(q.ids) - 1
	}
	return slices.Index(q.ids, r.Txn.ID)
}

// reorder puts the waiters in the given order. It renumbers them as if they had arrived in that order, because a cycle
// search compares Request.arrival to tell which of two requests is ahead.
func (q *waitQueue) reorder(order []*Request) {
	var previous *Request
	for i, r := range order {
		q.arrivals++
		r.arrival = q.arrivals
		q.ids[i], q.modes[i] = r.Txn.ID, r.Want.Row
		r.prevWaiter, r.nextWaiter = previous, nil
		if previous != nil {
			previous.nextWaiter = r
		}
		previous = r
	}
	q.head, q.tail = order[0], previous
}
