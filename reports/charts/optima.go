package charts

import (
	"interleave/reports"
	"interleave/reports/draw"
)

func (s *Set) isOptimum(v *reports.Entry) bool { return s.optima[v.Runs[0]] }

const ringRadius = 8.0

// drawRing marks an optimum or a peak.
func drawRing(c *draw.Canvas, x, y float64) {
	var ring draw.Path
	ring.Circle(x, y, ringRadius)
	c.Path("range", ring)
}
