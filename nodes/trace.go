package nodes

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/netsim"
	"interleave/nodes/causality"
	"interleave/nodes/internal/host"
	"interleave/nodes/internal/shardlog"
	"interleave/nodes/runevent"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// tracer observes the cluster's messages and log entries. It reports them as the events of a run, or with the locks as
// the steps of an explained request.
type tracer struct {
	c      *Cluster
	events *runevent.Recorder  // nil unless Config.Events is set
	chart  *causality.Recorder // nil unless Trace was called

	flights  []flight    // by the index of a message
	replying *leadership // the sender of the next message, if that is a leader's reply to a client
}

// Trace records the cluster's events from now on, for a run with one request and no faults. It also
// returns the lane of client 0. REQUIRES: every shard has a leader.
func Trace(c *Cluster) (*causality.Recorder, causality.Lane) {
	t := cmp.Or(c.net.tracer, &tracer{c: c})
	t.chart = causality.NewRecorder(c.loop, t.sampleLocks)
	c.net.tracer, c.shared.Recorder = t, t.chart
	c.cfg.Net.SetTracer(t.chart)
	for _, l := range c.serving {
		if l.reads != nil {
			l.reads.confirmer = tracedConfirmer{t, l.reads.confirmer}
		}
	}
	return t.chart, t.logicAt(c.net.clients.homes[0])
}

// logicAt returns the lane of the transaction's logic, which is at its client or at a node.
func (t *tracer) logicAt(site netsim.Site) causality.Lane {
	if t.c.net.nodeAt(site) >= 0 {
		return causality.Lane{Role: causality.Procedure, Name: "procedure", Site: site}
	}
	return causality.Lane{Role: causality.Client, Name: "client", Site: site}
}

// replica returns the lane of a shard at a node.
func (t *tracer) replica(s txnproto.ShardID, n txnproto.NodeID) causality.Lane {
	return causality.Lane{Role: causality.Shard, Name: t.c.routing.replicaName(s, n), Site: netsim.Site(n)}
}

// laneAt returns the lane at a site: shard s if it is a node, unless s is negative.
func (t *tracer) laneAt(site netsim.Site, s txnproto.ShardID) causality.Lane {
	for _, service := range t.c.services {
		if service.Site() == site {
			return causality.Lane{Role: causality.Service, Name: service.Name(), Site: site}
		}
	}
	if n := t.c.net.nodeAt(site); n >= 0 && s >= 0 {
		return t.replica(s, n)
	}
	return t.logicAt(site)
}

// onSend takes the arguments of transport.send.
func (t *tracer) onSend(m *wire.Message, from, to netsim.Site, delay time.Duration, h event.HandlerID) {
	if t.events.Detailed() {
		t.reportSend(m, from, to, delay)
	}
	if t.chart == nil {
		return
	}
	sender, receiver := m.From, m.Shard
	if m.Kind == wire.MsgReply {
		sender = m.Shard
	}
	if h == t.c.net.atClient || m.Kind == wire.MsgRequest {
		receiver = -1
	}
	t.chart.Send(t.laneAt(from, sender), t.laneAt(to, receiver), t.messageName(m), delay, m.Tx.ID != 0)
}

// messageName returns the kind of m, or the operations that it carries.
func (t *tracer) messageName(m *wire.Message) string {
	name := t.c.cfg.Net.Config().Kinds[m.Kind]
	switch named, isNamed := m.Payload.(commit.NamedPayload); {
	case m.Kind == wire.MsgControl && isNamed:
		return named.Name()
	case m.Kind == wire.MsgOp && m.Several && len(m.Ops) > 1:
		return fmt.Sprint(len(m.Ops), " operations")
	case m.Kind == wire.MsgOp && m.Op.Kind == txnproto.Write:
		return "write"
	case m.Kind == wire.MsgOp:
		return strings.ReplaceAll(m.Op.Kind.String(), "-", " ")
	case m.Kind == wire.MsgControl && m.Control.Batch != nil:
		return "batch"
	case m.Kind != wire.MsgReply && m.Kind != wire.MsgOutcome && len(m.Ops) > 0:
		return name + " + writes"
	default:
		return name
	}
}

var logWriteNames = map[shardlog.EntryKind]string{
	shardlog.EntryCommit: "commit", shardlog.EntryPrepare: "prepare", shardlog.EntryFinish: "finish", shardlog.EntryBatch: "batch", shardlog.EntryCommitAll: "commit",
	shardlog.EntryInstall: "install", shardlog.EntryRan: "writes",
}

func (t *tracer) onPropose(l *leadership, e *shardlog.Entry) {
	if t.events.Detailed() {
		t.reportProposal(l, e)
	}
	if t.chart == nil || e.Kind == shardlog.EntryClose { // no transaction waits for that kind
		return
	}
	name := cmp.Or(t.c.cfg.CommitProtocol.RecordNames[host.EffectOf(e.Kind)], logWriteNames[e.Kind], "record")
	t.chart.Begin(l.shard, t.replica(l.shard, l.node.hw.ID), causality.LogWrite, name, e.Txn != 0)
}

// tracedConfirmer reports each round of heartbeats.
type tracedConfirmer struct {
	t *tracer
	leaderConfirmer
}

// ConfirmLeader implements leaderConfirmer.
func (c tracedConfirmer) ConfirmLeader(s txnproto.ShardID, n txnproto.NodeID, done func()) {
	c.t.chart.Begin(s, c.t.replica(s, n), causality.Heartbeats, "", false)
	c.leaderConfirmer.ConfirmLeader(s, n, func() {
		c.t.chart.End(s, causality.Heartbeats)
		done()
	})
}

// sampleLocks asks a shard's controller whether it holds locks. One that cannot tell is taken to hold them
// while the shard has a branch.
func (t *tracer) sampleLocks(s txnproto.ShardID) {
	l, held := t.c.serving[s], false
	reporter, reports := txnproto.As[txnproto.LockReporter](l.host.Controller())
	if reports {
		held = reporter.HoldsLocks()
	} else {
		for range l.host.Branches {
			held = true
		}
	}
	t.chart.Locks(t.replica(s, l.node.hw.ID), held, !reports)
}
