package host

import (
	"slices"
	"time"

	"interleave/nodes/internal/shardlog"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// replicated is the mode of full replication. A commit.Replica is the controller, and both orders and executes
// the transactions. Its log holds only inputs.
type replicated struct {
	atShards
	replica commit.Replica
}

func newReplicated(h *Host) *replicated {
	r := new(replicated)
	r.atShards = atShards{ordered{&h.interactive}, newRunner(h, r)}
	return r
}

// newReplica creates the controller.
func (r *replicated) newReplica() txnproto.Controller {
	cfg := &r.h.c.cfg
	c := cfg.Protocol.NewReplica(replicaHost{r.h, r.runner}, cfg.Params)
	r.replica = txnproto.MustAs[commit.Replica](c)
	return c
}

func (r *replicated) handle(m *wire.Message) {
	switch {
	case isSequence(m):
		r.onInput(m)
	case m.Kind == wire.MsgStatus:
		r.runner.reply(m, r.replica.Status(&m.Tx))
	default:
		r.atShards.handle(m)
	}
}

func (r *replicated) onInput(m *wire.Message) {
	h, b := r.h, r.requester(m)
	if b == nil {
		return
	}
	h.cpu.chargeMessage(b, m)
	in := commit.Input{Tx: m.Tx, Seed: m.Key, Call: m.OpSeq, Latency: latencyOf(m), Since: h.Now()}
	if !r.replica.Submit(in, slices.Clone(m.Batch.Claims)) {
		r.refuseInput(b, m, txnproto.RPCTimeout)
		return
	}
	r.onSequenced(b, m)
	h.effects.drain()
}

func (r *replicated) receiveControl(m *wire.Message) {
	r.runner.arriving = m
	r.replica.Deliver(m.From, m.Payload)
	r.runner.arriving = nil
}

// onApplied tells the replica that its oldest batch is durable.
func (r *replicated) onApplied(a shardlog.Applied) {
	r.h.node.Work.UsefulDisk += a.DiskShare
	r.replica.Appended(min(a.SyncedAt, r.h.Now()))
}

// install needs no log entry, because every region derives the writes from the input.
func (r *replicated) install(in *commit.Input, puts []txnproto.Put, _ commit.Note) {
	r.h.machine.InstallUnlogged(&in.Tx, puts)
	r.h.c.Regions.onInstall(in.Tx.ID, r.h.shard, puts)
}

// onReply reports the transaction's waits in batches, which count like those for a sequencer's epoch.
func (r *replicated) onReply(in *commit.Input, result commit.Result, orderWait time.Duration) {
	h := r.h
	if waits := h.c.cfg.Waits; waits != nil {
		waits.WaitedForPlace(h.shard, in.Tx.ID, in.Since, orderWait)
	}
	if result.Wrote > 0 {
		h.c.Regions.onAcknowledged(in.Tx.ID, h.shard)
	}
}

func (r *replicated) onExecuted(in *commit.Input) { r.h.c.Regions.onEnd(in.Tx.ID, r.h.shard) }
