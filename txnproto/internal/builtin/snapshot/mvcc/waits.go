package mvcc

import (
	"fmt"
	"math"

	"interleave/txnproto"
)

// AnyVersion, passed as the snapshot, makes AwaitPreparedWriters wait for every prepared writer,
// whatever its commit timestamp may be.
const AnyVersion = txnproto.Version(math.MaxUint64)

// Keys returns the key range [lo, hi) that op covers.
func Keys(op *txnproto.Op) (lo, hi txnproto.Key) {
	if op.Kind == txnproto.Scan {
		return op.Key, op.End
	}
	return op.Key, op.Key + 1
}

// AwaitPreparedWriters blocks b's read while one of its rows has a prepared writer that may commit
// at or before snapshot.
func (e *Engine) AwaitPreparedWriters(b *Branch, snapshot txnproto.Version) txnproto.Answer {
	lo, hi := Keys(b.Op)
	for k, slot, ok := e.Prepared.First(lo, hi); ok; k, slot, ok = e.Prepared.First(k+1, hi) {
		if writer := &e.Branches[slot]; snapshot > txnproto.Version(writer.PrepareTS) {
			return e.AwaitPrepared(b, writer, k)
		}
	}
	return txnproto.Granted
}

// AwaitPrepared blocks b's operation until other, which has prepared and conflicts with it on k, has
// finished. The wait goes through the lock table only if it can be part of a deadlock; see OnPrepare.
func (e *Engine) AwaitPrepared(b, other *Branch, k txnproto.Key) txnproto.Answer {
	if !other.prepared || other == b {
		panic(fmt.Sprintf("snapshot: %v at %v would wait for %v, which has not prepared", b.id, e.Host.Now(), other.id))
	}
	if !other.holdsTxnLock {
		return e.waits.Wait(b.Tx, b.Op, other.Tx, k)
	}
	b.awaitsTxnLock = true
	return e.Locks.AwaitTxn(b.Tx, other.id, k)
}

// retry repeats the step of b's operation that waited in AwaitPrepared.
func (e *Engine) retry(b *Branch) txnproto.Answer {
	b.awaitsTxnLock = false
	if b.locked {
		return e.Locked(b)
	}
	return e.rules.OnRead(b)
}

// WakeWaiters continues the branches whose waits in the lock table have ended. Every controller call
// that uses the lock table must end with it.
func (e *Engine) WakeWaiters() {
	if len(e.Locks.wakeups) > 0 {
		e.wakeAll()
	}
}

func (e *Engine) wakeAll() {
	for i := 0; i < len(e.Locks.wakeups); i++ { // OnWake may append more
		w := e.Locks.wakeups[i]
		if v := e.rules.OnWake(&e.Branches[w.tx.Slot], w.answer); !v.IsWaiting() {
			e.Host.Resolve(w.tx, v)
		}
	}
	e.Locks.wakeups = e.Locks.wakeups[:0]
}

// OnWake continues b after a wait in the lock table, whose result is v. If the lock was granted, it
// resumes the read, write or Prepare that blocked. Otherwise it returns the error or abort.
func (e *Engine) OnWake(b *Branch, v txnproto.Answer) txnproto.Answer {
	if reason, refused := v.Refused(); refused && b.Preparing { // a statement error during commit aborts the transaction
		return txnproto.Abort(reason)
	}
	switch {
	case !v.IsGranted():
		return v
	case b.Preparing:
		return e.rules.OnPrepare(b)
	case b.awaitsTxnLock:
		return e.retry(b)
	default:
		return e.Locked(b)
	}
}
