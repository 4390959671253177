package timestamp

import (
	"cmp"
	"fmt"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/waitlist"
)

// rejectBelowRTS aborts tx because a younger transaction has read k.
func rejectBelowRTS(h txnproto.Host, tx *txnproto.Txn, k txnproto.Key, rts txnproto.Timestamp) txnproto.Answer {
	if o, ok := h.(rejectionObserver); ok {
		o.TooLate(tx, k, rts, true)
	}
	return txnproto.Abort(txnproto.TSOrder)
}

// rejectBelowWTS aborts tx because a younger transaction has written k.
func rejectBelowWTS(h txnproto.Host, tx *txnproto.Txn, k txnproto.Key, wts txnproto.Timestamp) txnproto.Answer {
	if o, ok := h.(rejectionObserver); ok {
		o.TooLate(tx, k, wts, false)
	}
	return txnproto.Abort(txnproto.TSOrder)
}

// rejectionObserver is implemented by hosts that explain aborts, as simulate schedule does.
type rejectionObserver interface {
	// TooLate reports that tx.TS < ts, where ts is R-ts(k) if read is set, and otherwise W-ts(k).
	TooLate(tx *txnproto.Txn, k txnproto.Key, ts txnproto.Timestamp, read bool)
}

// waits holds the operations that are delayed by an older transaction's uncommitted write.
type waits struct {
	host txnproto.Host
	list waitlist.List
}

func newWaits(h txnproto.Host) waits { return waits{host: h, list: waitlist.New(h)} }

// waitFor delays op, or tx's Prepare if op is nil, because of writer's write of k.
// REQUIRES: writer is older than tx, which rules out deadlock.
func (w *waits) waitFor(writer, tx *txnproto.Txn, op *txnproto.Op, k txnproto.Key) txnproto.Answer {
	if writer.TS >= tx.TS {
		panic(fmt.Sprintf("timestamp: %v at %v would wait for a transaction of timestamp %d, younger than its own %d",
			tx.ID, w.host.Now(), writer.TS, tx.TS))
	}
	return w.list.Wait(tx, op, writer, k)
}

// retry submits the operations that waited for writer to c again. It does so in timestamp order,
// so that a younger write cannot overtake an older read and cause its rejection.
func (w *waits) retry(c txnproto.Controller, writer *txnproto.Txn) {
	waiters := w.list.Release(writer)
	slices.SortFunc(waiters, func(x, y waitlist.Waiter) int { return cmp.Compare(x.Tx.TS, y.Tx.TS) })
	for _, waiter := range waiters {
		var answer txnproto.Answer
		if waiter.Op != nil {
			answer = c.Access(waiter.Tx, waiter.Op)
		} else {
			answer = c.Prepare(waiter.Tx)
		}
		if !answer.IsWaiting() {
			w.host.Resolve(waiter.Tx, answer)
		}
	}
}
