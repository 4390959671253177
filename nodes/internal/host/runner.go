package host

import (
	"interleave/internal/base/freelist"
	"interleave/sim/rng"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/wire"
)

// runner is a host as its commit.Executor sees it, under Config.InOrder. It delivers the executor's
// messages and holds its executions.
type runner struct {
	commit.Network
	commit.Journal
	h        *Host
	executor commit.Executor // nil under full replication, where Host.replica takes its place

	executions []*execution // by wire.Extra.Execution
	free       []*execution
	arriving   *wire.Message // from another shard, while it is handled
	ticking    bool          // the executor has asked for another Tick
}

var _ commit.ExecutorEnv = (*runner)(nil)

func newRunner(h *Host) *runner {
	r := &runner{Network: &h.env, Journal: h.machine, h: h}
	if h.c.Regions == nil {
		r.executor = commit.NewExecutor(h.c.cfg.Protocol.Name, r)
	}
	return r
}

// receive handles a message of another shard's executor, or the next step of an execution.
func (r *runner) receive(m *wire.Message) {
	h := r.h
	if m.From == h.shard {
		r.executions[m.Execution].step()
	} else {
		h.node.Work.SharedCPU += m.Bill()
		r.arriving = m
		r.executor.Receive(h.env.unpack(m))
		r.arriving = nil
		h.c.pool.Free(m)
	}
	h.effects.drain()
}

// onControl delivers another controller's message, and what its executor has attached.
func (r *runner) onControl(m *wire.Message) {
	r.arriving = m
	switch {
	case r.h.replica != nil:
		r.h.replica.Deliver(m.From, m.Payload)
	case m.Payload != nil:
		r.executor.Attached(m.From, m.Payload)
		fallthrough
	default:
		r.h.ctl.(txnproto.Messenger).Receive(m.From, &m.Control)
	}
	r.arriving = nil
}

// onStatus answers a client whose input has timed out.
func (r *runner) onStatus(m *wire.Message) {
	if r.h.replica != nil {
		r.reply(m, r.h.replica.Status(&m.Tx))
		return
	}
	r.ticking = true
	r.h.lead.Wake()
	r.reply(m, r.executor.Status(&m.Tx))
}

// reply reuses m to send an outcome to its client.
func (r *runner) reply(m *wire.Message, result commit.Result) {
	m.From, m.Outcome, m.Reason, m.Wrote = r.h.shard, result.Outcome, result.Reason, result.Wrote
	r.h.router.replyOutcome(m)
}

// Execute implements commit.ExecutorEnv.
func (r *runner) Execute(in *commit.Input, t commit.Task) {
	h := r.h
	x := freelist.Record(&r.free)
	if x.r == nil {
		x.r, x.slot = r, int32(len(r.executions))
		r.executions = append(r.executions, x)
	}
	m := h.c.pool.New(wire.MsgRows)
	m.Tx = in.Tx
	if m.Key = rng.Hash(in.Seed, uint64(h.shard)); r.arriving != nil {
		m.Parts = r.arriving.Parts
	}
	m.Shard, m.From, m.Node, m.LeaderTerm, m.Execution = h.shard, h.shard, h.node.ID, uint32(h.term), x.slot
	x.in, x.task, x.m, x.b = in, t, m, nil
	x.stepAfter(0, stepStart)
}

// Discard implements commit.ExecutorEnv.
func (r *runner) Discard(txn txnproto.TxnID) { r.h.c.Programs.Discard(txn) }

// MayRepeat implements commit.ExecutorEnv.
func (r *runner) MayRepeat(s txnproto.ShardID) bool { return r.h.lead.MayRepeat(s) }

// ShardOf implements commit.ExecutorEnv.
func (r *runner) ShardOf(k txnproto.Key) txnproto.ShardID { return r.h.c.cfg.Placement.ShardOf(k) }

// RowBytes implements commit.ExecutorEnv.
func (r *runner) RowBytes() int { return r.h.c.cfg.RowBytes }

// onAnswer passes on the controller's final answer to m: an execution's request for locks, or an input
// that asks for its place.
func (r *runner) onAnswer(b *branch, m *wire.Message, v txnproto.Answer) {
	if m.Kind == wire.MsgRows {
		r.executions[m.Execution].idle().Locked(v.IsGranted())
		return
	}
	r.h.sequencer.onSequenced(b, m)
}
