package host

import (
	"slices"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// abandonedValidations breaks the deadlocks that branchTable.deferBehindOlder can cause. No controller sees that wait,
// so none can prevent or detect them.
//
// The wait is safe if a decision or an abort for the older branch is on its way. A read-only attempt that validates
// in one round gets neither: its client moves on at the first refusal, and the other shards end their branches when
// they have validated them. Such an abandoned validation can stay blocked. Under wait-die, where T1 and T3 belong to
// one client:
//
//	at shard A, T1 waits in validation for the younger T2, which is prepared there
//	shard B refuses T1, and the client gives up and starts T3
//	at shard B, T2 waits in validation for the younger T3, which is prepared there
//	at shard A, the buffered writes of T3 wait for T1
//
// A shard cannot tell such a cycle from a slow T2, so it aborts T1 at once. That is always safe, because nobody waits for
// T1's outcome.
type abandonedValidations struct {
	h          *Host
	hAbort     event.HandlerID
	registered bool // hAbort is valid
}

// mayDeadlock reports whether b is an abandoned validation, and a wait for it may be part of a cycle.
func (a *abandonedValidations) mayDeadlock(b *branch) bool {
	if b.state != branchWaitingPrepare || !b.local || b.extra == nil {
		return false
	}
	return slices.ContainsFunc(b.extra.deferred, func(o deferredOp) bool {
		// A validation waits only for attempts that are committing. Those can be deferred only while a message of the
		// commit protocol brings their writes.
		committing := isRoleKind(o.m.Kind)
		// A retry keeps its age, so its wait for b respects the order in which controllers let validations wait.
		retry := o.m.Tx.FirstTS == b.tx.FirstTS
		return committing && !retry && a.h.branches.of(&o.m.Tx).alive()
	})
}

// check aborts b if it may deadlock. It is called when a message starts to wait for b, and when the validation of b
// blocks, because these happen in either order. Both callers are in the middle of a step, so the abort is an event.
func (a *abandonedValidations) check(b *branch) {
	h := a.h
	if !a.mayDeadlock(b) {
		return
	}
	if !a.registered {
		a.hAbort = h.lead.Register("validation.abandoned", event.KindTimer, a.abort)
		a.registered = true
	}
	h.c.loop.After(0, a.hAbort, uint64(b.tx.ID))
}

func (a *abandonedValidations) abort(txn uint64) {
	h := a.h
	if b := h.branches.find(txnproto.TxnID(txn), -1); !h.stopped && b != nil && a.mayDeadlock(b) {
		h.coordinations.abort(b.tx.ID, txnproto.Deadlock)
		h.effects.drain()
	}
}
