package optimistic

import (
	"cmp"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/waitlist"
)

// conflictPolicy says what a validating transaction does about a conflict with a prepared one.
type conflictPolicy uint8

const (
	noWait     conflictPolicy = iota // abort
	waitDie                          // wait if older than the prepared transaction, otherwise abort
	alwaysWait                       // wait; deadlock-free only on a single shard
)

// validation collects the result of validating one transaction. A failure takes precedence
// over a wait.
type validation struct {
	tx     *txnproto.Txn
	policy conflictPolicy

	abort   txnproto.Answer // the answer, once the validation has failed
	waitFor *txnproto.Txn   // a prepared transaction that must finish first, or nil
	waitKey txnproto.Key    // the key of the conflict with waitFor
}

func (v *validation) failed() bool {
	_, aborted := v.abort.Aborted()
	return aborted
}

// fail records that the transaction must abort because of k.
func (v *validation) fail(r txnproto.AbortReason, k txnproto.Key) { v.abort = txnproto.AbortOver(r, k) }

// conflict applies the policy to a conflict on k with a prepared transaction.
func (v *validation) conflict(prepared *txnproto.Txn, k txnproto.Key) {
	if v.policy == alwaysWait || v.policy == waitDie && byAge(v.tx, prepared) < 0 {
		v.waitFor, v.waitKey = prepared, k
	} else {
		v.fail(txnproto.Pending, k)
	}
}

// byAge orders transactions by the start of their first attempts, oldest first. TS breaks the
// tie between two attempts of one request, which meet if the first one's abort is delayed.
func byAge(a, b *txnproto.Txn) int {
	return cmp.Or(cmp.Compare(a.FirstTS, b.FirstTS), cmp.Compare(a.TS, b.TS))
}

// oldestFirst sorts waiters by age, so that the oldest is the first to retry.
func oldestFirst(ws []waitlist.Waiter) []waitlist.Waiter {
	slices.SortFunc(ws, func(x, y waitlist.Waiter) int { return byAge(x.Tx, y.Tx) })
	return ws
}
