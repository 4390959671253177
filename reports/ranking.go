package reports

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/stats"
)

// Ranking is the metric by which protocols are compared. The zero value ranks by throughput.
type Ranking struct{ chosen metric.Metric }

// RankBy returns the ranking by a metric such as p99 or long.starved.
func RankBy(name string) (Ranking, error) { return RankResultsBy(name, nil) }

// RankResultsBy is RankBy that also knows the abort reasons and counters of results.
func RankResultsBy(name string, results []*Result) (Ranking, error) {
	m, err := KnownMetrics(results...).Parse(name)
	switch {
	case err != nil, m == throughputMetric.Metric:
		return Ranking{}, err
	case m.Better == metric.Neither:
		return Ranking{}, fmt.Errorf("want a metric for which higher or lower is better, such as throughput or p99; %s only describes a run", m)
	default:
		return Ranking{m}, nil
	}
}

// Default reports whether the ranking is by the throughput of all requests.
func (by Ranking) Default() bool { return by == Ranking{} }

// Metric returns the metric of the ranking.
func (by Ranking) Metric() metric.Metric {
	if by.Default() {
		return throughputMetric.Metric
	}
	return by.chosen
}

// of returns the metric in a run, with the run's own confidence interval if it has one.
func (by Ranking) of(r *Result) (value Interval, defined bool) {
	switch {
	case !by.Default():
		return r.measure(by.chosen.Class, by.chosen.Name)
	case r.hasInterval():
		return Interval{r.Throughput, r.Confidence.Throughput.Half}, true
	default:
		return Interval{r.Throughput, stats.NoInterval}, true
	}
}

// sign turns a difference in the metric into an improvement.
func (by Ranking) sign() float64 { return float64(by.Metric().Better) }

// cell writes a value under a heading that has the unit of rates.
func (by Ranking) cell(v float64) string {
	return unbroken(strings.TrimSuffix(by.Metric().Format(v), "/s"))
}

// prose writes a value in a sentence.
func (by Ranking) prose(v float64) string {
	return strings.Replace(by.Metric().Format(v), "/s", " txn/s", 1)
}

// heading is "Throughput (txn/s)" or "p99 latency".
func (by Ranking) heading() string {
	m := by.Metric()
	title := m.Heading()
	if m.Unit == metric.Rate {
		title += " (txn/s)"
	}
	return title
}

func capitalized(text string) string { return strings.ToUpper(text[:1]) + text[1:] }

// best is "highest throughput" or "lowest p99 latency".
func (by Ranking) best() string {
	if by.sign() > 0 {
		return "highest " + by.Metric().Title()
	}
	return "lowest " + by.Metric().Title()
}

// title names the metric and its direction.
func (by Ranking) title() string {
	return "Ranked by " + by.Metric().Title() + " (" + by.Metric().Better.String() + " is better)"
}

// evaluate sets the value by which c is ranked.
func (c *contestant) evaluate(by Ranking) {
	c.by = by
	var values []float64
	for _, r := range c.runs {
		i, defined := by.of(r)
		if !defined {
			c.value, c.samples, c.undefined = Interval{Half: stats.NoInterval}, nil, true
			return
		}
		c.value, c.samples, values = i, append(c.samples, i), append(values, i.Mean)
	}
	if len(c.runs) > 1 {
		c.value = intervalOver(c.runs, values)
	}
}

func (c *contestant) throughput() Interval {
	return c.overSeeds(&throughputMetric, wholeRun)
}

// overSeeds returns the mean of a metric of a class. It counts as 0 in a run without the class.
func (c *contestant) overSeeds(d *definition, class string) Interval {
	if class == wholeRun {
		return c.interval(func(r *Result) float64 { return d.value(r, r.whole()) }, d.interval)
	}
	return c.interval(func(r *Result) float64 { return d.value(r, cmp.Or(r.class(class), &Class{})) }, nil)
}

// unranked says why c takes no part in the ranking, "" if it does.
func (c *contestant) unranked() string {
	why := unranked(c.runs)
	switch {
	case why != "":
		return why
	case c.undefined:
		return "undefined"
	case c.upperBound():
		return boundRank
	default:
		return ""
	}
}

func (c *contestant) ranked() bool { return c.unranked() == "" }

// cell is c's value for a table, marked if it is not in steady state.
func (c *contestant) cell() string {
	if c.undefined {
		return "–"
	}
	return doubted(c.unsteady(), c.by.cell(c.value.Mean))
}

// text is cell with the unit of rates.
func (c *contestant) text() string {
	if c.undefined || c.by.Metric().Unit != metric.Rate {
		return c.cell()
	}
	return c.cell() + "/s"
}

// applicable returns the comparison without the runs that only serve as the baseline of an
// availability metric.
func (a *answer) applicable() *answer {
	planned := slices.DeleteFunc(slices.Clone(a.results), func(r *Result) bool { return r.Availability == nil })
	if !a.by.Metric().Faults || len(planned) == 0 || len(planned) == len(a.results) {
		return a
	}
	b := a.by.group(planned)
	b.width, b.style = a.width, a.style
	return b
}

// rankingCaveats say what limits a ranking by another metric than throughput.
func (a *answer) rankingCaveats() []string {
	if a.by.Default() {
		return nil
	}
	var undefined, single, unequal, lossy bool
	for i := range a.scenes {
		first := a.scenes[i].contestants[0].runs[0]
		for _, c := range a.scenes[i].contestants {
			undefined = undefined || c.undefined
			single = single || len(c.runs) == 1 && c.ranked() && !c.unsteady() && !c.value.Known()
			lossy = lossy || slices.ContainsFunc(c.runs, func(r *Result) bool { return 100*(r.GivenUp+r.TurnedAway) > r.Committed })
			unequal = unequal || slices.ContainsFunc(c.runs, func(r *Result) bool {
				return r.WindowNS != first.WindowNS && r.Committed+r.RolledBack+r.GivenUp != first.Committed+first.RolledBack+first.GivenUp
			})
		}
	}
	var all []string
	m := a.by.Metric()
	if undefined {
		all = append(all, "A dash marks a value that is undefined in at least one run.")
	}
	if single {
		all = append(all, "One run gives no confidence interval for "+quoted(m.String())+"; to test differences, use several seeds "+unbroken("(--seed 1..5)."))
	}
	if lossy && m.Unit == metric.Time {
		all = append(all, "Some runs gave up or turned away over 1% of their requests. Latencies leave these out, which favours such runs; see --details.")
	}
	if unequal && m.Total {
		all = append(all, "Totals such as "+quoted(m.String())+" are not comparable between runs of different lengths; set --requests or --duration.")
	}
	return all
}

// rankingTable has the value of every protocol in every scene, for a ranking that is not the default.
func (a *answer) rankingTable() string {
	if a.by.Default() {
		return ""
	}
	g := labelledTable(append([]string{"protocol"}, a.heads...), a.by.Metric().String(), ciHead, "rank")
	for i := range a.scenes {
		s := &a.scenes[i]
		best := s.best()
		for j, c := range append(s.byRank(true), s.byRank(false)...) {
			half, rank := "–", itoa(int64(j+1))
			if c.value.Known() {
				half = "±" + a.by.cell(c.value.Half)
			}
			switch {
			case !c.ranked():
				rank = c.unranked()
			case !c.serializable():
				rank = "weaker"
			case c.name == best:
				rank = a.style.Good("best")
			}
			g.Add(slices.Concat([]string{c.name}, s.label, []string{c.text(), half, rank})...)
		}
	}
	notes := []string{"best: statistically significant lead; weaker: " + weakerHeading}
	for _, note := range a.rankingCaveats() {
		notes = append(notes, strings.ReplaceAll(note, "`", ""))
	}
	return a.titled(a.by.title(), g, notes...)
}
