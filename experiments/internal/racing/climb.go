package racing

import (
	"cmp"
	"math"
	"slices"
)

const (
	// indifference is the relative gain that is not worth further trials.
	indifference = 0.02
	// decisive is the number of standard errors by which a challenger must fall short of such a gain to drop out.
	decisive = 2
	// clearLead is the relative gain with which a challenger takes the lead on a single seed.
	clearLead = 0.06
	// otherChoiceDeficit is the deficit with which an untried value of an unordered setting waits for its turn. Such
	// values are many and most are worse, so they come after the close rivals.
	otherChoiceDeficit = 0.08
	// challengersPerBatch lets the trials of a climb use more than one core.
	challengersPerBatch = 2
)

// climb is the local search that ends an optimization. It follows FocusedILS (Hutter, Hoos, Leyton-Brown and Stützle
// 2009): all candidates take the same seeds in the same order, and a challenger replaces the leader if it has as many
// of them and ranks ahead. The challengers are the best of the races, and the neighbours of every leader so far.
//
// It departs from FocusedILS in that a challenger does not drop out as soon as it trails. The next trials go to the
// challengers that trail by the fewest standard errors.
//
// Constraints must hold by one standard error here: the optimum usually lies on a bound, where half of all fresh
// samples miss it.
type climb struct {
	*search
	goal    goal
	anchors []*candidate // measured on every seed of the leader
	limit   int
	length  float64 // of the trials on new seeds

	order  []Seed // in which every candidate takes the seeds; none is short
	leader *candidate
	field  []*candidate           // the leader and its challengers
	prior  map[*candidate]float64 // the deficit of a challenger that has no trial yet
}

// climbFrom returns what optimize returns. The field is ordered best first, as ranked on the seeds screened.
func (s *search) climbFrom(g goal, field, anchors []*candidate, screened []Seed, limit int) (best *candidate, length float64) {
	c := &climb{
		search: s, goal: g, anchors: anchors, limit: limit, length: s.planLength(g, top(field, finalists), screened),
		field: field, prior: map[*candidate]float64{},
	}
	if s.screeningLength >= 1 {
		c.order = slices.DeleteFunc(slices.Clone(screened), func(seed Seed) bool { return s.lengths[seed] < 1 })
	}
	c.crown(field[0])
	for c.advance(c.challengers()) {
		c.review()
	}
	seeds := c.seedsOf(c.leader)
	s.runnerUp = c.runnerUp()
	final := slices.DeleteFunc(slices.Clone(seeds), func(seed Seed) bool { return seed.Stage != Final })
	if len(final) > 1 {
		return c.leader, s.planLength(g, distinct(append([]*candidate{c.leader}, c.field...)), final)
	}
	return c.leader, c.length
}

// crown makes a candidate the leader, and its neighbours challengers.
func (c *climb) crown(leader *candidate) {
	c.leader = leader
	for d, dimension := range c.Space.Dimensions {
		for _, p := range c.Space.neighbours(leader.point, d) {
			neighbour := c.candidate(p)
			if slices.Contains(c.field, neighbour) {
				continue
			}
			c.field = append(c.field, neighbour)
			if !dimension.Ordered {
				c.prior[neighbour] = otherChoiceDeficit
			}
		}
	}
}

// seedsOf returns the leading seeds of the order on which a candidate has samples.
func (c *climb) seedsOf(one *candidate) []Seed {
	n := 0
	for n < len(c.order) && slices.Contains(one.seeds, c.order[n]) {
		n++
	}
	return c.order[:n:n]
}

// deficit returns the relative amount by which a challenger falls short of a gain that matters, times the square root
// of its number of seeds. Equal deficits are therefore equally unlikely to be noise.
func (c *climb) deficit(challenger *candidate) float64 {
	seeds := c.seedsOf(challenger)
	if seeds = seeds[:min(len(seeds), len(c.seedsOf(c.leader)))]; len(seeds) == 0 {
		return c.prior[challenger]
	}
	x, y := c.score(challenger, c.goal, seeds, 1), c.score(c.leader, c.goal, seeds, 1)
	gap := (x.loss - y.loss) / cmp.Or(max(math.Abs(x.loss), math.Abs(y.loss)), 1)
	switch violation := x.violation - y.violation; {
	case y.rejected > 0:
		return 0
	case violation < 0:
		gap = violation
	case violation > 0:
		gap = max(gap, violation)
	}
	return (gap + indifference) * math.Sqrt(float64(len(seeds)))
}

// challengers returns the candidates that get the next trials: those that have none and whose turn has come, or else
// the few with the least deficit. It returns nil if the leader has no rival left.
func (c *climb) challengers() []*candidate {
	// The difference of two samples has √2 times their standard deviation. A constrained metric has noise of its own.
	noise := variation(c.field, c.goal.metric, c.order)
	for _, i := range c.goal.constraints {
		if k := c.Constraints[i]; k.Of != OfDefault {
			noise = max(noise, variation(c.field, k.Metric, c.order))
		}
	}
	deficits := map[*candidate]float64{}
	var open []*candidate
	for _, one := range c.field {
		seeds := len(c.seedsOf(one))
		deficits[one] = c.deficit(one)
		indifferenceMargin := float64(indifference * math.Sqrt(float64(seeds))) // the deficit of one that equals the leader
		// As with automatic seeds, either answer will do for a gain of up to twice the negligible.
		shortfall := deficits[one] + indifferenceMargin
		beaten := seeds > 0 && deficits[one] >= indifferenceMargin && shortfall > float64(decisive*math.Sqrt2*noise)
		// A single suspect sample may be a false alarm.
		acceptable := !c.rejected(one) || len(one.seeds) == 1 && one.samples[one.seeds[0]].Rejected == ""
		if one != c.leader && acceptable && seeds < finalSeeds && !beaten {
			open = append(open, one)
		}
	}
	slices.SortStableFunc(open, func(a, b *candidate) int { return cmp.Compare(deficits[a], deficits[b]) })
	// While the first challenger catches up, the others must not make the leader take further seeds.
	if most := len(c.seedsOf(c.leader)); len(open) > 0 && len(c.seedsOf(open[0])) < most {
		open = slices.DeleteFunc(open, func(one *candidate) bool { return len(c.seedsOf(one)) >= most })
	}
	n := challengersPerBatch
	for n < len(open) && deficits[open[n]] <= 0 {
		n++
	}
	return top(open, n)
}

// advance gives each challenger its next seed, as far as the budget allows, and the leader any of these that it lacks.
// It reports whether it evaluated a trial.
func (c *climb) advance(challengers []*candidate) bool {
	var trials []Trial
	for _, one := range challengers {
		n := len(c.seedsOf(one)) + 1
		if n > len(c.order) {
			c.order = append(c.order, c.newSeeds(Final, 1, c.length)...)
		}
		more := c.missing(append([]*candidate{c.leader, one}, c.anchors...), c.order[:min(n, len(c.order))])
		more = slices.DeleteFunc(more, func(t Trial) bool {
			return slices.ContainsFunc(trials, func(u Trial) bool { return t.Seed == u.Seed && slices.Equal(t.Point, u.Point) })
		})
		if c.spent+len(trials)+len(more) <= c.limit {
			trials = append(trials, more...)
		}
	}
	return len(trials) > 0 && c.evaluateBatch(trials, c.limit)
}

// review lets the best of the candidates that have all of the leader's seeds take the lead. Any candidate may replace
// a leader that has been rejected.
func (c *climb) review() {
	for _, one := range c.field {
		if seeds := c.seedsOf(one); len(seeds) > 0 && len(seeds) <= len(c.seedsOf(c.leader)) {
			c.retestLeader(c.goal, distinct([]*candidate{c.leader, one}), seeds, c.limit)
		}
	}
	seeds := c.seedsOf(c.leader)
	if c.rejected(c.leader) {
		seeds = seeds[:1]
	}
	level := slices.DeleteFunc(slices.Clone(c.field), func(one *candidate) bool { return len(c.seedsOf(one)) < len(seeds) })
	best := c.rank(distinct(append([]*candidate{c.leader}, level...)), c.goal, seeds, 1)[0]
	// Among many equals, one is always lucky on the first seed. Following it would spend the budget on its neighbours.
	if len(seeds) > 1 || c.rejected(c.leader) || c.deficit(best) < indifference-clearLead {
		c.crown(best)
	}
}

// runnerUp returns the best challenger on the first seed whose trials were all long enough, or nil. It is the least
// likely to share a flaw of the leader that only longer trials reveal.
func (c *climb) runnerUp() *candidate {
	sound := slices.DeleteFunc(slices.Clone(c.field), func(one *candidate) bool {
		seeds := c.seedsOf(one)
		short := slices.ContainsFunc(seeds, func(seed Seed) bool { return one.samples[seed].Short })
		return one == c.leader || len(seeds) == 0 || short || c.rejected(one)
	})
	if len(sound) == 0 {
		return nil
	}
	return c.rank(sound, c.goal, c.order[:1], 0)[0]
}
