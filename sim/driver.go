package sim

import (
	"time"

	"interleave/internal/base/userbug"
	"interleave/internal/kernel/event"
	"interleave/txnproto/engine/client"
)

// stopReason is why a run ended.
type stopReason uint8

const (
	notStopped        stopReason = iota
	stopDone                     // the run reached its planned end, or the clients finished their work
	stopNoEvents                 // requests are open, and no event can advance them
	stopStalled                  // requests are open, and none has completed for a long time
	stopLivelock                 // attempts abort, and almost no request completes
	stopTimeLimit                // the run reached --max-virtual-time
	stopNoLeader                 // a shard elected no initial leader
	stopPileUp                   // the messages of attempts that have timed out take too much memory
	stopOnlyAbandoned            // likewise for requests that have missed their deadlines, while none has finished
	stopZeroTimeLoop             // events keep firing without advancing time
	stopFewClients               // an open loop starts again with more clients
	stopInterrupted              // the caller interrupted the run
)

const (
	// pollEvery is the number of events between checks for an interrupt.
	pollEvery = 512
	// A run stops if virtual time has not advanced for zeroTimeEvents events, plus zeroTimeEventsPerClient for each
	// client. Time stops advancing if all costs are zero, and an attempt keeps aborting and retrying immediately.
	zeroTimeEvents, zeroTimeEventsPerClient = 1_000_000, 100
)

// driver runs the event loop, and records when the run began and why it ended.
type driver struct {
	loop            *event.Loop
	clients         *client.Clients
	clientCount     int
	total           uint64              // number of requests in a finite workload; 0 if there is no limit
	work            exhaustibleWorkload // nil unless the workload can run out of work
	interrupted     func() bool
	onLateInterrupt func() // called on an interrupt that arrives after the run has ended

	began event.Time // when the clients started; the warm-up and the fault plan count from here
	stop  stopReason
}

// elapsed is the virtual time since the clients started.
func (d *driver) elapsed() time.Duration { return d.loop.Now().Sub(d.began) }

func (d *driver) ended() bool { return d.stop != notStopped }

// allDone reports whether a finite workload has no requests or no work left. The measurement window ends at that
// moment, so that neither think time nor polling after it counts as time without a commit.
func (d *driver) allDone() bool {
	return d.total > 0 && d.clients.Ended() >= d.total || d.work != nil && d.work.Exhausted()
}

// end stops the run at the current event.
func (d *driver) end(why stopReason) {
	if !d.ended() {
		d.stop = why
		d.loop.Stop()
	}
}

// drive runs the event loop until the function done returns true, and reports whether that happened. It calls done
// after each batch of events; the argument batch is the size of a batch. A batch ends early if the loop is stopped.
// drive gives up if no event is left, if a nonzero timeout has passed, if virtual time stops advancing, or if the run
// is interrupted.
func (d *driver) drive(done func() bool, batch int, timeout time.Duration) bool {
	limit := event.Never
	if timeout > 0 {
		limit = d.loop.Now().Add(timeout)
	}
	moved, at := 0, d.loop.Now()
	for n := 0; ; n += batch {
		if done() {
			return true
		}
		if now := d.loop.Now(); now != at {
			moved, at = n, now
		} else if n-moved > zeroTimeEvents+zeroTimeEventsPerClient*d.clientCount {
			d.end(stopZeroTimeLoop)
			return false
		}
		userbug.Beat()
		if n%pollEvery == 0 && d.interrupted() {
			d.interrupt()
			return false
		}
		if d.loop.RunEvents(batch, limit) == 0 {
			return done()
		}
	}
}

// interrupt ends the run with stopInterrupted. If the run has already ended, stopInterrupted replaces the earlier
// reason.
func (d *driver) interrupt() {
	if !d.ended() {
		d.end(stopInterrupted)
		return
	}
	d.stop = stopInterrupted
	d.onLateInterrupt()
}
