package tune

import (
	"slices"

	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/stats"
	"interleave/reports/analysis/tunereport"
)

// recommend adds the recommendation of a scenario, and its lead over the runner-up. Because the data choose these two,
// their tests are corrected for every pair in the report.
func (p *Plan) recommend(r *tunereport.Report, searches []*tunereport.Best) {
	scenario, scenarios, pairs := searches[0].Scenario, r.Scenarios(), 0
	for _, group := range scenarios {
		pairs += len(group) * (len(group) - 1) / 2
	}
	alpha, objective := rank.Alpha/float64(max(pairs, 1)), &r.Metrics[0]
	var field rank.Configuration
	for _, b := range searches {
		if b.Status.Acceptable() {
			field.Variants = append(field.Variants, *p.choice(r, b, objective))
		}
	}
	r.AddCaveats(scenario, field.Standing().Caveats(len(scenarios)))

	contenders := tunereport.Contenders(searches)
	eligible := slices.DeleteFunc(slices.Clone(contenders), func(b *tunereport.Best) bool {
		v := p.choice(r, b, objective)
		return !v.Supported() || slices.ContainsFunc(contenders, func(o *tunereport.Best) bool {
			_, otherWork := v.OtherWork(p.choice(r, o, objective))
			return otherWork
		})
	})
	first, second := r.Recommend(eligible, func(x, y *tunereport.Best, m *tunereport.Metric) bool {
		return preferable(p.choice(r, x, m), p.choice(r, y, m), alpha)
	})
	if second == nil || slices.ContainsFunc(searches, (*tunereport.Best).ChoiceIsUnproven) { // An unproven choice may be the best.
		return
	}
	pair := p.choice(r, first, objective).Versus(p.choice(r, second, objective), alpha)
	if pair.Outcome == rank.Unlike || pair.Outcome == rank.Withheld || pair.Outcome == rank.Unranked {
		return
	}
	difference := stats.Interval(pair.Difference)
	r.Leads = append(r.Leads, tunereport.Lead{
		Scenario: scenario, First: first.Label(), Second: second.Label(),
		Difference: difference, Significant: tunereport.ExcludesZero(difference), Reason: reasons[pair.Outcome],
	})
}

// choice returns a metric of b.Choice on the fresh seeds. b and m belong to r.
func (p *Plan) choice(r *tunereport.Report, b *tunereport.Best, m *tunereport.Metric) *rank.Variant {
	s := p.searches[slices.IndexFunc(r.Best, func(o tunereport.Best) bool { return o.Scenario == b.Scenario && o.Label() == b.Label() })]
	point := s.outcome.Winner.Point
	if b.Choice() == &b.Default {
		point = s.outcome.Default.Point
	}
	return s.variant(point, p.goal.metrics[slices.IndexFunc(r.Metrics, func(o tunereport.Metric) bool { return o.Name == m.Name })])
}
