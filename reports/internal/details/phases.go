package details

import (
	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/render/prose"
	"interleave/reports/render/runtext"
)

// phases shows the main metrics of each measured phase.
func (t runTables) phases() string {
	g := t.Table("phase", "txn/s", "abort rate", "mean", "p50", "p99", "starved", "unfinished")
	g.Names++
	for _, r := range t.Results {
		for i := range r.Phases {
			p := &r.Phases[i]
			latency := func(ns int64) string { return prose.OrDash(p.Committed, units.Time(ns)) }
			if p.WindowNS > 0 {
				g.Add(append(t.Label(r), p.Name, units.Rate(p.Throughput.Mean), units.Percent(p.AbortRatio),
					latency(p.Latency.MeanNS), latency(p.Latency.P50NS), latency(p.Latency.P99NS), runtext.StarvedShare(metric.PhasePrefix+p.Name, r), units.Count(p.Unfinished))...)
			}
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return t.Titled("By phase", g)
}
