package rank

import (
	"slices"

	"interleave/reports/analysis/runset"
	"interleave/reports/result"
)

// nearLimit is the utilization from which queueing for a resource starts to decide throughput.
const nearLimit = 0.7

// LatencyBound reports whether the configuration ranks several variants in a closed loop that is so lightly loaded that
// their throughput is only the number of clients divided by their latency.
func (conf *Configuration) LatencyBound() bool {
	return len(conf.Variants) > 1 && !slices.ContainsFunc(conf.Variants, func(v Variant) bool { return !v.latencyBound() })
}

func (v *Variant) latencyBound() bool {
	r := v.Runs[0]
	closedLoop := r.Settings().Rate == 0 && r.Settings().PerClient == 0 && r.Unfinished > 0 // a finite workload finishes
	if !closedLoop || r.Committed == 0 || r.Peak != nil || r.Measured != nil || v.faulted() || v.Exclusion() == Collapsed {
		return false
	}
	if r.Settings().DedicatedClients || r.Phases != nil {
		return false // The remedy is a search for the peak, which these do not allow.
	}
	return !runset.Bottlenecked(r) && v.Mean(runset.HighestUtilization) < nearLimit && v.Mean(runset.ConflictShare) < result.Contended
}
