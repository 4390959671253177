package runtext

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/layout"
	"interleave/reports/result"
)

// placementText lists the zones of the leaders, the followers and the services.
func placementText(r *result.Result) string {
	var leaders, followers, services []string
	for _, p := range r.Zones.Placement {
		if p.Nodes == nil {
			services = append(services, p.Zones...)
		} else if len(p.Zones) > 0 {
			leaders, followers = append(leaders, p.Zones[0]), append(followers, p.Zones[1:]...)
		}
	}
	if r.Unlogged() {
		return "replicas in " + countedZones(append(leaders, followers...))
	}
	return "leaders in " + countedZones(leaders) + placedIn("followers", followers) + placedIn("services", services)
}

func placedIn(what string, zones []string) string {
	if len(zones) == 0 {
		return ""
	}
	return "; " + what + " in " + countedZones(zones)
}

// countedZones returns a list such as "dallas ×2, tokyo".
func countedZones(zones []string) string {
	counts := map[string]int{}
	list := slices.DeleteFunc(zones, func(zone string) bool { counts[zone]++; return counts[zone] > 1 })
	for i, zone := range list {
		if counts[zone] > 1 {
			list[i] += layout.NoBreak + "×" + strconv.Itoa(counts[zone])
		}
	}
	return strings.Join(list, ", ")
}

// Placements describes each distinct placement, and the runs that have it.
func (w *Writer) Placements() (lines []string) {
	var texts []string
	runs := map[string][]*result.Result{}
	for _, r := range w.Results {
		if r.Zones == nil || r.Zones.Placement == nil {
			continue
		}
		text := placementText(r)
		if runs[text] == nil {
			texts = append(texts, text)
		}
		runs[text] = append(runs[text], r)
	}
	for _, text := range texts {
		lines = append(lines, cmp.Or(strings.TrimSpace(w.Among(runs[text], w.Results)), "in all runs")+": "+text)
	}
	return lines
}
