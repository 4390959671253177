package host

import (
	"slices"

	"interleave/nodes/internal/shardlog"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// ordered has what the modes with a global order share. A client asks for its position with a Sequence
// operation, which declares its claims. The controller answers once it has logged the batch that contains them.
type ordered struct{ *interactive }

// isSequence reports whether m asks for a position in the global order.
func isSequence(m *wire.Message) bool { return m.Kind == wire.MsgOp && m.Op.Kind == txnproto.Sequence }

// handle aborts an attempt even if it has no branch. It may hold claims here without having sent an operation,
// and the controller must release them, now or when they arrive.
func (o ordered) handle(m *wire.Message) {
	h := o.h
	if m.Kind != wire.MsgAbort || h.branches.findForClient(m) != nil {
		o.interactive.handle(m)
		return
	}
	b := h.branches.open(&m.Tx)
	b.rolledBack = m.Reason == txnproto.NoReason
	h.branches.abort(b)
	h.c.pool.Free(m)
}

// requester returns the branch of Sequence operation m. If that cannot proceed, it answers m and returns nil.
func (o ordered) requester(m *wire.Message) *branch {
	b := o.h.branches.find(m.Tx.ID, m.Slot)
	if !b.awaitsAccess(m) {
		o.replyWithoutAccess(b, m)
		return nil
	}
	return b
}

// requestPosition submits Sequence operation m to the controller.
func (o ordered) requestPosition(b *branch, m *wire.Message) {
	b.tx.Claims = m.Batch.Claims
	o.beginOp(b, m)
	o.h.mode.access(b, m)
}

// endWait divides the wait for a position into the time for logging its batch and the wait for the end of the epoch.
func (o ordered) endWait(b *branch) {
	h, m := o.h, b.msg
	if !isSequence(m) {
		o.interactive.endWait(b)
		return
	}
	h.c.decided++
	epochWait := h.batches.bookLogWait(b, &m.Parts, h.Now().Sub(b.waitSince))
	m.Parts[wire.PartLockWait] += epochWait
	if waits := h.c.cfg.Waits; waits != nil {
		waits.WaitedForPlace(h.shard, b.tx.ID, b.waitSince, epochWait)
	}
}

// sequenced is the mode in which a client obtains its position and then executes its program interactively. Its
// claims reach the shards in batches, before it has a branch there, so they expire separately from branches.
type sequenced struct {
	ordered
	claimants []claimant // only under keepalives
}

// claimant is an attempt whose claims the controller holds.
type claimant struct {
	txn     txnproto.TxnID
	silence int // ticks since its client's last keepalive
}

func (s *sequenced) handle(m *wire.Message) {
	if !isSequence(m) {
		s.ordered.handle(m)
	} else if b := s.requester(m); b != nil {
		s.requestPosition(b, m)
	}
}

func (s *sequenced) receiveControl(m *wire.Message) {
	if m.Control.Batch != nil {
		s.addClaimants(m.Control.Batch)
	}
	s.ordered.receiveControl(m)
}

func (s *sequenced) onApplied(a shardlog.Applied) {
	if a.Entry.Kind == shardlog.EntryBatch {
		s.addClaimants(&a.Entry.Batch)
	}
	s.ordered.onApplied(a)
}

// addClaimants records the attempts of a batch that the controller is about to receive.
func (s *sequenced) addClaimants(batch *txnproto.Batch) {
	if !s.h.c.Keepalives {
		return
	}
	for i := range batch.Txns {
		s.claimants = append(s.claimants, claimant{txn: batch.Txns[i].ID})
	}
	s.h.lead.Wake()
}

func (s *sequenced) finish(b *branch, o txnproto.Outcome) {
	s.claimants = slices.DeleteFunc(s.claimants, func(c claimant) bool { return c.txn == b.tx.ID })
	s.ordered.finish(b, o)
}

func (s *sequenced) onKeepalive(m *wire.Message) (busy bool) {
	for i := range s.claimants {
		if s.claimants[i].txn == m.Tx.ID {
			s.claimants[i].silence = 0
		}
	}
	return s.ordered.onKeepalive(m)
}

// tick also releases the claims of silent clients.
func (s *sequenced) tick() {
	s.ordered.tick()
	branches := &s.h.branches
	var expired []txnproto.TxnID
	for i := range s.claimants {
		c := &s.claimants[i]
		if c.silence++; c.silence > expiryTicks && branches.find(c.txn, -1) == nil {
			expired = append(expired, c.txn)
		}
	}
	for _, txn := range expired {
		branches.abort(branches.open(&txnproto.Info{ID: txn}))
	}
}

func (s *sequenced) needsTicks() bool { return len(s.claimants) > 0 }
