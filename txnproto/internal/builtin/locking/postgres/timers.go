package postgres

import (
	"time"

	"interleave/internal/base/freelist"
	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

// timers runs the lock_timeout and the deadlock_timeout of each wait.
//
// Each commit on a hot row wakes all its waiting updates, and restarts their timers. To do that in constant time, the
// waiters of a long queue that move together form a cohort (see package lockmgr), with one state and one timer. Just
// before a timeout is due, the cohort dissolves, and its members get the timers that they would have had without it.
// These expire after any unrelated event that has meanwhile been scheduled for the same nanosecond.
type timers struct {
	config Config
	locks  *lockmgr.Manager
	waits  *rowWaits

	minQueue int // the length from which a queue forms a cohort
	cohorts  []*cohort
	free     []*cohort
	latest   *cohort // the one that restarted last, unless it has dissolved
}

// minCohortQueue keeps cohorts, and their additional timers, out of queues that are cheap to scan.
const minCohortQueue = 32

// The argument of a cohort's timer is index<<32 | cohortTimer, which no timer of lockmgr.Scheduler has.
const cohortTimer = 1<<32 - 1

// cohort holds what the members of a row's cohort have in common.
type cohort struct {
	rowWait
	limits  Config
	since   event.Time // when their timeouts last restarted
	timer   event.Timer
	row     *lockmgr.Entry
	members int
	index   int // in timers.cohorts
}

// limits returns the timeouts of op. A session's SET overrides those of the server.
func (s *timers) limits(op *txnproto.Op) Config {
	limits := s.config
	if op.Timeout > 0 {
		limits.LockTimeout = op.Timeout
	}
	if ms := op.DeadlockTimeoutMs; ms > 0 {
		limits.DeadlockTimeout = time.Duration(ms) * time.Millisecond
	}
	return limits
}

// restart restarts the timeouts of waiter r, or of the cohort that it represents.
func (s *timers) restart(r *lockmgr.Request, mayJoin bool) {
	switch c := s.waits.backend(r.Txn).cohort; {
	case c != nil:
		s.restartCohort(c)
	case mayJoin && s.join(r):
	default:
		s.keepOrder()
		s.set(r.Txn, 0)
	}
}

// set gives t its own timers, for a wait that has already lasted for elapsed.
func (s *timers) set(t *lockmgr.Txn, elapsed time.Duration) {
	// A pause of the node can delay a cohort's timer beyond the timeouts.
	limits := s.limits(t.Op)
	if limits.LockTimeout > 0 {
		s.locks.Scheduler.TimeoutAfter(t, max(limits.LockTimeout-elapsed, 0))
	}
	s.locks.Scheduler.CheckAfter(t, max(limits.DeadlockTimeout-elapsed, 0))
}

func (s *timers) restartCohort(c *cohort) {
	if c != s.latest {
		s.keepOrder()
	}
	first := c.limits.DeadlockTimeout
	if c.limits.LockTimeout > 0 {
		first = min(first, c.limits.LockTimeout)
	}
	host := s.locks.Host
	host.Cancel(c.timer)
	c.timer = host.After(max(first-time.Nanosecond, 0), uint64(c.index)<<32|cohortTimer)
	c.since, s.latest = host.Now(), c
}

// justRestarted returns the cohort that has restarted at the current time, or nil.
func (s *timers) justRestarted() *cohort {
	if s.latest != nil && s.latest.since == s.locks.Host.Now() {
		return s.latest
	}
	return nil
}

// keepOrder must be called before a timeout starts. Simultaneous timers expire in the order in which they were set,
// which decides the victim of a deadlock. So the members of a cohort that has just restarted must get theirs first.
func (s *timers) keepOrder() {
	if c := s.justRestarted(); c != nil {
		s.dissolve(c.row)
	}
}

// join adds r, whose timeouts restart now, to the cohort of its row, or starts one. It reports whether r qualifies.
func (s *timers) join(r *lockmgr.Request) bool {
	b, limits := s.waits.backend(r.Txn), s.limits(r.Txn.Op)
	// A member follows an update or waits for the tuple lock. A locking SELECT does not move with the others.
	waitsForTupleLock := b.own.awaited == nil && !r.SkipsQueue()
	if r.Entry.QueueLen() < s.minQueue || b.own.lockingSelect || !b.own.followsUpdate && !waitsForTupleLock {
		return false
	}
	// A shuffled queue mixes updates with locking SELECTs, each of which would dissolve the cohort again.
	if !r.Entry.InOrderOfEpochs() {
		return false
	}
	c := s.justRestarted()
	fits := c != nil && c.row == r.Entry && c.rowWait == b.own && c.limits == limits
	if r.Entry.HasCohort() != fits || !r.JoinCohort() {
		return false
	}
	if !fits {
		c = freelist.Record(&s.free)
		if c.row == nil {
			c.index, s.cohorts = len(s.cohorts), append(s.cohorts, c)
		}
		*c = cohort{rowWait: b.own, limits: limits, row: r.Entry, index: c.index}
		s.restartCohort(c)
	}
	b.cohort = c
	c.members++
	s.locks.Scheduler.CancelTimers(r.Txn)
	return true
}

// separate gives r its own state and timers, if it is in a cohort.
// REQUIRES: no member is ahead of r, or r is about to be moved.
func (s *timers) separate(r *lockmgr.Request) {
	if c := s.waits.backend(r.Txn).cohort; c != nil {
		s.set(r.Txn, s.locks.Host.Now().Sub(c.since))
		r.LeaveCohort()
		s.leave(r.Txn)
	}
}

// dissolve separates all members of the cohort of row e.
func (s *timers) dissolve(e *lockmgr.Entry) {
	for r := range e.Waiters() {
		s.separate(r)
	}
}

// leave ends t's share in the state of its cohort, if it is in one.
func (s *timers) leave(t *lockmgr.Txn) {
	b := s.waits.backend(t)
	c := b.cohort
	if c == nil {
		return
	}
	b.own, b.cohort = c.rowWait, nil
	c.members--
	if c.members > 0 {
		return
	}
	s.locks.Host.Cancel(c.timer)
	s.free = append(s.free, c)
	if s.latest == c {
		s.latest = nil
	}
}

// expire handles the timer of a cohort or of a single wait.
func (s *timers) expire(arg uint64) {
	if uint32(arg) == cohortTimer {
		s.dissolve(s.cohorts[arg>>32].row)
	} else {
		s.locks.Timer(arg)
	}
}
