package regress

import (
	"math"
	"slices"
	"strconv"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

// minCommits is the number of commits below which a run has no batch-means confidence intervals. minSteps is the
// number of points that a time series needs for its peak to be meaningful.
const minCommits, minSteps = 100, 10

// Metric describes how the change of one metric is tested and formatted.
type Metric struct {
	Name    string
	id      metric.Metric
	of      func(r *result.Result) (value float64, defined bool)
	half    func(r *result.Result) float64 // a run's own half-width, or stats.NoInterval; nil if runs never have one
	samples func(r *result.Result) uint64  // the number of commits that it summarizes; nil if that does not apply
	Format  func(x float64) string
	sign    float64 // 1 if higher is better, -1 if lower is, and 0 if it is not tested
	Share   bool    // it is a share, so its change is absolute and not relative
	// secondary marks a metric that a protocol defines itself, or the median of a small group.
	secondary bool
	// typical marks the mean and the median latency of all requests.
	typical bool
	// named marks a metric that is tested only because the user has named it.
	named bool
	// resolution is the smallest value that a run can measure. It is set for durations with a
	// long right tail, which are tested on a logarithmic scale.
	resolution func(r *result.Result) float64
	// worseThroughout reports whether the runs' distributions of the metric are clearly separated,
	// which confirms a loss without a confidence interval. It may be nil.
	worseThroughout func(p pair) bool
}

// measured returns the Metric that tests id by the variation between seeds alone.
func measured(id metric.Metric) *Metric {
	return &Metric{
		Name: id.Title(), id: id, Format: id.Format, sign: float64(id.Better), Share: id.Unit == metric.Share,
		of: func(r *result.Result) (float64, bool) { return id.Of(r) },
	}
}

// tested returns the Metric that tests d, over all requests, with the default test.
func tested(d *result.Definition) *Metric {
	m := measured(d.Metric)
	m.of, m.half = d.Lookup, d.HalfWidth
	return m
}

// ofCommitted is like tested, but the metric is undefined in a run without commits.
func ofCommitted(d *result.Definition) *Metric {
	m := tested(d)
	m.samples, m.of = commitsOf, func(r *result.Result) (float64, bool) { return d.Value(r, metric.All), r.Committed > 0 }
	return m
}

// tailLatency is the p99 latency of all requests.
var tailLatency = func() *Metric {
	m := ofCommitted(&result.P99Metric)
	m.resolution = nanosecond
	return m
}()

// medianLatency is the median latency of all requests. It is tested where outages or stalls make the mean vary too much to show
// a material loss.
var medianLatency = func() *Metric {
	m := measured(metric.Percentile(50))
	m.of = func(r *result.Result) (float64, bool) { return float64(r.Latency.P50NS), r.Latency.P50NS > 0 }
	m.samples, m.resolution, m.typical = commitsOf, nanosecond, true
	return m
}()

// mainMetrics are the metrics that every comparison tests.
var mainMetrics = func() []*Metric {
	throughput, mean := tested(&result.ThroughputMetric), ofCommitted(&result.MeanLatencyMetric)
	throughput.half, throughput.worseThroughout = throughputHalfWidth, peakBelowMean
	mean.worseThroughout, mean.typical = medianAboveTail, true
	return []*Metric{throughput, mean, tailLatency, ofCommitted(&result.AbortRateMetric)}
}()

// Throughput is the metric to which [Power] refers.
var Throughput = mainMetrics[0]

// starvedShare returns the share of starved requests in runs like r. It is tested only if some request starved, and only between
// runs that use the same definition of starvation. Several classes each have their own test, so this one takes the overall
// share, which has a confidence interval in a single run.
func starvedShare(r *result.Result) *Metric {
	d := &result.StarvedMetric
	if r.HasClasses() {
		d = &result.StarvedOverallMetric
	}
	m := tested(d)
	m.of = func(r *result.Result) (float64, bool) { return d.Of(r) }
	return m
}

// nameInGroups returns the name of the metric that the groups have in place of m.
func nameInGroups(m metric.Metric) string {
	if m.Name == metric.StarvedOverall {
		return metric.Starved
	}
	return m.Name
}

// deadlineMetrics returns the metrics that are tested in runs with deadlines, for a group or for metric.All.
func deadlineMetrics(group string) []*Metric {
	if group == metric.All {
		return []*Metric{tested(&result.GoodputMetric), tested(&result.MissedMetric)}
	}
	return []*Metric{ofGroup(&result.GoodputMetric, group), ofGroup(&result.MissedMetric, group)}
}

func commitsOf(r *result.Result) uint64 { return r.Committed }

func nanosecond(*result.Result) float64 { return 1 }

// faultMetrics omits throughput_lost, which is derived from two throughputs that are both tested.
var faultMetrics = []*Metric{
	outage(&result.UnavailableMetric), outage(&result.FailoverMetric), outage(&result.RecoveryMetric), outage(&result.DegradedMetric),
}

// outage returns an availability metric. The time to recover of a run that ends degraded is censored at
// the end of the run.
func outage(d *result.Definition) *Metric {
	return &Metric{
		Name: d.Title(), id: d.Metric, sign: -1, Format: d.Format,
		resolution: func(r *result.Result) float64 {
			least := max(r.Availability.MinOutageNS, 1)
			if d == &result.DegradedMetric {
				// Whether a short degraded period accompanies a longer outage depends on the seed.
				const shortestDrop = 100e6
				least = max(least, shortestDrop, r.Availability.UnavailableNS)
			}
			return float64(least)
		},
		of: func(r *result.Result) (float64, bool) {
			switch {
			case !r.Faulted():
				return 0, false
			case d == &result.RecoveryMetric && runset.JudgedByBacklog(r) && r.RecoveryVerdict() == result.StillDegraded:
				// It may have recovered just before the end.
				return result.DegradedMetric.Value(r, metric.All) + float64(r.Availability.UnavailableNS), true
			case d == &result.RecoveryMetric && r.Degraded():
				return float64(r.WarmupNS + r.WindowNS - r.Availability.Faults[0].FromNS), true
			default:
				return d.Lookup(r)
			}
		},
	}
}

// Censored reports, for each side, whether its value is only a lower bound, because a run ended before it had recovered.
func (c *Change) Censored() (old, new bool) {
	if c.id.Name != result.RecoveryMetric.Name {
		return false, false
	}
	before, after := sides(c.pairs)
	return slices.ContainsFunc(before, (*result.Result).Degraded), slices.ContainsFunc(after, (*result.Result).Degraded)
}

// changesOf returns the changes of all metrics of one configuration, throughput first.
func changesOf(pairs []pair, tolerance Tolerance) (changes []Change) {
	metrics := append(slices.Clone(mainMetrics), starvedShare(pairs[0].old))
	for _, group := range runset.Groups(pairs[0].old) {
		metrics = append(metrics, groupMetrics(group)...)
		if needsMedian(group, pairs) {
			metrics = append(metrics, groupMedian(group))
		}
	}
	if result.HasDeadlines(pairs[0].old) && result.HasDeadlines(pairs[0].new) {
		for _, group := range append([]string{metric.All}, runset.Groups(pairs[0].old)...) {
			metrics = append(metrics, deadlineMetrics(group)...)
		}
	}
	redefined := slices.ContainsFunc(pairs, func(p pair) bool {
		return starvedDefinition(p.old) != starvedDefinition(p.new) || thresholdLowered(p.old, p.new) || thresholdLowered(p.new, p.old)
	})
	for _, m := range metrics {
		starves := func(p pair) bool { return m.requestsIn(p.old).Starved+m.requestsIn(p.new).Starved > 0 }
		poolsOneSide := func(p pair) bool {
			return p.old.PoolsClasses(m.id) && m.requestsIn(p.new).ByClass != nil || p.new.PoolsClasses(m.id) && m.requestsIn(p.old).ByClass != nil
		}
		switch starvation := nameInGroups(m.id) == metric.Starved; {
		case starvation && !slices.ContainsFunc(pairs, starves):
		case starvation && (redefined || slices.ContainsFunc(pairs, poolsOneSide)):
			changes = append(changes, Change{Metric: m, Assessment: DefinitionsDiffer})
		default:
			changes = append(changes, m.change(pairs))
		}
	}
	if mean := changes[1]; mean.DF == 0 || mean.HalfWidth() > mean.materialShift()/2 {
		if median := medianLatency.change(pairs); median.Seeds > 0 {
			changes = slices.Insert(changes, 2, median)
		}
	}
	// Before version 0.9, the recovery of an open loop was that of its throughput.
	otherRecovery := slices.ContainsFunc(pairs, func(p pair) bool { return runset.JudgedByBacklog(p.old) != runset.JudgedByBacklog(p.new) })
	for _, m := range faultMetrics {
		switch c := m.change(pairs); {
		case c.Seeds == 0:
		case otherRecovery && (m.id.Name == result.RecoveryMetric.Name || m.id.Name == result.DegradedMetric.Name):
			changes = append(changes, Change{Metric: m, Assessment: DefinitionsDiffer})
		default:
			changes = append(changes, c)
		}
	}
	return withNamed(append(changes, protocolChanges(pairs, tolerance)...), pairs, tolerance)
}

// protocolChanges returns the changes of the protocol's counters and registered abort reasons, with totals
// divided by the number of commits. A counter is tested only if higher or lower is known to be better, and if
// both sides have it: a new version may merely have started to count an event. Untested metrics are included if
// they change by more than the tolerance.
func protocolChanges(pairs []pair, tolerance Tolerance) (changes []Change) {
	old, new := sides(pairs)
	for _, d := range result.ProtocolMetrics(slices.Concat(new, old)) {
		m := measured(d.PerCommit())
		m.secondary = true
		c := m.change(pairs)
		counts := func(r *result.Result) bool { _, ok := r.ProtocolExtra[d.Alias]; return ok }
		if d.Better == metric.Neither || !slices.ContainsFunc(old, counts) || !slices.ContainsFunc(new, counts) {
			c.sign, c.DF = 0, 0
		}
		if c.sign != 0 || c.exceeds(tolerance.Of(m)) {
			changes = append(changes, c)
		}
	}
	return changes
}

// throughputHalfWidth returns the half-width of the run's throughput by batch means or, if there are too few
// commits for that, under a Poisson model. That model does not apply to a run with faults.
func throughputHalfWidth(r *result.Result) float64 {
	if r.Confidence.Batches > 0 || r.WindowNS == 0 || r.Faulted() {
		return result.ThroughputMetric.HalfWidth(r)
	}
	return 1.96 * math.Sqrt(float64(max(r.Committed, 1))) / (float64(r.WindowNS) / 1e9)
}

// peakBelowMean reports whether even the new run's peak throughput is materially below the old run's mean.
// A run that is slower only because of a few chance stalls reaches its usual rate between them.
func peakBelowMean(p pair) bool {
	series := p.new.OverTime
	if len(series.Commits) < minSteps || p.old.Committed < minCommits {
		return false
	}
	return float64(slices.Max(series.Commits))*1e9 < (1-materialLoss)*p.old.Throughput*float64(series.StepNS)
}

// medianAboveTail reports whether the new run's median attempt latency is over twice the old run's p99 request
// latency. It uses the attempt latency because that excludes time in the admission queue, where a single stall
// can delay most requests. The factor of two allows for the higher contention while that queue drains.
func medianAboveTail(p pair) bool {
	return min(p.old.Committed, p.new.Committed) >= minCommits && p.new.AttemptLatency.P50NS > 2*p.old.Latency.P99NS
}

// intervalQuantile returns the ratio of the run's half-widths to their standard errors.
func intervalQuantile(r *result.Result) float64 {
	if r.Confidence.Batches == 0 {
		return 1.96
	}
	return stats.Student95(r.Confidence.Batches - 1)
}

// scaled returns the run's value as it is tested: its logarithm if the metric has a resolution, and otherwise the value
// itself. All runs of a test must have the same floor, or else it would find the difference between their resolutions.
func (m *Metric) scaled(r *result.Result, floor float64) float64 {
	v, _ := m.of(r)
	if m.resolution != nil {
		return math.Log(max(v, floor))
	}
	return v
}

// variance estimates the variance of the difference between the scaled values of two runs, from the runs' own
// confidence intervals. known is false if a run has no interval, or if the combined width of the intervals is at
// least the larger of the two values.
func (m *Metric) variance(p pair) (v float64, known bool) {
	if m.half == nil || m.half(p.old) == stats.NoInterval || m.half(p.new) == stats.NoInterval {
		return 0, false
	}
	was, _ := m.of(p.old)
	is, _ := m.of(p.new)
	old, new := m.half(p.old), m.half(p.new)
	if m.resolution != nil {
		old, new = math.Log1p(old/max(was, 1)), math.Log1p(new/max(is, 1))
	} else if !m.Share && 2*math.Hypot(old, new) >= max(was, is) && p.old.Confidence.Batches > 0 {
		return 0, false
	}
	old, new = old/intervalQuantile(p.old), new/intervalQuantile(p.new)
	return float64(old*old) + float64(new*new), true
}

// starvedDefinition names what Starved means in r. Values of different definitions are not comparable.
func starvedDefinition(r *result.Result) string {
	if r.Starvation == nil {
		return "attempts " + strconv.Itoa(r.Settings().StarvationAttempts)
	}
	return r.StarvationRule() + " " + r.Settings().StarvationAfter.String()
}
