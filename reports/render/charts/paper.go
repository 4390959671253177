package charts

import (
	"slices"

	"interleave/reports/analysis/dimension"
	"interleave/reports/render/overview"
	"interleave/reports/render/seriesstyle"
)

// ForPaper is like New, for charts that are exported with Chart.Figure. They have the width that the layout asks for,
// and the names that the literature has for the protocols.
func ForPaper(o *overview.Overview) *Set {
	var layout dimension.Layout
	if o.View != nil {
		layout = o.View.Layout
	}
	s := newSet(o, paperFormat(layout))
	s.keepProtocolColour()
	return s
}

// keepProtocolColour gives the variants of a single protocol its colour, because the other colours stand for other
// protocols elsewhere in a paper. It makes an exception for many variants along an x-axis, which only a legend names.
func (s *Set) keepProtocolColour() {
	protocol := s.confs[0].Variants[0].Runs[0].Protocol()
	several := anyVariant(func(v *overview.Entry) bool { return v.Runs[0].Protocol() != protocol }, s.confs...)
	crowded := len(s.Protocols) > seriesstyle.MaxVariants && slices.ContainsFunc(s.panels, func(p panel) bool { return p.xs != nil })
	if several || crowded {
		return
	}
	for _, p := range s.Protocols {
		s.styles[p.Name] = seriesstyle.WithColourOf(s.styles[p.Name], protocol)
	}
}
