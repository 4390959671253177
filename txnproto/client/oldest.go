package client

import (
	"interleave/sim/event"
	"interleave/txnproto"
)

// OldestTS returns a lower bound on the timestamps of all running and future attempts, which is the
// watermark for garbage collection. It is that of the oldest running attempt, or the newest one drawn if
// none is running. With timestamps from clocks, it also allows for the slowest possible clock.
func (c *Clients) OldestTS() txnproto.Timestamp {
	oldest := c.earliestNextTS()
	for _, s := range c.sessions {
		if s.state.inAttempt() && s.tx.TS < oldest && !awaitsOnlyOutcome(s) {
			oldest = s.tx.TS
		}
	}
	if c.cfg.Stamper != nil {
		return c.cfg.Stamper.Oldest(oldest)
	}
	return oldest
}

// earliestNextTS is a lower bound on the timestamps of attempts that have not begun.
func (c *Clients) earliestNextTS() txnproto.Timestamp {
	if c.fromClock() {
		return c.clockStamp(c.loop.Now().Add(-c.cfg.Stamping.Clocks.Bound()))
	}
	return txnproto.Timestamp(c.txns)
}

// awaitsOnlyOutcome reports whether an attempt is over at the shards, although its client does
// not know the outcome. A client that is dead or cut off may not learn it for a long time, and
// must not hold back garbage collection, or a new leader that waits for the older attempts to end.
//
// An attempt that has asked to commit sends no more operations, even after a restart of its
// client. It can validate and draw a commit timestamp only while its coordinator has its branch,
// and no leader has that branch again once it has ended or expired. Buffered writes may have yet to
// open that branch, so such an attempt counts until its request has timed out; after that, the shard
// refuses it if its timestamp has become too old.
func awaitsOnlyOutcome(s *session) bool {
	// The search for the branch is linear, so it is left to the few attempts that are overdue.
	if s.detector == nil || s.state != stateCommit || s.now().Sub(s.attempt.begin) <= s.c.cfg.RPCTimeout {
		return false
	}
	_, coordinated := s.commit.strategy.(coordinatedCommit)
	if !coordinated {
		return false
	}
	b := &s.branches.list[0]
	return (b.Slot >= 0 || s.commit.overdue) && !s.c.topology.HasBranch(b.Shard, s.tx.ID)
}

// OldestAttempt returns when the oldest running attempt began, or the current time if there is
// none. Unlike OldestTS, it counts every attempt whose commit may still be recorded.
// It takes time proportional to the number of sessions.
func (c *Clients) OldestAttempt() event.Time {
	oldest := c.loop.Now()
	for _, s := range c.sessions {
		if s.state.inAttempt() {
			oldest = min(oldest, s.attempt.begin)
		}
	}
	return oldest
}
