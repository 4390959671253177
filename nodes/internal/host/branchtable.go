package host

import (
	"fmt"
	"time"

	"interleave/internal/base/freelist"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// branchTable holds a host's branches, and opens and ends them.
type branchTable struct {
	h         *Host
	slots     []*branch // by txnproto.Txn.Slot
	freeSlots []int32
	newest    []int32 // by client: slot + 1 of its newest live branch, 0: none; see branch.older
	live      int     // slots in use
}

// open creates an idle branch for an attempt.
func (t *branchTable) open(i *txnproto.Info) *branch {
	var b *branch
	if n := len(t.freeSlots); n > 0 {
		b = t.slots[t.freeSlots[n-1]]
		t.freeSlots = t.freeSlots[:n-1]
	} else {
		b = &branch{}
		b.accessed = make([]txnproto.Key, 0, 8) // growing from nil would leave as much garbage
		b.tx.Slot, b.handle = len(t.slots), branchHandle{t.h, b}
		t.slots = append(t.slots, b)
	}
	b.reset()
	b.state = branchIdle
	b.tx.Reset()
	b.tx.Info = *i
	b.cpu = t.h.cpu.takeReconnaissance(i)
	newest := freelist.At(&t.newest, int(i.Client))
	b.older, *newest = *newest, int32(b.tx.Slot)+1
	t.live++
	if t.h.c.Detecting {
		t.h.lead.Wake()
	}
	return b
}

// find returns the branch of txn in slot, or nil. Slot -1 searches all slots.
func (t *branchTable) find(txn txnproto.TxnID, slot int32) *branch {
	if slot >= 0 {
		if int(slot) < len(t.slots) && t.slots[slot].tx.ID == txn {
			return t.slots[slot]
		}
		return nil
	}
	for _, b := range t.slots {
		if b.tx.ID == txn {
			return b
		}
	}
	return nil
}

// findForClient returns the branch that a client's message is about, or nil. If the client does
// not know the slot yet, only its own branches are searched.
func (t *branchTable) findForClient(m *wire.Message) *branch {
	if m.Slot >= 0 {
		return t.find(m.Tx.ID, m.Slot)
	}
	return t.of(&m.Tx)
}

// of returns the branch of an attempt, or nil.
func (t *branchTable) of(tx *txnproto.Info) *branch {
	for b := t.newestOf(tx.Client); b != nil; b = t.olderThan(b) {
		if b.tx.ID == tx.ID {
			return b
		}
	}
	return nil
}

// newestOf returns a client's newest live branch, or nil.
func (t *branchTable) newestOf(c txnproto.ClientID) *branch {
	if int(c) >= len(t.newest) || t.newest[c] == 0 {
		return nil
	}
	return t.slots[t.newest[c]-1]
}

// isOnly reports whether b is its client's only live branch.
func (t *branchTable) isOnly(b *branch) bool {
	return b.older == 0 && t.newest[b.tx.Client] == int32(b.tx.Slot)+1
}

// olderThan returns the next older live branch of b's client, or nil.
func (t *branchTable) olderThan(b *branch) *branch {
	if b.older == 0 {
		return nil
	}
	return t.slots[b.older-1]
}

// end reports the outcome of b to the controller, which releases its locks, and frees b.
func (t *branchTable) end(b *branch, o txnproto.Outcome) {
	h := t.h
	if h.node.Data != nil && o == txnproto.Committed && !h.c.cfg.PagesAtCommit {
		h.node.WriteBehind(b.tx.Puts, b.seed, &b.pages)
	}
	h.mode.finish(b, o)
	t.free(b, o)
}

// markDead aborts b at the controller, but keeps its slot until the client is notified.
func (t *branchTable) markDead(b *branch, reason txnproto.AbortReason) {
	t.h.mode.finish(b, txnproto.Aborted)
	t.resumeDeferred(b)
	b.state, b.reason = branchDead, reason
}

// reap frees a dead branch and returns why it was aborted. A nil branch was lost with an
// earlier leader. REQUIRES: !b.alive().
func (t *branchTable) reap(b *branch) txnproto.AbortReason {
	if b == nil {
		return txnproto.LeaderChange
	}
	t.free(b, txnproto.Aborted)
	return b.reason
}

// close is end for a branch that may be nil or dead. It also applies the controller's effects.
func (t *branchTable) close(b *branch, o txnproto.Outcome) {
	switch {
	case b == nil:
	case b.state == branchDead:
		t.free(b, o)
	default:
		t.end(b, o)
		t.h.effects.drain()
	}
}

// free releases b's slot and accounts for its cost by outcome.
func (t *branchTable) free(b *branch, o txnproto.Outcome) {
	if t.h.traced() {
		t.h.tracer.onEnd(b, o)
	}
	t.h.cpu.closeBranch(b, o)
	t.resumeDeferred(b)
	for at := &t.newest[b.tx.Client]; *at != 0; at = &t.slots[*at-1].older {
		if *at == int32(b.tx.Slot)+1 {
			*at = b.older
			break
		}
	}
	b.state = branchFree
	b.tx.ID = 0
	t.freeSlots = append(t.freeSlots, int32(b.tx.Slot))
	t.live--
}

// kill aborts a branch at the controller's request. REQUIRES: b is not blocked.
func (t *branchTable) kill(b *branch, reason txnproto.AbortReason) {
	h := t.h
	switch b.state {
	case branchIdle:
		t.markDead(b, reason)
		m := h.c.pool.New(wire.MsgKilled)
		m.Tx, m.Reason = b.tx.Info, reason
		m.Key = rng.Hash(b.seed, uint64(wire.MsgKilled)<<32|uint64(h.shard))
		h.router.toClient(m)
	case branchServing: // the operation's reply notifies the client
		t.markDead(b, reason)
	case branchPrepared, branchDead, branchFree: // too late
	case branchWaitingOp, branchWaitingPrepare:
		panic("nodes: a blocked branch is killed without an answer")
	default:
		panic("nodes: unknown branch state")
	}
}

// abort ends a branch that its client has aborted, or whose client is silent.
func (t *branchTable) abort(b *branch) {
	h := t.h
	switch b.state {
	case branchServing:
		t.markDead(b, txnproto.LeaderChange)
	case branchWaitingOp:
		h.mode.endWait(b)
		h.c.pool.Free(b.msg)
		b.msg = nil
		t.end(b, txnproto.Aborted)
	case branchIdle:
		t.end(b, txnproto.Aborted)
	case branchDead:
		t.free(b, txnproto.Aborted)
	case branchWaitingPrepare, branchPrepared, branchFree:
		panic(fmt.Sprintf("nodes: at %v: %v: client aborts %v in commit", h.Now(), h.shard, b.tx.ID))
	default:
		panic("nodes: unknown branch state")
	}
	h.effects.drain()
}

// recordLockWait reports the wait of b, which ends now, to the observer, and returns its length.
func (t *branchTable) recordLockWait(b *branch) time.Duration {
	h := t.h
	h.c.decided++
	d := h.Now().Sub(b.waitSince)
	if waits := h.c.cfg.Waits; waits != nil {
		waits.Waited(h.shard, b.tx.ID, b.waitKey, d)
	}
	return d
}

// tick ages the branches.
func (t *branchTable) tick() {
	for _, b := range t.slots {
		b.ticks++
	}
}

// abandonAll gives up every branch and its waiting operations at the end of the leadership.
func (t *branchTable) abandonAll() {
	h := t.h
	abandon := h.mode.abandon
	if h.node.Down {
		abandon = h.c.pool.Free // a node that has crashed answers nothing
	}
	for _, b := range t.slots {
		if b.state != branchFree && b.alive() {
			h.rows.visibility.onLeaderLost(b)
		}
		if b.msg != nil {
			abandon(b.msg)
			b.msg = nil
		}
		for _, o := range b.takeDeferred() {
			abandon(o.m)
		}
	}
}
