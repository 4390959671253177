package caveat

import (
	"slices"
	"time"

	"interleave/internal/base/units"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// ofRecovery has the kind for runs whose service stayed worse. It has the name of their outcome.
var ofRecovery = map[result.Recovery]note.Kind{
	result.Collapsed: finding.Collapsed, result.Overloaded: finding.Overloaded, result.Draining: finding.NotRecovered, result.StillDegraded: finding.NotRecovered,
	result.Recovered: finding.LastingLoss, result.NoBaseline: finding.LastingLoss, "": finding.NotRecovered,
}

// recovery returns the caveat of a side that did not fully recover from its faults, or whose runs cannot tell.
func (s Side) recovery() finding.Caveats {
	if runs := runset.Unrecovered(s.Runs); runs != nil {
		return finding.Caveats{s.unrecovered(runs)}
	}
	var all finding.Caveats
	if runs := slices.DeleteFunc(slices.Clone(s.Runs), func(r *result.Result) bool { return !runset.HasLastingLoss(r) }); len(runs) > 0 {
		all = finding.Caveats{s.unrecovered(runs)}
	}
	if slices.ContainsFunc(s.Runs, func(r *result.Result) bool { return r.RecoveryVerdict() == result.NoBaseline }) {
		all = append(all, finding.Caveat{Kind: finding.Undefined, Metric: result.RecoveryMetric.Name, Ending: finding.Ending{Verdict: result.NoBaseline}})
	}
	return all
}

// unrecovered returns the caveat about some runs of the side.
func (s Side) unrecovered(runs []*result.Result) finding.Caveat {
	first, b := runs[0], runset.MeanBacklog(runs)
	end := finding.Ending{Verdict: first.RecoveryVerdict(), Reason: commonReason(runs), Loss: meanLoss(runs)}
	if first.ChangesOverTime() { // The cause that it has found may not be that of the loss.
		end.Reason, end.Loss = "", nil
	}
	end.KeepsUp = b != nil && float64(b.Final) <= 2*b.Before+1 && b.Throughput >= float64(0.95*b.ArrivalRate)
	c := finding.Caveat{Kind: ofRecovery[end.Verdict], Value: float64(len(runs)) / float64(len(s.Runs)), Seeds: len(s.Runs), Backlog: b, Ending: end}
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
