package policy

import (
	"iter"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// Admission decides which request leaves a queue.
//
// Every request passes the queue of --mpl before its first attempt and after each backoff, even if there is no limit. In an
// open loop, it first passes the queue in which arrivals wait for one of the --clients. Each queue has its own instance.
type Admission interface {
	// Next returns the waiting request that starts now, or nil to leave them all waiting. It is called for as long as a
	// request waits and the queue's limit leaves room. After nil, it is called again when a request joins or leaves the
	// queue or stops running, and as Queue.WakeAfter asks.
	Next(q Queue) *Request
}

// Queue is what an admission policy sees during a call. The waiting requests are in the order in which they joined it, and
// there is at least one. Only this module implements Queue, and may add methods.
type Queue interface {
	// First and Last return the requests at the two ends of the queue.
	First() *Request
	Last() *Request
	// FirstOf returns the first waiting request of a class, or nil.
	FirstOf(class txnproto.ClassID) *Request
	// Waiting yields all waiting requests. An overloaded open loop has very many, so bound the search.
	Waiting() iter.Seq[*Request]
	// Len returns the number of waiting requests.
	Len() int
	// Running returns the requests that have left the queue and still count towards its limit, in no particular order.
	Running() []*Request
	// Age returns the time since r arrived.
	Age(r *Request) time.Duration
	// Now returns the time.
	Now() event.Time
	// WakeAfter asks for another call after at most d.
	WakeAfter(d time.Duration)
}

func init() {
	Register(&Policy{Name: "fifo", Help: "in the order of joining the queue", NewAdmission: func(Env) Admission { return firstIn{} }})
	Register(&Policy{Name: "lifo", Help: "the request that joined the queue last", NewAdmission: func(Env) Admission { return lastIn{} }})
	Register(&Policy{
		Name: "priority", Help: "the class with the highest priority, without preemption",
		NewAdmission: func(e Env) Admission { return byPriority{len(e.Classes)} },
	})
}

type firstIn struct{}

// Next implements Admission.
func (firstIn) Next(q Queue) *Request { return q.First() }

type lastIn struct{}

// Next implements Admission.
func (lastIn) Next(q Queue) *Request { return q.Last() }

type byPriority struct{ classes int }

// Next implements Admission. Among equal priorities it keeps the order of the queue.
func (p byPriority) Next(q Queue) *Request {
	best := q.First()
	for class := range p.classes {
		r := q.FirstOf(txnproto.ClassID(class))
		if r != nil && (r.Priority > best.Priority || r.Priority == best.Priority && r.Queued < best.Queued) {
			best = r
		}
	}
	return best
}
