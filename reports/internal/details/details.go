package details

import (
	"io"
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/parts"
	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/steady"
	"interleave/reports/finding"
	"interleave/reports/render/findings"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

// Write writes all tables for results under a ranking. It splits a table that is wider than width
// columns.
func Write(w io.Writer, by rank.By, results []*result.Result, width int) error {
	if len(results) == 0 {
		return nil
	}
	results = result.WithLosses(result.Printable(results))
	t := runTables{&runtext.Writer{Set: runset.New(results), Printer: prose.For(w, width)}}
	heading, verdicts := t.Heading()+t.Sentences(t.Machines()), t.FailedRuns()+t.allowedAnomalies()
	if t.Results, _ = result.Finished(results); len(t.Results) == 0 {
		_, err := io.WriteString(w, heading+"\n"+verdicts)
		return err
	}
	all := rank.Arrange(by, runset.WithoutPredictions(results))
	ranked := all.Applicable()
	found := findings.Writer{Wording: t.Wording}.Of(rank.Arrange(by, results)).Beside(finding.Failed)
	critical, others := found.Lines(finding.Detail)
	_, err := io.WriteString(w, prose.Sections(
		heading, t.Sentences(critical), rankingTable(ranked, t.Printer), t.summary(), ranktext.OwnSettings(all).Text(t.Printer), verdicts+t.Sentences(others),
		ranktext.Optima(ranked.Choice()).Text(t.Printer), crossoverTable(ranked, t.Printer), t.availability(), t.availabilityOverSeeds(), t.faultEvents(), t.checkTable(), t.overSeeds(), t.loadCurves(), t.intervals(), t.followUps(),
		t.outcomes(), t.deadlines(), t.breakdown(), t.aborts(), t.classes(), t.standards(), t.clientGroups(), t.followerReads(),
		t.placementLines(), t.phases(), t.clientZones(), t.localities(), t.elections(), t.resources(), t.zoneTraffic(), t.oracles(), t.counters(),
		t.accessPaths(), t.hotKeys(), t.starvationTable(), t.starvedAborts(), t.slowestStarved(), t.RerunLine(found.Remedies()...)+sensitivityLine(ranked, t.Printer),
	))
	return err
}

// sensitivityLine suggests a test of the ranking, if that has two simulated variants under the same conditions.
func sensitivityLine(c *rank.Comparison, p prose.Printer) string {
	ranks := slices.ContainsFunc(c.Configurations, func(conf rank.Configuration) bool {
		return len(slices.DeleteFunc(slices.Clone(conf.Variants), func(v rank.Variant) bool { return v.UpperBound() || v.Runs[0].Measured != nil })) > 1
	})
	if !ranks || p.Suggest.Sensitivity == "" {
		return ""
	}
	return p.Style.Faint("Test the ranking under other defaults: "+p.Suggest.Sensitivity) + "\n"
}

// runTables builds the tables that have a row for each run. A method returns "" if its table would be empty.
type runTables struct{ *runtext.Writer }

func (t runTables) summary() string {
	heads := []string{"throughput (txn/s)", prose.CIHead, "abort rate", "p50 latency", "p99 latency", "max attempts", "starved", "fairness", "observed isolation", "digest"}
	choseClients := t.HasPeak() || slices.ContainsFunc(t.Results, func(r *result.Result) bool { return r.ClientsUsed > 0 })
	if choseClients {
		heads = slices.Insert(heads, 0, "load (clients)")
	}
	g := t.Table(heads...)
	for _, r := range t.Results {
		fair := "–"
		if r.Fairness.Clients != nil {
			fair = prose.Fraction(*r.Fairness.Clients)
		}
		half := "–"
		if r.HasInterval() {
			half = "±" + units.Rate(r.Confidence.Throughput.Half)
		}
		cells := t.QualifiedLabel(r)
		if choseClients {
			cells = append(cells, runset.Clients(r))
		}
		cells = append(cells, prose.MarkUnsteady(steady.Of(r).NotSteady(), units.Rate(r.Throughput)), half, units.Percent(r.AbortRatio),
			prose.OrDash(r.Committed, units.Time(r.Latency.P50NS)), prose.OrDash(r.Committed, units.Time(r.Latency.P99NS)),
			prose.OrDash(r.Committed, units.Count(uint64(r.Attempts.Max))), runtext.StarvedShare(metric.All, r), fair, r.Isolation.Found, shortDigest(r.Digest))
		g.Add(cells...)
	}
	return t.Titled("Summary", g)
}

func shortDigest(d string) string { return d[:min(len(d), 8)] }

// allowedAnomalies shows the anomalies of the first run that has any, and that has no isolation or too little for its invariant.
func (t runTables) allowedAnomalies() string {
	for _, r := range t.Results {
		mayExplainInvariant := r.Verdict == result.VerdictInvariant && len(r.Isolation.Anomalies) > 0 && !runtext.BrokeUsersInvariant(r)
		if mayExplainInvariant || runset.AnomalousUpperBound(r) && r.Verdict == result.VerdictOK {
			return t.Wrap("Anomalies of "+t.Name(r)+":") + t.AnomalyExamples(r.Isolation.Anomalies)
		}
	}
	return ""
}

// checkTable has the checks of each run that has a fault plan or has not passed them all.
func (t runTables) checkTable() string {
	g := t.Table("checks")
	g.Prose = 1
	for _, r := range t.Results {
		if r.Availability == nil && !slices.ContainsFunc(r.Checks, func(k result.Check) bool { return k.Status != result.CheckPassed && k.Name != result.IsolationCheck }) {
			continue
		}
		var parts []string
		if passed := runtext.ChecksWith(r, result.CheckPassed); passed != "" {
			parts = append(parts, "passed: "+passed)
		}
		for _, k := range r.Checks {
			switch k.Status {
			case result.CheckFailed:
				parts = append(parts, t.Style.Bad("FAILED")+": "+k.Name)
			case result.CheckWarning:
				parts = append(parts, t.Style.Bad("WARNING")+": "+k.Name+" ("+k.Detail+")")
			case result.CheckSkipped:
				parts = append(parts, "skipped: "+k.Name+" ("+k.Detail+")")
			default:
			}
		}
		if parts != nil {
			g.Add(append(t.Label(r), strings.Join(parts, "; "))...)
		}
	}
	if len(g.Rows) == 0 {
		if passed := t.Checks(result.CheckPassed); passed != "" {
			return prose.Wrap(passed, t.Width, "  ") + "\n"
		}
		return ""
	}
	return t.Titled("Checks", g)
}

// overSeeds shows the means over seeds, with 95% confidence intervals, and each protocol's difference
// from the first protocol with the same settings. The differences are paired by seed.
func (t runTables) overSeeds() string {
	groups := t.SeedGroups()
	if len(groups) == len(t.Results) {
		return ""
	}
	heads := t.LabelHeads()
	names := runset.Without(heads, heads, "seed")
	table := runtext.LabelledTable(names, "seeds", "throughput (txn/s)", "difference", "abort rate", "p99 latency")
	for i := range groups {
		g := &groups[i]
		v := rank.NewVariant("", rank.ByThroughput, g.Results())
		cell := func(d *result.Definition) string { return prose.Interval(v.OverSeeds(d, metric.All), d.Metric) }
		table.Add(append(runset.Without(t.QualifiedLabel(v.Runs[0]), heads, "seed"), strconv.Itoa(len(g.Seeds)), prose.MarkUnsteady(v.Unsteady(), cell(&result.ThroughputMetric)),
			differenceCell(v, runset.BaseGroup(groups, g).Results()), cell(&result.AbortRateMetric), cell(&result.P99Metric))...)
	}
	base := "the first protocol"
	if suffix := parts.Label(t.Varies, t.Results[0].Setting); suffix != "" {
		base = groups[0].Label[0] + suffix
	}
	return t.Titled("Means over seeds, with 95% confidence intervals", table, "difference: throughput minus that of "+base+", paired by seed")
}

// differenceCell formats the throughput of v minus that of base.
func differenceCell(v *rank.Variant, base []*result.Result) string {
	if v.Runs[0] == base[0] {
		return ""
	}
	d := v.Minus(rank.NewVariant("", v.By, base), rank.Alpha)
	return units.Signed(d.Mean, prose.Interval(result.Interval{Mean: math.Abs(d.Mean), Half: d.Half}, v.By.Metric()))
}

// intervals is the table of each run's own confidence intervals.
func (t runTables) intervals() string {
	starved := &result.StarvedMetric
	if slices.ContainsFunc(t.Results, (*result.Result).HasClasses) { // A single class of several has no interval within a run.
		starved = &result.StarvedOverallMetric
	}
	g := t.Table("mean latency", "p99 latency", starved.Short)
	for _, r := range t.Results {
		cell := func(d *result.Definition) string {
			return prose.Interval(result.Interval{Mean: d.Value(r, metric.All), Half: d.HalfWidth(r)}, d.Metric)
		}
		g.Add(append(t.Label(r), prose.OrDash(r.Committed, cell(&result.MeanLatencyMetric)),
			prose.OrDash(r.Committed, cell(&result.P99Metric)), runtext.StarvedCell(cell(starved), metric.All, r))...)
	}
	return t.Titled("Latency and starvation, with 95% confidence intervals", g)
}

// serverSide returns the table cell of a server-side metric: cell for a simulated run, and a dash for a run that
// was measured on real servers, which lacks such metrics.
func serverSide(r *result.Result, cell string) string {
	if r.Measured != nil {
		return "–"
	}
	return cell
}
