package nodes

import (
	"interleave/nodes/internal/host"
	"interleave/sim/event"
	"interleave/sim/netsim"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/wire"
)

// The clients' connection to the cluster, and the events that carry messages.

// handlers are the events that carry a message.
type handlers struct {
	atNode, served, atClient, resume, granted, read, call, result event.HandlerID
}

// HostOf implements client.Cluster: clients without a home are spread over the nodes. Under
// failure detection clients choose by themselves.
func (c *Cluster) HostOf(client txnproto.ClientID) (txnproto.NodeID, bool) {
	if s, ok := c.cfg.homeShard(client); ok {
		if n, ok := c.Leader(s); ok && !c.nodes[n].hw.Down {
			return n, true
		}
	}
	for i := range c.nodes {
		if n := c.nodes[(int(client)+i)%len(c.nodes)]; !n.hw.Down {
			return n.hw.ID, true
		}
	}
	return 0, false
}

func (cfg *Config) homeShard(client txnproto.ClientID) (txnproto.ShardID, bool) {
	if cfg.Geography != nil {
		return cfg.localShard(client), true
	}
	if cfg.Home != nil {
		if row, ok := cfg.Home(client); ok {
			return cfg.Placement.ShardOf(row), true
		}
	}
	return 0, false
}

// Place implements client.Cluster.
func (c *Cluster) Place(client txnproto.ClientID, n txnproto.NodeID) {
	c.net.sites[client] = netsim.Site(n)
	if n < 0 {
		c.net.sites[client] = c.net.homes[client]
	}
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
	m.ReadDeprecated()
	if (m.Op.Kind == txnproto.Sequence || host.CarriesWrites(m)) && !c.shared.Keepalives && c.serving[m.Shard] != nil {
		m.LeaderTerm = uint32(c.serving[m.Shard].term) // the client has just looked it up; see commit.Intake
	}
	if m.Shard < commit.Client {
		m.Node = c.services.at(m.Shard).node()
	}
	from := c.net.siteOf(client, m)
	if n := c.net.nodeAt(from); n >= 0 && c.cfg.Faults.Paused(int(n)) {
		m.Peer = n
		c.cfg.Faults.Defer(int(n), c.events.call, m.Index())
		return event.Never
	}
	return c.net.send(m, 0, from, netsim.Site(m.Node), c.events.atNode, false)
}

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
	c.events.atNode = atNode("node.arrive", event.KindTimer, func(i uint64) {
		if m := c.pool.At(i); m.Shard < commit.Client {
			c.services.at(m.Shard).on(m.Node).receive(m)
		} else {
			c.nodes[m.Node].receive(m)
		}
	})
	c.events.served = atNode("node.served", event.KindCPU, func(i uint64) { m := c.pool.At(i); c.nodes[m.Node].served(m) })
	c.events.resume = atNode("node.resume", event.KindCPU, func(i uint64) { m := c.pool.At(i); c.nodes[m.Node].resume(m) })
	c.events.granted = atNode("node.granted", event.KindCPU, func(i uint64) { m := c.pool.At(i); c.nodes[m.Node].beginGranted(m) })
	c.events.read = atNode("node.read", event.KindDataDisk, func(i uint64) { m := c.pool.At(i); c.nodes[m.Node].read(m) })
	c.events.atClient = c.net.handleAt("client.deliver", event.KindTimer,
		func(i uint64) txnproto.NodeID { return c.net.nodeAt(c.net.siteOf(at(i).Tx.Client, at(i))) },
		c.deliver)

	// What a stored procedure sends while its node is paused.
	c.events.result = c.loop.Handle("procedure.result", func(i uint64) { c.nodes[at(i).Node].toClient(at(i)) })
	c.events.call = c.loop.Handle("procedure.call", func(i uint64) {
		m := at(i)
		c.net.send(m, 0, netsim.Site(m.Peer), netsim.Site(m.Node), c.events.atNode, false)
	})
}

// deliver passes message i to the clients.
func (c *Cluster) deliver(i uint64) {
	m := c.pool.At(i)
	m.WriteDeprecated()
	c.clients.Deliver(m)
}
