package host

import (
	"time"

	"interleave/nodes/internal/shardlog"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// atShards has what the modes share in which the shards execute the programs. A client's Sequence operation is
// the input of its whole transaction, and is answered with the outcome. The transaction then runs as an execution
// at each shard that it claims.
type atShards struct {
	ordered
	runner *runner
}

// handle takes the next step of an execution.
func (s *atShards) handle(m *wire.Message) {
	if !s.runner.isStep(m) {
		s.ordered.handle(m)
		return
	}
	s.runner.executions[m.Execution].step()
	s.h.effects.drain()
}

// onUnblocked passes on the controller's answer to an execution's request for locks, or to an input.
func (s *atShards) onUnblocked(b *branch, v txnproto.Answer) {
	if m := s.unblock(b); s.runner.isStep(m) {
		s.runner.executions[m.Execution].onLocked(v)
	} else {
		s.onSequenced(b, m)
	}
}

// onSequenced frees input m and its branch. The controller now tracks the transaction by its claims.
func (s *atShards) onSequenced(b *branch, m *wire.Message) {
	h := s.h
	if h.c.Detecting {
		h.sessions.onReply(m, h.Now()) // another shard may send the result, so the client must ask if it is late
	}
	h.c.pool.Free(m)
	h.branches.free(b, txnproto.Committed)
}

// refuseInput aborts the attempt of input m, which the controller does not know.
func (s *atShards) refuseInput(b *branch, m *wire.Message, reason txnproto.AbortReason) {
	s.h.cpu.chargeMessage(b, m)
	s.h.branches.free(b, txnproto.Aborted)
	s.replyAborted(m, reason)
}

// tick expires nothing, because a submitted transaction no longer depends on its client.
func (s *atShards) tick() {}

func (s *atShards) abandon(m *wire.Message) {
	switch h := s.h; {
	case s.runner.isStep(m):
		h.c.pool.Free(m)
	case isSequence(m):
		h.node.Work.LostCPU += m.Bill()
		m.Kind, m.Outcome = wire.MsgOutcome, txnproto.Undecided // the input may be in the log
		h.router.toClient(m)
	default:
		s.ordered.abandon(m)
	}
}

// deterministic is the mode in which the controller orders the inputs, and Host.executor executes them. The
// executor takes the place of the commit protocol.
type deterministic struct {
	atShards
	ticking bool // the executor has asked for another Tick
}

func newDeterministic(h *Host) *deterministic {
	d := new(deterministic)
	d.atShards = atShards{ordered{&h.interactive}, newRunner(h, d)}
	h.executor = commit.NewExecutor(h.c.cfg.Protocol.Name, d.runner)
	return d
}

func (d *deterministic) handle(m *wire.Message) {
	switch {
	case isSequence(m):
		d.onInput(m)
	case m.Kind == wire.MsgStatus:
		d.ticking = true
		d.h.lead.Wake()
		d.runner.reply(m, d.h.executor.Status(&m.Tx))
	case isRoleKind(m.Kind), m.Kind == wire.MsgRows && !d.runner.isStep(m):
		d.receive(m)
	default:
		d.atShards.handle(m)
	}
}

func (d *deterministic) onInput(m *wire.Message) {
	switch b := d.requester(m); {
	case b == nil:
	case d.h.executor.Admit(&m.Tx):
		d.requestPosition(b, m)
	default:
		d.refuseInput(b, m, txnproto.LeaderChange)
	}
}

// access submits input m, which is not answered until it has been executed.
func (d *deterministic) access(b *branch, m *wire.Message) {
	if d.count(d.h.ctl.Access(&b.tx, &m.Op)).IsWaiting() {
		d.block(b, m)
	} else {
		d.onSequenced(b, m)
	}
	d.h.effects.drain()
}

// receive delivers the message of another shard's executor.
func (d *deterministic) receive(m *wire.Message) {
	h := d.h
	h.node.Work.SharedCPU += m.Bill()
	d.runner.arriving = m
	h.executor.Receive(h.env.unpack(m))
	d.runner.arriving = nil
	h.c.pool.Free(m)
	h.effects.drain()
}

func (d *deterministic) sendControl(to txnproto.ShardID, m *wire.Message) {
	m.Payload = d.h.executor.Attach(to, m.Control.Batch)
	d.atShards.sendControl(to, m)
}

func (d *deterministic) receiveControl(m *wire.Message) {
	d.runner.arriving = m
	if m.Payload != nil {
		d.h.executor.Attached(m.From, m.Payload)
	}
	d.atShards.receiveControl(m)
	d.runner.arriving = nil
}

func (d *deterministic) onApplied(a shardlog.Applied) {
	if a.Entry.Kind != shardlog.EntryRan {
		d.atShards.onApplied(a)
		return
	}
	d.h.node.Work.UsefulDisk += a.DiskShare
	d.h.executor.Written(a.Entry.Txn)
}

// progressReporter is an executor that knows whether an input of this shard is still being executed. Its clients need
// not poll for the outcome of a transaction that is merely slow.
type progressReporter interface {
	InProgress(tx *txnproto.Info) bool
}

func (d *deterministic) onKeepalive(m *wire.Message) (busy bool) {
	if d.atShards.onKeepalive(m) {
		return true
	}
	// A later call than the input is a query for the outcome, whose answer may be lost.
	e, ok := d.h.executor.(progressReporter)
	return ok && d.h.sessions.isLatest(m) && e.InProgress(&m.Tx)
}

func (d *deterministic) tick() { d.ticking = d.h.executor.Tick() }

func (d *deterministic) needsTicks() bool { return d.ticking }

func (d *deterministic) onPeerServing(peer txnproto.ShardID) { d.h.executor.PeerChanged(peer) }

// install applies the writes at once and logs them in the background: the logged input has made them durable.
func (d *deterministic) install(in *commit.Input, puts []txnproto.Put, n commit.Note) {
	e := d.h.proposer.newEntry(shardlog.EntryRan, &in.Tx)
	e.Puts = append(e.Puts, puts...)
	shardlog.SetNote(e, n)
	d.h.proposer.applyAndPropose(e)
}

func (d *deterministic) onReply(*commit.Input, commit.Result, time.Duration) {}

func (d *deterministic) onExecuted(*commit.Input) {}
