package nodes

import (
	"slices"
	"time"

	"interleave/internal/kernel/netsim"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// This file has what differs under txnproto.Protocol.Leaderless. Each replica is then a copy, as under full replication: a
// shard of its own, without a log. A shard's first replica keeps its number, so the placement
// needs no change. The clients know only these numbers, except in the protocol's own messages.

// splitIntoCopies makes each replica a shard of its own.
func (cfg *Config) splitIntoCopies() {
	g := &commit.Geography{Regions: cfg.Replicas, Partitions: cfg.Shards, Leaderless: true}
	placed := make([][]txnproto.NodeID, g.Regions*g.Partitions)
	for s := range txnproto.ShardID(len(placed)) {
		placed[s] = []txnproto.NodeID{cfg.ReplicaNode(g.PartitionOf(s), int(g.RegionOf(s)))}
	}
	cfg.Geography, cfg.Shards, cfg.Replicas, cfg.ReplicaNodes = g, len(placed), 1, placed
}

// ReplicaGroups returns, by shard, the nodes of its replicas. Unlike those of Cluster.Config, they are not split into copies.
func ReplicaGroups(c *Cluster) [][]txnproto.NodeID { return c.groups }

func (c *Cluster) findGroups() [][]txnproto.NodeID {
	if !c.cfg.Protocol.Leaderless {
		return c.replicas
	}
	g := c.cfg.Geography
	groups := make([][]txnproto.NodeID, g.Partitions)
	for shard := range groups {
		for _, s := range g.Copies(shard) {
			groups[shard] = append(groups[shard], c.replicas[s][0])
		}
	}
	return groups
}

// addressCopy completes the address of a client's message, which names either a copy, or a shard and a node.
func (c *Cluster) addressCopy(m *wire.Message) {
	if c.net.connections.carry(m) {
		m.Node = c.replicas[m.Shard][0]
		return
	}
	replica := slices.Index(c.groups[m.Shard], m.Node)
	if replica < 0 { // a keepalive, which only asks whether the node is up
		return
	}
	m.Shard = c.cfg.Geography.Shard(commit.Region(replica), int(m.Shard))
	if l := c.serving[m.Shard]; l != nil && m.LeaderTerm != 0 {
		m.LeaderTerm = uint32(l.term)
	}
}

// leaveCopy is the reverse of addressCopy, for a message that has reached its client.
func (c *Cluster) leaveCopy(m *wire.Message) {
	if c.net.connections.carry(m) {
		c.net.connections.onDelivered(m)
	} else if m.Shard >= 0 {
		m.Shard = c.cfg.firstCopy(m.Shard)
	}
}

// lacksLeader reports whether s has no leader, but needs one. A copy needs none if it has stopped, while a majority of its
// shard's replicas runs.
func (c *Cluster) lacksLeader(s txnproto.ShardID) bool {
	if c.serving[s] != nil || !c.cfg.Protocol.Leaderless || !c.nodes[c.replicas[s][0]].hw.Down {
		return c.serving[s] == nil
	}
	return c.lacksMajority(c.cfg.firstCopy(s))
}

// lacksMajority reports whether a shard of a leaderless protocol has lost half of its replicas.
func (c *Cluster) lacksMajority(shard txnproto.ShardID) bool {
	running := slices.DeleteFunc(slices.Clone(c.groups[shard]), func(n txnproto.NodeID) bool { return c.nodes[n].hw.Down })
	return c.cfg.Protocol.Leaderless && len(running) <= len(c.groups[shard])/2
}

// runningCopy returns the first copy of s that has a leader. Without one, or without a leaderless protocol, it returns s.
func (c *Cluster) runningCopy(s txnproto.ShardID) txnproto.ShardID {
	if g := c.cfg.Geography; c.cfg.Protocol.Leaderless {
		for r := range commit.Region(g.Regions) {
			if other := g.Shard(r, g.PartitionOf(s)); c.serving[other] != nil {
				return other
			}
		}
	}
	return s
}

// LacksReplicas reports whether a leaderless protocol has lost a replica, which it never replaces.
func LacksReplicas(c *Cluster) bool {
	return c.cfg.Protocol.Leaderless && slices.Contains(c.serving, nil)
}

// ReplicaLag returns the longest time so far for which a running replica of a leaderless protocol has lacked a write that
// another had installed.
func ReplicaLag(c *Cluster) time.Duration { return c.shared.Copies.Lag() }

// RoundTrip implements host.Leadership.
func (l *leadership) RoundTrip(a, b txnproto.ShardID) time.Duration {
	from, to, net := netsim.Site(l.c.replicas[a][0]), netsim.Site(l.c.replicas[b][0]), l.c.cfg.Net
	if from == to {
		return 0
	}
	return net.Config().RoundTrip(net.Zone(from), net.Zone(to))
}

// ClientStats returns the counters of the clients' drivers.
func (c *Cluster) ClientStats() *txnproto.ControlStats { return c.shared.Stats(0) }
