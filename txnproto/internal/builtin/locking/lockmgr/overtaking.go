package lockmgr

// Overtaking
//
// PostgreSQL's model changes the order of a row's waiters. None of these functions grants a lock, and each requires that
// the upgrades stay at the head of the queue, and that a cohort stays consecutive.

// Waiter returns the request that has n others ahead of it. REQUIRES: n < e.QueueLen().
func (e *Entry) Waiter(n int) *Request {
	r := e.queue.head
	for range n {
		r = r.nextWaiter
	}
	return r
}

// InOrderOfEpochs reports whether no waiter of e has been moved ahead of one whose wait began earlier.
// REQUIRES: e has waiters.
func (e *Entry) InOrderOfEpochs() bool { return !e.queue.overtaken }

// MoveToHead makes waiter r the first of several. REQUIRES: the next release grants it.
func (r *Request) MoveToHead() {
	r.move(nil)
	r.arrival = 0
}

// MoveBehind puts waiter r directly behind another one.
func (r *Request) MoveBehind(after *Request) {
	r.move(after)
	q := r.Entry.queue
	q.overtaken = true
	for w := r.nextWaiter; w != nil; w = w.nextWaiter { // see waitQueue.reorder
		q.arrivals++
		w.arrival = q.arrivals
	}
}

func (r *Request) move(after *Request) {
	q, want, skips := r.Entry.queue, r.Want, r.SkipsQueue()
	q.remove(r)
	q.insert(r, want, after)
	r.SetSkipsQueue(skips)
}

// Permute puts the waiters of e in the given order. REQUIRES: a release of e follows.
func (tab *Table) Permute(e *Entry, order []*Request) {
	e.queue.reorder(order)
	e.queue.overtaken = true
	tab.reblocked = append(tab.reblocked, order...)
}
