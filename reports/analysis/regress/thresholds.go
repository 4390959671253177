package regress

import (
	"cmp"
	"math"
	"slices"

	"interleave/reports/analysis/caveat"
	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/steady"
	"interleave/reports/result"
)

// ThresholdCheck is the outcome of testing runs against one threshold.
type ThresholdCheck struct {
	Checked  int    // the number of runs to which the threshold applies
	Unsteady int    // the number of runs that meet it, but are not in steady state
	Misses   []Miss // the farthest from the bound first
	Doubts   []Miss // the runs for which it is inconclusive
}

// Miss is a run that does not meet a threshold.
type Miss struct {
	Run         *result.Result
	Value       float64
	Defined     bool
	gate.Reason         // why the run does not meet the threshold, although its value does
	excess      float64 // the distance from the bound
}

// CheckThreshold tests runs against a threshold. A run whose value is undefined misses it, and so does one that
// stands in for a peak that does not exist. Availability metrics apply only to runs with a fault plan, and the
// missed share only to those with deadlines.
func CheckThreshold(t metric.Comparison, runs []*result.Result) (c ThresholdCheck) {
	oneSeed := !slices.ContainsFunc(runs, func(r *result.Result) bool { return r.Settings().Seed != runs[0].Settings().Seed })
	for _, r := range runs {
		if t.Metric.Faults && r.Availability == nil || t.Metric.Name == metric.Missed && !result.HasDeadlines(r) {
			continue
		}
		c.Checked++
		v, defined := t.Metric.Of(r)
		switch verdict, why := gate.Judge(t, r); {
		case !defined, r.Peak != nil && r.Peak.Shape == result.PeakNone:
			c.Misses = append(c.Misses, Miss{Run: r, excess: math.Inf(1)})
		case verdict == gate.Inconclusive:
			c.Doubts = append(c.Doubts, Miss{Run: r, Value: v, Defined: true, Reason: why})
		case !why.Stands():
			c.Misses = append(c.Misses, Miss{Run: r, Value: v, Defined: true, Reason: why, excess: math.Inf(1)})
		case verdict == gate.Missed:
			c.Misses = append(c.Misses, Miss{Run: r, Value: v, Defined: true, excess: math.Abs(v - t.Bound)})
		case oneSeed && !gate.SeedSuffices(t, r):
			c.Doubts = append(c.Doubts, Miss{Run: r, Value: v, Defined: true, Reason: gate.Reason{Finding: string(caveat.OneSeed)}})
		case steady.Of(r).NotSteady():
			c.Unsteady++
		}
	}
	slices.SortStableFunc(c.Misses, func(x, y Miss) int { return cmp.Compare(y.excess, x.excess) })
	return c
}
