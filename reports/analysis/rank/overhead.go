package rank

import (
	"slices"

	"interleave/reports/analysis/stats"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/txnproto/engine/wire"
)

// Overhead is a cost of conflicts.
type Overhead struct {
	Part  wire.Part // PartLockWait, PartBackoff, PartLostAttempts, or PartAdmission if a policy defers requests
	Share float64   // its share of the latency of committed requests
}

// MainOverhead returns the largest cost of conflicts. Its share is 0 if conflicts are negligible.
//
// Deadlock victims and attempts that time out are blocked for most of their time. That time counts as lock wait here,
// whereas result.Breakdown has it under aborted attempts.
func (v *Variant) MainOverhead() Overhead {
	share := func(p wire.Part) float64 {
		return v.Mean(func(r *result.Result) float64 { return r.Breakdown.Share(p) })
	}
	wait, backoff, aborted := share(wire.PartLockWait), share(wire.PartBackoff), share(wire.PartLostAttempts)
	abortedWait := v.Mean(abortedWaitShare)
	wait, aborted = wait+abortedWait, aborted-abortedWait
	switch deferred := v.Mean(deferredShare); {
	case deferred >= max(result.Contended, wait, backoff, aborted):
		return Overhead{Part: wire.PartAdmission, Share: deferred}
	case wait+backoff+aborted < result.Contended:
		return Overhead{}
	case wait >= max(backoff, aborted):
		return Overhead{Part: wire.PartLockWait, Share: wait}
	case backoff >= aborted:
		return Overhead{Part: wire.PartBackoff, Share: backoff}
	default:
		return Overhead{Part: wire.PartLostAttempts, Share: aborted}
	}
}

// deferredShare returns the share of latency before admission, if a policy is the cause. A scheduler moves the cost of
// conflicts there.
func deferredShare(r *result.Result) float64 {
	if !slices.ContainsFunc(r.NoteDetails, func(n result.Note) bool { return n.Kind == finding.AdmissionDeferred }) {
		return 0
	}
	return r.Breakdown.Share(wire.PartAdmission)
}

// abortedWaitShare estimates the share of latency that aborted attempts spent blocked, from the
// window's total lock wait time. It is 0 with pipelining, where waits overlap.
func abortedWaitShare(r *result.Result) float64 {
	b := &r.Breakdown
	if b[wire.PartLostAttempts] == 0 || r.Settings().Pipeline {
		return 0
	}
	blocked := float64(r.LockWaitNS-int64(b[wire.PartLockWait])) / float64(b[wire.PartLostAttempts])
	if r.GivenUp > 0 {
		// The breakdown covers only the aborted attempts of requests that went on to commit.
		blocked = float64(blocked * min(1, (r.Attempts.Mean-1)*stats.Ratio(r.Committed, r.AbortedAttempts)))
	}
	return min(max(blocked, 0), 1) * b.Share(wire.PartLostAttempts)
}
