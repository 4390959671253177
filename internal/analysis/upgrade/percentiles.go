package upgrade

import (
	"interleave/internal/analysis/percentile"
	"interleave/internal/analysis/stats"
	"interleave/reports/result"
)

func copyHistograms(stored, repeated *result.Result) {
	if !stored.LacksHistograms() {
		return
	}
	eachClass(stored, repeated, func(stored, repeated *result.Class) {
		stored.LatencyHistogram, stored.UnfinishedHistogram = repeated.LatencyHistogram, repeated.UnfinishedHistogram
	})
}

var nearestRank = change{release: "0.7", redefined: copyPercentiles, measurements: "some percentiles"}

// SameLatency reports whether two results have the same latency, apart from the percentiles to which their releases
// give different ranks.
func SameLatency(a, b *result.Result) bool {
	if nearestRank.isAfter(b.Version) {
		a, b = b, a
	}
	older := a.Latency
	if nearestRank.isAfter(a.Version) && !nearestRank.isAfter(b.Version) {
		new(rankCorrection).latency(&older, &b.Latency)
	}
	return older == b.Latency
}

// copyPercentiles covers release 0.7, which rounds the rank of a percentile up instead of to the nearest integer. A
// percentile whose rank is the same under both rules is still compared, and any other must not have fallen.
func copyPercentiles(stored, repeated *result.Result) bool {
	var c rankCorrection
	p99 := stored.Latency.P99NS
	c.latency(&stored.Latency, &repeated.Latency)
	if stored.Latency.P99NS != p99 {
		stored.AgeRatio = stats.Ratio(stored.Latency.P99NS, stored.Latency.P50NS)
	}
	c.latency(&stored.AttemptLatency, &repeated.AttemptLatency)
	c.percentile(99, stored.Committed, &stored.Attempts.P99, repeated.Attempts.P99)
	eachClass(stored, repeated, func(stored, repeated *result.Class) {
		c.latency(&stored.Latency, &repeated.Latency)
		c.percentile(99, stored.Committed, &stored.Attempts.P99, repeated.Attempts.P99)
	})
	if was, is := stored.Standard, repeated.Standard; was != nil && is != nil {
		for i := range min(len(was.Responses), len(is.Responses)) {
			if c.percentile(90, repeated.Classes[i].Committed, &was.Responses[i].P90NS, is.Responses[i].P90NS) {
				was.Responses[i] = is.Responses[i] // It may now miss its limit.
			}
		}
	}
	// The ends of this interval are percentiles too, and their ranks were not stored.
	if was, is := stored.Confidence.P99NS, repeated.Confidence.P99NS; was != nil && is != nil && *was != *is {
		*was = *is
		c.changed = true
	}
	// Nor were the ranks in the runs of a search for peak load.
	if was, is := stored.Peak, repeated.Peak; was != nil && is != nil {
		for i := range min(len(was.Curve), len(is.Curve)) {
			c.raise(&was.Curve[i].P99NS, is.Curve[i].P99NS)
		}
	}
	return c.changed
}

// rankCorrection copies the percentiles that a higher rank explains, and records whether there were any.
type rankCorrection struct{ changed bool }

// latency leaves out the median, whose rank is the same under both rules.
func (c *rankCorrection) latency(stored, repeated *result.Latency) {
	c.percentile(90, stored.Count, &stored.P90NS, repeated.P90NS)
	c.percentile(99, stored.Count, &stored.P99NS, repeated.P99NS)
	c.percentile(99.9, stored.Count, &stored.P999NS, repeated.P999NS)
}

// percentile corrects the p-th percentile of n values, and reports whether it changed.
func (c *rankCorrection) percentile(p float64, n uint64, stored *int64, repeated int64) bool {
	formerRank := uint64(float64(p/100*float64(n)) + 0.5)
	return formerRank != percentile.Rank(p, n) && c.raise(stored, repeated)
}

func (c *rankCorrection) raise(stored *int64, repeated int64) bool {
	if *stored >= repeated {
		return false
	}
	*stored = repeated
	c.changed = true
	return true
}
