package details

import (
	"io"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/internal/base/parts"
	"interleave/internal/base/units"
	"interleave/internal/render/prose"
	"interleave/internal/render/ranktext"
	"interleave/internal/render/runtext"
	"interleave/reports/result"
)

// WriteTable is the function WriteTable with this ranking.
func Write(w io.Writer, by rank.By, results []*result.Result, width int) error {
	if len(results) == 0 {
		return nil
	}
	results = result.WithLosses(result.Printable(results))
	c := runTables{&runtext.Writer{Set: runset.New(results), Printer: prose.For(w, width)}}
	heading, verdicts := c.Heading(), c.verdicts()
	if c.Results, _ = result.Finished(results); len(c.Results) == 0 {
		_, err := io.WriteString(w, heading+"\n"+verdicts)
		return err
	}
	all := rank.Arrange(by, results)
	a := all.Applicable()
	_, err := io.WriteString(w, prose.Sections(
		heading, rankingTable(a, c.Printer), c.summary(), ranktext.OwnSettingLines(all, c.Width), c.Sentences([]string{ranktext.BoundsFootnote(&all.Bounds)})+verdicts,
		crossoverTable(a, c.Printer), c.availability(), c.faultEvents(), c.checkTable(), c.overSeeds(), c.intervals(),
		c.endings(), c.breakdown(), c.aborts(), c.classes(), c.standards(), c.clientGroups(), c.followerReads(),
		c.placementLines(), c.clientZones(), c.leaders(), c.resources(), c.zoneTraffic(), c.oracles(), c.counters(),
		c.accessPaths(), c.hottest(), c.starvationTable(), c.starvedAborts(), c.slowestStarved(),
	))
	return err
}

// runTables builds the tables that have a row for each run. A method returns "" if its table would be empty.
type runTables struct{ *runtext.Writer }

func (c runTables) summary() string {
	g := c.Table("throughput (txn/s)", prose.CIHead, "abort rate", "p50 latency", "p99 latency", "max attempts", "starved", "fairness", "observed isolation", "digest")
	for _, r := range c.Results {
		fair := "–"
		if r.Fairness.Clients != nil {
			fair = prose.Fraction(*r.Fairness.Clients)
		}
		half := "–"
		if r.HasInterval() {
			half = "±" + units.Rate(r.Confidence.Throughput.Half)
		}
		cells := append(c.QualifiedLabel(r), prose.MarkUnsteady(r.Unsteady != "", units.Rate(r.Throughput)), half, units.Percent(r.AbortRatio),
			prose.OrDash(r.Committed, units.Time(r.Latency.P50NS)), prose.OrDash(r.Committed, units.Time(r.Latency.P99NS)),
			prose.OrDash(r.Committed, units.Count(uint64(r.Attempts.Max))), units.Share(r.Starved), fair, r.Isolation.Found, shortDigest(r.Digest))
		g.Add(cells...)
	}
	return c.Titled("Summary", g)
}

func shortDigest(d string) string { return d[:min(len(d), 8)] }

// verdicts explains every run that is not ok, and notes of the checker.
func (c runTables) verdicts() string {
	return c.FailedRuns() + c.Sentences(c.Uncommitted()) + c.upperBoundExamples() + c.NoteLines(c.Notes())
}

// upperBoundExamples shows the anomalies of the upper bound's first run that has any.
func (c runTables) upperBoundExamples() string {
	for _, r := range c.Results {
		if runset.AnomalousUpperBound(r) && r.Verdict == result.VerdictOK {
			return c.Wrap("Anomalies of "+c.Name(r)+":") + c.AnomalyExamples(r)
		}
	}
	return ""
}

// checkTable has the checks of each run that has a fault plan or has not passed them all.
func (c runTables) checkTable() string {
	g := c.Table("checks")
	g.Prose = 1
	for _, r := range c.Results {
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
				parts = append(parts, c.Style.Bad("FAILED")+": "+k.Name)
			case result.CheckWarning:
				parts = append(parts, c.Style.Bad("WARNING")+": "+k.Name+" ("+k.Detail+")")
			case result.CheckSkipped:
				parts = append(parts, "skipped: "+k.Name+" ("+k.Detail+")")
			default:
			}
		}
		if parts != nil {
			g.Add(append(c.Label(r), strings.Join(parts, "; "))...)
		}
	}
	if len(g.Rows) == 0 {
		if passed := c.Checks(result.CheckPassed); passed != "" {
			return prose.Wrap(passed, c.Width, "  ") + "\n"
		}
		return ""
	}
	return c.Titled("Checks", g)
}

// overSeeds shows means over the seeds, with 95 % intervals by Student's t, and
// how each protocol differs from the first one of its settings: on the same
// seeds, clients issue the same programs, so the differences are taken in pairs.
func (c runTables) overSeeds() string {
	groups := c.SeedGroups()
	if len(groups) == len(c.Results) {
		return ""
	}
	heads := c.LabelHeads()
	names := runset.Without(heads, heads, "seed")
	g := runtext.LabelledTable(names, "seeds", "throughput (txn/s)", "difference", "abort rate", "p99 latency")
	for i := range groups {
		x := &groups[i]
		throughput := x.Interval(func(r *result.Result) float64 { return r.Throughput })
		aborts := x.Interval(func(r *result.Result) float64 { return r.AbortRatio })
		p99 := x.Interval(func(r *result.Result) float64 { return float64(r.Latency.P99NS) })
		g.Add(append(runset.Without(c.QualifiedLabel(x.Results()[0]), heads, "seed"), strconv.Itoa(len(x.Seeds)), prose.MarkUnsteady(!throughput.Known(), prose.Interval(throughput, units.Rate)),
			differenceCell(x, runset.BaseGroup(groups, x)), prose.Interval(aborts, units.Percent), prose.Interval(p99, prose.Time))...)
	}
	base := "the first protocol"
	if suffix := parts.Label(c.Varies, c.Results[0].Setting); suffix != "" {
		base = groups[0].Label[0] + suffix
	}
	return c.Titled("Means over seeds, with 95% confidence intervals", g, "difference: throughput minus that of "+base+", paired by seed")
}

// differenceCell shows the paired difference in throughput of x from base.
func differenceCell(x, base *runset.SeedGroup) string {
	switch i, ok := x.Difference(base); {
	case x == base:
		return ""
	case !ok:
		return "–"
	case i.Mean < 0:
		i.Mean = -i.Mean
		return "−" + prose.Interval(i, units.Rate)
	default:
		return "+" + prose.Interval(i, units.Rate)
	}
}

// intervals is the table of each run's own confidence intervals.
func (c runTables) intervals() string {
	g := c.Table("mean latency", "p99 latency", "starved")
	for _, r := range c.Results {
		cell := func(d *result.Definition, number func(float64) string) string {
			return prose.Interval(result.Interval{Mean: d.Value(r, metric.All), Half: d.HalfWidth(r)}, number)
		}
		g.Add(append(c.Label(r), prose.OrDash(r.Committed, cell(&result.MeanLatencyMetric, prose.Time)),
			prose.OrDash(r.Committed, cell(&result.P99Metric, prose.Time)), cell(&result.StarvedMetric, units.Share))...)
	}
	return c.Titled("Latency and starvation, with 95% confidence intervals", g)
}

// serverSide returns the table cell of a metric that a measured run lacks.
func serverSide(r *result.Result, cell string) string {
	if r.Measured != nil {
		return "–"
	}
	return cell
}
