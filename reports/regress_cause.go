package reports

import (
	"cmp"
	"slices"
	"time"

	"interleave/internal/analysis/stats"
	"interleave/txnproto/wire"
)

// minCause is the share of what was added to the latency that a part of it must have to be
// named, minAbortCause the share of all attempts by which an abort reason must have grown.
const (
	minCause      = 0.15
	minAbortCause = 0.02
)

// cause says where new runs spend more time than old ones, and why more of their attempts abort. It
// distinguishes, for example, a slower lock table from a different choice of deadlock victims.
type cause struct {
	latency time.Duration // the increase of the mean latency
	parts   []partGrowth  // the components that explain most of it, the largest first
	aborts  []abortGrowth
	// oldAttempts and newAttempts are the p99 of attempts per request. They are 0 unless it has grown clearly.
	oldAttempts, newAttempts float64
}

// partGrowth is the increase of one component of the mean latency.
type partGrowth struct {
	part wire.Part
	more time.Duration
}

// abortGrowth has the shares of attempts that were aborted for one reason.
type abortGrowth struct {
	reason   string
	old, new float64
}

func causeOf(old, new []*Result) *cause {
	was, is := meanBreakdown(old), meanBreakdown(new)
	c := &cause{latency: is.Sum() - was.Sum()}
	for p := range wire.NumParts {
		if grown := is[p] - was[p]; c.latency > 0 && committedIn(old) > 0 && float64(grown) >= minCause*float64(c.latency) {
			c.parts = append(c.parts, partGrowth{p, grown})
		}
	}
	slices.SortStableFunc(c.parts, func(a, b partGrowth) int { return cmp.Compare(b.more, a.more) })
	for _, reason := range reasonsIn(new) {
		if was, is := abortShare(old, reason), abortShare(new, reason); is-was >= minAbortCause {
			c.aborts = append(c.aborts, abortGrowth{reason, was, is})
		}
	}
	if was, is := attemptsP99(old), attemptsP99(new); is >= was*5/4 && is > was+1 {
		c.oldAttempts, c.newAttempts = was, is
	}
	return c
}

// attemptsP99 returns the median over the runs of the p99 of attempts per request.
func attemptsP99(runs []*Result) float64 {
	var all []float64
	for _, r := range runs {
		all = append(all, float64(r.Attempts.P99))
	}
	return stats.Median(all)
}
