package upgrade

import (
	"reflect"
	"time"

	"interleave/reports/result"
)

// deriveVerdict sets the verdict on recovery and its reason.
func deriveVerdict(r *result.Result) {
	if !r.Faulted() || r.Availability.Verdict != "" {
		return
	}
	a := *r.Availability
	a.Verdict = r.RecoveryVerdict()
	switch b, loss := a.Backlog, a.LastingLoss; {
	case b != nil && b.Cause != "", loss != nil && a.Verdict != result.Collapsed && a.Verdict != result.Overloaded:
		a.Reason = result.DisplacedLeaders
	case a.Verdict == result.Overloaded && b != nil && b.FromNS == 0:
		a.Reason = result.ExcessLoad
	case a.Verdict == result.Overloaded, a.Verdict == result.StillDegraded && a.FaultLasts(time.Duration(r.WarmupNS+r.WindowNS)):
		a.Reason = result.LastingFault
	case b != nil && b.Spontaneous:
		a.Reason = result.Chance
	}
	r.Availability = &a
}

// copyVerdict copies the verdict and the reason, which only summarize fields that are compared.
func copyVerdict(stored, repeated *result.Result) {
	old, now := stored.Availability, repeated.Availability
	if old != nil && now != nil && (old.Verdict == "" || stored.Version != repeated.Version) {
		old.Verdict, old.Reason = now.Verdict, now.Reason
	}
}

// copyRevisedRecovery covers release 0.10, which accepts shorter baselines and endings, ignores a burst at the end of a
// run, and uses the backlog of a closed loop. Other runs are compared in full.
func copyRevisedRecovery(stored, repeated *result.Result) bool {
	if !stored.Faulted() || !repeated.Faulted() {
		return false
	}
	old, now := stored.Availability, repeated.Availability
	revised := stored.RecoveryVerdict() != now.Verdict || !reflect.DeepEqual(old.LastingLoss, now.LastingLoss) ||
		old.RecoveryNS == nil && !reflect.DeepEqual(old.Backlog, now.Backlog)
	if revised {
		copyRecoveryFields(old, now)
	}
	return revised
}

// copyRecovery covers release 0.9, which judges an open loop by its backlog, and no longer blames the placement of leaders
// for thrashing.
func copyRecovery(stored, repeated *result.Result) bool {
	old, now := stored.Availability, repeated.Availability
	if old == nil || now == nil || now.Backlog == nil && reflect.DeepEqual(old.LastingLoss, now.LastingLoss) {
		return false
	}
	copyRecoveryFields(old, now)
	return true
}

func copyRecoveryFields(old, now *result.Availability) {
	old.Verdict, old.Reason = now.Verdict, now.Reason
	old.Backlog, old.Baseline, old.LastingLoss = now.Backlog, now.Baseline, now.LastingLoss
	old.DegradedNS, old.RecoveryNS, old.RecoveredNS = now.DegradedNS, now.RecoveryNS, now.RecoveredNS
}

func copyRecoveries(stored, repeated *result.Result) {
	if stored.Availability != nil && repeated.Availability != nil && stored.Availability.RecoveredNS == nil {
		stored.Availability.RecoveredNS = repeated.Availability.RecoveredNS
	}
}
