package steady

import (
	"math"
	"slices"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/stats"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// State is the outcome of a run, or of runs that differ only in their seeds, with its evidence.
type State struct {
	outcome.Outcome
	// Failure is the first run that failed a check or reached a limit, and Saturated the first in which far fewer
	// requests completed than arrived. Either may be nil.
	Failure, Saturated *result.Result
	// Evidence is the first run that has the state's symptom of Steadiness, or nil if there is none.
	Evidence *result.Result
	// Remedy has the settings of runs that would be steady. It is empty if they are, or if no length would help.
	Remedy note.Changes
}

// Steadiness has the symptoms that runs are not in steady state. A run or a state has at most one of them.
const Steadiness = outcome.NotSteady | outcome.ShortWindow

// Of returns the state of runs that differ only in their seeds. A symptom with one seed shows that the others could get it
// too, so it decides for all. The tests for a trend and a short window have false positives, so these need at least half
// of the runs.
func Of(runs ...*result.Result) (s State) {
	var trends, doubts int
	for _, r := range slices.Backward(runs) {
		o := r.Outcome()
		s.Outcome |= o
		if o.Has(outcome.Trend) {
			trends++
		}
		if o.Has(outcome.Trend | outcome.ShortWindow) {
			doubts++
		}
		if o.Has(outcome.FailedCheck) {
			s.Failure = r
		}
		if saturated(r) {
			s.Saturated = r
		}
	}
	if 2*trends < len(runs) {
		s.Outcome &^= outcome.Trend
	}
	if 2*doubts < len(runs) {
		s.Outcome &^= outcome.ShortWindow
	}
	if worst := (s.Outcome & Steadiness).Cause(); worst != 0 {
		s.Outcome = s.Outcome&^Steadiness | worst
		s.Evidence = runs[slices.IndexFunc(runs, func(r *result.Result) bool { return r.Outcome().Has(worst) })]
	}
	if s.Has(Steadiness&^outcome.Unstable) && runs[0].Phases == nil { // Phases decide the length of a run.
		s.Remedy = remedyOf(runs)
	}
	return s
}

// Under is like Of, for runs that a condition judges. If that bounds the missed or failed share, it alone decides how many requests
// may be lost.
func Under(condition metric.Conjunction, runs ...*result.Result) State {
	s := Of(runs...)
	if slices.ContainsFunc(condition, func(c metric.Comparison) bool {
		return c.Metric.Name == metric.Missed || c.Metric.Name == metric.Failed
	}) {
		s.Saturated = nil
	}
	return s
}

// NotSteady reports whether the values are marked as not in steady state. They then have no confidence intervals.
func (s State) NotSteady() bool { return s.Has(outcome.NotSteady) }

// BacklogGrows reports whether the runs are unstable, or too short to show that they are not.
func (s State) BacklogGrows() bool { return s.Has(outcome.Unstable | outcome.TooShort) }

// Sustained reports whether the runs are correct and keep up with their load.
func (s State) Sustained() bool {
	return s.Failure == nil && s.Saturated == nil && !s.Has(outcome.FallsBehind)
}

// Stuck reports whether the requests that are unfinished in the evidence would be so in a run of any length.
func (s State) Stuck() bool {
	return s.Has(outcome.Unstable) || s.Has(outcome.TooShort) && ended(s.Evidence) >= metric.ConclusiveRounds*uint64(s.Evidence.Settings().Clients)
}

// remedyOf returns the advice of the first note that gives the reason for the state of a run.
func remedyOf(runs []*result.Result) note.Changes {
	for _, r := range runs {
		if n, found := note.Find(r.NoteDetails, finding.Unsteady, finding.ShortWindow); found && n.Args.Changes != nil {
			return n.Args.Changes
		}
	}
	return nil
}

// ended returns the number of requests that ended in the window, with any outcome.
func ended(r *result.Result) uint64 { return r.Committed + r.RolledBack + r.GivenUp }

func abandoned(r *result.Result) uint64 {
	if r.Misses == nil {
		return 0
	}
	return r.Misses.Abandoned
}

// CompletionRate returns the requests per second that ended in the window, other than by abandonment.
func CompletionRate(r *result.Result) float64 {
	return float64(ended(r)-abandoned(r)) / (float64(max(r.WindowNS, 1)) / 1e9)
}

// minCompletedShare is the share of the arrivals that must complete for a load to count as sustained. Of 2,000
// Poisson arrivals, a shortfall of 10% is more than four standard deviations.
const minCompletedShare = 0.9

func saturated(r *result.Result) bool {
	rate := r.Settings().Rate
	if r.Phases != nil {
		rate = 0
		for i := range r.Phases {
			rate += float64(r.Phases[i].Rate * stats.Ratio(r.Phases[i].WindowNS, r.WindowNS))
		}
	}
	shedsLoad := float64(ended(r)-abandoned(r)) < minCompletedShare*float64(ended(r))
	return shedsLoad || CompletionRate(r) < minCompletedShare*rate && !fewArrived(r, rate)
}

// fewArrived reports whether chance explains why a short run falls short of its arrival rate: it completed the requests
// that did arrive, and their number is plausible for a Poisson process.
func fewArrived(r *result.Result, rate float64) bool {
	const deviations = 4
	expected, completed := float64(rate*float64(r.WindowNS))/1e9, float64(ended(r))
	return completed > 0 && completed >= minCompletedShare*float64(r.Requests()+r.TurnedAway) &&
		expected-completed <= deviations*math.Sqrt(expected)
}
