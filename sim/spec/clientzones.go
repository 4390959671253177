package spec

import (
	"fmt"
	"slices"

	"interleave/internal/base/zones"
	"interleave/internal/kernel/netsim"
)

// In client-zones, dc:2 can be the zone dc-2, or the zone dc with a weight of 2. Only the network can tell, so the
// spec keeps the text, and the sweep resolves it for each run. A list is a list of plain names if it can be read
// so.
const clientZonesName = "client-zones"

var clientZonesSyntax = fmt.Sprintf("zone names joined by +, each with an optional integer weight from 1 to %d as in east:3+west:1, or %s", zones.MaxWeight, zones.All)

func clientZonesField() Field {
	return zoneList(Field{
		Name: clientZonesName, Want: clientZonesSyntax,
		Help: "zones of the clients, joined by +; they get equal shares, or shares in proportion to weights, as in dallas:3+london:1",
	}, zones.NormalizeWeighted, func(r *Run) *string { return &r.ClientZones })
}

// parseClientZones reads the value of client-zones in a Run, where a number is a weight if it can be one. The list
// is empty for the default.
func parseClientZones(value string, known []string) (zones.List, error) {
	if !namesZones(value) {
		return zones.List{}, nil
	}
	list, ok := zones.ParseWeighted(value, known)
	if !ok || slices.ContainsFunc(list.Names, func(name string) bool { return !namesZones(name) }) {
		return list, (&Field{Name: clientZonesName, Want: clientZonesSyntax}).invalid(value)
	}
	return list, checkRepeatedZone(clientZonesName, list)
}

// resolveClientZones replaces the run's client-zones by the reading that applies on its network. It returns a note
// if there is a second reading. An invalid value stays, for the validator to report.
func resolveClientZones(r *Run) (note string) {
	if !namesZones(r.ClientZones) {
		return ""
	}
	net, err := netsim.Preset(r.Network, 1)
	if err != nil {
		return ""
	}
	text := r.ClientZones
	plain := zones.ParseList(text)
	weighted, err := parseClientZones(text, net.Zones)
	canWeigh := err == nil && weighted.Within(net.Zones)
	switch {
	case plain.Within(net.Zones):
		r.ClientZones = plain.String()
		if weights, isAmbiguous := unambiguousWeights(text, r.Network); isAmbiguous {
			return fmt.Sprintf("%s: %s is read as the names %s; for weights, write %s", clientZonesName, text, plain, weights)
		}
	case canWeigh:
		r.ClientZones = weighted.String()
		for i, name := range plain.Names {
			if name != weighted.Names[i] && slices.Contains(net.Zones, name) {
				return fmt.Sprintf("%s: in %s, the number after %s is read as a weight; for the zone, write %s", clientZonesName, text, weighted.Names[i], name)
			}
		}
	}
	return ""
}

// unambiguousWeights reports whether text can be read both as names and as weights on a network. If so, it returns the same
// proportions in a form that can only be weights.
func unambiguousWeights(text, network string) (weights string, isAmbiguous bool) {
	net, err := netsim.Preset(network, 1)
	if err != nil {
		return "", false
	}
	list, err := parseClientZones(text, net.Zones)
	if err != nil || list.Weights == nil || !list.Within(net.Zones) || !zones.ParseList(text).Within(net.Zones) {
		return "", false
	}
	return withoutZoneNames(list, net.Zones).String(), true
}

// withoutZoneNames scales the weights of a list until it can no longer be read as a list of known names.
func withoutZoneNames(list zones.List, known []string) zones.List {
	scaled := zones.List{Names: list.Names, Weights: slices.Clone(list.Weights)}
	for zones.ParseList(scaled.String()).Within(known) {
		for i, weight := range list.Weights {
			scaled.Weights[i] += weight
		}
	}
	return scaled
}
