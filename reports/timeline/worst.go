package timeline

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// Worst finds the request with the most attempts, among those in progress after From. The longest
// response time breaks a tie. It implements Keeper.
type Worst struct {
	From    time.Duration
	began   map[txnproto.RequestID]event.Time // the start of each request whose latest attempt was aborted
	request txnproto.RequestID
	number  int
	lasted  time.Duration
}

// Request returns the worst request, or 0 if there was none.
func (w *Worst) Request() txnproto.RequestID { return w.request }

// Enough implements Keeper. It needs the whole run, because the last request may be the worst.
func (*Worst) Enough(_, _ event.Time) bool { return false }

// Keep implements Keeper.
func (w *Worst) Keep(a *Attempt) {
	if w.began == nil {
		w.began = map[txnproto.RequestID]event.Time{}
	}
	began, retried := w.began[a.Request]
	if !retried || a.Number == 1 {
		began = a.Begin
	}
	if a.Lost() {
		w.began[a.Request] = began
	} else {
		delete(w.began, a.Request)
	}
	lasted := a.End.Sub(began)
	if a.End < event.Time(w.From) || a.Number < w.number || a.Number == w.number && lasted <= w.lasted {
		return
	}
	w.request, w.number, w.lasted = a.Request, a.Number, lasted
}
