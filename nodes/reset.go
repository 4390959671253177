package nodes

import (
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// Connection resets. When a node's process is killed, its host resets the open connections, and then
// refuses every message with another reset. Everyone is taken to have a connection to every node.
// The replication ignores resets: Raft's followers wait for their election timeout.

// resetConnections tells the clients, the procedures that they run at nodes, and the other nodes.
func (n *Node) resetConnections() {
	net := &n.c.net
	for client := range txnproto.ClientID(len(net.clients.homes)) {
		n.resetClient(client, -1)
		if net.clients.current[client] != net.clients.homes[client] {
			n.resetClient(client, 0)
		}
	}
	for _, peer := range n.c.nodes {
		n.resetNode(peer.hw.ID)
	}
}

// refuse answers a message that has found no process. The caller keeps m.
func (n *Node) refuse(m *wire.Message) {
	switch m.Kind {
	case wire.MsgReset:
	case wire.MsgRequest:
		n.resetClient(m.Tx.Client, -1)
	case wire.MsgOp, wire.MsgCommit, wire.MsgStatus, wire.MsgAbort, wire.MsgRelease, wire.MsgEnd, wire.MsgKeepalive:
		n.resetClient(m.Tx.Client, m.Shard)
	default:
		if m.From == commit.Client {
			n.resetClient(m.Tx.Client, m.Shard)
		} else {
			n.resetNode(m.Peer)
		}
	}
}

// resetClient sends a reset to a client's end of the messages for shard; see clientSites.endOf.
func (n *Node) resetClient(client txnproto.ClientID, shard txnproto.ShardID) {
	m := n.newReset()
	m.Tx.Client, m.Shard = client, shard
	n.toClient(m)
}

// resetNode sends a reset to another node. Services have only their timeouts.
func (n *Node) resetNode(to txnproto.NodeID) {
	if to != n.hw.ID && int(to) < len(n.c.nodes) {
		n.toNode(to, n.newReset())
	}
}

func (n *Node) newReset() *wire.Message {
	m := n.c.pool.New(wire.MsgReset)
	n.resets++
	m.Key = rng.Hash(uint64(n.hw.ID), n.resets)
	return m
}

// onReset passes another node's reset to the leaders on this one.
func (n *Node) onReset(m *wire.Message) {
	for _, l := range n.leaderships {
		if l != nil {
			l.peers.onReset(m.Peer)
		}
	}
	n.c.pool.Free(m)
}
