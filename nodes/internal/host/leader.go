package host

import (
	"interleave/internal/kernel/event"
	"interleave/nodes/causality"
	"interleave/nodes/internal/hardware"
	"interleave/nodes/internal/shardlog"
	"interleave/nodes/storage"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/execmode"
	"interleave/txnproto/engine/wire"
)

// Leader is a Host as its node sees it.
type Leader struct {
	host          Host
	pendingCloses int
}

// New creates the host of a shard for one term. Call TakeOver next.
func New(c *Shared, node *hardware.Server, l Leadership, s txnproto.ShardID, term uint64, m *shardlog.Machine) *Leader {
	leader := &Leader{host: Host{c: c, node: node, lead: l, shard: s, term: term, machine: m}}
	h := &leader.host
	h.router, h.tracer = router{h}, tracer{h: h}
	storage.SetPurgeLog(h.machine.Store, &c.Purges)
	h.since = c.loop.Now()
	h.timers.init(h, "controller.timer", event.KindTimer, func(arg uint64) { h.timed().Timer(arg) })
	h.sessions = sessionTable{h: h}
	h.branches = branchTable{h: h}
	h.effects = effectQueue{h: h}
	h.cpu = cpuAccount{h: h, counted: &c.control[s].Work, charged: &c.charged[s]}
	h.clock = hostClock{h: h, maxSeen: c.clients.NewestTS()}
	h.interactive = interactive{h: h}
	h.rows = rowAccess{h: h, visibility: privateWrites{m}}
	h.coordinations = coordinationTable{h: h}
	h.proposer = proposer{h: h, hDue: l.Register("log.propose", event.KindCPU, h.proposer.onDue)}
	h.validator = validator{h: h, flusher: flusher{h: h}}
	if c.cfg.PagesAtCommit {
		h.validator.flusher.hStep = l.Register("pages.flush", event.KindDataDisk, h.validator.flusher.step)
	}
	if c.cfg.Latch > 0 {
		h.latches = &rowLatches{h, execmode.Latches(c.cfg.Protocol)}
	}
	h.abandoned = abandonedValidations{h: h}
	h.batches = batchLog{h: h}
	h.env = commitEnv{h: h, commitLog: commitLog{h: h}}
	h.assemble()
	h.rows.dead = newDeadRowCost(h)
	return leader
}

// OnArrival is called when an operation reaches the node, before it waits for the CPU.
func (l *Leader) OnArrival(m *wire.Message) { l.host.interactive.onArrival(m) }

// Admit reports false for a client's message that is a duplicate or has been overtaken.
func (l *Leader) Admit(m *wire.Message) bool { return l.host.sessions.admit(m) }

// OnKeepalive renews the attempt of m, and reports whether its request is in progress. A keepalive without an
// attempt only searches for the leader.
func (l *Leader) OnKeepalive(m *wire.Message) (busy bool) {
	return m.Tx.ID != 0 && l.host.mode.onKeepalive(m)
}

// TakeOver restores what the log holds, and the commits that other shards reported in the handover.
func (l *Leader) TakeOver(pending []commit.Pending) {
	h := &l.host
	for _, p := range h.machine.InDoubt() {
		h.validator.restore(&p.Info, p.Coordinator, p.Puts)
	}
	h.proposer.proposeLost()
	h.role.TakeOver(pending)
	h.serving = true
	h.effects.drain()
}

// ResetPeer tells the controller that peer's controller starts empty.
func (l *Leader) ResetPeer(peer txnproto.ShardID) {
	h := &l.host
	if p, ok := txnproto.As[txnproto.Messenger](h.ctl); ok {
		p.PeerReset(peer)
		h.effects.drain()
	}
}

// OnPeerServing repeats what is unanswered by peer, whose leader is new to this host.
func (l *Leader) OnPeerServing(peer txnproto.ShardID) {
	h := &l.host
	h.mode.onPeerServing(peer)
	h.validator.onPeerServing(peer)
	h.coordinations.onPeerServing(peer)
	h.effects.drain()
}

// Handle takes ownership of a message that the CPU has served.
func (l *Leader) Handle(m *wire.Message) { l.host.mode.handle(m) }

// OnApplied passes a committed and applied log entry to the component that proposed it.
func (l *Leader) OnApplied(a *shardlog.Applied) {
	h := &l.host
	if a.Entry.Kind == shardlog.EntryClose {
		l.pendingCloses--
		return
	}
	if a.Entry.Kind == shardlog.EntryNoop {
		return
	}
	h.c.Recorder.End(h.shard, causality.LogWrite)
	h.mode.onApplied(*a)
	h.effects.drain()
}

// OnPeerUnreachable aborts the undecided commits that wait for peer, ahead of the next Tick.
func (l *Leader) OnPeerUnreachable(peer txnproto.ShardID) {
	t := &l.host.coordinations
	for _, co := range t.slots {
		if co.awaits(co.indexOf(peer)) {
			t.giveUp(co)
		}
	}
}

// Tick drives the host's timeouts under failure detection.
func (l *Leader) Tick() {
	h := &l.host
	h.branches.tick()
	h.mode.tick()
	h.validator.tick()
	h.coordinations.tick()
	h.effects.drain()
}

// Stop ends the leadership. If the node is still up, waiting clients are notified;
// otherwise they time out.
func (l *Leader) Stop() {
	h := &l.host
	h.stopped = true
	if h.traced() {
		h.tracer.onStop()
	}
	if h.c.Copies != nil {
		h.c.Copies.onStop(h.shard)
	}
	h.cpu.writeOff()
	h.cpu.stopStages()
	h.branches.abandonAll()
	h.coordinations.abandonAll()
}

// Idle reports whether no branch, commit or log proposal is in progress.
func (l *Leader) Idle() bool {
	h := &l.host
	return h.branches.live == 0 && h.coordinations.idle() && h.proposer.idle()
}

// NeedsTicks reports whether anything may time out.
func (l *Leader) NeedsTicks() bool {
	return !l.Idle() || l.host.mode.needsTicks()
}

// OnInstalled records that txn's exposed writes are committed, so that they are not retracted if
// this leader is lost.
func (l *Leader) OnInstalled(txn txnproto.TxnID) {
	if b := l.host.branches.find(txn, -1); b != nil {
		b.installed = true
	}
}
