package nodes

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/fault"
	"interleave/internal/kernel/netsim"
	"interleave/nodes/internal/hardware"
	"interleave/txnproto"
	"interleave/txnproto/engine/topology"
	"interleave/txnproto/engine/wire"
)

// transport puts messages on the network, and applies the faults in effect to messages and events.
type transport struct {
	loop        *event.Loop
	net         *netsim.Net
	faults      *fault.Conditions // nil: none but crashes
	pool        *wire.Pool
	costs       *costModel
	nodes       int
	servers     []*hardware.Server // by site; nil at the sites of clients that use no CPU
	superseded  uint64             // see skipReception
	resends     []repeatFilter     // by sending site; nil without failure detection
	tracer      *tracer            // nil unless something listens
	series      seriesFilter
	connections *connections // nil unless the protocol is leaderless
	queued      queuedCalls  // until the CPU has received and served them
	sending     queuedCalls  // until the CPU has sent them, or their replies

	atNode, atClient event.HandlerID // the events of a message's arrival

	clients      *clientSites
	services     *serviceSet
	onUnanswered func(*wire.Message)
}

// nodeAt returns the node at a site, or -1.
func (t *transport) nodeAt(s netsim.Site) txnproto.NodeID {
	if int(s) < t.nodes {
		return txnproto.NodeID(s)
	}
	return -1
}

// toNode sends m to m.Node, where it arrives at Cluster.arrive.
func (t *transport) toNode(m *wire.Message, from netsim.Site, delay time.Duration) event.Time {
	return t.send(m, from, netsim.Site(m.Node), delay, t.atNode)
}

// toClient sends m to the client of its attempt, where it arrives at Cluster.deliver.
func (t *transport) toClient(m *wire.Message, from netsim.Site, delay time.Duration) {
	t.send(m, from, t.clients.endOf(m.Tx.Client, m), delay, t.atClient)
}

// send puts m on the network after delay, and returns when it arrives at handler h, or event.Never. Every message
// of a client, a node or a service passes through it, except those of replication.
func (t *transport) send(m *wire.Message, from, to netsim.Site, delay time.Duration, h event.HandlerID) event.Time {
	if to == netsim.Site(topology.EveryMember) {
		t.multicast(m, from, delay)
		return event.Never
	}
	if inSeries(m) && !t.series.admitToLink(m, from, to, t.loop.Now(), t.net.IdleAt(from, to), t.costs.cfg.RPCTimeout) {
		t.pool.Free(m)
		return event.Never
	}
	if t.costs.cfg.messageCosts().Charged() {
		delay = t.chargeSender(m, from, to, delay)
	}
	m.Departed = t.loop.Now().Add(delay)
	var p netsim.Parcel // field by field: a literal would be built elsewhere and copied
	p.From, p.To, p.Delay, p.FIFO = from, to, delay, keepsOrder(m)
	p.Kind, p.Key, p.Handler, p.Arg = netsim.Kind(m.Kind), m.Key, h, m.Index()
	p.Bytes = t.costs.bytes(m)
	if t.tracer != nil {
		t.tracer.onSend(m, from, to, delay, h)
	}
	if t.connections.carry(m) {
		t.connections.send(p, m)
		return event.Never
	}
	if t.faults != nil && !t.applyFaults(&p, m) {
		return event.Never
	}
	return t.net.SendReliably(&p)
}

// land returns message i, which has just arrived, and records its time on the network.
func (t *transport) land(i uint64) *wire.Message {
	m := t.pool.At(i)
	m.Flight += t.loop.Now().Sub(m.Departed)
	return m
}

// keepsOrder reports whether m must not overtake earlier messages on its link. Only messages between controllers
// keep their order. A channel's retransmissions are exempt, so that a needless one delays nothing.
func keepsOrder(m *wire.Message) bool { return m.Kind == wire.MsgControl && !m.Link.Repeated }

// multicast sends a copy of m to each machine of the service that it is for.
func (t *transport) multicast(m *wire.Message, from netsim.Site, delay time.Duration) {
	for _, member := range t.services.at(m.Shard).group.members {
		duplicate := t.pool.Clone(m)
		duplicate.Node = member.env.hw.ID
		t.toNode(duplicate, from, delay)
	}
	t.pool.Free(m)
}

// applyFaults delays or duplicates m, whose parcel is p. If m is lost, it frees it and reports false.
func (t *transport) applyFaults(p *netsim.Parcel, m *wire.Message) bool {
	fate := t.faults.Transmit(p.From, p.To)
	if fate.Lost {
		if t.tracer != nil {
			t.tracer.onCut(m)
		}
		t.pool.Free(m)
		return false
	}
	p.Delay += fate.Delay
	if fate.Echo > 0 {
		echo, duplicate := *p, t.pool.Clone(m)
		echo.Delay, echo.FIFO, echo.Arg = p.Delay+fate.Echo, false, duplicate.Index()
		t.net.SendReliably(&echo)
	}
	return true
}

// undelivered drops a message that cannot reach its destination. Clients that do not detect
// failures are told to time out.
func (t *transport) undelivered(m *wire.Message) {
	switch m.Kind {
	case wire.MsgOp, wire.MsgCommit, wire.MsgStatus, wire.MsgReply, wire.MsgOutcome, wire.MsgRequest:
		t.onUnanswered(m)
	default:
	}
	t.pool.Free(m)
}

// handleAt registers an event handler that waits while its node, if not -1, is paused.
func (t *transport) handleAt(name string, kind event.Kind, node func(arg uint64) txnproto.NodeID, fn func(arg uint64)) event.HandlerID {
	if t.faults == nil {
		return t.loop.HandleKind(name, kind, fn)
	}
	var h event.HandlerID
	h = t.loop.HandleKind(name, kind, func(arg uint64) {
		if n := node(arg); n < 0 || !t.faults.Defer(int(n), h, arg) {
			fn(arg)
		}
	})
	return h
}
