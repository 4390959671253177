package reports

import (
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
)

// maxFaultRows bounds the summary's table.
const maxFaultRows = 40

// faultSummary is the first screen of a comparison in which faults were injected. The runs
// without faults appear only as baselines.
func (a *screen) faultSummary() string {
	faulted := a.onlyFaulted()
	scenes := faulted.scenes
	shown := layout.Sampled(scenes, max(2, maxFaultRows/(1+len(scenes[0].contestants))))
	// A plan that all scenes share is named once, above the table.
	planOf := func(s scene) string { return s.contestants[0].runs[0].Setting("fault") }
	title, omitted := "", ""
	if first := planOf(scenes[0]); first != "" && !slices.ContainsFunc(scenes, func(s scene) bool { return planOf(s) != first }) {
		title, omitted = a.wrap("Fault plan: "+breakable(first)), "fault"
	}
	compared := slices.ContainsFunc(a.results, func(r *Result) bool { return r.Faulted() && r.Availability.ThroughputLost != nil })
	g := &layout.Table{Heads: []string{"protocol", "throughput (txn/s)"}, Names: 1}
	metrics := []AvailabilityMetric{unavailableTime, degradedTime, longestFailover, timeToRecover}
	if compared {
		g.Heads = []string{"protocol", "txn/s, no" + layout.NoBreak + "faults", "txn/s, faults", "lost"}
	}
	g.Heads = append(g.Heads, titles(metrics)...)
	for i := range shown {
		s := &shown[i]
		if name := titleWithout(s, omitted); name != "" {
			g.Add(breakable(name))
		}
		for _, c := range s.byRank(true) {
			g.Add(a.faultRow(&c, compared, metrics)...)
		}
		for j, c := range s.byRank(false) {
			if j == 0 {
				g.Add(a.style.Faint(weakerHeading))
			}
			g.Add(a.faultRow(&c, compared, metrics)...)
		}
	}
	if compared && strings.Contains(g.Text(a.width), "\n\n") { // the table would be split
		dropColumn(g, 1)
	}
	failures := a.failures()
	table := title + g.Text(a.width) + omissionNote(a.printer, ofAll(len(shown), len(scenes), "configurations"))
	// Advice on a baseline, such as a longer warm-up, does not apply to the runs with faults.
	planned, remarks := newScreen(faulted, a.printer), a.faultRemarks(compared)
	if n := len(a.runs.notes()) - len(planned.runs.notes()); n > 0 && failures == "" {
		remarks += units.Quantity(uint64(n), "note", "notes") + " on the runs without faults: see --details\n"
	}
	return sections(a.heading("fault"), failures, table, ownSettingLines(a.answer, a.width), a.prose(a.runs.uncommitted())+a.lastingLosses(shown),
		a.prose(crossoverSentences(planned.answer, planned.crossovers())), remarks+planned.closingRemarks(failures == "", fullDetail))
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
func (a *screen) lastingLosses(scenes []scene) string {
	var text string
	var others uint64
	for _, s := range scenes {
		for _, c := range s.contestants {
			for _, r := range c.runs {
				switch {
				case !r.Faulted() || r.Availability.LastingLoss == nil:
				case text == "":
					text = c.name + ": " + lastingLossText(r.Availability.LastingLoss)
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
	return a.wrap(text)
}

// breakable lets a line break between the faults of a plan.
func breakable(text string) string {
	return strings.ReplaceAll(strings.ReplaceAll(text, ", ", ","), ",", ", ")
}

func (a *screen) faultRow(c *contestant, compared bool, metrics []AvailabilityMetric) []string {
	row := []string{c.name}
	if compared {
		row = append(row, cellsOf(c.runs, faultFreeColumn)...)
	}
	rate := units.Rate(c.value.Mean)
	if slices.ContainsFunc(c.runs, func(r *Result) bool { return r.Verdict.Failed() }) {
		rate = a.style.Bad("FAILED")
	}
	if row = append(row, rate); compared {
		row = append(row, cellsOf(c.runs, throughputLost)...)
	}
	return append(row, cellsOf(c.runs, metrics...)...)
}

// faultRemarks explains the table, and names the checks.
func (a *screen) faultRemarks(compared bool) string {
	text := "unavailable: a needed shard commits nothing; degraded: throughput is below 70% of the baseline before the fault, by more than noise; " +
		"recover: from the start of a fault until both are over"
	if timeout := electionTimeout(a.answer.comparison); timeout != "" {
		text += "; election timeout: " + timeout
	}
	text = a.style.Faint(wrap(text, a.width, "  ")) + "\n"
	if !compared && !slices.ContainsFunc(a.results, func(r *Result) bool { return r.Availability == nil || r.Setting("crash") != "" }) {
		text += a.style.Faint("To see the throughput lost, add --fault none.") + "\n"
	}
	return text + a.checkLines()
}

// electionTimeout is the range of election timeouts, if all runs with faults have the same.
func electionTimeout(c *comparison) string {
	var ns int64
	for _, r := range c.results {
		if r.Faulted() {
			if ns != 0 && ns != r.Availability.ElectionTimeoutNS {
				return ""
			}
			ns = r.Availability.ElectionTimeoutNS
		}
	}
	return unbroken(units.Time(ns) + " to " + units.Time(2*ns))
}
