// Package zones describes the geography of a run: the round-trip times between its zones, and the
// zones of its nodes, leaders and clients.
//
//	a file ─ rtttable.Read ─► Matrix ─ String ─► the setting network ─ ParseMatrix ─► netsim
//	zone names, --nodes, --leaders, --client-zones ─► Layout ─► cluster, fault targets
package zones

import (
	"cmp"
	"slices"
	"time"
)

// Layout places nodes, replicas and clients in zones. Zones, nodes and clients count from 0.
type Layout struct {
	Names []string
	Nodes int
	// Leaders are the zones preferred for leaders, each with a node; nil: no preference.
	Leaders []int
	// IgnoreZones places replicas by node number alone, if Leaders is nil.
	IgnoreZones bool
	// RoundTrip returns the round-trip time between two zones, by which Neighbours orders them. It may be nil.
	RoundTrip func(a, b int) time.Duration
	// Clients are the zones that clients are dealt to; nil: all.
	Clients []int
	// Weighted is the result of Apportion if Clients have weights, and otherwise nil.
	Weighted []int
}

// OfNode returns the zone of a node.
func (l *Layout) OfNode(node int) int { return node % len(l.Names) }

// ZonesWithNodes returns the number of zones that have a node. They are the first ones.
func (l *Layout) ZonesWithNodes() int { return min(len(l.Names), l.Nodes) }

// OfClient returns the zone of a client.
func (l *Layout) OfClient(client int) int {
	switch {
	case l.Weighted != nil:
		return l.Weighted[client%len(l.Weighted)]
	case l.Clients != nil:
		return l.Clients[client%len(l.Clients)]
	default:
		return client % len(l.Names)
	}
}

// Cycle returns the number of clients after which OfClient repeats.
func (l *Layout) Cycle() int { return cmp.Or(len(l.Weighted), len(l.Clients), len(l.Names)) }

// Apportion returns the zones of as many consecutive clients as the sum of the weights. It uses the
// Sainte-Laguë method: the next client goes to the zone with the highest weight / (2 × clients + 1),
// and on a tie to the earliest. The sequence, repeated and cut off at any number of clients, is
// exactly proportional whenever that number allows it.
func Apportion(zones, weights []int) (sequence []int) {
	clients := make([]int, len(zones))
	for !slices.Equal(clients, weights) {
		next := 0
		for i, w := range weights {
			if w*(2*clients[next]+1) > weights[next]*(2*clients[i]+1) {
				next = i
			}
		}
		clients[next]++
		sequence = append(sequence, zones[next])
	}
	return sequence
}

// ClientZones returns the zones of the first n clients, each once, in the order of Clients.
func (l *Layout) ClientZones(n int) []int {
	if l.Weighted != nil {
		first := l.Weighted[:min(n, len(l.Weighted))]
		return slices.DeleteFunc(slices.Clone(l.Clients), func(z int) bool { return !slices.Contains(first, z) })
	}
	var zones []int
	for c := range min(n, len(l.Names)) {
		if z := l.OfClient(c); !slices.Contains(zones, z) {
			zones = append(zones, z)
		}
	}
	return zones
}

// ServiceZones returns the zones that are best for what a cluster has only once, such as a timestamp oracle. That is the first
// of Leaders if there are any. Otherwise it is the zones with a shard's leader that are nearest to the clients. The number
// of clients does not matter, so that a sweep of the load moves nothing.
func (l *Layout) ServiceZones(shards int, roundTrip func(a, b int) time.Duration) []int {
	if l.Leaders != nil {
		return []int{l.Leaders[0]}
	}
	var withLeaders []int
	for _, replicas := range l.Place(shards, 1) {
		withLeaders = append(withLeaders, l.OfNode(replicas[0]))
	}
	slices.Sort(withLeaders)
	return NearestZones(slices.Compact(withLeaders), l.calledByClients(), roundTrip)
}

// calledByClients returns the role of something that all clients call.
func (l *Layout) calledByClients() (role Role) {
	for client := range l.Cycle() {
		role.Callers = append(role.Callers, l.OfClient(client))
	}
	return role
}

// sameRegion is the longest round trip between the availability zones of a region. Gathering leaders in one of them
// would gain little latency, and lose the CPUs of the others.
const sameRegion = 5 * time.Millisecond

// NearClients returns a value for Leaders: for each zone of Clients, the nearest region that has nodes. A zone whose weight is
// too small for one of the shards does not count. The zone that is nearest to all clients is first. NearClients returns nil
// if it would leave out no zone with a node.
func (l *Layout) NearClients(shards int, roundTrip func(a, b int) time.Duration) (near []int) {
	withNodes := make([]int, l.ZonesWithNodes())
	for zone := range withNodes {
		withNodes[zone] = zone
	}
	served := l.Clients
	if l.Weighted != nil {
		served = l.ClientZones(shards)
	}
	for _, zone := range served {
		nearest := NearestZones(slices.Clone(withNodes), Role{Callers: []int{zone}}, roundTrip)[0]
		for _, z := range withNodes {
			if (z == nearest || roundTrip(nearest, z) <= sameRegion) && !slices.Contains(near, z) {
				near = append(near, z)
			}
		}
	}
	if near == nil || len(near) == len(withNodes) {
		return nil
	}
	central := slices.Index(near, NearestZones(slices.Clone(near), l.calledByClients(), roundTrip)[0])
	return slices.Concat(near[central:], near[:central])
}

// Preferred reports whether a node is in a zone that is preferred for leaders.
func (l *Layout) Preferred(node int) bool { return slices.Contains(l.Leaders, l.OfNode(node)) }

// LeadersSetting returns Leaders as a value of the setting leaders.
func (l *Layout) LeadersSetting() string {
	var list List
	for _, zone := range l.Leaders {
		list.Names = append(list.Names, l.Names[zone])
	}
	return cmp.Or(list.String(), Any)
}
