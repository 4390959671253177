package reports

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/analysis/stats"
	"interleave/internal/base/parts"
)

// seedGroup is the runs that differ in nothing but their seed.
type seedGroup struct {
	label  []string
	others string // the label without the protocol and its parts
	runs   map[string]*Result
	seeds  []string // in order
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
		key = distributionOf(r).String()
	}
	for _, n := range c.vary {
		if n != "seed" && !parts.Is(n) {
			key += "\x00" + r.Setting(n)
		}
	}
	return key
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

// firstOf returns the first group with the settings of x but for the protocol and its parts.
func firstOf(groups []seedGroup, x *seedGroup) *seedGroup {
	for i := range groups {
		if groups[i].others == x.others {
			return &groups[i]
		}
	}
	return x
}

// results are the group's runs in the order of their seeds.
func (x *seedGroup) results() []*Result {
	var all []*Result
	for _, s := range x.seeds {
		all = append(all, x.runs[s])
	}
	return all
}

func (x *seedGroup) interval(of func(*Result) float64) Interval {
	values := make([]float64, len(x.seeds))
	for i, s := range x.seeds {
		values[i] = of(x.runs[s])
	}
	return intervalOver(x.results(), values)
}

// difference returns the difference in throughput from base, paired by seed. ok is false if the groups
// have fewer than two seeds in common.
func (x *seedGroup) difference(base *seedGroup) (i Interval, ok bool) {
	var d []float64
	for _, s := range x.seeds {
		if b, ok := base.runs[s]; ok {
			d = append(d, x.runs[s].Throughput-b.Throughput)
		}
	}
	return intervalOver(append(x.results(), base.results()...), d), len(d) > 1
}

// intervalOver is intervalOf for values of runs that differ in their seeds. Runs that are all
// too short are wrong in the same way, so that how little they differ says nothing.
func intervalOver(runs []*Result, values []float64) Interval {
	i := Interval(stats.Mean95(values))
	if notSteady(runs) {
		i.Half = stats.NoInterval
	}
	return i
}

// notSteady reports whether runs that differ only in their seeds do not represent a steady state: one
// has collapsed, or at least half are marked as unsteady. The test for a transient has false positives,
// so a few marked runs among many do not count.
func notSteady(runs []*Result) bool {
	n := 0
	for _, r := range runs {
		if r.Unsteady != "" {
			n++
		}
	}
	return n > 0 && 2*n >= len(runs) || firstCollapsed(runs) != nil
}

// firstCollapsed returns the first run that stopped making progress or had a growing backlog, or nil.
// One seed that collapses shows that the others can, so such runs are not ranked.
func firstCollapsed(runs []*Result) *Result {
	for _, r := range runs {
		if r.Verdict.NoProgress() || r.Unstable {
			return r
		}
	}
	return nil
}

// seedsOf lists the seeds in order, three or more that follow each other as a range: 1..5.
func seedsOf(runs []*Result, separator string) string {
	var seeds []uint64
	for _, r := range runs {
		if seed, err := strconv.ParseUint(r.Setting("seed"), 10, 64); err == nil {
			seeds = append(seeds, seed)
		}
	}
	slices.Sort(seeds)
	var ranges []string
	for i := 0; i < len(seeds); {
		end := i + 1
		for end < len(seeds) && seeds[end] == seeds[end-1]+1 {
			end++
		}
		if end-i < 3 {
			end = i + 1
		}
		part := strconv.FormatUint(seeds[i], 10)
		if end-i > 1 {
			part += ".." + strconv.FormatUint(seeds[end-1], 10)
		}
		ranges, i = append(ranges, part), end
	}
	return strings.Join(ranges, separator)
}
