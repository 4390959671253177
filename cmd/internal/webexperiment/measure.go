package webexperiment

import (
	"math"
	"slices"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/internal/analysis/stats"
	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/reports/result"
)

// measure is a metric that a comparison shows.
type measure struct {
	definition  *result.Definition
	by          rank.By // concludes on all requests
	class       string  // of transactions, or metric.All
	kind        string  // of its exported figures; see charts.Kinds
	title, unit string
}

var (
	throughput = measure{&result.ThroughputMetric, rank.ByThroughput, metric.All, "throughput", "Throughput", "commits per second"}
	abortRate  = measure{&result.AbortRateMetric, rank.ByAbortRate, metric.All, "aborts", "Abort rate", "share of attempts that abort"}
	latency    = measure{&result.P99Metric, rank.ByP99, metric.All, "latency", "p99 latency", "99% of transactions are faster"}
	starvation = measure{&result.StarvedMetric, rank.ByStarved, metric.All, "starvation", "Starvation", "share over the starvation threshold"}

	mainMeasures = []measure{throughput, abortRate, latency, starvation}
)

// classMeasures returns the latency and the starvation of each class of transactions, if a run has several. The values
// over all requests say little about a rare class.
func classMeasures(r *reports.Result) (all []measure) {
	if len(r.Classes) < 2 {
		return nil
	}
	for i := range r.Classes {
		for _, m := range []measure{latency, starvation} {
			m.class, m.title = r.Classes[i].Name, m.title+" of "+r.Classes[i].Name
			all = append(all, m)
		}
	}
	return all
}

// of returns the mean over a variant's runs, as the exported figures have it. It has no confidence interval until all
// have finished. ok is false if there is no value, such as a latency without commits.
func (m measure) of(v *variant) (mean stats.Interval, ok bool) {
	measured := func(r *reports.Result) bool {
		committed := r.Committed
		if m.class != metric.All {
			k := r.Class(m.class)
			if k == nil {
				return false
			}
			committed = k.Committed
		}
		return committed > 0 || m.definition.Unit != metric.Time
	}
	if !slices.ContainsFunc(v.runs, measured) || m.kind == starvation.kind && runset.StarvedUndefined(m.class, v.runs...) {
		return mean, false
	}
	mean = stats.Interval((&rank.Variant{Runs: v.runs}).OverSeeds(m.definition, m.class))
	if v.missing {
		mean.Half = stats.NoInterval
	}
	return mean, true
}

// unitOver explains the metric. For starvation, it gives the threshold if the runs nearly agree on it.
func (m measure) unitOver(runs []*reports.Result) string {
	const tolerance = 1.15
	if m.kind != starvation.kind || len(runs) == 0 {
		return m.unit
	}
	least, most := math.Inf(1), 0.0
	for _, r := range runs {
		threshold, _ := r.Estimate(m.class, "starvation_after_ns")
		least, most = min(least, threshold.Mean), max(most, threshold.Mean)
	}
	switch {
	case least == 0 || most > tolerance*least:
		return m.unit
	case least == most:
		return "share slower than " + units.Time(int64(most))
	default:
		step := math.Pow10(int(math.Log10(most)) - 1) // for two significant digits
		return "share slower than about " + tickLabel(step*math.Round((least+most)/2/step), metric.Time)
	}
}
