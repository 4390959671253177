package client

import (
	"slices"
	"time"

	"interleave/internal/base/freelist"
	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/clienthook"
	"interleave/txnproto/engine/wire"
)

// retryBuffer lets a client of a closed loop run other requests while aborted ones back off, like the abort buffer
// of a DBx1000 thread. It is nil unless Config.RetryBuffer is above 1.
//
// The session still runs one attempt at a time. After an abort its request moves into the buffer, and the session is
// idle. Whenever it could open a request, it takes the first of these steps that is possible:
//
//  1. It retries a request whose backoff is over.
//  2. It opens a new request, if the buffer has room for that one to abort too.
//  3. It sleeps until the first backoff is over, and for Retry.TimerSlack longer.
//
// All the time that a request spends in the buffer counts as backoff. The check of Little's law subtracts that time,
// because the request occupies no client.
type retryBuffer struct {
	s       *session
	waiting []bufferedRequest  // in the order of their aborts
	spare   []txnproto.Program // of requests that have ended, for the generator to recycle
	opened  uint64             // the highest request.seq so far
}

// bufferedRequest is a request between two attempts.
type bufferedRequest struct {
	request    request
	tx         txnproto.Info
	since, due event.Time
	lastTry    event.Time // when its last attempt began
	ops        int        // the operations that this attempt completed
}

// occupancy integrates a number of requests over time.
type occupancy struct {
	requests int
	since    event.Time    // when requests last changed
	before   time.Duration // the integral up to since
}

func (o *occupancy) at(now event.Time) time.Duration {
	return o.before + time.Duration(o.requests)*now.Sub(o.since)
}

func (o *occupancy) add(n int, now event.Time) { *o = occupancy{o.requests + n, now, o.at(now)} }

// add moves the session's request into the buffer, until its backoff ends at due.
func (b *retryBuffer) add(due event.Time) {
	s := b.s
	due = min(due, s.c.deadlines.of(s.tx.Class, s.request.arrival)) // a sleeping client wakes when the buffer has room
	b.waiting = append(b.waiting, bufferedRequest{s.request, s.tx, s.now(), due, s.attempt.begin, s.attempt.opsDone})
	s.c.buffered.add(1, s.now())
	b.opened = max(b.opened, s.request.seq)
	s.request.prog, s.request.seq = freelist.Pop(&b.spare), b.opened
	s.state = stateIdle
	s.router.stopWaiting()
	s.c.admission.release(s)
	s.c.pause(s, 0)
}

// next takes the next step of the idle session.
func (b *retryBuffer) next() {
	s, c := b.s, b.s.c
	b.opened = max(b.opened, s.request.seq)
	s.request.seq = b.opened
	firstDue := event.Never
	for i := range b.waiting {
		if b.waiting[i].due <= s.now() {
			b.retry(i)
			return
		}
		firstDue = min(firstDue, b.waiting[i].due)
	}
	switch {
	case len(b.waiting) < c.cfg.RetryBuffer && c.mayOpen(s):
		s.request.openNext()
	case len(b.waiting) > 0:
		c.pause(s, firstDue.Add(c.cfg.Retry.TimerSlack).Sub(s.now()))
	}
}

// retry moves the i-th request back into the session, and begins its next attempt.
func (b *retryBuffer) retry(i int) {
	s, w := b.s, b.remove(i)
	if s.request.prog != nil {
		b.spare = append(b.spare, s.request.prog)
	}
	s.request, s.tx = w.request, w.tx
	s.attempt.begin, s.attempt.opsDone = w.lastTry, w.ops // for the report, if it expires while it waits for admission
	s.request.retry()
}

// remove takes the i-th request out of the buffer, which ends its backoff.
func (b *retryBuffer) remove(i int) bufferedRequest {
	w, now := b.waiting[i], b.s.now()
	w.request.charge(wire.PartBackoff, now.Sub(w.since))
	b.waiting = slices.Delete(b.waiting, i, i+1)
	b.s.c.buffered.add(-1, now)
	return w
}

// expire abandons the buffered requests that have reached their deadlines.
func (b *retryBuffer) expire() {
	for i := len(b.waiting) - 1; i >= 0; i-- {
		if w := &b.waiting[i]; b.s.now() < b.s.c.deadlines.of(w.tx.Class, w.request.arrival) {
			continue
		}
		w := b.remove(i)
		w.request.lastAbort = clienthook.DeadlineAbort
		w.request.report(&w.tx, EndGivenUp, w.lastTry, w.ops)
		b.spare = append(b.spare, w.request.prog)
	}
}

// appendOpen appends the buffered requests to open.
func (b *retryBuffer) appendOpen(open []OpenRequest) []OpenRequest {
	for i := range b.waiting {
		w := &b.waiting[i]
		blocked, restarting := w.request.earlierDelays()
		open = append(open, OpenRequest{
			Request: w.tx.Request, Client: w.tx.Client, Class: w.tx.Class, Arrival: w.request.arrival,
			Attempt: w.tx.Attempt, Reason: w.request.lastAbort, Doing: doingBackoff,
			Blocked: blocked, Restarting: restarting + b.s.now().Sub(w.since),
		})
	}
	return open
}
