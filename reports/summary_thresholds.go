package reports

import (
	"interleave/internal/analysis/metric"
	"interleave/internal/base/layout"
	"interleave/internal/base/units"
)

// maxMissesListed is how many runs are named for one threshold.
const maxMissesListed = 20

// checkThresholds tests comparisons that every run must meet, and describes the
// outcome in lines of at most width columns. A run misses a threshold if its value is undefined or
// if the run itself is missing. Availability metrics apply only to runs with a fault plan.
func checkThresholds(thresholds metric.Conjunction, results []*Result, width int) (text string, met bool) {
	results, cut := splitFinished(withLosses(printable(results)))
	if len(results) == 0 {
		return "MISSED  " + thresholds.String() + ": no run finished\n", false
	}
	c, met := &runWriter{newComparison(results), printer{width: max(width, layout.ScreenWidth)}}, true
	for _, t := range thresholds {
		lines, ok := thresholdLines(c, t, len(cut)+results[0].missingRuns())
		text, met = text+lines, met && ok
	}
	return text, met
}

// thresholdLines describes the outcome of one threshold. absent runs have no result, and miss it.
func thresholdLines(c *runWriter, t metric.Comparison, absent int) (text string, met bool) {
	check := checkThreshold(t, c.results)
	misses, runs := check.misses, units.Quantity(uint64(check.checked+absent), "run", "runs")
	if len(misses)+absent == 0 {
		if check.unsteady > 0 {
			runs += " (" + units.Count(uint64(check.unsteady)) + " not in steady state)"
		}
		return c.wrap("met     " + t.String() + " in " + runs), true
	}
	text = c.wrap("MISSED  " + t.String() + " in " + units.Count(uint64(len(misses)+absent)) + " of " + runs)
	line := func(s string) { text += "  " + wrap(s, c.width-2, "    ") + "\n" }
	for _, m := range misses[:min(len(misses), maxMissesListed)] {
		line(c.name(m.run) + ": " + missedValue(t, m))
	}
	if more := len(misses) - maxMissesListed; more > 0 {
		line("and " + units.Count(uint64(more)) + " more, closer to the threshold")
	}
	if absent > 0 {
		line(units.Quantity(uint64(absent), "run", "runs") + " without a result")
	}
	return text, false
}

// missedValue adds the exact value if rounding makes it look like the bound.
func missedValue(t metric.Comparison, m miss) string {
	if !m.defined {
		return "undefined"
	}
	v := m.value
	text := t.Metric.Format(v)
	if v == t.Bound || text != t.Metric.Format(t.Bound) {
		return text
	}
	exact := plainNumber(v)
	if t.Metric.Unit == metric.Time {
		exact += " ns"
	}
	return text + " (" + exact + ")"
}
