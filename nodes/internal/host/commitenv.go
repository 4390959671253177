package host

import (
	"iter"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/commitwire"
	"interleave/txnproto/engine/wire"
)

// commitEnv is a host as its commit protocol sees it. It delivers the role's messages, and sends
// those that the role passes to it.
type commitEnv struct {
	commitLog
	h      *Host
	timers timers
}

var _ commit.Env = (*commitEnv)(nil)

// receive passes a message of the commit protocol to the role. If its branch has already committed, its CPU time
// still counts as useful.
func (e *commitEnv) receive(m *wire.Message) {
	h := e.h
	if m.Service != 0 {
		if b := h.branches.of(&m.Tx); b == nil && m.Outcome == txnproto.Committed {
			h.node.Work.UsefulCPU += m.Bill()
		} else {
			h.cpu.chargeMessage(b, m)
		}
	}
	if h.traced() {
		h.tracer.receive(m)
	} else {
		h.role.Receive(e.unpack(m))
	}
	h.c.pool.Free(m)
	h.effects.drain()
}

// unpack returns m as the role sees it, until m is freed or the next is unpacked.
func (e *commitEnv) unpack(m *wire.Message) *commit.Message {
	in := &e.h.c.commit.received
	commitwire.Unpack(in, m)
	return in
}

// pack returns a role's message in its form for the network.
func (e *commitEnv) pack(out *commit.Message) *wire.Message {
	return e.packAs(out, out.To, &out.Tx, &out.Ballot)
}

// packAs is pack with the given values in place of out's To, Tx and Ballot.
func (e *commitEnv) packAs(out *commit.Message, to txnproto.ShardID, tx *txnproto.Info, b *commit.Ballot) *wire.Message {
	h := e.h
	m := h.c.pool.New(wire.MsgKind(out.Kind))
	m.From, m.Shard = h.shard, to
	commitwire.PackAs(m, out, tx, b)
	h.c.commit.checkMessage(m)
	return m
}

// Send implements commit.Network.
func (e *commitEnv) Send(m commit.Message) {
	if m.Seed == 0 {
		m.Seed = commit.Seed(rng.Hash(uint64(m.Tx.ID), uint64(e.h.shard)), m.Kind, e.h.shard)
	}
	e.transmit(e.pack(&m), m.Turn)
}

// transmit sends a role's message to a shard, a service or the attempt's client. turn is as in commit.Message.
func (e *commitEnv) transmit(m *wire.Message, turn txnproto.Turn) {
	switch {
	case m.Shard == commit.Client:
		e.h.clientCalls.send(m, turn)
	case m.Shard < commit.Client:
		e.h.lead.ToService(m)
	default:
		e.h.lead.ToShard(m)
	}
}

// Shard implements commit.Network.
func (e *commitEnv) Shard() txnproto.ShardID { return e.h.shard }

// Shards implements commit.Network.
func (e *commitEnv) Shards() int { return e.h.c.cfg.Shards }

// Reachable implements commit.Network.
func (e *commitEnv) Reachable(s txnproto.ShardID) bool { return e.h.lead.Reachable(s) }

// MayFail implements commit.Network.
func (e *commitEnv) MayFail() bool { return e.h.c.Detecting }

// Timeout implements commit.Network.
func (e *commitEnv) Timeout() time.Duration { return e.h.c.cfg.RPCTimeout }

// Branch implements commit.Branches.
func (e *commitEnv) Branch(tx *txnproto.Info) (commit.Branch, txnproto.AbortReason) {
	b := e.h.branches.of(tx)
	if !b.alive() {
		return nil, e.h.branches.reap(b)
	}
	return &b.handle, txnproto.NoReason
}

// AllBranches implements commit.Branches.
func (e *commitEnv) AllBranches() iter.Seq[commit.Branch] {
	return func(yield func(commit.Branch) bool) {
		for _, b := range e.h.branches.slots {
			if b.state != branchFree && b.alive() && !yield(&b.handle) {
				return
			}
		}
	}
}

// Restore implements commit.Branches.
func (e *commitEnv) Restore(tx *txnproto.Info, coordinator txnproto.ShardID, puts []txnproto.Put) {
	e.h.validator.restore(tx, coordinator, puts)
}

// Coordination implements commit.Coordinations.
func (e *commitEnv) Coordination(txn txnproto.TxnID) commit.Coordination {
	if co := e.h.coordinations.byTxn.Get(txn); co != nil {
		return co
	}
	return nil
}

// Resume implements commit.Coordinations.
func (e *commitEnv) Resume(tx *txnproto.Info, others []txnproto.ShardID) commit.Coordination {
	return e.h.coordinations.resume(tx, others)
}

// Now implements commit.Clock.
func (e *commitEnv) Now() event.Time { return e.h.Now() }

// LocalClock implements commit.Clock.
func (e *commitEnv) LocalClock() commit.LocalClock { return e.h.c.cfg.NodeClock(e.h.node.ID) }

// After implements commit.Clock.
func (e *commitEnv) After(d time.Duration, arg uint64) event.Timer {
	if h := e.h; e.timers.h == nil {
		e.timers.init(h, "commit.timer", event.KindTimer, func(arg uint64) { h.role.(commit.Timed).Timer(arg) })
	}
	return e.timers.set(d, arg)
}

// Cancel implements commit.Clock.
func (e *commitEnv) Cancel(t event.Timer) bool { return e.timers.h != nil && e.timers.cancel(t) }

// NewTimestamp implements commit.Clock.
func (e *commitEnv) NewTimestamp() txnproto.Timestamp { return e.h.c.clients.NewTS() }

// NewVersion implements commit.Clock.
func (e *commitEnv) NewVersion() txnproto.Version { return e.h.NewVersion() }

// Setting implements commit.Env.
func (e *commitEnv) Setting() commit.Setting { return e.h.c.commit.setting }

// Controller implements commit.Env.
func (e *commitEnv) Controller() txnproto.Controller { return e.h.ctl }

// Stats implements commit.Env.
func (e *commitEnv) Stats() *txnproto.ControlStats { return e.h.Stats() }
