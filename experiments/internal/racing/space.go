package racing

import (
	"fmt"
	"slices"

	"interleave/internal/kernel/rng"
)

// Point has the index of a value for each dimension.
type Point []int

func (p Point) key() string { return fmt.Sprint([]int(p)) }

// Dimension is one setting.
type Dimension struct {
	Size, Default int
	Ordered       bool    // neighbouring values behave alike
	Weight        float64 // how often it is changed, relative to the others; above 0
}

// Space is the set of points to search.
type Space struct {
	Dimensions []Dimension
	// Normalize resets the settings that have no effect in p to their defaults, in place, and
	// reports whether p is valid. It may be nil. REQUIRES: the default is valid and normal.
	Normalize func(p Point) bool
}

// Default returns the point with every setting at its default.
func (s *Space) Default() Point {
	p := make(Point, len(s.Dimensions))
	for i, d := range s.Dimensions {
		p[i] = d.Default
	}
	return p
}

// Changed returns the dimensions in which p differs from the default.
func (s *Space) Changed(p Point) []int {
	var changed []int
	for i, d := range s.Dimensions {
		if p[i] != d.Default {
			changed = append(changed, i)
		}
	}
	return changed
}

func (s *Space) normalize(p Point) bool { return s.Normalize == nil || s.Normalize(p) }

// reverted returns p with one setting at its default, and whether that is valid.
func (s *Space) reverted(p Point, dimension int) (Point, bool) {
	p = slices.Clone(p)
	p[dimension] = s.Dimensions[dimension].Default
	return p, s.normalize(p)
}

// neighbours returns the valid points that differ from p in one setting: by one step if its values are ordered, and
// otherwise in any way.
func (s *Space) neighbours(p Point, dimension int) (all []Point) {
	d := s.Dimensions[dimension]
	for value := range d.Size {
		if step := value - p[dimension]; d.Ordered && step != 1 && step != -1 {
			continue
		}
		q := slices.Clone(p)
		q[dimension] = value
		if s.normalize(q) && !slices.Equal(p, q) {
			all = append(all, q)
		}
	}
	return all
}

// adjacent returns the largest number of neighbours that a point has in the ordered settings.
func (s *Space) adjacent() (n int) {
	for _, d := range s.Dimensions {
		if d.Ordered {
			n += min(d.Size-1, 2)
		}
	}
	return n
}

// scatter draws a point for the first race. It leaves many settings at their defaults: in a large
// space, nearly every uniform draw contains a value that ruins it.
func (s *Space) scatter(random *rng.Stream) Point {
	p := s.Default()
	for i, d := range s.Dimensions {
		if random.Float64() < 0.7*d.Weight {
			p[i] = below(random, d.Size)
		}
	}
	return p
}

// offspring draws a point near the elites, which are ordered best first.
func (s *Space) offspring(random *rng.Stream, elites []*candidate) Point {
	parent := func() Point { return elites[min(below(random, len(elites)), below(random, len(elites)))].point }
	p := slices.Clone(parent())
	if random.Float64() < 0.3 {
		for i, v := range parent() {
			if below(random, 2) == 0 {
				p[i] = v
			}
		}
	}
	for range 1 + below(random, 2) {
		s.mutate(random, p)
	}
	return p
}

// mutate changes one setting: mostly to a nearby value, sometimes to any.
func (s *Space) mutate(random *rng.Stream, p Point) {
	total := 0.0
	for _, d := range s.Dimensions {
		total += d.Weight
	}
	i, left := 0, float64(random.Float64()*total)
	for ; i < len(p)-1 && left >= s.Dimensions[i].Weight; i++ {
		left -= s.Dimensions[i].Weight
	}
	d := s.Dimensions[i]
	if !d.Ordered || random.Float64() < 0.25 {
		p[i] = (p[i] + 1 + below(random, max(d.Size-1, 1))) % d.Size
		return
	}
	step := (1 + below(random, max(2, d.Size/5))) * (2*below(random, 2) - 1)
	p[i] = min(max(p[i]+step, 0), d.Size-1)
}

func below(random *rng.Stream, n int) int { return int(random.Uint64n(uint64(n))) }
