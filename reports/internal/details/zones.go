package details

import (
	"strings"

	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/stats"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// placementLines lists the zones in which the leaders, followers and services were placed at the start.
func (t runTables) placementLines() (text string) {
	for _, line := range t.Placements() {
		text += t.Wrap(line)
	}
	if text == "" {
		return ""
	}
	return "Placement at the start\n" + text
}

// clientZones shows the latency that the clients of each zone see.
func (t runTables) clientZones() string {
	g := t.Table("zone", "committed", "abort rate", "mean latency", "p50 latency", "p99 latency")
	g.Names++
	for _, r := range t.Results {
		for _, k := range r.ZoneClasses() {
			g.Add(append(t.Label(r), strings.TrimPrefix(k.Name, metric.ZonePrefix), units.Count(k.Committed), units.Percent(k.AbortRatio),
				prose.OrDash(k.Committed, units.Time(k.Latency.MeanNS)), prose.OrDash(k.Committed, units.Time(k.Latency.P50NS)),
				prose.OrDash(k.Committed, units.Time(k.Latency.P99NS)))...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return t.Titled("By client zone", g)
}

// localities compares the local, foreign and multi-home requests. It omits a locality that no request had.
func (t runTables) localities() string {
	g := t.Table("locality", "share", "txn/s", "abort rate", "mean", "p50", "p90", "p99")
	g.Names++
	for _, r := range t.Results {
		for _, k := range r.LocalityClasses() {
			if k.Requests() == 0 {
				continue
			}
			throughput, _ := r.Measure(k.Name, result.ThroughputMetric.Name)
			row := append(t.Label(r), k.Name, units.Percent(stats.Ratio(k.Committed, r.Committed)), units.Rate(throughput), units.Percent(k.AbortRatio))
			for _, ns := range []int64{k.Latency.MeanNS, k.Latency.P50NS, k.Latency.P90NS, k.Latency.P99NS} {
				row = append(row, prose.OrDash(k.Committed, units.Time(ns)))
			}
			g.Add(row...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return t.Titled("Commits and latency by locality", g)
}

// zoneTraffic shows the bytes sent between zones per commit, and the busiest link.
func (t runTables) zoneTraffic() string {
	g := t.Table("bytes per commit", "share of all bytes", "busiest link")
	g.Prose = 1
	for _, r := range t.Results {
		if r.Zones == nil {
			continue
		}
		var busiest result.ZoneTraffic
		link := "–"
		for _, traffic := range r.Zones.Traffic {
			if traffic.Bytes > busiest.Bytes {
				busiest, link = traffic, traffic.From+" to "+traffic.To+" ("+units.Share(stats.Ratio(traffic.Bytes, r.Zones.CrossZoneBytes))+")"
			}
		}
		g.Add(append(t.Label(r), prose.OrDash(r.Committed, units.Count(uint64(r.Zones.CrossZoneBytesPerCommit+0.5))),
			units.Share(stats.Ratio(r.Zones.CrossZoneBytes, r.Resources.MessageBytes)), link)...)
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return t.Titled("Traffic between zones, including aborted attempts and background traffic", g)
}
