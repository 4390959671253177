package ranktext

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// WithoutDeadline says what goodput means in the runs that have no deadline, or returns nil if there are none.
func WithoutDeadline(c *rank.Comparison) []string {
	if c.By.Metric().Name != metric.Goodput || !slices.ContainsFunc(c.Results, func(r *result.Result) bool { return !result.HasDeadlines(r) }) {
		return nil
	}
	return []string{"Without a deadline, goodput counts every commit, however late."}
}

// SeedAdvice says how to test a metric for which a single run has no confidence interval, or returns nil.
func SeedAdvice(c *rank.Comparison, wording message.Renderer) []string {
	single := func(v rank.Variant) bool {
		return len(v.Runs) == 1 && v.Ranked() && !v.Unsteady() && !v.Value.Known() && !v.Runs[0].Faulted()
	}
	if c.By.Default() || !slices.ContainsFunc(c.Configurations, func(conf rank.Configuration) bool { return slices.ContainsFunc(conf.Variants, single) }) {
		return nil
	}
	seeds := prose.Unbroken(wording.Render(message.SettingValue("seed", "1..5")))
	return []string{"Some runs have no confidence interval for " + prose.Quoted(c.By.Metric().String()) + "; to test differences, use several seeds (" + seeds + ")."}
}

// Unavailability states the range of the unavailable time in one sentence, or returns nil without faults other than surges.
func Unavailability(c *rank.Comparison) []string {
	var times []int64
	var resolution int64 // shorter outages are indistinguishable from normal gaps
	unended := 0
	for _, r := range c.Results {
		if !r.HadFailures() {
			continue
		}
		a := r.Availability
		times, resolution = append(times, a.UnavailableNS), max(resolution, a.MinOutageNS)
		if n := len(a.Outages); n > 0 && r.WindowNS > 0 && a.Outages[n-1].ToNS >= r.WarmupNS+r.WindowNS {
			unended++
		}
	}
	if times == nil {
		return nil
	}
	text := strings.Join(slices.Compact([]string{units.Time(slices.Min(times)), units.Time(slices.Max(times))}), " to ")
	switch {
	case slices.Max(times) == 0 && resolution > 0:
		text = "less than " + units.Time(resolution)
	case unended == len(times):
		text += ", and the outage lasts until the end"
	case unended > 0:
		text += ", and the outage lasts until the end in " + strconv.Itoa(unended) + " of " + strconv.Itoa(len(times)) + " runs"
	}
	text = "With faults, the unavailable time is " + text + "."
	if m := c.By.Metric(); m.PerClass && m.Unit != metric.Rate && c.Results[0].Settings().Rate == 0 {
		text += " A closed loop sends no requests meanwhile, so its " + m.Title() + " hides the outage (coordinated omission)."
	}
	return []string{text}
}

// Missing states how many runs of the comparison are missing, or returns "".
func Missing(c *rank.Comparison) string {
	n := c.Results[0].MissingRuns()
	if n == 0 {
		return ""
	}
	return strconv.Itoa(n) + " of " + strconv.Itoa(n+len(c.Results)) + " runs missing"
}
