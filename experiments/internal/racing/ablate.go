package racing

import "slices"

// settle returns the point that the fresh seeds support in place of the search's choice, and the effects of its settings.
func (s *search) settle(choice *candidate, seeds []Seed) (winner *candidate, effects []Effect) {
	for {
		winner, effects = s.ablate(choice, seeds)
		// A new winner needs a soak trial too. If that rejects it, the next ablation ends at another point.
		soak := s.missing([]*candidate{winner}, []Seed{{Stage: Soak}})
		if winner == s.base || soak == nil || !s.evaluateUnbudgeted(soak) {
			return winner, effects
		}
	}
}

// ablate resets the settings of the choice that gain nothing. It resets them one at a time, because two settings may
// each be redundant only while the other is set.
func (s *search) ablate(choice *candidate, seeds []Seed) (winner *candidate, effects []Effect) {
	feasible := func(c *candidate) bool { return new(s.measured(c, seeds)).Feasible() }
	gains := func(c, over *candidate) bool { return feasible(c) && s.Gains(c.point, over.point, len(seeds)) }
	if choice == s.base || feasible(s.base) && !gains(choice, s.base) {
		return s.base, nil
	}
	for _, reference := range distinct(s.references) {
		if !feasible(choice) && feasible(reference) {
			choice = reference
		}
	}
	winner = choice
	if s.measured(choice, seeds).Rejected != "" {
		return winner, nil
	}
	for open := s.Space.Changed(winner.point); len(open) > 0; {
		effect := Effect{Dimension: open[0]}
		open = open[1:]
		if p, valid := s.Space.reverted(winner.point, effect.Dimension); valid {
			c := s.candidate(p)
			if !s.evaluateUnbudgeted(s.missing([]*candidate{c}, seeds)) {
				return winner, nil
			}
			// The comparison with the choice keeps small losses from adding up to a significant one.
			if feasible(c) && !gains(winner, c) && !gains(choice, c) {
				// The settings that were kept so far need another test, which comes last to save trials.
				for _, kept := range effects {
					open = append(open, kept.Dimension)
				}
				open = slices.DeleteFunc(open, func(d int) bool { return p[d] == s.base.point[d] })
				winner, effects = c, nil
				continue
			}
			effect.Point, effect.Seeds, effect.Rejected = p, len(seeds), c.rejection(seeds)
		}
		effects = append(effects, effect)
	}
	slices.SortFunc(effects, func(a, b Effect) int { return a.Dimension - b.Dimension })
	return winner, effects
}
