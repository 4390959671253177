package postgres

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking"
	"interleave/txnproto/internal/builtin/snapshot/mvcc"
)

// writerWaits models waits for the writer of a row. In PostgreSQL, a statement waits for the writing
// transaction to end, not for the row. Here it waits in the row's lock queue, so that deadlocks are
// found. It leaves the queue out of turn if the end of the writer already determines its result.
type writerWaits struct {
	engine *mvcc.Engine
	txns   *txnTable
	rows   *rowVersions
	slots  []int // the branches that may be waiting
}

// probe is an instant-duration share lock, with which a statement waits for the writer of a key.
type probe struct {
	active bool
	op     txnproto.Op
	writer txnproto.TxnID
	save   int // the saved Txn.Save, which is probeSavepoint while the probe is active
}

// probeSavepoint is the savepoint number under which the share lock of a probe is taken. It is higher
// than any real one, so rolling back to it releases only that lock.
const probeSavepoint = 1<<31 - 1

// awaitWriter blocks b if another transaction has written k. The operation restarts after the wait.
func (w *writerWaits) awaitWriter(b *mvcc.Branch, k txnproto.Key) txnproto.Answer {
	for i := range w.engine.Branches {
		if tx := w.engine.Branches[i].Tx; tx != nil && tx != b.Tx && tx.Put(k) != nil {
			return w.listIfWaiting(b, w.startProbe(b, k, tx.ID))
		}
	}
	return txnproto.Granted
}

func (w *writerWaits) startProbe(b *mvcc.Branch, k txnproto.Key, writer txnproto.TxnID) txnproto.Answer {
	p := &w.txns.sql(b.Tx).probe
	*p = probe{active: true, op: *b.Op, writer: writer, save: b.Tx.Save}
	p.op.Kind, p.op.Key, p.op.Strength = txnproto.ReadForUpdate, k, txnproto.ForShare
	p.op.SQL |= txnproto.AwaitWriter
	b.Tx.Save = probeSavepoint
	v := w.engine.Locks.Manager.Access(b.Tx, &p.op)
	if !v.IsWaiting() {
		w.endProbe(b.Tx, v)
	}
	return v
}

func (w *writerWaits) probing(tx *txnproto.Txn) bool {
	s := w.txns.of(tx).sql
	return s != nil && s.probe.active
}

// endProbe releases the share lock with which tx waited for a writer. v is the result of that lock
// request.
func (w *writerWaits) endProbe(tx *txnproto.Txn, v txnproto.Answer) {
	p := &w.txns.sql(tx).probe
	p.active, tx.Save = false, p.save
	if _, aborted := v.Aborted(); !aborted {
		w.engine.Locks.Manager.(txnproto.Savepointer).RollbackTo(tx, probeSavepoint)
	}
}

// listIfWaiting adds b to w.slots if v is Waiting, so that release can wake b when the writer of its
// row ends. It returns v.
func (w *writerWaits) listIfWaiting(b *mvcc.Branch, v txnproto.Answer) txnproto.Answer {
	if s := w.txns.of(b.Tx); v.IsWaiting() && !s.listed {
		s.listed = true
		w.slots = append(w.slots, b.Tx.Slot)
	}
	return v
}

// release is called when writer has finished or has rolled back to a savepoint. It wakes the waiting
// statements whose result no longer depends on the row lock, even if others are queued before them.
// Call it before the lock manager releases writer's locks.
func (w *writerWaits) release(writer *txnproto.Txn, finished bool) {
	locks := &w.engine.Locks
	var rewritten []txnproto.Key // rows that an earlier waiter will write; later waiters must wait for that write too
	w.slots = slices.DeleteFunc(w.slots, func(slot int) bool {
		b, s := &w.engine.Branches[slot], &w.txns.bySlot[slot]
		if !s.listed || b.Preparing || !locking.Waits(locks.Manager, b.Tx) {
			s.listed = false
			return true
		}
		switch p, op := &w.txns.sql(b.Tx).probe, b.Op; {
		case p.active:
			if p.writer != writer.ID || !finished && writer.Put(p.op.Key) != nil || slices.Contains(rewritten, p.op.Key) {
				return false
			}
			locks.Wake(b.Tx, txnproto.Granted)
		case finished && op.Kind == txnproto.ReadForUpdate && op.Named == txnproto.NotNamed &&
			writer.Put(op.Key) != nil && w.rows.updatedConcurrently(b):
			locks.Wake(b.Tx, txnproto.Refuse(txnproto.WriteConflict))
		default:
			if op.Database == txnproto.DatabaseToWrite && (writer.Put(op.Key) != nil || !finished) {
				rewritten = append(rewritten, op.Key)
			}
			return false
		}
		locking.Withdraw(locks.Manager, b.Tx)
		s.listed = false
		return true
	})
}
