package sensitivity

import (
	"cmp"
	"math"
	"slices"

	"interleave/internal/base/exit"
	"interleave/reports/analysis/rank"
)

// question is the ranking of some protocols under one combination of the swept settings.
type question struct {
	sampler  *sampler
	scenario string
	rows     []row

	given      *trial // changes nothing
	trials     []*trial
	identities map[string]bool // of given and of the trials
	ladder     *ladder         // nil if the question does not search over load
	fixed      []string        // the settings and parameters that stay fixed because they were given
	omitted    int             // the number of design choices that were not requested

	order []int  // of the rows, best first
	leads []pair // the significant ones, those of the best row first; then each pair of tied rows, in both orders
	tied  []int  // the rows that share first place, or nil
	focus pair   // the two leading rows; twice the same if there is only one

	alpha float64 // the two-sided error rate of the test of one reversal
}

// pair is two rows, in their order under the given settings.
type pair struct{ first, second int }

const (
	// conclusiveT is the number of standard errors from zero at which the screening needs no more seeds.
	conclusiveT = 2
	// One seed does not show how noisy an alternative is. It settles only a lead that holds by at least clearScore,
	// which is 10%, and by clearT standard deviations of the given settings.
	clearScore, clearT = 0.05, 4
	// tieBreakingScore is the score of a lead of 5%, which a tied row must show in the screening to be tested further.
	tieBreakingScore = 0.025
	// refinedEffects is how many of the alternatives with the largest effect get all screening seeds.
	refinedEffects = 4
	// measuredEffects is how many get the fresh seeds instead, if there is only one protocol.
	measuredEffects = 12
)

func (q *question) analyze() error {
	for _, step := range []func() error{
		q.rank,
		func() error { return q.screen("screening", q.trials) },
		q.searchLoads,
		func() error { return q.screen("combinations", q.combine()) },
		q.confirm, q.findThresholds, q.refineLargestEffects,
	} {
		if err := step(); err != nil {
			return err
		}
	}
	q.each(q.trials, holds, q.recheck)
	return q.retest()
}

func (q *question) variant(t *trial, row int, s stage, seeds int) *rank.Variant {
	return q.sampler.variant(q.rows[row].name, sample{t.runs[row], s, seeds})
}

// rival returns the trial of a pair's second row. A pair of one row compares the trial with the given settings.
func (q *question) rival(t *trial, p pair) *trial {
	if p.first == p.second {
		return q.given
	}
	return t
}

// screening compares a pair on the screening seeds that both rows have.
func (q *question) screening(t *trial, p pair) *comparison {
	seeds := min(t.screened[p.first], t.screened[p.second])
	return newComparison(q.variant(t, p.first, screening, seeds), q.variant(q.rival(t, p), p.second, screening, seeds))
}

// confirmation compares a pair on the fresh seeds that both rows have.
func (q *question) confirmation(t *trial, p pair) *comparison {
	seeds := min(t.confirmed[p.first], t.confirmed[p.second])
	return newComparison(q.variant(t, p.first, t.confirmation, seeds), q.variant(q.rival(t, p), p.second, t.confirmation, seeds))
}

// noise returns the standard deviation of a pair's screening scores under the given settings.
func (q *question) noise(p pair) float64 {
	c := q.screening(q.given, p)
	if p.first != p.second {
		return c.deviation()
	}
	c.b.Runs = slices.Concat(c.b.Runs[1:], c.b.Runs[:1]) // compare each seed with the next
	return newComparison(c.a, c.b).deviation()
}

// rank measures the given settings, and finds the significant leads.
func (q *question) rank() error {
	var samples []sample
	for i := range q.rows {
		q.order = append(q.order, i)
		samples = slices.Concat(samples, q.given.confirmPair(pair{i, i}, freshSeeds), q.given.screenPair(pair{i, i}, screeningSeeds))
	}
	if err := q.sampler.measure("ranking", samples); err != nil {
		return err
	}
	variants := make([]*rank.Variant, len(q.rows))
	for i := range variants {
		variants[i] = q.variant(q.given, i, fresh, freshSeeds)
	}
	if !slices.ContainsFunc(variants, func(v *rank.Variant) bool { return !v.Undefined }) {
		return exit.Badf("metric: %s is %s for every protocol: want a metric that these runs have", q.sampler.by.Metric(), q.sampler.by.Metric().FormatUndefined())
	}
	slices.SortStableFunc(q.order, func(i, j int) int {
		a, b := variants[i], variants[j]
		return cmp.Or(cmp.Compare(a.Exclusion(), b.Exclusion()), cmp.Compare(a.By.Sign()*b.Value.Mean, a.By.Sign()*a.Value.Mean))
	})
	// A protocol without isolation is not ranked, and cannot win.
	ranked := slices.DeleteFunc(slices.Clone(q.order), func(i int) bool { return variants[i].UpperBound() })
	level := rank.Alpha / float64(len(ranked)*(len(ranked)-1)/2)
	for i, first := range ranked {
		for _, second := range ranked[i+1:] {
			if newComparison(variants[first], variants[second]).leads(level) {
				q.leads = append(q.leads, pair{first, second})
			}
		}
	}
	serializable := slices.DeleteFunc(slices.Clone(ranked), func(i int) bool { return !variants[i].Serializable() })
	for _, rows := range [][]int{serializable, ranked, q.order, {0, 0}} {
		if len(rows) >= 2 {
			q.focus = pair{rows[0], rows[1]}
			q.findTie(slices.DeleteFunc(slices.Clone(rows), func(i int) bool {
				return variants[i].UpperBound() || !variants[i].Ranked() && !overloaded(variants[i])
			}))
			break
		}
	}
	return nil
}

// findTie records a tie if several of the rows are behind none of the others.
func (q *question) findTie(rows []int) {
	unbeaten := slices.DeleteFunc(slices.Compact(slices.Clone(rows)), func(row int) bool {
		return slices.ContainsFunc(q.leads, func(p pair) bool { return p.second == row && slices.Contains(rows, p.first) })
	})
	if len(unbeaten) < 2 {
		return
	}
	q.tied = unbeaten
	for i, a := range q.tied {
		for _, b := range q.tied[i+1:] {
			q.leads = append(q.leads, pair{a, b}, pair{b, a})
		}
	}
}

// isTie reports whether the rows of a pair share first place under the given settings.
func (q *question) isTie(p pair) bool {
	return slices.Contains(q.tied, p.first) && slices.Contains(q.tied, p.second)
}

// screen adds seeds to each trial until every lead clearly holds or appears reversed, or the seeds run out.
func (q *question) screen(purpose string, trials []*trial) error {
	marginSeeds := 1
	if len(q.leads) == 0 { // The margins are the whole answer, and no lead adds seeds to them.
		marginSeeds = 2
	}
	var samples []sample
	for _, t := range trials {
		t.findings = make([]assessment, len(q.leads))
		for i, p := range q.leads {
			t.findings[i].state = t.initialState(i, p)
		}
		if t.has(q.focus) && !t.distant {
			samples = append(samples, t.screenPair(q.focus, marginSeeds)...)
		}
	}
	for seeds := 1; seeds <= screeningSeeds; seeds++ {
		q.each(trials, open, func(t *trial, p pair, _ *assessment) { samples = append(samples, t.screenPair(p, seeds)...) })
		if err := q.sampler.measure(purpose, samples); err != nil {
			return err
		}
		samples = nil
		q.each(trials, open, func(t *trial, p pair, f *assessment) {
			if c := q.screening(t, p); c.repeats(q.screening(q.given, p)) {
				f.state = holds
			} else {
				*f = q.screeningOutcome(c, p)
			}
		})
	}
	return nil
}

func (t *trial) initialState(lead int, p pair) state {
	switch {
	case !t.has(p), t.ignored != nil && t.ignored[lead], t.redesigned != nil && !t.redesigned[p.first] && !t.redesigned[p.second]:
		return refused
	case !t.changed[p.first] && !t.changed[p.second]:
		return holds
	case t.hasPartIn(lead, candidate):
		return refused // one part is enough, so the combination adds nothing
	default:
		return open
	}
}

// hasPartIn reports whether t is a combination with a part whose finding on a lead is in a state.
func (t *trial) hasPartIn(lead int, s state) bool {
	return slices.ContainsFunc(t.parts, func(part *trial) bool { return part.findings[lead].state == s })
}

// each visits the findings that are in a state.
func (q *question) each(trials []*trial, s state, visit func(*trial, pair, *assessment)) {
	for _, t := range trials {
		for i, p := range q.leads {
			if t.findings[i].state == s {
				visit(t, p, &t.findings[i])
			}
		}
	}
}

// screeningOutcome interprets the screening c of a lead.
func (q *question) screeningOutcome(c *comparison, p pair) assessment {
	n, noise := len(c.scores), q.noise(p)
	score, bound := c.score(), float64(conclusiveT*max(noise, c.deviation()))/math.Sqrt(float64(n))
	switch {
	case c.undefined():
		return inconclusive(c)
	case n == 1 && score < max(clearScore, float64(clearT*noise)):
		return assessment{state: open}
	case score > bound, q.isTie(p) && score > -tieBreakingScore:
		return assessment{state: holds}
	case score < -tieScore && (score < -bound || n == screeningSeeds):
		if obstacles := q.disqualification(c, p); len(obstacles) > 0 {
			return undecidedBy(obstacles)
		}
		return assessment{state: candidate}
	case n == 2, n < screeningSeeds && math.Abs(score) > tieScore:
		return assessment{state: open}
	default:
		return inconclusive(c)
	}
}

// recheck withdraws the finding that a lead holds if its runs allow no test, or if all screening seeds together do not
// support it. One clear seed settles a lead, but later steps can add others, on which the leader falls behind or collapses.
func (q *question) recheck(t *trial, p pair, f *assessment) {
	if q.isTie(p) || !t.isScreened(p) || t.isConfirmed(p) {
		return
	}
	switch c := q.screening(t, p); {
	case c.repeats(q.screening(q.given, p)):
	case overloaded(c.a), c.untestable():
		*f = inconclusive(c)
	case c.score() <= 0:
		*f = assessment{state: undecided, reason: "the seeds disagree on the order of " + c.a.Name + " and " + c.b.Name}
	case len(c.scores) == screeningSeeds && !c.leads(rank.Alpha):
		*f = inconclusive(c)
	}
}

// refineLargestEffects gives more seeds to the alternatives that move the margin most, whose first estimates are
// biased by their selection. For a single protocol they are the answer, so they get the runs of the printed command.
func (q *question) refineLargestEffects() error {
	return q.sampler.measure("margins", slices.Concat(q.refinements(false), q.refinements(true)))
}

// refinements returns the samples of refineLargestEffects for the design choices, or for the assumptions.
func (q *question) refinements(designChoices bool) (samples []sample) {
	largest := slices.DeleteFunc(slices.Clone(q.trials), func(t *trial) bool {
		return t.isDesignChoice() != designChoices || t.parts != nil || t.distant || !t.has(q.focus) || t.isConfirmed(q.focus)
	})
	shifts, given := map[*trial]float64{}, q.screening(q.given, q.focus).score()
	for _, t := range largest {
		if c := q.screening(t, q.focus); !c.undefined() {
			shifts[t] = math.Abs(c.score() - given)
		}
	}
	slices.SortStableFunc(largest, func(a, b *trial) int { return cmp.Compare(shifts[b], shifts[a]) })
	for i, t := range largest {
		switch {
		case len(q.rows) == 1 && i < measuredEffects:
			samples = append(samples, t.confirmPair(q.focus, freshSeeds)...)
		case i < refinedEffects:
			samples = append(samples, t.screenPair(q.focus, screeningSeeds)...)
		}
	}
	return samples
}

// isScreened reports whether both rows of a pair have screening seeds.
func (t *trial) isScreened(p pair) bool { return t.screened[p.first] > 0 && t.screened[p.second] > 0 }

// isConfirmed reports whether both rows of a pair have fresh seeds.
func (t *trial) isConfirmed(p pair) bool {
	return t.confirmed[p.first] > 0 && t.confirmed[p.second] > 0
}
