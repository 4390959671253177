package lockmgr

import "iter"

// A cohort is a run of consecutive waiters that a scan of their queue treats as one. They hold nothing on the key,
// want the same row mode, and share the flag SkipsQueue. That mode conflicts with itself, so only the first of them can
// be granted next. A queue has at most one cohort.
//
// PostgreSQL's model forms cohorts, because each commit on a hot row changes all its waiters in the same way.
// Policy.OnNewBlocker is called only for the first member.
type cohort struct {
	last       *Request
	size       int
	skipsQueue bool
}

// HasCohort reports whether some waiters of e form a cohort. REQUIRES: e has waiters.
func (e *Entry) HasCohort() bool { return e.queue.cohort.size > 0 }

// JoinCohort appends waiter r to the cohort of its queue, or starts one. It reports whether r qualifies.
func (r *Request) JoinCohort() bool {
	c := &r.Entry.queue.cohort
	if r.Held != (Lock{}) || r.Want.Gap != None || !Conflict(r.Want, r.Want) {
		return false
	}
	if c.size > 0 && (r.prevWaiter != c.last || r.Want != c.last.Want || r.skipsQueue != c.skipsQueue) {
		return false
	}
	r.inCohort = true
	*c = cohort{last: r, size: c.size + 1, skipsQueue: r.skipsQueue}
	return true
}

// LeaveCohort takes r out of its cohort, if it is in one. REQUIRES: r is the first member, or is leaving the queue.
func (r *Request) LeaveCohort() {
	if !r.inCohort {
		return
	}
	c := &r.Entry.queue.cohort
	r.inCohort, r.skipsQueue = false, c.skipsQueue
	c.size--
	if c.last == r {
		c.last = r.prevWaiter
	}
}

// Represents returns the number of waiters that r stands for in DistinctWaiters.
func (r *Request) Represents() int {
	if r.inCohort {
		return r.Entry.queue.cohort.size
	}
	return 1
}

// nextDistinct returns the waiter behind r and its cohort.
func (r *Request) nextDistinct() *Request {
	if r.inCohort {
		return r.Entry.queue.cohort.last.nextWaiter
	}
	return r.nextWaiter
}

// DistinctWaiters is like Waiters, but yields only the first member of the cohort. The current request may join or leave
// the cohort.
func (e *Entry) DistinctWaiters() iter.Seq[*Request] {
	return func(yield func(*Request) bool) {
		for r := e.FirstWaiter(); r != nil; r = r.nextDistinct() {
			if !yield(r) {
				return
			}
		}
	}
}
