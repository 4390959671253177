package charts

import (
	"math"

	"interleave/internal/render/seriesstyle"
	"interleave/reports/draw"
)

// markerScale is the size of a marker on a line, relative to that in a legend.
const markerScale = 0.7

// nestingNote explains the markers that a markerSet has made open.
const nestingNote = "Markers that would cover another are open and larger"

// markerSet draws the markers of one plot, each at its data. One that would cover those of other series becomes an outline
// around them, so that all stay visible.
type markerSet struct {
	drawn []drawnMarker
	// outlines has the open markers. A plot can clear their area before it adds the markers, so that no lines cross them.
	outlines []draw.Path
}

type drawnMarker struct {
	position
	series string
	depth  int // the number of markers that it surrounds
}

// draw draws a marker in the colour of the current group.
func (m *markerSet) draw(c *draw.Canvas, look lineLook, at position, scale float64) {
	const near = 4.5                        // Markers that are further apart leave each other recognizable.
	growth := []float64{0, 0.65, 1.15, 1.5} // by depth; beyond these, only the shapes differ
	class, depth := pointClass(look.Serializable), 0
	for _, other := range m.drawn {
		if other.series != look.Name && max(math.Abs(other.x-at.x), math.Abs(other.y-at.y)) < near {
			class, depth = "point spread", max(depth, other.depth+1)
		}
	}
	m.drawn = append(m.drawn, drawnMarker{at, look.Name, depth})
	shape := seriesstyle.ScaledMarker(look.style, at.x, at.y, scale+growth[min(depth, len(growth)-1)])
	if depth > 0 {
		m.outlines = append(m.outlines, shape)
	}
	c.Path(class, shape)
}

func pointClass(serializable bool) string {
	if serializable {
		return "point"
	}
	return "point hollow"
}
