package reports

import (
	"cmp"
	"math"
	"slices"

	"interleave/internal/analysis/metric"
)

// thresholdCheck is the outcome of testing runs against one threshold.
type thresholdCheck struct {
	checked  int    // the number of runs to which the threshold applies
	unsteady int    // the number of runs that meet it, but are not in steady state
	misses   []miss // the farthest from the bound first
}

// miss is a run that misses a threshold.
type miss struct {
	run     *Result
	value   float64
	defined bool
	excess  float64 // the distance from the bound
}

// checkThreshold tests runs against a threshold. A run whose value is undefined misses it.
// Availability metrics apply only to runs with a fault plan.
func checkThreshold(t metric.Comparison, runs []*Result) (c thresholdCheck) {
	for _, r := range runs {
		if t.Metric.Faults && r.Availability == nil {
			continue
		}
		c.checked++
		switch v, defined := t.Metric.Of(r); {
		case !defined:
			c.misses = append(c.misses, miss{run: r, excess: math.Inf(1)})
		case !t.Holds(v):
			c.misses = append(c.misses, miss{r, v, true, math.Abs(v - t.Bound)})
		case r.Unsteady != "":
			c.unsteady++
		}
	}
	slices.SortStableFunc(c.misses, func(x, y miss) int { return cmp.Compare(y.excess, x.excess) })
	return c
}
