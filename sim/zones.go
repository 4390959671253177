package sim

import (
	"slices"
	"time"

	"interleave/internal/base/zones"
	"interleave/nodes"
	"interleave/reports/result"
	"interleave/sim/netsim"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// replicaNodes returns the nodes that hold each shard's replicas, beginning with the initial leader.
func replicaNodes(l *zones.Layout, s *spec.Run) [][]txnproto.NodeID {
	byShard := make([][]txnproto.NodeID, s.Shards)
	place := l.Place
	if s.LogsWithinZones() {
		place = l.PlaceWithinZones
	}
	for shard, replicas := range place(s.Shards, s.CopiesOfShard()) {
		for _, n := range replicas {
			byShard[shard] = append(byShard[shard], txnproto.NodeID(n))
		}
	}
	return byShard
}

// weightedZones maps each client to the index of its zone among the zones that have clients. It returns
// nil unless the zones have weights.
func weightedZones(l *zones.Layout, clients int) []uint8 {
	if l.Weighted == nil {
		return nil
	}
	indexes, withClients := make([]uint8, clients), l.ClientZones(clients)
	for c := range indexes {
		indexes[c] = uint8(slices.Index(withClients, l.OfClient(c))) // a matrix has at most 100 zones
	}
	return indexes
}

// zonesWithoutClients returns the names of the zones that should have clients but have none. A zone should
// have clients if client-zones lists it. Without that setting, an open loop should have clients in every
// zone, so that its arrivals are divided equally.
func zonesWithoutClients(l *zones.Layout, s *spec.Run) (names []string) {
	if l.Clients == nil && s.Rate == 0 {
		return nil
	}
	withClients := l.ClientZones(s.Clients)
	for _, z := range l.ClientZones(l.Cycle()) {
		if !slices.Contains(withClients, z) {
			names = append(names, l.Names[z])
		}
	}
	return names
}

// placementOf returns the zones of the replicas and of the services, without standbys.
func placementOf(cluster *nodes.Cluster) (all []result.Placement) {
	cfg := cluster.Config()
	net := cfg.Net.Config()
	for shard, replicas := range cfg.ReplicaNodes {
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

// pilotZone returns the value of client-zones for the pilot run. Usually that is the run's own value. It
// is the client zone farthest from the leaders if the run places its leaders or clients explicitly, or is
// an open loop without home regions. A client next to the leaders can be a hundred times as fast as the
// others, so a starvation threshold derived from it would count them all as starved.
func pilotZone(s *spec.Run) string {
	l, err := s.Zones()
	if err != nil || len(l.Names) == 1 || l.Leaders == nil && l.Clients == nil && (s.Rate == 0 || s.ReportedLocalities() != nil) {
		return s.ClientZones
	}
	net, _ := s.Topology() // s.Zones has already reported any error
	replicas := replicaNodes(l, s)
	farthest, longest := 0, time.Duration(-1)
	for _, z := range l.ClientZones(s.Clients) {
		var sum time.Duration
		for shard := range s.Shards {
			sum += net.RoundTrip(netsim.Zone(z), net.Sites[replicas[shard][0]])
		}
		if sum > longest {
			farthest, longest = z, sum
		}
	}
	return l.Names[farthest]
}
