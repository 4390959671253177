package racing

import (
	"math/bits"
	"slices"
)

const (
	eliteCount = 3 // carried from one race to the next
	finalists  = 4
	raceSeeds  = 4  // of the candidates that finish a race
	finalSeeds = 12 // at most, in each round of the final race
)

// optimize returns the best candidate for g that it finds before the search has spent limit trials.
func (s *search) optimize(g goal, limit int) *candidate {
	if len(s.Space.Dimensions) == 0 {
		return s.base
	}
	// The best points are measured on every seed, so that relative bounds are paired.
	var anchors []*candidate
	for _, i := range g.constraints {
		if s.Constraints[i].Of == OfBest {
			anchors = append(anchors, s.references[i])
		}
	}
	sampled := slices.DeleteFunc(slices.Clone(s.all), func(c *candidate) bool { return len(c.seeds) == 0 })
	ranked := distinct(slices.Concat(top(s.rank(sampled, g, nil, 0), eliteCount-1), anchors, []*candidate{s.base}))
	screening := limit - (limit-s.spent)/5
	races := min(2+bits.Len(uint(len(s.Space.Dimensions))), max((screening-s.spent)/20, 1))
	for race := range races {
		elites := ranked
		if race > 0 {
			elites = top(ranked, eliteCount)
		}
		ranked = s.race(g, elites, anchors, race == 0, s.spent+(screening-s.spent)/(races-race), screening)
	}
	return s.finalRace(g, top(ranked, finalists), anchors, limit)
}

// race sets new candidates against the elites and returns those that finish, best first. It aims
// to end at target trials and never exceeds limit.
//
// It starts on an unused seed, so that an elite cannot stay ahead on one lucky sample, and goes on
// with the latest used seeds, on which the elites cost nothing.
func (s *search) race(g goal, elites, anchors []*candidate, first bool, target, limit int) []*candidate {
	s.newSeeds(Screening, max(1, raceSeeds-s.seeds[Screening]))
	var seeds []Seed
	for i := range raceSeeds {
		seeds = append(seeds, Seed{Screening, s.seeds[Screening] - 1 - i})
	}
	// n entrants cost n trials on one seed, n/3 on the second and 2n/6 on the last two.
	n := (target - s.spent - len(missing(slices.Concat(elites, anchors), seeds)) - 1) * 3 / 5
	entrants := s.entrants(elites, n, first)
	ranked := elites
	for _, round := range []struct{ seeds, keep int }{{1, (n + 2) / 3}, {2, max((n+3)/6, 1)}, {raceSeeds, 0}} {
		field := slices.Concat(elites, entrants)
		if !s.measure(slices.Concat(field, anchors), seeds[:round.seeds], limit) {
			break
		}
		ranked = s.rank(field, g, seeds[:round.seeds], 0)
		entrants = top(slices.DeleteFunc(slices.Clone(ranked), func(c *candidate) bool {
			return slices.Contains(elites, c) || c.rejection(c.seeds) != ""
		}), round.keep)
	}
	return ranked
}

// entrants draws up to n candidates. It readmits an eliminated one only if new ones are scarce.
func (s *search) entrants(elites []*candidate, n int, first bool) []*candidate {
	const drawsEach = 50
	var entrants []*candidate
	for draw := 0; len(entrants) < n && draw < 2*drawsEach*n; draw++ {
		var p Point
		if first && (len(elites) == 1 || draw%2 == 0) || elites[0].rejection(elites[0].seeds) != "" {
			p = s.Space.scatter(s.random)
		} else {
			p = s.Space.offspring(s.random, elites)
		}
		if !s.Space.normalize(p) {
			continue
		}
		c := s.candidate(p)
		admitted := len(c.seeds) == 0 || draw >= drawsEach*n && c.rejection(c.seeds) == ""
		if admitted && !slices.Contains(elites, c) && !slices.Contains(entrants, c) {
			entrants = append(entrants, c)
		}
	}
	return entrants
}

// finalRace halves the field twice on seeds of the stage Final. Constraints must now hold by one
// standard error: the optimum usually lies on a bound, where half of all fresh samples miss it.
func (s *search) finalRace(g goal, field, anchors []*candidate, limit int) *candidate {
	seeds := slices.DeleteFunc(slices.Clone(field[0].seeds), func(seed Seed) bool { return len(missing(field, []Seed{seed})) > 0 })
	for _, rounds := range []int{2, 1} {
		runners := distinct(slices.Concat(field, anchors))
		n := min((limit-s.spent)/len(runners), finalSeeds)
		if rounds == 2 {
			n = min(n, max(n*3/5, 1))
		}
		more := s.newSeeds(Final, n)
		if s.measure(runners, more, limit) {
			seeds = append(seeds, more...)
		}
		field = top(s.rank(field, g, seeds, 1), rounds)
	}
	return field[0]
}

// prune resets each setting of the winner that leaves its latest sample exactly as it is.
func (s *search) prune(winner *candidate, limit int) *candidate {
	if len(winner.seeds) == 0 {
		return winner
	}
	seed := winner.seeds[len(winner.seeds)-1:]
	var inert []int
	var variants []*candidate
	changed := s.Space.Changed(winner.point)
	for _, d := range changed {
		if p, valid := s.Space.reverted(winner.point, d); valid && s.spent+len(variants) < limit {
			inert, variants = append(inert, d), append(variants, s.candidate(p))
		}
	}
	if !s.measure(variants, seed, limit) {
		return winner
	}
	pruned := winner
	for i, d := range inert {
		same := slices.Equal(variants[i].samples[seed[0]].Values, winner.samples[seed[0]].Values)
		p, valid := s.Space.reverted(pruned.point, d)
		if !same || !valid {
			continue
		}
		// Two settings may each be redundant only while the other is set.
		c := s.candidate(p)
		if s.measure([]*candidate{c}, seed, limit) && c.rejection(c.seeds) == "" && slices.Equal(c.samples[seed[0]].Values, winner.samples[seed[0]].Values) {
			pruned = c
		}
	}
	return pruned
}

func top(ranked []*candidate, n int) []*candidate { return slices.Clip(ranked[:min(n, len(ranked))]) }
