package regress

import (
	"cmp"
	"slices"
	"time"

	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
	"interleave/txnproto/engine/wire"
)

// A component is reported if it accounts for minCause of the added latency, and an abort reason if its
// share of all attempts has grown by minAbortCause.
const (
	minCause      = 0.15
	minAbortCause = 0.02
)

// Cause says where new runs spend more time than old ones, and why more of their attempts abort. It
// distinguishes, for example, a slower lock table from a different choice of deadlock victims.
type Cause struct {
	Latency time.Duration // the increase of the mean latency
	Parts   []PartGrowth  // the components that explain most of it, the largest first
	Aborts  []AbortGrowth
	// OldAttempts and NewAttempts are the p99 of attempts per request. They are 0 unless it has grown
	// clearly.
	OldAttempts, NewAttempts float64
}

// PartGrowth is the increase of one component of the mean latency.
type PartGrowth struct {
	Part wire.Part
	More time.Duration
}

// AbortGrowth has the shares of attempts that were aborted for one reason.
type AbortGrowth struct {
	Reason   string
	Old, New float64
}

func causeOf(old, new []*result.Result) *Cause {
	was, is := runset.MeanBreakdown(old), runset.MeanBreakdown(new)
	c := &Cause{Latency: is.Sum() - was.Sum()}
	for p := range wire.NumParts {
		if grown := is[p] - was[p]; c.Latency > 0 && runset.Committed(old) > 0 && float64(grown) >= minCause*float64(c.Latency) {
			c.Parts = append(c.Parts, PartGrowth{p, grown})
		}
	}
	slices.SortStableFunc(c.Parts, func(a, b PartGrowth) int { return cmp.Compare(b.More, a.More) })
	for _, reason := range result.ReasonsIn(new) {
		if was, is := runset.AbortShare(old, reason), runset.AbortShare(new, reason); is-was >= minAbortCause {
			c.Aborts = append(c.Aborts, AbortGrowth{reason, was, is})
		}
	}
	if was, is := attemptsP99(old), attemptsP99(new); is >= was*5/4 && is > was+1 {
		c.OldAttempts, c.NewAttempts = was, is
	}
	return c
}

// attemptsP99 returns the median over the runs of the p99 of attempts per request.
func attemptsP99(runs []*result.Result) float64 {
	var all []float64
	for _, r := range runs {
		all = append(all, float64(r.Attempts.P99))
	}
	return stats.Median(all)
}
