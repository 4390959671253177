// Package why explains the lead of one row of a comparison over another.
//
// It has two kinds of evidence. The gap divides the difference of the rows' mean latencies among a few costs, and needs no
// further run. It shows where the time goes, but no cause: conflicts can have most of the gap, and yet the lead may grow without
// them. A control repeats the runs of both rows with one cost removed. That cost is a cause if the lead then shrinks significantly.
//
// The runs of a control are follow-up runs. [Explain] uses those that the results have, and lists the others for package
// followup to execute. It depends only on the results, so stored ones give the same explanation.
package why

import (
	"cmp"
	"slices"

	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/result"
)

// These limits bound the number of runs.
const (
	MaxLeads = 3 // the configurations that are explained
	MaxSeeds = 5 // the seeds of a control
)

// Report explains the leads of a comparison.
type Report struct {
	Explanations []Explanation // in the order of their configurations
	Leads        int           // the number of configurations in which a row leads, which may exceed MaxLeads
}

// Pair is the leader of a comparison and its rival, or their runs in a control.
type Pair struct{ Leader, Rival *rank.Variant }

func (p Pair) sides() [2]*rank.Variant { return [2]*rank.Variant{p.Leader, p.Rival} }

// Explanation has the evidence on one lead.
type Explanation struct {
	Pair
	Configuration *rank.Configuration
	Lead          result.Lead
	Gap           []Share // see GapOf
	// Controls has the causes first, beginning with the strongest. It omits the controls of costs that neither row has.
	Controls []Control
}

// Explain explains the largest leads among the results, and prefers those of different rows.
func Explain(by rank.By, results []*result.Result) Report {
	results, _ = result.Finished(results)
	if len(results) == 0 || slices.ContainsFunc(results, runset.IsMeasured) {
		return Report{}
	}
	c := rank.Compare(by, results)
	var all []Explanation
	for i := range c.Configurations {
		conf := &c.Configurations[i]
		if leader, rival := conf.LeadingPair(); leader != nil {
			p := Pair{leader, rival}
			all = append(all, Explanation{Pair: p, Configuration: conf, Lead: p.lead(), Gap: GapOf(p)})
		}
	}
	report := Report{Leads: len(all)}
	for _, i := range mostTelling(all) {
		all[i].Controls = controlsOf(all[i].Pair)
		report.Explanations = append(report.Explanations, all[i])
	}
	return report
}

// Stored is like Explain, but has only the explanations whose controls have been run. It costs nothing if there are none.
func Stored(by rank.By, results []*result.Result) Report {
	if !slices.ContainsFunc(results, func(r *result.Result) bool { return r.FollowUps != nil }) {
		return Report{}
	}
	report := Explain(by, results)
	report.Explanations = slices.DeleteFunc(report.Explanations, func(e Explanation) bool { return !e.HasRuns() })
	return report
}

// mostTelling returns the indexes of at most MaxLeads leads, in ascending order.
func mostTelling(all []Explanation) []int {
	bySize := make([]int, len(all))
	for i := range all {
		bySize[i] = i
	}
	slices.SortStableFunc(bySize, func(i, j int) int { return compareLeads(all[j].Lead, all[i].Lead) })
	var largestOfRow, others []int
	for _, i := range bySize {
		if slices.ContainsFunc(largestOfRow, func(j int) bool { return all[j].Leader.ID == all[i].Leader.ID }) {
			others = append(others, i)
		} else {
			largestOfRow = append(largestOfRow, i)
		}
	}
	chosen := append(largestOfRow, others...)[:min(len(all), MaxLeads)]
	slices.Sort(chosen)
	return chosen
}

// compareLeads orders leads by their factors or, if one has none, by their differences.
func compareLeads(a, b result.Lead) int {
	if a.Factor != nil && b.Factor != nil {
		return cmp.Compare(a.Factor.Mean, b.Factor.Mean)
	}
	return cmp.Compare(a.Difference.Mean, b.Difference.Mean)
}

// HasRuns reports whether any control has been run.
func (e *Explanation) HasRuns() bool { return slices.ContainsFunc(e.Controls, Control.HasRuns) }

// Data returns the explanation in the form that result files store.
func (e *Explanation) Data() result.Explanation {
	data := result.Explanation{
		Settings: map[string]string{}, Metric: e.Leader.By.Metric().String(), Leader: e.Leader.ID, Rival: e.Rival.ID, Lead: e.Lead,
	}
	for _, v := range e.Configuration.Stored {
		data.Settings[v.Setting] = v.Text
	}
	for _, s := range e.Gap {
		data.Gap = append(data.Gap, result.GapShare{Cost: string(s.Cost), NS: int64(s.Time), Share: s.Share})
	}
	for _, c := range e.Controls {
		data.Controls = append(data.Controls, result.Control{
			Name: string(c.Kind), Cost: string(c.Cost), LeaderChanges: c.Changes[0], RivalChanges: c.Changes[1],
			Effect: string(c.Effect), Cause: c.IsCause(), Lead: c.Lead,
		})
	}
	return data
}
