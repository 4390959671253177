package cli

import (
	"slices"

	"github.com/spf13/cobra"

	"interleave/experiments/htmlreport"
	"interleave/internal/base/settingtable"
	"interleave/reports"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/sim/spec"
)

// layoutFlags arrange the charts and tables. Like --metric, each overrides the spec key of its name, so that the
// spec of an --out directory reproduces its figures.
type layoutFlags struct{ x, panels, relativeTo, yScale, width string }

// layoutNames are the names of the flags, and of their spec keys.
var layoutNames = settingtable.LayoutKeys

func (f *layoutFlags) define(c *cobra.Command) {
	const swept = "a swept setting or parameter"
	textVar(c, &f.x, "x", swept, "put the setting or parameter with this `name` on the x-axis of the charts, and in the columns of the tables; one that is not numeric gives grouped bars")
	textVar(c, &f.panels, "panels", swept+", or metric", "draw figures two columns wide, with a panel for each value of the setting or parameter with this `name`, or for each metric with --panels metric")
	textVar(c, &f.relativeTo, "relative-to", "the name of a row, such as a protocol", "show ratios to this baseline `row`, with confidence intervals that are paired by seed")
	choiceVar(c, &f.yScale, "y-scale", []string{string(dimension.Linear), string(dimension.Log)}, "`scale` of the metric's axis in the charts: linear or log; by default it depends on the data")
	textVar(c, &f.width, "figure-width", "a width such as 120mm", "`width` of the figures, instead of 85mm, or 176mm with --panels")
}

// record sets the spec keys of the given flags.
func (f *layoutFlags) record(s *spec.Spec) error {
	for i, value := range []string{f.x, f.panels, f.relativeTo, f.yScale, f.width} {
		if value == "" {
			continue
		}
		if err := s.Set(layoutNames[i], value); err != nil {
			return bad(err)
		}
	}
	return nil
}

// hasLayout reports whether a spec makes any choice of layout.
func hasLayout(s *spec.Spec) bool {
	return slices.ContainsFunc(layoutNames, func(name string) bool { return s.Get(name) != "" })
}

// check rejects a flag that names something which the results do not have. Such a key of the spec gets only a note,
// because a flag may have narrowed the sweep.
func (f *layoutFlags) check(env *environment, s *spec.Spec, results []*reports.Result) error {
	if !hasLayout(s) {
		return nil
	}
	l := htmlreport.Layout(s)
	_, err := rank.NewView(rank.By{}, results, l)
	if err == nil {
		return nil
	}
	l.Panels, l.RelativeTo = f.panels, f.relativeTo
	if f.x == "" { // The spec's x-axis decides what the rows are called, so it stays if it is valid.
		if _, errX := rank.NewView(rank.By{}, results, dimension.Layout{X: l.X}); errX != nil {
			l.X = ""
		}
	}
	if _, err := rank.NewView(rank.By{}, results, l); err != nil {
		return bad(err)
	}
	env.notef("ignoring the spec's %v", err)
	return nil
}
