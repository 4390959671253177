package spec

import (
	"slices"
	"strings"
	"time"

	"interleave/internal/base/message"
	"interleave/internal/base/names"
	"interleave/internal/base/settingtable"
	"interleave/internal/base/zones"
	"interleave/internal/kernel/netsim"
)

// These values of the setting leaders name no zone, unless the network has one of that name.
const (
	byNode      = "by-node"      // places leaders by node number, and ignores zones
	nearClients = "near-clients" // the default if client-zones names zones; see zones.Layout.NearClients
)

func leadersField() Field {
	return zoneList(Field{
		Name: "leaders", Want: "zone names joined by +, or " + zones.Any,
		Help: "zones of the shards' leaders, joined by +; leaders return there after a fault (any: spread over the zones, with no return; near-clients: in the zones of the clients or the nearest, the default if client zones are given; by-node: spread by node number alone)",
	}, func(s string) string { return zones.ParseList(s).String() }, func(r *Run) *string { return &r.Leaders })
}

const (
	followersName    = "followers"
	followersNearest = "nearest"
	followersNext    = "next"
)

func followersField() Field {
	return choiceField(Field{
		Name: followersName, Group: groupCluster, alternatives: usualValues,
		Choices: oneOf(followersNearest, followersNext),
		Help:    "zones of a leader's followers, and of a service's standbys and logs: nearest (by round trip) or next (in the network's order; the default up to version 0.5)",
	}, func(r *Run) *string { return &r.Followers })
}

// zoneList completes a field whose value is a zones.List. Its default is a keyword, not a zone. normalize returns
// the text to store.
func zoneList(f Field, normalize func(string) string, p func(*Run) *string) Field {
	f = textField(f, p)
	f.Group, f.commaFree = groupCluster, true
	f.alternatives = otherZones
	f.set = func(r *Run, s string) error {
		list := zones.ParseList(s)
		if slices.ContainsFunc(list.Names, func(name string) bool { return !namesZones(name) }) && list.String() != settingtable.Default(f.Name) {
			return f.invalid(s)
		}
		if err := checkRepeatedZone(f.Name, list); err != nil {
			return err
		}
		*p(r) = normalize(s)
		return nil
	}
	return f
}

func checkRepeatedZone(setting string, list zones.List) error {
	if name := list.Repeated(); name != "" {
		return message.ErrorIn(setting, "zone %s is repeated: want each zone once", name)
	}
	return nil
}

// Zones returns the zones of the run's nodes, leaders and clients.
func (r *Run) Zones() (*zones.Layout, error) {
	net, err := netsim.Preset(r.Network, 1)
	if err != nil {
		return nil, err
	}
	l := &zones.Layout{Names: net.Zones, Nodes: r.Machines}
	if r.Followers != followersNext && r.Leaders != byNode {
		l.RoundTrip = roundTrips(&net)
	}
	is := func(keyword string) bool { return r.Leaders == keyword && !slices.Contains(l.Names, keyword) }
	if l.IgnoreZones = is(byNode); !l.IgnoreZones && !is(nearClients) && namesZones(r.Leaders) {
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
	if is(nearClients) && !r.needsShardPerZone() && !r.FullyReplicated() {
		l.Leaders = l.NearClients(r.Shards, roundTrips(&net))
	}
	return l, nil
}

func roundTrips(net *netsim.Config) func(a, b int) time.Duration {
	return func(a, b int) time.Duration { return net.RoundTrip(netsim.Zone(a), netsim.Zone(b)) }
}

// PrimaryZones returns the best zones for the run's services, which go to the first of them; see zones.Layout.ServiceZones.
// REQUIRES: Zones returns no error.
func (r *Run) PrimaryZones() []int {
	net, _ := netsim.Preset(r.Network, 1)
	l, _ := r.Zones()
	return l.ServiceZones(r.Shards, roundTrips(&net))
}

// ReportedZones returns the names of the zones that have clients. It returns nil
// if the network has only one zone, or if the run is invalid.
func (r *Run) ReportedZones() (list []string) {
	if l, err := r.Zones(); err == nil && len(l.Names) > 1 {
		for _, z := range l.ClientZones(r.Clients) {
			list = append(list, l.Names[z])
		}
	}
	return list
}

func namesZones(list string) bool { return list != "" && list != zones.Any && list != zones.All }

// findZones returns the indexes in known of the zones that a setting lists.
func findZones(setting string, list zones.List, known []string) (indexes []int, err error) {
	for _, name := range list.Names {
		z := slices.Index(known, name)
		if z < 0 {
			return nil, conflictf([]string{setting, "network"}, "the network has no zone %q%s: want one of %s, or another %v",
				name, names.Suggestion(name, known), strings.Join(known, ", "), message.Setting("network"))
		}
		indexes = append(indexes, z)
	}
	return indexes, nil
}
