package sim

import (
	"interleave/internal/fault"
	"interleave/internal/servicenode"
	"interleave/reports"
	"interleave/sim/netsim"
	"interleave/txnproto/commit"
)

// placeServices adds the machines of the commit protocol's services to the network. Those that spread
// start at the primary zone, and go on through the zones that have nodes.
func (r *run) placeServices(n *netsim.Config) []servicenode.Config {
	types := r.spec.Services()
	names := commit.ServiceNames(types)
	var services []servicenode.Config
	for t := range types {
		for i := range types[t].Count {
			zone := r.zones.Primary()
			if types[t].Spread {
				zone = (zone + i) % min(len(r.zones.Names), r.spec.Machines)
			}
			services = append(services, servicenode.Config{Name: names[len(services)], Site: netsim.Site(len(n.Sites)), Type: &types[t]})
			n.Sites = append(n.Sites, netsim.Zone(zone))
		}
	}
	return services
}

// addServices adds the services' CPUs to res, and the disks that were used.
func addServices(res *reports.Resources, services []servicenode.Machine) {
	for _, s := range services {
		cpu, disk := s.CPU().Stats(), s.Disk().Stats()
		name := s.Name() + " cpu"
		if s.Name() == fault.Oracle {
			name = reports.OracleStation
		}
		res.Stations = append(res.Stations, reports.Station{
			Name: name, Utilisation: cpu.Utilization(), QueueMean: cpu.MeanQueue(), QueueMax: cpu.MaxQueue, Service: true,
		})
		if res.Fsyncs += disk.Syncs; disk.Syncs > 0 {
			res.Stations = append(res.Stations, reports.Station{
				Name: s.Name() + " disk", Utilisation: disk.Utilization(), QueueMean: disk.MeanQueue(), QueueMax: disk.MaxQueue, Service: true,
			})
		}
	}
}
