package reports

import (
	"cmp"
	"slices"
	"strings"

	"interleave/internal/base/layout"
)

// The summary, tables and sentences of runs with faults.

// maxFaultRows bounds the summary's table.
const maxFaultRows = 40

func (c *contestant) faulted() bool { return slices.ContainsFunc(c.runs, (*Result).Faulted) }

func (s scene) faulted() bool {
	return slices.ContainsFunc(s.contestants, func(c contestant) bool { return c.faulted() })
}

func (a *answer) faulted() bool { return slices.ContainsFunc(a.scenes, scene.faulted) }

// faultSummary is the first screen of a comparison in which faults were injected. The runs
// without faults appear only as baselines.
func (a *answer) faultSummary() string {
	scenes := slices.DeleteFunc(slices.Clone(a.scenes), func(s scene) bool { return !s.faulted() })
	shown := layout.Sampled(scenes, max(2, maxFaultRows/(1+len(scenes[0].contestants))))
	// A plan that all scenes share is named once, above the table.
	planOf := func(s scene) string { return s.contestants[0].runs[0].Setting("fault") }
	title, plan := "", -1
	if first := planOf(scenes[0]); first != "" && !slices.ContainsFunc(scenes, func(s scene) bool { return planOf(s) != first }) {
		title, plan = a.wrap("Fault plan: "+breakable(first)), slices.Index(a.heads, "fault")
	}
	compared := slices.ContainsFunc(a.results, func(r *Result) bool { return r.Faulted() && r.Availability.ThroughputLost != nil })
	g := &layout.Table{Heads: []string{"protocol", "throughput (txn/s)"}, Names: 1}
	metrics := []AvailabilityMetric{unavailableTime, degradedTime, longestFailover, timeToRecover}
	if compared {
		g.Heads = []string{"protocol", "txn/s, no" + noBreak + "faults", "txn/s, faults", "lost"}
	}
	g.Heads = append(g.Heads, titles(metrics)...)
	for i := range shown {
		s := &shown[i]
		if name := a.titleWithout(s, plan, keysLabel); name != "" {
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
	table := title + g.Text(a.width) + a.omitted(ofAll(len(shown), len(scenes), "configurations"))
	// Advice on a baseline, such as a longer warm-up, does not apply to the runs with faults.
	planned, remarks := *a, a.faultRemarks(compared)
	planned.results, planned.scenes = slices.DeleteFunc(slices.Clone(a.results), func(r *Result) bool { return r.Availability == nil }), scenes
	if n := len(a.notes()) - len(planned.notes()); n > 0 && failures == "" {
		remarks += plural(uint64(n), "note", "notes") + " on the runs without faults: see --details\n"
	}
	return sections(a.heading("fault"), failures, table, a.ownSettingLines(), a.prose(a.uncommitted())+a.lastingLosses(shown), a.prose(crossoverSentences(planned.crossovers())), remarks+planned.closingRemarks(failures == "", fullDetail))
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
func (a *answer) lastingLosses(scenes []scene) string {
	var text string
	var others uint64
	for _, s := range scenes {
		for _, c := range s.contestants {
			for _, r := range c.runs {
				switch {
				case !r.Faulted() || r.Availability.LastingLoss == nil:
				case text == "":
					text = c.name + ": " + r.Availability.LastingLoss.text()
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
		text += " (and " + plural(others, "more run", "more runs") + ": see --details)"
	}
	return a.wrap(text)
}

func (l *LastingLoss) text() string {
	return "throughput stayed at " + formatRate(l.After) + "/s, down from " + formatRate(l.Before) + "/s, because " + l.Cause
}

// breakable lets a line break between the faults of a plan.
func breakable(text string) string {
	return strings.ReplaceAll(strings.ReplaceAll(text, ", ", ","), ",", ", ")
}

func (a *answer) faultRow(c *contestant, compared bool, metrics []AvailabilityMetric) []string {
	row := []string{c.name}
	if compared {
		row = append(row, cellsOf(c.runs, faultFreeThroughput)...)
	}
	rate := formatRate(c.value.Mean)
	if slices.ContainsFunc(c.runs, func(r *Result) bool { return r.Verdict.Failed() }) {
		rate = a.style.Bad("FAILED")
	}
	if row = append(row, rate); compared {
		row = append(row, cellsOf(c.runs, throughputLost)...)
	}
	return append(row, cellsOf(c.runs, metrics...)...)
}

func titles(metrics []AvailabilityMetric) (heads []string) {
	for _, m := range metrics {
		heads = append(heads, m.Title)
	}
	return heads
}

func cellsOf(runs []*Result, metrics ...AvailabilityMetric) (cells []string) {
	for _, m := range metrics {
		text, _ := m.Mean(runs)
		cells = append(cells, unbroken(text))
	}
	return cells
}

// faultRemarks explains the table, and names the checks.
func (a *answer) faultRemarks(compared bool) string {
	text := "unavailable: a needed shard commits nothing; degraded: throughput is below 70% of the baseline before the fault, by more than noise; " +
		"recover: from the start of a fault until both are over"
	if timeout := a.electionTimeout(); timeout != "" {
		text += "; election timeout: " + timeout
	}
	text = a.style.Faint(wrap(text, a.width, "  ")) + "\n"
	if !compared && !slices.ContainsFunc(a.results, func(r *Result) bool { return r.Availability == nil || r.Setting("crash") != "" }) {
		text += a.style.Faint("To see the throughput lost, add --fault none.") + "\n"
	}
	return text + a.checkLines()
}

// electionTimeout is the range of election timeouts, if all runs with faults have the same.
func (c *comparison) electionTimeout() string {
	var ns int64
	for _, r := range c.results {
		if r.Faulted() {
			if ns != 0 && ns != r.Availability.ElectionTimeoutNS {
				return ""
			}
			ns = r.Availability.ElectionTimeoutNS
		}
	}
	return unbroken(formatTime(ns) + " to " + formatTime(2*ns))
}

// faultSentences state the range of the unavailable time, or nothing if no fault was injected.
func (a *answer) faultSentences() []string {
	var times []int64
	for _, r := range a.results {
		if r.Faulted() {
			times = append(times, r.Availability.UnavailableNS)
		}
	}
	if times == nil {
		return nil
	}
	span := slices.Compact([]string{formatTime(slices.Min(times)), formatTime(slices.Max(times))})
	return []string{"With faults, the unavailable time is " + strings.Join(span, " to ") + "."}
}

// availability has a row for each run with faults.
func (c *comparison) availability() string {
	g := c.grid(append([]string{"outages"}, titles(AvailabilityMetrics())...)...)
	for _, r := range c.results {
		if r.Faulted() {
			g.Add(slices.Concat(c.label(r), []string{itoa(int64(len(r.Availability.Outages)))}, cellsOf([]*Result{r}, AvailabilityMetrics()...))...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return c.titled("Availability", g, "Runs with faults have no confidence intervals of their own. Requests that wait out an outage count as starved.")
}

// faultEvents lists the faults and leader changes of each run, in order of time.
func (c *comparison) faultEvents() string {
	type row struct {
		from, to int64
		event    string
	}
	g := c.grid("start", "duration", "event")
	g.Prose = 1
	for _, r := range c.results {
		if !r.Faulted() {
			continue
		}
		var rows []row
		for _, f := range r.Availability.Faults {
			rows = append(rows, row{f.FromNS, f.ToNS, f.label()})
		}
		for _, f := range r.Availability.Failovers {
			rows = append(rows, row{f.ElectedNS - f.DurationNS, f.ElectedNS, "failover of " + f.Shard + ", " + unbroken(f.From+" to "+f.To)})
		}
		for _, f := range r.Availability.Transfers {
			rows = append(rows, row{f.ElectedNS - f.DurationNS, f.ElectedNS, "leader transfer of " + f.Shard + ", " + unbroken(f.From+" to "+f.To)})
		}
		slices.SortStableFunc(rows, func(x, y row) int { return cmp.Compare(x.from, y.from) })
		for _, e := range rows {
			g.Add(append(c.label(r), formatTime(e.from), formatTime(e.to-e.from), e.event)...)
		}
		if loss := r.Availability.LastingLoss; loss != nil {
			g.Add(append(c.label(r), "", "", loss.text())...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return c.titled("Faults and failovers", g)
}
