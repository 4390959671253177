package runset

import (
	"slices"
	"time"

	"interleave/internal/analysis/stats"
	"interleave/internal/base/parts"
	"interleave/reports/result"
	"interleave/txnproto/wire"
)

// MeansOverSeeds returns the means of all runs of which there are several seeds. Those that
// were cut short are in none.
func MeansOverSeeds(results []*result.Result) []result.SeedMeans {
	means, _ := MeansWithRuns(results)
	return means
}

// MeansWithRuns is MeansOverSeeds, and also returns the first run of each group.
func MeansWithRuns(results []*result.Result) (out []result.SeedMeans, firstRuns []*result.Result) {
	results, _ = result.Finished(result.WithLosses(results))
	c := New(results)
	groups, metrics, columns := c.SeedGroups(), result.CSVMetrics(results), c.Columns()
	for i := range groups {
		x := &groups[i]
		if len(x.Seeds) < 2 {
			continue
		}
		base, first := BaseGroup(groups, x), x.runs[x.Seeds[0]]
		m := result.SeedMeans{Protocol: x.Label[0], Seeds: x.Seeds, Settings: map[string]string{}}
		for _, n := range columns {
			if v := first.Setting(n); v != "" && n != "protocol" && n != "seed" {
				m.Settings[n] = v
			}
		}
		if x != base {
			m.Base = base.Label[0]
			m.BaseParts = c.partsOf(base.runs[base.Seeds[0]])
		}
		m.Figures = x.means(base, metrics)
		out, firstRuns = append(out, m), append(firstRuns, first)
	}
	return out, firstRuns
}

// partsOf returns the run's value of each part that varies, or nil.
func (c *Set) partsOf(r *result.Result) map[string]string {
	if !slices.ContainsFunc(c.Varying, parts.Is) {
		return nil
	}
	values := map[string]string{}
	for _, n := range c.Varying {
		if parts.Is(n) {
			values[n] = r.Setting(n)
		}
	}
	return values
}

// means returns the means over the seeds, and those of the differences from base.
func (x *SeedGroup) means(base *SeedGroup, metrics []result.Definition) []result.SeedFigure {
	own, other := x.measures(metrics), base.measures(metrics)
	var out []result.SeedFigure
	for _, m := range x.runs[x.Seeds[0]].Values(metrics) {
		key := [2]string{m.Class, m.Metric}
		var values, differences []float64
		for _, s := range x.Seeds {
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
		f := result.SeedFigure{Class: m.Class, Metric: m.Metric, Mean: IntervalOver(x.Results(), values)}
		if len(differences) > 1 {
			d := IntervalOver(append(x.Results(), base.Results()...), differences)
			f.Difference = &d
		}
		out = append(out, f)
	}
	return out
}

// measures returns the numbers of the group's runs by seed, class and metric.
func (x *SeedGroup) measures(metrics []result.Definition) map[string]map[[2]string]float64 {
	all := map[string]map[[2]string]float64{}
	for _, s := range x.Seeds {
		all[s] = map[[2]string]float64{}
		for _, m := range x.runs[s].Values(metrics) {
			all[s][[2]string{m.Class, m.Metric}] = m.Value
		}
	}
	return all
}

// Committed returns the number of requests that committed in all the runs.
func Committed(runs []*result.Result) (n uint64) {
	for _, r := range runs {
		n += r.Committed
	}
	return n
}

// MeanBreakdown returns the mean latency of the committed requests of all the runs, by component.
func MeanBreakdown(runs []*result.Result) (mean wire.Parts) {
	n := time.Duration(max(1, Committed(runs)))
	for _, r := range runs {
		for p, d := range r.Breakdown {
			mean[p] += d / n
		}
	}
	return mean
}

// AbortShare returns the share of the runs' finished attempts that were aborted for a reason.
func AbortShare(runs []*result.Result, reason string) float64 {
	var aborted, finished uint64
	for _, r := range runs {
		aborted, finished = aborted+r.Aborts[reason], finished+r.FinishedAttempts()
	}
	return stats.Ratio(aborted, finished)
}
