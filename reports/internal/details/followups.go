package details

import (
	"strings"

	"interleave/internal/base/units"
	"interleave/internal/base/zones"
	"interleave/reports/render/prose"
)

// followUps lists the runs that were made to settle a verdict, or to explain a lead.
func (t runTables) followUps() string {
	g := t.Table("changes", "txn/s", "abort rate", "p99", "max", "outcome")
	g.Names++
	for _, r := range t.Results {
		for _, f := range r.FollowUps {
			x := f.Result
			var changes []string
			for _, c := range f.Changes {
				if zones.IsMatrix(c.Value) {
					c.Value = zones.Label(c.Value)
				}
				changes = append(changes, c.Setting+"="+c.Value)
			}
			latency := func(ns int64) string { return prose.OrDash(x.Committed, units.Time(ns)) }
			g.Add(append(t.Label(r), strings.Join(changes, " "), units.Rate(x.Throughput), units.Percent(x.AbortRatio),
				latency(x.Latency.P99NS), latency(x.Latency.MaxNS), x.Outcome().Kind())...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return t.Titled("Follow-up runs", g)
}
