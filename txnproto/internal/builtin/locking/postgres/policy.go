package postgres

import (
	"time"

	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/deadlock"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

// policy is PostgreSQL's deadlock handling, with lock_timeout and deadlock_timeout.
type policy struct {
	timers *timers
	locks  *lockmgr.Manager
	waits  *rowWaits
	global *deadlock.Centralized
}

func (p *policy) OnConflict(r *lockmgr.Request) txnproto.AbortReason {
	p.timers.keepOrder()
	p.waits.startWait(r)
	return txnproto.NoReason
}

func (p *policy) Timeout(op *txnproto.Op) (time.Duration, bool) {
	d := p.timers.limits(op).LockTimeout
	return d, d > 0
}

func (p *policy) OnWait(t *lockmgr.Txn) {
	p.locks.Scheduler.CheckAfter(t, p.timers.limits(t.Op).DeadlockTimeout)
}

// OnNewBlocker updates t's edges at the central detector, but schedules no second local deadlock check.
// If the new blocker waits too, its own check finds any cycle.
func (p *policy) OnNewBlocker(t *lockmgr.Txn) { p.global.Refresh(t) }

// Check fails t's statement if t is on a cycle that no reordering of wait queues resolves.
func (p *policy) Check(t *lockmgr.Txn) {
	if cycle := p.locks.WaitsFor.FindCycle(t); cycle != nil && !resolveByReordering(p.locks, p.waits, t) {
		deadlock.CountCycle(p.locks.Host.Stats(), len(cycle))
		p.locks.Abort(t, txnproto.Deadlock)
	} else if t.Waiting() && p.locks.Host.Shards() > 1 {
		p.global.Search(t)
	}
}

func (p *policy) OnWaitEnd(t *lockmgr.Txn) {
	p.timers.leave(t)
	p.global.OnWaitEnd(t)
}
