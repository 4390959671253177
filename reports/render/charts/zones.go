package charts

import (
	"slices"
	"strconv"

	"interleave/reports/analysis/metric"
	"interleave/reports/render/overview"
	"interleave/reports/result"
)

// Zones is the table of latency by client zone and by locality, and of the bytes between zones. It has no rows if
// every network has one zone.
func (s *Set) Zones() Table {
	var zones, localities []string
	confs := slices.DeleteFunc(slices.Clone(s.confs), func(conf *configuration) bool { return conf.Variants[0].Runs[0].Zones == nil })
	for _, conf := range confs {
		for _, v := range conf.Variants {
			for _, k := range v.Runs[0].LocalityClasses() {
				if k.Committed > 0 && !slices.Contains(localities, k.Name) {
					localities = append(localities, k.Name)
				}
			}
		}
		for _, k := range conf.Variants[0].Runs[0].Zones.Clients {
			if !slices.Contains(zones, k.Name) {
				zones = append(zones, k.Name)
			}
		}
	}
	known := result.KnownMetrics()
	columns := []column{meanColumn("bytes between zones per commit", known.MustParse("cross_zone_bytes_per_commit"))}
	for _, statistic := range []string{"p50", "p99"} {
		for _, name := range localities {
			columns = append(columns, meanColumn(name+" "+statistic, known.MustParse(name+"."+statistic)))
		}
		for _, zone := range zones {
			m := known.MustParse(statistic)
			m.Class = metric.ZonePrefix + zone
			columns = append(columns, meanColumn(zone+" "+statistic, m))
		}
	}
	return s.table(confs, columns)
}

// meanColumn shows a metric's mean over the seeds.
func meanColumn(title string, m metric.Metric) column {
	name := m.Name
	if m.Class != metric.All {
		name = m.Class + "." + name
	}
	return column{Cell{title, name}, func(v *overview.Entry) Cell {
		if mean, ok := metric.Mean(m, v.Runs); ok {
			return Cell{m.Format(mean), strconv.FormatFloat(mean, 'f', -1, 64)}
		}
		return Cell{"–", ""}
	}}
}
