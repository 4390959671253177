package webexperiment

import (
	"math"
	"slices"
	"strconv"
	"unicode/utf8"

	"interleave/cmd/internal/webtext"
	"interleave/internal/base/units"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/metric"
	"interleave/reports/render/draw"
	"interleave/reports/render/plot"
)

// valueScale is the axis of a metric's values.
type valueScale struct {
	*draw.Scale
	unit   metric.Unit
	format func(float64) string
}

// newValueScale returns a scale from 0 to 1, with few enough ticks for a narrow chart.
func newValueScale(e plot.Extent, unit metric.Unit, format func(float64) string, lines bool) valueScale {
	const steps, maxLogTicks = 5, 6
	s := valueScale{e.Scale(unit, lines, steps, 0, 1), unit, format}
	if s.Logarithmic && len(s.Marks) > maxLogTicks {
		s.Marks = slices.DeleteFunc(s.Marks, func(v float64) bool { return !isPowerOfTen(v) })
	}
	if e.Empty() && unit != metric.Share {
		s.Marks = []float64{0}
	}
	return s
}

func isPowerOfTen(v float64) bool { return math.Abs(math.Log10(v)-math.Round(math.Log10(v))) < 1e-6 }

func (s valueScale) ticks() (all []tick) {
	for _, v := range s.Marks {
		all = append(all, tick{s.position(v), tickLabel(v, s.unit)})
	}
	return all
}

func (s valueScale) position(v float64) float64 { return rounded(s.At(v)) }

// rounded shortens a position, which stays precise to a fraction of a pixel.
func rounded(at float64) float64 { return math.Round(1e4*at) / 1e4 }

func (s valueScale) estimate(v plot.Estimate) value {
	low, high, open := v.On(s.Scale)
	return value{Text: s.format(v.Mean), Mark: &mark{s.position(v.Mean), rounded(low), rounded(high), open}}
}

// tickLabel formats a round value without trailing zeros.
func tickLabel(v float64, unit metric.Unit) string {
	number := func(x float64) string { return strconv.FormatFloat(x, 'g', 6, 64) }
	switch {
	case unit == metric.Share:
		return number(100*v) + "%"
	case v == 0:
		return "0"
	case unit == metric.Time && v >= 1e9-1:
		return number(v/1e9) + " s"
	case unit == metric.Time && v >= 1e6-1:
		return number(v/1e6) + " ms"
	case unit == metric.Time:
		return number(v/1e3) + " µs"
	case v >= 1e6:
		return number(v/1e6) + " M"
	case v >= 1000:
		return units.Count(uint64(math.Round(v)))
	default:
		return number(v)
	}
}

// placePoints positions the ascending values of a line, and says which of their labels fit.
func placePoints(xs []dimension.Value) (points []point) {
	const characterWidth = 7.0 / 160                      // as a fraction of the narrowest axis
	scale, free := plot.NewXScale(xs, 0, 1), math.Inf(-1) // free is where the last label ends
	for _, x := range xs {
		p := point{At: rounded(scale.Of(x)), Label: webtext.SweptValue(x.Dimension(), x.Position().Number)}
		half := characterWidth * float64(utf8.RuneCountInString(p.Label)+1) / 2
		if p.Tick = p.At-half >= free; p.Tick {
			free = p.At + half
		}
		points = append(points, p)
	}
	return points
}
