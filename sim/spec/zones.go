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

func roundTrips(net *netsim.Config) func(a, b int) time.Duration {
	return func(a, b int) time.Duration { return net.RoundTrip(netsim.Zone(a), netsim.Zone(b)) }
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
