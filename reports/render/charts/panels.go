package charts

import (
	"cmp"
	"slices"
	"strings"

	"interleave/internal/base/names"
	"interleave/reports/analysis/dimension"
	"interleave/reports/render/overview"
	"interleave/reports/render/ranktext"
)

// panel holds the configurations that one chart shows: either several along an axis, or a single one.
type panel struct {
	title, caption string // the stable name of its configurations, and its display form
	axis           dimension.Axis
	confs          []*configuration
	xs             []dimension.Value // the value of each configuration on the axis; nil for a single configuration
	rest           dimension.Point   // the values that the configurations share
}

func (p *panel) hasLines() bool { return p.xs != nil && !p.axis.Discrete }

// panelsAlong divides the comparison into panels.
func (s *Set) panelsAlong(a dimension.Axis) (panels []panel) {
	var points []dimension.Point
	for _, conf := range s.confs {
		points = append(points, conf.Values)
	}
	for _, from := range a.Panels(points) {
		first := s.confs[from.Members[0]]
		p := panel{title: first.title, caption: first.label, xs: from.Xs, rest: from.Rest}
		for _, i := range from.Members {
			p.confs = append(p.confs, s.confs[i])
		}
		if p.xs != nil {
			p.axis, p.title, p.caption = a, s.stableTitle(first, a, p.rest), ranktext.PointTitle(p.rest)
		}
		panels = append(panels, p)
	}
	return panels
}

// stableTitle names the values in rest, which the configurations along an axis share with conf.
func (s *Set) stableTitle(conf *configuration, a dimension.Axis, rest dimension.Point) string {
	var items []string
	for _, head := range s.Overview.Heads {
		if at := slices.IndexFunc(rest, func(v dimension.Value) bool { return v.Setting == head }); at >= 0 {
			items = append(items, cmp.Or(ranktext.StableTitle(rest[at:at+1]), head+" "))
		}
		if head != dimension.WorkloadParam {
			continue
		}
		// The names of released files also have the parameters that are not swept, and settings without a value.
		withFixed := a.Within == "" && s.view.Layout.X+s.view.Layout.Panels == ""
		var params []string
		run := conf.Variants[0].Runs[0]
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
	return []column{{plain(name), func(v *overview.Entry) Cell { return plain(v.Runs[0].Setting(key)) }}}
}

// axisNotes returns the footnotes that explain the rings, and say what else changes along the axis, and what does not.
func (p *panel) axisNotes(s *Set) (notes []string) {
	if p.xs == nil {
		return nil
	}
	var following, constant []string
	for _, d := range slices.Concat(p.axis.Following, s.view.Following) {
		if d.Text(p.confs[0].Variants[0].Runs[0]) != d.Text(p.confs[len(p.confs)-1].Variants[0].Runs[0]) {
			following = append(following, d.Name())
		}
	}
	for _, v := range variantsIn(p.confs[0]) {
		if last := p.confs[len(p.confs)-1].named(v.Name); last != nil && len(p.confs) > 1 && last.Runs[0] == v.Runs[0] {
			constant = append(constant, displayName(v))
		}
	}
	if anyVariant(s.isOptimum, p.confs...) {
		notes = append(notes, ranktext.RingsNote(s.view.By))
	}
	if following != nil {
		notes = append(notes, "Also varied: "+strings.Join(following, ", "))
	}
	if constant != nil {
		notes = append(notes, "Run once for all values of "+p.axis.Name()+": "+strings.Join(slices.Sorted(slices.Values(constant)), ", "))
	}
	return notes
}
