package reports

import (
	"strings"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/stats"
	"interleave/internal/base/units"
)

// placementLines shows placements as text.
func (c runTables) placementLines() (text string) {
	for _, line := range c.placements() {
		text += c.wrap(line)
	}
	if text == "" {
		return ""
	}
	return "Placement at the start\n" + text
}

// clientZones shows the latency that the clients of each zone see.
func (c runTables) clientZones() string {
	g := c.grid("zone", "committed", "abort rate", "mean latency", "p50 latency", "p99 latency")
	g.Names++
	for _, r := range c.results {
		for _, k := range r.zoneClasses() {
			g.Add(append(c.label(r), strings.TrimPrefix(k.Name, metric.ZonePrefix), units.Count(k.Committed), units.Percent(k.AbortRatio),
				ofCommits(k.Committed, units.Time(k.Latency.MeanNS)), ofCommits(k.Committed, units.Time(k.Latency.P50NS)),
				ofCommits(k.Committed, units.Time(k.Latency.P99NS)))...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return c.titled("By client zone", g)
}

// zoneTraffic shows what a commit sends between zones.
func (c runTables) zoneTraffic() string {
	g := c.grid("bytes per commit", "share of all bytes", "busiest link")
	g.Prose = 1
	for _, r := range c.results {
		if r.Zones == nil {
			continue
		}
		var busiest ZoneTraffic
		link := "–"
		for _, t := range r.Zones.Traffic {
			if t.Bytes > busiest.Bytes {
				busiest, link = t, t.From+" to "+t.To+" ("+units.Share(stats.Ratio(t.Bytes, r.Zones.CrossZoneBytes))+")"
			}
		}
		g.Add(append(c.label(r), ofCommits(r.Committed, units.Count(uint64(r.Zones.CrossZoneBytesPerCommit+0.5))),
			units.Share(stats.Ratio(r.Zones.CrossZoneBytes, r.Resources.MessageBytes)), link)...)
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return c.titled("Traffic between zones, including aborted attempts and background traffic", g)
}
