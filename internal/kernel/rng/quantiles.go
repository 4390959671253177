package rng

import (
	"math"

	"interleave/internal/base/memo"
)

// quantiles approximates a quantile function by one cubic polynomial for each of a number of equally
// likely cells. Evaluating it takes a tenth of the time of the exact function. Each cubic interpolates the
// exact values at 0, 1/3, 2/3 and 1 of its cell. In the tails, where that is not within quantileError, the
// exact function is used.
type quantiles struct {
	cells [1 << quantileBits]cubic
}

// cubic is c[0] + c[1]·t + c[2]·t² + c[3]·t³ for t from 0 to 1.
type cubic [4]float64

// noCubic marks a cell that needs the exact function. Its value is negative everywhere.
var noCubic = cubic{-1}

const (
	quantileBits = 7
	// quantileError is the largest relative error. It is too small to be detected by the number of draws
	// in any run.
	quantileError = 1. / (1 << 20)
)

// tabulate returns the table for a quantile function of the random word u. The function must be positive
// and increasing.
func tabulate(exact func(u uint64) float64) *quantiles {
	const width = 1 << (64 - quantileBits)
	q := new(quantiles)
	for i := range q.cells {
		first := uint64(i) * width
		at := func(num, den uint64) float64 { return exact(first + width/den*num) }
		last := exact(first + (width - 1))
		c := through(at(0, 1), at(1, 3), at(2, 3), last)
		for k := uint64(1); k < 12; k++ {
			want := at(k, 12)
			if off := math.Abs(c.at(float64(k)/12) - want); !(off <= float64(quantileError*want)) {
				c = noCubic
				break
			}
		}
		q.cells[i] = c
	}
	q.cells[len(q.cells)-1] = noCubic // the quantile function is unbounded in the last cell
	return q
}

// through returns the cubic with the given values at 0, 1/3, 2/3 and 1.
func through(y0, y1, y2, y3 float64) cubic {
	// Each product is converted explicitly, which prevents a fused multiply-add.
	return cubic{
		y0,
		(float64(18*y1) - float64(11*y0) + (float64(2*y3) - float64(9*y2))) / 2,
		float64(9*(float64(2*y0)-float64(5*y1)+(float64(4*y2)-y3))) / 2,
		float64(9*(y3-y0+float64(3*(y1-y2)))) / 2,
	}
}

func (c *cubic) at(t float64) float64 {
	return c[0] + float64(t*(c[1]+float64(t*(c[2]+float64(t*c[3])))))
}

// at returns the quantile of the random word u, or a negative number if its cell needs the exact function.
func (q *quantiles) at(u uint64) float64 {
	return q.cells[u>>(64-quantileBits)].at(float64(float64(int64(u<<quantileBits>>12)) * (1. / (1 << 52))))
}

// unitExponential is the table of the exponential distribution of mean 1.
var unitExponential = tabulate(exactExponential)

// lognormals has the tables by sigma. Checking one spec parses its distributions many times.
var lognormals memo.Cache[float64, *quantiles]

// unitLognormal returns the table of the lognormal distribution of median 1.
func unitLognormal(sigma float64) *quantiles {
	q, found := lognormals.Get(sigma)
	if !found {
		q = tabulate(func(u uint64) float64 { return exactLognormal(sigma, u) })
		lognormals.Put(sigma, q)
	}
	return q
}

func exactExponential(u uint64) float64 { return -ln(unit(^u)) }

func exactLognormal(sigma float64, u uint64) float64 { return exp(float64(sigma * normal(u))) }
