package nodes

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/netsim"
	"interleave/nodes/internal/host"
	"interleave/nodes/storage"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// The clients' connection to the cluster, and the events that carry messages.

// handlers are the events that carry a message within a node. Their argument is its index.
type handlers struct {
	served  event.HandlerID // Node.onServed
	read    event.HandlerID // Node.onPagesRead
	granted event.HandlerID // Node.onGranted
	resume  event.HandlerID // Node.resume

	call, result event.HandlerID // send a stored procedure's message when its paused node resumes
}

// Peek appends the latest committed rows in the range of op, without simulating a read. It reports false if the shard
// has no leader.
func (c *Cluster) Peek(s txnproto.ShardID, op txnproto.Op, rows []txnproto.Row) ([]txnproto.Row, bool) {
	s = c.routing.runningCopy(s)
	leader, ok := c.Leader(s)
	if ok {
		rows, _ = storage.ScanOp(c.machines[s][leader].Store, &op, rows)
	}
	return rows, ok
}

// BlockedFor returns how long the operation of tx has been blocked at a shard, or 0 if it is not blocked.
func (c *Cluster) BlockedFor(s txnproto.ShardID, tx *txnproto.Info) time.Duration {
	if l := c.serving[s]; l != nil {
		return l.host.BlockedFor(tx)
	}
	return 0
}

// Place implements client.Cluster.
func (c *Cluster) Place(client txnproto.ClientID, n txnproto.NodeID) { c.net.clients.move(client, n) }

// HostOf implements client.Cluster.
func (c *Cluster) HostOf(client txnproto.ClientID, leaders []txnproto.NodeID, homed bool, avoid []txnproto.NodeID) txnproto.NodeID {
	return c.net.clients.hostOf(client, leaders, homed, avoid)
}

// Nearest implements client.Cluster.
func (c *Cluster) Nearest(client txnproto.ClientID, candidates []txnproto.NodeID) []txnproto.NodeID {
	return c.net.clients.nearest(client, candidates)
}

// NearestReplica returns the replica of a shard that is nearest to where a client's request executes, or false if all
// are to be avoided.
func (c *Cluster) NearestReplica(client txnproto.ClientID, s txnproto.ShardID, avoid []txnproto.NodeID) (txnproto.NodeID, bool) {
	return c.net.clients.nearestReplica(client, c.routing.groups()[s], avoid)
}

// ToClient implements client.Cluster.
func (c *Cluster) ToClient(client txnproto.ClientID, m *wire.Message) {
	c.Place(client, -1)
	if !c.cfg.Faults.Defer(int(m.Node), c.events.result, m.Index()) {
		c.nodes[m.Node].toClient(m)
	}
}

// FromClient implements client.Cluster.
func (c *Cluster) FromClient(client txnproto.ClientID, m *wire.Message) event.Time {
	c.routing.fromClient(m)
	if needsTerm(m) && !c.shared.Keepalives && c.serving[m.Shard] != nil {
		m.LeaderTerm = uint32(c.serving[m.Shard].term) // of the leader that the client has just looked up
	}
	if m.Shard < commit.Client {
		m.Node = c.services.at(m.Shard).node()
	}
	from := c.net.clients.endOf(client, m)
	if m.Kind == wire.MsgAbort {
		from = c.abortSite(client, from, m.Node)
	}
	if n := c.net.nodeAt(from); n >= 0 && c.cfg.Faults.Paused(int(n)) {
		m.Peer = n
		c.cfg.Faults.Defer(int(n), c.events.call, m.Index())
		return event.Never
	}
	return c.net.toNode(m, from, 0)
}

// abortSite returns the site that sends an abort to a node, which is usually from. An abort must not overtake the
// attempt's operations, but can be sent after the request has left the node that executed it. If an operation may
// still be waiting for a retransmission on that node's link, the abort follows it there. Under failure detection,
// shards tolerate any order.
func (c *Cluster) abortSite(client txnproto.ClientID, from netsim.Site, to txnproto.NodeID) netsim.Site {
	if c.net.nodeAt(from) >= 0 || c.shared.Detecting {
		return from
	}
	if host := c.net.clients.lastHosts[client]; host != from && c.cfg.Net.Blocked(host, netsim.Site(to)) {
		return host
	}
	return from
}

// needsTerm reports whether a client's message must name a term even without failure detection. Such a message can
// commit an attempt that has no branch at the shard, so a later leader could not tell that it is stale.
func needsTerm(m *wire.Message) bool { return m.Op.Kind == txnproto.Sequence || host.CarriesWrites(m) }

// registerHandlers registers the events that carry a message.
func (c *Cluster) registerHandlers() {
	at := c.pool.At
	atNode := func(name string, kind event.Kind, fn func(uint64)) event.HandlerID {
		return c.net.handleAt(name, kind, func(i uint64) txnproto.NodeID {
			if n := at(i).Node; !c.cfg.Faults.Refuses(int(n)) {
				return n
			}
			return -1 // a pause stops the process, not its host
		}, fn)
	}
	c.net.atNode = atNode("node.arrive", event.KindTimer, c.arrive)
	c.events.served = atNode("node.served", event.KindCPU, func(i uint64) { m := c.pool.At(i); c.nodes[m.Node].onServed(m) })
	c.events.resume = atNode("node.resume", event.KindCPU, func(i uint64) { m := c.pool.At(i); c.nodes[m.Node].resume(m) })
	c.events.granted = atNode("node.granted", event.KindCPU, func(i uint64) { m := c.pool.At(i); c.nodes[m.Node].onGranted(m) })
	c.events.read = atNode("node.read", event.KindDataDisk, func(i uint64) { m := c.pool.At(i); c.nodes[m.Node].onPagesRead(m) })
	c.net.atClient = c.net.handleAt("client.deliver", event.KindTimer,
		func(i uint64) txnproto.NodeID { return c.net.nodeAt(c.net.clients.endOf(at(i).Tx.Client, at(i))) },
		c.deliver)

	// What a stored procedure sends while its node is paused.
	c.events.result = c.loop.Handle("procedure.result", func(i uint64) { c.nodes[at(i).Node].toClient(at(i)) })
	c.events.call = c.loop.Handle("procedure.call", func(i uint64) {
		m := at(i)
		c.net.toNode(m, netsim.Site(m.Peer), 0)
	})
}

// arrive passes message i from the network to its node or service.
func (c *Cluster) arrive(i uint64) {
	m := c.net.land(i)
	if t := c.net.tracer; t != nil {
		t.onArrive(m)
	}
	if m.Shard < commit.Client {
		c.services.at(m.Shard).on(m.Node).receive(m)
	} else {
		c.nodes[m.Node].receive(m)
	}
}

// deliver passes message i from the network to its client.
func (c *Cluster) deliver(i uint64) {
	m := c.net.land(i)
	if t := c.net.tracer; t != nil {
		t.onArrive(m)
	}
	if m.Unreceived && c.receiveForClient(m) {
		return
	}
	if m.Kind == wire.MsgKeepaliveReply && c.awaitsClientCPU(m) {
		m.Busy = true
	}
	c.routing.toClient(m)
	c.clients.Deliver(m)
}
