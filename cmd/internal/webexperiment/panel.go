package webexperiment

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"interleave/cmd/internal/webtext"
	"interleave/internal/analysis/runset"
	"interleave/internal/base/units"
	"interleave/internal/render/label"
	"interleave/internal/render/prose"
	"interleave/reports"
)

// configuration is one combination of the values of the swept settings, with the variants that run under it.
type configuration struct {
	values   []runset.Value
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

// position returns the configuration's place along a setting. ok is false unless its value is a number or a duration.
func (c *configuration) position(setting string) (p runset.Position, ok bool) {
	if i := slices.IndexFunc(c.values, func(v runset.Value) bool { return v.Setting == setting }); i >= 0 {
		p = c.values[i].Position()
	}
	return p, p.Number != "" && !math.IsInf(p.Magnitude, 0) && !math.IsNaN(p.Magnitude)
}

// title names the configuration by its values, except for the number that the setting axis has.
func (c *configuration) title(axis string) string {
	var items []string
	for _, v := range c.values {
		switch {
		case v.Setting == "distribution" && v.Setting == axis:
			items = append(items, prose.Capitalized(label.Current.Keys(runset.Distribution{Name: v.Keys.Name})))
		case v.Setting == "distribution":
			items = append(items, prose.Capitalized(label.Current.Keys(v.Keys)))
		case v.Setting == axis && v.Position().Prefix != "":
			items = append(items, webtext.SettingLabel(axis)+": "+v.Position().Prefix+"…")
		case v.Setting != axis && v.Text != "":
			items = append(items, webtext.SettingLabel(v.Setting)+": "+webtext.SettingValue(v.Setting, v.Text))
		}
	}
	return strings.Join(items, " · ")
}

// panel has the configurations of one page. They are either the points of lines, or groups of bars.
type panel struct {
	title          string
	axis           string // the setting along the lines, or "" for bars
	configurations []*configuration
}

// maxBars is the number of bars from which a page takes no further configuration.
const maxBars = 24

// panelsOf draws lines along the numeric setting with the most values. The configurations that lie on no line get bars.
func panelsOf(all []*configuration) []panel {
	axis := axisOf(all)
	var lines []panel
	for _, c := range all {
		if _, ok := c.position(axis); !ok {
			continue
		}
		at := slices.IndexFunc(lines, func(p panel) bool { return p.title == c.title(axis) })
		if at < 0 {
			at, lines = len(lines), append(lines, panel{title: c.title(axis), axis: axis})
		}
		lines[at].configurations = append(lines[at].configurations, c)
	}
	lines = slices.DeleteFunc(lines, func(p panel) bool { return len(p.configurations) == 1 })
	for _, p := range lines {
		slices.SortStableFunc(p.configurations, func(a, b *configuration) int { return cmp.Compare(p.magnitude(a), p.magnitude(b)) })
	}
	others := slices.DeleteFunc(slices.Clone(all), func(c *configuration) bool {
		return slices.ContainsFunc(lines, func(p panel) bool { return slices.Contains(p.configurations, c) })
	})
	return append(lines, barPanels(others)...)
}

func barPanels(all []*configuration) (panels []panel) {
	if len(all) == 0 {
		return nil
	}
	for group := range slices.Chunk(all, max(maxBars/len(all[0].variants), 1)) {
		p := panel{title: group[0].title(""), configurations: group}
		if len(group) > 1 {
			p.title += ", and " + units.Plural(len(group)-1, "other")
		}
		panels = append(panels, p)
	}
	return panels
}

// axisOf names the setting with the most numeric values, or returns "" if none has several.
func axisOf(all []*configuration) (axis string) {
	most := 1
	longest := slices.MaxFunc(all, func(a, b *configuration) int { return len(a.values) - len(b.values) })
	for _, v := range longest.values {
		distinct := map[float64]bool{}
		for _, c := range all {
			if p, ok := c.position(v.Setting); ok {
				distinct[p.Magnitude] = true
			}
		}
		if len(distinct) > most {
			axis, most = v.Setting, len(distinct)
		}
	}
	return axis
}

func (p *panel) magnitude(c *configuration) float64 {
	position, _ := c.position(p.axis)
	return position.Magnitude
}

// sweepAxis returns the horizontal axis of the lines, without its series.
func (p *panel) sweepAxis() *sweepAxis {
	setting := p.axis
	if setting == "distribution" {
		setting = "theta"
	}
	title := webtext.SettingLabel(setting)
	var xs []float64
	var labels []string
	for _, c := range p.configurations {
		position, _ := c.position(p.axis)
		xs, labels = append(xs, position.Magnitude), append(labels, webtext.SettingValue(setting, position.Number))
		if position.Prefix != "" && setting != "theta" { // such as a workload's parameter
			title = strings.TrimRight(position.Prefix, " :=")
		}
	}
	return &sweepAxis{Title: title, Cursor: -1, Points: placePoints(xs, labels, setting != "theta")}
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
