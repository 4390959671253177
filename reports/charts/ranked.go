package charts

import (
	"slices"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/rank"
	"interleave/internal/render/plot"
	"interleave/reports"
)

// ranked returns a slice with the measure by which protocols are ranked, or nil for the default ranking by
// throughput.
func (s *Set) ranked() []measure {
	if s.Overview.Ranking.Default() {
		return nil
	}
	m := s.Overview.Ranking.Metric()
	out := measureOf(plot.Measure{By: rank.ByMetric(m), Kind: "metric " + m.String()})
	if out.By == rank.ByWorstClass { // The figure keeps the name that it has without classes.
		out.Kind = "metric " + metric.Starved
	}
	out.ranked = true
	return []measure{out}
}

// rankedFirst returns the measure by which protocols are ranked, followed by the measures in others that do not
// duplicate it.
func (s *Set) rankedFirst(others []measure) []measure {
	first := s.ranked()
	return append(first, slices.DeleteFunc(slices.Clone(others), func(m measure) bool {
		return first != nil && m.column == first[0].column
	})...)
}

// Ranked is like Throughput, but charts the metric by which protocols are ranked. If scene is nil or has no value
// for that metric, Ranked uses the first configuration that has a value.
func (s *Set) Ranked(scene *reports.Scene) *Chart {
	if scene == nil || !anyEntry(isDefined, scene) {
		all := s.scenes()
		if at := slices.IndexFunc(all, func(x *reports.Scene) bool { return anyEntry(isDefined, x) }); at >= 0 {
			scene = all[at]
		}
	}
	return s.chartOf(scene, s.rankedFirst(measures)[:1])
}
