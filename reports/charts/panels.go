package charts

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/analysis/runset"
	"interleave/internal/render/label"
	"interleave/reports"
)

// panel holds the configurations that one chart shows: either several that differ in one numeric setting (a line
// chart), or a single one (a bar chart).
type panel struct {
	title, caption string // the stable name of its configurations, and its display form
	axis           string // the setting on the x axis
	scenes         []*reports.Scene
	xs             []float64 // the setting's values; nil for a single configuration
	ticks          []string  // the same values as text
}

// panelsAlong divides a comparison into panels, within each of which only the setting axis varies.
func panelsAlong(o *reports.Overview, axis string) []panel {
	var panels []panel
	for i := range o.Scenes {
		s := &o.Scenes[i]
		x, ok := number(setting(s, axis))
		if !ok {
			panels = append(panels, panel{title: s.Title, caption: s.Label, scenes: []*reports.Scene{s}})
			continue
		}
		title := titleWithout(o, s, axis, label.Stable)
		at := slices.IndexFunc(panels, func(p panel) bool { return p.xs != nil && p.title == title })
		if at < 0 {
			at = len(panels)
			panels = append(panels, panel{title: title, caption: titleWithout(o, s, axis, label.Current), axis: axis})
		}
		p := &panels[at]
		place, _ := slices.BinarySearchFunc(p.xs, x, cmp.Compare[float64])
		p.xs, p.scenes = slices.Insert(p.xs, place, x), slices.Insert(p.scenes, place, s)
		p.ticks = slices.Insert(p.ticks, place, setting(s, axis))
	}
	for i := range panels {
		if p := &panels[i]; len(p.scenes) == 1 {
			*p = panel{title: p.scenes[0].Title, caption: p.scenes[0].Label, scenes: p.scenes}
		}
	}
	return panels
}

// swept returns a column for the setting on the x axis, unless the table already has one.
func (p *panel) swept(s *Set) []column {
	if p.xs == nil || slices.Contains(s.Overview.Heads, p.axis) {
		return nil
	}
	return []column{{plain(p.axis), func(e *reports.Entry) Cell { return plain(e.Runs[0].Setting(p.axis)) }}}
}

// entryNamed returns a protocol's entry in a configuration, or nil if the protocol did not run in it.
func entryNamed(scene *reports.Scene, protocol string) *reports.Entry {
	if at := slices.IndexFunc(scene.Entries, func(e reports.Entry) bool { return e.Name == protocol }); at >= 0 {
		return &scene.Entries[at]
	}
	return nil
}

// setting returns the value of a setting in a configuration. Some protocols may not use the setting, so the value
// comes from the first protocol that does.
func setting(s *reports.Scene, name string) string {
	for i := range s.Entries {
		if value := s.Entries[i].Runs[0].Setting(name); value != "" {
			return value
		}
	}
	return ""
}

// axisParams are the workload parameters that can be on the x axis. Any other keeps a chart for each of its
// values, because the names of figure files must not change.
var axisParams = []string{"multi-home", "foreign-home"}

// axisOf names the numeric setting with the most values, or returns "" if there is none. It ignores a setting that
// varies only together with another, as the number of keys does with the workload, because that makes no line.
func axisOf(o *reports.Overview) string {
	candidates := slices.Clone(o.Heads)
	if at := slices.Index(candidates, "distribution"); at >= 0 {
		candidates[at] = "theta" // theta is the numeric parameter within the distribution setting
	}
	if slices.Contains(candidates, "workload-param") {
		candidates = append(candidates, axisParams...)
	}
	axis, most := "", 1
	for _, name := range candidates {
		values := map[float64]bool{}
		for i := range o.Scenes {
			if x, ok := number(setting(&o.Scenes[i], name)); ok {
				values[x] = true
			} else if name != "theta" {
				clear(values)
				break
			}
		}
		if len(values) > most && slices.ContainsFunc(panelsAlong(o, name), func(p panel) bool { return p.xs != nil }) {
			axis, most = name, len(values)
		}
	}
	return axis
}

// number parses a setting's value. It converts a duration to nanoseconds.
func number(text string) (float64, bool) {
	if d, err := time.ParseDuration(text); err == nil {
		return float64(d), true
	}
	x, err := strconv.ParseFloat(text, 64)
	return x, err == nil && !math.IsInf(x, 0) && !math.IsNaN(x)
}

// titleWithout names a configuration by its swept settings, except the setting on the x axis.
func titleWithout(o *reports.Overview, s *reports.Scene, axis string, naming label.Naming) string {
	var parts []string
	for i, name := range o.Heads {
		switch name {
		case axis:
		case "distribution":
			keys := runset.DistributionOf(s.Entries[0].Runs[0])
			if axis == "theta" {
				keys.Theta = ""
			}
			parts = append(parts, naming.Keys(keys))
		case "workload-param":
			params := slices.DeleteFunc(strings.Split(s.Values[i], ", "), func(p string) bool { return strings.HasPrefix(p, axis+"=") })
			if len(params) > 0 {
				parts = append(parts, name+" "+strings.Join(params, ", "))
			}
		default:
			parts = append(parts, naming.Setting(name)+" "+s.Values[i])
		}
	}
	return strings.Join(parts, ", ")
}
