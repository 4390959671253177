package charts

import (
	"interleave/reports/render/draw"
	"interleave/reports/render/seriesstyle"
)

// markerScale is the size of a marker in a plot, relative to that in a legend.
const markerScale = 0.7

// drawMarker draws the marker of a series in the colour of the current group. It may cover those of other series.
func (l lineLook) drawMarker(c *draw.Canvas, at position) {
	c.Path(pointClass(l.Serializable), seriesstyle.ScaledMarker(l.style, at.x, at.y, markerScale))
}

func pointClass(serializable bool) string {
	if serializable {
		return "point"
	}
	return "point hollow"
}
