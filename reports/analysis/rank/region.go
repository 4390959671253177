package rank

import (
	"slices"

	"interleave/reports/analysis/dimension"
)

// Region approximates some configurations of a sweep by one box or, if several settings are swept, by up to two.
type Region struct {
	// Boxes has, for each box, the adjacent values of each swept setting that restricts it.
	Boxes [][][]dimension.Value
	Exact bool // the boxes have all of the configurations, and no others
	Most  bool // they have most of them
}

// Region returns the region of the standings. A second box makes a sentence long, so it is only for a large remainder or,
// if the sentence must be brief, for at least half of them. REQUIRES: there is a standing.
func (c *Comparison) Region(standings []Standing, brief bool) (r Region) {
	const missWeight = -2 // so that two thirds of a box are standings
	s := boxSearch{places: c.places(), weights: make([]int, len(c.Configurations))}
	for i := range c.Configurations {
		s.weights[i] = missWeight
		if slices.ContainsFunc(standings, func(o Standing) bool { return o.Configuration == &c.Configurations[i] }) {
			s.weights[i] = 1
		}
	}
	covered, missed := 0, 0
	suffices := func() bool { return 4*covered >= 3*len(standings) || brief && 2*covered > len(standings) }
	for len(r.Boxes) < min(2, len(c.Swept)) && !suffices() {
		b := s.best()
		for i, place := range s.places {
			if b.has(place) {
				covered, missed = covered+max(s.weights[i], 0), missed+max(-s.weights[i], 0)
				s.weights[i] = min(s.weights[i], 0)
			}
		}
		var spans [][]dimension.Value
		for axis, side := range b {
			values := c.Along(axis)
			all, isUnset := span{0, len(values)}, side.to-side.from == 1 && values[side.from].Text == ""
			if isUnset && s.isImplied(b, axis) { // Another setting of the box keeps this one from applying.
				b[axis] = all
			}
			if b[axis] != all {
				spans = append(spans, values[side.from:side.to])
			}
		}
		r.Boxes = append(r.Boxes, spans)
	}
	r.Exact, r.Most = covered == len(standings) && missed == 0, 2*covered > len(standings)
	return r
}

// A span is a half-open range of the places along one setting, and a box has one for each.
type (
	span struct{ from, to int }
	box  []span
)

func (b box) has(place []int) bool {
	return slices.EqualFunc(b, place, func(s span, at int) bool { return s.from <= at && at < s.to })
}

// boxSearch looks for a box in which the configurations have a high total weight.
type boxSearch struct {
	places  [][]int
	weights []int
}

// isImplied reports whether a box would have the same configurations without its bounds on one setting.
func (s boxSearch) isImplied(b box, axis int) bool {
	wider := slices.Clone(b)
	wider[axis] = span{0, len(s.places)}
	return !slices.ContainsFunc(s.places, func(place []int) bool { return wider.has(place) && !b.has(place) })
}

// best grows a box from each configuration with a positive weight, one setting at a time, and returns the heaviest.
func (s boxSearch) best() (best box) {
	highest := 0
	for i, place := range s.places {
		if s.weights[i] <= 0 || best.has(place) {
			continue
		}
		var b box
		for _, at := range place {
			b = append(b, span{at, at + 1})
		}
		for step := range 2 * len(b) {
			if weight := s.refit(b, step%len(b)); weight >= highest {
				best, highest = slices.Clone(b), weight
			}
		}
	}
	return best
}

// refit gives a box its heaviest span along one setting (Kadane's algorithm), and returns its weight.
func (s boxSearch) refit(b box, axis int) (highest int) {
	b[axis] = span{0, len(s.places)}
	layers := make([]int, len(s.places))
	for i, place := range s.places {
		if b.has(place) {
			layers[place[axis]] += s.weights[i]
		}
	}
	from, total := 0, 0
	for at, weight := range layers {
		if total <= 0 {
			from, total = at, 0
		}
		if total += weight; total > highest {
			b[axis], highest = span{from, at + 1}, total
		}
	}
	return highest
}
