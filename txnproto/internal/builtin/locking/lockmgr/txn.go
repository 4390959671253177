package lockmgr

import (
	"fmt"
	"slices"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// Txn is a transaction's state in one shard's lock manager. There is one for each Txn.Slot, which
// is reused when the transaction ends.
type Txn struct {
	ID        txnproto.TxnID // 0 while the slot is free
	Tx        *txnproto.Txn
	Keys      []txnproto.Key // the keys that it has locked or waits for, in order of first request
	Slot      int32
	Wounded   bool                 // wound-wait has asked the host to abort it
	Preparing bool                 // it locks during Prepare, so that any failure aborts it
	failure   txnproto.AbortReason // why its operation failed, or NoReason

	*coldState // nil until it has a Request or an undo record

	// The current operation.
	Op     *txnproto.Op
	Cursor txnproto.Key // a scan has locked its range up to, but excluding, this key

	firstKeys [7]txnproto.Key // the initial array of Keys, which fills the Txn to two cache lines
}

// coldState is the part of a Txn that thin locks do not need. Every transaction in the waits-for graph has it.
type coldState struct {
	requests        []*Request // granted and waiting, in no particular order
	Visited         uint64     // the last graph search that reached it; see WaitsFor.NewSearch
	Wait            Wait
	insertIntention *Request   // the IX gap lock that an insert had to wait for
	undo            []lockUndo // for rollbacks to savepoints
}

// Wait is a transaction's current lock wait.
type Wait struct {
	Request *Request // nil if there is no wait
	Epoch   uint64   // identifies the wait on its shard, so that stale timers and messages are ignored
	Checked bool     // Policy.Check has run for it

	overtaken                int32 // see policy.Waiter
	checkTimer, timeoutTimer event.Timer
}

func newTxn(slot int) *Txn {
	t := &Txn{Slot: int32(slot)}
	t.Keys = t.firstKeys[:0]
	return t
}

// Waiting reports whether t is blocked. It turns false when the request is granted, even before
// Manager.Settle resumes the operation.
func (t *Txn) Waiting() bool { return t.HasWait() && t.Wait.Request.Waiting() }

// HasWait reports whether t is blocked, or has been granted its request and is yet to resume.
func (t *Txn) HasWait() bool { return t.coldState != nil && t.Wait.Request != nil }

// Inserting reports whether t's operation holds or awaits an insert intention lock.
func (t *Txn) Inserting() bool { return t.coldState != nil && t.insertIntention != nil }

func (t *Txn) ensureColdState() {
	if t.coldState == nil {
		t.coldState = new(coldState)
	}
}

// forget removes k from t.Keys. It searches backwards, since k is usually the newest key.
func (t *Txn) forget(k txnproto.Key) {
	for i, own := range slices.Backward(t.Keys) {
		if own == k {
			t.Keys = slices.Delete(t.Keys, i, i+1)
			return
		}
	}
	panic(fmt.Sprintf("locking: %v has no request on key %d", t.ID, k))
}

// begin gives t's slot to a new transaction.
func (t *Txn) begin(tx *txnproto.Txn) {
	t.ID, t.Tx, t.Wounded, t.failure = tx.ID, tx, false, txnproto.NoReason
	t.Preparing = false
	if t.coldState != nil {
		t.insertIntention, t.undo = nil, t.undo[:0]
	}
}
