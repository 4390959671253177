package fault

import (
	"slices"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/names"
)

// zoneMisfit is Fault.misfit for a zone, which must exist and have something to act on.
func (s Shape) zoneMisfit(t Target, scope Scope) (setting string, reason message.Message) {
	if s.Zones == nil {
		return "network", message.Text("the network has no zones")
	}
	known := s.Zones.Names
	switch z := slices.Index(known, t.Name); {
	case z < 0:
		return "network", message.Sprintf("the network has no zone %q%s: want one of %s", t.Name, names.Suggestion(t.Name, known), strings.Join(known, ", "))
	case scope == ScopeClients && !slices.Contains(s.Zones.ClientZones(s.Clients), z):
		return "client-zones", message.Sprintf("zone %s has no clients: want another zone, or clients there", t.Name)
	case scope != ScopeClients && z >= s.Nodes && (scope == ScopeNodes || !s.isClientZone(z)):
		return "machines", message.Sprintf("zone %s has no node: want at least %d nodes", t.Name, z+1)
	}
	return "", nil
}

// isClientZone reports whether clients are dealt to a zone.
func (s Shape) isClientZone(zone int) bool {
	return s.Zones == nil || s.Zones.Clients == nil || slices.Contains(s.Zones.Clients, zone)
}

// clientSites returns the sites of the zones that have clients.
func (in *Injector) clientSites() (sites []int) {
	for zone := range in.cfg.ClientSites {
		if in.cfg.Shape.isClientZone(zone) {
			sites = append(sites, in.cfg.Shape.Nodes+zone)
		}
	}
	return sites
}

// zoneOf returns the name of a site's zone.
func (in *Injector) zoneOf(site int) string { return in.cfg.Shape.Zones.Names[in.cfg.SiteZones[site]] }

// describeClients writes the clients in a set of sites by zone, each after a plus sign.
func (in *Injector) describeClients(set []bool) (text string) {
	for _, site := range in.clientSites() {
		if set[site] {
			text += "+" + in.zoneOf(site) + " clients"
		}
	}
	return text
}
