package tunereport

import (
	"slices"

	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
	"interleave/reports/finding"
)

// upgrade completes a report from before release 0.8 with what its release derived when it showed the report: lost
// requests, the corrected confidence intervals of effects, and ties. REQUIRES: the report has a metric.
func (r *Report) upgrade() {
	if r.Caveats != nil {
		return
	}
	r.Caveats = finding.Caveats{}
	for _, b := range r.Best {
		if b.Lost >= runset.MaxExtraLoss {
			r.AddCaveats(b.Scenario, finding.Caveats{{Kind: finding.GivenUp, Side: b.Label(), Value: b.Lost}})
		}
		for i, e := range b.Effects {
			const maxDegrees = 1000 // bounds the work for a damaged report
			df := min(max(e.Seeds-1, 1), maxDegrees)
			widening := stats.StudentQuantile(rank.Alpha/2/float64(len(r.Best)), df) / stats.StudentQuantile(rank.Alpha/2, df)
			b.Effects[i].Corrected = map[string]stats.Interval{}
			for _, m := range r.Metrics {
				if change, measured := e.Change[m.Name]; measured {
					b.Effects[i].Corrected[m.Name] = stats.Interval{Mean: change.Mean, Half: change.Half * widening}
				}
			}
		}
	}
	m := &r.Metrics[0]
	for i, l := range r.Leads {
		first, second := r.Search(l.Scenario, l.First), r.Search(l.Scenario, l.Second)
		if rank.Negligible(m.Kind(), first.Tuned.Metrics[m.Name].Mean, second.Tuned.Metrics[m.Name].Mean) {
			r.Leads[i].Reason = Tie
		}
	}
}

// deriveRecommendations completes a report from before release 0.13. Each of its searches had relative bounds of its
// own, so a recommendation must also meet those of the others.
func (r *Report) deriveRecommendations() {
	if r.Recommendations != nil {
		return
	}
	r.Recommendations = []Recommendation{}
	for _, searches := range r.Scenarios() {
		field := Contenders(searches)
		if len(field) > 1 && r.LeadIn(searches[0].Scenario).First == "" {
			continue // That release found them not comparable.
		}
		var checks []Check
		for _, b := range field {
			checks = append(checks, b.Tuned.Checks...)
		}
		r.Recommend(slices.DeleteFunc(field, func(b *Best) bool {
			return b.Reason == Withheld || slices.ContainsFunc(checks, func(c Check) bool {
				m := r.MetricOf(c)
				return c.BestCommand != "" && m != nil && m.loss(b.Mean(m)) > m.loss(c.Bound)
			})
		}), notNegligible)
	}
}
