package diagnosis

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/zones"
	"interleave/reports/finding"
	"interleave/reports/result/note"
)

// placementNotes returns a note for each part of the run whose zones follow from the order in which the network
// lists its zones. Each note names the setting that places the part explicitly.
func (r *run) placementNotes() (notes []note.Note) {
	l, s := &r.Placement.Zones, &r.Settings
	if len(l.Names) == 1 {
		return nil
	}
	add := func(part, setting string, names []string) {
		notes = append(notes, finding.Note(finding.PlacedByOrder, note.Args{Subject: part, Setting: setting, Detail: zoneList(names)}))
	}
	if l.Nodes < len(l.Names) {
		add("nodes", "nodes", l.Names[:l.Nodes])
	}
	if l.Leaders == nil {
		switch names, only := zonesWithMoreLeaders(l, s.Shards); {
		case names != nil && r.result.Unlogged(): // The others are placed around them.
			add("first replicas", "leaders", names)
		case only:
			add("leaders", "leaders", names)
		case names != nil:
			add("extra leaders", "leaders", names)
		}
	}
	if l.Clients == nil && s.Clients < len(l.Names) {
		add("clients", "client-zones", l.Names[:s.Clients])
	}
	if p := &r.Placement; len(p.ServiceZones) > 1 {
		switch first := []string{l.Names[p.ServiceZones[0]]}; {
		case p.DefaultOrderingZone:
			add("global ordering", "ordering-zone", first)
		case s.FullyReplicated: // leaders cannot be set
		case p.HasServices:
			add("services", "leaders", first)
		case p.HasOracle:
			add("oracle", "leaders", first)
		}
	}
	return notes
}

// zonesWithMoreLeaders returns the zones that have more leaders than some other zone with a node. only reports
// whether the other zones have no leader at all.
func zonesWithMoreLeaders(l *zones.Layout, shards int) (names []string, only bool) {
	leaders := make([]int, l.ZonesWithNodes())
	for _, replicas := range l.Place(shards, 1) {
		leaders[l.OfNode(replicas[0])]++
	}
	fewest := slices.Min(leaders)
	for z, n := range leaders {
		if n > fewest {
			names = append(names, l.Names[z])
		}
	}
	return names, fewest == 0
}

// zoneList joins the names of zones, and abridges a long list.
func zoneList(names []string) string {
	const shown = 4
	if len(names) <= shown+1 {
		return strings.Join(names, ", ")
	}
	return strings.Join(names[:shown], ", ") + " and " + strconv.Itoa(len(names)-shown) + " more"
}
