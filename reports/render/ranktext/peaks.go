package ranktext

import (
	"slices"
	"strconv"

	"interleave/internal/base/message"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// LatencyBound says where a ranking by throughput reflects only latency, without a full stop, or returns "".
func LatencyBound(c *rank.Comparison, wording message.Renderer) string {
	where, found := latencyBoundScope(c)
	if !found {
		return ""
	}
	advice := prose.Unbroken(wording.Render(message.SettingValue("clients", result.PeakLoad)))
	if c.Results[0].AutoSeeds { // The search needs to know its seeds.
		advice += " with " + prose.Unbroken(wording.Render(message.SettingValue("seed", "1..5"))) + " in place of auto"
	}
	return "At this load the ranking" + where + " reflects latency; try " + advice
}

// latencyBoundScope reports whether a ranking by throughput is only one by latency, because the load is light. where is
// "" if that is so in every configuration. Otherwise it names those in which some protocol leads.
func latencyBoundScope(c *rank.Comparison) (where string, found bool) {
	if !c.By.Default() {
		return "", false
	}
	all := len(c.Configurations) > 0
	var titles []string
	for i := range c.Configurations {
		switch conf := &c.Configurations[i]; {
		case !conf.LatencyBound():
			all = false
		case conf.Standing().Outcome == rank.Decided:
			titles = append(titles, shortTitle(c, conf))
		}
	}
	switch {
	case all:
		return "", true
	case titles == nil || slices.ContainsFunc(c.Swept, func(name string) bool { return slices.Contains(rank.LoadSettings, name) }):
		return "", false
	case len(titles) == 1:
		return " for " + titles[0], true
	default:
		return " in " + strconv.Itoa(len(titles)) + " of " + strconv.Itoa(len(c.Configurations)) + " configurations", true
	}
}
