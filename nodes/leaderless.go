package nodes

import (
	"fmt"
	"slices"
	"time"

	"interleave/internal/kernel/netsim"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// toReplicas is the routing of a leaderless protocol; see txnproto.Protocol.Leaderless. Each replica is a copy, as under
// full replication: a hosted shard of its own, without a log. A shard's first replica keeps the shard's number, so the
// placement of rows needs no change. The clients know only these numbers. The protocol's own messages name a copy, and
// travel on reliable connections.
type toReplicas struct {
	c            *Cluster
	replicaNodes [][]txnproto.NodeID // the result of groups
}

// splitIntoCopies makes each replica a shard of its own.
func (cfg *Config) splitIntoCopies() {
	g := &commit.Geography{Regions: cfg.Replicas, Partitions: cfg.Shards, Leaderless: true}
	placed := make([][]txnproto.NodeID, g.Regions*g.Partitions)
	for s := range txnproto.ShardID(len(placed)) {
		placed[s] = []txnproto.NodeID{cfg.ReplicaNode(g.PartitionOf(s), int(g.RegionOf(s)))}
	}
	cfg.Geography, cfg.Shards, cfg.Replicas, cfg.ReplicaNodes = g, len(placed), 1, placed
}

// newToReplicas also opens the connections. REQUIRES: the configuration has been split into copies.
func newToReplicas(c *Cluster) routing {
	g := c.cfg.Geography
	t := &toReplicas{c: c, replicaNodes: make([][]txnproto.NodeID, g.Partitions)}
	for shard := range t.replicaNodes {
		for _, s := range g.Copies(shard) {
			t.replicaNodes[shard] = append(t.replicaNodes[shard], c.replicas[s][0])
		}
	}
	c.net.connections = newConnections(c)
	return t
}

func (t *toReplicas) groups() [][]txnproto.NodeID { return t.replicaNodes }

// fromClient finds the node of a message that names a copy, and the copy of a message that names a shard and a node.
func (t *toReplicas) fromClient(m *wire.Message) {
	c := t.c
	if m.Shard < 0 { // for a service, or for a node itself
		return
	}
	if c.net.connections.carry(m) {
		m.Node = c.replicas[m.Shard][0]
		return
	}
	replica := slices.Index(t.replicaNodes[m.Shard], m.Node)
	if replica < 0 { // a keepalive, which only asks whether the node is up
		return
	}
	m.Shard = c.cfg.Geography.Shard(commit.Region(replica), int(m.Shard))
	// The client knows only the term of the first copy, whereas each copy has its own.
	if l := c.serving[m.Shard]; l != nil && m.LeaderTerm != 0 {
		m.LeaderTerm = uint32(l.term)
	}
}

func (t *toReplicas) toClient(m *wire.Message) {
	if cs := t.c.net.connections; cs.carry(m) {
		cs.onDelivered(m)
	} else if m.Shard >= 0 {
		m.Shard = t.c.cfg.firstCopy(m.Shard)
	}
}

// awaitsLeader reports false for a copy whose node has stopped, as long as a majority of its shard's replicas runs.
func (t *toReplicas) awaitsLeader(s txnproto.ShardID) bool {
	c := t.c
	if c.serving[s] != nil {
		return false
	}
	stopped := c.nodes[c.replicas[s][0]].hw.Down
	return !stopped || t.lacksMajority(c.cfg.firstCopy(s))
}

// lacksMajority reports whether a shard has lost half of its replicas or more.
func (t *toReplicas) lacksMajority(shard txnproto.ShardID) bool {
	running := 0
	for _, n := range t.replicaNodes[shard] {
		if !t.c.nodes[n].hw.Down {
			running++
		}
	}
	return running <= len(t.replicaNodes[shard])/2
}

func (t *toReplicas) unavailable() string {
	affected := func(s txnproto.ShardID) bool { return t.lacksMajority(s) || t.awaitsLeader(s) }
	return describeShards(len(t.replicaNodes), affected, "without a majority of running replicas")
}

func (t *toReplicas) runningCopy(s txnproto.ShardID) txnproto.ShardID {
	g := t.c.cfg.Geography
	for r := range commit.Region(g.Regions) {
		if other := g.Shard(r, g.PartitionOf(s)); t.c.serving[other] != nil {
			return other
		}
	}
	return s
}

func (t *toReplicas) replicaName(s txnproto.ShardID, _ txnproto.NodeID) string {
	g := t.c.cfg.Geography
	return fmt.Sprint("shard ", g.PartitionOf(s)+1, " replica ", g.RegionOf(s)+1)
}

// ReplicaGroups returns, by shard, the nodes of its replicas. Unlike those of Cluster.Config, they are not split into copies.
func ReplicaGroups(c *Cluster) [][]txnproto.NodeID { return c.routing.groups() }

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

// ClientStats returns the counters to which the clients' drivers add. They share those of shard 0.
func (c *Cluster) ClientStats() *txnproto.ControlStats { return c.shared.Stats(0) }
