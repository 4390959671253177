package plot

import (
	"cmp"
	"math"

	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/stats"
	"interleave/reports/render/draw"
	"interleave/reports/result"
)

// ColumnMM is the printed width of draw.Width: that of one column in a two-column paper.
const ColumnMM = 85.0

// wideRange is the ratio of the highest value to the lowest from which an axis may be logarithmic.
const wideRange = 8

// Extent is the range of values that an axis must cover. The zero value is empty.
type Extent struct {
	Wanted dimension.Scale // the user's choice, if any

	lowest, highest float64 // of the positive means
	least, most     float64 // of the confidence intervals
	negative        float64 // the lowest mean if it is negative, as a loss of throughput can be
	zero            bool    // some mean is 0
	// proportional says that a line on a logarithmic x-axis grows nearly in proportion to x.
	proportional bool
}

// Add extends the range to a value with a symmetric interval.
func (e *Extent) Add(v result.Interval) { e.Cover(Symmetric(v)) }

// Cover extends the range to an estimate.
func (e *Extent) Cover(v Estimate) {
	e.most, e.negative = max(e.most, v.High), min(e.negative, v.Mean)
	if v.Mean <= 0 {
		e.zero = true
		return
	}
	low := v.Floor()
	e.lowest, e.highest, e.least = min(cmp.Or(e.lowest, v.Mean), v.Mean), max(e.highest, v.Mean), min(cmp.Or(e.least, low), low)
}

// Empty reports whether nothing above 0 has been added.
func (e *Extent) Empty() bool { return e.most == 0 }

// AddGrowth considers a line whose means at the first and at the last of xs are given.
func (e *Extent) AddGrowth(xs []dimension.Value, first, last float64) {
	at := magnitudes(xs)
	if len(at) == len(xs) && logarithmic(xs) && first > 0 && last/first >= at[len(at)-1]/at[0]/2 {
		e.proportional = true
	}
}

// Scale returns the scale of the values, with at most the given number of linear steps.
//
// It starts at 0, except that lines may have a logarithmic one: for times that span a wide range, and for a rate that
// grows in proportion to a logarithmic x, which would otherwise look exponential. Wanted overrides this
// choice, but cannot put a mean of 0 on a logarithmic scale.
func (e *Extent) Scale(unit metric.Unit, lines bool, steps, start, end float64) *draw.Scale {
	const emptyShare = 0.1
	wide := unit == metric.Time && e.highest > wideRange*e.lowest
	switch {
	case e.Wanted == dimension.Log && !e.zero && !e.Empty():
		const margin = 1.1 // The shortest bar must have a length.
		most := e.most
		if unit == metric.Share {
			most = min(most, 1)
		}
		return draw.ByFactors(e.least/margin, most, start, end)
	case e.Wanted == "" && lines && (wide || unit == metric.Rate && e.proportional && !e.zero):
		return draw.ByFactors(e.least, e.most, start, end)
	case lines && e.negative < 0:
		return draw.Covering(e.negative, e.most, steps, start, end)
	case unit == metric.Share && e.highest == 0: // The intervals around 0 must not fill the chart.
		return draw.UpTo(min(max(e.most, emptyShare), 1), steps, start, end)
	case unit == metric.Share:
		return draw.UpTo(min(e.most, 1), steps, start, end)
	default:
		return draw.UpTo(e.most, steps, start, end)
	}
}

// XScale places the values of a dimension. A value that removes a limit lies beyond the end of the numbers.
type XScale struct {
	*draw.Scale
	Beyond float64 // the position of such a value
	Zero   float64 // the position of 0 if the scale is logarithmic, which is before its start
}

// Of returns the position of a value.
func (s XScale) Of(v dimension.Value) float64 { return s.Place(v.Position().Magnitude) }

// Place returns the position of a magnitude.
func (s XScale) Place(x float64) float64 {
	switch {
	case math.IsInf(x, 1):
		return s.Beyond
	case x == 0 && s.Logarithmic:
		return s.Zero
	default:
		return s.At(x)
	}
}

// NewXScale returns the scale for the ascending values of a line, with a tick at each.
func NewXScale(xs []dimension.Value, start, end float64) XScale {
	const crowded = 100 // over this range, a linear axis would put most values on top of 0
	at, zero, beyond := magnitudes(xs), start, end
	if len(at) > 2 && at[0] == 0 && at[len(at)-1] >= crowded*at[1] && logarithmic(xs[1:]) {
		xs, at, start = xs[1:], at[1:], start+(end-start)/5
	}
	if len(at) < len(xs) {
		const gap, margin = 0.27, 0.06 // as fractions of the axis; the label is wider than a number
		beyond, end = end-float64(margin*(end-start)), end-float64(gap*(end-start))
	}
	s := &draw.Scale{From: at[0], To: at[len(at)-1], Start: start, End: end, Marks: at, Logarithmic: logarithmic(xs)}
	if s.From == s.To { // A scale needs a range.
		s.To += max(math.Abs(s.To), 1)
	}
	return XScale{s, beyond, zero}
}

// magnitudes returns the finite magnitudes of values.
func magnitudes(xs []dimension.Value) (all []float64) {
	for _, v := range xs {
		if x := v.Position().Magnitude; !math.IsInf(x, 1) {
			all = append(all, x)
		}
	}
	return all
}

// logarithmic reports whether the values span a wide range, and would crowd at the low end of a linear axis.
func logarithmic(xs []dimension.Value) bool {
	at := magnitudes(xs)
	from, to := at[0], at[len(at)-1]
	return !xs[0].Dimension().Proportional() && from > 0 && to >= wideRange*from && stats.Median(at)-from < (to-from)/3
}
