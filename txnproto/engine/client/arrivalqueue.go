package client

import (
	"strconv"

	"interleave/internal/base/freelist"
	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/clienthook"
	"interleave/txnproto/engine/policies"
	"interleave/txnproto/engine/wire"
	"interleave/txnproto/policy"
)

// drawnRequest is a request that has its ID and program, and has not begun.
type drawnRequest struct {
	id      txnproto.RequestID
	prog    txnproto.Program
	arrival event.Time
}

// arrivalQueue holds the arrivals of one arrivalPool that wait for a session. The admission policy chooses who gets an
// idle one.
//
// An arrival is only a time until the policy looks at it. Its deadline depends on the program's class, however, so
// the queue itself draws the program of an arrival that has waited for the shortest deadline of any class. Either
// way the programs are drawn in order of arrival, so the n-th arrival gets the n-th program.
type arrivalQueue struct {
	c     *Clients
	pool  int // the index in Clients.pools
	times fifo[event.Time]
	// queue has the arrivals that have their programs, which are older than those in times. They count as running for as
	// long as they have a session.
	queue *policies.Queue
	timer event.Timer // calls expire no later than it has something to do

	spareEntries  []*policies.Entry
	sparePrograms []txnproto.Program // for the generator to recycle
}

func newArrivalQueue(c *Clients, pool int) *arrivalQueue {
	q := &arrivalQueue{c: c, pool: pool}
	q.queue = c.policies.NewQueue("arrivals/"+strconv.Itoa(pool), q)
	return q
}

func (q *arrivalQueue) len() int { return q.queue.Len() }

// Now implements policies.Clock.
func (q *arrivalQueue) Now() event.Time { return q.c.loop.Now() }

// WakeAt implements policies.Clock.
func (q *arrivalQueue) WakeAt(t event.Time) { q.c.loop.At(t, q.c.hFill, uint64(q.pool)) }

// Undrawn implements policies.Backlog.
func (q *arrivalQueue) Undrawn() int { return q.times.len() }

// Draw implements policies.Backlog.
func (q *arrivalQueue) Draw() {
	c := q.c
	r := c.drawArrival(&c.pools[q.pool], freelist.Pop(&q.sparePrograms), q.times.pop())
	e := freelist.Record(&q.spareEntries)
	class := r.prog.Class()
	e.Program = r.prog
	e.Request = policy.Request{ID: r.id, Class: class, Priority: c.priorityOf(class), Attempt: 1, Arrival: r.arrival, Queued: r.arrival, Hints: e.Hints}
	c.policies.Hint(&e.Request, r.prog)
	q.queue.Push(e)
}

func (q *arrivalQueue) push(now event.Time) {
	timerIsSet := q.times.len() > 0
	q.times.push(now)
	q.fill()
	if !timerIsSet && q.len() > 0 {
		q.setTimer()
	}
}

// release ends the time for which the arrival of s counts as running.
func (q *arrivalQueue) release(s *session) {
	if s.arrival != nil {
		q.queue.Remove(s.arrival)
		q.spareEntries, s.arrival = append(q.spareEntries, s.arrival), nil
	}
	q.fill()
}

// fill gives arrivals to the idle sessions.
func (q *arrivalQueue) fill() {
	c, p := q.c, &q.c.pools[q.pool]
	for !c.closing && p.idle.len() > 0 {
		// If the policy looks at only one arrival, that recycles the program of the session that will serve it.
		s := c.sessions[c.nextIdle(p)]
		kept, keeps := s.request.prog.(clienthook.Adopter)
		if !keeps && s.request.prog != nil && q.len() > 0 {
			q.sparePrograms, s.request.prog = append(q.sparePrograms, s.request.prog), nil
		}
		e := q.queue.Admit()
		if e == nil {
			return
		}
		c.takeIdle(p)
		if keeps {
			kept.Adopt(e.Program)
			q.sparePrograms, e.Program = append(q.sparePrograms, e.Program), s.request.prog
		}
		s.arrival = e
		s.request.open(drawnRequest{e.ID, e.Program, e.Arrival})
	}
}

// nextDraw returns the earliest possible deadline of an arrival in q.times, or event.Never.
func (q *arrivalQueue) nextDraw() event.Time {
	at := event.Never
	if q.times.len() > 0 {
		for class := range q.c.deadlines.byClass {
			at = min(at, q.c.deadlines.of(txnproto.ClassID(class), q.times.first()))
		}
	}
	return at
}

// nextDeadline returns the earliest deadline of a class in q.queue, or event.Never.
func (q *arrivalQueue) nextDeadline(class int) event.Time {
	if e := q.queue.FirstOf(txnproto.ClassID(class)); e != nil {
		return q.c.deadlines.of(e.Class, e.Arrival)
	}
	return event.Never
}

func (q *arrivalQueue) setTimer() {
	at := q.nextDraw()
	for class := range q.c.deadlines.byClass {
		at = min(at, q.nextDeadline(class))
	}
	q.c.loop.Cancel(q.timer)
	if at != event.Never {
		q.timer = q.c.loop.Schedule(at, q.c.deadlines.hQueue, uint64(q.pool))
	}
}

// expire abandons the arrivals that have reached their deadlines.
func (q *arrivalQueue) expire() {
	c, now := q.c, q.c.loop.Now()
	if c.closing {
		return
	}
	for q.nextDraw() <= now {
		q.Draw()
	}
	for class := range c.deadlines.byClass {
		for q.nextDeadline(class) <= now {
			e := q.queue.FirstOf(txnproto.ClassID(class))
			q.queue.Remove(e)
			c.requestRecord = RequestRecord{
				Request: e.ID, Client: -1, Class: e.Class, Ending: EndGivenUp, Reason: clienthook.DeadlineAbort,
				Arrival: e.Arrival, Begin: now, LastTry: now, End: now, Parts: wire.Parts{wire.PartAdmission: now.Sub(e.Arrival)},
			}
			c.requestEnded(&c.requestRecord, e.Program)
			q.spareEntries, q.sparePrograms = append(q.spareEntries, e), append(q.sparePrograms, e.Program)
		}
	}
	q.setTimer()
	q.fill()
}

// appendOpen appends the queued arrivals to open.
func (q *arrivalQueue) appendOpen(open []OpenRequest) []OpenRequest {
	for e := range q.queue.Entries() {
		open = append(open, OpenRequest{Client: -1, Class: e.Class, Arrival: e.Arrival, Doing: "queued"})
	}
	for _, at := range q.times.all() {
		open = append(open, OpenRequest{Client: -1, Arrival: at, Doing: "queued"})
	}
	return open
}
