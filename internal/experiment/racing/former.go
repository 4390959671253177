package racing

import "slices"

// This file has what only a Problem with Former set needs.

// finalRace takes the place of the climb. It halves the field twice, and returns what optimize returns.
// It plans its length from the seeds screened, and ranks without the short trials. Constraints must
// now hold by one standard error: the optimum usually lies on a bound, where half of all fresh
// samples miss it.
func (s *search) finalRace(g goal, field, anchors []*candidate, screened []Seed, limit int) (best *candidate, length float64) {
	length = s.planLength(g, field, screened)
	earlier := slices.DeleteFunc(slices.Clone(field[0].seeds), func(seed Seed) bool {
		return s.lengths[seed] < 1 || len(s.missing(field, []Seed{seed})) > 0
	})
	var seeds []Seed
	for _, rounds := range []int{2, 1} {
		field = top(field, 2*rounds)
		runners := distinct(slices.Concat(field, anchors))
		n := min((limit-s.spent)/len(runners), finalSeeds)
		if rounds == 2 {
			n = min(n, max(n*3/5, 1))
		}
		if more := s.newSeeds(Final, n, length); s.measure(runners, more, limit) {
			seeds = append(seeds, more...)
		}
		field = s.rank(field, g, slices.Concat(earlier, seeds), 1)
	}
	if len(seeds) > 1 {
		length = s.planLength(g, field, seeds)
	}
	return field[0], length
}
