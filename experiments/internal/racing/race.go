package racing

import (
	"math/bits"
	"slices"
)

const (
	eliteCount = 3 // carried from one race to the next
	finalists  = 4
	raceSeeds  = 4  // of the candidates that finish a race
	finalSeeds = 12 // at most, of a candidate in the climb
)

// optimize returns the best candidate for g that it finds before the search has spent limit trials.
// It also returns the length that the confirmation of that candidate needs.
func (s *search) optimize(g goal, limit int) (best *candidate, length float64) {
	if len(s.Space.Dimensions) == 0 {
		return s.base, s.Lengths.Longest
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
	races, final := s.divide(limit - s.spent)
	screening := limit - final
	var seeds []Seed
	if races == 0 {
		ranked, seeds = s.survey(g, ranked, screening)
	}
	for race := range races {
		elites := ranked
		if race > 0 {
			elites = top(ranked, eliteCount)
		}
		ranked, seeds = s.race(g, elites, anchors, race == 0, s.spent+(screening-s.spent)/(races-race), screening)
		// The leader of the first race is still far from the optimum, and says little about it.
		if race > 0 && race < races-1 {
			s.reviewScreening(g, top(ranked, eliteCount), seeds, screening)
		}
	}
	if races > 0 {
		ranked = s.chooseFinalists(g, ranked)
	}
	return s.climbFrom(g, ranked, anchors, seeds, limit)
}

// divide returns the number of races for an optimization with the given number of trials, and how many of the trials
// are left for the climb. It rules out short trials if there would be too few races to review them.
func (s *search) divide(trials int) (races, final int) {
	const trialsPerRace, fewestShortRaces = 20, 3
	scale := bits.Len(uint(len(s.Space.Dimensions)))
	forNeighbours := s.Space.adjacent()
	if s.screeningLength < 1 {
		// A trial of the climb costs as much as several short ones, which find more by trying new points.
		final = max(trials/12, 3*finalists)
		final += min(forNeighbours, max(trials-final-fewestShortRaces*trialsPerRace, 0))
		if races = min(max(1+scale, fewestShortRaces), (trials-final)/trialsPerRace); races >= fewestShortRaces {
			return races, final
		}
		s.screeningLength = 1
	}
	final = min(trials/5+forNeighbours, trials*3/5)
	if races = min(2+scale, max((trials-final)/trialsPerRace, 0)); races == 0 {
		final = trials * 3 / 5
	}
	return races, final
}

// survey replaces the races if the budget is too small for one. It ranks the elites and new candidates on a single
// seed, and leaves further seeds to the climb.
func (s *search) survey(g goal, elites []*candidate, limit int) (ranked []*candidate, rankedOn []Seed) {
	seeds := s.newSeeds(Screening, 1, 1)
	field := slices.Concat(elites, s.entrants(elites, limit-s.spent-len(elites), true))
	if !s.measure(field, seeds, limit) {
		return elites, nil
	}
	return s.rank(field, g, seeds, 0), seeds
}

// race sets new candidates against the elites and returns those that finish, best first, with
// the seeds on which it ranked them. It aims to end at target trials and never exceeds limit.
//
// It starts on an unused seed, so that an elite cannot stay ahead on one lucky sample, and goes on
// with the latest used seeds, on which the elites cost nothing.
func (s *search) race(g goal, elites, anchors []*candidate, first bool, target, limit int) (ranked []*candidate, rankedOn []Seed) {
	s.newSeeds(Screening, max(1, raceSeeds-len(s.latestSeeds(raceSeeds))), s.screeningLength)
	seeds := s.latestSeeds(raceSeeds)
	// n entrants cost n trials on one seed, n/3 on the second and 2n/6 on the last two.
	n := (target - s.spent - len(s.missing(slices.Concat(elites, anchors), seeds)) - 1) * 3 / 5
	entrants := s.entrants(elites, n, first)
	ranked = elites
	for _, round := range []struct{ seeds, keep int }{{1, (n + 2) / 3}, {2, max((n+3)/6, 1)}, {raceSeeds, 0}} {
		field := slices.Concat(elites, entrants)
		if !s.measure(slices.Concat(field, anchors), seeds[:round.seeds], limit) {
			break
		}
		rankedOn = seeds[:round.seeds]
		s.retestLeader(g, field, rankedOn, limit)
		ranked = s.rank(field, g, rankedOn, 0)
		entrants = top(slices.DeleteFunc(slices.Clone(ranked), func(c *candidate) bool {
			return slices.Contains(elites, c) || s.rejected(c)
		}), round.keep)
	}
	return ranked, rankedOn
}

// entrants draws up to n candidates. It readmits an eliminated one only if new ones are scarce.
func (s *search) entrants(elites []*candidate, n int, first bool) []*candidate {
	const drawsEach = 50
	var entrants []*candidate
	// A small space repeats its points thousands of times, and normalizing one builds a run.
	drawn := map[string]*candidate{} // nil for an invalid point
	for draw := 0; len(entrants) < n && draw < 2*drawsEach*n; draw++ {
		var p Point
		if first && (len(elites) == 1 || draw%2 == 0) || s.rejected(elites[0]) {
			p = s.Space.scatter(s.random)
		} else {
			p = s.Space.offspring(s.random, elites)
		}
		key := p.key()
		c, known := drawn[key]
		if !known && s.Space.normalize(p) {
			c = s.candidate(p)
		}
		if drawn[key] = c; c == nil {
			continue
		}
		admitted := len(c.seeds) == 0 || draw >= drawsEach*n && !s.rejected(c)
		if admitted && !slices.Contains(elites, c) && !slices.Contains(entrants, c) {
			entrants = append(entrants, c)
		}
	}
	return entrants
}

// chooseFinalists returns the field of the climb. The best candidates of short trials may all miss a constraint
// in longer ones, so the field then includes the leader that did best in its probe.
func (s *search) chooseFinalists(g goal, ranked []*candidate) []*candidate {
	var fallback []*candidate
	if s.screeningLength < 1 {
		probed := slices.DeleteFunc(slices.Clone(s.all), func(c *candidate) bool { return !slices.Contains(c.seeds, probeSeed) })
		fallback = top(s.rank(probed, g, []Seed{probeSeed}, 0), 1)
	}
	return top(distinct(slices.Concat(top(ranked, finalists-1), fallback, ranked)), finalists)
}

// prune resets each setting of the winner that leaves its latest sample exactly as it is. If it has a
// short trial, that first rules out most settings at less cost.
func (s *search) prune(winner *candidate, limit int) *candidate {
	if len(winner.seeds) == 0 {
		return winner
	}
	latest := winner.seeds[len(winner.seeds)-1]
	cheap := latest
	for _, seed := range winner.seeds {
		if s.lengths[seed] < 1 {
			cheap = seed
		}
	}
	var inert []int
	var variants []*candidate
	for _, d := range s.Space.Changed(winner.point) {
		if p, valid := s.Space.reverted(winner.point, d); valid && s.spent+len(variants) < limit {
			inert, variants = append(inert, d), append(variants, s.candidate(p))
		}
	}
	if !s.measure(variants, []Seed{cheap}, limit) {
		return winner
	}
	pruned := winner
	for i, d := range inert {
		same := slices.Equal(variants[i].samples[cheap].Values, winner.samples[cheap].Values)
		p, valid := s.Space.reverted(pruned.point, d)
		if !same || !valid {
			continue
		}
		// Two settings may each be redundant only while the other is set.
		c := s.candidate(p)
		if s.measure([]*candidate{c}, []Seed{latest}, limit) && !s.rejected(c) && slices.Equal(c.samples[latest].Values, winner.samples[latest].Values) {
			pruned = c
		}
	}
	return pruned
}

func top(ranked []*candidate, n int) []*candidate { return slices.Clip(ranked[:min(n, len(ranked))]) }
