package details

import (
	"slices"
	"strconv"

	"interleave/internal/base/units"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/prose"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

// peakOutcomes describes the load that a search chose, by the shape of the curve above it.
var peakOutcomes = map[result.PeakShape]string{
	result.PeakPlateau: "peak", result.PeakThrashing: "peak", result.PeakBounded: "peak", result.PeakRising: "still rising",
	result.PeakKnee: "knee",
}

// exclusions describes why a load cannot be the peak.
var exclusions = map[result.LoadExclusion]string{
	result.LoadFailed: "failed", result.LoadUnstable: "unstable", result.LoadCondition: "condition not met",
}

// loadCurves lists the loads that each search for a peak measured. The seeds of a row share one search.
func (t runTables) loadCurves() string {
	heads := t.LabelHeads()
	g := runtext.LabelledTable(runset.Without(heads, heads, "seed"), "load", "txn/s", "abort rate", "mean", "p99", "outcome")
	g.Prose = 1
	for _, group := range t.SeedGroups() {
		peak := group.Results()[0].Peak
		if peak == nil {
			continue
		}
		for _, p := range peak.Curve {
			outcome := exclusions[p.Excluded]
			if outcome == "" && p.Clients == peak.Clients {
				outcome = peakOutcomes[peak.Shape]
			}
			latency := func(ns int64) string { return prose.OrDash(uint64(max(ns, 0)), units.Time(ns)) }
			g.Add(append(slices.Clone(group.Label), strconv.Itoa(p.Clients), units.Rate(p.Throughput),
				units.Percent(p.AbortRatio), latency(p.MeanNS), latency(p.P99NS), outcome)...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return t.Titled("Search for the peak", g, "load: number of clients; mean, p99: latency",
		"These runs are shorter than those of the other tables, and have other seeds.")
}
