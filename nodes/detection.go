package nodes

import (
	"interleave/txnproto"
	"interleave/txnproto/engine/topology"
	"interleave/txnproto/engine/wire"
)

// Failure detection. Without it leaders never change, so everyone routes by the initial
// configuration and no timer runs. With it, nodes and clients know only what messages tell them:
//
//	client ── keepalive ──► leader    the host: duplicates, progress, expiry
//	client ── keepalive ──► follower  followerReads: the progress of a read
//	leader ──── probe ────► leader    peerTable: routing, timeouts, reliable channels
//	leader ── heartbeat ──► follower  the replication: elections and leases
//
// A crash is not announced to anyone. It is detected like a partition. Only the host of a killed
// process tells its peers; see reset.go.

// detectingClients are Clients that can detect failures by themselves.
type detectingClients interface {
	DetectFailures(topology.Cluster)
}

// DetectFailures starts heartbeats, keepalives and timeouts, and keeps them on. Call it before
// injecting a fault; Crash does so itself.
func (c *Cluster) DetectFailures() {
	if c.shared.Detecting {
		return
	}
	c.shared.Detecting = true
	c.net.queued = make(queuedCalls, len(c.net.servers))
	c.net.sending = make(queuedCalls, len(c.net.servers))
	c.net.resends = make([]repeatFilter, len(c.net.servers))
	leaders := make([]topology.Leader, c.cfg.Shards)
	for s, h := range c.serving {
		if h != nil {
			leaders[s] = h.name()
		}
	}
	for _, h := range c.serving {
		if h == nil {
			continue
		}
		for s, leader := range leaders {
			if leader.Term != 0 {
				h.peers.configure(txnproto.ShardID(s), leader)
			}
		}
		h.Wake()
	}
	if r, ok := c.repl.(interface{ DetectFailures() }); ok {
		r.DetectFailures()
	}
	if c.shared.Keepalives = c.detectingClients != nil; c.shared.Keepalives {
		groups := c.routing.groups()
		c.detectingClients.DetectFailures(topology.Cluster{
			Nodes: len(c.nodes), Replicas: groups, Leaders: leaders[:len(groups)], Faults: c.cfg.Faults,
			HasBranch: func(s txnproto.ShardID, txn txnproto.TxnID) bool {
				return c.serving[s] != nil && c.serving[s].host.HasBranch(txn)
			},
		})
	}
}

// filterArrival handles the messages of failure detection, which use no CPU, and filters the others.
// It reports whether it has consumed m.
func (n *Node) filterArrival(m *wire.Message) bool {
	switch {
	case n.c.net.connections.carry(m):
		return false
	case m.Kind == wire.MsgKeepalive:
		n.onKeepalive(m)
	case m.Kind == wire.MsgProbe || m.Kind == wire.MsgProbeReply:
		n.onProbe(m)
	case m.Kind == wire.MsgReset:
		n.onReset(m)
	case m.Kind == wire.MsgTimestampReply:
		if l := n.leaderships[m.Shard]; l != nil {
			l.oracle = m.Peer
		}
		return false
	case m.LeaderTerm == 0: // between shards, and idempotent
		if l := n.leaderships[m.Shard]; l != nil {
			l.peers.noteSender(m)
		}
		return (m.Unreceived || n.c.costs.usesCommitCPU(m.Kind)) && n.dropRepeated(m)
	case n.hostFor(m) == nil:
		n.redirectOrDrop(m)
	case m.Kind == wire.MsgControl:
		n.leaderships[m.Shard].peers.onControl(m)
	case n.hostOf(m.Shard).Admit(m):
		return false
	default:
		n.c.pool.Free(m)
	}
	return true
}

// onKeepalive reuses m as its reply. A keepalive without a shard only asks whether the node is
// up, and possibly whether it reaches another.
func (n *Node) onKeepalive(m *wire.Message) {
	switch m.Hop {
	case wire.HopOut:
		m.Hop = wire.HopReturn
		n.toNode(m.Target, m)
		return
	case wire.HopReturn:
		m.Hop = wire.HopDone
		n.toNode(m.Peer, m)
		return
	case wire.HopDirect, wire.HopDone:
	}
	m.Kind = wire.MsgKeepaliveReply
	m.Busy = n.c.net.awaitsCPU(&n.hw, m)
	if m.Shard >= 0 {
		m.Busy = m.Busy || n.c.followerReads.inProgress(n, m)
		if l := n.leaderships[m.Shard]; l != nil && l.host != nil {
			m.Busy, m.Leader = l.host.OnKeepalive(m) || m.Busy, l.name()
		} else {
			n.redirect(m)
		}
	}
	n.toClient(m)
}

func (n *Node) onProbe(m *wire.Message) {
	switch l := n.leaderships[m.Shard]; {
	case m.From == m.Shard:
		if m.Link.Term > n.hints[m.Shard].Term {
			n.hints[m.Shard] = topology.Leader{Node: m.Peer, Term: m.Link.Term}
		}
	case l == nil:
	case m.Kind == wire.MsgProbe:
		l.peers.onProbe(m)
		return
	default:
		l.peers.onProbeReply(m)
	}
	n.c.pool.Free(m)
}

// announce tells the shard's replicas where to redirect clients. It is not repeated: a client
// without a hint asks all replicas.
func (n *Node) announce(l *leadership) {
	for _, to := range n.c.replicas[l.shard] {
		n.toNode(to, l.peers.newProbe(l.shard))
	}
}

// redirect adds the newest leader that this node knows of to an answer.
func (n *Node) redirect(m *wire.Message) {
	m.Redirect, m.Leader = true, n.hints[m.Shard]
}
