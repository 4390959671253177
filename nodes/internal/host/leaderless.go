package host

import (
	"slices"
	"time"

	"interleave/nodes/storage"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/execmode"
	"interleave/txnproto/engine/wire"
)

// leaderless is the mode of one replica under txnproto.Protocol.Leaderless. It serves reads as the interactive mode
// does. Its role installs their writes, or has stored procedures executed.
type leaderless struct {
	*interactive
	runner *runner
}

func newLeaderless(h *Host) *leaderless {
	l := &leaderless{interactive: &h.interactive}
	l.runner = newRunner(h, l)
	h.cpu.messages = map[txnproto.TxnID]time.Duration{}
	return l
}

func (l *leaderless) handle(m *wire.Message) {
	switch h := l.h; {
	case l.runner.isStep(m):
		l.runner.executions[m.Execution].step()
		h.effects.drain()
	case isRoleKind(m.Kind):
		if m.From != commit.Client {
			h.node.Work.SharedCPU += m.Bill()
		} else if m.Service > 0 {
			h.cpu.messages[m.Tx.ID] += m.Bill()
		}
		l.runner.arriving = m
		h.env.receive(m)
		l.runner.arriving = nil
	default:
		l.interactive.handle(m)
	}
}

func (l *leaderless) onUnblocked(b *branch, v txnproto.Answer) {
	if m := l.unblock(b); l.runner.isStep(m) {
		l.runner.executions[m.Execution].onLocked(v)
	} else {
		l.onAnswer(b, m, v)
	}
}

// tick expires no branch of a stored procedure, which does not depend on its client.
func (l *leaderless) tick() {
	if !execmode.Of(l.h.c.cfg.Protocol).CanRunAtShards() {
		l.interactive.tick()
	}
}

func (l *leaderless) install(in *commit.Input, puts []txnproto.Put, _ commit.Note) {
	l.h.machine.InstallUnlogged(&in.Tx, puts)
	l.h.c.Copies.onInstall(in.Tx.ID, l.h.shard, puts, in.Procedure.Ops != nil)
}

func (l *leaderless) onReply(in *commit.Input, _ commit.Result, _ time.Duration) {
	panic(l.h.c.commit.misuse(&in.Tx, "a leaderless protocol has called Execution.Reply: want Send and End"))
}

func (l *leaderless) onExecuted(in *commit.Input) {
	h := l.h
	h.branches.of(&in.Tx).cpu += h.cpu.takeMessages(in.Tx.ID)
	h.c.executed[h.shard]++
	h.c.Copies.onEnd(in.Tx.ID, h.shard, in.Procedure.Shards)
}

// replicaEnv is a host as the role of a leaderless protocol sees it.
type replicaEnv struct {
	*commitEnv
	runner  *runner
	scanned []txnproto.Row
}

var _ commit.ReplicaEnv = (*replicaEnv)(nil)

// Send implements commit.Network. The message waits for the CPU time of the controller's work. An answer has the latency
// of its request so far.
func (e *replicaEnv) Send(out commit.Message) {
	e.h.cpu.chargeController(nil)
	if out.To == commit.Client {
		e.h.router.toClient(e.packAnswer(&out))
	} else {
		e.commitEnv.Send(out)
	}
}

func (e *replicaEnv) packAnswer(out *commit.Message) *wire.Message {
	m := e.pack(out)
	if request := e.runner.arriving; request != nil && request.From == commit.Client && request.Tx.ID == out.Tx.ID {
		m.Parts = latencyOf(request)
	}
	return m
}

// Defer implements commit.ReplicaEnv.
func (e *replicaEnv) Defer(answer commit.Message) func() {
	h := e.h
	h.cpu.chargeController(nil)
	m, since := e.packAnswer(&answer), h.Now()
	return func() {
		m.Parts[wire.PartCPUQueue] += h.Now().Sub(since)
		h.router.toClient(m)
	}
}

// ShardOf implements commit.ReplicaEnv.
func (e *replicaEnv) ShardOf(k txnproto.Key) txnproto.ShardID { return e.runner.ShardOf(k) }

// RowBytes implements commit.ReplicaEnv.
func (e *replicaEnv) RowBytes() int { return e.runner.RowBytes() }

// RoundTrip implements commit.ReplicaEnv.
func (e *replicaEnv) RoundTrip(a, b txnproto.ShardID) time.Duration { return e.h.lead.RoundTrip(a, b) }

// Scan implements commit.ReplicaEnv.
func (e *replicaEnv) Scan(lo, hi txnproto.Key) []txnproto.Row {
	e.scanned, _ = storage.ScanOp(e.h.machine.Store, &txnproto.Op{Key: lo, End: hi}, e.scanned[:0])
	return e.scanned
}

// Finish implements commit.ReplicaEnv.
func (e *replicaEnv) Finish(tx *txnproto.Info, o txnproto.Outcome, puts []txnproto.Put) {
	h := e.h
	h.c.executed[h.shard]++
	if o == txnproto.Committed && len(puts) > 0 {
		puts = slices.Clone(puts) // The other replicas have the same slice.
		h.machine.InstallUnlogged(tx, puts)
		h.cpu.chargeInstall(tx, puts)
		h.c.Copies.onInstall(tx.ID, h.shard, puts, false)
		h.c.Copies.onEnd(tx.ID, h.shard, 1)
	}
	b := h.branches.of(tx)
	if b == nil { // The attempt has read at another replica.
		b = h.branches.open(tx)
	}
	b.cpu += h.cpu.takeMessages(tx.ID)
	h.branches.close(b, o)
}

// Execute implements commit.ReplicaEnv.
func (e *replicaEnv) Execute(in *commit.Input, t commit.Task) { e.runner.Execute(in, t) }
