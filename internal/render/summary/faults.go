package summary

import (
	"slices"
	"strings"

	"interleave/internal/analysis/rank"
	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/internal/render/prose"
	"interleave/internal/render/ranktext"
	"interleave/internal/render/runtext"
	"interleave/reports/result"
)

// maxFaultRows bounds the summary's table.
const maxFaultRows = 40

// faultSummary is the first screen of a comparison in which faults were injected. The runs
// without faults appear only as baselines.
func (a *screen) faultSummary() string {
	faulted := a.OnlyFaulted()
	scenes := faulted.Configurations
	shown := layout.Sampled(scenes, max(2, maxFaultRows/(1+len(scenes[0].Variants))))
	// A plan that all scenes share is named once, above the table.
	planOf := func(s rank.Configuration) string { return s.Variants[0].Runs[0].Setting("fault") }
	title, omitted := "", ""
	if first := planOf(scenes[0]); first != "" && !slices.ContainsFunc(scenes, func(s rank.Configuration) bool { return planOf(s) != first }) {
		title, omitted = a.Wrap("Fault plan: "+breakable(first)), "fault"
	}
	compared := slices.ContainsFunc(a.Results, func(r *result.Result) bool { return r.Faulted() && r.Availability.ThroughputLost != nil })
	g := &layout.Table{Heads: []string{"protocol", "throughput (txn/s)"}, Names: 1}
	metrics := []runtext.AvailabilityMetric{runtext.UnavailableTime, runtext.DegradedTime, runtext.LongestFailover, runtext.TimeToRecover}
	if compared {
		g.Heads = []string{"protocol", "txn/s, no" + layout.NoBreak + "faults", "txn/s, faults", "lost"}
	}
	g.Heads = append(g.Heads, runtext.AvailabilityHeads(metrics)...)
	for i := range shown {
		s := &shown[i]
		if name := ranktext.TitleWithout(s, omitted); name != "" {
			g.Add(breakable(name))
		}
		for _, c := range s.ByRank(true) {
			g.Add(a.faultRow(&c, compared, metrics)...)
		}
		for j, c := range s.ByRank(false) {
			if j == 0 {
				g.Add(a.Style.Faint(ranktext.WeakerHeading))
			}
			g.Add(a.faultRow(&c, compared, metrics)...)
		}
	}
	if compared && strings.Contains(g.Text(a.Width), "\n\n") { // the table would be split
		dropColumn(g, 1)
	}
	failures := a.failures()
	table := title + g.Text(a.Width) + omissionNote(a.Printer, prose.OfAll(len(shown), len(scenes), "configurations"))
	// Advice on a baseline, such as a longer warm-up, does not apply to the runs with faults.
	planned, remarks := newScreen(faulted, a.Printer), a.faultRemarks(compared)
	if n := len(a.runs.Notes()) - len(planned.runs.Notes()); n > 0 && failures == "" {
		remarks += units.Quantity(uint64(n), "note", "notes") + " on the runs without faults: see --details\n"
	}
	return prose.Sections(a.heading("fault"), failures, table, ranktext.OwnSettingLines(a.Comparison, a.Width), a.Sentences(a.runs.Uncommitted())+a.lastingLosses(shown),
		a.Sentences(ranktext.Crossovers(planned.Comparison, planned.Crossovers())), remarks+planned.closingRemarks(failures == "", fullDetail))
}

func dropColumn(g *layout.Table, column int) {
	g.Heads = slices.Delete(g.Heads, column, column+1)
	for i, row := range g.Rows {
		if len(row) > column {
			g.Rows[i] = slices.Delete(row, column, column+1)
		}
	}
}

// lastingLosses names the cause of the first loss that outlasted its faults, and counts the others.
func (a *screen) lastingLosses(scenes []rank.Configuration) string {
	var text string
	var others uint64
	for _, s := range scenes {
		for _, c := range s.Variants {
			for _, r := range c.Runs {
				switch {
				case !r.Faulted() || r.Availability.LastingLoss == nil:
				case text == "":
					text = c.Name + ": " + runtext.LastingLoss(r.Availability.LastingLoss)
				default:
					others++
				}
			}
		}
	}
	switch {
	case text == "":
		return ""
	case others > 0:
		text += " (and " + units.Quantity(others, "more run", "more runs") + ": see --details)"
	}
	return a.Wrap(text)
}

// breakable lets a line break between the faults of a plan.
func breakable(text string) string {
	return strings.ReplaceAll(strings.ReplaceAll(text, ", ", ","), ",", ", ")
}

func (a *screen) faultRow(c *rank.Variant, compared bool, metrics []runtext.AvailabilityMetric) []string {
	row := []string{c.Name}
	if compared {
		row = append(row, runtext.AvailabilityCells(c.Runs, runtext.FaultFreeThroughput)...)
	}
	rate := units.Rate(c.Value.Mean)
	if slices.ContainsFunc(c.Runs, func(r *result.Result) bool { return r.Verdict.Failed() }) {
		rate = a.Style.Bad("FAILED")
	}
	if row = append(row, rate); compared {
		row = append(row, runtext.AvailabilityCells(c.Runs, runtext.ThroughputLost)...)
	}
	return append(row, runtext.AvailabilityCells(c.Runs, metrics...)...)
}

// faultRemarks explains the table, and names the checks.
func (a *screen) faultRemarks(compared bool) string {
	text := "unavailable: a needed shard commits nothing; degraded: throughput is below 70% of the baseline before the fault, by more than noise; " +
		"recover: from the start of a fault until both are over"
	if timeout := electionTimeout(a.Results); timeout != "" {
		text += "; election timeout: " + timeout
	}
	text = a.Style.Faint(prose.Wrap(text, a.Width, "  ")) + "\n"
	if !compared && !slices.ContainsFunc(a.Results, func(r *result.Result) bool { return r.Availability == nil || r.Setting("crash") != "" }) {
		text += a.Style.Faint("To see the throughput lost, add --fault none.") + "\n"
	}
	return text + a.checkLines()
}

// electionTimeout is the range of election timeouts, if all runs with faults have the same.
func electionTimeout(results []*result.Result) string {
	var ns int64
	for _, r := range results {
		if r.Faulted() {
			if ns != 0 && ns != r.Availability.ElectionTimeoutNS {
				return ""
			}
			ns = r.Availability.ElectionTimeoutNS
		}
	}
	return prose.Unbroken(units.Time(ns) + " to " + units.Time(2*ns))
}
