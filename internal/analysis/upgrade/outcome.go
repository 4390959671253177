package upgrade

import (
	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/outcome"
	"interleave/reports/result"
)

// copyFailed copies the fields that tell errors from intended rollbacks.
func copyFailed(stored, repeated *result.Result) {
	if stored.Failed == nil {
		stored.Failed, stored.Errors = repeated.Failed, repeated.Errors
		eachClass(stored, repeated, func(stored, repeated *result.Class) { stored.Errors = repeated.Errors })
	}
}

// deriveFlags covers release 0.10, whose flags also reflect faults, stalls and single classes.
func deriveFlags(stored, _ *result.Result) bool {
	unstable, overloaded := stored.Unstable, stored.Overloaded
	stored.StoreOutcome()
	return unstable != stored.Unstable || overloaded != stored.Overloaded
}

// HiddenInSearch is r.Hides for a search. The stored searches of releases before 0.10 chose their runs by a rule that knew
// no single classes, and no failures but those under a deadline, so their results keep it.
func HiddenInSearch(r *result.Result, m metric.Metric) outcome.Outcome {
	by := r.Hides(m)
	if !(change{release: "0.10"}).isAfter(r.Version) {
		return by
	}
	p, isPercentile := metric.ParsePercentile(m.Name)
	if k := r.MeasuredClass(m.Class); isPercentile && k != nil && r.Misses != nil && float64(k.GivenUp)*p > float64(k.Committed)*(100-p) {
		return outcome.MostlyLate // those searches called it overloaded
	}
	return by & (outcome.NoProgress | outcome.MostlyLate)
}
