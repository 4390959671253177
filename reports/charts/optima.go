package charts

import (
	"slices"

	"interleave/internal/analysis/rank"
	"interleave/reports"
	"interleave/reports/draw"
)

// optimaOf returns the first run of each decided optimum that lies along the x-axis of a view.
func optimaOf(view *rank.View) (runs []*reports.Result) {
	if view.Axis.Setting == "" {
		return nil
	}
	for _, o := range view.Optima() {
		if o.Outcome == rank.Decided && o.Top.Point.Of(view.Axis.Dimension).Text != "" {
			runs = append(runs, o.Top.Runs[0])
		}
	}
	return runs
}

func (s *Set) isOptimum(v *rank.Variant) bool { return slices.Contains(s.optima, v.Runs[0]) }

const ringRadius = 8.0

// drawRing marks an optimum or a peak.
func drawRing(c *draw.Canvas, x, y float64) {
	var ring draw.Path
	ring.Circle(x, y, ringRadius)
	c.Path("range", ring)
}
