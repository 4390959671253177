package tune

import (
	"fmt"
	"slices"
	"strings"

	"interleave/experiments/internal/racing"
	"interleave/experiments/search"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/stats"
	"interleave/reports/analysis/tunereport"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
)

var unitNames = map[metric.Unit]string{metric.Rate: tunereport.Rate, metric.Time: tunereport.Time, metric.Share: tunereport.Share}

// alpha returns the error rate of the tests within one search, with the Bonferroni correction.
func (p *Plan) alpha() float64 { return rank.Alpha / float64(len(p.searches)) }

func (p *Plan) report() *tunereport.Report {
	g := p.goal
	r := &tunereport.Report{
		FormatVersion: tunereport.FormatVersion, Version: sim.Version, Objective: g.metrics[0].String(), Budget: p.budget,
		Constraints: append([]string{}, slices.Compact(slices.Clone(g.texts[:g.given]))...), Safeguards: g.texts[g.given:], Caveats: finding.Caveats{},
		Recommendations: []tunereport.Recommendation{},
	}
	for _, m := range g.metrics {
		r.Metrics = append(r.Metrics, tunereport.Metric{Name: m.String(), Title: m.Title(), Unit: unitNames[m.Unit], Maximize: m.Better == metric.Higher, Format: m.Format})
	}
	alpha := p.alpha()
	var untuned []*result.Result
	failed := 0
	for _, s := range p.searches {
		untuned = append(untuned, s.freshRuns(s.outcome.Default.Point, s.outcome.Seeds)...)
		failed += len(s.failures)
		b := s.report(g, alpha)
		r.AddCaveats(s.scenario, s.assess(&b, g, alpha))
		r.AddCaveats(s.scenario, s.longerWaits(g))
		b.Worsened = s.worsened(g)
		unproven := s.unproven(g.metrics[0])
		if unproven != nil {
			b.Unproven = s.changes(unproven)
		}
		b.Advice = s.remedy(&b, unproven)
		r.Best = append(r.Best, b)
	}
	r.Facts = search.Facts(untuned, failed)
	p.addOwnSettings(r)
	for _, searches := range r.Scenarios() {
		p.recommend(r, searches)
	}
	return r
}

func (s *tuning) report(g *goal, alpha float64) tunereport.Best {
	o := s.outcome
	b := tunereport.Best{
		Protocol: s.base.Protocol, Parts: strings.TrimSpace(s.parts), Command: s.command(o.Winner.Point), Scenario: s.scenario,
		Isolation: s.base.Design().Guarantees()[0], Replication: s.base.Replication, SearchReplication: s.base.Replication, LibraryRuns: s.libraryRuns,
		Seeds: o.Seeds, Runs: o.Trials, Varied: map[string][]string{}, Defaults: map[string]string{}, Effects: []tunereport.Effect{},
		Default: s.configuration(g, &o.Default), Tuned: s.configuration(g, &o.Winner), Failures: s.failures,
	}
	b.Traits = spec.TraitsOf(txnproto.MustProtocol(s.base.Protocol))
	b.Lost = o.Winner.Means[len(g.metrics)]
	if s.onModel {
		b.SearchReplication = "quorum"
	}
	for i, one := range s.settings {
		b.Varied[one.name], b.Defaults[one.name] = one.values, one.values[o.Default.Point[i]]
	}
	if o.Discarded != nil {
		discarded := s.configuration(g, o.Discarded)
		b.Discarded = &discarded
	}
	for _, e := range o.Effects {
		b.Effects = append(b.Effects, s.effect(g, e, alpha))
	}
	for _, e := range o.Explored {
		point := tunereport.Point{Settings: s.changes(e.Point), Runs: e.Trials, Rejected: e.Rejected}
		if e.Rejected == "" {
			point.Means = map[string]float64{}
			for i, m := range g.metrics {
				point.Means[m.String()] = e.Means[i]
			}
		}
		b.Explored = append(b.Explored, point)
	}
	return b
}

func (s *tuning) configuration(g *goal, m *racing.Measured) tunereport.Configuration {
	c := tunereport.Configuration{Settings: s.changes(m.Point), Command: s.command(m.Point), Rejected: m.Rejected}
	c.TooShort = backlogGrows(m.Rejected) && !s.variant(m.Point, g.metrics[0]).State().Has(outcome.Unstable)
	if m.Rejected != "" {
		return c // its averages are not sustainable, or leave requests out
	}
	c.Metrics = map[string]stats.Interval{}
	for _, reported := range g.metrics {
		c.Metrics[reported.String()] = stats.Interval(s.variant(m.Point, reported).Value)
	}
	for i, check := range m.Checks {
		if i >= g.given && check.Holds {
			continue
		}
		k := g.constraints[i]
		out := tunereport.Check{
			Constraint: g.texts[i], Value: m.Means[k.Metric], Bound: check.Bound,
			Met: check.Holds, Significant: s.significant(g, m, i),
		}
		if out.Met && s.withholds(g, m.Point, i) {
			out.Met, out.Significant = false, false
		}
		if k.Metric < len(g.metrics) {
			out.Metric = g.metrics[k.Metric].String()
		}
		if k.Of == racing.OfBest {
			holder, best := s.reference(i)
			out.BestCommand = holder.command(best)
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
	if r.Length().ExtendsRequests() && !r.Length().PoolsSeeds() {
		command += " --run-length single" // the default with several seeds is pooled
	}
	return fmt.Sprintf("%s --seed %d..%d", command, s.seed(racing.Seed{Stage: racing.Fresh}), s.seed(racing.Seed{Stage: racing.Fresh, Index: s.outcome.Seeds - 1}))
}
