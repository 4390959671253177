// Package zones describes the geography of a run: the round-trip times between its zones, and the
// zones of its nodes, leaders and clients.
//
//	FILE.csv ─ ReadCSV ─► Matrix ─ String ─► the setting network ─ ParseMatrix ─► netsim
//	zone names, --machines, --leaders, --client-zones ─► Layout ─► cluster, fault targets
package zones

import "slices"

// Layout places nodes, replicas and clients in zones. Zones, nodes and clients count from 0.
type Layout struct {
	Names []string
	Nodes int
	// Leaders are the zones preferred for leaders, each with a node; nil: no preference.
	Leaders []int
	// IgnoreZones places replicas by node number alone, if Leaders is nil.
	IgnoreZones bool
	// Clients are the zones that clients are dealt to; nil: all.
	Clients []int
}

// OfNode returns the zone of a node.
func (l *Layout) OfNode(node int) int { return node % len(l.Names) }

// OfClient returns the zone of a client.
func (l *Layout) OfClient(client int) int {
	if l.Clients == nil {
		return client % len(l.Names)
	}
	return l.Clients[client%len(l.Clients)]
}

// ClientZones returns the zones of the first n clients, each once.
func (l *Layout) ClientZones(n int) []int {
	var zones []int
	for c := range min(n, len(l.Names)) {
		if z := l.OfClient(c); !slices.Contains(zones, z) {
			zones = append(zones, z)
		}
	}
	return zones
}

// Primary returns the zone of what a cluster has only once, such as a timestamp oracle.
func (l *Layout) Primary() int {
	if l.Leaders == nil {
		return 0
	}
	return l.Leaders[0]
}

// Preferred reports whether a node is in a zone that is preferred for leaders.
func (l *Layout) Preferred(node int) bool { return slices.Contains(l.Leaders, l.OfNode(node)) }
