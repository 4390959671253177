package collect

import (
	"github.com/HdrHistogram/hdrhistogram-go"

	"interleave/reports/analysis/percentile"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

const (
	maxLatency  = percentile.MaxLatency
	maxAttempts = int64(1) << 31
)

// histogram records values from 1 to a bound, with three significant digits. Larger values are recorded
// as the bound, but sum and max stay exact.
type histogram struct {
	// h is nil in a sparse histogram, whose values are in recent and older instead. That is slower and cannot be reset or added,
	// but an empty h takes 300 kB.
	h        *hdrhistogram.Histogram
	recent   []int64
	older    percentile.Histogram
	bound    int64
	sum, max int64
}

func newHistogram(bound int64) histogram {
	return histogram{h: hdrhistogram.New(1, bound, 3), bound: bound}
}

// record adds v. REQUIRES: v >= 0.
func (h *histogram) record(v int64) {
	const maxRecent = 4096
	h.sum += v
	h.max = max(h.max, v)
	if h.h == nil {
		if h.recent = append(h.recent, min(v, h.bound)); len(h.recent) == maxRecent {
			h.sparse()
		}
	} else if err := h.h.RecordValue(min(v, h.bound)); err != nil {
		panic("reports: " + err.Error())
	}
}

// sparse returns all values of a sparse histogram.
func (h *histogram) sparse() percentile.Histogram {
	if len(h.recent) > 0 {
		h.older, h.recent = percentile.Merge(h.older, percentile.Of(h.recent...)), h.recent[:0]
	}
	return h.older
}

func (h *histogram) reset() {
	h.h.Reset()
	h.sum, h.max = 0, 0
}

func (h *histogram) add(o *histogram) {
	if o.count() == 0 {
		return // Merge would visit every bucket
	}
	h.h.Merge(o.h)
	h.sum += o.sum
	h.max = max(h.max, o.max)
}

// at returns the p-th percentile. The histogram gives the upper end of a bucket, so the value is capped at the
// exact maximum.
func (h *histogram) at(p float64) int64 {
	if h.h == nil {
		return min(h.sparse().At(p), h.max)
	}
	// The library rounds a rank to the nearest integer instead of up, so it is given the percentile of a whole rank.
	n := uint64(h.count())
	return min(h.h.ValueAtPercentile(100*stats.Ratio(percentile.Rank(p, n), n)), h.max)
}

// encode returns the histogram as results store it.
func (h *histogram) encode() string {
	if h.h == nil {
		return h.sparse().Encode()
	}
	return percentile.OfCounts(h.h.Export().Counts).Encode()
}

func (h *histogram) count() int64 {
	if h.h == nil {
		return int64(h.sparse().Count())
	}
	return h.h.TotalCount()
}

func (h *histogram) latencySummary() result.Latency {
	n := h.count()
	if n == 0 {
		return result.Latency{}
	}
	return result.Latency{
		Count: uint64(n), MeanNS: h.sum / n, SumNS: h.sum, MaxNS: h.max,
		P50NS: h.at(50), P90NS: h.at(90), P99NS: h.at(99), P999NS: h.at(99.9),
	}
}

func (h *histogram) attemptsSummary() result.Attempts {
	return result.Attempts{P50: h.at(50), P99: h.at(99), Max: h.max, Mean: stats.Ratio(h.sum, h.count())}
}
