package timeline

import (
	"time"

	"interleave/sim/event"
	"interleave/txnproto"
)

// Worst finds the request with the most attempts, among those in progress after From. The longest
// response time breaks a tie. It implements Keeper.
type Worst struct {
	From    time.Duration
	began   []event.Time // the start of each client's current request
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
	for int(a.Client) >= len(w.began) {
		w.began = append(w.began, 0)
	}
	if a.Number == 1 {
		w.began[a.Client] = a.Begin
	}
	lasted := a.End.Sub(w.began[a.Client])
	if a.End < event.Time(w.From) || a.Number < w.number || a.Number == w.number && lasted <= w.lasted {
		return
	}
	w.request, w.number, w.lasted = a.Request, a.Number, lasted
}
