package ranktext

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
)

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
