package reports

import (
	"strings"

	"interleave/internal/base/parts"
)

// seedGroup is the runs that differ in nothing but their seed.
type seedGroup struct {
	label  []string
	others string // the label without the protocol and its parts
	runs   map[string]*Result
	seeds  []string // in order
}

// overSeeds shows means over the seeds, with 95 % intervals by Student's t, and
// how each protocol differs from the first one of its settings: on the same
// seeds, clients issue the same programs, so the differences are taken in pairs.
func (c *comparison) overSeeds() string {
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
		g.Add(append(without(c.qualifiedLabel(x.runs[x.seeds[0]]), heads, "seed"), itoa(int64(len(x.seeds))), doubted(!throughput.Known(), throughput.format(formatRate)),
			x.difference(firstOf(groups, x)), aborts.format(formatPercent), p99.format(FormatTime))...)
	}
	base := "the first protocol"
	if label := parts.Label(c.varies, c.results[0].Setting); label != "" {
		base = groups[0].label[0] + label
	}
	return c.titled("Means over seeds, with 95% confidence intervals", g, "difference: throughput minus that of "+base+", paired by seed")
}

// without returns the cells whose head is not name.
func without(cells, heads []string, name string) []string {
	var out []string
	for i, c := range cells {
		if heads[i] != name {
			out = append(out, c)
		}
	}
	return out
}

func (c *comparison) seedGroups() []seedGroup {
	var groups []seedGroup
	at := map[string]int{}
	heads := c.labelHeads()
	for _, r := range c.results {
		label := without(c.label(r), heads, "seed")
		key := strings.Join(label, "\x00")
		i, ok := at[key]
		if !ok {
			i = len(groups)
			at[key] = i
			groups = append(groups, seedGroup{label: label, others: c.conditions(r), runs: map[string]*Result{}})
		}
		seed := r.Setting("seed")
		if groups[i].runs[seed] == nil {
			groups[i].seeds = append(groups[i].seeds, seed)
		}
		groups[i].runs[seed] = r
	}
	return groups
}

// conditions is equal for the runs between which paired differences are taken.
func (c *comparison) conditions(r *Result) string {
	key := ""
	if c.skews {
		key = distributionLabel(r)
	}
	for _, n := range c.vary {
		if n != "seed" && !parts.Is(n) {
			key += "\x00" + r.Setting(n)
		}
	}
	return key
}

// firstOf returns the first group with the settings of x but for the protocol and its parts.
func firstOf(groups []seedGroup, x *seedGroup) *seedGroup {
	for i := range groups {
		if groups[i].others == x.others {
			return &groups[i]
		}
	}
	return x
}

func (x *seedGroup) interval(of func(*Result) float64) Interval {
	values := make([]float64, len(x.seeds))
	for i, s := range x.seeds {
		values[i] = of(x.runs[s])
	}
	return intervalOver(x.results(), values)
}

// results are the group's runs in the order of their seeds.
func (x *seedGroup) results() []*Result {
	var all []*Result
	for _, s := range x.seeds {
		all = append(all, x.runs[s])
	}
	return all
}

// difference returns the paired difference in throughput from base.
func (x *seedGroup) difference(base *seedGroup) string {
	if x == base {
		return ""
	}
	var d []float64
	for _, s := range x.seeds {
		if b, ok := base.runs[s]; ok {
			d = append(d, x.runs[s].Throughput-b.Throughput)
		}
	}
	if len(d) < 2 {
		return "–"
	}
	i := intervalOver(append(x.results(), base.results()...), d)
	sign := "+"
	if i.Mean < 0 {
		sign, i.Mean = "−", -i.Mean
	}
	return sign + i.format(formatRate)
}
