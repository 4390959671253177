package fake

import "interleave/reports/result"

// Unsteady gives r a trend, and withdraws its confidence intervals.
func Unsteady(r *result.Result) {
	r.Evidence().Drifts = true
	r.Confidence.Withdraw()
}
