package rng

import (
	"math"
	"math/bits"
	"slices"
	"sort"
	"time"

	"interleave/internal/base/param"
	"interleave/internal/base/units"
)

// Shape is the family a Dist belongs to.
type Shape uint8

// The families of Dist.
const (
	ShapeConstant Shape = iota
	ShapeExponential
	ShapeLognormal
	ShapeUniform
	ShapeEmpirical
)

// LongestDraw is the largest value that a Dist returns, about 36 years. It keeps a draw from the far tail
// from overflowing virtual time.
const LongestDraw = time.Duration(1) << 60

// LongestParam is the largest duration that a Dist accepts as a parameter, 1000 hours.
const LongestParam = param.MaxDuration

// MaxSigma limits the sigma of a lognormal distribution.
const MaxSigma = 5.0

// Dist is a distribution of durations. It is small and may be copied, because its tables are immutable.
// The zero Dist is the constant 0.
type Dist struct {
	shape Shape
	a     time.Duration // constant: value; exponential: mean; lognormal: median; uniform: least
	b     uint64        // lognormal: bits of sigma; uniform: greatest - least
	table *empirical
	quick *quantiles // quantile table for a mean (exponential) or median (lognormal) of 1; nil for other shapes
}

// empirical is a list of values, ascending and distinct, with their weights.
type empirical struct {
	values  []time.Duration
	weights []uint64
	// upto[i] is the cumulative probability of values[0] to values[i], in units of 2^-64. A random word
	// selects the first value whose entry exceeds it. The last entry would be 1, and is omitted.
	upto []uint64
	mean time.Duration
}

// Weighted is one value of an empirical distribution.
type Weighted struct {
	Value  time.Duration
	Weight uint64 // 0 counts as 1
}

// Constant returns the distribution that is always d. REQUIRES: d >= 0.
func Constant(d time.Duration) Dist {
	mustParam("value", d)
	return Dist{a: d}
}

// Exponential returns the exponential distribution with the given mean.
//
// REQUIRES: 0 <= mean <= LongestParam. The same holds for the durations of all other distributions.
func Exponential(mean time.Duration) Dist {
	mustParam("mean", mean)
	return Dist{shape: ShapeExponential, a: mean, quick: unitExponential}
}

// Lognormal returns the distribution of median·e^(sigma·Z), Z standard normal.
// Its mean is median·e^(sigma²/2). REQUIRES: 0 <= sigma <= MaxSigma.
func Lognormal(median time.Duration, sigma float64) Dist {
	mustParam("median", median)
	if !(sigma >= 0 && sigma <= MaxSigma) {
		panic("rng: sigma out of range")
	}
	return Dist{shape: ShapeLognormal, a: median, b: math.Float64bits(sigma), quick: unitLognormal(sigma)}
}

// WithMedian returns d with another median. REQUIRES: d is lognormal.
func (d Dist) WithMedian(median time.Duration) Dist {
	mustParam("median", median)
	if d.shape != ShapeLognormal {
		panic("rng: only a lognormal distribution has a median parameter")
	}
	d.a = median
	return d
}

// Scaled returns d with its durations multiplied by a factor, rounded to three digits and at most LongestParam.
// REQUIRES: factor >= 0.
func (d Dist) Scaled(factor float64) Dist {
	scale := func(x time.Duration) time.Duration {
		return min(units.ThreeDigits(time.Duration(math.Round(min(float64(float64(x)*factor), float64(LongestParam))))), LongestParam)
	}
	switch d.shape {
	case ShapeUniform:
		return Uniform(scale(d.a), scale(d.a+time.Duration(d.b)))
	case ShapeEmpirical:
		values := make([]Weighted, len(d.table.values))
		for i, v := range d.table.values {
			values[i] = Weighted{scale(v), d.table.weights[i]}
		}
		return Empirical(values...)
	default:
		d.a = scale(d.a)
		return d
	}
}

// Uniform returns the uniform distribution over the whole nanoseconds from
// least to greatest, both included. REQUIRES: least <= greatest.
func Uniform(least, greatest time.Duration) Dist {
	mustParam("least", least)
	mustParam("greatest", greatest)
	if least > greatest {
		panic("rng: uniform from " + least.String() + " to " + greatest.String())
	}
	return Dist{shape: ShapeUniform, a: least, b: uint64(greatest - least)}
}

// Empirical returns the distribution that takes each value in proportion to
// its weight. Equal values are merged. REQUIRES: at least one value; the
// weights sum to less than 2^62.
func Empirical(values ...Weighted) Dist {
	if len(values) == 0 {
		panic("rng: empirical distribution of no values")
	}
	sorted := slices.Clone(values)
	sort.SliceStable(sorted, func(i, j int) bool { return sorted[i].Value < sorted[j].Value })
	t := new(empirical)
	var total uint64
	for _, v := range sorted {
		mustParam("value", v.Value)
		w := max(v.Weight, 1)
		total += w
		if w >= 1<<62 || total >= 1<<62 {
			panic("rng: weights of an empirical distribution sum to 2^62 or more")
		}
		if n := len(t.values); n > 0 && t.values[n-1] == v.Value {
			t.weights[n-1] += w
			continue
		}
		t.values = append(t.values, v.Value)
		t.weights = append(t.weights, w)
	}
	t.build(total)
	return Dist{shape: ShapeEmpirical, table: t}
}

func (t *empirical) build(total uint64) {
	var sum, hi, lo uint64
	for i, w := range t.weights {
		sum += w
		if i < len(t.weights)-1 {
			q, _ := bits.Div64(sum, 0, total)
			t.upto = append(t.upto, q)
		}
		h, l := bits.Mul64(uint64(t.values[i]), w)
		var carry uint64
		lo, carry = bits.Add64(lo, l, 0)
		hi, _ = bits.Add64(hi, h, carry)
	}
	q, _ := bits.Div64(hi, lo, total)
	t.mean = time.Duration(q)
}

func mustParam(what string, d time.Duration) {
	if d < 0 || d > LongestParam {
		panic("rng: " + what + " of a distribution is " + d.String() + ", want 0 to " + LongestParam.String())
	}
}

// Shape returns the family of d.
func (d Dist) Shape() Shape { return d.shape }

// IsZero reports whether d is the constant 0.
func (d *Dist) IsZero() bool { return d.shape == ShapeConstant && d.a == 0 }

// Equal reports whether d and e are the same distribution.
func (d Dist) Equal(e Dist) bool {
	if d.shape != e.shape || d.a != e.a || d.b != e.b {
		return false
	}
	if d.table == nil || e.table == nil {
		return d.table == e.table
	}
	return slices.Equal(d.table.values, e.table.values) && slices.Equal(d.table.weights, e.table.weights)
}

// Mean returns the mean of d, ignoring that draws are capped at LongestDraw.
func (d Dist) Mean() time.Duration {
	switch d.shape {
	case ShapeConstant, ShapeExponential:
		return d.a
	case ShapeLognormal:
		sigma := math.Float64frombits(d.b)
		return nanoseconds(float64(float64(d.a) * exp(float64(sigma*sigma)/2)))
	case ShapeUniform:
		return d.a + time.Duration(d.b/2)
	case ShapeEmpirical:
		return d.table.mean
	default:
		panic("rng: unknown shape of a distribution")
	}
}

// At returns the value of d for the 64 random bits u, which may come from a stream (see Draw) or from a
// hash. It inverts the distribution function, so a larger u never gives a smaller value. It does not
// allocate.
//
// Exponential and lognormal values have a relative error of at most one millionth.
func (d *Dist) At(u uint64) time.Duration {
	if d.quick != nil {
		if x := d.quick.at(u); x >= 0 {
			return nanoseconds(float64(float64(d.a) * x))
		}
	}
	return d.exact(u)
}

// exact is At without the table of quantiles.
func (d *Dist) exact(u uint64) time.Duration {
	switch d.shape {
	case ShapeConstant:
		return d.a
	case ShapeUniform:
		hi, _ := bits.Mul64(u, d.b+1)
		return d.a + time.Duration(hi)
	case ShapeEmpirical:
		return d.table.at(u)
	case ShapeExponential:
		return nanoseconds(float64(float64(d.a) * exactExponential(u)))
	case ShapeLognormal:
		return nanoseconds(float64(float64(d.a) * exactLognormal(math.Float64frombits(d.b), u)))
	default:
		panic("rng: unknown shape of a distribution")
	}
}

// Draw returns the next value of d from s.
func (d *Dist) Draw(s *Stream) time.Duration { return d.At(s.Uint64()) }

func (t *empirical) at(u uint64) time.Duration {
	lo, hi := 0, len(t.upto)
	for lo < hi {
		mid := int(uint(lo+hi) / 2)
		if u < t.upto[mid] {
			hi = mid
		} else {
			lo = mid + 1
		}
	}
	return t.values[lo]
}

// nanoseconds rounds x to a duration, at most LongestDraw. REQUIRES: x >= 0.
func nanoseconds(x float64) time.Duration {
	if x >= float64(LongestDraw) {
		return LongestDraw
	}
	return time.Duration(x + 0.5) // the conversion truncates, so adding 0.5 rounds to nearest
}
