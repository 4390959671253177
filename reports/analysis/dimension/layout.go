package dimension

import (
	"slices"

	"interleave/reports/analysis/runset"
)

// Layout has a user's choices of how to show a comparison. The zero value leaves them all to the defaults.
type Layout struct {
	X          string  // the name of the dimension on the x-axis
	Panels     string  // the name of the dimension whose values are the panels of one figure, or ByMetric
	RelativeTo string  // the name of the row by whose values the others are divided
	YScale     Scale   // the scale of the axis of a metric
	WidthMM    float64 // the width of exported figures
}

// Scale is the kind of an axis. With the zero value, it depends on the data.
type Scale string

// The scales that a user can choose.
const (
	Linear Scale = "linear"
	Log    Scale = "log"
)

// ByMetric is the value of Layout.Panels that gives a panel for each metric.
const ByMetric = "metric"

// Names reports whether the layout puts d on the x-axis or in panels.
func (l Layout) Names(d Dimension) bool { return d.IsNamed(l.X) || d.IsNamed(l.Panels) }

// Point has the values of one configuration. All points of a comparison have the same dimensions, in the same order.
type Point []Value

// Of returns the value of a dimension, or the zero Value if the point lacks it.
func (p Point) Of(d Dimension) Value {
	if i := slices.IndexFunc(p, func(v Value) bool { return v.Dimension() == d }); i >= 0 {
		return p[i]
	}
	return Value{}
}

// Without returns a copy of the point without some dimensions.
func (p Point) Without(omitted ...Dimension) Point {
	return slices.DeleteFunc(slices.Clone(p), func(v Value) bool { return slices.Contains(omitted, v.Dimension()) })
}

// Along returns each point's value of a dimension.
func Along(points []Point, d Dimension) (values []Value) {
	for _, p := range points {
		values = append(values, p.Of(d))
	}
	return values
}

// Axis is a dimension along which values are shown side by side. The zero value shows each configuration alone.
type Axis struct {
	Dimension
	// Discrete says that each value is a group of bars or a column. Otherwise the numeric values are the points of lines.
	Discrete bool
	// Following has the dimensions that change along the axis too.
	Following []Dimension
}

// Name returns the name that a user types.
func (a Axis) Name() string {
	if a.Dimension == Keys && !a.Discrete {
		return "theta"
	}
	return a.Dimension.Name()
}

// Chosen returns the axis of a dimension that a user has named. It is discrete unless all values are on one scale. The
// dimensions whose values follow from those of d change along it, as the number of keys does with the workload.
func Chosen(points []Point, d Dimension, name string) Axis {
	values := Along(points, d)
	offScale := func(v Value) bool { return !v.Numeric() || v.Position().Prefix != values[0].Position().Prefix }
	a := Axis{Dimension: d, Discrete: slices.ContainsFunc(values, offScale)}
	if d == Keys {
		a.Discrete = name != "theta"
	}
	for _, v := range points[0] {
		other := v.Dimension()
		if constant := determines(points, Dimension{}, other); other != d && !constant && determines(points, d, other) {
			a.Following = append(a.Following, other)
		}
	}
	return a
}

// determines reports whether points with equal values of a have equal values of b.
func determines(points []Point, a, b Dimension) bool {
	seen := map[Value]Value{}
	for _, p := range points {
		if old, ok := seen[p.Of(a)]; ok && old != p.Of(b) {
			return false
		}
		seen[p.Of(a)] = p.Of(b)
	}
	return true
}

// Longest returns the axis of the dimension with the most numeric values, and their number. It ignores a dimension
// that makes no line, as the number of keys does if it varies only with the workload. Of equals, it takes the first.
// It never takes the dimension except.
func Longest(points []Point, except Dimension) (longest Axis, length int) {
	if len(points) == 0 {
		return Axis{}, 0
	}
	for _, v := range points[0].Without(except) {
		a, distinct := Axis{Dimension: v.Dimension()}, map[float64]bool{}
		for _, v := range Along(points, a.Dimension) {
			if v.Numeric() {
				distinct[v.Position().Magnitude] = true
			}
		}
		a.Following = slices.DeleteFunc(numericTwins(points, a.Dimension), func(d Dimension) bool { return d == except })
		// Settings that are swept together often scale a cluster, whose size is then the natural axis.
		better := len(distinct) > length || len(distinct) == length && a.Setting == "machines" && slices.Contains(a.Following, longest.Dimension)
		if better && slices.ContainsFunc(a.Panels(points), func(p Panel) bool { return p.Xs != nil }) {
			longest, length = a, len(distinct)
		}
	}
	return longest, length
}

// numericTwins returns the numeric dimensions whose values correspond one to one to those of d.
func numericTwins(points []Point, d Dimension) (twins []Dimension) {
	for _, v := range points[0] {
		other := v.Dimension()
		numeric := !slices.ContainsFunc(points, func(p Point) bool { return !p.Of(other).Numeric() })
		if other != d && numeric && determines(points, d, other) && determines(points, other, d) {
			twins = append(twins, other)
		}
	}
	return twins
}

// Panel has the configurations that one chart or table shows: several that differ only along an axis, or a single one.
type Panel struct {
	Members []int   // the indexes of its points, in the order of the axis
	Xs      []Value // their values on the axis; nil for a single configuration
	// Rest has the values that they share. For lines it includes the scale, such as a distribution without its theta.
	Rest Point
}

// Panels divides the points into panels, in order of appearance.
func (a Axis) Panels(points []Point) []Panel {
	var panels []Panel
	at := map[string]int{}
	for i, p := range points {
		x := p.Of(a.Dimension)
		if a.Dimension == (Dimension{}) || !a.Discrete && !x.Numeric() {
			panels = append(panels, Panel{Members: []int{i}})
			continue
		}
		rest, key := a.rest(p), ""
		for _, v := range rest {
			key += v.Setting + "=" + v.Text + "\x00"
		}
		if _, ok := at[key]; !ok {
			at[key], panels = len(panels), append(panels, Panel{Rest: rest})
		}
		panels[at[key]].Members = append(panels[at[key]].Members, i)
	}
	xs := Along(points, a.Dimension)
	order := slices.Concat(Scales(xs)...)
	if !a.Discrete {
		slices.SortStableFunc(order, byMagnitude)
	}
	for i := range panels {
		p := &panels[i]
		if len(p.Members) == 1 && !a.Discrete {
			p.Rest = points[p.Members[0]]
			continue
		}
		slices.SortStableFunc(p.Members, func(i, j int) int { return slices.Index(order, xs[i]) - slices.Index(order, xs[j]) })
		for _, member := range p.Members {
			p.Xs = append(p.Xs, xs[member])
		}
	}
	return panels
}

// rest returns what a point shares with the others of its panel.
func (a Axis) rest(p Point) (rest Point) {
	for _, v := range p.Without(a.Following...) {
		switch prefix := v.Position().Prefix; {
		case v.Dimension() != a.Dimension:
			rest = append(rest, v)
		case a.Discrete || prefix == "":
		case a.Dimension == Keys:
			rest = append(rest, Value{Setting: v.Setting, Text: v.Keys.Name, Keys: runset.Distribution{Name: v.Keys.Name}})
		default:
			rest = append(rest, Value{Setting: v.Setting, Within: v.Within, Text: prefix + "…"})
		}
	}
	return rest
}
