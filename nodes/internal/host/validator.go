package host

import (
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
	"interleave/txnproto/engine/wrapping"
)

// validator takes branches through the controller's Prepare on behalf of the commit protocol, and
// watches those that are in doubt.
type validator struct {
	h       *Host
	flusher flusher
	asking  *branch // set during the call of Controller.Prepare
}

// validate asks the controller whether b may commit.
func (v *validator) validate(b *branch) {
	h := v.h
	b.wrote = int32(len(b.tx.Puts)) // counted first, so that the checker detects a controller that drops writes
	if h.c.OldestSnapshot != 0 {
		b.extras().floor = h.commitFloor(0)
	}
	v.asking = b
	answer := h.effects.unlessKilled(b, h.ctl.Prepare(&b.tx))
	v.asking = nil
	h.cpu.chargeController(b)
	if answer.IsWaiting() {
		b.state, b.waitSince = branchWaitingPrepare, h.Now()
		h.abandoned.check(b)
		if h.traced() {
			h.tracer.onWait(b)
		}
	} else {
		v.onAnswer(b, answer)
	}
	h.effects.drain()
}

// onUnblocked continues a blocked prepare with the controller's answer.
func (v *validator) onUnblocked(b *branch, answer txnproto.Answer) {
	v.h.branches.recordLockWait(b)
	if co := b.coordination; co != nil {
		co.latency.bookUntil(v.h.Now(), wire.PartLockWait)
	}
	b.state = branchIdle
	v.onAnswer(b, answer)
}

// onAnswer passes the controller's answer to the role, after any forced page writes.
func (v *validator) onAnswer(b *branch, answer txnproto.Answer) {
	h := v.h
	if key, known := answer.Over(); known && h.c.cfg.Waits != nil {
		h.c.cfg.Waits.Conflicted(h.shard, b.tx.ID, key)
	}
	if _, aborted := answer.Aborted(); !aborted {
		if b.state = branchPrepared; v.flusher.needed(b) {
			v.flusher.start(b)
			return
		}
	}
	if co := b.coordination; co != nil {
		co.latency.onValidated(h)
	}
	h.role.Validated(&b.handle, answer)
}

// restore recreates a branch that an earlier leader prepared, and has the controller protect
// its writes.
func (v *validator) restore(info *txnproto.Info, coordinator txnproto.ShardID, puts []txnproto.Put) {
	h := v.h
	b := h.branches.open(info)
	b.state, b.restored = branchPrepared, true
	b.ranges = true // its read set is unknown, so it may overlap anything
	b.coordinator, b.local, b.seed = coordinator, coordinator == h.shard, rng.Hash(uint64(info.ID), h.term)
	b.tx.Puts = append(b.tx.Puts, puts...)
	b.wrote = int32(len(puts))
	if r, ok := wrapping.Recoverer(h.ctl); ok {
		r.Recover(&b.tx)
	}
	if h.traced() {
		h.tracer.beginDoubt(b)
	}
}

// onPeerServing reports the in-doubt branches whose coordinator has a new leader.
func (v *validator) onPeerServing(peer txnproto.ShardID) {
	for _, b := range v.h.branches.slots {
		if b.inDoubt() && b.coordinator == peer {
			v.onOverdue(b)
		}
	}
}

// tick reports the branches whose decision is overdue.
func (v *validator) tick() {
	for _, b := range v.h.branches.slots {
		overdue := b.inDoubt() && v.h.lead.Overdue(b.coordinator, int(b.ticks))
		if overdue && (b.coordinator == commit.Client || v.h.lead.MayRepeat(b.coordinator)) {
			v.onOverdue(b)
		}
	}
}

func (v *validator) onOverdue(b *branch) {
	if b.wounded {
		v.sendWound(b)
	}
	if v.h.traced() {
		v.h.tracer.onOverdue(b)
	}
	v.h.role.InDoubt(&b.handle)
}

// wound asks the coordinator of a prepared branch to abort it.
func (v *validator) wound(b *branch, reason txnproto.AbortReason) {
	if b.wounded {
		return
	}
	b.wounded, b.reason = true, reason
	if b.local {
		v.h.coordinations.abort(b.tx.ID, reason)
		return
	}
	v.sendWound(b)
}

func (v *validator) sendWound(b *branch) {
	h := v.h
	m := h.c.pool.New(wire.MsgWound)
	m.Tx, m.Reason, m.Shard, m.From = b.tx.Info, b.reason, b.coordinator, h.shard
	m.Key = commit.Seed(b.seed, commit.Kind(wire.MsgWound), h.shard)
	h.env.transmit(m, txnproto.Turn{})
}
