package timeline

import (
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/clienthook"
)

// Life records the history of one request: its own attempts, and the concurrent attempts of other requests, which
// include all that conflicted with it. It implements Keeper, and lets the run stop once all these attempts have
// ended.
type Life struct {
	Request     txnproto.RequestID
	KeyName     func(txnproto.Key) string // nil: keys have numbers only
	Own         []*Attempt
	Others      []*Attempt
	over        bool
	abandonedAt time.Duration // the age at which the request was abandoned, or 0
	newest      txnproto.RequestID
	arrival     *event.Time // nil until the request or the run has ended
}

// key returns the display name of a key.
func (l *Life) key(k txnproto.Key) string {
	if l.KeyName != nil {
		return l.KeyName(k)
	}
	return numbered(k)
}

// Keep implements Keeper.
func (l *Life) Keep(a *Attempt) {
	l.newest = max(l.newest, a.Request)
	if a.Request == l.Request {
		l.Own = append(l.Own, copyOf(a))
		l.over = a.Ending != Aborted
		return
	}
	if len(l.Own) > 0 && a.Client == l.Own[0].Client && !slices.Contains(a.buffered, l.Request) {
		l.over = true // the client has moved on to another request, so it gave this one up
	}
	if !l.over || a.Begin < l.end() {
		l.Others = append(l.Others, copyOf(a))
	}
}

// requestEnded implements requestKeeper.
func (l *Life) requestEnded(r client.RequestRecord) {
	l.requestUnfinished(r)
	if r.Request == l.Request && r.Reason == clienthook.DeadlineAbort {
		l.abandonedAt, l.over = r.End.Sub(r.Arrival), len(l.Own) > 0
	}
}

// requestUnfinished implements unfinishedKeeper.
func (l *Life) requestUnfinished(r client.RequestRecord) {
	if r.Request == l.Request {
		l.arrival = new(r.Arrival)
	}
}

// Queued returns the time from the arrival of the request to its first attempt. REQUIRES: the request began.
func (l *Life) Queued() time.Duration {
	if l.arrival == nil {
		return 0
	}
	return l.begin().Sub(*l.arrival)
}

// Abandoned reports whether the request was abandoned at its deadline, possibly before its first attempt.
func (l *Life) Abandoned() bool { return l.abandonedAt > 0 }

// Enough implements Keeper.
func (l *Life) Enough(now, oldest event.Time) bool {
	if len(l.Own) == 0 {
		l.Others = slices.DeleteFunc(l.Others, func(a *Attempt) bool { return a.End < oldest })
		return l.Abandoned()
	}
	return l.over && (oldest >= l.end() || now > l.end().Add(maxWaitFactor*l.lasted()))
}

// Newest returns the highest request ID that the run has reached.
func (l *Life) Newest() txnproto.RequestID { return l.newest }

func (l *Life) begin() event.Time     { return l.Own[0].Begin }
func (l *Life) end() event.Time       { return l.Own[len(l.Own)-1].End }
func (l *Life) lasted() time.Duration { return l.end().Sub(l.begin()) }

// attempt returns the attempt txn of another request, or nil.
func (l *Life) attempt(txn txnproto.TxnID) *Attempt {
	for _, a := range l.Others {
		if a.Txn == txn {
			return a
		}
	}
	return nil
}

// abortTime returns the time at which a shard aborted the attempt or, if none did, its end.
func (a *Attempt) abortTime() event.Time {
	for i := range a.Steps {
		if s := &a.Steps[i]; s.Refused != txnproto.NoReason {
			return s.Left
		}
	}
	return a.End
}

// commitTime returns the time at which the attempt committed, or 0 if it did not.
func (a *Attempt) commitTime() event.Time {
	if n := len(a.Steps); a.Ending == Committed && n > 0 {
		if s := &a.Steps[n-1]; s.Commit && s.Left != 0 {
			return s.Left
		}
		return a.End
	}
	return 0
}

// access returns the attempt's first write to key before the given time. If there is no such write, it returns the
// first other access to key before that time, or nil if there is none.
func (a *Attempt) access(key txnproto.Key, before event.Time) *Step {
	var first *Step
	for i := range a.Steps {
		s := &a.Steps[i]
		if !s.covers(key) || s.Reached >= before {
			continue
		}
		if s.writes() {
			return s
		}
		if first == nil {
			first = s
		}
	}
	return first
}

func (s *Step) covers(key txnproto.Key) bool {
	return !s.Commit && s.Op != txnproto.Sequence && (s.Key == key || s.Key <= key && key < s.End)
}

// writes reports whether the step writes, or locks what will be written.
func (s *Step) writes() bool {
	return !s.Commit && (s.Op.Writes() || s.Op == txnproto.LockExclusive)
}
