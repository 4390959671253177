package sensreport

import "interleave/reports/result"

// Ratio is the factor by which one value is better than another, with its 95% confidence interval. It is between
// 1/MaxRatio and MaxRatio.
type Ratio struct {
	Value float64 `json:"value"` // the factor by which one value is better than another, from 0.01 to 100
	Low   float64 `json:"low"`   // the lower end of its 95% confidence interval; 0.01 if there is no interval
	High  float64 `json:"high"`  // the upper end; 100 if there is no interval
	Seeds int     `json:"seeds"` // the number of seeds on which it was measured
}

// MaxRatio also stands for a lead over a protocol that makes no progress.
const MaxRatio = 100

// NewRatio limits an estimate to the range of a Ratio.
func NewRatio(x result.Interval, seeds int) Ratio {
	bounded := func(x float64) float64 { return min(max(x, 1.0/MaxRatio), MaxRatio) }
	if !x.Known() {
		return Ratio{bounded(x.Mean), 1.0 / MaxRatio, MaxRatio, seeds}
	}
	return Ratio{bounded(x.Mean), bounded(x.Mean - x.Half), bounded(x.Mean + x.Half), seeds}
}

// Extent returns the ratio with an interval that is only its value, if it has no confidence interval.
func (x Ratio) Extent() Ratio {
	if x.Low == 1.0/MaxRatio && x.High == MaxRatio {
		x.Low, x.High = x.Value, x.Value
	}
	return x
}

// BelowOne reports whether the ratio is less than 1, with any confidence interval. For a margin, the runner-up then leads.
func (x *Ratio) BelowOne() bool { return x.Extent().High < 1 }

func (x Ratio) overlaps(y Ratio) bool {
	return x.Extent().Low <= y.Extent().High && y.Extent().Low <= x.Extent().High
}
