package nodes

import (
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/netsim"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// How a node sends messages. They leave after its send delay.

// toClient sends m to the client of its attempt.
func (n *Node) toClient(m *wire.Message) {
	n.toClientAt(n.hw.BookSendDelay(&m.Parts, n.c.loop.Now()), m)
}

// toClientAt is toClient with an explicit departure time.
func (n *Node) toClientAt(departs event.Time, m *wire.Message) {
	m.Node = n.hw.ID
	n.c.net.toClient(m, netsim.Site(n.hw.ID), departs.Sub(n.c.loop.Now()))
}

// toNode sends m to a node or to a service's machine.
func (n *Node) toNode(to txnproto.NodeID, m *wire.Message) {
	m.Node, m.Peer = to, n.hw.ID
	now := n.c.loop.Now()
	departs := n.hw.BookSendDelay(&m.Parts, now)
	n.c.net.toNode(m, netsim.Site(n.hw.ID), departs.Sub(now))
}
