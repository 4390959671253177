package sim

import (
	"cmp"
	"slices"

	"interleave/internal/kernel/fault"
	"interleave/internal/kernel/netsim"
	"interleave/nodes"
	"interleave/nodes/servicenode"
	"interleave/reports/result"
	"interleave/txnproto/commit"
)

// placeServices adds machines to the network for the commit protocol's services, such as FoundationDB's resolvers.
// Each instance of a service gets a machine. So does each spare (see commit.Spare), and each standby of a service
// that elects its leader (see commit.Elected).
func (r *run) placeServices(n *netsim.Config) []servicenode.Config {
	types, placer := r.spec.Design().Services(), r.newServicePlacer(n)
	names := commit.ServiceNames(types)
	spareSets := min(placer.members, len(placer.zones)) - 1
	var services []servicenode.Config
	for t := range types {
		for i := range types[t].Count {
			turn := 0
			if types[t].Spread {
				turn = i
			}
			services = append(services, servicenode.Config{Name: names[len(services)], Site: placer.add(turn), Type: &types[t], SpareSets: spareSets})
		}
	}
	for turn := 1; turn <= spareSets; turn++ {
		for _, s := range services[:len(names)] {
			if s.Type.Failover == commit.Spare {
				s.Site = placer.add(turn)
				services = append(services, s)
			}
		}
	}
	for i := range services {
		if services[i].Type.Failover == commit.Elected {
			services[i].Standbys = placer.addStandbys()
		}
	}
	return services
}

// servicePlacer adds the machines of services to a network.
type servicePlacer struct {
	net   *netsim.Config
	zones []int // the primary zone, followed by the other zones that have nodes; see zones.Layout.Neighbours
	// members is the number of machines of a service that elects its leader, counting the leader and its standbys.
	// It is 1 if the run has no standbys.
	members  int
	timeouts servicenode.Timeouts
}

// newServicePlacer returns a servicePlacer for the network n. A service that elects its leader gets as many machines
// as a shard has replicas, so that it tolerates as many failures as a shard. The minimum is three machines, which
// tolerate one failure. If service failover is off, or if the run's faults cannot make a standby necessary, the
// service gets a single machine.
func (r *run) newServicePlacer(n *netsim.Config) servicePlacer {
	t := r.faults.timeouts
	p := servicePlacer{
		net: n, zones: r.zones.Neighbours(r.primary), members: 1,
		timeouts: servicenode.Timeouts{Election: t.Election, Lease: t.Lease, Heartbeat: t.Heartbeat},
	}
	if r.spec.ServiceFailover && r.faults.plan.NeedsStandbys() {
		p.members = max(3, r.spec.Geography().ReplicasOfShard())
	}
	return p
}

// add adds a machine to the network, and returns its site. The machine is in the primary zone if turn is 0, in its
// first neighbour if turn is 1, and so on, in round-robin order.
func (p servicePlacer) add(turn int) netsim.Site {
	p.net.Sites = append(p.net.Sites, netsim.Zone(p.zones[turn%len(p.zones)]))
	return netsim.Site(len(p.net.Sites) - 1)
}

// addStandbys adds the standby machines of a service that elects its leader. It returns nil if the run has no
// standbys.
func (p servicePlacer) addStandbys() *servicenode.Standbys {
	if p.members == 1 {
		return nil
	}
	s := &servicenode.Standbys{Timeouts: p.timeouts}
	for turn := 1; turn < p.members; turn++ {
		s.Sites = append(s.Sites, p.add(turn))
	}
	return s
}

// groupsOf returns the election group of each service that elects its leader.
func groupsOf(services []servicenode.Machine) (groups []servicenode.Group) {
	for _, s := range services {
		if g, ok := s.Group(); ok {
			groups = append(groups, g)
		}
	}
	return groups
}

// namesBySite returns the names of the services' machines, ordered by network site.
func namesBySite(services []servicenode.Machine) (names []string) {
	bySite := func(a, b servicenode.Machine) int { return cmp.Compare(a.Site(), b.Site()) }
	for _, s := range slices.SortedFunc(slices.Values(services), bySite) {
		names = append(names, s.Name())
	}
	return names
}

// addServices adds the statistics of the services' CPUs to res. It also adds the statistics of each service's disk
// that was used.
func addServices(res *result.Resources, cluster *nodes.Cluster) {
	for i, s := range cluster.Services() {
		cpu, disk, work := s.CPU().Stats(), s.Disk().Stats(), nodes.ServiceWork(cluster, i)
		name, kind := s.Name()+" cpu", result.StationCPU
		if s.Name() == fault.Oracle {
			name, kind = result.OracleStation, result.StationOracle
		}
		addServiceStation(res, result.Station{
			Name: name, Kind: kind, Utilisation: cpu.Utilization(), QueueMean: cpu.MeanQueue(), QueueMax: cpu.MaxQueue, Use: cpuUse(&work, cpu),
		})
		if res.Fsyncs += disk.Syncs; disk.Syncs > 0 {
			addServiceStation(res, result.Station{
				Name: s.Name() + " disk", Kind: result.StationLogDisk, Utilisation: disk.Utilization(), QueueMean: disk.MeanQueue(), QueueMax: disk.MaxQueue,
			})
		}
	}
}

// addServiceStation adds a service's station to res. The stations of a service and of its standbys have the same
// name, and are merged by summing their loads, because only one of the machines is active at a time.
func addServiceStation(res *result.Resources, s result.Station) {
	s.Service = true
	i := slices.IndexFunc(res.Stations, func(first result.Station) bool { return first.Name == s.Name })
	if i < 0 {
		res.Stations = append(res.Stations, s)
		return
	}
	sum := &res.Stations[i]
	if s.Utilisation > sum.Utilisation {
		sum.Use = s.Use
	}
	sum.Utilisation, sum.QueueMean, sum.QueueMax = min(sum.Utilisation+s.Utilisation, 1), sum.QueueMean+s.QueueMean, max(sum.QueueMax, s.QueueMax)
}
