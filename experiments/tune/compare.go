package tune

import (
	"fmt"
	"slices"

	"interleave/experiments/internal/racing"
	"interleave/reports"
	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/stats"
	"interleave/reports/analysis/tunereport"
	"interleave/reports/finding"
	"interleave/reports/result/note"
)

// Every confidence interval and test of a report comes from package rank, so that simulate run gives the same ones for
// the same runs.

// reasons has the outcomes that rule out a winner for another reason than noise.
var reasons = map[rank.Outcome]tunereport.Reason{
	rank.Tie: tunereport.Tie, rank.Unlike: tunereport.OtherWork, rank.Untested: tunereport.Untested, rank.Withheld: tunereport.Withheld,
}

// variant returns a metric of a point on all fresh seeds.
func (s *tuning) variant(p racing.Point, m metric.Metric) *rank.Variant {
	return s.variantOn(s.outcome.Seeds, p, m)
}

// variantOn returns a metric of a point on the first so many fresh seeds.
func (s *tuning) variantOn(seeds int, p racing.Point, m metric.Metric) *rank.Variant {
	name := s.base.Protocol + s.parts
	if !slices.Equal(p, s.outcome.Winner.Point) {
		name = "untuned " + name // Only the winner and the default are named in a report.
	}
	return rank.NewVariant(name, rank.ByMetric(m), s.freshRuns(p, seeds))
}

// assess sets the change, status and reason of b, at the error rate alpha. It returns the caveats of the winner and of
// the default.
func (s *tuning) assess(b *tunereport.Best, g *goal, alpha float64) finding.Caveats {
	o, objective := s.outcome, g.metrics[0]
	tuned, base := s.variant(o.Winner.Point, objective), s.variant(o.Default.Point, objective)
	pair := tuned.Versus(base, alpha)
	measured, changed := o.Default.Rejected == "" && o.Winner.Rejected == "", b.Tuned.Settings != ""
	_, otherWork := tuned.OtherWork(base)
	gains := measured && pair.Winner == tuned
	if measured && changed {
		b.Change = new(stats.Interval(pair.Difference))
	} else if measured {
		b.Change = &stats.Interval{}
	}
	switch {
	case o.Winner.Rejected != "":
		b.Status = tunereport.Unstable
	case clearlyMisses(&b.Tuned):
		b.Status = tunereport.Infeasible
	case !o.Winner.Feasible(), slices.ContainsFunc(b.Tuned.Checks, func(k tunereport.Check) bool { return !k.Met }):
		b.Status = tunereport.Inconclusive
	case !changed:
		b.Status = tunereport.Unchanged
	case measured && otherWork: // which may also be how it meets a constraint
		b.Status, b.Reason = tunereport.NotSignificant, tunereport.OtherWork
	case gains && tuned.LongerWaits(*base) == nil:
		b.Status = tunereport.Improved
	case b.Default.ClearlyRejected() || clearlyMisses(&b.Default):
		b.Status = tunereport.Feasible
	case gains:
		b.Status, b.Reason = tunereport.NotSignificant, tunereport.TradeOff
	default:
		b.Status, b.Reason = tunereport.NotSignificant, reasons[pair.Outcome]
		if m := g.gain(tuned.Runs, base.Runs, alpha); measured && m != nil && *m != objective {
			b.TieBreak = m.String()
		}
	}
	return pair.Caveats
}

// gain returns the metric by which the runs x are preferable to the runs y, or nil if they are not. The objective
// decides. If it ties, the constrained metrics decide in their order.
func (g *goal) gain(x, y []*reports.Result, alpha float64) *metric.Metric {
	criteria := []metric.Metric{g.metrics[0]}
	for _, k := range g.constraints[:g.given] {
		criteria = append(criteria, g.metrics[k.Metric])
	}
	for _, m := range criteria {
		v, o := rank.NewVariant("x", rank.ByMetric(m), x), rank.NewVariant("y", rank.ByMetric(m), y)
		if preferable(v, o, alpha) {
			return &m
		}
		if preferable(o, v, alpha) {
			return nil
		}
	}
	return nil
}

// preferable reports whether v has a better value than o, by a margin that is neither negligible nor within the noise.
// If the runs allow no test, the means decide.
func preferable(v, o *rank.Variant, alpha float64) bool {
	better := float64(v.By.Metric().Better)*(v.Value.Mean-o.Value.Mean) > 0
	difference := stats.Interval(v.Minus(o, alpha))
	return better && v.Differs(o) && (!v.Value.Known() || !o.Value.Known() || tunereport.ExcludesZero(difference))
}

// longerWaits returns the trade-offs by which the winner lowers a constrained metric.
func (s *tuning) longerWaits(g *goal) (all finding.Caveats) {
	for _, k := range g.constraints[:g.given] {
		m := g.metrics[k.Metric]
		all = append(all, s.variant(s.outcome.Winner.Point, m).LongerWaits(*s.variant(s.outcome.Default.Point, m))...)
	}
	return all
}

// worsened names the metrics other than the objective in which the default beats the winner.
func (s *tuning) worsened(g *goal) (names []string) {
	o := s.outcome
	for _, m := range g.metrics[1:] {
		if o.Default.Rejected == "" && o.Winner.Rejected == "" && s.variant(o.Default.Point, m).Beats(s.variant(o.Winner.Point, m)) {
			names = append(names, m.String())
		}
	}
	return names
}

// unproven returns the best point that seems better than the winner, but was rejected by runs that are too short to
// show whether it is stable. It returns nil if there is none.
func (s *tuning) unproven(objective metric.Metric) (p racing.Point) {
	best := s.variant(s.outcome.Winner.Point, objective).Value.Mean
	if s.windows.Limit > 0 {
		// Points that led have had a long run. The mean of any other is above the winner's by luck, unless it is far above.
		const luck = 0.1
		best *= 1 + float64(luck*float64(objective.Better))
	}
	for _, e := range s.outcome.Explored {
		collapsed := s.growing[fmt.Sprint(e.Point)].Has(outcome.Unstable)
		better := float64(objective.Better)*(e.Means[0]-best) > 0 && !rank.Negligible(objective.Unit, e.Means[0], best)
		if backlogGrows(e.Rejected) && !collapsed && better && s.outcome.Winner.Rejected == "" {
			p, best = e.Point, e.Means[0]
		}
	}
	return p
}

// remedy returns the lengths that would show whether the first undecided configuration of b is stable.
func (s *tuning) remedy(b *tunereport.Best, unproven racing.Point) note.Changes {
	p := unproven
	switch {
	case b.Tuned.TooShort:
		p = s.outcome.Winner.Point
	case b.ChoiceIsUnproven():
		p = s.outcome.Discarded.Point
	case b.Default.TooShort:
		p = s.outcome.Default.Point
	}
	return s.growing[fmt.Sprint(p)].Remedy
}

func clearlyMisses(c *tunereport.Configuration) bool {
	return slices.ContainsFunc(c.Checks, func(k tunereport.Check) bool { return !k.Met && k.Significant })
}

// withholds reports whether the gate keeps a point from meeting constraint i on the fresh seeds.
func (s *tuning) withholds(g *goal, p racing.Point, i int) bool {
	return i < g.given && !gate.Against(g.bounds[i], s.freshRuns(p, s.outcome.Seeds)...).Valid()
}

// significant reports whether a point meets or misses constraint i by more than noise.
func (s *tuning) significant(g *goal, point *racing.Measured, i int) bool {
	k, check := g.constraints[i], point.Checks[i]
	holder, reference := s.reference(i)
	if k.Metric == len(g.metrics) { // the safeguard on lost requests, which is reported only if it is missed
		_, found := s.variant(point.Point, g.metrics[0]).OtherWork(s.variant(reference, g.metrics[0]))
		return found
	}
	m := g.metrics[k.Metric]
	v := s.variant(point.Point, m)
	value, bound := v.Value, check.Bound
	if reference != nil {
		if ratio, _ := v.RatioTo(holder.variant(reference, m)); ratio.Known() {
			value, bound = ratio, k.Factor
		}
	}
	agrees := func(x float64) bool { return k.Holds(k.Sign*(x-bound)) == check.Holds }
	unanimous := !slices.ContainsFunc(v.Runs, func(r *reports.Result) bool {
		x, _ := m.Of(r)
		return !agrees(x)
	})
	// A search must fail if every seed misses the bound. That is so even if a transient has no confidence interval, or one
	// very long latency stretches the interval beyond the bound.
	missesLatency := !check.Holds && m.Unit == metric.Time && reference == nil
	if !value.Known() || unanimous && missesLatency {
		return unanimous
	}
	return agrees(value.Mean-value.Half) && agrees(value.Mean+value.Half)
}

// effect compares the winner with the point in which one setting is reset. alpha is the error rate of the winner's gain.
func (s *tuning) effect(g *goal, e racing.Effect, alpha float64) tunereport.Effect {
	o, one := s.outcome, &s.settings[e.Dimension]
	effect := tunereport.Effect{
		Setting: one.name, Default: one.values[o.Default.Point[e.Dimension]], Tuned: one.values[o.Winner.Point[e.Dimension]],
		Seeds: e.Seeds, RejectedWithout: e.Rejected,
	}
	if e.Rejected != "" || e.Seeds == 0 {
		return effect
	}
	effect.Change, effect.Corrected = map[string]stats.Interval{}, map[string]stats.Interval{}
	for _, m := range g.metrics {
		with, without := s.variantOn(e.Seeds, o.Winner.Point, m), s.variantOn(e.Seeds, e.Point, m)
		effect.Change[m.String()] = stats.Interval(with.Minus(without, rank.Alpha))
		effect.Corrected[m.String()] = stats.Interval(with.Minus(without, alpha))
		if m == g.metrics[0] {
			// As in a ranking, other work matters only if it may explain the better value.
			outcome := with.Versus(without, alpha).Outcome
			effect.OtherWork = outcome == rank.Unlike || outcome == rank.Withheld || !with.Supported()
		}
	}
	return effect
}
