package racing

import (
	"maps"
	"slices"
)

// This file has what a search does about trials that prove too short. Nothing in it applies unless Lengths.Limit is set.

const (
	// growth is the factor by which trials that were too short are lengthened.
	growth = 3
	// maxRetests bounds the cost of a problem in which no length is enough.
	maxRetests = 4
)

// retestSeed is the seed of the long trials of retests. The first seed of its stage is that of the winner.
var retestSeed = Seed{Soak, 1}

// retestLeader gives a long trial to the candidate that would lead the field on the seeds, if only trials that were too
// short keep it from doing so. The other candidates lose anyway, so their stability is not worth a long trial.
func (s *search) retestLeader(g goal, field []*candidate, seeds []Seed, limit int) {
	for {
		best, least := (*candidate)(nil), score{}
		for _, c := range field {
			x := s.score(c, g, seeds, 0)
			if s.mayRetest(c, s.evidence(c)) {
				x.rejected = 0
			}
			if best == nil || x.compare(least) < 0 {
				best, least = c, x
			}
		}
		if !s.mayRetest(best, s.evidence(best)) || !s.retest(best, limit) {
			return
		}
	}
}

// mayRetest reports whether c is rejected on the seeds only by trials that were too short, and can still get a long one.
func (s *search) mayRetest(c *candidate, seeds []Seed) bool {
	if _, retested := c.samples[retestSeed]; retested || s.Lengths.Limit == 0 || s.retests == maxRetests {
		return false
	}
	ifCleared := *c
	ifCleared.cleared = true
	return c.rejection(seeds) != "" && ifCleared.rejection(seeds) == ""
}

// retest gives c a long trial. It reports whether the budget allowed that.
func (s *search) retest(c *candidate, limit int) bool {
	s.lengths[retestSeed] = s.Lengths.Limit / 2
	if !s.measure([]*candidate{c}, []Seed{retestSeed}, limit) {
		return false
	}
	s.retests++
	c.cleared = c.rejection([]Seed{retestSeed}) == ""
	return true
}

// lengthFor returns the length with which the confirmation starts. It is the planned one, unless half of a candidate's
// trials of that length have already proved too short.
func (s *search) lengthFor(planned float64, candidates ...*candidate) float64 {
	for _, c := range candidates {
		trials, short := 0, 0
		for _, seed := range c.seeds {
			if s.lengths[seed] < planned {
				continue
			}
			trials++
			if c.samples[seed].Short {
				short++
			}
		}
		if short > 1 && 2*short >= trials {
			return s.longer(planned)
		}
	}
	return planned
}

// longer returns the length that follows one that was too short. It returns the same length if Lengths.Limit leaves
// too little room for a repeat to help.
func (s *search) longer(length float64) float64 {
	if 2*length > s.Lengths.Limit {
		return length
	}
	return min(growth*length, s.Lengths.Limit)
}

// lengthen repeats the trials of the candidates on the fresh seeds with ever greater lengths, until they are long
// enough for all candidates or have reached the limit. The decision ignores the values of the samples, so their
// intervals need no correction for optional stopping.
func (s *search) lengthen(candidates []*candidate, seeds []Seed) {
	tooShort := func(c *candidate) bool { return s.TooShort(c.point, len(seeds)) }
	for {
		length := s.longer(s.lengths[seeds[0]])
		if length == s.lengths[seeds[0]] || !slices.ContainsFunc(distinct(candidates), tooShort) || !s.repeat(candidates, seeds, length) {
			return
		}
	}
}

// repeat evaluates the candidates anew on the seeds, together with further trials. None counts against the budget.
func (s *search) repeat(candidates []*candidate, seeds []Seed, length float64, trials ...Trial) bool {
	for _, c := range distinct(candidates) {
		for _, seed := range seeds {
			s.lengths[seed] = length
			trials = append(trials, Trial{c.point, seed, length})
		}
	}
	return s.evaluateUnbudgeted(trials)
}

// replace returns the runner-up if the confirmation has rejected the winner, and otherwise the winner. It then starts
// the confirmation again, at the given length.
func (s *search) replace(winner *candidate, seeds []Seed, length float64) *candidate {
	next := s.runnerUp
	if s.Lengths.Limit == 0 || next == nil || next == winner || next == s.base || s.measured(winner, seeds).Rejected == "" {
		return winner
	}
	candidates := append([]*candidate{s.base, next}, s.references...)
	if !s.repeat(candidates, seeds, length, s.missing([]*candidate{next}, []Seed{{Stage: Soak}})...) {
		return winner
	}
	s.lengthen(candidates, seeds)
	if !slices.Contains(candidates, winner) {
		// The ablation may need this point, and must not pair trials of different lengths.
		maps.DeleteFunc(winner.samples, func(seed Seed, _ Sample) bool { return seed.Stage == Fresh }) // order: each entry is deleted or kept by itself
	}
	return next
}
