package runset

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/analysis/stats"
	"interleave/internal/base/parts"
	"interleave/reports/result"
)

// SeedGroup is the runs that differ in nothing but their seed.
type SeedGroup struct {
	Label  []string
	others string // the label without the protocol and its parts
	runs   map[string]*result.Result
	Seeds  []string // in order
}

func (c *Set) SeedGroups() []SeedGroup {
	var groups []SeedGroup
	at := map[string]int{}
	heads := c.LabelHeads()
	for _, r := range c.Results {
		label := Without(c.Label(r), heads, "seed")
		key := strings.Join(label, "\x00")
		i, ok := at[key]
		if !ok {
			i = len(groups)
			at[key] = i
			groups = append(groups, SeedGroup{Label: label, others: c.conditions(r), runs: map[string]*result.Result{}})
		}
		seed := r.Setting("seed")
		if groups[i].runs[seed] == nil {
			groups[i].Seeds = append(groups[i].Seeds, seed)
		}
		groups[i].runs[seed] = r
	}
	return groups
}

// conditions is equal for the runs between which paired differences are taken.
func (c *Set) conditions(r *result.Result) string {
	key := ""
	if c.VariesKeys {
		key = DistributionOf(r).String()
	}
	for _, n := range c.Varying {
		if n != "seed" && !parts.Is(n) {
			key += "\x00" + r.Setting(n)
		}
	}
	return key
}

// Without returns the cells whose head is not name.
func Without(cells, heads []string, name string) []string {
	var out []string
	for i, c := range cells {
		if heads[i] != name {
			out = append(out, c)
		}
	}
	return out
}

// BaseGroup returns the first group with the settings of x but for the protocol and its parts.
func BaseGroup(groups []SeedGroup, x *SeedGroup) *SeedGroup {
	for i := range groups {
		if groups[i].others == x.others {
			return &groups[i]
		}
	}
	return x
}

// Results are the group's runs in the order of their seeds.
func (x *SeedGroup) Results() []*result.Result {
	var all []*result.Result
	for _, s := range x.Seeds {
		all = append(all, x.runs[s])
	}
	return all
}

func (x *SeedGroup) Interval(of func(*result.Result) float64) result.Interval {
	values := make([]float64, len(x.Seeds))
	for i, s := range x.Seeds {
		values[i] = of(x.runs[s])
	}
	return IntervalOver(x.Results(), values)
}

// Difference returns the difference in throughput from base, paired by seed. ok is false if the groups
// have fewer than two seeds in common.
func (x *SeedGroup) Difference(base *SeedGroup) (i result.Interval, ok bool) {
	var d []float64
	for _, s := range x.Seeds {
		if b, ok := base.runs[s]; ok {
			d = append(d, x.runs[s].Throughput-b.Throughput)
		}
	}
	return IntervalOver(append(x.Results(), base.Results()...), d), len(d) > 1
}

// IntervalOver is intervalOf for values of runs that differ in their seeds. Runs that are all
// too short are wrong in the same way, so that how little they differ says nothing.
func IntervalOver(runs []*result.Result, values []float64) result.Interval {
	i := result.Interval(stats.Mean95(values))
	if NotSteady(runs) {
		i.Half = stats.NoInterval
	}
	return i
}

// NotSteady reports whether runs that differ only in their seeds do not represent a steady state: one
// has collapsed, or at least half are marked as unsteady. The test for a transient has false positives,
// so a few marked runs among many do not count.
func NotSteady(runs []*result.Result) bool {
	n := 0
	for _, r := range runs {
		if r.Unsteady != "" {
			n++
		}
	}
	return n > 0 && 2*n >= len(runs) || FirstCollapsed(runs) != nil
}

// FirstCollapsed returns the first run that stopped making progress or had a growing backlog, or nil.
// One seed that collapses shows that the others can, so such runs are not ranked.
func FirstCollapsed(runs []*result.Result) *result.Result {
	for _, r := range runs {
		if r.Verdict.NoProgress() || r.Unstable {
			return r
		}
	}
	return nil
}

// Seeds lists the seeds in order, three or more that follow each other as a range: 1..5.
func Seeds(runs []*result.Result, separator string) string {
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
