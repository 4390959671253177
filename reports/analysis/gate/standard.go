package gate

import (
	"slices"

	"interleave/reports/analysis/metric"
	"interleave/reports/result"
)

// MarkResponses stores in a finished and checked run which of its benchmark's limits are met.
func MarkResponses(r *result.Result) {
	if r.Standard == nil {
		return
	}
	marked := *r.Standard // Copies of the result may share the original.
	marked.Responses = slices.Clone(marked.Responses)
	for i, x := range marked.Responses {
		marked.Responses[i].OK = JudgeResponse(x, r) == Met
	}
	r.Standard = &marked
}

// JudgeResponse tests a run against a benchmark's limit on the p90 latency of a class. Unlike a user's bound, it is met by a
// class that the mix leaves out, and is inconclusive for one with too few commits.
func JudgeResponse(x result.Response, r *result.Result) Verdict {
	bound := metric.Comparison{Metric: metric.Percentile(90), Op: "<=", Bound: float64(x.LimitNS)}
	bound.Metric.Class = x.Class
	k := r.MeasuredClass(x.Class)
	switch _, defined := bound.Metric.Of(r); {
	case x.ExceededIn(r):
		return Missed
	case k != nil && k.Requests() == 0 && !neverRan(x.Class, r):
		return Met
	case !defined:
		return Inconclusive
	}
	verdict, _ := Judge(bound, r)
	return verdict
}
