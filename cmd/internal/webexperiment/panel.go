package webexperiment

import (
	"slices"
	"strings"

	"interleave/cmd/internal/webtext"
	"interleave/internal/analysis/dimension"
	"interleave/internal/analysis/rank"
	"interleave/internal/base/units"
	"interleave/internal/render/label"
	"interleave/internal/render/prose"
	"interleave/reports"
)

// configuration is one combination of the values of the swept settings, with the variants that run under it.
type configuration struct {
	values   dimension.Point
	variants []variant
}

// variant is a series in one configuration.
type variant struct {
	id      string
	runs    []*reports.Result // the finished ones, which differ only in their seeds
	missing bool              // some have not finished
}

func (c *configuration) variant(id string) *variant {
	if i := slices.IndexFunc(c.variants, func(v variant) bool { return v.id == id }); i >= 0 {
		return &c.variants[i]
	}
	return nil
}

// title names the values of some dimensions as the form does.
func title(values dimension.Point) string {
	var items []string
	for _, v := range values {
		switch {
		case v.Dimension() == dimension.Keys:
			items = append(items, prose.Capitalized(label.Keys(v.Keys)))
		case v.Text != "":
			items = append(items, webtext.SettingLabel(v.Setting)+": "+webtext.SettingValue(v.Setting, v.Text))
		}
	}
	return strings.Join(items, " · ")
}

// panel has the configurations of one page. They are either the points of lines, or groups of bars.
type panel struct {
	title          string
	axis           dimension.Axis
	xs             []dimension.Value // the value of each configuration on the axis; nil for bars
	configurations []*configuration
}

// maxBars is the number of bars from which a page takes no further configuration.
const maxBars = 24

// panelsOf draws lines along the view's axis. The configurations that lie on no line get bars. all corresponds to the
// view's configurations.
func panelsOf(view *rank.View, all []*configuration) (lines []panel) {
	var others []*configuration
	for _, p := range view.Axis.Panels(view.Points()) {
		if p.Xs == nil {
			others = append(others, all[p.Members[0]])
			continue
		}
		line := panel{title: title(p.Rest), axis: view.Axis, xs: p.Xs}
		for _, i := range p.Members {
			line.configurations = append(line.configurations, all[i])
		}
		lines = append(lines, line)
	}
	return append(lines, barPanels(others)...)
}

func barPanels(all []*configuration) (panels []panel) {
	if len(all) == 0 {
		return nil
	}
	for group := range slices.Chunk(all, max(maxBars/len(all[0].variants), 1)) {
		p := panel{title: title(group[0].values), configurations: group}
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
	return &sweepAxis{Title: name, Cursor: -1, Points: placePoints(p.xs)}
}

// runs returns the finished runs, each once.
func (p *panel) runs() (all []*reports.Result) {
	seen := map[*reports.Result]bool{} // Configurations share a run that the swept setting does not affect.
	for _, c := range p.configurations {
		for _, v := range c.variants {
			for _, r := range v.runs {
				if !seen[r] {
					all, seen[r] = append(all, r), true
				}
			}
		}
	}
	return all
}
