package charts

import (
	"slices"

	"interleave/reports/analysis/rank"
	"interleave/reports/render/overview"
	"interleave/reports/render/plot"
	"interleave/reports/result"
)

// ranked returns the measure by which protocols are ranked, or nil if that is throughput. The missed share follows
// goodput.
func (s *Set) ranked() []measure {
	m := s.Overview.Ranking.Metric()
	if m == rank.ByThroughput.Metric() {
		return nil
	}
	out := measureOf(plot.Measure{By: rank.ByMetric(m), Kind: "metric " + m.String()})
	out.ranked = true
	if out.By == rank.ByGoodput {
		return []measure{out, measureOf(plot.Missed)}
	}
	return []measure{out}
}

// rate returns the measure that load curves have on their x-axis, and that a search for a peak maximizes.
func (s *Set) rate() *measure {
	if result.HasDeadlines(runsIn(s.confs...)...) {
		return new(measureOf(plot.Goodput))
	}
	return &measures[0]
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
func (s *Set) Ranked(scene *overview.Scene) *Chart {
	conf := s.converted(scene)
	if conf == nil || !anyVariant(isDefined, conf) {
		if at := slices.IndexFunc(s.confs, func(x *configuration) bool { return anyVariant(isDefined, x) }); at >= 0 {
			conf = s.confs[at]
		}
	}
	return s.chartOf(conf, s.rankedFirst(measures)[:1])
}
