package result

import (
	"cmp"
	"math"
	"slices"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/result/note"
)

var ofRecovery = map[Recovery]outcome.Outcome{
	Collapsed: outcome.Collapse, Overloaded: outcome.OverCapacity, Draining: outcome.NoRecovery, StillDegraded: outcome.NoRecovery,
}

// Outcome returns the symptoms that keep the run's numbers from being taken at face value.
func (r *Result) Outcome() outcome.Outcome {
	o, all := r.steadiness()|ofRecovery[r.RecoveryVerdict()]|r.backlogSymptom(), r.whole()
	if r.Verdict.Failed() {
		o |= outcome.FailedCheck
	}
	switch {
	case r.Verdict.Failed() && r.Committed == 0: // the failure explains the delays
	case all.mostlyLate():
		o |= outcome.MostlyLate
	case r.LateClasses() != nil:
		o |= outcome.LateClass
	}
	if !r.Verdict.Failed() && r.shutsClientsOut(o.Has(outcome.GrowingBacklog)) {
		o |= outcome.ShutOut
	}
	if r.failedOf(all) > outcome.MaxFailed {
		o |= outcome.FailedRequests
	}
	return o
}

// steadiness returns the most serious symptom that the run is not in steady state.
func (r *Result) steadiness() outcome.Outcome {
	observed := r.evidence.Steadiness()
	disrupted := r.Faulted() || r.backlogSymptom() != 0
	switch {
	case r.Verdict.NoProgress():
		return outcome.NoProgress
	case disrupted && !r.Verdict.Failed(): // a fault or a phase causes trends and backlogs, so the recovery decides
		return 0
	case disrupted && (observed | ofRecovery[r.RecoveryVerdict()] | r.backlogSymptom()).Has(outcome.FallsBehind):
		return outcome.Trend
	case observed == outcome.GrowingBacklog && r.onlyAges() && r.ChangesOverTime(): // its last phase has begun recently; see cutsOff
		return 0
	case observed == outcome.GrowingBacklog && r.onlyAges():
		return outcome.TooShort
	case observed != outcome.GrowingBacklog && r.ChangesOverTime() && !r.Verdict.Failed(): // its trends are planned
		return 0
	case observed != 0:
		return observed
	}
	if _, found := note.Find(r.NoteDetails, noteShortWindow); found {
		return outcome.ShortWindow
	}
	return 0
}

// onlyAges reports whether the only sign of a growing backlog is that the slowest requests got older. They also do in
// a stable system, until the run is several times as long as they take.
func (r *Result) onlyAges() bool {
	if r.Verdict.Failed() {
		return false
	}
	ended := r.Requests() - r.Unfinished
	arrivalsPileUp := r.Settings().Rate > 0 && (r.TurnedAway > 0 || float64(r.Unfinished) > 3*math.Sqrt(float64(ended)))
	// Without old requests, the backlog consists of background writes.
	ageing := r.OldestNS > r.WindowNS/4 || r.whole().hasLateUnfinished()
	// The many requests of a fast class say nothing about how long those of a slow class take.
	slowClassAges := len(r.Classes) > 1 && slices.ContainsFunc(r.Classes, func(k Class) bool {
		return k.hasLateUnfinished() && r.WindowNS/metric.ConclusiveRounds < k.Latency.MeanNS
	})
	return ageing && !arrivalsPileUp && (ended < metric.ConclusiveRounds*uint64(r.MostClients()) || slowClassAges)
}

func (k *Class) hasLateUnfinished() bool {
	_, unfinished := k.LateRequests()
	return unfinished > 0
}

func (k *Class) mostlyLate() bool {
	return k.Starvation != nil && 2*k.Starvation.OverThreshold > k.Requests()
}

// LateClasses returns the transaction classes whose requests are mostly late, although their starved shares do not show it.
func (r *Result) LateClasses() (late []*Class) {
	const fewestRequests = 10
	for i := range r.Classes {
		if k := &r.Classes[i]; k.mostlyLate() && 2*k.Starved <= k.Requests() && k.Requests() >= fewestRequests {
			late = append(late, k)
		}
	}
	return late
}

// censoringSymptoms returns the symptoms under which the unfinished requests of a class make its latency m meaningless. A run that
// only ended too soon may yet serve them all, so they then count only if they are late, and enough to fill the tail of m.
func (k *Class) censoringSymptoms(m metric.Metric, tail float64) outcome.Outcome {
	const endedTooSoon = outcome.TooShort | outcome.NoRecovery
	_, stuck := k.LateRequests()
	if m.Name == metric.Latency("max").Name {
		tail = 0
	}
	if float64(stuck) > tail*float64(k.Requests()) {
		return outcome.FallsBehind | endedTooSoon
	}
	return outcome.FallsBehind &^ endedTooSoon
}

// SharesBacklog reports whether the requests of a class wait in the backlog of the run, if it has one. All arrivals of an open loop share a
// queue, unless priorities let some pass. An earlier phase may have ended before the backlog began.
func (r *Result) SharesBacklog(k *Class) bool {
	s := r.Settings()
	return k.Name == metric.All || s.Rate > 0 && s.AdmissionOrder != "priority" && r.phaseOf(k.Name) == nil
}

// CensoredBy returns the symptom that makes a metric look better than the run is, or 0. It is only a part of gate.Bias, and
// decides no answer. Nobody starves if all wait equally long, and a latency leaves out the requests that fail or pile up.
func (r *Result) CensoredBy(m metric.Metric) outcome.Outcome {
	k := r.MeasuredClass(m.Class)
	if tail, isLatency := m.Tail(); isLatency && k != nil {
		if r.failedOf(k) > tail {
			return outcome.FailedRequests
		}
		if r.endsInOutage() && k.Unfinished > 0 { // These requests are young, but may have to wait for long.
			return cmp.Or((r.Outcome() & k.censoringSymptoms(m, tail)).Cause(), outcome.NoRecovery)
		}
		if r.SharesBacklog(k) || k.hasLateUnfinished() || r.endsUnfinished(k) {
			if symptom := r.Outcome() & k.censoringSymptoms(m, tail); symptom != 0 {
				return symptom.Cause()
			}
		}
		if r.ChangesOverTime() && r.cutsOff(k, m) {
			return outcome.TooShort
		}
	}
	if !m.CountsStarved() || k == nil || r.StarvationRule() != RuleOvertaken {
		return 0
	}
	affects := func(late *Class) bool {
		noticeable := float64(late.Starvation.OverThreshold) > outcome.MaxFailed*float64(r.Requests())
		isLateInGroup := func(c ClassCounts) bool { return c.Name == late.Name && 2*c.Late > c.Requests }
		return late == k || m.OfWorstClass() || m.TakesWorstClass() && slices.ContainsFunc(k.ByClass, isLateInGroup) ||
			m.Class == metric.All && noticeable
	}
	switch {
	case r.Verdict.NoProgress():
		return outcome.NoProgress
	case r.whole().mostlyLate():
		return outcome.MostlyLate
	case slices.ContainsFunc(r.LateClasses(), affects):
		return outcome.LateClass
	default:
		return 0
	}
}
