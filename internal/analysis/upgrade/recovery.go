package upgrade

import (
	"reflect"
	"strings"
	"time"

	"interleave/reports/result"
)

// deriveVerdict sets the verdict on recovery and its reason. Release 0.9 stored the collapse of a closed loop only as text.
func deriveVerdict(r *result.Result) {
	if !r.Faulted() || r.Availability.Verdict != "" {
		return
	}
	a := *r.Availability
	a.Verdict = r.RecoveryVerdict()
	switch b, loss := a.Backlog, a.LastingLoss; {
	case loss != nil && strings.HasPrefix(loss.Cause, "the system collapsed"):
		a.Verdict = result.Collapsed
	case loss != nil && strings.HasPrefix(loss.Cause, "the system thrashes"):
		a.Verdict, a.Reason = result.Overloaded, result.LastingFault
	case loss != nil, b != nil && b.Cause != "":
		a.Reason = result.DisplacedLeaders
	case a.Verdict == result.Overloaded && b.FromNS == 0:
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
// run, and uses the backlog of a closed loop. A run that had a time to recover is compared in full.
func copyRevisedRecovery(stored, repeated *result.Result) bool {
	if !stored.Faulted() || !repeated.Faulted() {
		return false
	}
	old, now := stored.Availability, repeated.Availability
	if old.RecoveryNS != nil || old.Baseline == now.Baseline && reflect.DeepEqual(old.FinalBacklog(), now.FinalBacklog()) {
		return false
	}
	old.Baseline = now.Baseline
	copyRecovery(stored, repeated)
	return true
}

// copyRecovery covers release 0.9, which judges an open loop by its backlog, and no longer blames the placement of leaders
// for thrashing.
func copyRecovery(stored, repeated *result.Result) bool {
	old, now := stored.Availability, repeated.Availability
	if old == nil || now == nil || now.Backlog == nil && reflect.DeepEqual(old.LastingLoss, now.LastingLoss) {
		return false
	}
	old.Backlog, old.Baseline, old.LastingLoss = now.Backlog, now.Baseline, now.LastingLoss
	old.DegradedNS, old.RecoveryNS, old.RecoveredNS = now.DegradedNS, now.RecoveryNS, now.RecoveredNS
	return true
}

func copyRecoveries(stored, repeated *result.Result) {
	if stored.Availability != nil && repeated.Availability != nil && stored.Availability.RecoveredNS == nil {
		stored.Availability.RecoveredNS = repeated.Availability.RecoveredNS
	}
}
