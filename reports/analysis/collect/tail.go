package collect

import (
	"math"
	"math/bits"
	"time"

	"interleave/internal/kernel/event"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

// coarseHistogram counts the latencies of one batch, in four bins for each power of two.
type coarseHistogram [4 * 64]uint32

func coarseBin(latency time.Duration) int {
	shift := max(bits.Len64(uint64(latency))-3, 0)
	return 4*shift + int(latency>>shift)
}

// from counts the latencies in bin and above.
func (h *coarseHistogram) from(bin int) uint64 {
	var n uint64
	for _, count := range h[bin:] {
		n += uint64(count)
	}
	return n
}

// tailIntervals adds the confidence intervals of the p99 latency and of the starved, late and missed shares to r.
func (s batches) tailIntervals(r *result.Result, now event.Time, latency *histogram) {
	setTailIntervals(r, latency, s.regroup(now), stats.Ratio95)
}

// ratioEstimator is stats.Ratio95, or a function like it.
type ratioEstimator func(batches []batch, of func(*batch) (y, x uint64)) (_ stats.Interval, sumX float64)

// setTailIntervals is tailIntervals for any batches. full is nil if they are too few.
func setTailIntervals(r *result.Result, latency *histogram, full []batch, estimate ratioEstimator) {
	c := &r.Confidence
	c.P99NS, c.Starved = &result.Interval{Mean: float64(r.Latency.P99NS), Half: stats.NoInterval}, &result.Interval{Mean: r.Starved, Half: stats.NoInterval}
	if r.Late != nil {
		c.Late = &result.Interval{Mean: *r.Late, Half: stats.NoInterval}
	}
	if r.Missed != nil {
		c.Missed = &result.Interval{Mean: *r.Missed, Half: stats.NoInterval}
	}
	if full == nil || !c.LatencyNS.Known() { // if latency drifts, so does its tail
		return
	}
	if z, ok := clusteredQuantile(full, estimate, func(b *batch) (uint64, uint64) { return b.starved, b.ended }); ok {
		c.Starved.Half = stats.WilsonHalf(r.Starved, float64(r.Requests()), z)
	}
	if z, ok := clusteredQuantile(full, estimate, func(b *batch) (uint64, uint64) { return b.late, b.ended }); ok && c.Late != nil {
		c.Late.Half = stats.WilsonHalf(c.Late.Mean, float64(r.Requests()), z)
	}
	if z, ok := clusteredQuantile(full, estimate, (*batch).missedRatio); ok && c.Missed != nil {
		c.Missed.Half = stats.WilsonHalf(c.Missed.Mean, float64(r.Requests()+r.TurnedAway), z)
	}
	// Compute a confidence interval for the share of latencies above p99, and convert its ends to latencies with
	// the histogram. The resulting interval is asymmetric, and its longer side is reported.
	bin := coarseBin(time.Duration(r.Latency.P99NS))
	if bin == coarseBin(time.Duration(latency.at(97))) {
		bin++ // a light tail: this bin holds ordinary requests too
	}
	z, ok := clusteredQuantile(full, estimate, func(b *batch) (uint64, uint64) { return b.latencies.from(bin), b.commits })
	percent := float64(100 * z * math.Sqrt(0.99*0.01/float64(r.Committed)))
	if ok && percent < 1 {
		c.P99NS.Half = float64(max(latency.at(99+percent)-r.Latency.P99NS, r.Latency.P99NS-latency.at(99-percent)))
	}
}

// clusteredQuantile returns the half-width of the 95% confidence interval of a proportion, in binomial
// standard errors: 1.96 for independent events, and more if they cluster in some batches.
func clusteredQuantile(full []batch, estimate ratioEstimator, of func(*batch) (events, trials uint64)) (z float64, ok bool) {
	const normal = 1.96
	i, trials := estimate(full, of)
	binomial := math.Sqrt(i.Mean * (1 - i.Mean) / trials)
	if binomial == 0 {
		return normal, true
	}
	return max(normal, i.Half/binomial), i.Half != stats.NoInterval
}
