package client

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/clienthook"
	"interleave/txnproto/engine/wire"
)

// With deadlines, each open request has a timer, which abandons it wherever it is:
//
//	queued for a session               arrivalQueue.expire reports it
//	in a retry buffer                  retryBuffer.expire reports it
//	in an attempt                      attempt.abandon aborts the attempt, which is not retried
//	before or between its attempts     request.abandon ends it
//
// An attempt that has asked to commit, or is past its lock point, runs to its outcome. No attempt begins after the
// deadline. A node that executes a request knows the deadline and enforces it, so its client learns of the miss
// one message later. Messages that are already in flight or in a node's queue are not recalled.
//
// An attempt timeout abandons only the attempt, by the same rules. Its request then continues as after any other abort.

// deadlines says when the requests of a run are abandoned. Its zero value abandons none.
type deadlines struct {
	byClass        []time.Duration // the age at which a request is abandoned, or 0 for none; nil once they are suspended
	attemptTimeout time.Duration   // 0 if there is none, or once it is suspended
	// The events of hRequest and hAttempt name a session, and those of hQueue an arrivalPool.
	hRequest, hAttempt, hQueue event.HandlerID
	lastAbandoned              event.Time
}

func newDeadlines(c *Clients, o *clienthook.Overload) deadlines {
	return deadlines{
		byClass: o.Deadlines, attemptTimeout: o.AttemptTimeout,
		hAttempt: c.loop.Handle("client.attempt-timeout", func(i uint64) { c.sessions[i].attempt.onTimeout() }),
		hRequest: c.loop.Handle("client.deadline", func(i uint64) { c.sessions[i].expire() }),
		hQueue:   c.loop.Handle("client.queue-deadline", func(i uint64) { c.pools[i].backlog.expire() }),
	}
}

// of returns when a request is abandoned, or event.Never.
func (d *deadlines) of(class txnproto.ClassID, arrival event.Time) event.Time {
	if d.byClass == nil || d.byClass[class] == 0 {
		return event.Never
	}
	return arrival + min(event.Time(d.byClass[class]), event.Never-arrival)
}

func (d *deadlines) requestEnded(r *RequestRecord) {
	if r.Ending == EndGivenUp && (r.End >= d.of(r.Class, r.Arrival) || r.Reason == clienthook.TimeoutAbort) {
		d.lastAbandoned = r.End
	}
}

// SuspendDeadlines lets all open and future requests and attempts run to their end.
func (c *Clients) SuspendDeadlines() { c.deadlines.byClass, c.deadlines.attemptTimeout = nil, 0 }

// LastAbandoned returns when a request was last given up at or after its deadline, or an attempt last timed out. It
// returns 0 if neither has happened.
func (c *Clients) LastAbandoned() event.Time { return c.deadlines.lastAbandoned }

// expired reports whether the request has reached its deadline.
func (r *request) expired() bool { return r.s.now() >= r.s.c.deadlines.of(r.s.tx.Class, r.arrival) }

// expire abandons those of the session's requests that have reached their deadlines.
func (s *session) expire() {
	if s.c.closing || s.detector.isDown() { // a dead client notices the deadline when it restarts
		return
	}
	if s.retries != nil {
		s.retries.expire()
	}
	if !s.request.expired() {
		return
	}
	switch s.state {
	case stateIdle, stateCommit:
	case stateTimestamp, stateOp, stateThink, stateStatement:
		if !s.attempt.mustFinish {
			s.attempt.abandon(clienthook.DeadlineAbort)
		}
	case stateAdmission:
		if !s.slot.Running() { // otherwise request.startAttempt is already scheduled, and abandons the request
			s.c.admission.release(s)
			s.request.abandon(wire.PartAdmission)
		}
	case stateBackoff:
		s.request.abandon(wire.PartBackoff)
	case stateInTransit:
		if !s.remote.returning() {
			s.detector.watchAbandoned()
			s.request.abandon(wire.PartAdmission) // no node has begun to execute it
		}
	default:
		panic("client: unknown session state")
	}
}

// abandon ends a request that has no attempt in progress. The given component of its latency gets the wait that
// this ends. The amount is negative for a backoff, which was charged in full when it began.
func (r *request) abandon(wait wire.Part) {
	r.s.router.cancelTimer()
	r.parts[wait] += r.s.now().Sub(r.arrival) - r.parts.Sum()
	r.lastAbort = clienthook.DeadlineAbort
	r.end(EndGivenUp)
}

// waitPeeker is a Cluster that can show its lock waits outside the simulation.
type waitPeeker interface {
	// BlockedFor returns how long the operation of tx has been blocked at shard, or 0 if it is not blocked.
	BlockedFor(shard txnproto.ShardID, tx *txnproto.Info) time.Duration
}

// onTimeout aborts an attempt that has lasted for too long, unless its commit may have begun.
func (a *attempt) onTimeout() {
	s, d := a.s, &a.s.c.deadlines
	cancellable := s.state.inAttempt() && s.state != stateCommit && !a.mustFinish
	if cancellable && d.attemptTimeout > 0 && !s.c.closing && !s.detector.isDown() {
		d.lastAbandoned = s.now()
		a.abandon(clienthook.TimeoutAbort)
	}
}

// abandon aborts the attempt at a deadline or a timeout. No reply will say whether a pending operation was blocked, or
// only queued for a CPU. The statistics must not blame a lock or a key for the latter, so they get that from the shards.
func (a *attempt) abandon(reason txnproto.AbortReason) {
	s := a.s
	var blocked time.Duration
	if cluster, ok := s.c.cluster.(waitPeeker); ok {
		for i := range s.branches.list {
			blocked = max(blocked, cluster.BlockedFor(s.branches.list[i].Shard, &s.tx))
		}
	}
	if blocked == 0 || s.ops.several != nil { // any of several operations may be the blocked one
		a.blame = blameNone
	}
	s.detector.watchAbandoned()
	a.showConflict(reason)
	a.interrupt(reason, blocked)
}
