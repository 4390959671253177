package tune

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/runset"
	"interleave/internal/analysis/stats"
	"interleave/internal/analysis/tunereport"
	"interleave/internal/base/units"
	"interleave/internal/experiment/racing"
	"interleave/reports"
	"interleave/sim"
)

var unitNames = map[metric.Unit]string{metric.Rate: tunereport.Rate, metric.Time: tunereport.Time, metric.Share: tunereport.Share}

func (p *Plan) report() *tunereport.Report {
	g := p.goal
	r := &tunereport.Report{
		FormatVersion: tunereport.FormatVersion, Version: sim.Version, Objective: g.metrics[0].String(), Budget: p.budget,
		Constraints: append([]string{}, slices.Compact(slices.Clone(g.texts[:g.given]))...), Safeguards: g.texts[g.given:],
	}
	for _, m := range g.metrics {
		r.Metrics = append(r.Metrics, tunereport.Metric{Name: m.String(), Title: m.Title(), Unit: unitNames[m.Unit], Maximize: m.Better == metric.Higher, Format: m.Format})
	}
	for _, s := range p.searches {
		r.Best = append(r.Best, s.report(g))
	}
	p.addOwnSettings(r)
	for i := range r.Best {
		if first := slices.IndexFunc(r.Best, func(b tunereport.Best) bool { return b.Scenario == r.Best[i].Scenario }); first == i {
			r.Leads = append(r.Leads, p.lead(r, r.Best[i].Scenario)...)
		}
	}
	return r
}

func (s *tuning) report(g *goal) tunereport.Best {
	o := s.outcome
	b := tunereport.Best{
		Protocol: s.base.Protocol, Parts: strings.TrimSpace(s.parts), Command: s.command(o.Winner.Point), Scenario: s.scenario, Status: s.status(),
		Isolation: s.base.Guarantees()[0], Replication: s.base.Replication, SearchReplication: s.base.Replication, LibraryRuns: s.libraryRuns,
		Seeds: o.Seeds, Runs: o.Trials, Varied: map[string][]string{}, Effects: []tunereport.Effect{},
		Default: s.configuration(g, &o.Default), Tuned: s.configuration(g, &o.Winner), Failures: s.failures,
	}
	b.Lost = s.lost(g)
	if s.onModel {
		b.SearchReplication = "quorum"
	}
	for _, one := range s.settings {
		b.Varied[one.name] = one.values
	}
	if o.Discarded != nil {
		discarded := s.configuration(g, o.Discarded)
		b.Discarded = &discarded
	}
	if o.Default.Rejected == "" && o.Winner.Rejected == "" {
		b.Change = &o.Gain
	}
	for _, e := range o.Effects {
		one := &s.settings[e.Dimension]
		effect := tunereport.Effect{
			Setting: one.name, Default: one.values[o.Default.Point[e.Dimension]], Tuned: one.values[o.Winner.Point[e.Dimension]],
			Seeds: e.Seeds, RejectedWithout: e.Rejected,
		}
		if e.Rejected == "" && e.Seeds > 0 {
			effect.Change = byName(g, e.Change)
		}
		b.Effects = append(b.Effects, effect)
	}
	for _, e := range o.Explored {
		point := tunereport.Point{Settings: s.changes(e.Point), Runs: e.Trials, Rejected: e.Rejected}
		if e.Rejected == "" {
			point.Means = byName(g, e.Means)
		}
		b.Explored = append(b.Explored, point)
	}
	return b
}

// lost is the winner's runset.LostShare on the fresh seeds.
func (s *tuning) lost(g *goal) float64 { return s.outcome.Winner.Values[len(g.metrics)].Mean }

func (s *tuning) status() tunereport.Status {
	switch o := s.outcome; {
	case o.Winner.Rejected != "":
		return tunereport.Unstable
	case clearlyMisses(&o.Winner):
		return tunereport.Infeasible
	case !o.Winner.Feasible():
		return tunereport.Inconclusive
	case o.Significant:
		return tunereport.Improved
	case s.Changed(o.Winner.Point) == nil:
		return tunereport.Unchanged
	case o.Default.Rejected != "" && !s.tooShort(&o.Default) || clearlyMisses(&o.Default):
		return tunereport.Feasible
	default:
		return tunereport.NotSignificant
	}
}

// tooShort reports whether m is rejected as unstable, although none of its fresh runs is long enough to show that.
func (s *tuning) tooShort(m *racing.Measured) bool {
	var runs []*reports.Result
	for seed := range s.outcome.Seeds {
		runs = append(runs, s.results[freshKey(m.Point, seed)])
	}
	return m.Rejected == unstable && runset.FirstCollapsed(runs) == nil
}

func clearlyMisses(m *racing.Measured) bool {
	return slices.ContainsFunc(m.Checks, func(c racing.Check) bool { return !c.Holds && c.Clear })
}

func byName[T any](g *goal, values []T) map[string]T {
	named := map[string]T{}
	for i, m := range g.metrics {
		named[m.String()] = values[i]
	}
	return named
}

func (s *tuning) configuration(g *goal, m *racing.Measured) tunereport.Configuration {
	c := tunereport.Configuration{Settings: s.changes(m.Point), Command: s.command(m.Point), Rejected: m.Rejected, TooShort: s.tooShort(m)}
	if m.Rejected != "" {
		return c // its averages are not sustainable, or leave requests out
	}
	c.Metrics = byName(g, m.Values)
	for i, check := range m.Checks {
		if i >= g.given && check.Holds {
			continue
		}
		k, format := g.constraints[i], units.Percent
		if k.Metric < len(g.metrics) {
			format = g.metrics[k.Metric].Format
		}
		out := tunereport.Check{Constraint: g.texts[i], Value: m.Values[k.Metric].Mean, Bound: check.Bound, Met: check.Holds, Significant: check.Clear, Format: format}
		if k.Metric < len(g.metrics) {
			out.Metric = g.metrics[k.Metric].String()
		}
		if k.Of == racing.OfBest {
			out.BestCommand = s.command(s.outcome.References[i])
		}
		c.Checks = append(c.Checks, out)
	}
	return c
}

// changes writes the settings that differ from the default, as in "mpl=8 retry=fixed".
func (s *tuning) changes(p racing.Point) string {
	var pairs []string
	for _, i := range s.Changed(p) {
		pairs = append(pairs, s.settings[i].name+"="+s.settings[i].values[p[i]])
	}
	return strings.Join(pairs, " ")
}

// command repeats the runs of a point on the fresh seeds.
func (s *tuning) command(p racing.Point) string {
	r := s.runOf(racing.Trial{Point: p, Seed: racing.Seed{Stage: racing.Fresh}, Length: s.outcome.Length})
	r.Seed = 1 // the default, which Command leaves out
	command := r.Command()
	if r.ExtendsRequests() && !r.PoolsSeeds() {
		command += " --run-length single" // the default with several seeds is pooled
	}
	return fmt.Sprintf("%s --seed %d..%d", command, s.seed(racing.Seed{Stage: racing.Fresh}), s.seed(racing.Seed{Stage: racing.Fresh, Index: s.outcome.Seeds - 1}))
}

// lead compares the two best tuned protocols of a scenario, if there are two. Because the data
// choose the pair, the interval is corrected for every pair in the report. Protocols are compared
// only if they do the same work: at the same isolation and, unless the objective is throughput,
// losing the same share of requests.
func (p *Plan) lead(r *tunereport.Report, scenario string) []tunereport.Lead {
	var field []*tuning
	pairs := 0
	serializable := slices.ContainsFunc(r.Best, func(b tunereport.Best) bool { return b.Scenario == scenario && b.Serializable() })
	for i, s := range p.searches {
		if s.scenario == scenario && r.Best[i].Tuned.TooShort { // it may be the best
			return nil
		}
		if s.scenario == scenario && s.outcome.Winner.Feasible() && r.Best[i].Serializable() == serializable && !r.Best[i].UpperBound() {
			field = append(field, s)
		}
		for j := range i {
			if r.Best[j].Scenario == s.scenario {
				pairs++
			}
		}
	}
	if len(field) < 2 {
		return nil
	}
	objective := p.goal.metrics[0]
	sign := float64(objective.Better)
	slices.SortStableFunc(field, func(a, b *tuning) int {
		return cmp.Compare(sign*b.outcome.Winner.Values[0].Mean, sign*a.outcome.Winner.Values[0].Mean)
	})
	first, second := field[0], field[1]
	if !serializable && first.base.Guarantees()[0] != second.base.Guarantees()[0] ||
		objective != (reports.Ranking{}).Metric() && first.lost(p.goal) > second.lost(p.goal)+runset.MaxExtraLoss {
		return nil
	}
	var values [2][]float64
	for i, s := range field[:2] {
		for seed := range s.outcome.Seeds {
			v, _ := objective.Of(s.results[freshKey(s.outcome.Winner.Point, seed)])
			values[i] = append(values[i], v)
		}
	}
	difference := stats.PairedInterval(values[0], values[1], tunereport.Alpha/float64(pairs))
	return []tunereport.Lead{{
		Scenario: scenario, First: first.base.Protocol + first.parts, Second: second.base.Protocol + second.parts,
		Difference: difference, Significant: sign*difference.Mean > difference.Half,
	}}
}
