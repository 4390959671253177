package policies

import (
	"iter"

	"interleave/internal/base/freelist"
	"interleave/internal/base/userbug"
	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/policy"
)

// Clock is the time of the clients that own a Queue.
type Clock interface {
	// Now returns the virtual or real time of the run.
	Now() event.Time
	// WakeAt must lead to a call of Queue.Admit at that time, if there is room then.
	WakeAt(t event.Time)
}

// Backlog is implemented by a Clock that holds further requests behind those of its Queue. Their programs are drawn only
// when the policy looks at them, because some workloads choose among the rows that have been inserted so far.
type Backlog interface {
	// Undrawn returns their number.
	Undrawn() int
	// Draw passes the first of them to Queue.Push.
	Draw()
}

// Queue has the requests that wait for one limit, those that count towards it, and an instance of the admission policy.
// Its owner knows the limit. After every change, it calls Admit until there is no room or the result is nil.
//
// No operation takes longer for a longer queue, unless the policy searches it.
type Queue struct {
	set     *Set
	policy  policy.Admission
	clock   Clock
	backlog Backlog // may be nil

	all     list
	byClass []list
	drawn   int // the length of all
	running []*Entry
	shown   []*policy.Request // the buffer of view.Running

	wakeAt    event.Time // the earliest wake-up that is pending, if it is in the future
	wakeUps   int        // since the last admission
	refused   int        // the requests that the last call of Admit has left waiting, if it started none
	refusedAt event.Time
	idleSince event.Time // see Set.IdleSince
}

// NewQueue returns an empty queue. The name identifies its random stream.
func (s *Set) NewQueue(name string, clock Clock) *Queue {
	q := &Queue{set: s, byClass: make([]list, len(s.classes)), idleSince: event.Never}
	q.policy = construct(s, s.admission, s.admission.NewAdmission, name)
	q.SetClock(clock)
	s.queues = append(s.queues, q)
	return q
}

// SetClock hands the queue to another owner, and forgets the wake-up that the former one owed.
func (q *Queue) SetClock(clock Clock) {
	q.clock, q.wakeAt = clock, 0
	q.backlog, _ = clock.(Backlog)
}

// Len returns the number of waiting requests, including those of the Backlog.
func (q *Queue) Len() int {
	if q.backlog == nil {
		return q.drawn
	}
	return q.drawn + q.backlog.Undrawn()
}

// Running returns the number of running requests.
func (q *Queue) Running() int { return len(q.running) }

// FirstOf returns the first waiting entry of a class, or nil. It ignores the Backlog.
func (q *Queue) FirstOf(class txnproto.ClassID) *Entry {
	return freelist.At(&q.byClass, int(class)).first
}

// Entries yields the waiting entries in order. It ignores the Backlog.
func (q *Queue) Entries() iter.Seq[*Entry] {
	return func(yield func(*Entry) bool) {
		for e := q.all.first; e != nil && yield(e); {
			e = e.links[amongAll].next
		}
	}
}

// Push adds e at the end. REQUIRES: it neither waits nor runs.
func (q *Queue) Push(e *Entry) {
	e.waiting = true
	q.drawn++
	q.all.push(e, amongAll)
	freelist.At(&q.byClass, int(e.Class)).push(e, inClass)
}

// Remove withdraws a request that waits or runs, and reports whether it did either.
func (q *Queue) Remove(e *Entry) bool {
	switch {
	case e.waiting:
		e.waiting = false
		q.drawn--
		q.all.remove(e, amongAll)
		q.byClass[e.Class].remove(e, inClass)
	case e.Running():
		last := q.running[len(q.running)-1]
		q.running[e.running-1], last.running = last, e.running
		q.running, e.running = q.running[:len(q.running)-1], 0
	default:
		return false
	}
	return true
}

// Admit returns the request that the policy starts, which then counts as running, or nil.
func (q *Queue) Admit() *Entry {
	if q.refused > 0 {
		q.set.Deferred += float64(float64(q.refused) * q.clock.Now().Sub(q.refusedAt).Seconds())
		q.refused = 0
	}
	if q.Len() == 0 {
		return nil
	}
	chosen := q.policy.Next(view{q})
	if chosen == nil {
		q.set.Reordered = true
		q.refused, q.refusedAt = q.Len(), q.clock.Now()
		if len(q.running) == 0 {
			q.idleSince = min(q.idleSince, q.refusedAt)
		}
		return nil
	}
	e := q.entryOf(chosen)
	if e != q.all.first {
		q.set.Reordered = true
	}
	q.set.Waited += q.clock.Now().Sub(e.Queued).Seconds()
	q.Remove(e)
	q.running = append(q.running, e)
	e.running = len(q.running)
	q.idleSince, q.wakeUps = event.Never, 0
	return e
}

// entryOf finds a waiting request, in no more steps than the policy has needed to get it.
func (q *Queue) entryOf(r *policy.Request) *Entry {
	if e := q.all.last; e != nil && &e.Request == r {
		return e
	}
	for _, class := range q.byClass {
		if e := class.first; e != nil && &e.Request == r {
			return e
		}
	}
	for e := range q.Entries() {
		if &e.Request == r {
			return e
		}
	}
	panic(userbug.Errorf("admission policy %s: Next returned request %d, which is a copy or does not wait:\n"+
		"want a pointer from Queue.Waiting, First, Last or FirstOf, or nil", q.set.admission.Name, r.ID))
}
