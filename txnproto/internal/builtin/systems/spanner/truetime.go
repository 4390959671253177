package spanner

import (
	"time"

	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// trueTime is a local clock with an error bound: true time is within epsilon of its reading.
type trueTime struct {
	clock   commit.LocalClock
	epsilon time.Duration
}

func newTrueTime(clock commit.LocalClock, s commit.Setting) trueTime {
	return trueTime{clock, epsilon(s.Params, clock.Skew())}
}

// latest is TT.now().latest.
func (tt trueTime) latest() txnproto.Timestamp { return tt.clock.Add(tt.clock.Read(), tt.epsilon) }

// untilAfter returns how long it takes for TT.after(ts) to become true, which is not positive if it is.
// The clock may drift or jump meanwhile, so a caller that has waited must ask again.
func (tt trueTime) untilAfter(ts txnproto.Timestamp) time.Duration {
	return tt.clock.Sub(ts, tt.clock.Read()) + tt.epsilon + 1
}

// timestamps assigns a leader's timestamps in increasing order.
type timestamps struct {
	trueTime
	max       txnproto.Timestamp // s_max: the highest assigned, applied or read at
	last      txnproto.Timestamp // LastTS(): no applied write has a higher one
	inherited txnproto.Timestamp // no earlier leader has used a higher one
}

// assign returns a new timestamp of at least floor.
func (t *timestamps) assign(floor txnproto.Timestamp) txnproto.Timestamp {
	t.max = max(t.max+1, floor)
	return t.max
}

// assignUnique is assign, with a timestamp that no other group's assignUnique returns.
func (t *timestamps) assignUnique(floor txnproto.Timestamp, group txnproto.ShardID, groups int) txnproto.Timestamp {
	n := txnproto.Timestamp(groups)
	ts := t.assign(floor)
	t.max = ts + (txnproto.Timestamp(group)+n-ts%n)%n
	return t.max
}

// readAt promises that no later write gets a timestamp at or below ts.
func (t *timestamps) readAt(ts txnproto.Timestamp) { t.max = max(t.max, ts) }

// applied records a commit whose commit wait is over.
func (t *timestamps) applied(ts txnproto.Timestamp) { t.max, t.last = max(t.max, ts), max(t.last, ts) }

// takeOver bounds the timestamps of earlier leaders, which are not all in the log. Each came from some
// clock's TT.now().latest, at most 2ε ahead of true time. Until that bound has passed, the leader must
// not serve: a logged commit may still be in its commit wait.
func (t *timestamps) takeOver() {
	t.inherited = t.clock.Add(t.latest(), 2*t.epsilon)
	t.applied(t.inherited)
}
