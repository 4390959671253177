package caveat

import (
	"slices"
	"time"

	"interleave/internal/base/note"
	"interleave/internal/base/units"
	"interleave/reports/analysis/runset"
	"interleave/reports/result"
)

// Ending is how some runs ended after their faults.
type Ending struct {
	Verdict result.Recovery     `json:"verdict"`            // the verdict on the runs
	Reason  result.LossReason   `json:"reason,omitempty"`   // why service stayed worse, if all runs have the same reason
	Loss    *result.LastingLoss `json:"loss,omitempty"`     // the mean throughputs, if all are closed loops with a lasting loss
	KeepsUp bool                `json:"keeps_up,omitempty"` // true if the final backlog and throughput look normal
}

// ofRecovery has the kind for runs whose service stayed worse. It has the name of their outcome.
var ofRecovery = map[result.Recovery]Kind{
	result.Collapsed: Collapsed, result.Overloaded: Overloaded, result.Draining: NotRecovered, result.StillDegraded: NotRecovered,
	result.Recovered: LastingLoss, result.NoBaseline: LastingLoss, "": NotRecovered,
}

// recovery returns the caveat of a side that did not fully recover from its faults, or whose runs cannot tell.
func (s Side) recovery() List {
	if runs := runset.Unrecovered(s.Runs); runs != nil {
		return List{s.unrecovered(runs)}
	}
	var all List
	if runs := slices.DeleteFunc(slices.Clone(s.Runs), func(r *result.Result) bool { return !runset.HasLastingLoss(r) }); len(runs) > 0 {
		all = List{s.unrecovered(runs)}
	}
	if slices.ContainsFunc(s.Runs, func(r *result.Result) bool { return r.RecoveryVerdict() == result.NoBaseline }) {
		all = append(all, Caveat{Kind: Undefined, Metric: result.RecoveryMetric.Name, Ending: Ending{Verdict: result.NoBaseline}})
	}
	return all
}

// unrecovered returns the caveat about some runs of the side.
func (s Side) unrecovered(runs []*result.Result) Caveat {
	first, b := runs[0], runset.MeanBacklog(runs)
	end := Ending{Verdict: first.RecoveryVerdict(), Reason: commonReason(runs), Loss: meanLoss(runs)}
	if first.ChangesOverTime() { // The cause that it has found may not be that of the loss.
		end.Reason, end.Loss = "", nil
	}
	end.KeepsUp = b != nil && float64(b.Final) <= 2*b.Before+1 && b.Throughput >= float64(0.95*b.ArrivalRate)
	c := Caveat{Value: float64(len(runs)) / float64(len(s.Runs)), Seeds: len(s.Runs), Backlog: b, Ending: end}
	c.Kind, c.Critical = ofRecovery[end.Verdict], end.Verdict == result.Overloaded
	// Time may tell, unless a fault or its effect on the leaders remains.
	lasts := end.Reason == result.LastingFault || end.Reason == result.DisplacedLeaders
	undecided := end.Verdict == result.Draining || end.Verdict == result.StillDegraded && !lasts
	if undecided && first.Settings().Duration > 0 {
		c.Advice = note.Changes{}.Set("duration", units.Duration(units.ThreeDigits(2*time.Duration(first.WarmupNS+first.WindowNS))))
	}
	return c
}

func commonReason(runs []*result.Result) result.LossReason {
	reason := runs[0].Availability.Reason
	if slices.ContainsFunc(runs, func(r *result.Result) bool { return r.Availability.Reason != reason }) {
		return ""
	}
	return reason
}

func meanLoss(runs []*result.Result) *result.LastingLoss {
	mean := &result.LastingLoss{}
	for _, r := range runs {
		loss := r.Availability.LastingLoss
		if loss == nil || runset.JudgedByBacklog(r) {
			return nil
		}
		mean.Before += loss.Before / float64(len(runs))
		mean.After += loss.After / float64(len(runs))
	}
	mean.Cause = runs[0].Availability.LastingLoss.Cause
	return mean
}
