package audit

import (
	"math"
	"time"

	"interleave/internal/kernel/rng"
)

// randomSum is a sum of independent random durations, in nanoseconds.
//
// Each term is rounded down to one of a fixed number of quantiles. That keeps the sum a lower bound, and
// gives it a finite variance however heavy the tail is.
type randomSum struct {
	mean, variance float64
	drop           float64 // the most that one term can fall below its mean
}

// term describes one term of a randomSum.
type term struct {
	dist  rng.Dist
	minOf int     // it is the least of this many draws; 0 means 1
	zero  float64 // the probability that it is 0 instead
}

const quantileBits = 9

// add adds n terms.
func (s *randomSum) add(n uint64, t term) {
	if n == 0 || t.dist.IsZero() {
		return
	}
	const quantiles = 1 << quantileBits
	var mean, square float64
	above := 1.0 // the probability that the term is at least the i-th quantile
	for i := range uint64(quantiles) {
		next := 1.0
		for range max(t.minOf, 1) {
			next = float64(next * (1 - float64(i+1)/quantiles))
		}
		x, p := float64(t.dist.At(i<<(64-quantileBits))), float64((above-next)*(1-t.zero))
		mean, square, above = mean+float64(p*x), square+float64(p*float64(x*x)), next
	}
	least := float64(t.dist.At(0))
	if t.zero > 0 {
		least = 0
	}
	s.mean += float64(float64(n) * mean)
	s.variance += float64(float64(n) * max(square-float64(mean*mean), 0))
	s.drop = max(s.drop, mean-least)
}

// lowerBound returns a value that the sum falls below with a probability of at most e⁻²⁵, about 10⁻¹¹,
// by Bernstein's inequality. For constant terms it is the sum, less a margin for rounding.
func (s *randomSum) lowerBound() time.Duration {
	const (
		logOdds  = 25
		rounding = 1 - 1e-9
	)
	slack := math.Sqrt(float64(2*logOdds*s.variance)) + float64(2.0/3*logOdds*s.drop)
	return time.Duration(min(max(float64(s.mean*rounding)-slack, 0), math.MaxInt64/2))
}
