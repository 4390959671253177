package result

import (
	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/outcome"
)

// WithFormerOutcome returns a copy that meets the same conditions as before release 0.10. It is part of the simulator's
// implementation.
func (r *Result) WithFormerOutcome() *Result {
	r = new(*r)
	r.formerOutcome = true
	return r
}

// ignoredSymptoms returns those that did not count before release 0.10, if r has its former outcome.
func (r *Result) ignoredSymptoms() outcome.Outcome {
	switch {
	case !r.formerOutcome:
		return 0
	case r.Faulted():
		return outcome.Collapse | outcome.Overloaded
	default:
		return outcome.LateClass
	}
}

// formerlyHidesLatency is Hides for those releases, in which only a deadline could hide a percentile.
func (r *Result) formerlyHidesLatency(m metric.Metric, k *Class) outcome.Outcome {
	if p, ok := metric.ParsePercentile(m.Name); ok && HasDeadlines(r) && float64(k.GivenUp)*p > float64(k.Committed)*(100-p) {
		return outcome.OverCapacity
	}
	return 0
}
