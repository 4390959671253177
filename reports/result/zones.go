package result

import (
	"slices"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/stats"
)

// Zones has the metrics by zone of a run on a network of several zones.
type Zones struct {
	// Clients has the metrics of the clients of each zone, under the name of the zone.
	Clients []Class `json:"clients"`
	// Locality has the metrics of the local, foreign and multi-home requests that have ended, under those names. It is
	// set only if the run has home regions.
	Locality                []Class       `json:"locality,omitempty"`
	CrossZoneBytes          uint64        `json:"cross_zone_bytes"`            // bytes sent from one zone to another, for any purpose
	CrossZoneBytesPerCommit float64       `json:"cross_zone_bytes_per_commit"` // these bytes per committed request
	Traffic                 []ZoneTraffic `json:"traffic"`                     // these bytes for each pair of zones that sent any
	// Placement is the placement at the start of the run, with an entry for each shard and then for each service. It is
	// set since version 0.5.
	Placement []Placement `json:"placement,omitempty"`
}

// ZoneTraffic is the bytes that one zone sent to another.
type ZoneTraffic struct {
	From  string `json:"from"`  // the zone that sent
	To    string `json:"to"`    // the zone that received
	Bytes uint64 `json:"bytes"` // the number of bytes
}

// Placement gives the location, at the start of a run, of a shard's replicas or of a service's machine.
type Placement struct {
	Name  string   `json:"name"`            // the shard or service, such as s1 or oracle
	Zones []string `json:"zones"`           // the zone of each replica, starting with the leader
	Nodes []string `json:"nodes,omitempty"` // their nodes, in the same order; none for a service, which has its own machine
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

// ZoneClasses returns the client zones as classes, named as in metric expressions and CSV:
// "zone:tokyo".
func (r *Result) ZoneClasses() []Class {
	if r.Zones == nil {
		return nil
	}
	classes := slices.Clone(r.Zones.Clients)
	for i := range classes {
		classes[i].Name = metric.ZonePrefix + classes[i].Name
	}
	return classes
}

// LocalityClasses returns Zones.Locality, or nil if the run has no home regions.
func (r *Result) LocalityClasses() []Class {
	if r.Zones == nil {
		return nil
	}
	return r.Zones.Locality
}

// groups returns the requests by zone, by locality and by phase.
func (r *Result) groups() []Class {
	return slices.Concat(r.ZoneClasses(), r.LocalityClasses(), r.PhaseClasses())
}

// group returns the named element of groups, or nil.
func (r *Result) group(name string) *Class {
	if p := r.phaseOf(name); p != nil {
		return p.asClass()
	}
	for _, k := range slices.Concat(r.ZoneClasses(), r.LocalityClasses()) {
		if k.Name == name {
			return &k
		}
	}
	return nil
}
