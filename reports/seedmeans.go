package reports

import (
	"slices"

	"interleave/internal/base/parts"
)

// SeedMeans is what the runs that differ in nothing but their seed come to.
type SeedMeans struct {
	Protocol string `json:"protocol"`
	// Settings are those that differ between the runs of the comparison.
	Settings map[string]string `json:"settings,omitempty"`
	Seeds    []string          `json:"seeds"`
	// Base is the protocol from which the differences are: the first with these settings.
	Base string `json:"difference_from,omitempty"`
	// BaseParts are its values of commit, write-path and read-path, as far as these vary.
	BaseParts map[string]string `json:"difference_from_parts,omitempty"`
	Figures   []SeedFigure      `json:"figures"`

	first *Result
}

// SeedFigure is one metric over the seeds, with 95 % intervals by Student's t.
type SeedFigure struct {
	Class  string   `json:"class"`
	Metric string   `json:"metric"`
	Mean   Interval `json:"value"`
	// Difference is the mean of the differences from the base, seed by seed: on the same
	// seed, clients issue the same programs.
	Difference *Interval `json:"difference,omitempty"`
}

// MeansOverSeeds returns the means of all runs of which there are several seeds. Those that
// were cut short are in none.
func MeansOverSeeds(results []*Result) []SeedMeans {
	results, _ = Finished(withLosses(results))
	c := newComparison(results)
	groups, metrics, columns := c.seedGroups(), csvMetrics(results), c.columns()
	var out []SeedMeans
	for i := range groups {
		x := &groups[i]
		if len(x.seeds) < 2 {
			continue
		}
		base := firstOf(groups, x)
		m := SeedMeans{Protocol: x.label[0], Seeds: x.seeds, Settings: map[string]string{}, first: x.runs[x.seeds[0]]}
		for _, n := range columns {
			if v := m.first.Setting(n); v != "" && n != "protocol" && n != "seed" {
				m.Settings[n] = v
			}
		}
		if x != base {
			m.Base = base.label[0]
			m.BaseParts = c.partsOf(base.runs[base.seeds[0]])
		}
		m.Figures = x.means(base, metrics)
		out = append(out, m)
	}
	return out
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
