package charts

import (
	"interleave/reports/analysis/dimension"
	"interleave/reports/render/overview"
)

// ForPaper is like New, for charts that are exported with Chart.Figure. They have the width that the layout asks for,
// and the names that the literature has for the protocols.
func ForPaper(o *overview.Overview) *Set {
	var layout dimension.Layout
	if o.View != nil {
		layout = o.View.Layout
	}
	return newSet(o, paperFormat(layout))
}
