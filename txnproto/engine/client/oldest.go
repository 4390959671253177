package client

import (
	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// OldestTS returns the watermark for garbage collection: a lower bound on the timestamps of all running and future
// attempts. The result is the timestamp of the oldest running attempt or, if no attempt is running, the newest
// timestamp drawn. With timestamps from clocks, the result is also no later than the reading of the slowest
// possible clock.
func (c *Clients) OldestTS() txnproto.Timestamp { return c.oldestTS(true) }

// OldestHeldTS is OldestTS without the attempts that are pausing with no snapshot; see txnproto.Action.Idle.
func (c *Clients) OldestHeldTS() txnproto.Timestamp { return c.oldestTS(false) }

func (c *Clients) oldestTS(withIdle bool) txnproto.Timestamp {
	oldest := c.earliestNextTS()
	for id, ts := range c.startTS {
		if ts >= oldest {
			continue
		}
		s := c.sessions[id]
		ignored := !withIdle && s.state == stateThink && s.attempt.act.Idle
		if !ignored && s.state.inAttempt() && s.tx.TS < oldest && !awaitsOnlyOutcome(s) {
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

// awaitsOnlyOutcome reports whether an attempt is over at the shards, although its client does not know the
// outcome. A client that is dead or partitioned may not learn the outcome for a long time. OldestTS ignores such
// an attempt, which would otherwise delay garbage collection, and block a new leader that waits for older attempts
// to end.
//
// Ignoring the attempt is safe. An attempt that has asked to commit sends no more operations, even after a restart
// of its client. It can validate and draw a commit timestamp only while its branch exists at the coordinator. Once
// that branch has ended or expired, no leader recreates it.
//
// With buffered writes, the branch may be missing only because the commit request that opens it has not arrived
// yet. Such an attempt counts as running until its commit request has timed out. If the request arrives after
// that, the shard refuses it if the attempt's timestamp has become too old.
func awaitsOnlyOutcome(s *session) bool {
	// HasBranch below takes linear time, so it is called only for the few attempts that are older than an RPC
	// timeout.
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
