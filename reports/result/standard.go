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
	OK      bool   `json:"ok"`       // whether the requests of the window meet the limit; one that is rejected, given up, or unfinished and older than the limit misses it; true without requests
}

// SetStandard computes the metrics that the workload's benchmark defines.
func (r *Result) SetStandard(s txnproto.Standard) {
	out := &Standard{Counts: s.Counts}
	if r.WindowNS > 0 {
		// tpmC includes the 1% of New-Order transactions that roll back by design.
		k := &r.Classes[s.Counted]
		out.PerMinute = float64(k.Committed+k.RolledBack) / (float64(r.WindowNS) / float64(time.Minute))
	}
	for i, limit := range s.Limits {
		k := &r.Classes[i]
		missed := k.GivenUp + uint64(r.rejectedOf(k))
		for _, b := range r.unfinishedAges(k) {
			if b.Max() > int64(limit) {
				missed += b.Count
			}
		}
		// If over a tenth of the requests have no response in time, the 90th percentile is among them.
		met := k.Latency.P90NS <= int64(limit) && 9*missed <= k.Committed+k.RolledBack
		out.Responses = append(out.Responses, Response{k.Name, k.Latency.P90NS, int64(limit), met})
	}
	r.Standard = out
}
