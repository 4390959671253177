package charts

import (
	"slices"

	"interleave/reports/render/plot"
	"interleave/reports/result"
)

// Main returns the four small charts of a report's first screen, for each of a sample of the panels. The first group has
// the values of the answer's table: those of the configuration with the index focus, unless each protocol is at its own best
// values. The first chart of a group has the ranking's metric, and a chart without values is left out. The charts have no
// legends, but a group has one if it needs it. There are no groups if nothing committed.
func (s *Set) Main(focus int) []Group {
	runs := runsIn(s.confs...)
	var by []measure
	for _, m := range plot.MainFor(result.HasDeadlines(runs...)) {
		by = append(by, measureFor(m, runs))
	}
	ranked := s.rankedFirst(measures)[0]
	// The ranking's metric replaces its like, such as the p99 latency of all classes, or else the last.
	like := slices.IndexFunc(by, func(m measure) bool { return m.By.Metric().Name == ranked.By.Metric().Name })
	if like < 0 {
		like = len(by) - 1
	}
	return s.smallGroups(focus, slices.Concat([]measure{ranked}, by[:like], by[like+1:]))
}

// ByClass is like Main, with three charts for each transaction class: throughput, p99 latency and the starved share or,
// with deadlines, goodput, p99 latency and the missed share. It returns nil unless there are several classes.
func (s *Set) ByClass(focus int) []Group {
	if s.classes == nil {
		return nil
	}
	var by []measure
	for i, class := range s.classes {
		share := s.starvation()[i]
		if s.rate().Measure == plot.Goodput {
			share = measureOf(plot.Missed).in(class)
		}
		by = append(by, s.rate().in(class), s.latencies()[i], share)
	}
	return s.smallGroups(focus, by)
}

func (s *Set) smallGroups(focus int, by []measure) (groups []Group) {
	if s.best != nil {
		groups = s.best.smallGroups(s.best.focus, by)
	}
	hasFocus := func(p panel) bool {
		return 0 <= focus && focus < len(s.confs) && slices.Contains(p.confs, s.confs[focus])
	}
	panels := slices.DeleteFunc(slices.Clone(s.samplePanels(s.panels)), hasFocus)
	if at := slices.IndexFunc(s.panels, hasFocus); at >= 0 {
		panels = slices.Insert(panels, 0, s.panels[at])
	}
	small := *s
	small.format = s.reduced()
	return append(groups, small.compare(panels, by)...)
}
