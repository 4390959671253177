package regress

import (
	"cmp"
	"math"
	"slices"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/stats"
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

// groupTail returns the p99 latency of a group. If its requests starve and none commits, the value is censored at the
// length of the window.
func groupTail(group string) *Metric {
	m := ofGroup(&result.P99Metric, group)
	m.resolution = nanosecond
	m.of = func(r *result.Result) (float64, bool) {
		k := m.requestsIn(r)
		if k.Committed == 0 {
			return float64(r.WindowNS), k.Starved > 0
		}
		return float64(k.Latency.P99NS), true
	}
	return m
}

func (m *Metric) inGroup() bool { return m.id.PerClass && m.id.Class != metric.All }

// requestsIn returns the requests that the metric summarizes. A group that the run lacks is empty.
func (m *Metric) requestsIn(r *result.Result) *result.Class {
	return cmp.Or(r.MeasuredClass(m.id.Class), &result.Class{})
}

// withinSamplingError reports whether a group has so few requests that chance may explain its change. The rule for large
// losses has no correction for multiple tests, so without this check every small group would add false positives.
func (c *Change) withinSamplingError(pairs []pair) bool {
	const (
		standardErrors = 4
		fewestForP50   = 5
		fewestForP99   = 1000 // ten of them lie beyond the p99
	)
	var commits, requests [2]float64
	shifted := true    // on every seed, the median of one side exceeds the p99 of the other
	consistent := true // every seed agrees on the direction; one stall can dominate the mean of the p99
	for _, p := range pairs {
		fast, slow := c.requestsIn(p.old), c.requestsIn(p.new)
		for side, k := range []*result.Class{fast, slow} {
			commits[side] += float64(k.Committed)
			requests[side] += float64(k.Requests())
		}
		if !c.worsened() {
			fast, slow = slow, fast
		}
		consistent = consistent && (slow.Committed == 0 || slow.Latency.P99NS > fast.Latency.P99NS)
		shifted = shifted && (slow.Committed == 0 || slow.Latency.P50NS > fast.Latency.P99NS)
	}
	switch fewest := min(commits[0], commits[1]); {
	case c.Share:
		return math.Abs(c.Difference) <= standardErrors*stats.DifferenceError(c.Old, max(1, requests[0]), c.New, max(1, requests[1]))
	case c.id.Unit == metric.Rate && fewest == 0:
		return commits[0]+commits[1] <= standardErrors*standardErrors
	case c.id.Unit == metric.Rate: // commits are taken as a Poisson process
		return math.Abs(math.Log(c.New/c.Old)) <= standardErrors*math.Sqrt(1/commits[0]+1/commits[1])
	case shifted:
		return min(requests[0], requests[1]) < fewestForP50 && max(commits[0], commits[1]) < minCommits
	case !consistent:
		return true
	case max(c.Old, c.New) > largeTailFactor*largeTailFactor*min(c.Old, c.New):
		return fewest < minCommits
	default:
		return fewest < fewestForP99
	}
}

// hides reports whether c is a total whose gain may come at the expense of the group of another change.
func (c *Change) hides(other *Change) bool {
	possible := other.id.Name == c.id.Name && other.suspect() && !other.sparse
	return !c.inGroup() && other.inGroup() && (other.fails() || possible)
}

// withoutEchoes drops the changes of groups that only repeat a change of their total.
func withoutEchoes(changes []*Change) []*Change {
	const standsOut = 1.5
	return slices.DeleteFunc(slices.Clone(changes), func(c *Change) bool {
		return c.inGroup() && slices.ContainsFunc(changes, func(total *Change) bool {
			return !total.inGroup() && total.id.Name == c.id.Name && c.Size() < standsOut*total.Size()
		})
	})
}
