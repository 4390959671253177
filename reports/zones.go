package reports

import (
	"slices"
	"strings"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/stats"
	"interleave/txnproto"
)

// Zones is what a run on a network of several zones measured by zone.
type Zones struct {
	// Clients are the requests of each zone that has clients, named after the zone.
	Clients []Class `json:"clients"`
	// CrossZoneBytes were sent from one zone to another in the window, for any purpose.
	CrossZoneBytes          uint64        `json:"cross_zone_bytes"`
	CrossZoneBytesPerCommit float64       `json:"cross_zone_bytes_per_commit"`
	Traffic                 []ZoneTraffic `json:"traffic"` // the parts of CrossZoneBytes that are not 0
	// Placement has the shards, and then the services. It is nil before version 0.5.
	Placement []Placement `json:"placement,omitempty"`
}

// ZoneTraffic is the bytes that one zone sent to another.
type ZoneTraffic struct {
	From  string `json:"from"`
	To    string `json:"to"`
	Bytes uint64 `json:"bytes"`
}

// SetZoneBytes records the bytes sent from each zone (row) to each zone (column). It does nothing
// unless the collector was configured with zones.
func (r *Result) SetZoneBytes(names []string, bytes [][]int64) {
	z := r.Zones
	if z == nil {
		return
	}
	z.CrossZoneBytes, z.Traffic = 0, []ZoneTraffic{}
	for from, row := range bytes {
		for to, n := range row {
			if from != to && n > 0 {
				z.CrossZoneBytes += uint64(n)
				z.Traffic = append(z.Traffic, ZoneTraffic{names[from], names[to], uint64(n)})
			}
		}
	}
	z.CrossZoneBytesPerCommit = stats.Ratio(z.CrossZoneBytes, r.Committed)
}

// zoneOf returns the statistics of the client's zone, nil if there are none.
func (c *Collector) zoneOf(client txnproto.ClientID) *classStats {
	if client < 0 || c.zones == nil {
		return nil
	}
	return &c.zones[int(client)%len(c.zones)]
}

func (c *Collector) zoneResults() *Zones {
	if c.zones == nil {
		return nil
	}
	z := &Zones{}
	for i, name := range c.cfg.ClientZones {
		k := c.zones[i].result(name)
		if c.cfg.Thresholds != nil {
			k.Starvation = c.zones[i].starvation.summary()
		}
		z.Clients = append(z.Clients, k)
	}
	return z
}

// zoneClasses returns the client zones under the names that metrics and CSV have for them.
func (r *Result) zoneClasses() []Class {
	if r.Zones == nil {
		return nil
	}
	classes := slices.Clone(r.Zones.Clients)
	for i := range classes {
		classes[i].Name = metric.ZonePrefix + classes[i].Name
	}
	return classes
}

// zoneClass returns the one of zoneClasses that has a name, or nil.
func (r *Result) zoneClass(name string) *Class {
	if strings.HasPrefix(name, metric.ZonePrefix) {
		for _, k := range r.zoneClasses() {
			if k.Name == name {
				return &k
			}
		}
	}
	return nil
}

// ofZones is absent on a network of one zone.
func ofZones[T number](of func(*Zones) T) source {
	return ofRun(func(r *Result) T { return of(r.Zones) }).onlyIf(func(r *Result, _ *Class) bool { return r.Zones != nil })
}

// exactSetting is Setting with a network's matrix in place of its label.
func (r *Result) exactSetting(name string) string {
	if value := r.Setting(name); name != "network" || r.matrix == "" {
		return value
	}
	return r.matrix
}

// clientZones shows the latency that the clients of each zone see.
func (c *comparison) clientZones() string {
	g := c.grid("zone", "committed", "abort rate", "mean latency", "p50 latency", "p99 latency")
	g.Names++
	for _, r := range c.results {
		for _, k := range r.zoneClasses() {
			g.Add(append(c.label(r), strings.TrimPrefix(k.Name, metric.ZonePrefix), formatCount(k.Committed), formatPercent(k.AbortRatio),
				ofCommits(k.Committed, formatTime(k.Latency.MeanNS)), ofCommits(k.Committed, formatTime(k.Latency.P50NS)),
				ofCommits(k.Committed, formatTime(k.Latency.P99NS)))...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return c.titled("By client zone", g)
}

// zoneTraffic shows what a commit sends between zones.
func (c *comparison) zoneTraffic() string {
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
				busiest, link = t, t.From+" to "+t.To+" ("+formatShare(stats.Ratio(t.Bytes, r.Zones.CrossZoneBytes))+")"
			}
		}
		g.Add(append(c.label(r), ofCommits(r.Committed, formatCount(uint64(r.Zones.CrossZoneBytesPerCommit+0.5))),
			formatShare(stats.Ratio(r.Zones.CrossZoneBytes, r.Resources.MessageBytes)), link)...)
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return c.titled("Traffic between zones, including aborted attempts and background traffic", g)
}
