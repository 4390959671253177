package followup

import (
	"slices"

	"interleave/reports"
	"interleave/sim/pool/seeds"
	"interleave/sim/spec"
)

// ForOutages adds seeds to all rows of a comparison on the default seed, if the rows have had unequal elections. It returns
// all runs with their results, in the order of seeds.Possible. If execute fails, it returns the error too, and the added
// results may be nil or missing.
//
// Runs on one seed draw the same election timeouts, so one seed usually compares like with like. But which timeout ends an
// outage depends on the replicas, on the leaders that earlier faults have left, and on which follower has the longest log.
func ForOutages(first []spec.Run, results []*reports.Result, execute func([]spec.Run) ([]*reports.Result, error)) ([]spec.Run, []*reports.Result, error) {
	if hadEqualElections(results) {
		return first, results, nil
	}
	all := seeds.Possible(first)
	added, err := execute(all[len(first):])
	return all, slices.Concat(results, added), err
}

// hadEqualElections reports whether all runs with failures had as many failovers, of about the same durations.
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
