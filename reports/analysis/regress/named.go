package regress

import (
	"slices"
	"strings"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/runset"
	"interleave/reports/result"
)

// testedForm returns the form of a metric that does not depend on the length of a run, which for a total is per commit.
// The commits, and the throughput that a fault costs, are tested as throughputs.
func testedForm(m metric.Metric) metric.Metric {
	if name := strings.TrimSuffix(m.Name, metric.PerCommitSuffix); name != "committed" && name != result.ThroughputLostMetric.Name {
		return m.PerCommit()
	}
	throughput := result.ThroughputMetric.Metric
	throughput.Class = m.Class
	return throughput
}

// named returns the Metric that tests a metric which only the user has asked for.
func named(id metric.Metric, r *result.Result) *Metric {
	for _, group := range runset.Groups(r) {
		if (MetricTolerance{Metric: id}).names(group) { // The user may have spelled it differently.
			id.Class = group
		}
	}
	m := measured(id)
	m.named = true
	if id.PerClass {
		m.samples = func(r *result.Result) uint64 { return m.requestsIn(r).Committed }
	}
	if id.Unit == metric.Time {
		m.resolution = nanosecond
	}
	return m
}

// withNamed adds the changes of the metrics that the user has named, unless they are among the usual changes.
func withNamed(changes []Change, pairs []pair, tolerance Tolerance) []Change {
	old, new := sides(pairs)
	for _, id := range tolerance.named() {
		m := named(id, pairs[0].old)
		if slices.ContainsFunc(changes, func(c Change) bool { return c.Name == m.Name && c.id.Name == m.id.Name }) {
			continue
		}
		// The median that stands in for the p99 of a small group has the same name as the group's p50.
		changes = slices.DeleteFunc(changes, func(c Change) bool { return c.Name == m.Name })
		switch c := m.change(pairs); {
		case c.Seeds > 0:
			changes = append(changes, c)
		case definedIn(slices.Concat(old, new), m.id):
			c.Assessment = OneSided
			changes = append(changes, c)
		}
	}
	return changes
}
