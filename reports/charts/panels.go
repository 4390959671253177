package charts

import (
	"cmp"
	"slices"
	"strings"

	"interleave/internal/analysis/dimension"
	"interleave/internal/base/names"
	"interleave/internal/render/ranktext"
	"interleave/reports"
)

// panel holds the configurations that one chart shows: either several along an axis, or a single one.
type panel struct {
	title, caption string // the stable name of its configurations, and its display form
	axis           dimension.Axis
	scenes         []*reports.Scene
	xs             []dimension.Value // the value of each scene on the axis; nil for a single configuration
	rest           dimension.Point   // the values that the scenes share
}

func (p *panel) hasLines() bool { return p.xs != nil && !p.axis.Discrete }

// panelsAlong divides the comparison into panels.
func (s *Set) panelsAlong(a dimension.Axis) (panels []panel) {
	scenes := s.scenes()
	for _, from := range a.Panels(s.points) {
		first := from.Members[0]
		p := panel{title: scenes[first].Title, caption: scenes[first].Label, xs: from.Xs, rest: from.Rest}
		for _, i := range from.Members {
			p.scenes = append(p.scenes, scenes[i])
		}
		if p.xs != nil {
			p.axis, p.title, p.caption = a, s.stableTitle(scenes[first], a, p.rest), ranktext.PointTitle(p.rest)
		}
		panels = append(panels, p)
	}
	return panels
}

// stableTitle names the values in rest, which the configurations along an axis share with scene.
func (s *Set) stableTitle(scene *reports.Scene, a dimension.Axis, rest dimension.Point) string {
	var items []string
	for _, head := range s.Overview.Heads {
		if at := slices.IndexFunc(rest, func(v dimension.Value) bool { return v.Setting == head }); at >= 0 {
			items = append(items, cmp.Or(ranktext.StableTitle(rest[at:at+1]), head+" "))
		}
		if head != dimension.WorkloadParam {
			continue
		}
		// The names of released files also have the parameters that are not swept, and settings without a value.
		withFixed := s.view.Layout.Former || a.Within == "" && s.view.Layout.X+s.view.Layout.Panels == ""
		var params []string
		run := scene.Entries[0].Runs[0]
		for _, name := range run.Params(head) {
			d := dimension.Dimension{Setting: name, Within: head}
			if v := rest.Of(d); v.Text != "" {
				params = append(params, name+"="+v.Text)
			} else if withFixed && d != a.Dimension && !slices.Contains(a.Following, d) && !slices.Contains(s.view.Following, d) {
				params = append(params, name+"="+d.Text(run))
			}
		}
		if params != nil || withFixed && run.Setting(head) == "" {
			items = append(items, head+" "+strings.Join(params, ", "))
		}
	}
	return strings.Join(items, ", ")
}

// swept returns a column for the dimension on the x-axis, unless the table already has one.
func (p *panel) swept(s *Set) []column {
	if p.xs == nil {
		return nil
	}
	return s.columnOf(p.axis)
}

// columnOf returns a column for the values of an axis, unless every table has one.
func (s *Set) columnOf(a dimension.Axis) []column {
	name, key := names.Resolve(a.Name()), a.Key()
	if slices.Contains(s.Overview.Heads, name) || a.Dimension == dimension.Rows {
		return nil
	}
	if a.Dimension == dimension.Keys {
		key = name
	}
	return []column{{plain(name), func(e *reports.Entry) Cell { return plain(e.Runs[0].Setting(key)) }}}
}

// axisNotes returns the footnotes that say what else changes along the axis, and what does not.
func (p *panel) axisNotes(s *Set) (notes []string) {
	if p.xs == nil {
		return nil
	}
	var following, constant []string
	for _, d := range slices.Concat(p.axis.Following, s.view.Following) {
		if d.Text(p.scenes[0].Entries[0].Runs[0]) != d.Text(p.scenes[len(p.scenes)-1].Entries[0].Runs[0]) {
			following = append(following, d.Name())
		}
	}
	for i := range p.scenes[0].Entries {
		e := &p.scenes[0].Entries[i]
		if last := entryNamed(p.scenes[len(p.scenes)-1], e.Name); last != nil && len(p.scenes) > 1 && last.Runs[0] == e.Runs[0] {
			constant = append(constant, displayName(e))
		}
	}
	if following != nil {
		notes = append(notes, "Also varied: "+strings.Join(following, ", "))
	}
	if constant != nil {
		notes = append(notes, "Run once for all values of "+p.axis.Name()+": "+strings.Join(slices.Sorted(slices.Values(constant)), ", "))
	}
	return notes
}

// entryNamed returns a protocol's entry in a configuration, or nil if the protocol did not run in it.
func entryNamed(scene *reports.Scene, protocol string) *reports.Entry {
	if at := slices.IndexFunc(scene.Entries, func(e reports.Entry) bool { return e.Name == protocol }); at >= 0 {
		return &scene.Entries[at]
	}
	return nil
}
