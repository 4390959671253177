package main

import (
	"cmp"
	"slices"
	"strconv"

	"interleave/reports"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/steady"
	"interleave/reports/render/overview"
	"interleave/sim/spec"
)

// stage is a set of runs, whose seeds neither a search nor another stage uses.
type stage struct {
	seeds    string
	requests int
}

var (
	screening = stage{"101", 3000}
	selection = stage{"201..202", 15_000}
	judgement = stage{"301..303", 20_000}
)

// shortlist is the number of a grid's points that take part in its selection.
const shortlist = 5

// run returns the results of a configuration, under any changes. Their warm-up is automatic.
func (s stage) run(settings []string, changes ...spec.Change) (results []*reports.Result) {
	given := specOf(slices.Concat(settings, []string{"seed=" + s.seeds, "requests=" + strconv.Itoa(s.requests)})...)
	for _, r := range must(given.Expand()) {
		if changes != nil {
			r = must(given.Vary(&r, changes...))
		}
		results = append(results, simulate(r))
	}
	return results
}

// throughput returns the mean throughput of a configuration, or 0 if it fails or is unstable.
func (s stage) throughput(settings []string) float64 {
	results := s.run(settings)
	if state := steady.Of(results...); state.Failure != nil || state.Has(outcome.Unstable) {
		return 0
	}
	mean, _ := metric.Mean(overview.Ranking{}.Metric(), results)
	return mean
}

// point is the settings that a grid varies, with the throughput of their latest stage.
type point struct {
	settings   []string
	throughput float64
}

// bestOf returns the best point of a screened grid around the base. Its throughput is free of selection bias.
func bestOf(base []string, grid []point) point {
	byThroughput := func(a, b point) int { return cmp.Compare(b.throughput, a.throughput) }
	grid = slices.SortedStableFunc(slices.Values(grid), byThroughput)[:min(shortlist, len(grid))]
	for i := range grid {
		grid[i].throughput = selection.throughput(slices.Concat(base, grid[i].settings))
	}
	best := slices.MinFunc(grid, byThroughput)
	best.throughput = judgement.throughput(slices.Concat(base, best.settings))
	return best
}

// difference returns the throughput of a search's choice, and its percentage above that of the grid's best.
func difference(base, chosen []string, best point) (throughput, percent string) {
	found := best.throughput
	if !slices.Equal(chosen, best.settings) {
		found = judgement.throughput(slices.Concat(base, chosen))
	}
	return whole(found), strconv.FormatFloat(100*(found/best.throughput-1), 'f', 1, 64)
}

func whole(x float64) string { return strconv.FormatFloat(x, 'f', 0, 64) }
