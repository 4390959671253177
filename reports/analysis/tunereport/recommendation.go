package tunereport

import (
	"cmp"
	"slices"

	"interleave/reports/analysis/rank"
)

// Recommendation is the configuration to use in a scenario, among those of all protocols.
type Recommendation struct {
	Scenario string `json:"scenario,omitempty"`  // the values of the swept settings
	Protocol string `json:"protocol"`            // the protocol, followed by its swept parts
	Settings string `json:"settings"`            // the settings that differ from the default
	Command  string `json:"command"`             // the command that repeats its runs
	RunnerUp string `json:"runner_up,omitempty"` // the next best protocol that meets the constraints
	TieBreak string `json:"tie_break,omitempty"` // the metric that decided, if the two tie in the objective
}

// RecommendationIn returns the recommendation of a scenario, which is empty if there is none.
func (r *Report) RecommendationIn(scenario string) Recommendation {
	if at := slices.IndexFunc(r.Recommendations, func(c Recommendation) bool { return c.Scenario == scenario }); at >= 0 {
		return r.Recommendations[at]
	}
	return Recommendation{}
}

// Choice returns the configuration with which a search competes. That is the tuned one, unless its gain does not count
// and the default meets the constraints.
func (b *Best) Choice() *Configuration {
	noGain := b.Status == NotSignificant && b.Reason != Untested && b.TieBreak == ""
	if noGain && b.Default.Rejected == "" && !slices.ContainsFunc(b.Default.Checks, func(c Check) bool { return !c.Met }) {
		return &b.Default
	}
	return &b.Tuned
}

// Mean returns the mean of a metric under the Choice.
func (b *Best) Mean(m *Metric) float64 { return b.Choice().Metrics[m.Name].Mean }

// Strongest returns the serializable items or, if there are none, the weaker ones. It returns those without isolation
// only if there are no others.
func Strongest[T any](items []T, isolation func(T) string) []T {
	for _, belongs := range []func(*Best) bool{(*Best).Serializable, func(b *Best) bool { return !b.UpperBound() }} {
		if found := slices.DeleteFunc(slices.Clone(items), func(x T) bool { return !belongs(&Best{Isolation: isolation(x)}) }); len(found) > 0 {
			return found
		}
	}
	return items
}

// Contenders returns the Strongest of the searches that meet the constraints.
func Contenders(searches []*Best) []*Best {
	acceptable := slices.DeleteFunc(slices.Clone(searches), func(b *Best) bool { return !b.Status.Acceptable() })
	return Strongest(acceptable, func(b *Best) string { return b.Isolation })
}

// A Margin reports whether x, which has the better mean of m, is ahead of y by enough to decide between them.
type Margin func(x, y *Best, m *Metric) bool

func notNegligible(x, y *Best, m *Metric) bool {
	return !rank.Negligible(m.Kind(), x.Mean(m), y.Mean(m))
}

// Recommend adds the recommendation among some Contenders of a scenario, and returns it and the runner-up. Either is
// nil if there are too few.
//
// The field narrows to those that are not significantly behind in the objective, and then in each constrained metric.
// The same follows for differences that are not negligible. The best mean decides among the rest.
func (r *Report) Recommend(field []*Best, significant Margin) (first, second *Best) {
	if len(field) == 0 {
		return nil, nil
	}
	criteria := []*Metric{&r.Metrics[0]}
	for _, c := range field[0].Choice().Checks {
		criteria = append(criteria, cmp.Or(r.MetricOf(c), criteria[0]))
	}
	last := criteria[min(1, len(criteria)-1)] // the first constrained metric, or else the objective
	if len(criteria) == 1 {
		criteria = append(criteria, &r.Metrics[1])
	}
	decisive := criteria[0]
	narrow := func(m *Metric, ahead Margin) {
		field = slices.SortedStableFunc(slices.Values(field), func(x, y *Best) int { return cmp.Compare(m.loss(x.Mean(m)), m.loss(y.Mean(m))) })
		top := field[0]
		behind := func(b *Best) bool { return b != top && ahead(top, b, m) }
		if at := slices.IndexFunc(field, behind); at >= 0 {
			second, decisive = field[at], m
			field = slices.DeleteFunc(field, behind)
		}
	}
	for _, margin := range []Margin{significant, notNegligible} {
		for _, m := range criteria {
			narrow(m, margin)
		}
	}
	narrow(last, func(_, _ *Best, _ *Metric) bool { return true })

	first = field[0]
	c := Recommendation{Scenario: first.Scenario, Protocol: first.Label(), Settings: first.Choice().Settings, Command: first.Choice().Command}
	if second != nil {
		c.RunnerUp = second.Label()
	}
	if decisive != criteria[0] && first.Mean(decisive) != second.Mean(decisive) {
		c.TieBreak = decisive.Name
	}
	r.Recommendations = append(r.Recommendations, c)
	return first, second
}
