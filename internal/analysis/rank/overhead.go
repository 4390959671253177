package rank

import (
	"interleave/internal/analysis/runset"
	"interleave/reports/result"
	"interleave/txnproto/wire"
)

// Overhead is a cost of conflicts.
type Overhead struct {
	Part  wire.Part // PartLockWait, PartBackoff or PartLostAttempts
	Share float64   // its share of the latency of committed requests
	// AllWaits says that the lock waits include those of aborted attempts.
	AllWaits bool
}

// MainOverhead returns the largest cost of conflicts. Its share is 0 if conflicts are negligible.
func (v *Variant) MainOverhead() Overhead {
	share := func(p wire.Part) float64 {
		return v.Mean(func(r *result.Result) float64 { return r.Breakdown.Share(p) })
	}
	wait, backoff, aborted := share(wire.PartLockWait), share(wire.PartBackoff), share(wire.PartLostAttempts)
	abortedWait := v.Mean(abortedWaitShare)
	switch {
	case wait+backoff+aborted < runset.Contended:
		return Overhead{}
	case wait >= max(backoff, aborted):
		return Overhead{Part: wire.PartLockWait, Share: wait}
	case wait+abortedWait > max(backoff, aborted-abortedWait):
		// Deadlock victims and timeouts spend most of an aborted attempt blocked.
		return Overhead{Part: wire.PartLockWait, Share: wait + abortedWait, AllWaits: true}
	case backoff >= aborted:
		return Overhead{Part: wire.PartBackoff, Share: backoff}
	default:
		return Overhead{Part: wire.PartLostAttempts, Share: aborted}
	}
}

// abortedWaitShare estimates the share of latency that aborted attempts spent blocked, from the
// window's total lock wait time. It is 0 where that total is not comparable with the latency of
// committed requests: pipelined waits overlap, and abandoned requests have no latency.
func abortedWaitShare(r *result.Result) float64 {
	b := &r.Breakdown
	if b[wire.PartLostAttempts] == 0 || r.GivenUp > 0 || r.Settings().Pipeline {
		return 0
	}
	blocked := float64(r.LockWaitNS-int64(b[wire.PartLockWait])) / float64(b[wire.PartLostAttempts])
	return min(max(blocked, 0), 1) * b.Share(wire.PartLostAttempts)
}
