package timeline

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

// Worst finds the slowest request from its arrival, among those in progress after From. It implements Keeper.
type Worst struct {
	From time.Duration
	// OfClass, if it is not nil, restricts the search to one class.
	OfClass *txnproto.ClassID

	started, queued age // the oldest requests with and without an attempt
}

// age is the time from the arrival of a request to its end, or to the end of the run.
type age struct {
	request txnproto.RequestID
	lasted  time.Duration
}

// Request returns the slowest request that had an attempt, or 0 if there was none.
func (w *Worst) Request() txnproto.RequestID { return w.started.request }

// Unstarted returns how long a still slower request waited without ever starting, or 0 if there was none.
func (w *Worst) Unstarted() time.Duration {
	if w.queued.lasted <= w.started.lasted {
		return 0
	}
	return w.queued.lasted
}

// Enough implements Keeper. It needs the whole run, because the last request may be the worst.
func (*Worst) Enough(_, _ event.Time) bool { return false }

// Keep implements Keeper.
func (*Worst) Keep(*Attempt) {}

// requestEnded implements requestKeeper.
func (w *Worst) requestEnded(r client.RequestRecord) {
	if r.End < event.Time(w.From) || w.OfClass != nil && r.Class != *w.OfClass {
		return
	}
	oldest := &w.started
	if r.Attempts == 0 {
		oldest = &w.queued
	}
	if lasted := r.End.Sub(r.Arrival); lasted > oldest.lasted || *oldest == (age{}) {
		*oldest = age{r.Request, lasted}
	}
}

// requestUnfinished implements unfinishedKeeper.
func (w *Worst) requestUnfinished(r client.RequestRecord) { w.requestEnded(r) }
