package regress

import (
	"cmp"
	"math"
	"slices"

	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/steady"
	"interleave/reports/result"
)

// ThresholdCheck is the outcome of testing runs against one threshold.
type ThresholdCheck struct {
	Unsteady int         // the number of runs that meet it, but are not in steady state
	Misses   []Judgement // the farthest from the bound first
	Doubts   []Judgement // the runs for which it is inconclusive
	Met      []Judgement // the closest to the bound first
}

// Checked returns the number of runs to which the threshold applies.
func (c ThresholdCheck) Checked() int { return len(c.Misses) + len(c.Doubts) + len(c.Met) }

// Of returns the judgement of one run. A run to which the threshold does not apply has no value, and so does not meet it.
func (c ThresholdCheck) Of(r *result.Result) Judgement {
	for _, j := range slices.Concat(c.Misses, c.Doubts, c.Met) {
		if j.Run == r {
			return j
		}
	}
	return unmet(r)
}

// Judgement says whether a run meets a threshold, and on which evidence.
type Judgement struct {
	Run *result.Result
	gate.Judgement
	distance float64 // from the bound
}

// CheckThreshold tests runs against a threshold. gate.Settle decides, but a run misses it if it
// stands in for a peak that does not exist. Availability metrics apply only to runs with a fault plan, and the
// missed share only to those with deadlines.
func CheckThreshold(t metric.Comparison, runs []*result.Result) (c ThresholdCheck) {
	for _, r := range runs {
		if s := r.Settings(); !s.WasGiven("seed") && s.IsExplicit("seed") {
			continue // A comparison of outages has added it. The follow-up runs of the first seed stand for all.
		}
		if t.Metric.Faults && r.Availability == nil || t.Metric.Name == metric.Missed && !result.HasDeadlines(r) {
			continue
		}
		switch j := judge(t, r); j.Verdict {
		case gate.Missed:
			c.Misses = append(c.Misses, j)
		case gate.Inconclusive:
			c.Doubts = append(c.Doubts, j)
		case gate.Met:
			c.Met = append(c.Met, j)
			if steady.Of(j.Decisive).NotSteady() {
				c.Unsteady++
			}
		}
	}
	slices.SortStableFunc(c.Misses, func(x, y Judgement) int { return cmp.Compare(y.distance, x.distance) })
	slices.SortStableFunc(c.Met, func(x, y Judgement) int { return cmp.Compare(x.distance, y.distance) })
	return c
}

func judge(t metric.Comparison, r *result.Result) Judgement {
	if r.Peak != nil && r.Peak.Shape == result.PeakNone {
		return unmet(r)
	}
	j := Judgement{Run: r, Judgement: gate.Settle(t, r), distance: math.Inf(1)}
	if j.Defined && j.Valid() {
		j.distance = math.Abs(j.Value - t.Bound)
	}
	return j
}

// unmet returns the judgement of a run that has no value to test.
func unmet(r *result.Result) Judgement {
	return Judgement{Run: r, Verdict: gate.Missed, Decisive: r, distance: math.Inf(1)}
}
