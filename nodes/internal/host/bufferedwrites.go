package host

import (
	"slices"

	"interleave/internal/base/freelist"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// bufferedWrites is the layer that executes the writes that clients send with their commit requests
// (Config.BufferedWrites). The commit protocol does not know of them:
//
//	client ── commit, all writes ──► coordinator ── first request, its writes ──► participant
//
// A message that carries writes is first treated as an operation, and goes to the commit protocol when the
// controller has granted them all or aborted the branch. The protocol then finds the branch as it
// would after immediate writes.
//
// A shard that the attempt has not accessed opens a branch for its writes. That must happen at most
// once, and never after the shard has told anybody that it does not know the attempt:
//
//   - Only the leader of one term may open it: the one that the sender first addressed.
//   - That leader closes itself to an attempt at the first message about it, with or without writes.
type bufferedWrites struct {
	mode
	h        *Host
	closed   []txnproto.TxnID // by client: no branch is opened for this attempt or an earlier one
	branches []bufferedBranch // by slot
}

// bufferedBranch is the state of a branch whose writes have arrived.
type bufferedBranch struct {
	txn     txnproto.TxnID
	running bool // its writes are being executed

	// At the coordinator:
	remote   []txnproto.Op // the other shards' writes
	requests []writeRequest
}

// writeRequest describes the messages that carry a participant's writes: the first, and its
// repetitions.
type writeRequest struct {
	shard txnproto.ShardID
	opens bool // the attempt has no branch there
	sent  bool
	kind  wire.MsgKind
	term  uint64 // of the leader that may open the branch; 0: none yet
}

// forCommitProtocol reports whether a shard passes messages of kind k to its commit protocol.
func forCommitProtocol(k wire.MsgKind) bool {
	return k == wire.MsgCommit || k == wire.MsgStatus || isRoleKind(k)
}

// CarriesWrites reports whether m is a message of the commit protocol with buffered writes.
func CarriesWrites(m *wire.Message) bool { return forCommitProtocol(m.Kind) && len(m.Ops) > 0 }

// stateOf returns the state of b, or nil if its writes have not arrived.
func (w *bufferedWrites) stateOf(b *branch) *bufferedBranch {
	if b == nil || b.tx.Slot >= len(w.branches) || w.branches[b.tx.Slot].txn != b.tx.ID {
		return nil
	}
	return &w.branches[b.tx.Slot]
}

func (w *bufferedWrites) handle(m *wire.Message) {
	if !w.intercept(m) {
		w.mode.handle(m)
	}
}

func (w *bufferedWrites) complete(b *branch, m *wire.Message) {
	if m.Kind == wire.MsgOp {
		w.mode.complete(b, m)
	} else {
		w.passOn(b, m, txnproto.NoReason)
	}
}

func (w *bufferedWrites) fail(b *branch, m *wire.Message, reason txnproto.AbortReason) {
	if m.Kind == wire.MsgOp {
		w.mode.fail(b, m, reason)
	} else {
		w.passOn(b, m, reason)
	}
}

func (w *bufferedWrites) abandon(m *wire.Message) {
	if CarriesWrites(m) {
		w.h.lead.Redirect(m)
	} else {
		w.mode.abandon(m)
	}
}

// intercept reports whether it has consumed m, which the CPU has served.
func (w *bufferedWrites) intercept(m *wire.Message) bool {
	if !forCommitProtocol(m.Kind) || m.OutOfBand {
		return false
	}
	h, b := w.h, w.h.branches.of(&m.Tx)
	if m.Several && b.alive() { // between two of its writes
		h.interactive.onOp(m)
		return true
	}
	if b == nil && w.mayOpen(m) {
		b = h.branches.open(&m.Tx)
	}
	closed := freelist.At(&w.closed, int(m.Tx.Client))
	*closed = max(*closed, m.Tx.ID)
	switch state := w.stateOf(b); {
	case !b.alive():
	case state != nil && state.running && CarriesWrites(m): // a repetition
		h.cpu.chargeMessage(b, m)
		h.c.pool.Free(m)
		return true
	case state != nil && state.running: // somebody has given up on the attempt
		w.interrupt(b)
	case state == nil && b.state == branchIdle && CarriesWrites(m):
		w.start(b, m)
		return true
	default:
		b.tx.Buffered = true
	}
	dropWrites(m)
	return false
}

// mayOpen reports whether m may open a branch.
func (w *bufferedWrites) mayOpen(m *wire.Message) bool {
	h := w.h
	if !CarriesWrites(m) || m.Tx.ID <= *freelist.At(&w.closed, int(m.Tx.Client)) {
		return false
	}
	if h.c.Detecting && m.Tx.TS < h.c.oldestTS() { // it was so late that its timestamp no longer counts
		return false
	}
	if m.Kind == wire.MsgCommit || m.From == commit.Client {
		return m.Slot < 0 // Message.LeaderTerm has bound it to this term
	}
	return m.OpenTerm == uint32(h.term)
}

// start executes this shard's writes in m, and keeps the others for their shards.
func (w *bufferedWrites) start(b *branch, m *wire.Message) {
	h := w.h
	state := txnproto.BySlot(&w.branches, &b.tx)
	*state = bufferedBranch{txn: b.tx.ID, running: true, remote: state.remote[:0], requests: state.requests[:0]}
	local := m.Ops[:0]
	for _, op := range m.Ops {
		if h.c.cfg.Placement.ShardOf(op.Key) == h.shard {
			local = append(local, op)
		} else {
			op.Beside = true
			state.remote = append(state.remote, op)
		}
	}
	for _, p := range m.Participants {
		if p.Wrote && p.Shard != h.shard {
			state.requests = append(state.requests, writeRequest{shard: p.Shard, opens: p.Slot < 0})
		}
	}
	if role, ok := h.role.(commit.WriteHandler); ok {
		role.BeforeWrites(&b.handle, h.env.unpack(m))
	}
	m.Carry(local)
	m.Slot = int32(b.tx.Slot)
	b.state, b.seed = branchServing, m.Key
	h.interactive.onOp(m)
}

// passOn passes m on to the commit protocol when its writes are done, or when one has failed for the
// given reason.
func (w *bufferedWrites) passOn(b *branch, m *wire.Message, reason txnproto.AbortReason) {
	h := w.h
	w.stateOf(b).running = false
	if reason == txnproto.NoReason {
		h.cpu.chargeController(b)
	} else {
		if waits := h.c.cfg.Waits; waits != nil {
			waits.Conflicted(h.shard, b.tx.ID, m.Op.Key)
		}
		h.branches.markDead(b, reason)
	}
	dropWrites(m)
	h.interactive.continueLater(b, m)
}

// interrupt aborts a branch whose writes are being executed.
func (w *bufferedWrites) interrupt(b *branch) {
	h := w.h
	if m := b.msg; m != nil {
		h.mode.endWait(b)
		b.msg = nil
		h.lead.Redeliver(0, m)
	}
	h.branches.markDead(b, txnproto.LeaderChange)
	h.effects.drain()
}

func dropWrites(m *wire.Message) {
	m.Several, m.Op, m.Ops, m.Results = false, txnproto.Op{}, m.Ops[:0], m.Results[:0]
}

// attach adds a participant's writes to m, a message from its coordinator, if it is the first or a
// repetition of the first.
func (w *bufferedWrites) attach(m *wire.Message) {
	h := w.h
	state := w.stateOf(h.branches.of(&m.Tx))
	if state == nil || m.Outcome != txnproto.Undecided {
		return
	}
	i := slices.IndexFunc(state.requests, func(r writeRequest) bool { return r.shard == m.Shard })
	if i < 0 || state.requests[i].sent && state.requests[i].kind != m.Kind {
		return
	}
	r := &state.requests[i]
	r.sent, r.kind = true, m.Kind
	if r.opens && r.term == 0 {
		r.term = h.lead.TermOf(r.shard)
	}
	m.OpenTerm = uint32(r.term)
	for _, op := range state.remote {
		if h.c.cfg.Placement.ShardOf(op.Key) == r.shard {
			m.Ops = append(m.Ops, op)
		}
	}
}
