package client

import (
	"interleave/internal/engine/clienthook"
	"interleave/sim/event"
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// drawnRequest is a request that has its ID and program, and has not begun.
type drawnRequest struct {
	id      txnproto.RequestID
	prog    txnproto.Program
	arrival event.Time
}

// arrivalQueue holds the arrivals of one arrivalPool that wait for a session, in order of arrival.
//
// An arrival is only a time until a session draws its program. Its deadline depends on the program's class, however, so
// the queue itself draws the program of an arrival that has waited for the shortest deadline of any class. Either
// way the programs are drawn in order of arrival, so the n-th arrival gets the n-th program.
type arrivalQueue struct {
	c     *Clients
	pool  int // the index in Clients.pools
	times fifo[event.Time]
	// drawn has, by class, the arrivals that have their programs. They are older than those in times.
	drawn []fifo[drawnRequest]
	spare txnproto.Program // of a request that has left drawn, for the generator to recycle
	timer event.Timer      // calls expire no later than it has something to do
}

func (q *arrivalQueue) len() int {
	n := q.times.len()
	for i := range q.drawn {
		n += q.drawn[i].len()
	}
	return n
}

func (q *arrivalQueue) push(now event.Time) {
	q.times.push(now)
	if len(q.drawn) > 0 && q.times.len() == 1 {
		q.setTimer()
	}
}

// pop removes the oldest arrival, for a session whose last program was recycled. REQUIRES: the queue is not empty.
func (q *arrivalQueue) pop(recycled txnproto.Program) drawnRequest {
	var oldest *fifo[drawnRequest]
	for i := range q.drawn {
		if class := &q.drawn[i]; class.len() > 0 && (oldest == nil || class.first().id < oldest.first().id) {
			oldest = class
		}
	}
	if oldest == nil {
		return q.draw(recycled)
	}
	r := oldest.pop()
	q.spare = recycled
	if session, ok := recycled.(clienthook.Adopter); ok {
		session.Adopt(r.prog)
		r.prog, q.spare = recycled, r.prog
	}
	return r
}

func (q *arrivalQueue) draw(recycled txnproto.Program) drawnRequest {
	return q.c.drawArrival(&q.c.pools[q.pool], recycled, q.times.pop())
}

// nextDraw returns the earliest possible deadline of an arrival in q.times, or event.Never.
func (q *arrivalQueue) nextDraw() event.Time {
	at := event.Never
	if q.times.len() > 0 {
		for class := range q.drawn {
			at = min(at, q.c.deadlines.of(txnproto.ClassID(class), q.times.first()))
		}
	}
	return at
}

// nextDeadline returns the earliest deadline in q.drawn[class], or event.Never.
func (q *arrivalQueue) nextDeadline(class int) event.Time {
	if q.drawn[class].len() == 0 {
		return event.Never
	}
	return q.c.deadlines.of(txnproto.ClassID(class), q.drawn[class].first().arrival)
}

func (q *arrivalQueue) setTimer() {
	at := q.nextDraw()
	for class := range q.drawn {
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
		r := q.draw(q.spare)
		q.spare = nil
		q.drawn[r.prog.Class()].push(r)
	}
	for class := range q.drawn {
		for q.nextDeadline(class) <= now {
			r := q.drawn[class].pop()
			q.spare = r.prog
			c.requestRecord = RequestRecord{
				Request: r.id, Client: -1, Class: r.prog.Class(), Ending: EndGivenUp, Reason: clienthook.DeadlineAbort,
				Arrival: r.arrival, Begin: now, LastTry: now, End: now, Parts: wire.Parts{wire.PartAdmission: now.Sub(r.arrival)},
			}
			c.requestEnded(&c.requestRecord, r.prog)
		}
	}
	q.setTimer()
}

// appendOpen appends the queued arrivals to open.
func (q *arrivalQueue) appendOpen(open []OpenRequest) []OpenRequest {
	for class := range q.drawn {
		for _, r := range q.drawn[class].all() {
			open = append(open, OpenRequest{Client: -1, Class: r.prog.Class(), Arrival: r.arrival, Doing: "queued"})
		}
	}
	for _, at := range q.times.all() {
		open = append(open, OpenRequest{Client: -1, Arrival: at, Doing: "queued"})
	}
	return open
}
