package nodes

import (
	"time"

	"interleave/sim/event"
	"interleave/sim/netsim"
	"interleave/sim/rng"
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// router sends all of a node's messages, and is the only part of the node that looks up the
// leader of another shard. A message leaves after the node's send delay; see senddelay.go.
type router struct {
	c    *Cluster
	node *Node
}

// leader returns the node that serves shard s.
func (r *router) leader(s txnproto.ShardID) (txnproto.NodeID, bool) { return r.c.Leader(s) }

// toClient sends m to the client of its attempt.
func (r *router) toClient(m *wire.Message) {
	r.toClientAt(r.c.loop.Now().Add(r.node.sendDelay()), m)
}

// toClientAt is toClient with an explicit departure time.
func (r *router) toClientAt(at event.Time, m *wire.Message) {
	m.Node = r.node.id
	r.send(m, at.Sub(r.c.loop.Now()), r.c.sites[m.Tx.Client], r.c.hAtClient)
}

// replyOutcome reuses m, whose Outcome is set, as the reply to its client.
func (r *router) replyOutcome(m *wire.Message) {
	m.Kind = wire.MsgOutcome
	m.Key = rng.Hash(m.Key, uint64(wire.MsgOutcome))
	r.toClient(m)
}

// toShard sends m to the node that serves m.Shard. If there is none, m is dropped, and
// recovery repeats it.
func (r *router) toShard(m *wire.Message) {
	if to, ok := r.leader(m.Shard); ok {
		r.toNode(to, m)
		return
	}
	r.c.pool.Free(m)
}

// toElected is like toShard, but also reaches a leader that is still in its handover.
func (r *router) toElected(m *wire.Message) {
	if ho := r.c.handovers[m.Shard]; ho != nil {
		r.toNode(ho.node.id, m)
		return
	}
	r.toShard(m)
}

func (r *router) toNode(to txnproto.NodeID, m *wire.Message) {
	m.Node, m.Peer = to, r.node.id
	r.send(m, r.node.sendDelay(), netsim.Site(to), r.c.hAtNode)
}

// toOracle sends m to the timestamp oracle, which replies to this node.
func (r *router) toOracle(m *wire.Message) {
	m.Node = r.node.id
	r.send(m, r.node.sendDelay(), r.c.oracle.cfg.Site, r.c.oracle.hArrive)
}

// send puts m on the network. Only messages between controllers keep their order.
func (r *router) send(m *wire.Message, delay time.Duration, to netsim.Site, arrive event.HandlerID) {
	r.c.send(m, delay, netsim.Site(r.node.id), to, arrive, m.Kind == wire.MsgControl)
}
