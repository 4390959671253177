package host

import (
	"time"

	"interleave/internal/base/freelist"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// runner holds the executions of a host whose shard executes programs. It implements commit.ExecutorEnv.
type runner struct {
	commit.Network
	commit.Journal
	h       *Host
	results resultHandler

	executions []*execution // by wire.Extra.Execution
	free       []*execution
	arriving   *wire.Message // the message from another shard that is being handled, or nil
}

// resultHandler is the mode that takes the results of executions.
type resultHandler interface {
	// install commits the writes of an execution at this shard.
	install(in *commit.Input, puts []txnproto.Put, n commit.Note)
	// onReply is called before an execution sends its result to the client; see execution.orderWait.
	onReply(in *commit.Input, r commit.Result, orderWait time.Duration)
	// onExecuted is called before the branch of an execution ends.
	onExecuted(in *commit.Input)
}

var _ commit.ExecutorEnv = (*runner)(nil)

func newRunner(h *Host, results resultHandler) *runner {
	return &runner{Network: &h.env, Journal: h.machine, h: h, results: results}
}

// isStep reports whether m is the message by which one of the executions advances.
func (r *runner) isStep(m *wire.Message) bool { return m.Kind == wire.MsgRows && m.From == r.h.shard }

// transit returns the latency of the arriving message since it was sent, or zero if there is none.
func (r *runner) transit() wire.Parts {
	if r.arriving == nil {
		return wire.Parts{}
	}
	return latencyOf(r.arriving)
}

// latencyOf returns the latency that m has accumulated at the nodes and on the network.
func latencyOf(m *wire.Message) wire.Parts {
	parts := m.Parts
	parts[wire.PartNetwork] += m.Flight
	return parts
}

// reply reuses m to send an outcome to its client.
func (r *runner) reply(m *wire.Message, result commit.Result) {
	m.From, m.Outcome, m.Reason, m.Wrote = r.h.shard, result.Outcome, result.Reason, result.Wrote
	r.h.node.BookSendDelay(&m.Parts, r.h.Now())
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
	m.Key = rng.Hash(in.Seed, uint64(h.shard))
	m.Parts = r.transit()
	m.Parts.Add(&in.Latency)
	x.set, x.orderWait = nil, in.Latency[wire.PartLockWait]
	m.Shard, m.From, m.Node, m.LeaderTerm, m.Execution = h.shard, h.shard, h.node.ID, uint32(h.term), x.slot
	x.in, x.task, x.m, x.b = in, t, m, nil
	x.stepAfter(0, stepStart)
}

// Discard implements commit.ExecutorEnv.
func (r *runner) Discard(txn txnproto.TxnID) { r.h.c.Programs.Discard(txn) }

// MayRepeat implements commit.ExecutorEnv.
func (r *runner) MayRepeat(s txnproto.ShardID) bool { return r.h.lead.MayRepeat(s) }

// Overdue reports whether a shard should have answered a message of this age, given the load of the CPUs.
func (r *runner) Overdue(s txnproto.ShardID, ticks int) bool { return r.h.lead.Overdue(s, ticks) }

// ShardOf implements commit.ExecutorEnv.
func (r *runner) ShardOf(k txnproto.Key) txnproto.ShardID { return r.h.c.cfg.Placement.ShardOf(k) }

// RowBytes implements commit.ExecutorEnv.
func (r *runner) RowBytes() int { return r.h.c.cfg.RowBytes }
