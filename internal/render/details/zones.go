package details

import (
	"strings"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/stats"
	"interleave/internal/base/units"
	"interleave/internal/render/prose"
	"interleave/reports/result"
)

// placementLines shows placements as text.
func (c runTables) placementLines() (text string) {
	for _, line := range c.Placements() {
		text += c.Wrap(line)
	}
	if text == "" {
		return ""
	}
	return "Placement at the start\n" + text
}

// clientZones shows the latency that the clients of each zone see.
func (c runTables) clientZones() string {
	g := c.Table("zone", "committed", "abort rate", "mean latency", "p50 latency", "p99 latency")
	g.Names++
	for _, r := range c.Results {
		for _, k := range r.ZoneClasses() {
			g.Add(append(c.Label(r), strings.TrimPrefix(k.Name, metric.ZonePrefix), units.Count(k.Committed), units.Percent(k.AbortRatio),
				prose.OrDash(k.Committed, units.Time(k.Latency.MeanNS)), prose.OrDash(k.Committed, units.Time(k.Latency.P50NS)),
				prose.OrDash(k.Committed, units.Time(k.Latency.P99NS)))...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return c.Titled("By client zone", g)
}

// zoneTraffic shows what a commit sends between zones.
func (c runTables) zoneTraffic() string {
	g := c.Table("bytes per commit", "share of all bytes", "busiest link")
	g.Prose = 1
	for _, r := range c.Results {
		if r.Zones == nil {
			continue
		}
		var busiest result.ZoneTraffic
		link := "–"
		for _, t := range r.Zones.Traffic {
			if t.Bytes > busiest.Bytes {
				busiest, link = t, t.From+" to "+t.To+" ("+units.Share(stats.Ratio(t.Bytes, r.Zones.CrossZoneBytes))+")"
			}
		}
		g.Add(append(c.Label(r), prose.OrDash(r.Committed, units.Count(uint64(r.Zones.CrossZoneBytesPerCommit+0.5))),
			units.Share(stats.Ratio(r.Zones.CrossZoneBytes, r.Resources.MessageBytes)), link)...)
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return c.Titled("Traffic between zones, including aborted attempts and background traffic", g)
}
