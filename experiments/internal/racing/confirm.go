package racing

import (
	"math"
	"slices"

	"interleave/reports/analysis/stats"
)

// Outcome is the result of a search. All but Explored comes from fresh seeds. It has only means: the caller
// derives confidence intervals from the trials on those seeds.
type Outcome struct {
	Default, Winner Measured
	// Discarded is the search's choice if it lost on the fresh seeds: it gained nothing over the
	// default, or it missed a constraint that Winner meets.
	Discarded  *Measured
	References []Point // by constraint; nil for Absolute
	Effects    []Effect
	Explored   []Explored
	Seeds      int     // fresh ones
	Length     float64 // of the trials on the fresh seeds
	Trials     int
}

// Measured is a point on the fresh seeds.
type Measured struct {
	Point    Point
	Means    []float64 // by metric
	Rejected string
	Checks   []Check // by constraint
}

// Check is a constraint on the fresh seeds.
type Check struct {
	Bound float64
	Holds bool // for the mean
}

// Feasible reports whether the point is acceptable and its means meet every constraint.
func (m *Measured) Feasible() bool {
	return m.Rejected == "" && !slices.ContainsFunc(m.Checks, func(c Check) bool { return !c.Holds })
}

// Effect compares the winner with the same point but for one setting at its default.
type Effect struct {
	Dimension int
	Point     Point  // the winner with that setting reset
	Seeds     int    // 0: not measured, because that point is invalid
	Rejected  string // of that point
}

// Explored is a point that the search sampled. Its means are noisy and biased by selection.
type Explored struct {
	Point    Point
	Means    []float64
	Trials   int
	Rejected string
}

// gainsNothing reports whether the default is acceptable, and the winner is only negligibly better on the full-length trials
// that they share. Those trials have selected the winner, and so overstate its gain.
func (s *search) gainsNothing(winner *candidate, g goal) bool {
	shared := slices.DeleteFunc(slices.Clone(winner.seeds), func(seed Seed) bool {
		return s.lengths[seed] < 1 || !slices.Contains(s.base.seeds, seed)
	})
	if len(shared) < 2 {
		return false
	}
	base, best := s.score(s.base, g, shared, 1), s.score(winner, g, shared, 1)
	return base.rejected == 0 && base.violation == 0 && base.loss-best.loss < float64(indifference*math.Abs(base.loss))
}

func (s *search) confirm(winner *candidate, seeds []Seed) *Outcome {
	o := &Outcome{Seeds: len(seeds), Explored: s.explored()}
	measured := append([]*candidate{s.base, winner}, s.references...)
	fresh := s.missing(measured, seeds)
	// The soak trial can take as long as all the fresh ones. In a batch of its own, it would keep all but one core idle.
	soak := s.missing([]*candidate{winner}, s.newSeeds(Soak, 1, s.Lengths.Longest))
	if !s.evaluateBatch(append(fresh, soak...), s.Budget) {
		return nil // Run reserved the budget, so this is an error of the evaluator
	}
	planned := s.lengths[seeds[0]]
	s.lengthen(measured, seeds)
	winner = s.replace(winner, seeds, planned)
	o.Length = s.lengths[seeds[0]]
	for i, k := range s.Constraints {
		if k.Of == OfBest { // The default or the winner may prove better than the reference.
			field := []*candidate{s.references[i], s.base, winner}
			s.setReference(i, s.rank(field, goal{k.Metric, k.Sign, nil}, seeds, 0)[0], seeds)
		}
	}
	choice := s.measured(winner, seeds)
	settled, effects := s.settle(winner, seeds)
	o.Default, o.Winner, o.Effects = s.measured(s.base, seeds), s.measured(settled, seeds), effects
	if settled != winner && (settled == s.base || !choice.Feasible()) {
		o.Discarded = &choice
	}
	for _, reference := range s.references {
		if o.References = append(o.References, nil); reference != nil {
			o.References[len(o.References)-1] = reference.point
		}
	}
	o.Trials = s.spent + s.unbudgeted
	return o
}

func (s *search) measured(c *candidate, seeds []Seed) Measured {
	m := Measured{Point: c.point, Means: c.means(seeds), Rejected: c.rejection(seeds)}
	if why := c.samples[Seed{Stage: Soak}].Rejected; m.Rejected == "" && why != "" {
		m.Rejected = why + " in a long run"
	}
	for i, k := range s.Constraints {
		slacks, bound := s.slacks(c, i, seeds)
		slack, _ := stats.MeanAndError(slacks)
		m.Checks = append(m.Checks, Check{bound, k.Holds(slack)})
	}
	return m
}

func (s *search) explored() []Explored {
	var all []Explored
	for _, c := range s.all {
		if len(c.seeds) > 0 {
			all = append(all, Explored{Point: c.point, Means: c.means(c.seeds), Trials: len(c.seeds), Rejected: c.rejection(s.evidence(c))})
		}
	}
	return all
}

// means returns the mean of each metric. REQUIRES: c has a sample on the first seed.
func (c *candidate) means(seeds []Seed) (all []float64) {
	for metric := range c.samples[seeds[0]].Values {
		mean, _ := stats.MeanAndError(c.values(metric, seeds))
		all = append(all, mean)
	}
	return all
}
