package host

import (
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// exposedWrites is the layer for a controller that lets transactions read uncommitted writes; see
// txnproto.Exposer. It reads rows through the controller, passes on the lock points that clients announce, and
// reports to the history the writes that were read and then undone.
type exposedWrites struct {
	mode
	h       *Host
	exposer txnproto.Exposer
}

// supersededObserver is an observer of installs that also checks the reads of aborted attempts.
type supersededObserver interface {
	// Superseded reports an exposed write that txn may be about to overwrite or roll back to a savepoint.
	// Others have read a version that would then appear neither as installed nor as taken back.
	Superseded(txn txnproto.TxnID, p txnproto.Put)
}

// inPlaceWriter is an exposer without isolation, under which a transaction can lose sight of its own write.
type inPlaceWriter interface {
	Overwritten(tx *txnproto.Txn, p *txnproto.Put) bool
}

func (e *exposedWrites) handle(m *wire.Message) {
	if m.Kind != wire.MsgRelease {
		e.mode.handle(m)
		return
	}
	// The operation being served, if any, is part of m.Ahead.
	if b := e.h.branches.find(m.Tx.ID, m.Slot); b != nil && (b.state == branchIdle || b.state == branchServing) {
		e.exposer.Shrink(&b.tx, m.Ahead)
		e.h.effects.drain()
	}
	e.h.c.pool.Free(m)
}

func (e *exposedWrites) complete(b *branch, m *wire.Message) {
	if m.LockPoint {
		e.exposer.Shrink(&b.tx, m.Ahead)
	}
	e.mode.complete(b, m)
}

// finish reports the writes of an aborted branch if they were read, under this leader or an earlier one.
func (e *exposedWrites) finish(b *branch, o txnproto.Outcome) {
	if h := e.h; o == txnproto.Aborted {
		seen := e.exposer.Seen(&b.tx)
		if seenEarlier := h.c.ForgetLost(h.shard, b.tx.ID); seen || seenEarlier {
			h.c.takeBack(h.shard, b.tx.ID, b.tx.Puts)
		}
	}
	e.mode.finish(b, o)
}

func (e *exposedWrites) read(b *branch, op *txnproto.Op, row *txnproto.Row) {
	*row = e.exposer.See(&b.tx, op.Key)
}

func (e *exposedWrites) overlayRange(b *branch, op *txnproto.Op, committed []txnproto.Row) []txnproto.Row {
	return e.exposer.SeeRange(&b.tx, op.Key, op.End, committed)
}

func (e *exposedWrites) overwritten(b *branch, p *txnproto.Put) bool {
	w, ok := txnproto.As[inPlaceWriter](e.h.ctl)
	return ok && w.Overwritten(&b.tx, p)
}

func (e *exposedWrites) onOverwrite(b *branch, k txnproto.Key) {
	p := b.tx.Put(k)
	if o, ok := e.h.c.cfg.Installs.(supersededObserver); ok && p != nil && p.Version != 0 && e.exposer.Seen(&b.tx) {
		o.Superseded(b.tx.ID, *p)
	}
}

func (e *exposedWrites) onLeaderLost(b *branch) {
	if !b.installed && e.exposer.Seen(&b.tx) {
		e.h.c.recordLost(e.h.shard, b)
	}
}
