package followup

import (
	"slices"

	"interleave/reports"
)

// hadEqualElections reports whether all runs with failures had as many failovers, of about the same durations.
//
// Runs on one seed draw the same election timeouts, so one seed usually compares like with like. But which timeout ends an
// outage depends on the replicas, on the leaders that earlier faults have left, and on which follower has the longest log.
func hadEqualElections(results []*reports.Result) bool {
	// This share of the election timeout covers the time since a follower last heard from its leader, which is up to a tenth.
	const tolerance = 0.15
	var first []int64
	for _, r := range results {
		if !r.HadFailures() {
			continue
		}
		durations := []int64{}
		for _, f := range r.Availability.Failovers {
			durations = append(durations, f.DurationNS)
		}
		slices.Sort(durations)
		if first == nil {
			first = durations
		}
		margin := int64(tolerance * float64(r.Availability.ElectionTimeoutNS))
		if !slices.EqualFunc(first, durations, func(a, b int64) bool { return max(a-b, b-a) <= margin }) {
			return false
		}
	}
	return true
}
