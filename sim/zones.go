package sim

import (
	"cmp"
	"slices"
	"time"

	"interleave/internal/base/zones"
	"interleave/internal/kernel/netsim"
	"interleave/nodes"
	"interleave/reports/result"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// replicaNodes returns the nodes that hold each shard's replicas, beginning with the initial leader.
func replicaNodes(l *zones.Layout, s *spec.Run) [][]txnproto.NodeID {
	byShard := make([][]txnproto.NodeID, s.Shards)
	place := l.Place
	if s.Geography().LogsWithinZones() {
		place = l.PlaceWithinZones
	}
	for shard, replicas := range place(s.Shards, s.Geography().ReplicasOfShard()) {
		for _, n := range replicas {
			byShard[shard] = append(byShard[shard], txnproto.NodeID(n))
		}
	}
	return byShard
}

// weightedZones returns, for each client, the index of the client's zone in the list of zones that have clients. It
// returns nil unless the zones have weights.
func weightedZones(l *zones.Layout, clients int) []uint8 {
	if l.Weighted == nil {
		return nil
	}
	indexes, withClients := make([]uint8, clients), l.ClientZones(clients)
	for c := range indexes {
		// The index fits in a uint8, because a network has at most 100 zones.
		indexes[c] = uint8(slices.Index(withClients, l.OfClient(c)))
	}
	return indexes
}

// placementOf returns the zones of the replicas and of the services, without standbys.
func placementOf(cluster *nodes.Cluster) (all []result.Placement) {
	cfg := cluster.Config()
	net := cfg.Net.Config()
	for shard, replicas := range nodes.ReplicaGroups(cluster) {
		p := result.Placement{Name: txnproto.ShardID(shard).String()}
		for _, n := range replicas {
			p.Zones, p.Nodes = append(p.Zones, net.Zones[net.Sites[n]]), append(p.Nodes, n.String())
		}
		all = append(all, p)
	}
	for _, s := range cluster.Services() {
		if !slices.ContainsFunc(all, func(p result.Placement) bool { return p.Name == s.Name() }) {
			all = append(all, result.Placement{Name: s.Name(), Zones: []string{net.Zones[net.Sites[s.Site()]]}})
		}
	}
	return all
}

// pilotZones returns the values of the setting client-zones for the pilot runs.
//
// The first is the zone of the first client or, if the run places its leaders or clients explicitly or is an open loop
// without home regions, the client zone that is farthest from the leaders. The second, if clients are in several zones,
// is the client zone that is farthest from the first. By the triangle inequality, no client is then over three times as
// far from any node or service as the farther of the two.
func pilotZones(s *spec.Run) []string {
	l, err := s.Geography().Zones()
	if err != nil || len(l.Names) == 1 {
		return []string{s.ClientZones}
	}
	net, _ := s.Geography().Topology() // s.Zones has already reported any error
	farthestFrom := func(targets ...netsim.Zone) int {
		distance := func(zone int) (sum time.Duration) {
			for _, target := range targets {
				sum += net.RoundTrip(netsim.Zone(zone), target)
			}
			return sum
		}
		return slices.MaxFunc(l.ClientZones(s.Clients), func(x, y int) int { return cmp.Compare(distance(x), distance(y)) })
	}
	first, values := l.OfClient(0), []string{s.ClientZones}
	if l.Leaders != nil || l.Clients != nil || s.Rate > 0 && s.Geography().ReportedLocalities() == nil {
		var leaders []netsim.Zone
		for _, replicas := range replicaNodes(l, s) {
			leaders = append(leaders, net.Sites[replicas[0]])
		}
		first = farthestFrom(leaders...)
		values[0] = l.Names[first]
	}
	if second := farthestFrom(netsim.Zone(first)); second != first {
		values = append(values, l.Names[second])
	}
	return values
}
