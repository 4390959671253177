package regress

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/percentile"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

// groupMetrics returns the metrics that are tested for a transaction class or a client zone. In the total, a gain for
// many requests can hide a loss for a few.
func groupMetrics(group string) []*Metric {
	return []*Metric{ofGroup(&result.ThroughputMetric, group), groupTail(group), ofGroup(&result.StarvedMetric, group)}
}

func ofGroup(d *result.Definition, group string) *Metric {
	id := d.Metric
	id.Class = group
	m := measured(id)
	m.samples = func(r *result.Result) uint64 { return m.requestsIn(r).Committed }
	return m
}

// groupTail returns the p99 latency of a group.
func groupTail(group string) *Metric {
	return groupLatency(group, func(l *result.Latency) int64 { return l.P99NS })
}

// groupMedian returns the median latency of a group. It stands in for the p99 of a small group, which is merely the latency
// of its slowest request, and can vary too much to show that all requests have become slower. It has the p99's tolerance.
func groupMedian(group string) *Metric {
	m := groupLatency(group, func(l *result.Latency) int64 { return l.P50NS })
	m.Name, m.secondary = strings.Replace(m.Name, "p99", "p50", 1), true
	return m
}

// groupLatency returns a percentile of a group's latency. If no request commits, although one has starved or has been in
// progress for the whole window, the value is censored at the age of the oldest. Leaving out such a run would discard the
// very seeds on which the group was slowest.
func groupLatency(group string, of func(*result.Latency) int64) *Metric {
	m := ofGroup(&result.P99Metric, group)
	m.resolution = nanosecond
	m.of = func(r *result.Result) (float64, bool) {
		k := m.requestsIn(r)
		if k.Committed > 0 {
			return float64(of(&k.Latency)), true
		}
		ages, _ := percentile.Decode(k.UnfinishedHistogram) // ReadJSON has checked it
		oldest := ages.At(100)
		return float64(max(oldest, r.WindowNS)), k.Starved > 0 || oldest > r.WindowNS
	}
	return m
}

// needsMedian reports whether a group has too few commits for a p99, and enough seeds to confirm a change of its median.
func needsMedian(group string, pairs []pair) bool {
	old, new := sides(pairs)
	m := groupTail(group)
	oldCommits, _ := m.countIn(old)
	newCommits, _ := m.countIn(new)
	return min(oldCommits, newCommits) < fewestForP99 && min(len(old), len(new)) >= minTailSeeds
}

// fewestForP99 is the number of commits of which ten lie beyond the p99.
const fewestForP99 = 1000

// countIn returns the numbers of commits and of requests that the metric summarizes in the runs.
func (m *Metric) countIn(runs []*result.Result) (commits, requests float64) {
	for _, r := range runs {
		k := m.requestsIn(r)
		commits += float64(k.Committed)
		requests += float64(k.Requests())
	}
	return commits, requests
}

func (m *Metric) inGroup() bool { return m.id.PerClass && m.id.Class != metric.All }

// requestsIn returns the requests that the metric summarizes. A group that the run lacks is empty.
func (m *Metric) requestsIn(r *result.Result) *result.Class {
	return cmp.Or(r.MeasuredClass(m.id.Class), &result.Class{})
}

// withinSamplingError reports whether a group has so few requests that chance may explain the change of a rate or a share.
func (c *Change) withinSamplingError(pairs []pair) bool {
	const standardErrors = 4
	old, new := sides(pairs)
	var commits, requests [2]float64
	commits[0], requests[0] = c.countIn(old)
	commits[1], requests[1] = c.countIn(new)
	switch fewest := min(commits[0], commits[1]); {
	case c.Share:
		return math.Abs(c.Difference) <= standardErrors*stats.DifferenceError(c.Old, max(1, requests[0]), c.New, max(1, requests[1]))
	case c.id.Unit == metric.Rate && fewest == 0:
		return commits[0]+commits[1] <= standardErrors*standardErrors
	case c.id.Unit == metric.Rate: // commits are taken as a Poisson process
		return math.Abs(math.Log(c.New/c.Old)) <= standardErrors*math.Sqrt(1/commits[0]+1/commits[1])
	default:
		return fewest < minCommits
	}
}

// hides reports whether c is a total whose gain may come at the expense of the group of another change.
func (c *Change) hides(other *Change) bool {
	return !c.inGroup() && other.inGroup() && other.fails()
}

// withoutEchoes drops the changes of groups that only repeat a change of their total, and a median beside the p99 or the mean
// for which it stands in.
func withoutEchoes(changes []*Change) []*Change {
	const standsOut = 1.5
	return slices.DeleteFunc(slices.Clone(changes), func(c *Change) bool {
		return slices.ContainsFunc(changes, func(other *Change) bool {
			repeatsTotal := !other.inGroup() && nameInGroups(other.id) == nameInGroups(c.id) && c.Size() < standsOut*other.Size()
			repeatsTail := c.secondary && !other.secondary && other.id == c.id
			repeatsMean := c.Metric == medianLatency && other.typical && other != c
			return c.inGroup() && (repeatsTotal || repeatsTail) || repeatsMean
		})
	})
}
