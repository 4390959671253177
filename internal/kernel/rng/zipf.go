package rng

import "math"

// Zipf draws rank k of [0, n) with a probability proportional to 1/(k+1)^theta, for any theta >= 0.
//
// It uses the method of Hörmann and Derflinger, "Rejection-inversion to generate variates from monotone
// discrete distributions" (ACM TOMACS 6, 1996). A value is drawn from the continuous hat function x^-theta
// by inversion, and rounded to a rank. It is rejected if it falls in the area by which the hat exceeds
// that rank's probability, which happens in at most about one draw in ten. The method needs no table, so
// its cost does not depend on n.
//
// The implementation differs from the paper in two ways. It computes the hat's integral with expm1 and
// ln1p, so that theta = 1 is not a special case and values near it lose no precision. It can also start at
// any rank, and then divides the coordinates by that rank, so that a far tail is as precise as the whole
// distribution.
type Zipf struct {
	n     uint64
	theta float64
	whole zipfRange
	// safe is the squeeze of the rejection test: a point at most this far below its rank is always
	// accepted. Most draws therefore need no second integral.
	safe float64
}

// zipfRange holds the constants for drawing from the ranks first to last. As in the paper, ranks count
// from 1 here.
type zipfRange struct {
	first, last float64
	lo, hi      float64 // the hat's integral at the start of rank first, and at the end of rank last
}

// NewZipf returns a Zipfian chooser over n keys, in which key 0 is the most likely.
//
// REQUIRES: 1 <= n <= MaxKeys, and theta is finite and not negative.
func NewZipf(n uint64, theta float64) *Zipf {
	mustKeys(n)
	if !(theta >= 0) || math.IsInf(theta, 1) {
		panic("rng: theta out of range")
	}
	z := &Zipf{n: n, theta: theta}
	z.whole = z.newRange(1)
	// A point x is accepted for rank k if the hat's integral from x to k+1/2 is at most the rank's weight.
	// For k = 2, that holds for x >= k-safe. Because the hat is convex, it then holds for all larger k
	// too.
	z.safe = 2 - z.inverse(z.integral(2.5)-z.weight(2))
	return z
}

func mustKeys(n uint64) {
	if n == 0 || n > MaxKeys {
		panic("rng: a chooser over no keys, or over more than MaxKeys")
	}
}

func (z *Zipf) newRange(first float64) zipfRange {
	r := zipfRange{first: first, last: float64(z.n)}
	r.lo = z.integral((first+0.5)/first) - 1/first
	r.hi = z.integral((r.last + 0.5) / first)
	return r
}

// weight returns x^-theta.
func (z *Zipf) weight(x float64) float64 { return exp(-float64(z.theta * ln(x))) }

// integral returns the integral of t^-theta from 1 to x:
// (x^(1-theta) - 1)/(1-theta), or ln x where theta is 1.
func (z *Zipf) integral(x float64) float64 {
	l := ln(x)
	return float64(l * expm1Ratio(float64((1-z.theta)*l)))
}

// inverse returns the x whose integral is y.
func (z *Zipf) inverse(y float64) float64 {
	t := float64((1 - z.theta) * y)
	if t <= -1 { // rounding has put y beyond the hat's total integral
		return math.MaxFloat64
	}
	return exp(float64(y * ln1pRatio(t)))
}

// expm1Ratio returns (e^x - 1)/x, and its limit 1 at 0.
func expm1Ratio(x float64) float64 {
	if math.Abs(x) < 1e-8 {
		return 1 + float64(x/2)
	}
	return expm1(x) / x
}

// ln1pRatio returns ln(1+x)/x, and its limit 1 at 0.
func ln1pRatio(x float64) float64 {
	if math.Abs(x) < 1e-8 {
		return 1 - float64(x/2)
	}
	return ln1p(x) / x
}

// N implements Chooser.
func (z *Zipf) N() uint64 { return z.n }

// Next implements Chooser.
func (z *Zipf) Next(s *Stream) uint64 { return z.draw(s, &z.whole) }

// Key implements Chooser.
func (z *Zipf) Key(rank uint64) uint64 { return rank }

// RankFrom implements Chooser.
func (z *Zipf) RankFrom(s *Stream, least uint64) uint64 {
	if least == 0 {
		return z.draw(s, &z.whole)
	}
	r := z.newRange(float64(least + 1))
	return z.draw(s, &r)
}

// maxRejections bounds the rejection loops of the choosers. A loop that accepts one draw in
// ten reaches it with a probability below 1e-45.
const maxRejections = 1000

func (z *Zipf) draw(s *Stream, r *zipfRange) uint64 {
	for range maxRejections {
		u := r.lo + float64(s.Float64()*(r.hi-r.lo))
		x := float64(r.first * z.inverse(u))
		k := min(max(math.Floor(x+0.5), r.first), r.last)
		if k-x <= z.safe {
			return uint64(k) - 1
		}
		v := k / r.first
		if k == r.first || u >= z.integral((k+0.5)/r.first)-z.weight(v)/r.first {
			return uint64(k) - 1
		}
	}
	return uint64(r.first) - 1
}
