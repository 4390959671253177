package runset

import (
	"slices"

	"interleave/reports/analysis/metric"
	"interleave/reports/result"
)

// StarvedUndefined reports whether any of the runs was too short to give a starved share for a class, or for metric.All.
func StarvedUndefined(class string, runs ...*result.Result) bool {
	return slices.ContainsFunc(runs, func(r *result.Result) bool {
		k := r.MeasuredClass(class)
		return k != nil && k.Starvation != nil && k.Starvation.Censored
	})
}

// StarvationCause returns the main cause of starvation in a class, over its results on one or more seeds. That is a value
// of result.Starvation.Cause, or "" if it is unknown.
func StarvationCause(seeds ...*result.Class) string {
	var sum result.Starvation
	var starved, givenUp uint64
	for _, k := range seeds {
		if s := k.Starvation; s != nil {
			starved += k.Starved
			givenUp += k.GivenUp - k.Abandoned()
			sum.OverThreshold += StarvedOverThreshold(k)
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

// StarvedOverThreshold returns the number of starved requests that exceeded their threshold. The others were given up
// sooner. REQUIRES: k.Starvation is not nil.
func StarvedOverThreshold(k *result.Class) uint64 {
	late, _ := k.LateRequests()
	return k.Starvation.OverThreshold - (late - k.Starved)
}

// SlowestVictim returns the response time or age of the slowest starved request of a class, or of metric.All, in any of the
// runs. It returns 0 if none starved, or if a result of an earlier release does not list it.
func SlowestVictim(class string, runs ...*result.Result) (ns int64) {
	for _, r := range runs {
		if k := r.MeasuredClass(class); k != nil && k.Starvation != nil {
			ns = max(ns, k.Starvation.SlowestNS)
		}
		for _, s := range r.StarvedBy {
			if class == metric.All || s.Class == class {
				ns = max(ns, s.AgeNS)
			}
		}
	}
	return ns
}

// MixedRules reports whether the runs count starved requests by different rules, so that their shares are not comparable.
func MixedRules(runs []*result.Result) bool {
	rules := map[string]bool{}
	for _, r := range runs {
		if r.Requests() > 0 {
			rules[r.StarvationRule()] = true
		}
	}
	return len(rules) > 1
}

// WorstClass returns the transaction class with the largest starved share in runs that differ only in their seeds, or "" if
// no request starved.
func WorstClass(runs []*result.Result) string {
	if only := runs[0].Classes; len(only) == 1 && slices.ContainsFunc(runs, func(r *result.Result) bool { return r.Starved > 0 }) {
		return only[0].Name
	}
	return WorstClassIn(result.StarvedMetric.Metric, runs)
}

// WorstClassIn returns the transaction class that gives m its value in runs that differ only in their seeds. It returns
// "" if that value is 0, or is not the largest of several.
func WorstClassIn(m metric.Metric, runs []*result.Result) (class string) {
	if !m.TakesWorstClass() {
		return ""
	}
	sums := map[string]float64{}
	for _, r := range runs {
		for _, c := range r.ClassesIn(r.MeasuredClass(m.Class)) {
			sums[c.Name] += c.Share(m.Name)
		}
	}
	for _, k := range runs[0].Classes {
		if sums[k.Name] > sums[class] {
			class = k.Name
		}
	}
	return class
}

// UnequalThresholds returns the range of the starvation threshold of a class, if it spans over a factor of two and some
// requests are late. For metric.All, it tries each class.
func UnequalThresholds(class string, runs []*result.Result) (lowNS, highNS int64, found bool) {
	for _, first := range runs[0].Classes {
		var all []int64
		var late uint64
		for _, r := range runs {
			if k := r.Class(first.Name); k != nil && k.Starvation != nil && k.Starvation.Threshold != nil && r.Settings().StarvationAfter == 0 {
				all = append(all, k.Starvation.Threshold.AfterNS)
				late += k.Starvation.OverThreshold
			}
		}
		if (class == metric.All || class == first.Name) && late > 0 && slices.Max(all) > 2*slices.Min(all) {
			return slices.Min(all), slices.Max(all), true
		}
	}
	return 0, 0, false
}
