package charts

import (
	"math"

	"interleave/reports/render/draw"
)

// position is a point on a canvas.
type position struct{ x, y float64 }

// box is a rectangle, given by its centre and half of its width and height.
type box struct {
	position
	halfWidth, halfHeight float64
}

// overlap returns the area that two boxes share.
func (a box) overlap(b box) float64 {
	width := min(a.x+a.halfWidth, b.x+b.halfWidth) - max(a.x-a.halfWidth, b.x-b.halfWidth)
	height := min(a.y+a.halfHeight, b.y+b.halfHeight) - max(a.y-a.halfHeight, b.y-b.halfHeight)
	return float64(max(width, 0) * max(height, 0))
}

// labelPlacer places labels inside a plot, one after the other. Each label takes the candidate position that covers the
// least of the lines, markers and earlier labels.
type labelPlacer struct {
	width float64 // of the chart
	taken []box
}

const (
	labelHalfHeight = 6.0
	labelBaseline   = 4.0 // the distance from the centre of a label to its baseline
)

func labelBox(text string, centre position) box {
	return box{centre, draw.TextWidth(text) * 0.48, labelHalfHeight} // labels are in small type, and mostly digits
}

func (l *labelPlacer) avoidMarker(centre position, radius float64) {
	l.taken = append(l.taken, box{centre, radius, radius})
}

// avoidLine approximates a line by a chain of small boxes.
func (l *labelPlacer) avoidLine(from, to position) {
	const radius = 2
	steps := math.Ceil(max(math.Abs(to.x-from.x), math.Abs(to.y-from.y), 1) / radius)
	for i := 0.0; i <= steps; i++ {
		l.avoidMarker(position{from.x + (to.x-from.x)*i/steps, from.y + (to.y-from.y)*i/steps}, radius)
	}
}

// cost returns the area that a label covers. Any part of it outside the plot counts several times.
func (l *labelPlacer) cost(label box) float64 {
	const outsideWeight = 20
	plot := box{position{(plotLeft + l.width) / 2, (top - 8 + plotBottom) / 2}, (l.width-plotLeft)/2 - 1, (plotBottom-top+8)/2 - 1}
	cost := float64(outsideWeight * (label.overlap(label) - label.overlap(plot)))
	for _, b := range l.taken {
		cost += label.overlap(b)
	}
	return math.Round(cost)
}

// take reserves the space of a label, and returns the middle of its baseline.
func (l *labelPlacer) take(label box) position {
	const weight = 4 // text on text is worse than text on a line
	for range weight {
		l.taken = append(l.taken, box{label.position, label.halfWidth + 2, label.halfHeight})
	}
	return position{label.x, label.y + labelBaseline}
}

// placeAlong places the label of a horizontal line, as far to the left as there is room.
func (l *labelPlacer) placeAlong(text string, y float64) position {
	best, least := box{}, math.Inf(1)
	for x := plotLeft; x < l.width; x += 4 {
		for _, side := range []float64{-1, 1} {
			label := labelBox(text, position{x, y + float64(side*(labelHalfHeight+2))})
			if cost := l.cost(label); cost < least {
				best, least = label, cost
			}
		}
	}
	return l.take(best)
}

// compass lists unit vectors, in the order in which a label prefers them.
var compass = []position{
	{1, 0},
	{0.92, 0.38},
	{0.92, -0.38},
	{0.71, 0.71},
	{0.71, -0.71},
	{0, 1},
	{0, -1},
	{-0.71, -0.71},
	{-0.71, 0.71},
	{-1, 0},
}

// placeAround places the label of a circle. If there is no room beside the circle, the label moves away from it, and
// leader has the two ends of a line that connects them.
func (l *labelPlacer) placeAround(text string, centre position, radius float64) (at position, leader []position) {
	const gap, costOfDistance = 2, 1.5
	best, least := box{}, math.Inf(1)
	for _, distance := range []float64{0, 10, 20, 32, 46} {
		for _, d := range compass {
			along := func(r float64) position { return position{centre.x + float64(d.x*r), centre.y + float64(d.y*r)} }
			end := along(radius + distance)
			// The label touches the end with the side or the corner that faces the circle.
			label, side := labelBox(text, end), func(v float64) float64 { return max(-1, min(1, 1.5*v)) }
			label.x += float64(side(d.x) * (label.halfWidth + gap))
			label.y += float64(side(d.y) * (label.halfHeight + 1))
			if cost := l.cost(label) + float64(costOfDistance*distance); cost < least {
				if best, least, leader = label, cost, nil; distance > 0 {
					leader = []position{along(radius), end}
				}
			}
		}
	}
	if leader != nil {
		l.avoidLine(leader[0], leader[1])
	}
	return l.take(best), leader
}
