package regress

import (
	"math"
	"slices"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/stats"
	"interleave/reports/result"
)

// minCommits is the number of commits below which a run has no batch-means intervals, and minSteps the
// shortest time series whose peak is meaningful.
const minCommits, minSteps = 100, 10

// Metric is a metric that two results are compared by.
type Metric struct {
	Name    string
	of      func(r *result.Result) (value float64, defined bool)
	half    func(r *result.Result) float64 // of the run's own 95 % interval, or stats.NoInterval; nil: no run has one
	samples func(r *result.Result) uint64  // commits that it is a statistic of; nil: it is none
	Format  func(x float64) string
	sign    float64 // 1: more is better; -1: less is; 0: it is only shown
	Share   bool    // it is one, and its change is not taken relative to it
	// secondary marks a protocol's own metric. Its spread is unknown, so only a confirmed change counts.
	secondary bool
	// resolution is the smallest value that a run can measure. It is set for durations with a
	// long right tail, which are tested on a logarithmic scale.
	resolution func(r *result.Result) float64
	// worseThroughout reports whether the runs' distributions of the metric are clearly separated,
	// which confirms a large loss without a confidence interval. It may be nil.
	worseThroughout func(p pair) bool
}

// judgedAs returns a metric of all requests with the default test.
func judgedAs(d *result.Definition) *Metric {
	return &Metric{
		Name: d.Title(), of: d.Lookup, Format: d.Format, sign: float64(d.Better), Share: d.Unit == metric.Share,
		half: d.HalfWidth,
	}
}

// ofCommitted is judgedAs for a metric that is compared only between runs with commits.
func ofCommitted(d *result.Definition) *Metric {
	m := judgedAs(d)
	m.samples, m.of = commitsOf, func(r *result.Result) (float64, bool) { return d.Value(r, metric.All), r.Committed > 0 }
	return m
}

// judgedBy are the metrics of every comparison.
var judgedBy = func() []*Metric {
	throughput, mean, p99 := judgedAs(&result.ThroughputMetric), ofCommitted(&result.MeanLatencyMetric), ofCommitted(&result.P99Metric)
	throughput.half, throughput.worseThroughout = halfThroughput, peakBelowMean
	mean.worseThroughout, p99.resolution = medianAboveTail, nanosecond
	return []*Metric{throughput, mean, p99, ofCommitted(&result.AbortRateMetric)}
}()

// starvedShare is judged where any request starved, and only between runs of one definition.
var starvedShare = judgedAs(&result.StarvedMetric)

func commitsOf(r *result.Result) uint64 { return r.Committed }

func nanosecond(*result.Result) float64 { return 1 }

// classTail is the latency of a class's slowest requests: what the many short ones gain hides what a
// few long ones lose. A class without commits is censored: its requests outlast the window.
func classTail(name string) *Metric {
	class := func(r *result.Result) *result.Class {
		if k := r.Class(name); k != nil {
			return k
		}
		return &result.Class{}
	}
	return &Metric{
		Name: "p99 latency of " + name, sign: -1, Format: result.P99Metric.Format, resolution: nanosecond,
		samples: func(r *result.Result) uint64 { return class(r).Committed },
		of: func(r *result.Result) (float64, bool) {
			k := class(r)
			if k.Committed == 0 {
				return float64(r.WindowNS), k.Starved > 0
			}
			return float64(k.Latency.P99NS), true
		},
	}
}

// outage is an availability metric. The time to recover of a run that ends degraded is censored
// at the end of the run.
func outage(d *result.Definition) *Metric {
	return &Metric{
		Name: d.Title(), sign: -1, Format: d.Format,
		resolution: func(r *result.Result) float64 {
			least := max(r.Availability.MinOutageNS, 1)
			if d == &result.DegradedMetric {
				// A slow spell beside a longer outage comes and goes with the seed.
				const shortestDrop = 100e6
				least = max(least, shortestDrop, r.Availability.UnavailableNS)
			}
			return float64(least)
		},
		of: func(r *result.Result) (float64, bool) {
			switch {
			case !r.Faulted():
				return 0, false
			case d == &result.RecoveryMetric && r.Degraded():
				return float64(r.WarmupNS + r.WindowNS - r.Availability.Faults[0].FromNS), true
			default:
				return d.Lookup(r)
			}
		},
	}
}

// figuresOf returns the metrics of runs that differ in their seeds alone, throughput first.
func figuresOf(pairs []pair, tolerance float64) (figures []Change) {
	for i := range judgedBy {
		figures = append(figures, judgedBy[i].figure(pairs))
	}
	switch {
	case !slices.ContainsFunc(pairs, func(p pair) bool { return p.old.StarvedCount+p.new.StarvedCount > 0 }):
	case slices.ContainsFunc(pairs, func(p pair) bool { return starvedDefinition(p.old) != starvedDefinition(p.new) }):
		figures = append(figures, Change{Metric: starvedShare, Assessment: DefinitionsDiffer})
	default:
		figures = append(figures, starvedShare.figure(pairs))
	}
	if classes := pairs[0].old.Classes; len(classes) > 1 {
		for i := range classes {
			figures = append(figures, classTail(classes[i].Name).figure(pairs))
		}
	}
	// The throughput lost is not tested: it derives from two throughputs, which both are.
	for _, d := range []*result.Definition{&result.UnavailableMetric, &result.FailoverMetric, &result.RecoveryMetric, &result.DegradedMetric} {
		if f := outage(d).figure(pairs); f.Seeds > 0 {
			figures = append(figures, f)
		}
	}
	return append(figures, protocolFigures(pairs, tolerance)...)
}

// protocolFigures returns the protocol's counters and registered abort reasons, totals per commit. A
// counter is tested if it has a direction and occurs on both sides: a protocol may start to count
// what it has always done. The rest are shown if they change by more than the tolerance.
func protocolFigures(pairs []pair, tolerance float64) (figures []Change) {
	old, new := sides(pairs)
	for _, d := range result.ProtocolMetrics(slices.Concat(new, old)) {
		m := d.PerCommit()
		j := &Metric{Name: m.Title(), of: func(r *result.Result) (float64, bool) { return m.Of(r) }, Format: m.Format, sign: float64(m.Better), secondary: true}
		f := j.figure(pairs)
		counts := func(r *result.Result) bool { _, ok := r.ProtocolExtra[d.Alias]; return ok }
		if m.Better == metric.Neither || !slices.ContainsFunc(old, counts) || !slices.ContainsFunc(new, counts) {
			f.sign, f.DF = 0, 0
		}
		if f.sign != 0 || f.exceeds(tolerance) {
			figures = append(figures, f)
		}
	}
	return figures
}

// halfThroughput is by batch means or, where there are too few commits for that, what the
// number of independent events would have. Commits during faults are not independent.
func halfThroughput(r *result.Result) float64 {
	if r.Confidence.Batches > 0 || r.WindowNS == 0 || r.Faulted() {
		return result.ThroughputMetric.HalfWidth(r)
	}
	return 1.96 * math.Sqrt(float64(max(r.Committed, 1))) / (float64(r.WindowNS) / 1e9)
}

// peakBelowMean reports whether even the new run's peak throughput is below the old run's mean.
// A run that is slower only because of a few chance stalls reaches its usual rate between them.
func peakBelowMean(p pair) bool {
	series := p.new.OverTime
	if len(series.Commits) < minSteps || p.old.Committed < minCommits {
		return false
	}
	return float64(slices.Max(series.Commits))*1e9 < p.old.Throughput*float64(series.StepNS)
}

// medianAboveTail reports whether the new run's median attempt takes over twice the old run's p99
// latency. One stall can delay most requests in the admission queue, which attempts exclude. The
// margin allows for the higher contention while that queue drains.
func medianAboveTail(p pair) bool {
	return min(p.old.Committed, p.new.Committed) >= minCommits && p.new.AttemptLatency.P50NS > 2*p.old.Latency.P99NS
}

// intervalQuantile is by what the run's intervals are wider than the standard error.
func intervalQuantile(r *result.Result) float64 {
	if r.Confidence.Batches == 0 {
		return 1.96
	}
	return stats.Student95(r.Confidence.Batches - 1)
}

// scaled is the run's value on the scale of the test.
func (m *Metric) scaled(r *result.Result) float64 {
	v, _ := m.of(r)
	if m.resolution != nil {
		return math.Log(max(v, m.resolution(r)))
	}
	return v
}

// variance is that of the difference between two runs by their own intervals, on the scale of the
// test. An interval that spans the larger value is not used.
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
		return "attempts " + r.Setting("starvation-attempts")
	}
	return "time " + r.Setting("starvation-after")
}
