package tunereport

import (
	"cmp"
	"maps"
	"slices"

	"interleave/internal/base/settingtable"
	"interleave/reports/analysis/dimension"
)

// CurvePoint is a value that was tried for the only setting of a search.
type CurvePoint struct {
	Point
	Value  dimension.Value
	Chosen bool
}

// Curve returns the values that a search tried in ascending order, or nil unless it varied exactly one setting,
// whose default is known.
func (b *Best) Curve() (points []CurvePoint) {
	if len(b.Varied) != 1 || b.Defaults == nil {
		return nil
	}
	d := dimension.Dimension{Setting: slices.Sorted(maps.Keys(b.Varied))[0]}
	if settingtable.Named(d.Setting).Name == "" {
		d.Within = dimension.ProtocolParam
	}
	for _, text := range b.Varied[d.Setting] {
		settings := d.Setting + "=" + text
		if text == b.Defaults[d.Setting] {
			settings = ""
		}
		if at := slices.IndexFunc(b.Explored, func(p Point) bool { return p.Settings == settings }); at >= 0 {
			points = append(points, CurvePoint{b.Explored[at], d.ValueFor(b.Traits, text), settings == b.Tuned.Settings && b.Status.Acceptable()})
		}
	}
	slices.SortStableFunc(points, func(x, y CurvePoint) int {
		return cmp.Compare(x.Value.Position().Magnitude, y.Value.Position().Magnitude)
	})
	return points
}
