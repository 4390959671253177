package host

import (
	"fmt"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/nodes/internal/hardware"
	"interleave/nodes/internal/shardlog"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// Host runs one shard on its leader, for one term. Its exported methods implement txnproto.Host for
// the shard's controller. Everything in it except the state machine is volatile.
type Host struct {
	c       *Shared
	node    *hardware.Server
	lead    Leadership
	router  router
	shard   txnproto.ShardID
	term    uint64
	since   event.Time // when it took over
	serving bool       // it has taken over
	stopped bool       // the leadership has ended
	machine *shardlog.Machine

	mode     mode                // see assemble
	ctl      txnproto.Controller // the shard's concurrency control
	role     commit.Role         // the shard's part in the commit protocol
	env      commitEnv           // the host as role sees it
	executor commit.Executor     // nil unless the mode is Deterministic
	latches  *rowLatches         // nil without Config.Latch
	rand     *rng.Stream         // nil until Rand is called

	interactive   interactive
	branches      branchTable
	rows          rowAccess
	effects       effectQueue
	cpu           cpuAccount
	clock         hostClock
	timers        timers
	validator     validator
	abandoned     abandonedValidations
	coordinations coordinationTable
	proposer      proposer
	batches       batchLog
	sessions      sessionTable
	clientCalls   clientCalls    // zero unless the commit protocol has a driver
	buffered      bufferedWrites // zero without Config.BufferedWrites
	tracer        tracer
}

var (
	_ txnproto.Host      = (*Host)(nil)
	_ txnproto.Runner    = (*Host)(nil)
	_ txnproto.StageHost = (*Host)(nil)
	_ txnproto.Wounder   = (*Host)(nil)
)

// Shard implements txnproto.Host.
func (h *Host) Shard() txnproto.ShardID { return h.shard }

// Shards implements txnproto.Host.
func (h *Host) Shards() int { return h.c.cfg.Shards }

// Now implements txnproto.Host.
func (h *Host) Now() event.Time { return h.c.loop.Now() }

// Store implements txnproto.Host.
func (h *Host) Store() txnproto.Store { return h.machine.Store }

// NewVersion implements txnproto.Host.
func (h *Host) NewVersion() txnproto.Version {
	h.c.exposed[h.shard]++
	return h.c.exposed[h.shard]
}

// Rand implements txnproto.RandHost. Each term of each shard has its own stream.
func (h *Host) Rand() *rng.Stream {
	if h.rand == nil {
		h.rand = h.c.cfg.Seed.Stream(fmt.Sprintf("controller/s%d/%d", h.shard+1, h.term))
	}
	return h.rand
}

// OldestTS implements txnproto.Host.
func (h *Host) OldestTS() txnproto.Timestamp { return h.c.oldestTS() }

// NewestTS implements txnproto.Host.
func (h *Host) NewestTS() txnproto.Timestamp { return max(h.c.clients.NewestTS(), h.c.newestPrepare) }

// PrepareTS implements txnproto.Host. A timestamp from a clock is newer than every snapshot
// that has read from this shard, including under earlier leaders.
func (h *Host) PrepareTS(tx *txnproto.Txn) txnproto.Timestamp {
	return h.clock.prepareTS(h.branches.slots[tx.Slot])
}

// Stats implements txnproto.Host.
func (h *Host) Stats() *txnproto.ControlStats { return &h.c.control[h.shard] }

// InTurn implements txnproto.Host.
func (h *Host) InTurn(checks int) txnproto.Turn {
	return h.cpu.inStage(txnproto.Stage{Name: "lock manager"}, checks)
}

// InStage implements txnproto.StageHost.
func (h *Host) InStage(s txnproto.Stage, checks int) txnproto.Turn { return h.cpu.inStage(s, checks) }

// Resolve implements txnproto.Host.
func (h *Host) Resolve(tx *txnproto.Txn, v txnproto.Answer) { h.effects.addAnswer(tx, v) }

// Kill implements txnproto.Host.
func (h *Host) Kill(tx *txnproto.Txn, r txnproto.AbortReason) bool { return h.effects.addKill(tx, r) }

// Wound implements txnproto.Wounder.
func (h *Host) Wound(tx *txnproto.Txn, r txnproto.AbortReason) { h.effects.addWound(tx, r) }

// Blocked implements txnproto.Host.
func (h *Host) Blocked(tx *txnproto.Txn, key txnproto.Key, on []txnproto.TxnID) {
	b := h.branches.slots[tx.Slot]
	b.waitKey = key
	x := b.extras()
	x.blockers, x.blockedAt = append(x.blockers[:0], on...), h.Now()
	if h.c.cfg.Blocks != nil {
		h.c.cfg.Blocks.Blocked(h.shard, &tx.Info, key, on, h.Now())
	}
	if h.traced() {
		h.tracer.onBlocked(tx.ID, key, on)
	}
}

// After implements txnproto.Host.
func (h *Host) After(d time.Duration, arg uint64) event.Timer {
	return h.timers.set(d, arg)
}

// Cancel implements txnproto.Host.
func (h *Host) Cancel(t event.Timer) bool { return h.timers.cancel(t) }

// Send implements txnproto.Host.
func (h *Host) Send(to txnproto.ShardID, msg *txnproto.PeerMessage) {
	m := h.c.pool.New(wire.MsgControl)
	txns := append(m.Control.Txns[:0], msg.Txns...)
	m.Control = *msg
	m.Control.Txns = txns
	if msg.Batch != nil {
		m.Control.Batch = m.OwnBatch()
		m.Control.Batch.Set(msg.Batch)
	}
	h.mode.sendControl(to, m)
}

// Log implements txnproto.Host.
func (h *Host) Log(batch *txnproto.Batch) { h.batches.propose(batch) }

// Runs implements txnproto.Runner.
func (h *Host) Runs() bool { return h.c.cfg.Mode.AtShards() }

// Undone implements txnproto.Runner.
func (h *Host) Undone(shard txnproto.ShardID) []txnproto.Batch {
	if h.executor == nil {
		return nil
	}
	return h.executor.Undone(shard)
}

// Take implements txnproto.Runner.
func (h *Host) Take(b *txnproto.Batch) { h.executor.Take(b) }
