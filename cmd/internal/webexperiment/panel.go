package webexperiment

import (
	"slices"
	"strings"

	"interleave/cmd/internal/webtext"
	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
)

// runsIn returns the finished runs of a series in a configuration. ok is false if the series does not run there.
func runsIn(c *rank.Configuration, id string) (runs []*reports.Result, ok bool) {
	if v := c.WithID(id); v != nil {
		return v.Runs, true
	}
	return nil, false
}

// title names the values of some dimensions as the form does.
func title(values dimension.Point) string {
	var items []string
	for _, v := range values {
		switch {
		case v.Dimension() == dimension.Keys:
			items = append(items, prose.Capitalized(label.Keys(v.Keys)))
		case v.Text != "":
			items = append(items, webtext.SettingLabel(v.Setting)+": "+webtext.SweptValue(v.Dimension(), v.Text))
		}
	}
	return strings.Join(items, " · ")
}

// panel has the configurations of one page. They are either the points of lines, or groups of bars.
type panel struct {
	title          string
	axis           dimension.Axis
	xs             []dimension.Value // the value of each configuration on the axis; nil for bars
	configurations []*rank.Configuration
}

// maxBars is the number of bars from which a page takes no further configuration.
const maxBars = 24

// panelsOf draws lines along the view's axis. The configurations that lie on no line get bars. all corresponds to the
// view's configurations.
func panelsOf(view *rank.View, all []rank.Configuration) (lines []panel) {
	var others []*rank.Configuration
	for _, p := range view.Axis.Panels(view.Points()) {
		if p.Xs == nil {
			others = append(others, &all[p.Members[0]])
			continue
		}
		line := panel{title: title(p.Rest), axis: view.Axis, xs: p.Xs}
		for _, i := range p.Members {
			line.configurations = append(line.configurations, &all[i])
		}
		lines = append(lines, line)
	}
	return append(lines, barPanels(others)...)
}

// bestPanels is panelsOf for the result of rank.View.AtBestValues.
func bestPanels(best *rank.View) []panel {
	panels := panelsOf(best, best.Configurations)
	for i := range panels {
		panels[i].title = strings.TrimPrefix(panels[i].title+" · "+prose.Capitalized(ranktext.AtBestValues(best.Of)), " · ")
	}
	return panels
}

func isAtBestValue(v rank.Variant) bool { return len(v.Point) > 0 }

func barPanels(all []*rank.Configuration) (panels []panel) {
	if len(all) == 0 {
		return nil
	}
	for group := range slices.Chunk(all, max(maxBars/len(all[0].Variants), 1)) {
		p := panel{title: title(group[0].Values), configurations: group}
		if len(group) > 1 {
			p.title += ", and " + units.Plural(len(group)-1, "other")
		}
		panels = append(panels, p)
	}
	return panels
}

// sweepAxis returns the horizontal axis of the lines, without its series.
func (p *panel) sweepAxis() *sweepAxis {
	name, unit := p.axis.Title()
	if unit != "" {
		name += " (" + unit + ")"
	}
	return &sweepAxis{Title: name, Cursor: len(p.xs) - 1, Points: placePoints(p.xs)}
}

// has reports whether a condition holds for any variant.
func (p *panel) has(condition func(rank.Variant) bool) bool {
	return slices.ContainsFunc(p.configurations, func(c *rank.Configuration) bool { return slices.ContainsFunc(c.Variants, condition) })
}

// runs returns the finished runs, each once.
func (p *panel) runs() (all []*reports.Result) {
	seen := map[*reports.Result]bool{} // Configurations share a run that the swept setting does not affect.
	for _, c := range p.configurations {
		for _, v := range c.Variants {
			for _, r := range v.Runs {
				if !seen[r] {
					all, seen[r] = append(all, r), true
				}
			}
		}
	}
	return all
}
