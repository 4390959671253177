package nodes

import (
	"slices"
	"time"

	"interleave/internal/base/zones"
	"interleave/internal/kernel/netsim"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// clientSites knows where each client is and where its request executes, and makes the choices among nodes that depend on
// the distance from there. The callers say what they know of leaders and failures, so the same rules hold with and without
// failure detection. Each slice has an element for each client.
type clientSites struct {
	net   *netsim.Net
	nodes int

	homes     []netsim.Site // the client's own site
	current   []netsim.Site // where its request executes, which is its home unless a node runs it as a stored procedure
	lastHosts []netsim.Site // the node that has last executed a request for it, or else its home
	turns     []int32       // the number of earlier clients at its home, by which clients spread over equally good nodes
}

func newClientSites(cfg *Config, clients int) *clientSites {
	c := &clientSites{net: cfg.Net, nodes: cfg.Machines}
	clientsAt := make([]int32, len(cfg.Net.Config().Sites))
	for client := range txnproto.ClientID(clients) {
		home := cfg.ClientSite(client)
		c.homes = append(c.homes, home)
		c.turns = append(c.turns, clientsAt[home])
		clientsAt[home]++
	}
	c.current, c.lastHosts = slices.Clone(c.homes), slices.Clone(c.homes)
	return c
}

// move records that node n executes the client's request from now on, or the client itself if n is negative.
func (c *clientSites) move(client txnproto.ClientID, n txnproto.NodeID) {
	if n < 0 {
		c.current[client] = c.homes[client]
		return
	}
	c.current[client], c.lastHosts[client] = netsim.Site(n), netsim.Site(n)
}

// endOf returns the client's end of m. That is where its request executes, except for the keepalives and resets between
// the client and the executing node.
func (c *clientSites) endOf(client txnproto.ClientID, m *wire.Message) netsim.Site {
	if m.Shard < 0 && (m.Kind == wire.MsgKeepalive || m.Kind == wire.MsgKeepaliveReply || m.Kind == wire.MsgReset) {
		return c.homes[client]
	}
	return c.current[client]
}

// leastCalls is what a transaction needs for one operation and the commit. A place that beats the client's own zone
// with so few calls also beats it with more.
const leastCalls = 2

// hostOf returns the node that is to execute a stored procedure; see client.Cluster.HostOf.
//
// A procedure with a home runs there, unless that is slower than its client's zone.
// Any other runs at one of the leaders in that zone. If there is none, it runs where the way from the client and the
// calls to the leaders take least time. Leaders win ties, and clients take turns among equally good nodes.
func (c *clientSites) hostOf(client txnproto.ClientID, leaders []txnproto.NodeID, homed bool, avoid []txnproto.NodeID) txnproto.NodeID {
	own, turn := int(c.net.Zone(c.homes[client])), int(c.turns[client])
	if (homed || len(leaders) == 1) && !slices.Contains(avoid, leaders[0]) && c.homeIsNoSlower(own, leaders) {
		return leaders[0]
	}
	leads := func(n txnproto.NodeID) bool { return slices.Contains(leaders, n) }
	hosts := c.usableNodes(avoid)
	if local := nodesWhere(hosts, func(n txnproto.NodeID) bool { return c.zoneOf(n) == own && leads(n) }); local != nil {
		return local[turn%len(local)]
	}
	hosts = zones.Nearest(hosts, c.zoneOf, c.procedure(own, leaders, leastCalls), c.roundTrip)
	if leading := nodesWhere(hosts, leads); leading != nil {
		hosts = leading
	}
	// Several zones can share these nodes, so their first clients must not all take the same one.
	return hosts[(own+turn)%len(hosts)]
}

// homeIsNoSlower reports whether a procedure that calls each of the leaders takes no longer at the first of them than in
// the zone of its client. It can take longer if most of its other rows are nearer to the client.
func (c *clientSites) homeIsNoSlower(client int, leaders []txnproto.NodeID) bool {
	home := c.zoneOf(leaders[0])
	if home == client || len(leaders) == 1 {
		return true
	}
	role := c.procedure(client, leaders, len(leaders))
	return zones.NearestZones([]int{home, client}, role, c.roundTrip)[0] == home
}

// procedure returns the role of a procedure whose client is in the given zone.
func (c *clientSites) procedure(client int, leaders []txnproto.NodeID, calls int) zones.Role {
	role := zones.Role{Callers: []int{client}, Calls: calls}
	for _, n := range leaders {
		role.Callees = append(role.Callees, c.zoneOf(n))
	}
	return role
}

// nodesWhere returns the nodes that satisfy f, or nil if none does.
func nodesWhere(all []txnproto.NodeID, f func(txnproto.NodeID) bool) (some []txnproto.NodeID) {
	for _, n := range all {
		if f(n) {
			some = append(some, n)
		}
	}
	return some
}

// usableNodes returns the nodes that a client does not avoid. Two failures in a zone suggest that all of it is lost, and
// trying its nodes one by one would take a timeout for each. Such a zone is left out if another has a node.
func (c *clientSites) usableNodes(avoid []txnproto.NodeID) []txnproto.NodeID {
	var usable []txnproto.NodeID
	failures := make([]int, len(c.net.Config().Zones))
	for n := range txnproto.NodeID(c.nodes) {
		if slices.Contains(avoid, n) {
			failures[c.zoneOf(n)]++
		} else {
			usable = append(usable, n)
		}
	}
	if elsewhere := nodesWhere(usable, func(n txnproto.NodeID) bool { return failures[c.zoneOf(n)] < 2 }); elsewhere != nil {
		return elsewhere
	}
	return usable
}

// nearest returns the candidates whose zones are nearest to where the client's request executes. It overwrites candidates.
func (c *clientSites) nearest(client txnproto.ClientID, candidates []txnproto.NodeID) []txnproto.NodeID {
	if len(c.net.Config().Zones) == 1 {
		return candidates
	}
	from := int(c.net.Zone(c.current[client]))
	return zones.Nearest(candidates, c.zoneOf, zones.Role{Callers: []int{from}}, c.roundTrip)
}

// nearestReplica returns the replica that is nearest to where the client's request executes, or false if all are to be
// avoided. Clients spread over equally near ones.
func (c *clientSites) nearestReplica(client txnproto.ClientID, replicas, avoid []txnproto.NodeID) (nearest txnproto.NodeID, ok bool) {
	from := c.current[client]
	var shortest time.Duration
	for i := range replicas {
		n := replicas[(int(client)+i)%len(replicas)]
		if slices.Contains(avoid, n) {
			continue
		}
		if netsim.Site(n) == from {
			return n, true
		}
		if d := c.roundTrip(int(c.net.Zone(from)), c.zoneOf(n)); !ok || d < shortest {
			nearest, shortest = n, d
			ok = true
		}
	}
	return nearest, ok
}

func (c *clientSites) zoneOf(n txnproto.NodeID) int { return int(c.net.Zone(netsim.Site(n))) }

func (c *clientSites) roundTrip(a, b int) time.Duration {
	return c.net.Config().RoundTrip(netsim.Zone(a), netsim.Zone(b))
}
