package result

import (
	"time"

	"interleave/txnproto"
)

// Standard has the metrics that the specification of a benchmark, such as TPC-C, requires.
type Standard struct {
	Counts    string     `json:"counts"`         // the transactions that the benchmark counts, such as "new orders"
	PerMinute float64    `json:"per_minute"`     // those that committed or rolled themselves back, per virtual minute
	Responses []Response `json:"response_times"` // one entry for each transaction class
}

// Response is the 90th percentile of the response time of one class, with the benchmark's limit for it.
type Response struct {
	Class   string `json:"class"`    // the transaction class
	P90NS   int64  `json:"p90_ns"`   // its p90 latency
	LimitNS int64  `json:"limit_ns"` // the benchmark's limit for that latency
	OK      bool   `json:"ok"`       // whether the run shows that the limit is met, as `--require` would; also true for a class that the mix leaves out
}

// ExceededIn reports whether over a tenth of the requests of the class have no response within the limit. That includes those
// that are rejected, given up, or unfinished and older than the limit.
func (x Response) ExceededIn(r *Result) bool {
	k := r.Class(x.Class)
	if k == nil || x.P90NS > x.LimitNS {
		return x.P90NS > x.LimitNS
	}
	missed := k.GivenUp + uint64(r.rejectedOf(k))
	for _, b := range r.unfinishedAges(k) {
		if b.Max() > x.LimitNS {
			missed += b.Count
		}
	}
	return 9*missed > k.Committed+k.RolledBack
}

// SetStandard computes the metrics that the workload's benchmark defines. Response.OK depends on the outcome of the whole run, and
// is left to gate.MarkResponses.
func (r *Result) SetStandard(s txnproto.Standard) {
	out := &Standard{Counts: s.Counts}
	if r.WindowNS > 0 {
		// tpmC includes the 1% of New-Order transactions that roll back by design.
		k := &r.Classes[s.Counted]
		out.PerMinute = float64(k.Committed+k.RolledBack) / (float64(r.WindowNS) / float64(time.Minute))
	}
	for i, limit := range s.Limits {
		k := &r.Classes[i]
		out.Responses = append(out.Responses, Response{Class: k.Name, P90NS: k.Latency.P90NS, LimitNS: int64(limit)})
	}
	r.Standard = out
}
