package aria

import (
	"iter"

	"interleave/txnproto"
)

// progress is a branch's state within the current batch.
type progress struct {
	blocked    *txnproto.Op // the operation that waits for admission to a batch, or for its fallback locks
	committing bool         // its Prepare is waiting for the commit phase
	batched    bool         // it takes part in the current commit phase
	deps       dependencies
	prepared   bool
	killed     txnproto.AbortReason // why it is being aborted, or NoReason
	awaited    bool                 // the current phase cannot end without it

	inFallback bool
	rerun      *rerun // its locks in the fallback phase; nil if it has none at this shard
}

// executed reports whether t has accessed a row at this shard.
func (t *txn) executed() bool { return len(t.accesses) > 0 }

// branches holds the open transactions of a shard, and delivers the controller's answers to them.
type branches struct {
	host    txnproto.Host
	slots   []*txn
	awaited int

	// caller is the transaction whose Access or Prepare is running. If that call completes a phase and
	// so unblocks caller itself, the answer is returned as result instead of through Host.Resolve.
	caller *txn
	result txnproto.Answer
}

func (b *branches) entry(tx *txnproto.Txn) *txn {
	slot := txnproto.BySlot(&b.slots, tx)
	if *slot == nil {
		*slot = new(txn)
	}
	t := *slot
	t.tx, t.tid, t.request = tx, tid{tx.FirstTS, tx.ID}, tx.Request
	return t
}

func (b *branches) remove(t *txn) {
	b.await(t, false)
	*t = txn{sets: sets{accesses: t.accesses[:0]}}
}

// all yields the open branches that have not been killed.
func (b *branches) all() iter.Seq[*txn] {
	return func(yield func(*txn) bool) {
		for _, t := range b.slots {
			if t != nil && t.tx != nil && t.killed == txnproto.NoReason && !yield(t) {
				return
			}
		}
	}
}

func (b *branches) await(t *txn, awaited bool) {
	switch {
	case awaited && !t.awaited:
		b.awaited++
	case !awaited && t.awaited:
		b.awaited--
	}
	t.awaited = awaited
}

// beginCall marks the start of an Access or Prepare call for tx. endCall returns its answer.
func (b *branches) beginCall(tx *txnproto.Txn) *txn {
	b.caller, b.result = b.entry(tx), txnproto.Waiting
	return b.caller
}

func (b *branches) endCall() txnproto.Answer {
	b.caller = nil
	return b.result
}

// answer ends the wait of t.
func (b *branches) answer(t *txn, v txnproto.Answer) {
	t.prepared = t.committing && v.IsGranted()
	t.blocked, t.committing = nil, false
	t.killed, _ = v.Aborted()
	if t == b.caller {
		b.result = v
	} else {
		b.host.Resolve(t.tx, v)
	}
}

// kill aborts t, unless it has prepared.
func (b *branches) kill(t *txn, reason txnproto.AbortReason) {
	switch {
	case t.prepared || t.killed != txnproto.NoReason:
	case t == b.caller:
		b.answer(t, txnproto.Abort(reason))
	default:
		t.blocked, t.committing, t.killed = nil, false, reason
		b.host.Kill(t.tx, reason)
	}
}

// firstBlocked returns the lowest ID of an attempt with a blocked operation, or 0.
func (b *branches) firstBlocked() (first txnproto.TxnID) {
	for t := range b.all() {
		if t.blocked != nil && (first == 0 || t.tx.ID < first) {
			first = t.tx.ID
		}
	}
	return first
}
