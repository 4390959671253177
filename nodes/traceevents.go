package nodes

import (
	"time"

	"interleave/internal/base/freelist"
	"interleave/internal/kernel/netsim"
	"interleave/nodes/internal/shardlog"
	"interleave/nodes/runevent"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// How the tracer turns messages and leaderships into events.

// flight is a message on the network.
type flight struct {
	id runevent.MessageID // 0: it was not reported
	to txnproto.NodeID    // -1 for a client
}

func (l *leadership) replica() runevent.Replica {
	return runevent.Replica{Shard: l.shard, Node: l.node.hw.ID}
}

// reportSend reports m, which leaves site from after delay.
func (t *tracer) reportSend(m *wire.Message, from, to netsim.Site, delay time.Duration) {
	// The fields of a message name its sender only where the receiver needs to know it.
	sender := m.From
	switch {
	case t.replying != nil:
		sender, t.replying = t.replying.shard, nil
	case t.c.net.nodeAt(to) < 0 || m.Kind == wire.MsgKeepalive: // a node answers for the shard that was addressed
		sender = m.Shard
	}
	sent := runevent.MessageSent{
		Kind: runevent.MessageKind(t.c.cfg.Net.Config().Kinds[m.Kind]), Delay: delay,
		From: t.endpoint(m, from, sender), To: t.endpoint(m, to, m.Shard),
		Txn: m.Tx.ID, Outcome: m.Outcome, Reason: m.Reason, ReadOnly: m.ReadOnly, Presumed: m.Presumed, Redirect: m.Redirect,
	}
	if sent.From.Client >= 0 {
		sent.Accesses = t.accesses(m)
	}
	*freelist.At(&t.flights, int(m.Index())) = flight{t.events.Send(sent), sent.To.Node}
}

// endpoint returns the replica of shard s if site is a node, and otherwise the client of m.
func (t *tracer) endpoint(m *wire.Message, site netsim.Site, s txnproto.ShardID) runevent.Endpoint {
	if n := t.c.net.nodeAt(site); n >= 0 {
		return runevent.AtReplica(runevent.Replica{Shard: max(s, -1), Node: n})
	}
	return runevent.AtClient(m.Tx.Client)
}

// accesses returns the operations on rows in a client's message.
func (t *tracer) accesses(m *wire.Message) (all []runevent.Access) {
	ops := m.Ops
	if m.Kind == wire.MsgOp && !m.Several {
		ops = []txnproto.Op{m.Op}
	}
	for i := range ops {
		a := runevent.Access{Kind: ops[i].Kind, Shard: m.Shard, Key: ops[i].Key, End: ops[i].End}
		if m.Kind != wire.MsgOp { // the coordinator forwards buffered writes
			a.Shard = t.c.cfg.Placement.ShardOf(a.Key)
		}
		if a.Kind != txnproto.Sequence {
			all = append(all, a)
		}
	}
	return all
}

// land returns and forgets the flight of m.
func (t *tracer) land(m *wire.Message) (f flight) {
	if t.events.Detailed() {
		slot := freelist.At(&t.flights, int(m.Index()))
		f, *slot = *slot, flight{}
	}
	return f
}

// onCut is called when a link fault drops m.
func (t *tracer) onCut(m *wire.Message) {
	if f := t.land(m); f.id != 0 {
		t.events.Add(runevent.MessageLost{ID: f.id, Loss: runevent.LinkCut})
	}
}

// onArrive is called when m reaches its node or client.
func (t *tracer) onArrive(m *wire.Message) {
	switch f := t.land(m); {
	case f.id == 0:
	case f.to >= 0 && t.c.nodes[f.to].hw.Down:
		t.events.Add(runevent.MessageLost{ID: f.id, Loss: runevent.ReceiverDown})
	default:
		t.events.Add(runevent.MessageArrived{ID: f.id})
	}
}

func (t *tracer) reportProposal(l *leadership, e *shardlog.Entry) {
	t.events.Add(runevent.EntryProposed{Replica: l.replica(), Kind: shardlog.EventKind(e, l.shard), Txn: e.Txn})
}
