package runset

import (
	"slices"

	"interleave/reports/result"
)

// Unrecovered returns the runs that ended in the worst state among them. It returns nil unless one is known not
// to have recovered from its faults.
func Unrecovered(runs []*result.Result) (worst []*result.Result) {
	for _, state := range []result.Recovery{result.Collapsed, result.Overloaded, result.Draining, result.StillDegraded} {
		for _, r := range runs {
			if r.RecoveryVerdict() == state {
				worst = append(worst, r)
			}
		}
		if worst != nil {
			break
		}
	}
	return worst
}

// MeanBacklog returns the verdict of the first run, with the mean sizes, rates and shares of all.
// It returns nil unless all have a backlog.
func MeanBacklog(runs []*result.Result) *result.Backlog {
	if slices.ContainsFunc(runs, func(r *result.Result) bool { return r.Availability.FinalBacklog() == nil }) {
		return nil
	}
	first, n := runs[0].Availability.FinalBacklog(), float64(len(runs))
	mean := &result.Backlog{Verdict: first.Verdict, FromNS: first.FromNS, Spontaneous: true, Cause: first.Cause}
	for _, r := range runs {
		b := r.Availability.FinalBacklog()
		mean.Before += b.Before / n
		mean.Final += b.Final
		mean.ArrivalRate += b.ArrivalRate / n
		mean.Throughput += b.Throughput / n
		mean.Blocking += b.Blocking / n
		mean.Restarts += b.Restarts / n
		mean.Spontaneous = mean.Spontaneous && b.Spontaneous
	}
	mean.Final /= uint64(len(runs))
	return mean
}

// JudgedByBacklog reports whether a run's degraded time and time to recover refer to its backlog instead of its throughput.
func JudgedByBacklog(r *result.Result) bool { return r.Faulted() && r.Availability.Backlog != nil }

// HasLastingLoss reports whether a run's throughput stayed lower for a known cause, even if it counts as recovered.
func HasLastingLoss(r *result.Result) bool { return r.Faulted() && r.Availability.LastingLoss != nil }
