package charts

import (
	"math"
	"slices"

	"interleave/reports/analysis/stats"
	"interleave/reports/render/draw"
	"interleave/reports/render/plot"
	"interleave/reports/result"
)

// arrowNote explains an open error bar.
const arrowNote = "Arrows: the interval extends below the logarithmic axis"

// drawErrorBar draws the interval of an estimate, if it has one, along a horizontal or a vertical scale. across is its
// other coordinate. It returns the ends of the bar.
func drawErrorBar(c *draw.Canvas, class string, e plot.Estimate, s *draw.Scale, across float64) (from, to position) {
	const halfCap, arrowLength, shortestCapped = 2.5, 5, 11.25
	at := func(along, aside float64) (x, y float64) {
		if s.Start > s.End { // Only a vertical scale runs against its coordinate.
			return across + aside, along
		}
		return along, across + aside
	}
	low, high, open := e.On(s)
	from.x, from.y = at(low, 0)
	to.x, to.y = at(high, 0)
	if e.Half <= 0 {
		return from, to
	}
	var p draw.Path
	p.Move(from.x, from.y)
	p.Line(to.x, to.y)
	// In a marker's own colour, the caps of a short bar would change its shape. An end that the axis cuts off has no cap.
	capped := class == "range" || math.Abs(high-low) > shortestCapped
	if capped && e.High <= s.To {
		p.Move(at(high, -halfCap))
		p.Line(at(high, halfCap))
	}
	if open {
		barbs := low + math.Copysign(arrowLength, high-low)
		p.Move(at(barbs, -halfCap))
		p.Line(from.x, from.y)
		p.Line(at(barbs, halfCap))
	} else if capped && e.Low >= s.From {
		p.Move(at(low, -halfCap))
		p.Line(at(low, halfCap))
	}
	c.Path(class, p)
	return from, to
}

// drawCross draws the symmetric intervals of a point of a scatter plot, and explains any arrow.
func (c *Chart) drawCross(p *linePlot, x, y stats.Interval) {
	across, up := plot.Symmetric(result.Interval(x)), plot.Symmetric(result.Interval(y))
	drawErrorBar(c.Canvas, "spread", across, p.x.Scale, p.y.At(y.Mean))
	drawErrorBar(c.Canvas, "spread", up, p.y.Scale, p.x.At(x.Mean))
	if (isOpen(across, p.x) || isOpen(up, p.y)) && !slices.Contains(c.notes, arrowNote) {
		c.notes = append(c.notes, arrowNote)
	}
}

// isOpen reports whether the error bar of an estimate ends in an arrow.
func isOpen(e plot.Estimate, a axis) bool {
	_, _, open := e.On(a.Scale)
	return open
}
