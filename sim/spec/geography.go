package spec

import (
	"cmp"
	"slices"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/names"
	"interleave/internal/base/zones"
	"interleave/internal/kernel/netsim"
	"interleave/internal/kernel/rng"
	"interleave/nodes/storage"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// Geography describes where the parts of a run are: the zones of its network, and those of its nodes, leaders, clients and
// rows. The zones can play two further roles. With home regions, each row belongs to one zone, and the workload knows
// which. Under full replication, each zone has a copy of all rows.
type Geography struct{ run *Run }

// Geography returns where the parts of the run are.
func (r *Run) Geography() Geography { return Geography{r} }

// Topology returns the sites of the run's network and the latencies between them, including RegionDelay and
// LocalLatency, and how it recovers from a loss. It does not apply Loss or Bandwidth.
func (geo Geography) Topology() (netsim.Config, error) {
	r := geo.run
	net, err := netsim.DelayedPreset(r.Network, r.Machines, r.RegionDelay)
	net.Loopback = rng.Constant(r.LocalLatency)
	// A single latency describes all messages, so one that stays within its node is no slower.
	if r.LocalLatency > 0 {
		if latency, err := rng.ParseDist(r.Network); err == nil && latency.Mean() < r.LocalLatency {
			net.Loopback = latency
		}
	}
	net.RetransmitTimeout = cmp.Or(r.RetransmitTimeout, net.RetransmitTimeout)
	net.FastRetransmit = r.Loss > 0 && r.LossRecovery != recoveryTimeout
	return net, err
}

// hasZones reports whether the run's network has at least n zones, where n is above 1. It is evaluated whenever a run
// is printed, so it does not parse a matrix.
func (geo Geography) hasZones(n int) bool {
	if zones.IsMatrix(geo.run.Network) {
		return zones.Count(geo.run.Network) >= n
	}
	return slices.ContainsFunc(netsim.Presets(), func(p netsim.PresetInfo) bool { return p.Name == geo.run.Network && len(p.Zones) >= n })
}

// Zones returns the zones of the run's nodes, leaders and clients.
func (geo Geography) Zones() (*zones.Layout, error) {
	r := geo.run
	net, err := netsim.Preset(r.Network, 1)
	if err != nil {
		return nil, err
	}
	l := &zones.Layout{Names: net.Zones, Nodes: r.Machines}
	if r.Followers != followersNext && r.Leaders != byNode {
		l.RoundTrip = roundTrips(&net)
	}
	is := func(keyword string) bool { return r.Leaders == keyword && !slices.Contains(l.Names, keyword) }
	l.IgnoreZones = is(byNode)
	if !l.IgnoreZones && !is(nearClients) && namesZones(r.Leaders) {
		if l.Leaders, err = findZones("leaders", zones.ParseList(r.Leaders), l.Names); err != nil {
			return nil, err
		}
	}
	for _, z := range l.Leaders {
		if z >= r.Machines {
			var hint message.Message
			if zones.IsMatrix(r.Network) {
				hint = message.Sprintf(", or fewer zones, selected with %v", message.SettingValue("network", "FILE:ZONE+ZONE"))
			}
			return nil, conflictf([]string{"leaders", "machines"}, "zone %s has none of the %d nodes: want at least %d nodes%v",
				l.Names[z], r.Machines, slices.Max(l.Leaders)+1, hint)
		}
	}
	clients, err := parseClientZones(r.ClientZones, l.Names)
	if err != nil {
		return nil, err
	}
	if l.Clients, err = findZones(clientZonesName, clients, l.Names); err != nil {
		return nil, err
	}
	if clients.Weights != nil {
		l.Weighted = zones.Apportion(l.Clients, clients.Weights)
	}
	if is(nearClients) && !geo.hasHomes() && !geo.FullyReplicated() {
		l.Leaders = l.NearClients(r.Shards, roundTrips(&net))
	}
	return l, nil
}

// PrimaryZones returns the best zones for the run's services, which go to the first of them; see zones.Layout.ServiceZones.
// REQUIRES: Zones returns no error.
func (geo Geography) PrimaryZones() []int {
	net, _ := netsim.Preset(geo.run.Network, 1)
	l, _ := geo.Zones()
	return l.ServiceZones(geo.run.Shards, roundTrips(&net))
}

// ReportedZones returns the names of the zones that have clients. It returns nil
// if the network has only one zone, or if the run is invalid.
func (geo Geography) ReportedZones() (list []string) {
	if l, err := geo.Zones(); err == nil && len(l.Names) > 1 {
		for _, z := range l.ClientZones(geo.run.Clients) {
			list = append(list, l.Names[z])
		}
	}
	return list
}

// hasHomes reports whether the run has home regions. Its workload is then told where they are, and its result
// distinguishes local, foreign and multi-home transactions. Every zone needs a node and a shard, which are then the defaults.
func (geo Geography) hasHomes() bool {
	return geo.run.Regions != "" || geo.run.Traffic().choosesByHome()
}

// Homes returns the home regions of the run, whose rows have the placement p. It returns nil if the run has none.
func (geo Geography) Homes(p storage.Placement) (*txnproto.Homes, error) {
	if !geo.hasHomes() {
		return nil, nil
	}
	l, err := geo.Zones()
	if err != nil {
		return nil, err
	}
	h := &txnproto.Homes{
		Regions: l.Names, ShardOf: p.ShardOf, Clients: geo.run.Clients, OpenLoop: geo.run.Rate > 0,
		OfClient: func(c txnproto.ClientID) int { return l.OfClient(int(c)) },
	}
	for _, replicas := range l.Place(geo.run.Shards, min(geo.ReplicasOfShard(), geo.run.Machines)) {
		h.OfShard = append(h.OfShard, l.OfNode(replicas[0]))
	}
	return h, nil
}

// ReportedLocalities returns the names under which the result has local, foreign and multi-home transactions, or
// nil if it does not distinguish them.
func (geo Geography) ReportedLocalities() []string {
	if !geo.hasHomes() || zoneCount(geo.run.Network) < 2 {
		return nil
	}
	return slices.Clone(zones.LocalityNames)
}

// FullyReplicated reports whether every zone has a copy of all rows.
func (geo Geography) FullyReplicated() bool {
	return (geo.run.FullReplication == copiesAsync || geo.run.FullReplication == copiesSync) && geo.run.Design().supportsCopies()
}

// LogsWithinZones reports whether the run is fully replicated, with all replicas of a log in one zone.
func (geo Geography) LogsWithinZones() bool {
	return geo.run.FullReplication == copiesAsync && geo.FullyReplicated()
}

// Copies returns the layout of a fully replicated run, and nil for any other.
func (geo Geography) Copies() (*commit.Geography, error) {
	if !geo.FullyReplicated() {
		return nil, nil
	}
	l, err := geo.Zones()
	if err != nil {
		return nil, err
	}
	g := &commit.Geography{Regions: len(l.Names), Partitions: geo.run.Shards / len(l.Names)}
	name := cmp.Or(geo.run.OrderingZone, centralZone)
	switch at := slices.Index(l.Names, name); {
	case at >= 0:
		g.Ordering = commit.Region(at)
	case name == centralZone:
		g.Ordering = commit.Region(geo.PrimaryZones()[0])
	case name != firstZone:
		return nil, conflictf([]string{"ordering-zone", "network"}, "the network has no zone %q%s: want one of %s",
			name, names.Suggestion(name, l.Names), strings.Join(l.Names, ", "))
	}
	return g, nil
}

// ReplicasOfShard returns the number of replicas of each shard, which is 1 without replication. If they are all in
// one zone, the smallest zone's nodes limit it.
func (geo Geography) ReplicasOfShard() int {
	if geo.run.Replication == "none" {
		return 1
	}
	if geo.LogsWithinZones() {
		if l, err := geo.Zones(); err == nil && len(l.Names) > 1 {
			return max(1, min(geo.run.Replicas, geo.run.Machines/len(l.Names)))
		}
	}
	return geo.run.Replicas
}
