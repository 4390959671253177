package sensitivity

import (
	"cmp"
	"slices"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/names"
	"interleave/reports"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/sensreport"
	"interleave/reports/analysis/stats"
	"interleave/reports/finding"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/sim/spec"
)

// report returns the answer to the question, and its reversals.
func (q *question) report() (sensreport.Question, []sensreport.Reversal) {
	reversals, tieLeads := q.reversalReports()
	caveats := q.rankingCaveats()
	out := sensreport.Question{
		Scenario: q.scenario, Command: q.command(q.given), Ranking: q.ranking(caveats), Leads: q.significantLeads(), Caveats: caveats,
		First: q.rows[q.focus.first].name, Margin: q.confirmation(q.given, q.focus).ratio(),
		Alternatives: []sensreport.Alternative{}, Load: q.loadReport(reversals, tieLeads), Fixed: q.fixed, OmittedDesignChoices: q.omitted,
	}
	if q.tied != nil {
		out.Tie = &sensreport.Tie{Leads: append([]sensreport.Reversal{}, tieLeads...)}
		out.Tie.Untested = slices.ContainsFunc(q.leads[out.Leads:], func(p pair) bool { return q.confirmation(q.given, p).untestable() })
		for _, row := range q.tied {
			out.Tie.Protocols = append(out.Tie.Protocols, q.rows[row].name)
		}
	}
	if len(q.rows) > 1 {
		out.Second = q.rows[q.focus.second].name
	}
	for _, t := range q.trials {
		out.Alternatives = append(out.Alternatives, q.alternative(t))
		out.Caveats = append(out.Caveats, distinct(q.caveatsUnder(t)).In(t.flags())...)
	}
	return out, reversals
}

// rankingCaveats returns the caveats that simulate run gives the ranking.
func (q *question) rankingCaveats() finding.Caveats {
	var given rank.Configuration
	for _, row := range q.order {
		given.Variants = append(given.Variants, *q.variant(q.given, row, fresh, freshSeeds))
	}
	return given.Standing().Caveats(1)
}

// caveatsUnder returns the caveats of a trial's findings, or of its effect on a single protocol.
func (q *question) caveatsUnder(t *trial) (all finding.Caveats) {
	if len(q.rows) == 1 && t.isConfirmed(q.focus) {
		c := q.confirmation(t, q.focus)
		c.b.PlainName = "the given settings"
		return slices.DeleteFunc(c.test().Caveats, func(x finding.Caveat) bool { return x.Side == c.b.PlainName })
	}
	for _, f := range t.findings {
		all = append(all, f.caveats...)
	}
	return all
}

// distinct removes the repetitions that arise because a row is part of several pairs.
func distinct(all finding.Caveats) (kept finding.Caveats) {
	for _, c := range all {
		if !kept.Contains(c) {
			kept = append(kept, c)
		}
	}
	return kept
}

// exclusion returns why a variant has no valid value, or "".
func exclusion(v *rank.Variant) string {
	if v.Valid() {
		return ""
	}
	return ranktext.ExclusionText(v)
}

// significantLeads returns the number of leads that are not ties. They come first in q.leads.
func (q *question) significantLeads() int { return len(q.leads) - len(q.tied)*(len(q.tied)-1) }

// command returns the command that repeats a trial on the fresh seeds.
func (q *question) command(t *trial) string {
	var runs []spec.Run
	for _, r := range t.runs {
		if r != nil {
			runs = append(runs, *r)
		}
	}
	return q.sampler.spec.CommandFor(runs, q.sampler.freshRange())
}

func (q *question) ranking(caveats finding.Caveats) (rows []sensreport.Row) {
	var firstRuns []*reports.Result
	for at, i := range q.order {
		v := q.variant(q.given, i, fresh, freshSeeds)
		firstRuns = append(firstRuns, v.Runs[0])
		rows = append(rows, sensreport.Row{
			Protocol: v.Name, Value: stats.Interval(v.Value), Isolation: v.Runs[0].Isolation.Promised, Unranked: exclusion(v), Asynchronous: v.Runs[0].RegionLoss != nil,
			Weaker:    slices.ContainsFunc(caveats, func(c finding.Caveat) bool { return c.Kind == finding.Weaker && c.Side == v.Name }),
			Untested:  at+1 < len(q.order) && q.confirmation(q.given, pair{i, q.order[at+1]}).untestable(),
			LeadsNext: at+1 < len(q.order) && slices.Contains(q.leads[:q.significantLeads()], pair{i, q.order[at+1]}),
		})
	}
	for i, own := range runtext.OwnSettingsAmong(firstRuns) {
		rows[i].Qualifier, rows[i].OwnSettings = own.Qualifier, own.Others
	}
	return rows
}

func (t *trial) assumption() sensreport.Assumption {
	a := sensreport.Assumption{Flags: t.flags(), FlagsMessage: t.settings(), DesignChoice: t.isDesignChoice()}
	var settings, values []string
	for _, c := range t.Changes {
		name := names.Shown(c.Name())
		settings, values = append(settings, name), append(values, c.Value)
		a.Changes = append(a.Changes, sensreport.Change{Setting: name, Value: c.Value})
	}
	a.Setting, a.Value = strings.Join(settings, " + "), strings.Join(values, " + ")
	return a
}

func (q *question) alternative(t *trial) sensreport.Alternative {
	a := sensreport.Alternative{Assumption: t.assumption(), Combined: t.parts != nil, Status: sensreport.NotTried}
	for i, r := range t.runs {
		if r == nil {
			a.Skipped, a.Refusal = append(a.Skipped, q.rows[i].name), t.refusal.Error()
			a.RefusalMessage = message.Of(t.refusal)
		}
	}
	ofLeads, ofTies := t.findings[:q.significantLeads()], t.findings[q.significantLeads():]
	in := func(s state) int { return slices.IndexFunc(ofLeads, func(f assessment) bool { return f.state == s }) }
	switch {
	case !slices.Contains(t.changed, true):
		return a
	case in(reversed) >= 0:
		a.Status = sensreport.Reverses
	case in(undecided) >= 0:
		a.Status, a.Reason = sensreport.Undecided, t.findings[in(undecided)].reason
	case in(holds) >= 0:
		a.Status = sensreport.Holds
	case len(q.leads) == 0 && t.has(q.focus), slices.ContainsFunc(ofTies, func(f assessment) bool { return f.state != refused }):
		a.Status = sensreport.NoLead
	}
	if at := slices.IndexFunc(t.findings, func(f assessment) bool { return f.untested }); at >= 0 && a.Status != sensreport.Reverses {
		a.Untested, a.Reason = true, t.findings[at].reason
	}
	if !t.isScreened(q.focus) {
		return a
	}
	c := q.bestEstimate(t, q.focus)
	if !c.undefined() {
		a.Margin = new(c.ratio())
	}
	for _, v := range []*rank.Variant{c.b, c.a} {
		if why := exclusion(v); why != "" {
			a.Unranked = v.Name + ": " + why
		}
	}
	if len(q.rows) == 1 {
		a.Result, a.Reason = c.a.Value.Mean, exclusion(c.a)
		if f := inconclusive(c); f.untested && t.isConfirmed(q.focus) {
			a.Untested, a.Reason = true, f.reason
		}
	}
	return a
}

// bestEstimate compares a pair on the fresh seeds if it has any, and otherwise on those of the screening.
func (q *question) bestEstimate(t *trial, p pair) *comparison {
	if t.isConfirmed(p) {
		return q.confirmation(t, p)
	}
	return q.screening(t, p)
}

// addReversedMargins gives the alternatives of a report the margins of two rows, as far as the existing runs have them.
func (q *question) addReversedMargins(alternatives []sensreport.Alternative, first, second string) {
	named := func(name string) int { return slices.IndexFunc(q.rows, func(r row) bool { return r.name == name }) }
	p := pair{named(first), named(second)}
	for i, t := range q.trials {
		if t.isScreened(p) && !q.bestEstimate(t, p).undefined() {
			alternatives[i].ReversedMargin = new(q.bestEstimate(t, p).ratio())
		}
	}
}

// reversalReports returns the reversals of the best rows first, and likewise the leads that break a tie. Among those of
// one pair, a single setting precedes a protocol's parameter and a combination, and otherwise the larger lead comes first.
func (q *question) reversalReports() (reversals, tieLeads []sensreport.Reversal) {
	for lead, p := range q.leads {
		trials := slices.DeleteFunc(slices.Clone(q.trials), func(t *trial) bool { return t.findings[lead].state != reversed })
		comparisons := map[*trial]*comparison{}
		for _, t := range trials {
			comparisons[t] = q.confirmation(t, p).swapped()
		}
		slices.SortStableFunc(trials, func(a, b *trial) int {
			return cmp.Or(cmp.Compare(a.complexity(), b.complexity()), cmp.Compare(comparisons[b].score(), comparisons[a].score()))
		})
		for _, t := range trials {
			c := comparisons[t]
			x := sensreport.Reversal{
				Scenario: q.scenario, Assumption: t.assumption(), Winner: c.a.Name, Loser: c.b.Name, FirstPlace: p.first == q.order[0] || q.isTie(p),
				Lead: c.ratio(), PValue: c.pValue(), Collapse: exclusion(c.b), Overhead: c.overhead(),
				Threshold: t.findings[lead].threshold, Command: q.command(t),
			}
			if q.isTie(p) {
				tieLeads = append(tieLeads, x)
			} else {
				reversals = append(reversals, x)
			}
		}
	}
	return reversals, tieLeads
}

func (t *trial) complexity() int {
	if t.Changes[0].Setting == "param" {
		return len(t.parts) + 1
	}
	return len(t.parts)
}
