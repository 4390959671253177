package details

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/units"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/prose"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

// availability has a row for each run with faults.
func (t runTables) availability() string {
	g := t.Table(append([]string{"outages"}, runtext.AvailabilityHeads(runtext.AvailabilityMetrics())...)...)
	for _, r := range t.Results {
		if r.Faulted() {
			g.Add(slices.Concat(t.Label(r), []string{strconv.Itoa(len(r.Availability.Outages))}, runtext.AvailabilityCells([]*result.Result{r}, runtext.AvailabilityMetrics()...))...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return t.Titled("Availability", g,
		"unavailable: a needed shard commits nothing",
		"degraded: throughput is below 70% of the baseline before the fault, by more than noise",
		"degraded, in an open loop: the backlog, the latency or the share of lost requests is above the baseline",
		"recover: from the start of a fault until both are over",
		"Runs with faults have no confidence intervals of their own. Requests that wait out an outage count as late.")
}

// availabilityOverSeeds has a row for each group of runs with faults that differ only in their seeds.
func (t runTables) availabilityOverSeeds() string {
	heads, metrics := t.LabelHeads(), runtext.AvailabilityMetrics()
	g := runtext.LabelledTable(runset.Without(heads, heads, "seed"), runtext.AvailabilityHeads(metrics)...)
	for _, group := range t.SeedGroups() {
		if runs := group.Results(); len(runs) > 1 && runs[0].Faulted() {
			g.Add(append(runset.Without(t.QualifiedLabel(runs[0]), heads, "seed"), runtext.AvailabilityIntervals(runs, metrics...)...)...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return t.Titled("Availability over seeds, with 95% confidence intervals", g)
}

// faultEvents lists the faults and leader changes of each run, in order of time.
func (t runTables) faultEvents() string {
	type row struct {
		from, to int64
		event    string
	}
	g := t.Table("start", "duration", "event")
	g.Prose = 1
	for _, r := range t.Results {
		if !r.Faulted() {
			continue
		}
		var rows []row
		for _, f := range r.Availability.Faults {
			rows = append(rows, row{f.FromNS, f.ToNS, faultLabel(&f)})
		}
		for _, f := range r.Availability.Failovers {
			rows = append(rows, row{f.ElectedNS - f.DurationNS, f.ElectedNS, "failover of " + f.Shard + ", " + prose.Unbroken(f.From+" to "+f.To)})
		}
		for _, f := range r.Availability.Transfers {
			rows = append(rows, row{f.ElectedNS - f.DurationNS, f.ElectedNS, "leader transfer of " + f.Shard + ", " + prose.Unbroken(f.From+" to "+f.To)})
		}
		slices.SortStableFunc(rows, func(x, y row) int { return cmp.Compare(x.from, y.from) })
		for _, e := range rows {
			g.Add(append(t.Label(r), units.Time(e.from), units.Time(e.to-e.from), e.event)...)
		}
		if loss := r.Availability.LastingLoss; loss != nil {
			text := "throughput stayed at " + units.Rate(loss.After) + "/s, down from " + units.Rate(loss.Before) + "/s, because " + loss.Cause
			g.Add(append(t.Label(r), "", "", text)...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return t.Titled("Faults and failovers", g)
}

// faultLabel returns the name of a fault, with its resolved targets unless the name includes them.
func faultLabel(f *result.Fault) string {
	if strings.HasSuffix(f.Name, ":"+f.Targets) {
		return f.Name
	}
	return f.Name + " (" + f.Targets + ")"
}

// elections shows the elections and the time without a leader.
func (t runTables) elections() string {
	if !slices.ContainsFunc(t.Results, func(r *result.Result) bool { return r.Resources.Elections > 0 || r.Resources.LeaderlessNS > 0 }) {
		return ""
	}
	g := t.Table("elections", "leaderless time")
	for _, r := range t.Results {
		g.Add(append(t.Label(r), units.Count(r.Resources.Elections), units.Time(r.Resources.LeaderlessNS))...)
	}
	return t.Titled("Leader elections", g, "leaderless time: summed over all shards")
}
