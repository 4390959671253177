package runset

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/parts"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/settings"
	"interleave/reports/analysis/stats"
	"interleave/reports/analysis/steady"
	"interleave/reports/result"
)

// SeedGroup is a group of runs that differ only in their seeds.
type SeedGroup struct {
	Label      []string
	conditions string // see Set.conditions
	runs       []*result.Result
	Seeds      []string // of each run; a repeated measurement has the same seed again
}

// SeedGroups groups the runs that differ only in their seeds, in order of appearance.
func (s *Set) SeedGroups() []SeedGroup {
	var groups []SeedGroup
	at := map[string]int{}
	type member struct {
		group  int
		sample settings.Sample
	}
	places := map[member]int{}
	heads, conditions := s.LabelHeads(), s.conditions()
	for _, r := range s.Results {
		label := Without(s.Label(r), heads, "seed")
		key := strconv.Itoa(RowPosition(r)) + strings.Join(label, "\x00")
		i, ok := at[key]
		if !ok {
			i = len(groups)
			at[key] = i
			groups = append(groups, SeedGroup{Label: label, conditions: Key(r, conditions, "")})
		}
		g, m := &groups[i], member{i, r.Settings().Sample()}
		if place, duplicate := places[m]; duplicate {
			g.runs[place] = r
			continue
		}
		places[m] = len(g.runs)
		g.runs = append(g.runs, r)
		g.Seeds = append(g.Seeds, fmt.Sprint(m.sample.Seed))
	}
	return groups
}

// conditions returns the settings in which two runs must agree for a paired difference to be taken between them. They
// may differ in their protocol, their parts, their seed and whatever their named rows set.
func (s *Set) conditions() []string {
	all := s.Varying
	if s.VariesKeys {
		all = append([]string{"distribution", "theta"}, all...)
	}
	return slices.DeleteFunc(slices.Clone(all), func(n string) bool {
		// The stored tables of earlier releases have no differences between the values of these, even in named rows.
		stored := n == "param" || n == "retry" || n == "full-replication"
		return n == "seed" || parts.Is(n) || !stored && !s.VariesWithinRows(func(r *result.Result) string { return r.Setting(n) })
	})
}

// Without returns a copy of a table row with the named column removed. heads holds the column headings.
func Without(cells, heads []string, name string) []string {
	var out []string
	for i, c := range cells {
		if heads[i] != name {
			out = append(out, c)
		}
	}
	return out
}

// BaseGroup returns the first group that differs from g at most in its protocol and parts.
func BaseGroup(groups []SeedGroup, g *SeedGroup) *SeedGroup {
	for i := range groups {
		if groups[i].conditions == g.conditions {
			return &groups[i]
		}
	}
	return g
}

// Results returns the group's runs, in the order of Seeds.
func (g *SeedGroup) Results() []*result.Result { return slices.Clone(g.runs) }

// IntervalOver returns the mean of values from runs that differ in their seeds, with its 95% confidence
// interval. There is no interval if the runs are not in steady state: they then share a bias, which the
// variation between them does not show.
func IntervalOver(runs []*result.Result, values []float64) result.Interval {
	i := result.Interval(stats.Mean95(values))
	if steady.Of(runs...).NotSteady() {
		i.Half = stats.NoInterval
	}
	return i
}

// MetricOver is like IntervalOver, for the values of a metric in a class. A share of the requests gets at least the
// Wilson score interval of all the runs' requests: if its events are rare, the seeds often agree by chance.
// It is then widened by WindowBias.
func MetricOver(m *metric.Metric, class string, runs []*result.Result, values []float64) result.Interval {
	const normal95 = 1.96
	i := IntervalOver(runs, values)
	if !m.OfRequests || !i.Known() {
		return i
	}
	if requests, _ := countRequests(m, class, runs); requests > 0 {
		i.Half = max(i.Half, stats.WilsonHalf(i.Mean, float64(requests), normal95)) + WindowBias(m, class, runs)
	}
	return i
}

// WindowBias returns the allowance for short windows in the interval of a mean over the runs of one side, or of the
// difference between two sides. A window counts the starved requests at both of its ends. All seeds share that bias, so the
// variation between them does not show it. It has the same sign on both sides, so the larger one bounds their difference.
func WindowBias(m *metric.Metric, class string, sides ...[]*result.Result) (bias float64) {
	if !m.OfRequests {
		return 0
	}
	for _, runs := range sides {
		requests, starvedAtEnd := countRequests(m, class, runs)
		bias = max(bias, stats.Ratio(starvedAtEnd, requests))
	}
	return bias
}

// RequestsOf returns the number of requests in the runs on which the value of m rests.
func RequestsOf(m metric.Metric, runs []*result.Result) uint64 {
	requests, _ := countRequests(&m, m.Class, runs)
	return requests
}

// countRequests returns the number of requests of which m is a share, and the number of unfinished ones that it may count.
func countRequests(m *metric.Metric, class string, runs []*result.Result) (requests, atEnd uint64) {
	worst := ""
	if inGroup := *m; m.TakesWorstClass() && len(runs) > 0 {
		inGroup.Class = class
		worst = cmp.Or(WorstClassIn(inGroup, runs), rarestClass(runs[0], class))
	}
	if class == metric.All {
		class = cmp.Or(worst, class)
	}
	for _, r := range runs {
		k := cmp.Or(r.MeasuredClass(class), &result.Class{})
		n := k.Requests()
		_, unfinished := k.LateRequests()
		if m.CountsStarved() && k.Starvation != nil {
			unfinished = k.Starvation.Unfinished
		}
		if at := slices.IndexFunc(k.ByClass, func(c result.ClassCounts) bool { return c.Name == worst }); at >= 0 {
			n = k.ByClass[at].Requests
			unfinished = min(unfinished, k.ByClass[at].Late) // A group does not divide its unfinished requests by class.
		}
		requests += n
		atEnd += unfinished
	}
	return requests, atEnd
}

// rarestClass returns the transaction class with the fewest requests in a group, among several that have any, or "".
func rarestClass(r *result.Result, group string) string {
	var rarest result.ClassCounts
	for _, c := range r.ClassesIn(r.MeasuredClass(group)) {
		if c.Requests > 0 && (rarest.Requests == 0 || c.Requests < rarest.Requests) {
			rarest = c
		}
	}
	return rarest.Name
}

// Groups names the groups of requests that a total can hide: the transaction classes, the client zones and the phases, if there are
// several of them.
func Groups(r *result.Result) (names []string) {
	for _, groups := range [][]result.Class{r.Classes, r.ZoneClasses(), r.PhaseClasses()} {
		for i := 0; i < len(groups) && len(groups) > 1; i++ {
			names = append(names, groups[i].Name)
		}
	}
	return names
}

// Seeds lists the seeds of the runs in ascending order. Three or more consecutive ones form a range:
// 1..5.
func Seeds(runs []*result.Result, separator string) string {
	var seeds []uint64
	for _, r := range runs {
		seeds = append(seeds, uint64(r.Settings().Seed))
	}
	slices.Sort(seeds)
	seeds = slices.Compact(seeds) // A measurement may have been repeated.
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
