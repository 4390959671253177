package runset

import (
	"slices"
	"time"

	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/txnproto/engine/wire"
)

// ConflictShare returns the share of latency that lock waits, backoff and aborted attempts take together. Under a
// sequencer, the wait for a batch counts as a lock wait, so lock waits are included only if they form queues.
func ConflictShare(r *result.Result) float64 {
	const queue = 2
	restarts := r.Breakdown.Share(wire.PartBackoff) + r.Breakdown.Share(wire.PartLostAttempts)
	if r.QueueMean < queue && HasSequencer(r) {
		return restarts
	}
	return restarts + r.Breakdown.Share(wire.PartLockWait)
}

// HasSequencer reports whether the protocol of a run has single-threaded stages, as one that sequences its transactions does.
func HasSequencer(r *result.Result) bool {
	return slices.ContainsFunc(r.Resources.Stations, func(s result.Station) bool { return s.Kind == result.StationStage })
}

// HighestUtilization returns the utilization of the busiest station. It leaves out log disks, which group commit keeps
// busy at any load.
func HighestUtilization(r *result.Result) (highest float64) {
	for _, s := range r.Resources.Stations {
		if s.Kind != result.StationLogDisk {
			highest = max(highest, s.Utilisation)
		}
	}
	return highest
}

// Bottlenecked reports whether a run has a bottleneck that more clients do not relieve. They do relieve a wait for a
// batch, which they only make larger.
func Bottlenecked(r *result.Result) bool {
	relieved := []note.Kind{finding.ClientLimit, finding.EpochBound, finding.FsyncBound}
	return slices.ContainsFunc(r.NoteDetails, func(n result.Note) bool {
		return n.Category == note.Bottleneck && !slices.Contains(relieved, n.Kind)
	})
}

// SaturatedUtilization is the utilization from which a resource limits throughput.
const SaturatedUtilization = 0.9

// Saturated reports whether a station is busy enough to limit throughput.
func Saturated(s *result.Station) bool { return s.Utilisation >= SaturatedUtilization }

// MostlyBacksOff reports whether backoff is over half of the latency of a class.
func MostlyBacksOff(k *result.Class) bool { return k.Breakdown.Share(wire.PartBackoff) > 0.5 }

// DeadlockLimit returns an admission limit that would reduce the deadlocks of a class, or 0 if the run has a limit or too
// little concurrency for one.
func DeadlockLimit(r *result.Result, k *result.Class) int {
	running := r.AttemptsPerS * time.Duration(k.AttemptMean).Seconds() // by Little's law
	if r.Settings().MPL > 0 || running < 4 {
		return 0
	}
	return min(max(2, int(running/4)), 8)
}

// NoticeableWait is the share of latency from which the wait for a client counts. It is small because few requests bear
// all of that wait, so that it raises the tail of the latency long before the mean.
const NoticeableWait = 0.02
