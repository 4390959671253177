package reports

import (
	"cmp"
	"math"
	"slices"

	"interleave/internal/analysis/metric"
)

// maxMissesListed is how many runs are named for one threshold.
const maxMissesListed = 20

// CheckThresholds tests comparisons that every run must meet, and describes the
// outcome in lines of at most width columns. A run misses a threshold if its value is undefined or
// if the run itself is missing. Availability metrics apply only to runs with a fault plan.
func CheckThresholds(thresholds metric.Conjunction, results []*Result, width int) (text string, met bool) {
	results, cut := Finished(withLosses(printable(results)))
	if len(results) == 0 {
		return "MISSED  " + thresholds.String() + ": no run finished\n", false
	}
	c := newComparison(results)
	c.width, met = max(width, Width), true
	for _, t := range thresholds {
		lines, ok := c.checkThreshold(t, len(cut)+results[0].missing)
		text, met = text+lines, met && ok
	}
	return text, met
}

// miss is a run that misses a threshold.
type miss struct {
	run    *Result
	value  string
	excess float64 // distance from the bound
}

func (c *comparison) checkThreshold(t metric.Comparison, absent int) (text string, met bool) {
	var misses []miss
	checked, unsteady := absent, 0
	for _, r := range c.results {
		if t.Metric.Faults && r.Availability == nil {
			continue
		}
		checked++
		switch v, defined := t.Metric.Of(r); {
		case !defined:
			misses = append(misses, miss{r, "undefined", math.Inf(1)})
		case !t.Holds(v):
			misses = append(misses, miss{r, missedValue(t, v), math.Abs(v - t.Bound)})
		case r.Unsteady != "":
			unsteady++
		}
	}
	runs := plural(uint64(checked), "run", "runs")
	if len(misses)+absent == 0 {
		if unsteady > 0 {
			runs += " (" + formatCount(uint64(unsteady)) + " not in steady state)"
		}
		return c.wrap("met     " + t.String() + " in " + runs), true
	}
	text = c.wrap("MISSED  " + t.String() + " in " + formatCount(uint64(len(misses)+absent)) + " of " + runs)
	slices.SortStableFunc(misses, func(x, y miss) int { return cmp.Compare(y.excess, x.excess) })
	line := func(s string) { text += "  " + wrap(s, c.width-2, "    ") + "\n" }
	for _, m := range misses[:min(len(misses), maxMissesListed)] {
		line(c.name(m.run) + ": " + m.value)
	}
	if more := len(misses) - maxMissesListed; more > 0 {
		line("and " + formatCount(uint64(more)) + " more, closer to the threshold")
	}
	if absent > 0 {
		line(plural(uint64(absent), "run", "runs") + " without a result")
	}
	return text, false
}

// missedValue adds the exact value if rounding makes it look like the bound.
func missedValue(t metric.Comparison, v float64) string {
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
