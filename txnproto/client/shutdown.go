package client

import (
	"time"

	"interleave/txnproto"
)

// Close ends the run for the clients: no request and no attempt begins any
// more, attempts that have not asked to commit are cut off. Those that have
// asked hear their outcome, and those past their lock point, whose writes others may
// have seen, go on to it; Busy reports whether any is still under way.
func (c *Clients) Close() {
	c.closing = true
	c.cutOff(0)
}

// StopAttempts is the first step of Close: no attempt begins any more, but those in progress continue.
func (c *Clients) StopAttempts() { c.closing = true }

// Clients are cut off closeAtOnce at a time, closeEvery apart: the messages that end the
// attempts of a hundred thousand would take more memory than all the run before.
const (
	closeAtOnce = 1000
	closeEvery  = 5 * time.Millisecond
)

// cutOff cuts off the clients from the given one on.
func (c *Clients) cutOff(from uint64) {
	c.cut = min(int(from)+closeAtOnce, len(c.sessions))
	for _, s := range c.sessions[from:c.cut] {
		s.close()
	}
	if c.cut < len(c.sessions) {
		c.loop.Schedule(c.loop.Now().Add(closeEvery), c.hCutOff, uint64(c.cut))
	}
}

// Busy reports whether a client still waits for the outcome of a commit, or is on its
// way there although the run has ended. Whoever has come to rest stays so, and is not
// looked at again: however often Busy is called, it looks at each client once in all.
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

// close cancels the open request at the end of the run, unless it must finish.
func (s *session) close() {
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
