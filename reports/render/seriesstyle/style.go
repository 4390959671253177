package seriesstyle

import (
	"slices"

	"interleave/reports/render/draw"
)

// pack combines the numbers of a colour, a marker and a line style into a style.
func pack(colour, marker, line int) int {
	return colour + len(draw.ColourNames)*(marker+draw.Shapes*line)
}

// Colour returns the class that gives a group the style's colour.
func Colour(style int) string { return draw.Series(style % len(draw.ColourNames)) }

// Line returns the class that gives a line the style's dashes.
func Line(style int) string { return draw.LineStyle(style / len(draw.ColourNames) / draw.Shapes) }

// Layer orders lines for drawing. Those with more ink come first, so that each shows through the gaps of any line that
// coincides with it.
func Layer(style int) int {
	byInk := [draw.Shapes]int{0, 4, 1, 6, 3, 8, 9, 7, 2, 5}
	return slices.Index(byInk[:], style/len(draw.ColourNames)/draw.Shapes)
}

// Solid returns a style with the same colour and marker, and a solid line.
func Solid(style int) int { return style % pack(0, 0, 1) }

// Dashed is like Solid, with a dashed line.
func Dashed(style int) int { return Solid(style) + pack(0, 0, 1) }

// Marker returns the style's marker, centred on a point.
func Marker(style int, x, y float64) draw.Path { return ScaledMarker(style, x, y, 1) }

// ScaledMarker is like Marker, with the marker's size multiplied by scale.
func ScaledMarker(style int, x, y, scale float64) draw.Path {
	return draw.Marker(style/len(draw.ColourNames)%draw.Shapes, x, y, scale)
}

// The size of a Sample. Its line is long enough to show every pattern of dashes on each side of the marker.
const (
	SampleWidth  = 52.0
	SampleHeight = 16.0
)

// Sample draws the style's line and marker for a legend. markerClass is the class of the marker's path, or "" for none.
func Sample(style int, markerClass string) draw.Canvas {
	return SampleWithin(style, markerClass, SampleWidth)
}

// SampleWithin is like Sample, for a legend that has less room.
func SampleWithin(style int, markerClass string, width float64) (c draw.Canvas) {
	c.Begin(Colour(style), "")
	c.Line("line "+Line(style), 0, SampleHeight/2, width, SampleHeight/2)
	if markerClass != "" {
		c.Path(markerClass, Marker(style, width/2, SampleHeight/2))
	}
	c.End()
	return c
}
