package rank

import (
	"cmp"
	"math"
	"slices"

	"interleave/reports/analysis/outcome"
	"interleave/reports/result"
)

// Fix is a candidate fix for the transactions of a run, with its result.
type Fix struct {
	Name   string // its label in the table
	Right  bool   // the run was correct
	Result *result.Result
}

// These thresholds define when two fixes perform alike, even if their difference is statistically significant:
// the slower reaches similarThroughput of the faster's throughput, or their abort ratios differ by at most
// abortRatioMargin.
const (
	similarThroughput = 0.95
	abortRatioMargin  = 0.1
)

// Fixes ranks candidate fixes; all[0] must be the baseline. It returns a copy that is sorted by the reliability
// of the results (see tierOf) and then by throughput, except that the recommended fix is first. deadlocking
// names the fixes that can deadlock.
func Fixes(all []Fix, deadlocking []string) []Fix {
	return rankFixes(all, deadlocking, outcome.Unstable|outcome.TooShort)
}

// rankFixes is like Fixes. Runs with the given symptoms count as unstable.
func rankFixes(all []Fix, deadlocking []string, unstable outcome.Outcome) []Fix {
	baseline, listed := all[0], all
	all = slices.Clone(all)
	slices.SortStableFunc(all, func(x, y Fix) int {
		return cmp.Or(cmp.Compare(tierOf(x, baseline, unstable), tierOf(y, baseline, unstable)), cmp.Compare(y.Result.Throughput, x.Result.Throughput))
	})
	if !all[0].Right {
		return all
	}
	top := tierOf(all[0], baseline, unstable)
	candidates := withoutDeadlocks(slices.DeleteFunc(slices.Clone(all), func(c Fix) bool { return tierOf(c, baseline, unstable) != top }), deadlocking)
	if slices.Contains(candidates, baseline) {
		candidates = slices.DeleteFunc(candidates, func(c Fix) bool { return !improves(c.Result, baseline.Result) })
	}
	chosen := baseline
	if len(candidates) > 0 {
		// Among the fixes that are about as fast as the fastest, take the first in the caller's order, unless
		// another one has a clearly lower abort ratio.
		fastest := candidates[0].Result
		chosen = listed[slices.IndexFunc(listed, func(c Fix) bool {
			return slices.Contains(candidates, c) && c.Result.Throughput >= similarThroughput*fastest.Throughput
		})]
		for _, c := range candidates {
			if !clearlyFaster(fastest, c.Result) && retriesLess(c.Result, chosen.Result) {
				chosen = c
			}
		}
	}
	at := slices.Index(all, chosen)
	return slices.Insert(slices.Delete(all, at, at+1), 0, chosen)
}

// UndecidedFix returns the name of the fix that Fixes would recommend instead if the runs that are too short proved
// stable, or "" if the recommendation does not depend on them.
func UndecidedFix(all []Fix, deadlocking []string) string {
	if name := rankFixes(all, deadlocking, outcome.Unstable)[0].Name; name != Fixes(all, deadlocking)[0].Name {
		return name
	}
	return ""
}

// withoutDeadlocks drops the fixes that can deadlock, unless all other fixes are far slower. REQUIRES: all is
// sorted by descending throughput.
func withoutDeadlocks(all []Fix, deadlocking []string) []Fix {
	const farSlower = 0.25
	safe := slices.DeleteFunc(slices.Clone(all), func(c Fix) bool { return slices.Contains(deadlocking, c.Name) })
	if len(safe) == 0 || safe[0].Result.Throughput < farSlower*all[0].Result.Throughput {
		return all
	}
	return safe
}

// tierOf classifies a fix by the reliability of its result; 0 is the most reliable.
func tierOf(c, baseline Fix, unstable outcome.Outcome) int {
	switch {
	case !c.Right:
		return 3
	case c.Result.Outcome().Has(unstable):
		return 2
	case Approximates(c, baseline):
		return 1
	default:
		return 0
	}
}

// Approximates reports whether the fix was simulated with a different protocol than the baseline, as an
// approximation. Its result then lacks the lock waits and deadlocks of the baseline's system.
func Approximates(c Fix, baseline Fix) bool {
	return c.Result.Settings().ProtocolLabel != baseline.Result.Settings().ProtocolLabel
}

func improves(fix, baseline *result.Result) bool {
	return clearlyFaster(fix, baseline) || fix.Throughput > similarThroughput*baseline.Throughput && retriesLess(fix, baseline)
}

func clearlyFaster(a, b *result.Result) bool {
	return similarThroughput*a.Throughput > b.Throughput && a.Throughput-b.Throughput > math.Hypot(throughputNoise(a), throughputNoise(b))
}

// throughputNoise returns the half-width of the 95% confidence interval of the throughput or, if the run has no
// interval, a conservative 20% of the throughput.
func throughputNoise(r *result.Result) float64 {
	const withoutInterval = 0.2
	if r.HasInterval() {
		return r.Confidence.Throughput.Half
	}
	return withoutInterval * r.Throughput
}

func retriesLess(a, b *result.Result) bool {
	noise := math.Hypot(max(a.Confidence.AbortRatio.Half, 0), max(b.Confidence.AbortRatio.Half, 0))
	return b.AbortRatio-a.AbortRatio > max(abortRatioMargin, noise)
}

// InconclusiveVerdict reports whether a verdict fails a run without showing it to be incorrect.
func InconclusiveVerdict(v result.Verdict) bool {
	return v.NoProgress() || v == result.VerdictVirtualTimeBound || v == result.VerdictCutShort
}
