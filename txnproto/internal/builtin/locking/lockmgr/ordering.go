package lockmgr

// Ordered queues
//
// With Table.Precedes, every wait queue is sorted in that order instead of by arrival. Rule 1 then
// applies to upgrades as well as to new requests, and counts only the waiters that precede the requester.
// If transactions precede each other by age, the entry of x after b1 b2 b3 w1(x) w3(x) w2(x) is
//
//	x: T1 X | waiting: T2 X, T3 X
//
// So a transaction waits for one that it precedes only if that one holds a conflicting lock. Each waiter
// that a request is compared with costs a step of CPU time.

// overtakes reports whether the queues are ordered, no waiter that precedes t conflicts with l, and t may pass the rest.
func (tab *Table) overtakes(t *Txn, e *Entry, l Lock) bool {
	if tab.Precedes == nil {
		return false
	}
	for w := range e.Waiters() {
		if tab.Work.Steps++; tab.Precedes(t, w.Txn) {
			break
		}
		if Conflict(w.Want, l) {
			return false
		}
	}
	return tab.MayOvertake == nil || e.WaitersAllow(l) || tab.MayOvertake(t, e)
}

// enqueueInOrder adds r behind the waiters that precede it. It searches from the end of the queue at which a
// new transaction usually belongs.
func (tab *Table) enqueueInOrder(r *Request, want Lock) {
	var after *Request
	if tab.NewAtHead {
		for w := range r.Entry.Waiters() {
			if tab.Work.Steps++; tab.Precedes(r.Txn, w.Txn) {
				break
			}
			after = w
		}
	} else if q := r.Entry.queue; q != nil {
		for after = q.tail; after != nil; after = after.prevWaiter {
			if tab.Work.Steps++; !tab.Precedes(r.Txn, after.Txn) {
				break
			}
		}
	}
	tab.EnqueueAfter(r, want, after)
	r.Entry.queue.reordered = true
}
