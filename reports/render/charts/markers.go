package charts

import (
	"cmp"
	"math"
	"slices"

	"interleave/reports/render/draw"
	"interleave/reports/render/seriesstyle"
)

// markerScale is the size of a marker in a plot, relative to that in a legend.
const markerScale = 0.7

// drawMarker draws the marker of a series in the colour of the current group. It may cover those of other series.
func (l lineLook) drawMarker(c *draw.Canvas, at position) {
	c.Path(pointClass(l.Serializable), seriesstyle.ScaledMarker(l.style, at.x, at.y, markerScale))
}

// staggered returns the places of the markers on one of n lines, as shares of its length. The lines take turns, so that
// each can be identified even where they coincide.
func staggered(line, n int) (shares []float64) {
	const markers = 5
	for i := range markers {
		shares = append(shares, (float64(i*n+line)+0.5)/float64(markers*n))
	}
	return shares
}

// spreadMarkers shifts the markers that would cover each other, so that every series stays visible. A marker
// remains nearest to its own value of x. It reports whether it has shifted any.
func (p *linePlot) spreadMarkers() (shifted bool) {
	const covering, step, widest = 4.0, 8.0, 24.0
	var all []*point
	var places []float64
	for _, l := range p.lines {
		for i := 0; !l.noMarkers && i < len(l.points); i++ {
			all, places = append(all, &l.points[i]), append(places, p.at(l.points[i]))
		}
	}
	room := widest
	places = slices.Compact(slices.Sorted(slices.Values(places)))
	for i := 1; i < len(places); i++ {
		room = min(room, (places[i]-places[i-1])/2)
	}
	slices.SortStableFunc(all, func(a, b *point) int { return cmp.Or(cmp.Compare(a.x, b.x), cmp.Compare(a.y, b.y)) })
	for len(all) > 0 {
		n := 1
		for n < len(all) && all[n].x == all[0].x && math.Abs(p.y.At(all[n].y)-p.y.At(all[n-1].y)) < covering {
			n++
		}
		for i := 0; n > 1 && i < n; i++ {
			all[i].shift = float64((float64(i) - float64(n-1)/2) * min(step, room/float64(n-1)))
			shifted = true
		}
		all = all[n:]
	}
	return shifted
}

func pointClass(serializable bool) string {
	if serializable {
		return "point"
	}
	return "point hollow"
}
