package charts

import (
	"slices"
	"strings"

	"interleave/reports/render/draw"
	"interleave/reports/render/overview"
	"interleave/reports/render/ranktext"
)

// atBestValues returns the set whose configurations have each protocol at its own best values, as the table of the answer
// has them. It returns nil unless that needs charts of its own; see rank.View.AtBestValues.
func (s *Set) atBestValues() *Set {
	view := s.view.AtBestValues()
	if view == nil {
		return nil
	}
	best, entries := *s, variantsIn(s.confs...)
	best.confs, best.focus, best.optima = nil, view.Focus(), nil
	for _, c := range view.Configurations {
		conf := &configuration{Values: c.Values, title: ranktext.StableTitle(c.Values), label: ranktext.Title(&c), origins: map[string]*configuration{}}
		for _, v := range c.Variants {
			at := slices.IndexFunc(entries, func(e *overview.Entry) bool { return e.Runs[0] == v.Runs[0] })
			if at < 0 { // The caller has removed it from the overview.
				return nil
			}
			conf.Variants, conf.origins[v.ID] = append(conf.Variants, *entries[at]), s.confOf[entries[at]]
		}
		for _, v := range variantsIn(conf) {
			s.confOf[v] = conf
		}
		best.confs = append(best.confs, conf)
	}
	best.panels = best.panelsAlong(view.Axis)
	for i := range best.panels {
		p := &best.panels[i]
		p.title += " best"
		s.captions[p.title] = strings.TrimPrefix(p.caption+", "+ranktext.AtBestValues(view.Of), ", ")
	}
	return &best
}

// AtBestValues reports whether the chart has each protocol at its own best values.
func (c *Chart) AtBestValues() bool {
	return len(c.subject.confs) > 0 && c.subject.confs[0].origins != nil
}

func (s *Set) isOptimum(v *overview.Entry) bool { return s.optima[v.Runs[0]] }

const ringRadius = 8.0

// drawRing marks an optimum or a peak.
func drawRing(c *draw.Canvas, x, y float64) {
	var ring draw.Path
	ring.Circle(x, y, ringRadius)
	c.Path("range", ring)
}
