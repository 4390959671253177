package reports

import (
	"slices"
	"time"

	"interleave/internal/analysis/stats"
	"interleave/internal/base/parts"
	"interleave/txnproto/wire"
)

// MeansOverSeeds returns the means of all runs of which there are several seeds. Those that
// were cut short are in none.
func meansOverSeeds(results []*Result) []SeedMeans {
	means, _ := meansWithRuns(results)
	return means
}

// meansWithRuns is MeansOverSeeds, and also returns the first run of each group.
func meansWithRuns(results []*Result) (out []SeedMeans, firstRuns []*Result) {
	results, _ = splitFinished(withLosses(results))
	c := newComparison(results)
	groups, metrics, columns := c.seedGroups(), csvMetrics(results), c.columns()
	for i := range groups {
		x := &groups[i]
		if len(x.seeds) < 2 {
			continue
		}
		base, first := firstOf(groups, x), x.runs[x.seeds[0]]
		m := SeedMeans{Protocol: x.label[0], Seeds: x.seeds, Settings: map[string]string{}}
		for _, n := range columns {
			if v := first.Setting(n); v != "" && n != "protocol" && n != "seed" {
				m.Settings[n] = v
			}
		}
		if x != base {
			m.Base = base.label[0]
			m.BaseParts = c.partsOf(base.runs[base.seeds[0]])
		}
		m.Figures = x.means(base, metrics)
		out, firstRuns = append(out, m), append(firstRuns, first)
	}
	return out, firstRuns
}

// partsOf returns the run's value of each part that varies, or nil.
func (c *comparison) partsOf(r *Result) map[string]string {
	if !slices.ContainsFunc(c.vary, parts.Is) {
		return nil
	}
	values := map[string]string{}
	for _, n := range c.vary {
		if parts.Is(n) {
			values[n] = r.Setting(n)
		}
	}
	return values
}

// means returns the means over the seeds, and those of the differences from base.
func (x *seedGroup) means(base *seedGroup, metrics []definition) []SeedFigure {
	own, other := x.measures(metrics), base.measures(metrics)
	var out []SeedFigure
	for _, m := range x.runs[x.seeds[0]].measures(metrics) {
		key := [2]string{m.class, m.metric}
		var values, differences []float64
		for _, s := range x.seeds {
			v, ok := own[s][key]
			if !ok {
				continue
			}
			values = append(values, v)
			if b, ok := other[s][key]; ok && x != base {
				differences = append(differences, v-b)
			}
		}
		if len(values) < 2 {
			continue
		}
		f := SeedFigure{Class: m.class, Metric: m.metric, Mean: intervalOver(x.results(), values)}
		if len(differences) > 1 {
			d := intervalOver(append(x.results(), base.results()...), differences)
			f.Difference = &d
		}
		out = append(out, f)
	}
	return out
}

// measures returns the numbers of the group's runs by seed, class and metric.
func (x *seedGroup) measures(metrics []definition) map[string]map[[2]string]float64 {
	all := map[string]map[[2]string]float64{}
	for _, s := range x.seeds {
		all[s] = map[[2]string]float64{}
		for _, m := range x.runs[s].measures(metrics) {
			all[s][[2]string{m.class, m.metric}] = m.value
		}
	}
	return all
}

// committedIn returns the number of requests that committed in all the runs.
func committedIn(runs []*Result) (n uint64) {
	for _, r := range runs {
		n += r.Committed
	}
	return n
}

// meanBreakdown returns the mean latency of the committed requests of all the runs, by component.
func meanBreakdown(runs []*Result) (mean wire.Parts) {
	n := time.Duration(max(1, committedIn(runs)))
	for _, r := range runs {
		for p, d := range r.Breakdown {
			mean[p] += d / n
		}
	}
	return mean
}

// abortShare returns the share of the runs' finished attempts that were aborted for a reason.
func abortShare(runs []*Result, reason string) float64 {
	var aborted, finished uint64
	for _, r := range runs {
		aborted, finished = aborted+r.Aborts[reason], finished+r.FinishedAttempts()
	}
	return stats.Ratio(aborted, finished)
}
