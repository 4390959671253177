package pgbench

import (
	"math"

	"interleave/internal/kernel/rng"
)

// These functions extend rng.Ln and rng.Exp, which give the same bits on every machine, to the
// domains of C's log, exp and pow. Their last digits can differ from those of a C library.

const minNormal = 0x1p-1022

func logarithm(x float64) float64 {
	switch {
	case x == 0:
		return math.Inf(-1)
	case !(x > 0):
		return math.NaN()
	case math.IsInf(x, 1):
		return x
	case x < minNormal:
		return rng.Ln(float64(x*0x1p52)) - 52*math.Ln2
	default:
		return rng.Ln(x)
	}
}

func exponential(x float64) float64 {
	switch {
	case math.IsNaN(x):
		return x
	case math.Abs(x) > 708: // rng.Exp saturates early
		root := rng.Exp(x / 2)
		return float64(root * root)
	default:
		return rng.Exp(x)
	}
}

// raised returns x to the power of y.
func raised(x, y float64) float64 {
	integral := y == math.Floor(y)
	switch {
	case x == 1, x == -1 && math.IsInf(y, 0):
		return 1
	case integral && math.Abs(y) <= 64:
		r := 1.0
		for range int(math.Abs(y)) {
			r = float64(r * x)
		}
		if y < 0 {
			return 1 / r
		}
		return r
	case x > 0 && y == 0.5:
		return math.Sqrt(x)
	case x < 0 && !integral && !math.IsInf(x, 0):
		return math.NaN()
	}
	r := exponential(float64(y * logarithm(math.Abs(x))))
	if odd := integral && y/2 != math.Floor(y/2); odd {
		return math.Copysign(r, x)
	}
	return r
}
