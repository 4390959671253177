package runset

import (
	"slices"
	"time"

	"interleave/internal/base/parts"
	"interleave/reports/analysis/settings"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
	"interleave/txnproto/engine/wire"
)

// MeansOverSeeds returns the means of each group of runs that differ only in their seeds. It leaves out
// interrupted runs, and groups with one seed.
func MeansOverSeeds(results []*result.Result) []result.SeedMeans {
	means, _ := MeansWithRuns(results, result.CSVMetrics)
	return means
}

// MeansWithRuns is like MeansOverSeeds, but also returns the first run of each group. metricsOf selects the metrics.
func MeansWithRuns(results []*result.Result, metricsOf func([]*result.Result) []result.Definition) (out []result.SeedMeans, firstRuns []*result.Result) {
	results, _ = result.Finished(result.WithLosses(results))
	s := New(results)
	groups, metrics, columns := s.SeedGroups(), metricsOf(results), s.Columns()
	for i := range groups {
		g := &groups[i]
		if len(g.Seeds) < 2 {
			continue
		}
		base, first := BaseGroup(groups, g), g.runs[0]
		m := result.SeedMeans{Protocol: first.Settings().ProtocolLabel, Row: first.Row, Seeds: g.Seeds, Settings: map[string]string{}}
		for _, n := range columns {
			if v := first.Setting(n); v != "" && n != "protocol" && n != "seed" {
				m.Settings[n] = v
			}
		}
		if g != base {
			m.Base = base.runs[0].Settings().ProtocolLabel
			m.BaseParts = s.partsOf(base.runs[0])
		}
		m.Figures = g.means(base, metrics)
		out, firstRuns = append(out, m), append(firstRuns, first)
	}
	return out, firstRuns
}

// partsOf returns the run's value of each part that varies, or nil.
func (s *Set) partsOf(r *result.Result) map[string]string {
	if !slices.ContainsFunc(s.Varying, parts.Is) {
		return nil
	}
	values := map[string]string{}
	for _, n := range s.Varying {
		if parts.Is(n) {
			values[n] = r.Setting(n)
		}
	}
	return values
}

// means returns the means over the seeds, and the mean differences from base.
func (g *SeedGroup) means(base *SeedGroup, metrics []result.Definition) []result.SeedFigure {
	own, other := g.values(metrics), base.values(metrics)
	var out []result.SeedFigure
	for _, m := range g.runs[0].Values(metrics) {
		key := [2]string{m.Class, m.Metric}
		var values, differences []float64
		for _, r := range g.runs {
			s := r.Settings().Sample()
			v, ok := own[s][key]
			if !ok {
				continue
			}
			values = append(values, v)
			if b, ok := other[s][key]; ok && g != base {
				differences = append(differences, v-b)
			}
		}
		if len(values) < 2 {
			continue
		}
		defined := &metrics[slices.IndexFunc(metrics, func(d result.Definition) bool { return d.Name == m.Metric })]
		if len(values) < len(g.Seeds) && defined.NeedsHistogram() {
			continue // The seeds with enough commits are a biased sample.
		}
		f := result.SeedFigure{Class: m.Class, Metric: m.Metric, Mean: MetricOver(&defined.Metric, m.Class, g.Results(), values)}
		if len(differences) > 1 {
			d := IntervalOver(append(g.Results(), base.Results()...), differences)
			if d.Known() {
				d.Half += WindowBias(&defined.Metric, m.Class, g.Results(), base.Results())
			}
			f.Difference = &d
		}
		out = append(out, f)
	}
	return out
}

// values returns the values of the group's runs, by seed and then by class and metric.
func (g *SeedGroup) values(metrics []result.Definition) map[settings.Sample]map[[2]string]float64 {
	all := map[settings.Sample]map[[2]string]float64{}
	for _, r := range g.runs {
		s := r.Settings().Sample()
		all[s] = map[[2]string]float64{}
		for _, m := range r.Values(metrics) {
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
