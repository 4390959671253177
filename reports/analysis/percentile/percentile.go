// Package percentile defines percentiles by the nearest-rank method, and the histogram from which a stored result
// gives any of them. A percentile is in percent, as in 99.9.
package percentile

import (
	"math"
	"math/bits"
)

// Decimals is the number of decimal places of a percentile that count.
const Decimals = 7

// whole is 100%, in units of the last decimal place. Ranks are computed from such integers, because in floating
// point 7% of 100 is slightly more than 7, and would be rounded up to 8.
const whole = 100 * 1e7

func scaled(p float64) uint64 { return uint64(math.Round(float64(p * (whole / 100)))) }

// Rank returns the position, from 1, of the p-th percentile among n sorted values. That is the smallest value that
// at least p percent of them do not exceed. REQUIRES: 0 <= p <= 100.
func Rank(p float64, n uint64) uint64 {
	high, low := bits.Mul64(scaled(p), n)
	rank, remainder := bits.Div64(high, low, whole)
	if remainder > 0 {
		rank++
	}
	return max(rank, 1)
}

// MinSamples returns the number of values that the p-th percentile needs: enough for its shorter tail to hold a
// whole value. With fewer, it is merely the maximum or the minimum. REQUIRES: 0 < p < 100.
func MinSamples(p float64) uint64 {
	tail := min(scaled(p), whole-scaled(p))
	return (whole + tail - 1) / tail
}
