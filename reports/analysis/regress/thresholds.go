package regress

import (
	"cmp"
	"math"
	"slices"

	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/steady"
	"interleave/reports/finding"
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
	return Judgement{Run: r, Verdict: gate.Missed}
}

// Judgement says whether a run meets a threshold, and with which value.
type Judgement struct {
	Run         *result.Result
	Verdict     gate.Verdict
	Value       float64
	Defined     bool
	gate.Reason         // why the run does not meet the threshold, although its value does
	distance    float64 // from the bound
}

// CheckThreshold tests runs against a threshold. gate.Judge decides, but a run misses it if it
// stands in for a peak that does not exist. Availability metrics apply only to runs with a fault plan, and the
// missed share only to those with deadlines.
func CheckThreshold(t metric.Comparison, runs []*result.Result) (c ThresholdCheck) {
	oneSeed := !slices.ContainsFunc(runs, func(r *result.Result) bool { return r.Settings().Seed != runs[0].Settings().Seed })
	for _, r := range runs {
		if t.Metric.Faults && r.Availability == nil || t.Metric.Name == metric.Missed && !result.HasDeadlines(r) {
			continue
		}
		switch j := judge(t, r, oneSeed); j.Verdict {
		case gate.Missed:
			c.Misses = append(c.Misses, j)
		case gate.Inconclusive:
			c.Doubts = append(c.Doubts, j)
		case gate.Met:
			c.Met = append(c.Met, j)
			if steady.Of(r).NotSteady() {
				c.Unsteady++
			}
		}
	}
	slices.SortStableFunc(c.Misses, func(x, y Judgement) int { return cmp.Compare(y.distance, x.distance) })
	slices.SortStableFunc(c.Met, func(x, y Judgement) int { return cmp.Compare(x.distance, y.distance) })
	return c
}

func judge(t metric.Comparison, r *result.Result, oneSeed bool) Judgement {
	v, defined := t.Metric.Of(r)
	if r.Peak != nil && r.Peak.Shape == result.PeakNone {
		return Judgement{Run: r, Verdict: gate.Missed, distance: math.Inf(1)}
	}
	j := Judgement{Run: r, Value: v, Defined: defined, distance: math.Abs(v - t.Bound)}
	j.Verdict, j.Reason = gate.Judge(t, r)
	switch {
	case !defined, !j.Valid():
		j.distance = math.Inf(1)
	case j.Verdict == gate.Met && oneSeed && !gate.SeedSuffices(t, r):
		j.Verdict, j.Reason = gate.Inconclusive, gate.Reason{Finding: finding.OneSeed}
	}
	return j
}
