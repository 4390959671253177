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

// HostOf implements client.Cluster. A procedure runs at one of the leaders in its client's zone. If that zone has none,
// it runs where the way from the client and the calls to the leaders take least time. That is a leader's zone unless
// another lies between the leaders. Clients take turns among equally good nodes.
func (c *Cluster) HostOf(client txnproto.ClientID, leaders, avoid []txnproto.NodeID) txnproto.NodeID {
	if len(leaders) == 1 && !slices.Contains(avoid, leaders[0]) {
		return leaders[0]
	}
	leads := func(n txnproto.NodeID) bool { return slices.Contains(leaders, n) }
	own, turn := int(c.cfg.Net.Zone(c.net.homes[client])), int(c.turns[client])
	hosts := c.usableNodes(avoid)
	if local := nodesWhere(hosts, func(n txnproto.NodeID) bool { return c.zoneOf(n) == own && leads(n) }); local != nil {
		return local[turn%len(local)]
	}
	role := zones.Role{Callers: []int{own}}
	for _, n := range leaders {
		role.Callees = append(role.Callees, c.zoneOf(n))
	}
	hosts = zones.Nearest(hosts, c.zoneOf, role, c.roundTrip)
	if leading := nodesWhere(hosts, leads); leading != nil {
		hosts = leading
	}
	// Several zones can share these nodes, so their first clients must not all take the same one.
	return hosts[(own+turn)%len(hosts)]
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
