package fault

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/names"
)

// Oracle is the service that issues timestamps. It is not part of all, so that plans from before it could
// fail keep their meaning.
const Oracle = "oracle"

// MayReachOracle reports whether a target is a service or a zone. No other includes the oracle.
func (p Plan) MayReachOracle() bool { return slices.ContainsFunc(p, Fault.hasNamedTarget) }

// NeedsStandbys reports whether a fault acts on a service by its name or its zone. No other can
// single out the machine that runs it.
func (p Plan) NeedsStandbys() bool { return slices.ContainsFunc(p, Fault.reachesServices) }

func (f Fault) hasNamedTarget() bool {
	return slices.ContainsFunc(slices.Concat(f.A, f.B), func(t Target) bool { return t.Role.named() })
}

func (f Fault) reachesServices() bool {
	return f.hasNamedTarget() && f.Kind != Kill && f.Kind != ClockJump && f.Kind != ClientDeath
}

// MachineName returns the name of a service's i-th machine. The standbys count from 1.
func MachineName(service string, i int) string {
	if i == 0 {
		return service
	}
	return fmt.Sprintf("%s standby %d", service, i)
}

// selects reports whether a target of RoleService includes the instance with the given name.
func (t Target) selects(instance string) bool {
	return t.Name == instance || t.Name == strings.TrimRight(instance, "0123456789")
}

// serviceMisfit is Fault.misfit for a service.
func (s Shape) serviceMisfit(t Target, k *Kind) (reason message.Message) {
	switch {
	case len(s.Services) == 0:
		return message.Sprintf("protocol %s has no services: want a node, a protocol with services, or %v", s.Protocol, message.SettingValue("timestamps", "oracle"))
	case !slices.ContainsFunc(s.Services, t.selects):
		return message.Sprintf("protocol %s has no service %q%s: want one of %s", s.Protocol, t.Name, names.Suggestion(t.Name, s.Services), strings.Join(s.Services, ", "))
	case k == ClockJump:
		return message.Text("services have no clocks: want a node")
	case k == Kill:
		return message.Text("the connection resets of services are not modelled: want a node, or the kind crash")
	}
	return nil
}

func (in *Injector) firstService() int { return in.cfg.Shape.Nodes + in.cfg.ClientSites }
func (in *Injector) siteCount() int    { return in.firstService() + len(in.cfg.Shape.Services) }

func (in *Injector) isOracle(site int) bool {
	return site >= in.firstService() && in.cfg.Shape.Services[site-in.firstService()] == Oracle
}

// service is the machines of one name.
type service struct {
	name    string
	sites   []int // the first machine, and then the standbys
	elected bool
	leader  int // the site that the name stands for as a target: the first, unless the service is elected
}

func (in *Injector) services() (all []service) {
	for i, name := range in.cfg.Shape.Services {
		site := in.firstService() + i
		if known := slices.IndexFunc(all, func(s service) bool { return s.name == name }); known >= 0 {
			all[known].sites = append(all[known].sites, site)
			continue
		}
		s := service{name: name, sites: []int{site}}
		if s.leader, s.elected = in.cfg.Cluster.ServiceLeader(name); !s.elected {
			s.leader = site
		}
		all = append(all, s)
	}
	return all
}

// addElectedOracle adds the oracle to the far side of a fault of a zone or a service. Its members would
// otherwise stay connected across a partition.
func (in *Injector) addElectedOracle(set []bool) {
	if _, elected := in.cfg.Cluster.ServiceLeader(Oracle); elected {
		for site := range set {
			set[site] = set[site] || in.isOracle(site)
		}
	}
}

// describeServices writes the services' machines in a set of sites, each after a plus sign.
func (in *Injector) describeServices(set []bool) (text string) {
	for _, s := range in.services() {
		for i, site := range s.sites {
			if set[site] {
				text += "+" + Target{Role: RoleService, Name: MachineName(s.name, i)}.String()
			}
		}
	}
	return text
}

// servicesIn returns the services' sites in a set.
func (in *Injector) servicesIn(set []bool) (sites []int) {
	for site := in.firstService(); site < len(set); site++ {
		if set[site] {
			sites = append(sites, site)
		}
	}
	return sites
}

// missingService describes a service that is down or cut off. Whether a protocol can do without one is
// not known here. An elected service needs what a shard does: a connected majority, and links from each
// member that can lead.
func (in *Injector) missingService(leaders []possibleLeader) string {
	clients := in.clientSites()
	peers := slices.Clone(clients)
	for _, l := range leaders {
		peers = append(peers, l.node)
	}
	for node := range in.cfg.Shape.Nodes {
		// A node that executes requests calls the services in its clients' place.
		reachable := func(site int) bool { return in.connected(node, site) }
		if in.cfg.Shape.LogicAtNodes && !in.isDown(node) && slices.ContainsFunc(clients, reachable) {
			peers = append(peers, node)
		}
	}
	for _, s := range in.services() {
		needed := s.sites
		if s.elected {
			if needed = in.possibleLeaders(s.sites); needed == nil {
				return "service " + s.name + " has no connected majority"
			}
		}
		for _, site := range needed {
			switch {
			case in.isDown(site):
				return "service " + s.name + " is down"
			case slices.ContainsFunc(peers, func(peer int) bool { return !in.connected(site, peer) }):
				return "a link of service " + s.name + " is cut"
			}
		}
		peers = append(peers, needed...)
	}
	return ""
}

// isDown reports whether a node or a service is stopped or paused.
func (in *Injector) isDown(site int) bool {
	return in.stops[site] > 0 || in.cfg.Conditions.Paused(site)
}
