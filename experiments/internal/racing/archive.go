package racing

import (
	"math"
	"slices"

	"interleave/internal/kernel/rng"
)

// search is the state of Run: every sample so far, and the budget that they took.
type search struct {
	Problem
	evaluate Evaluator
	random   *rng.Stream

	all             []*candidate // in order of creation
	byKey           map[string]*candidate
	base            *candidate       // the default
	runnerUp        *candidate       // of the latest climb; it may be nil
	references      []*candidate     // by constraint; nil for Absolute, and for OfBest before its search
	rivals          map[int]float64  // by constraint, the value from Problem.Rival that replaces that of the reference
	seeds           [Fresh + 1]int   // used so far, by stage
	lengths         map[Seed]float64 // of the trials of each used seed
	screeningLength float64          // of the next race
	spent           int              // trials that count against the budget
	unbudgeted      int              // the other trials
	retests         int
	err             error // once set, nothing more is evaluated
}

// candidate is a point with its samples.
type candidate struct {
	point   Point
	seeds   []Seed // in order of evaluation, without those of the stage Soak
	samples map[Seed]Sample
	// If cleared is set, a long trial has shown that the point is acceptable. Selection then ignores the suspicions of
	// trials that were too short.
	cleared bool
}

func (s *search) candidate(p Point) *candidate {
	c := s.byKey[p.key()]
	if c == nil {
		c = &candidate{point: p, samples: map[Seed]Sample{}}
		s.byKey[p.key()], s.all = c, append(s.all, c)
	}
	return c
}

// newSeeds returns seeds that no trial has used, for trials of the given length.
func (s *search) newSeeds(stage Stage, n int, length float64) []Seed {
	var seeds []Seed
	for ; n > 0 && s.seeds[stage] < MaxSeeds; n-- {
		seed := Seed{stage, s.seeds[stage]}
		seeds, s.lengths[seed] = append(seeds, seed), length
		s.seeds[stage]++
	}
	return seeds
}

// missing returns the trials that the candidates lack on the seeds.
func (s *search) missing(candidates []*candidate, seeds []Seed) []Trial {
	var trials []Trial
	for _, c := range distinct(candidates) {
		for _, seed := range seeds {
			if _, done := c.samples[seed]; !done {
				trials = append(trials, Trial{c.point, seed, s.lengths[seed]})
			}
		}
	}
	return trials
}

// measure evaluates the candidates on the seeds, as one batch.
func (s *search) measure(candidates []*candidate, seeds []Seed, limit int) bool {
	return s.evaluateBatch(s.missing(candidates, seeds), limit)
}

// evaluateBatch evaluates the trials. It evaluates nothing and returns false if that would bring
// the number of trials above limit.
func (s *search) evaluateBatch(trials []Trial, limit int) bool {
	if s.err != nil || s.spent+len(trials) > limit {
		return false
	}
	if len(trials) == 0 {
		return true
	}
	var samples []Sample
	if samples, s.err = s.evaluate(trials); s.err != nil {
		return false
	}
	s.spent += len(trials)
	for i, t := range trials {
		c := s.byKey[t.Point.key()]
		if _, repeated := c.samples[t.Seed]; !repeated && t.Seed.Stage != Soak {
			c.seeds = append(c.seeds, t.Seed)
		}
		c.samples[t.Seed] = samples[i]
	}
	return true
}

// evaluateUnbudgeted evaluates trials that do not count against the budget. It reports whether the evaluator succeeded.
func (s *search) evaluateUnbudgeted(trials []Trial) bool {
	if !s.evaluateBatch(trials, math.MaxInt) {
		return false
	}
	s.spent -= len(trials)
	s.unbudgeted += len(trials)
	return true
}

func distinct(candidates []*candidate) []*candidate {
	var out []*candidate
	for _, c := range candidates {
		if c != nil && !slices.Contains(out, c) {
			out = append(out, c)
		}
	}
	return out
}

// values returns a metric on those of the seeds that c has.
func (c *candidate) values(metric int, seeds []Seed) []float64 {
	var values []float64
	for _, seed := range seeds {
		if sample, ok := c.samples[seed]; ok {
			values = append(values, sample.Values[metric])
		}
	}
	return values
}

// evidence returns the seeds that decide whether c is acceptable. Short trials may miss a reason for suspicion, so they
// must not outvote longer ones.
func (s *search) evidence(c *candidate) []Seed {
	if c.samples[retestSeed].Rejected != "" {
		return []Seed{retestSeed}
	}
	isLong := func(seed Seed) bool { return s.lengths[seed] >= 1 }
	if !slices.ContainsFunc(c.seeds, isLong) {
		return c.seeds
	}
	return slices.DeleteFunc(slices.Clone(c.seeds), func(seed Seed) bool { return !isLong(seed) && c.samples[seed].Rejected == "" })
}

// rejected reports whether the samples so far make c unacceptable.
func (s *search) rejected(c *candidate) bool { return c.rejection(s.evidence(c)) != "" }

// rejection says why the samples on the seeds make c unacceptable, or is empty.
func (c *candidate) rejection(seeds []Seed) string {
	suspects, why := 0, ""
	for _, seed := range seeds {
		switch sample := c.samples[seed]; {
		case sample.Rejected != "":
			return sample.Rejected
		case sample.Short && c.cleared && seed.Stage != Fresh:
		case sample.Suspect != "":
			suspects, why = suspects+1, sample.Suspect
		}
	}
	// One suspect sample of two is too little evidence: sound points produce a few.
	if 2*suspects > len(seeds) || 2*suspects == len(seeds) && suspects > 1 {
		return why
	}
	return ""
}
