package shard

import (
	"fmt"
	"slices"
	"time"

	"interleave/experiments/realcluster/transport"
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// host is a leader as its controller sees it.
type host struct {
	l      *Leader
	stats  txnproto.ControlStats
	random *rng.Stream
	// timers follows the real clock. It is an event.Loop because nothing else can make an event.Timer.
	timers  *event.Loop
	onTimer event.HandlerID
	// newest and oldest are what messages have told the shard about the clients' counter, so both lag behind it. newest
	// covers every timestamp that has reached the shard, and is below any that is drawn later.
	newest, oldest txnproto.Timestamp
	exposed        txnproto.Version
}

var (
	_ txnproto.RandHost = (*host)(nil)
	_ txnproto.Wounder  = (*host)(nil)
)

func newHost(l *Leader) *host {
	h := &host{l: l, timers: event.New(), random: l.db.Plan.Seed.Stream("measured/controller/" + l.id.String())}
	h.stats.Extra = map[string]uint64{}
	h.onTimer = h.timers.Handle("controller", func(arg uint64) {
		txnproto.MustAs[txnproto.Timed](l.controller).Timer(arg)
		l.drain()
	})
	return h
}

func (h *host) Shard() txnproto.ShardID                    { return h.l.id }
func (h *host) Shards() int                                { return h.l.db.Shards() }
func (h *host) Store() txnproto.Store                      { return h.l.state.store }
func (h *host) Stats() *txnproto.ControlStats              { return &h.stats }
func (h *host) Rand() *rng.Stream                          { return h.random }
func (h *host) Now() event.Time                            { return h.timers.Now() }
func (h *host) Cancel(t event.Timer) bool                  { return h.timers.Cancel(t) }
func (h *host) NewestTS() txnproto.Timestamp               { return h.newest }
func (h *host) OldestTS() txnproto.Timestamp               { return h.oldest }
func (h *host) PrepareTS(*txnproto.Txn) txnproto.Timestamp { return h.newest }

// Blocked serves only the reports and traces of a simulation.
func (h *host) Blocked(*txnproto.Txn, txnproto.Key, []txnproto.TxnID) {}

// InTurn adds no time, because the controller has really done its work, on one thread.
func (h *host) InTurn(int) txnproto.Turn { return txnproto.Turn{Done: h.Now()} }

func (h *host) Log(*txnproto.Batch) {
	panic("the controller calls Host.Log, but a real cluster has no sequencing")
}

func (h *host) After(d time.Duration, arg uint64) event.Timer {
	return h.timers.Schedule(h.Now().Add(d), h.onTimer, arg)
}

func (h *host) NewVersion() txnproto.Version {
	h.exposed++
	return h.exposed
}

func (h *host) Send(to txnproto.ShardID, m *txnproto.PeerMessage) {
	own := *m
	own.Txns = slices.Clone(m.Txns)
	if m.Batch != nil {
		own.Batch = &txnproto.Batch{}
		own.Batch.Set(m.Batch)
	}
	h.l.send(to, &transport.Message{Kind: transport.Control, Peer: &own})
}

func (h *host) Resolve(tx *txnproto.Txn, answer txnproto.Answer) {
	if b := h.l.branches.slots[tx.Slot]; b.tx.ID == tx.ID && b.state == validating && answer.IsGranted() {
		b.voted = true
	}
	h.later(tx, func(b *branch) {
		switch b.state {
		case blocked:
			h.l.onAccess(b, answer)
		case validating:
			h.l.onValidated(b, answer)
		default:
			panic(fmt.Sprintf("Resolve was called for %v, which is not waiting", b.tx.ID))
		}
	})
}

func (h *host) Kill(tx *txnproto.Txn, reason txnproto.AbortReason) bool {
	b := h.l.branches.slots[tx.Slot]
	if b.tx.ID != tx.ID || b.voted || b.state >= prepared {
		return false
	}
	b.killedFor = reason
	h.later(tx, func(b *branch) { h.l.kill(b, reason) })
	return true
}

func (h *host) Wound(tx *txnproto.Txn, reason txnproto.AbortReason) {
	h.later(tx, func(b *branch) {
		if b.state != prepared {
			h.l.kill(b, reason)
		} else if b.reason == txnproto.NoReason {
			b.reason = reason
			h.l.send(b.coordinator, &transport.Message{Kind: transport.Wound, Tx: b.tx.Info, Reason: reason})
		}
	})
}

// later runs an effect after the controller's call, unless the branch has finished by then.
func (h *host) later(tx *txnproto.Txn, effect func(*branch)) {
	b, id := h.l.branches.slots[tx.Slot], tx.ID
	h.l.effects = append(h.l.effects, func() {
		if b.tx.ID == id && b.state < killed {
			effect(b)
		}
	})
}
