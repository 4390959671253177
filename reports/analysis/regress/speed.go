package regress

import (
	"math"
	"slices"
	"time"

	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

// Speed compares the CPU time that two programs take for the same runs.
type Speed struct {
	Old, New  time.Duration // the median CPU times
	Factor    float64       // the ratio of new to old time, estimated from the pairs
	Low, High float64       // its 99% confidence interval or, with few pairs, its range
	Pairs     int
	Same      bool    // the runs had equal digests
	Events    float64 // the ratio of new to old events; 0 if unknown
	known     bool    // see HasInterval
}

// slowdown is the smallest ratio of CPU times that counts as slower.
const slowdown = 1.1

// speedAlpha is the error probability on each side of the confidence interval of Factor.
const speedAlpha = 0.005

// MeasureSpeed compares the CPU times of one or more pairs of processes. The two processes of a pair ran
// one right after the other, so other load on the machine affects both. Factor is the Hodges-Lehmann estimate of
// the ratios on a logarithmic scale, which a few outliers hardly affect. oldResults and newResults are the output of
// one of the pairs.
func MeasureSpeed(old, new []time.Duration, oldResults, newResults []*result.Result) Speed {
	logs := make([]float64, len(old))
	for i := range old {
		logs[i] = math.Log(float64(max(new[i], 1)) / float64(max(old[i], 1)))
	}
	center, low, high, known := stats.HodgesLehmann(logs, speedAlpha)
	return Speed{
		Old: stats.Median(old), New: stats.Median(new), Factor: math.Exp(center), Low: math.Exp(low), High: math.Exp(high), Pairs: len(old), known: known,
		Same: slices.EqualFunc(oldResults, newResults, sameRun), Events: eventsOf(oldResults, newResults),
	}
}

// collapse is a slowdown factor so large that a few pairs suffice to confirm it.
const collapse = 2

// Slower reports whether the new program is significantly slower, by a factor of at least slowdown. If Collapsed
// is true, no confidence interval is needed.
func (s *Speed) Slower() bool {
	return s.Factor >= slowdown && s.Low > 1 && (s.known || s.Collapsed())
}

// Collapsed reports whether the new program took more than twice as long in each of at least three
// pairs, so that no more pairs are needed.
func (s *Speed) Collapsed() bool { return s.Pairs >= 3 && s.Low > collapse }

// eventsOf returns the ratio of the new runs' events to the old runs', or 0 if the results lack these
// counts.
func eventsOf(old, new []*result.Result) float64 {
	count := func(runs []*result.Result) (sum float64) {
		for _, r := range runs {
			if r.Wall != nil {
				sum += float64(r.Wall.Events)
			}
		}
		return sum
	}
	if count(old) == 0 {
		return 0
	}
	return count(new) / count(old)
}

// HasInterval reports whether Low and High are a confidence interval, and not just the range.
func (s *Speed) HasInterval() bool { return s.known }
