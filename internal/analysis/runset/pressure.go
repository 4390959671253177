package runset

import (
	"interleave/reports/result"
	"interleave/txnproto/wire"
)

// Contended is the ConflictShare from which conflicts hold a run back.
const Contended = 0.2

// ConflictShare returns the share of latency that lock waits, backoff and aborted attempts take together.
func ConflictShare(r *result.Result) float64 {
	b := &r.Breakdown
	return b.Share(wire.PartLockWait) + b.Share(wire.PartBackoff) + b.Share(wire.PartLostAttempts)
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
