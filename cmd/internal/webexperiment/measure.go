package webexperiment

import (
	"math"
	"slices"

	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/plot"
	"interleave/reports/result"
)

// measure is a metric that a comparison shows, with the words that the web UI has for it.
type measure struct {
	plot.Measure
	title, unit string
}

// measureWords has the words for each measure of plot.MainFor.
var measureWords = map[plot.Measure]struct{ title, unit string }{
	plot.Throughput: {"Throughput", "commits per second"},
	plot.AbortRate:  {"Abort rate", "share of attempts that abort"},
	plot.Latency:    {"p99 latency", "99% are faster"},
	plot.Starvation: {"Starvation", "share late and passed over"},
	plot.Goodput:    {"Goodput", "timely commits per second"},
	plot.Missed:     {"Missed deadlines", "share not completed in time"},
}

func worded(m plot.Measure) measure { return measure{m, measureWords[m].title, measureWords[m].unit} }

func measuresFor(deadlines bool) (all []measure) {
	for _, m := range plot.MainFor(deadlines) {
		all = append(all, worded(m))
	}
	return all
}

// classMeasures returns the latency and the starved or missed share of each class, if a run has several. The values
// over all requests say little about a rare class.
func classMeasures(results []*reports.Result) (all []measure) {
	r, share := results[0], plot.Starvation
	if result.HasDeadlines(results...) {
		share = plot.Missed
	}
	if len(r.Classes) < 2 {
		return nil
	}
	for i := range r.Classes {
		for _, m := range []measure{worded(plot.Latency), worded(share)} {
			m.Measure, m.title = m.In(r.Classes[i].Name), m.title+" of "+r.Classes[i].Name
			all = append(all, m)
		}
	}
	return all
}

// of returns the mean over a variant's runs, as the exported figures have it. ok is false if there is no value, such as
// a latency without commits.
func (m measure) of(runs []*reports.Result) (mean result.Interval, ok bool) {
	m.By = m.By.For(runs)
	return m.Of(runs)
}

// unitOver explains the metric. If all late requests count as starved, it gives their threshold, provided that the runs
// nearly agree on it.
func (m measure) unitOver(runs []*reports.Result) string {
	const tolerance = 1.15
	if m.Kind != plot.Starvation.Kind || len(runs) == 0 {
		return m.unit
	}
	if m.By == rank.ByStarved && slices.ContainsFunc(runs, (*reports.Result).HasClasses) {
		return "share in the worst class"
	}
	if runs[0].StarvationRule() == result.RuleOvertaken {
		return m.unit
	}
	least, most := math.Inf(1), 0.0
	for _, r := range runs {
		threshold, _ := r.Estimate(m.By.Metric().Class, "starvation_after_ns")
		least, most = min(least, threshold.Mean), max(most, threshold.Mean)
	}
	switch {
	case least == 0 || most > tolerance*least:
		return "share over the starvation threshold"
	case least == most:
		return "share slower than " + units.Time(int64(most))
	default:
		step := math.Pow10(int(math.Log10(most)) - 1) // for two significant digits
		return "share slower than about " + tickLabel(step*math.Round((least+most)/2/step), metric.Time)
	}
}
