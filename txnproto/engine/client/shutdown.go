package client

import (
	"time"

	"interleave/txnproto"
)

// Close ends the run for the clients. No request or attempt begins afterwards, and most attempts in progress are
// cancelled. An attempt runs to its outcome if it has asked to commit. It also does so if it is past its lock
// point, because other transactions may have read its writes. Busy reports whether any such attempt remains.
func (c *Clients) Close() {
	c.closing = true
	c.cutOff(0)
}

// StopAttempts prevents new attempts from beginning, but lets the attempts in progress continue. Close also does
// this, as its first step.
func (c *Clients) StopAttempts() { c.closing = true }

// Sessions are closed in groups of closeAtOnce sessions, with an interval of closeEvery between groups. If 100,000
// sessions were closed at once, their abort messages would take more memory than the rest of the run.
const (
	closeAtOnce = 1000
	closeEvery  = 5 * time.Millisecond
)

// cutOff closes the group of sessions that starts at the given index, and schedules the next group.
func (c *Clients) cutOff(from uint64) {
	c.cut = min(int(from)+closeAtOnce, len(c.sessions))
	for _, s := range c.sessions[from:c.cut] {
		s.close()
	}
	if c.cut < len(c.sessions) {
		c.loop.Schedule(c.loop.Now().Add(closeEvery), c.hCutOff, uint64(c.cut))
	}
}

// Busy reports whether a session has yet to be closed, or to finish its attempt. A finished session stays idle and
// is not examined again, so the total cost of all calls is linear in the number of sessions.
// REQUIRES: Close was called.
func (c *Clients) Busy() bool {
	for ; c.rested < c.cut; c.rested++ {
		if c.sessions[c.rested].mustFinish() {
			return true
		}
	}
	return c.cut < len(c.sessions)
}

// mustFinish reports whether the session continues after the end of the run: it has requested
// a commit, is past its lock point, or has a result in transit.
func (s *session) mustFinish() bool {
	return s.state == stateCommit || s.remote.returning() ||
		s.attempt.mustFinish && (s.state == stateOp || s.state == stateThink)
}

// close cancels the session's open request at the end of the run, unless mustFinish reports true.
func (s *session) close() {
	s.retries = nil
	if s.mustFinish() {
		return
	}
	switch s.state {
	case stateTimestamp, stateOp, stateThink, stateStatement, stateBackoff:
		s.router.cancelTimer()
		s.branches.abortAll(txnproto.NoReason)
		s.router.stopWaiting()
	case stateInTransit:
		s.router.cancelTimer()
	case stateIdle, stateAdmission, stateCommit:
	default:
		panic("client: unknown session state")
	}
	s.state = stateIdle
}
