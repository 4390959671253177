package nodes

import (
	"interleave/sim/event"
	"interleave/sim/netsim"
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// How a node sends messages. They leave after its send delay.

// toClient sends m to the client of its attempt.
func (n *Node) toClient(m *wire.Message) { n.toClientAt(n.c.loop.Now().Add(n.hw.SendDelay()), m) }

func (n *Node) toClientAt(departs event.Time, m *wire.Message) {
	c := n.c
	m.Node = n.hw.ID
	c.net.send(m, departs.Sub(c.loop.Now()), netsim.Site(n.hw.ID), c.net.siteOf(m.Tx.Client, m), c.events.atClient, false)
}

// toNode sends m to a node. Only messages between controllers keep their order. A channel
// restores that by itself, but must not overtake what was sent before failure detection began.
func (n *Node) toNode(to txnproto.NodeID, m *wire.Message) {
	m.Node, m.Peer = to, n.hw.ID
	fifo := m.Kind == wire.MsgControl && (m.Link.Seq == 0 || n.c.loop.Now() <= n.c.drainedAt)
	n.c.net.send(m, n.hw.SendDelay(), netsim.Site(n.hw.ID), netsim.Site(to), n.c.events.atNode, fifo)
}
