package aria

import (
	"slices"

	"interleave/txnproto"
)

// fallback runs the fallback phase on one shard. It matches each client's retry with the locks that
// were requested for it, its rerun.
type fallback struct {
	host     txnproto.Host
	branches *branches
	barrier  *barrier

	// expected holds the requests whose retries may still arrive. The value is nil for a request
	// without locks at this shard.
	expected map[txnproto.RequestID]*rerun
	reruns   []*rerun // in TID order
	open     int      // reruns that have not released their locks
}

func (f *fallback) reset() {
	clear(f.expected)
	f.reruns, f.open = f.reruns[:0], 0
}

// start begins the fallback phase for the requests that the sequencer lists. aborted has the read and
// write sets of those that accessed this shard.
func (f *fallback) start(requests []txnproto.TxnID, aborted []sets) {
	for _, id := range requests {
		f.expected[txnproto.RequestID(id)] = nil
	}
	for _, s := range slices.Backward(aborted) { // a request's latest attempt counts
		if r, listed := f.expected[s.request]; listed && r == nil {
			r = &rerun{sets: s}
			f.expected[s.request], f.reruns = r, append(f.reruns, r)
		}
	}
	f.open = len(f.reruns)
	scheduleReruns(f.host, f.reruns)
	for t := range f.branches.all() {
		// A retry that has already executed here as a straggler must abort, because another shard would
		// run it under fallback locks.
		if _, ok := f.expected[t.tx.Request]; ok && t.executed() {
			f.branches.kill(t, txnproto.Validation)
		}
	}
}

// access grants the blocked operation of a fallback transaction once it holds all its locks. It aborts
// the transaction if the operation is outside its earlier read and write sets.
func (f *fallback) access(t *txn) {
	if !t.inFallback {
		r, ok := f.expected[t.tx.Request]
		if !ok || t.tx.Attempt == 1 || r != nil && r.branch != nil {
			return
		}
		if t.inFallback, t.rerun = true, r; r != nil {
			r.branch, t.tx.Turn = t, r.turn
		}
	}
	switch a := accessOf(t.tx, t.blocked); {
	case t.rerun == nil || !t.rerun.covers(a):
		f.branches.answer(t, txnproto.Abort(txnproto.Reconnaissance))
	case t.rerun.ahead == 0:
		t.accesses = append(t.accesses, a)
		f.branches.answer(t, txnproto.Granted)
	}
}

// finish releases the locks of t. REQUIRES: t.inFallback.
func (f *fallback) finish(t *txn, outcome txnproto.Outcome) {
	if _, ok := f.expected[t.tx.Request]; ok && outcome == txnproto.Aborted {
		f.barrier.cancel(t.tx.Request, f.host.Shard())
	}
	delete(f.expected, t.tx.Request)
	if t.rerun != nil {
		f.release(t.rerun)
	}
}

// cancel stops waiting for the rerun of a request, and aborts it if it has arrived.
func (f *fallback) cancel(request txnproto.RequestID, reason txnproto.AbortReason) {
	r := f.expected[request]
	delete(f.expected, request)
	switch {
	case r == nil:
	case r.branch != nil:
		f.branches.kill(r.branch, reason)
	default:
		f.release(r)
	}
}

// cancelAll cancels the remaining reruns at all shards. It starts with the last, so that none is granted
// its locks first.
func (f *fallback) cancelAll() {
	for _, r := range slices.Backward(f.reruns) {
		if f.expected[r.request] != nil {
			f.barrier.cancel(r.request, f.host.Shard())
			f.cancel(r.request, abortFallbackTimeout)
		}
	}
}

func (f *fallback) release(r *rerun) {
	f.open--
	r.release(func(next *rerun) {
		if t := next.branch; t != nil && t.blocked != nil {
			f.access(t)
		}
	})
}
