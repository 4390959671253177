package racing

import (
	"slices"
	"testing"
)

// Each of three switches gains 20 in the search, which therefore chooses all. The cases differ on the fresh seeds.
func TestSettingsThatGainNothingAreReset(t *testing.T) {
	on := func(p Point) float64 { return float64(p[0] + p[1] + p[2]) }
	for _, c := range []struct {
		name     string
		gain     func(p Point, seed int) float64
		unstable Point // in its soak trial
		want     Point
	}{
		{"all gain", func(p Point, _ int) float64 { return on(p) }, nil, Point{1, 1, 1}},
		{"none gains", func(Point, int) float64 { return 0 }, nil, Point{0, 0, 0}},
		{"one gains", func(p Point, _ int) float64 { return float64(p[1]) }, nil, Point{0, 1, 0}},
		{"a gain within the noise", func(p Point, seed int) float64 { return float64(p[0]*(seed-1) + 9*p[1]) }, nil, Point{0, 1, 0}},
		{"either of two is enough", func(p Point, _ int) float64 { return float64(max(p[0], p[1])) }, nil, Point{0, 1, 0}},
		{"one harms, and hides no gain", func(p Point, _ int) float64 { return float64(-5*p[0] + 2*p[1] + 9*p[2]) }, nil, Point{0, 1, 1}},
		{"two gain significantly only together", func(p Point, seed int) float64 {
			return float64(p[0]*(seed-1) + p[1]*(3-seed) + 9*p[2])
		}, nil, Point{0, 1, 1}},
		{"the simplest is unstable", func(p Point, _ int) float64 { return float64(p[1]) }, Point{0, 1, 0}, Point{0, 1, 1}},
	} {
		d := Dimension{Size: 2, Weight: 1}
		space := Space{Dimensions: []Dimension{d, d, d}}
		o := run(t, Problem{Space: space, Sign: 1, Budget: 60}, func(t Trial) Sample {
			s := Sample{Values: []float64{100 + 20*on(t.Point)}}
			if t.Seed.Stage == Fresh {
				s.Values[0] = 100 + c.gain(t.Point, t.Seed.Index)
			}
			if t.Seed.Stage == Soak && slices.Equal(t.Point, c.unstable) {
				s.Rejected = "unstable"
			}
			return s
		})
		var measured []int
		for _, e := range o.Effects {
			if e.Seeds == o.Seeds {
				measured = append(measured, e.Dimension)
			}
		}
		if !slices.Equal(o.Winner.Point, c.want) || !slices.Equal(measured, space.Changed(c.want)) {
			t.Errorf("%s: winner %v with the effects %+v, want %v", c.name, o.Winner.Point, o.Effects, c.want)
		}
	}
}

// The bound is 90. The point 1 meets it in the search, but not on the fresh seeds.
func TestReferenceReplacesAChoiceThatMissesItsBound(t *testing.T) {
	space := Space{Dimensions: []Dimension{{Size: 3, Ordered: true, Weight: 1}}}
	p := Problem{Space: space, Sign: -1, Budget: 80, Constraints: []Constraint{{Metric: 1, Sign: 1, Of: OfBest, Factor: 0.9}}}
	o := run(t, p, func(t Trial) Sample {
		bounded := []float64{50, 95, 100}
		if t.Seed.Stage == Fresh {
			bounded[1] = 85
		}
		return Sample{Values: []float64{float64(t.Point[0]), bounded[t.Point[0]]}}
	})
	if o.Winner.Point[0] != 2 || o.Discarded == nil || o.Discarded.Point[0] != 1 {
		t.Errorf("winner %+v, discarded %+v", o.Winner, o.Discarded)
	}
}
