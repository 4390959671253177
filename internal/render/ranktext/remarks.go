package ranktext

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/internal/render/prose"
	"interleave/reports/result"
)

// ClassStarvation names the best and the worst protocol for the class that starves most, if they
// differ significantly.
func ClassStarvation(c *rank.Comparison) []string {
	s := c.StarvationRange()
	if s == nil || !c.By.Default() {
		return nil
	}
	describe := func(o rank.VariantOutcome) string {
		if !o.Variant.Ranked() { // its share and its p99 latency understate the delays
			return besideTable.name(o.Variant).String() + ", which is not ranked (" + ExclusionText(o.Variant) + ")"
		}
		return besideTable.name(o.Variant).String() + " at " + units.Share(o.Starved.Mean) + " and a p99 of " + prose.Time(o.P99NS.Mean)
	}
	text := "Starvation in class " + prose.Quoted(s.Best.Name) + scope(c, s.Configuration) + ": best with " + describe(s.Best) + "; worst with " + describe(s.Worst) + "."
	if s.Tied > 1 {
		text += " The lowest " + strconv.Itoa(s.Tied) + " rates do not differ significantly; p99 latency breaks the tie."
	}
	return []string{text}
}

// Caveats states the limitations of a ranking by a metric other than throughput.
func Caveats(c *rank.Comparison, wording message.Renderer) []string {
	if c.By.Default() {
		return nil
	}
	m := c.By.Metric()
	var undefined, single, unequal, lossy bool
	for i := range c.Configurations {
		first := c.Configurations[i].Variants[0].Runs[0]
		for _, v := range c.Configurations[i].Variants {
			// runtext.UndefinedStarvation gives the reason for this dash.
			explained := m.Name == result.StarvedMetric.Name && runset.StarvedUndefined(m.Class, v.Runs...)
			undefined = undefined || v.Undefined && !explained
			single = single || len(v.Runs) == 1 && v.Ranked() && !v.Unsteady() && !v.Value.Known()
			lossy = lossy || slices.ContainsFunc(v.Runs, func(r *result.Result) bool { return 100*(r.GivenUp+r.TurnedAway) > r.Committed })
			unequal = unequal || slices.ContainsFunc(v.Runs, func(r *result.Result) bool {
				return r.WindowNS != first.WindowNS && r.Committed+r.RolledBack+r.GivenUp != first.Committed+first.RolledBack+first.GivenUp
			})
		}
	}
	var all []string
	if undefined && m.NeedsHistogram() {
		all = append(all, "A dash marks a value that is "+m.FormatUndefined()+".")
	} else if undefined {
		all = append(all, "A dash marks a value that is undefined in at least one run.")
	}
	if single {
		seeds := prose.Unbroken(wording.Render(message.SettingValue("seed", "1..5")))
		all = append(all, "Some runs have no confidence interval for "+prose.Quoted(m.String())+"; to test differences, use several seeds ("+seeds+").")
	}
	if lossy && m.Unit == metric.Time {
		all = append(all, wording.Sprintf("Some runs gave up or turned away over 1%% of their requests. Latencies leave these out, which favours such runs%v.",
			message.CommandLineOnly("; see --details")))
	}
	if unequal && m.Total {
		all = append(all, wording.Sprintf("Totals such as %s are not comparable between runs of different lengths; set %v or %v.",
			prose.Quoted(m.String()), message.Setting("requests"), message.Setting("duration")))
	}
	return all
}

// Unavailability states the range of the unavailable time in one sentence, or returns nil if no fault was injected.
func Unavailability(c *rank.Comparison) []string {
	var times []int64
	var resolution int64 // shorter outages are indistinguishable from normal gaps
	unended := 0
	for _, r := range c.Results {
		if !r.Faulted() {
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
	return []string{"With faults, the unavailable time is " + text + "."}
}
