package nodes

import (
	"slices"
	"time"

	"interleave/internal/base/zones"
	"interleave/internal/kernel/netsim"
	"interleave/txnproto"
)

// This file has the choices among nodes that depend on distance. The callers say what they know of leaders and
// failures, so the same rules hold with and without failure detection.

// leastCalls is what a transaction needs for one operation and the commit. A place that beats the client's own zone
// with so few calls also beats it with more.
const leastCalls = 2

// HostOf implements client.Cluster. A procedure with a home runs there, unless that is slower than its client's zone.
// Any other runs at one of the leaders in that zone. If there is none, it runs where the way from the client and the
// calls to the leaders take least time. Leaders win ties, and clients take turns among equally good nodes.
func (c *Cluster) HostOf(client txnproto.ClientID, leaders []txnproto.NodeID, homed bool, avoid []txnproto.NodeID) txnproto.NodeID {
	own, turn := int(c.cfg.Net.Zone(c.net.homes[client])), int(c.turns[client])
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
func (c *Cluster) homeIsNoSlower(client int, leaders []txnproto.NodeID) bool {
	home := c.zoneOf(leaders[0])
	if home == client || len(leaders) == 1 {
		return true
	}
	role := c.procedure(client, leaders, len(leaders))
	return zones.Nearest([]int{home, client}, func(zone int) int { return zone }, role, c.roundTrip)[0] == home
}

// procedure returns the role of a procedure whose client is in the given zone.
func (c *Cluster) procedure(client int, leaders []txnproto.NodeID, calls int) zones.Role {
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
func (c *Cluster) usableNodes(avoid []txnproto.NodeID) []txnproto.NodeID {
	var usable []txnproto.NodeID
	failures := make([]int, len(c.cfg.Net.Config().Zones))
	for n := range txnproto.NodeID(len(c.nodes)) {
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

// Nearest implements client.Cluster.
func (c *Cluster) Nearest(client txnproto.ClientID, candidates []txnproto.NodeID) []txnproto.NodeID {
	if len(c.cfg.Net.Config().Zones) == 1 {
		return candidates
	}
	from := int(c.cfg.Net.Zone(c.net.sites[client]))
	return zones.Nearest(candidates, c.zoneOf, zones.Role{Callers: []int{from}}, c.roundTrip)
}

func (c *Cluster) zoneOf(n txnproto.NodeID) int { return int(c.cfg.Net.Zone(netsim.Site(n))) }

func (c *Cluster) roundTrip(a, b int) time.Duration {
	return c.cfg.Net.Config().RoundTrip(netsim.Zone(a), netsim.Zone(b))
}
