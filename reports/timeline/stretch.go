package timeline

import (
	"slices"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/clienthook"
)

// Stretch retains the attempts that overlap a time interval. It implements Keeper, and lets the run
// stop once these have ended.
type Stretch struct {
	From, To event.Time
	Attempts []*Attempt // in the order in which they ended

	backoffs []backoff // those that have ended and overlap the interval
	pending  []backoff // by client, the backoff in progress; its request is 0 if there is none
}

// backoff is a period between two attempts of a client, during which an aborted request waits for its retry.
type backoff struct {
	client     txnproto.ClientID
	request    txnproto.RequestID
	begin, end event.Time
}

// maxWaitFactor limits how long Stretch and Life keep the run going to let unfinished attempts end. The limit is a
// multiple of the length of the interval that they record.
const maxWaitFactor = 10

// Keep implements Keeper.
func (s *Stretch) Keep(a *Attempt) {
	if a.Begin < s.To && a.End > s.From {
		s.Attempts = append(s.Attempts, copyOf(a))
	}
	for int(a.Client) >= len(s.pending) {
		s.pending = append(s.pending, backoff{})
	}
	b := &s.pending[a.Client]
	if b.end = a.Begin; s.overlaps(b) {
		s.backoffs = append(s.backoffs, *b)
	}
	*b = backoff{a.Client, a.awaitedRetry(), a.End, s.To}
}

// requestEnded implements requestKeeper. The last abort of a request that is given up is not followed by a backoff,
// unless a deadline ends that.
func (s *Stretch) requestEnded(r client.RequestRecord) {
	client, request := r.Client, r.Request
	if client < 0 || int(client) >= len(s.pending) || s.pending[client].request != request {
		return
	}
	b := &s.pending[client]
	b.end = r.End
	if r.Reason == clienthook.DeadlineAbort && s.overlaps(b) {
		s.backoffs = append(s.backoffs, *b)
	}
	*b = backoff{}
}

func (s *Stretch) overlaps(b *backoff) bool {
	return b.request != 0 && max(b.begin, s.From) < min(b.end, s.To)
}

// allBackoffs returns the backoffs that overlap the interval, including those that outlast the recording.
func (s *Stretch) allBackoffs() []backoff {
	return slices.DeleteFunc(slices.Concat(s.backoffs, s.pending), func(b backoff) bool { return !s.overlaps(&b) })
}

// Enough implements Keeper.
func (s *Stretch) Enough(now, oldest event.Time) bool {
	return oldest >= s.To || now >= s.To.Add(maxWaitFactor*s.To.Sub(s.From))
}
