package policies

import (
	"iter"
	"time"

	"interleave/internal/base/userbug"
	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/policy"
)

// view is a Queue as its policy sees it.
type view struct{ q *Queue }

// follow returns the entry that a link points to. While that is nil, it draws requests from the backlog.
func (v view) follow(link **Entry) *Entry {
	for *link == nil && v.q.Len() > v.q.drawn {
		v.q.backlog.Draw()
	}
	return *link
}

// First implements policy.Queue.
func (v view) First() *policy.Request { return &v.follow(&v.q.all.first).Request }

// Last implements policy.Queue.
func (v view) Last() *policy.Request {
	for v.q.Len() > v.q.drawn {
		v.q.backlog.Draw()
	}
	return &v.q.all.last.Request
}

// FirstOf implements policy.Queue.
func (v view) FirstOf(class txnproto.ClassID) *policy.Request {
	if int(class) >= len(v.q.byClass) {
		return nil
	}
	if e := v.follow(&v.q.byClass[class].first); e != nil {
		return &e.Request
	}
	return nil
}

// Waiting implements policy.Queue.
func (v view) Waiting() iter.Seq[*policy.Request] {
	return func(yield func(*policy.Request) bool) {
		for e := v.follow(&v.q.all.first); e != nil && yield(&e.Request); {
			e = v.follow(&e.links[amongAll].next)
		}
	}
}

// Len implements policy.Queue.
func (v view) Len() int { return v.q.Len() }

// Running implements policy.Queue.
func (v view) Running() []*policy.Request {
	q := v.q
	q.shown = q.shown[:0]
	for _, e := range q.running {
		q.shown = append(q.shown, &e.Request)
	}
	return q.shown
}

// Now implements policy.Queue.
func (v view) Now() event.Time { return v.q.clock.Now() }

// Age implements policy.Queue.
func (v view) Age(r *policy.Request) time.Duration { return v.Now().Sub(r.Arrival) }

// maxWakeUps bounds the wake-ups between two admissions. A policy that polls every nanosecond and never admits would
// otherwise need hours to reach the time at which the run counts as stalled.
const maxWakeUps = 1_000_000

// WakeAfter implements policy.Queue.
func (v view) WakeAfter(d time.Duration) {
	q, now := v.q, v.Now()
	// A wait that the policy computes can be rounded down to 0, or be over by now on a real clock.
	at := now.Add(min(max(d, 1), longestWait))
	if now < q.wakeAt && q.wakeAt <= at {
		return
	}
	q.wakeUps++
	if q.wakeUps > maxWakeUps {
		panic(userbug.Errorf("admission policy %s was woken %d times without starting a request:\n"+
			"want Next to return one, or a longer wait than WakeAfter(%v)", q.set.admission.Name, maxWakeUps, d))
	}
	q.wakeAt = at
	q.clock.WakeAt(at)
}
