package spec

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/names"
	"interleave/internal/base/zones"
	"interleave/sim/netsim"
)

// byNode is the value of the setting leaders that places leaders by node number and ignores zones. A
// zone with the same name takes precedence.
const byNode = "by-node"

func leadersField() Field {
	return zoneList(Field{
		Name: "leaders", Default: zones.Any,
		Help: "zones of the shards' leaders, joined by +; leaders return there after a fault (any: spread over the zones, with no return; by-node: spread by node number alone)",
	}, func(r *Run) *string { return &r.Leaders })
}

func clientZonesField() Field {
	return zoneList(Field{
		Name: "client-zones", Default: zones.All,
		Help: "zones of the clients, joined by +; each gets an equal share",
	}, func(r *Run) *string { return &r.ClientZones })
}

// zoneList completes a field whose value has the form ZONE+ZONE. Its default is a keyword, not a zone.
func zoneList(f Field, p func(*Run) *string) Field {
	f = textField(f, p)
	f.Group, f.Want, f.omitDefault, f.commaFree = groupCluster, "zone names joined by +, or "+f.Default, true, true
	f.alternatives = otherZones
	f.set = func(r *Run, s string) error {
		var list []string
		for part := range strings.SplitSeq(s, "+") {
			switch name := zones.Name(part); {
			case name == "", (name == zones.Any || name == zones.All) && (name != f.Default || part != s):
				return f.invalid(s)
			case slices.Contains(list, name):
				return fmt.Errorf("%s: zone %s is repeated: want each zone once", f.Name, name)
			default:
				list = append(list, name)
			}
		}
		*p(r) = strings.Join(list, "+")
		return nil
	}
	return f
}

// Zones returns the zones of the run's nodes, leaders and clients.
func (r *Run) Zones() (*zones.Layout, error) {
	net, err := netsim.Preset(r.Network, 1)
	if err != nil {
		return nil, err
	}
	l := &zones.Layout{Names: net.Zones, Nodes: r.Machines}
	if l.IgnoreZones = r.Leaders == byNode && !slices.Contains(l.Names, byNode); !l.IgnoreZones {
		if l.Leaders, err = findZones("leaders", r.Leaders, l.Names); err != nil {
			return nil, err
		}
	}
	for _, z := range l.Leaders {
		if z >= r.Machines {
			return nil, conflictf([]string{"leaders", "machines"}, "leaders: zone %s has no node with machines %d: want at least %d machines",
				l.Names[z], r.Machines, slices.Max(l.Leaders)+1)
		}
	}
	if l.Clients, err = findZones("client-zones", r.ClientZones, l.Names); err != nil {
		return nil, err
	}
	return l, nil
}

// ReportedZones returns the names of the zones to which the clients are assigned round-robin. It
// returns nil if the network has only one zone, or if the run is invalid.
func (r *Run) ReportedZones() (list []string) {
	if l, err := r.Zones(); err == nil && len(l.Names) > 1 {
		for _, z := range l.ClientZones(r.Clients) {
			list = append(list, l.Names[z])
		}
	}
	return list
}

func namesZones(list string) bool { return list != "" && list != zones.Any && list != zones.All }

// findZones returns the indexes in known of the zones that a setting lists, or nil for its default.
func findZones(setting, list string, known []string) (indexes []int, err error) {
	if !namesZones(list) {
		return nil, nil
	}
	for name := range strings.SplitSeq(list, "+") {
		z := slices.Index(known, name)
		if z < 0 {
			return nil, conflictf([]string{setting, "network"}, "%s: the network has no zone %q%s: want one of %s, or another --network",
				setting, name, names.Suggestion(name, known), strings.Join(known, ", "))
		}
		indexes = append(indexes, z)
	}
	return indexes, nil
}
