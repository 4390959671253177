package client

import (
	"interleave/internal/kernel/event"
	"interleave/txnproto/engine/policies"
)

// admission enforces the multiprogramming limit (Config.MPL) across all sessions. The admission policy chooses who gets a
// free slot.
type admission struct {
	c     *Clients
	queue *policies.Queue // of the sessions' slots
	hWake event.HandlerID
}

func (a *admission) init(c *Clients) {
	a.c, a.queue = c, c.policies.NewQueue("admission", a)
	a.hWake = c.loop.Handle("client.admission-timer", func(uint64) { a.fill(nil) })
}

// Now implements policies.Clock.
func (a *admission) Now() event.Time { return a.c.loop.Now() }

// WakeAt implements policies.Clock.
func (a *admission) WakeAt(t event.Time) { a.c.loop.At(t, a.hWake, 0) }

// acquire starts the session's next attempt as soon as it gets a slot.
func (a *admission) acquire(s *session) {
	s.state = stateAdmission
	s.request.describe(&s.slot.Request)
	a.queue.Push(&s.slot)
	a.fill(s)
	if s.slot.Running() {
		s.request.startAttempt()
	}
}

// release gives up the session's slot, or its wait for one. It does nothing if the session has neither, as after a crash
// of its client.
func (a *admission) release(s *session) {
	if a.queue.Remove(&s.slot) {
		a.fill(nil)
	}
}

// releaseDead is release for a client that is down. No policy may defer an arrival for its request either.
func (a *admission) releaseDead(s *session) {
	if s.slot.Running() {
		a.release(s)
	}
	if s.arrival != nil {
		a.c.poolOf(s.id).backlog.release(s)
	}
}

// fill hands out the free slots, and starts their requests, except that of the caller's session.
func (a *admission) fill(caller *session) {
	c := a.c
	for !c.closing && (c.cfg.MPL == 0 || a.queue.Running() < c.cfg.MPL) {
		next := a.queue.Admit()
		if next == nil {
			return
		}
		// Start the request in a separate event. A request can end without waiting for any event, so a direct
		// call could recurse once for every queued request.
		if c.sessions[next.Client] != caller {
			c.loop.After(0, c.hAdmitted, uint64(next.Client))
		}
	}
}
