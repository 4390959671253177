package lockmgr

import (
	"time"

	"interleave/txnproto"
)

// Policy is a way to handle deadlocks: prevention, detection or timeouts. For a request that cannot
// be granted, the Manager calls OnConflict, Timeout and OnWait in this order.
type Policy interface {
	// OnConflict returns the reason to abort the requester, or NoReason to let it wait.
	OnConflict(r *Request) txnproto.AbortReason
	// Timeout returns how long op may wait for a lock, and false if there is no limit.
	Timeout(op *txnproto.Op) (time.Duration, bool)
	// OnWait is called when t starts to wait. It may schedule a Check.
	OnWait(t *Txn)
	// OnNewBlocker is called when t, which is waiting, may have a new edge in the waits-for graph.
	// It may schedule a Check.
	OnNewBlocker(t *Txn)
	// Check examines the wait of t at the time given to the Scheduler. It may abort waiters.
	Check(t *Txn)
	// OnWaitEnd is called when t's request has been granted, or is about to be cancelled.
	OnWaitEnd(t *Txn)
}
