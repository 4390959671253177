package runset

import (
	"slices"

	"interleave/reports/result"
)

// ThresholdsPerRun is the minimum length of a run with its warm-up, in multiples of the starvation threshold. In a shorter
// run, most requests arrive too late to reach the threshold.
const ThresholdsPerRun = 2

// StarvedUndefined reports whether any of the runs was too short to give a starved share for a class, or for metric.All.
func StarvedUndefined(class string, runs ...*result.Result) bool {
	return slices.ContainsFunc(runs, func(r *result.Result) bool {
		k := r.MeasuredClass(class)
		return k != nil && k.Starvation != nil && k.Starvation.Censored
	})
}

// MarkCensored sets Starvation.Censored in each class whose starvation the end of the run may hide, and then also in
// the groups that mix the classes. It changes nothing that r shares with a shallow copy.
func MarkCensored(r *result.Result) {
	// A request that starves stays unfinished. If all unfinished ones are young, they end long before the threshold.
	const agesPerRun = 3
	length := r.WarmupNS + r.WindowNS
	hidden := func(k result.Class) bool {
		s := k.Starvation
		return k.Starved == 0 && k.Unfinished > 0 && s != nil && s.Threshold != nil && length/ThresholdsPerRun < s.Threshold.AfterNS
	}
	if r.OldestNS <= length/agesPerRun || !slices.ContainsFunc(r.Classes, hidden) {
		return
	}
	r.Starvation, r.Classes = censored(r.Starvation), censoredIf(hidden, r.Classes)
	r.ClientGroups = slices.Clone(r.ClientGroups)
	for i, g := range r.ClientGroups {
		r.ClientGroups[i].Starvation = censored(g.Starvation)
	}
	if r.Zones != nil {
		always := func(result.Class) bool { return true }
		r.Zones = new(*r.Zones)
		r.Zones.Clients, r.Zones.Locality = censoredIf(always, r.Zones.Clients), censoredIf(always, r.Zones.Locality)
	}
}

func censoredIf(applies func(result.Class) bool, classes []result.Class) []result.Class {
	classes = slices.Clone(classes)
	for i, k := range classes {
		if applies(k) {
			classes[i].Starvation = censored(k.Starvation)
		}
	}
	return classes
}

func censored(s *result.Starvation) *result.Starvation {
	if s != nil {
		s = new(*s)
		s.Censored = true
	}
	return s
}

// StarvationCause returns the main cause of starvation in a class, over its results on one or more seeds. That is a value
// of result.Starvation.Cause, or "" if it is unknown.
func StarvationCause(seeds ...*result.Class) string {
	var sum result.Starvation
	var starved, givenUp uint64
	for _, k := range seeds {
		if s := k.Starvation; s != nil {
			starved += k.Starved
			givenUp += k.GivenUp
			sum.OverThreshold += s.OverThreshold
			sum.BlockingNS += s.BlockingNS
			sum.RestartsNS += s.RestartsNS
			sum.OtherNS += s.OtherNS
		}
	}
	// A request that is given up within the threshold starves by its restarts, however it has spent its time.
	mostGaveUp := 2*givenUp > starved && 2*sum.OverThreshold < starved
	switch longest := max(sum.BlockingNS, sum.RestartsNS, sum.OtherNS); {
	case longest == 0:
		return ""
	case mostGaveUp:
		return result.CauseRestarts
	case longest == sum.BlockingNS:
		return result.CauseBlocking
	case longest == sum.RestartsNS:
		return result.CauseRestarts
	default:
		return result.CauseOther
	}
}
