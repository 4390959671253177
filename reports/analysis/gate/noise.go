package gate

import (
	"math"
	"strings"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/percentile"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

// This file says whether chance could explain a verdict. Its ranges for a single run are coarse, and err on the
// wide side, since a range that is too wide only costs follow-up runs.

// margins are the factors by which the true value may lie on the other side of a bound that is met or missed. Without them, a value
// near its bound would need any number of runs. A wrong pass is the worse error.
type margins struct{ met, missed float64 }

// The usualMargins end the follow-up runs, and the lastMargins still give a verdict if no more can be made.
var usualMargins, lastMargins = margins{1.03, 1.05}, margins{1.2, 1.5}

const (
	// Without a confidence interval, as after an election, another run may differ by these factors.
	unknownRateFactor, unknownFactor = 2, 3
	// intervalFactor widens a run's 95% confidence interval, which is often too narrow if the run is short.
	intervalFactor = 1.5
	// deviations is the number of standard deviations by which a count of events may be off. It allows for events that come in bursts.
	deviations = 4
	// searchEffort is how many times the first run is spent on the search for an event that a bound forbids.
	searchEffort = 7.5
)

// isClear reports whether the verdict of the value holds throughout its plausible range.
func isClear(c metric.Comparison, j Judgement, allowed margins) bool {
	margin := allowed.met
	if j.Verdict == Missed {
		margin = allowed.missed
	}
	switch {
	case forbidsAny(c) && j.Verdict == Met: // No run can prove that an event never happens, so a fixed effort must do.
		return j.effort >= searchEffort || !countsEvents(c.Metric) && !j.Decisive.Faulted()
	case c.Op == "=":
		return true
	case j.Value < c.Bound || j.Value == c.Bound && (c.Op == "<=" || c.Op == ">"):
		return j.High <= margin*c.Bound
	default:
		return margin*j.Low >= c.Bound
	}
}

// forbidsAny reports whether a bound allows no event at all, as deadlocks = 0 and unstable < 1 do, or no retry, as attempts_max = 1 does.
func forbidsAny(c metric.Comparison) bool {
	if c.Metric.Name == "attempts_max" {
		c.Bound--
	}
	least := math.SmallestNonzeroFloat64
	if c.Metric.Unit == metric.Count || c.Metric.Name == result.CollapsedMetric.Name {
		least = 1
	}
	return c.Holds(0) && !c.Holds(least) && c.Op[0] != '>'
}

// countsEvents is false for a metric that only classifies a run, such as unstable, and which a longer run has no more chances to raise.
func countsEvents(m metric.Metric) bool { return m.Total || m.PerClass || isAverage(m) }

// isAverage reports whether a longer run measures the same value more precisely. That is false of totals and maxima.
func isAverage(m metric.Metric) bool {
	if m.Unit != metric.Time {
		return m.Unit != metric.Count
	}
	_, isPercentile := metric.ParsePercentile(m.Name)
	return isPercentile || m.Name == result.MeanLatencyMetric.Name || strings.HasSuffix(m.Name, metric.PerCommitSuffix)
}

// plausibleRange returns the range of the true value of a metric that runs on different seeds define. shorter, if it is not nil, has
// its value in shorter runs.
func plausibleRange(m metric.Metric, runs []*result.Result, shorter *Judgement) (low, high float64) {
	values := make([]float64, len(runs))
	for i, r := range runs {
		values[i], _ = m.Of(r)
	}
	mean := stats.Mean95(values)
	low, high = mean.Mean-mean.Half, mean.Mean+mean.Half
	if len(runs) == 1 {
		low, high = rangeOfRun(m, runs[0], shorter)
	}
	// A percentile at the edge of a slow group of requests jumps with the size of that group, which few runs may not show.
	if p, isPercentile := metric.ParsePercentile(m.Name); isPercentile {
		below, above := rangeOfPercentile(p, m.Class, runs)
		low, high = min(low, below), max(high, above)
	}
	if m.Unit == metric.Share {
		high = min(high, 1)
	}
	return max(low, 0), high
}

// rangeOfRun is plausibleRange for a single run.
func rangeOfRun(m metric.Metric, r *result.Result, shorter *Judgement) (low, high float64) {
	own, _ := r.Estimate(m.Class, m.Name)
	value, factor := own.Mean, noiseFactor(m, r)
	// A queue that has not settled may look steady for a while if it has more clients.
	hasInterval := r.HasInterval() && (shorter == nil || !shorter.Decisive.Outcome().Has(outcome.Unstable))
	if own.Known() && hasInterval {
		if m.Unit == metric.Share {
			return stats.WilsonEnds(value, intervalFactor*own.Half)
		}
		return value - intervalFactor*own.Half, value + intervalFactor*own.Half
	}
	_, isLatency := m.Tail()
	switch isSettled := !r.Outcome().Has(outcome.NotSteady); {
	case hasInterval:
	case shorter != nil && shorter.Value > 0 && value > 0 && (isSettled || value < 2*shorter.Value):
		// The value may change again by as much as it has, and more.
		change := max(value/shorter.Value, shorter.Value/value)
		factor = change * change
	case !isSettled && isLatency: // It may grow with the length of the run.
		return value / factor, math.Inf(1)
	}
	low, high = value/factor, value*factor
	// The rarer the events that a value counts, the less precise it is.
	if unit := valueOfOneEvent(m, r); unit > 0 {
		fewest, most := rangeOfCount(value/unit, 0)
		low, high = min(low, fewest*unit), max(high, most*unit)
	}
	return low, high
}

// noiseFactor returns the factor by which a metric that has no confidence interval may differ in another run. It follows
// from the intervals that the run has.
func noiseFactor(m metric.Metric, r *result.Result) float64 {
	throughput, latency := r.Confidence.Throughput, r.Confidence.LatencyNS
	commits := float64(r.MeasuredClass(m.Class).Committed)
	_, most := rangeOfCount(commits, 0)
	if _, isPercentile := metric.ParsePercentile(m.Name); isPercentile { // rangeOfPercentile allows for the number of requests.
		most = commits
	}
	switch {
	case m.Unit == metric.Rate && !r.HasInterval():
		return unknownRateFactor
	case m.Unit == metric.Rate:
		return 1 + intervalFactor*stats.Ratio(throughput.Half, throughput.Mean)
	case !r.HasInterval() || !latency.Known() || !isAverage(m) && !m.Total || commits == 0:
		return unknownFactor
	default:
		return min(unknownFactor, (1+intervalFactor*stats.Ratio(latency.Half, latency.Mean))*most/commits)
	}
}

// valueOfOneEvent returns what one more event would add to a count, a rate or a share, or 0 for another metric.
func valueOfOneEvent(m metric.Metric, r *result.Result) float64 {
	k := r.MeasuredClass(m.Class)
	switch {
	case m.Total && m.Unit == metric.Count:
		return 1
	case m.Unit == metric.Number && strings.HasSuffix(m.Name, metric.PerCommitSuffix), m.Name == "aborts_per_commit":
		return stats.Ratio(1, k.Committed)
	case m.Name == result.ThroughputMetric.Name:
		value, _ := m.Of(r)
		return stats.Ratio(value, k.Committed)
	case m.Unit != metric.Share || !m.PerClass && !m.OfRequests:
		return 0
	}
	requests := k.Requests()
	if m.OfWorstClass() {
		for i := range r.Classes {
			if n := r.Classes[i].Requests(); n > 0 {
				requests = min(requests, n)
			}
		}
	}
	return stats.Ratio(1, requests)
}

// rangeOfCount returns the range of the expected number of events, given that n occurred in trials that each have one with the given
// probability. The square root of such a count has a standard deviation of about one half if the events are rare.
func rangeOfCount(n, probability float64) (fewest, most float64) {
	root := math.Sqrt(n) + deviations*math.Sqrt(1-probability)/2
	most = root * root
	return n * n / most, most // The range is symmetric on a logarithmic scale, since an event that has occurred is possible.
}

// rangeOfPercentile returns the latencies between which the p-th percentile lies if its tail has fewer or more requests.
func rangeOfPercentile(p float64, class string, runs []*result.Result) (low, high float64) {
	var all percentile.Histogram
	for _, r := range runs {
		committed, _ := r.Histograms(r.MeasuredClass(class))
		all = percentile.Merge(all, committed)
	}
	n := float64(all.Count())
	if n == 0 { // The results of early releases have no histograms.
		return math.Inf(1), 0
	}
	tail := (100 - p) / 100
	fewest, most := rangeOfCount(n*tail, tail)
	low, high = float64(all.At(100*max(1-most/n, 0))), float64(all.At(100*(1-fewest/n)))
	if fewest < 1 { // It may exceed the slowest request.
		high *= unknownFactor
	}
	return low, high
}
