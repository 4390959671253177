package runset

import (
	"slices"

	"interleave/internal/base/note"
	"interleave/reports/result"
	"interleave/txnproto/wire"
)

// Contended is the ConflictShare from which conflicts hold a run back.
const Contended = 0.2

// ConflictShare returns the share of latency that lock waits, backoff and aborted attempts take together. Under a
// sequencer, the wait for a batch counts as a lock wait, so lock waits are included only if they form queues.
func ConflictShare(r *result.Result) float64 {
	const queue = 2
	restarts := r.Breakdown.Share(wire.PartBackoff) + r.Breakdown.Share(wire.PartLostAttempts)
	if r.QueueMean < queue && slices.ContainsFunc(r.Resources.Stations, func(s result.Station) bool { return s.Kind == result.StationStage }) {
		return restarts
	}
	return restarts + r.Breakdown.Share(wire.PartLockWait)
}

// HighestUtilization returns the utilization of the busiest station. It leaves out log disks, which group commit keeps
// busy at any load.
func HighestUtilization(r *result.Result) (highest float64) {
	for _, s := range r.Resources.Stations {
		if s.Device() != result.StationLogDisk {
			highest = max(highest, s.Utilisation)
		}
	}
	return highest
}

// Bottlenecked reports whether a run has a bottleneck that more clients do not relieve. They do relieve a wait for a
// batch, which they only make larger.
func Bottlenecked(r *result.Result) bool {
	relieved := []note.Kind{note.ClientsSaturated, note.EpochBound, note.FsyncBound}
	return slices.ContainsFunc(r.TypedNotes(), func(n result.Note) bool {
		return n.Category == note.Bottleneck && !slices.Contains(relieved, n.Kind)
	})
}
