package gate

import (
	"interleave/reports/analysis/metric"
	"interleave/reports/result"
)

// JudgeResponse tests a run against a benchmark's limit on the p90 latency of a class. Unlike a user's bound, it is met by a
// class that the mix leaves out, and is inconclusive for one with too few commits.
func JudgeResponse(x result.Response, r *result.Result) Verdict {
	bound := metric.Comparison{Metric: metric.Percentile(90), Op: "<=", Bound: float64(x.LimitNS)}
	bound.Metric.Class = x.Class
	k := r.MeasuredClass(x.Class)
	switch _, defined := bound.Metric.Of(r); {
	case !x.OK:
		return Missed
	case k != nil && k.Requests() == 0 && !neverRan(x.Class, r):
		return Met
	case !defined:
		return Inconclusive
	}
	verdict, _ := Judge(bound, r)
	return verdict
}
