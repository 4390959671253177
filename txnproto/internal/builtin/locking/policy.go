package locking

import (
	"time"

	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

// alwaysWait is the lockmgr.Policy that does nothing about deadlocks. The other policies embed it and
// override the methods that they need.
type alwaysWait struct{}

func (alwaysWait) OnConflict(*lockmgr.Request) txnproto.AbortReason { return txnproto.NoReason }
func (alwaysWait) OnWait(*lockmgr.Txn)                              {}
func (alwaysWait) OnNewBlocker(*lockmgr.Txn)                        {}
func (alwaysWait) Check(*lockmgr.Txn)                               {}
func (alwaysWait) OnWaitEnd(*lockmgr.Txn)                           {}

// Timeout applies only the operation's own timeout.
func (alwaysWait) Timeout(op *txnproto.Op) (time.Duration, bool) { return op.Timeout, op.Timeout > 0 }

// prevention is the common part of wait-die and wound-wait (Rosenkrantz, Stearns and Lewis 1978). Both
// allow waits in only one direction of timestamp order, so the waits-for graph has no cycle, on one
// shard or across shards. A restarted transaction keeps its timestamp, so it eventually becomes the
// oldest and is not aborted again, unless renewTimestamps is set.
//
// The rule must hold for every edge of the graph. So in a FIFO queue it applies to the conflicting
// waiters ahead as well as to the holders. It is checked again when an upgrade or an inherited gap lock
// gives a waiter a new blocker.
type prevention struct {
	alwaysWait
	locks           *lockmgr.Manager
	renewTimestamps bool // each attempt has its own timestamp
}

func (p prevention) OnWait(t *lockmgr.Txn)       { p.locks.Scheduler.CheckNow(t) }
func (p prevention) OnNewBlocker(t *lockmgr.Txn) { p.locks.Scheduler.CheckNow(t) }

// older reports whether ts(a) < ts(b), where ts is normally the timestamp of the request's first
// attempt. A higher priority counts as older.
//
// Two attempts of one request are then equally old. The second may wait for the first, which has been
// aborted and requests no more locks.
func (p prevention) older(a, b *lockmgr.Txn) bool {
	if a.Tx.Priority != b.Tx.Priority {
		return a.Tx.Priority > b.Tx.Priority
	}
	if p.renewTimestamps {
		return a.Tx.TS < b.Tx.TS
	}
	return a.Tx.FirstTS < b.Tx.FirstTS
}
