package reports

import (
	"io"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/analysis/metric"
	"interleave/internal/base/parts"
	"interleave/internal/base/units"
)

// WriteTable is the function WriteTable with this ranking.
func writeDetails(w io.Writer, by rankBy, results []*Result, width int) error {
	if len(results) == 0 {
		return nil
	}
	results = withLosses(printable(results))
	c := runTables{&runWriter{newComparison(results), printerFor(w, width)}}
	heading, verdicts := c.heading(), c.verdicts()
	if c.results, _ = splitFinished(results); len(c.results) == 0 {
		_, err := io.WriteString(w, heading+"\n"+verdicts)
		return err
	}
	all := arrange(by, results)
	a := all.applicable()
	_, err := io.WriteString(w, sections(
		heading, rankingTable(a, c.printer), c.summary(), ownSettingLines(all, c.width), c.prose([]string{boundsFootnote(&all.bounds)})+verdicts,
		crossoverTable(a, c.printer), c.availability(), c.faultEvents(), c.checkTable(), c.overSeeds(), c.intervals(),
		c.endings(), c.breakdown(), c.aborts(), c.classes(), c.standards(), c.clientGroups(), c.followerReads(),
		c.placementLines(), c.clientZones(), c.leaders(), c.resources(), c.zoneTraffic(), c.oracles(), c.counters(),
		c.accessPaths(), c.hottest(), c.starvationTable(), c.starvedAborts(), c.slowestStarved(),
	))
	return err
}

// runTables builds the tables that have a row for each run. A method returns "" if its table would be empty.
type runTables struct{ *runWriter }

func (c runTables) summary() string {
	g := c.grid("throughput (txn/s)", ciHead, "abort rate", "p50 latency", "p99 latency", "max attempts", "starved", "fairness", "observed isolation", "digest")
	for _, r := range c.results {
		fair := "–"
		if r.Fairness.Clients != nil {
			fair = formatRatio(*r.Fairness.Clients)
		}
		half := "–"
		if r.hasInterval() {
			half = "±" + units.Rate(r.Confidence.Throughput.Half)
		}
		cells := append(c.qualifiedLabel(r), doubted(r.Unsteady != "", units.Rate(r.Throughput)), half, units.Percent(r.AbortRatio),
			ofCommits(r.Committed, units.Time(r.Latency.P50NS)), ofCommits(r.Committed, units.Time(r.Latency.P99NS)),
			ofCommits(r.Committed, units.Count(uint64(r.Attempts.Max))), units.Share(r.Starved), fair, r.Isolation.Found, shortDigest(r.Digest))
		g.Add(cells...)
	}
	return c.titled("Summary", g)
}

func shortDigest(d string) string { return d[:min(len(d), 8)] }

// verdicts explains every run that is not ok, and notes of the checker.
func (c runTables) verdicts() string {
	return c.failedRuns() + c.prose(c.uncommitted()) + c.upperBoundExamples() + c.noteLines(c.notes())
}

// upperBoundExamples shows the anomalies of the upper bound's first run that has any.
func (c runTables) upperBoundExamples() string {
	for _, r := range c.results {
		if anomalousUpperBound(r) && r.Verdict == VerdictOK {
			return c.wrap("Anomalies of "+c.name(r)+":") + c.anomalyExamples(r)
		}
	}
	return ""
}

// checkTable has the checks of each run that has a fault plan or has not passed them all.
func (c runTables) checkTable() string {
	g := c.grid("checks")
	g.Prose = 1
	for _, r := range c.results {
		if r.Availability == nil && !slices.ContainsFunc(r.Checks, func(k Check) bool { return k.Status != CheckPassed && k.Name != IsolationCheck }) {
			continue
		}
		var parts []string
		if passed := checksWith(r, CheckPassed); passed != "" {
			parts = append(parts, "passed: "+passed)
		}
		for _, k := range r.Checks {
			switch k.Status {
			case CheckFailed:
				parts = append(parts, c.style.Bad("FAILED")+": "+k.Name)
			case CheckWarning:
				parts = append(parts, c.style.Bad("WARNING")+": "+k.Name+" ("+k.Detail+")")
			case CheckSkipped:
				parts = append(parts, "skipped: "+k.Name+" ("+k.Detail+")")
			default:
			}
		}
		if parts != nil {
			g.Add(append(c.label(r), strings.Join(parts, "; "))...)
		}
	}
	if len(g.Rows) == 0 {
		if passed := c.checks(CheckPassed); passed != "" {
			return wrap(passed, c.width, "  ") + "\n"
		}
		return ""
	}
	return c.titled("Checks", g)
}

// overSeeds shows means over the seeds, with 95 % intervals by Student's t, and
// how each protocol differs from the first one of its settings: on the same
// seeds, clients issue the same programs, so the differences are taken in pairs.
func (c runTables) overSeeds() string {
	groups := c.seedGroups()
	if len(groups) == len(c.results) {
		return ""
	}
	heads := c.labelHeads()
	names := without(heads, heads, "seed")
	g := labelledTable(names, "seeds", "throughput (txn/s)", "difference", "abort rate", "p99 latency")
	for i := range groups {
		x := &groups[i]
		throughput := x.interval(func(r *Result) float64 { return r.Throughput })
		aborts := x.interval(func(r *Result) float64 { return r.AbortRatio })
		p99 := x.interval(func(r *Result) float64 { return float64(r.Latency.P99NS) })
		g.Add(append(without(c.qualifiedLabel(x.results()[0]), heads, "seed"), strconv.Itoa(len(x.seeds)), doubted(!throughput.Known(), formatInterval(throughput, units.Rate)),
			differenceCell(x, firstOf(groups, x)), formatInterval(aborts, units.Percent), formatInterval(p99, floatTime))...)
	}
	base := "the first protocol"
	if suffix := parts.Label(c.varies, c.results[0].Setting); suffix != "" {
		base = groups[0].label[0] + suffix
	}
	return c.titled("Means over seeds, with 95% confidence intervals", g, "difference: throughput minus that of "+base+", paired by seed")
}

// differenceCell shows the paired difference in throughput of x from base.
func differenceCell(x, base *seedGroup) string {
	switch i, ok := x.difference(base); {
	case x == base:
		return ""
	case !ok:
		return "–"
	case i.Mean < 0:
		i.Mean = -i.Mean
		return "−" + formatInterval(i, units.Rate)
	default:
		return "+" + formatInterval(i, units.Rate)
	}
}

// intervals is the table of each run's own confidence intervals.
func (c runTables) intervals() string {
	g := c.grid("mean latency", "p99 latency", "starved")
	for _, r := range c.results {
		cell := func(d *definition, number func(float64) string) string {
			return formatInterval(Interval{d.valueIn(r, metric.All), d.halfWidth(r)}, number)
		}
		g.Add(append(c.label(r), ofCommits(r.Committed, cell(&meanLatencyMetric, floatTime)),
			ofCommits(r.Committed, cell(&p99Metric, floatTime)), cell(&starvedMetric, units.Share))...)
	}
	return c.titled("Latency and starvation, with 95% confidence intervals", g)
}

// serverSide returns the table cell of a metric that a measured run lacks.
func serverSide(r *Result, cell string) string {
	if r.Measured != nil {
		return "–"
	}
	return cell
}
