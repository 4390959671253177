package plot

import (
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/percentile"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
	"interleave/reports/render/draw"
	"interleave/reports/result"
)

// Estimate is a mean with the ends of its confidence interval. If the interval is asymmetric, Half is only its longer
// side. Without an interval, both ends equal the mean.
type Estimate struct {
	result.Interval
	Low, High float64
}

// Symmetric returns the estimate whose interval has the same length on both sides.
func Symmetric(i result.Interval) Estimate {
	half := max(i.Half, 0)
	return Estimate{i, i.Mean - half, i.Mean + half}
}

// Ends completes the interval that Of returns for the runs. Results store only the longer side of an asymmetric interval,
// from which Ends recovers the other.
func (m Measure) Ends(i result.Interval, runs []*result.Result) Estimate {
	switch {
	case i.Half <= 0:
		return Symmetric(i)
	case m.By.Metric().OfRequests:
		return m.shareEnds(i, runs)
	case m.By == rank.ByP99 && len(runs) == 1:
		return p99Ends(i, runs[0])
	case m.By.Metric().Unit == metric.Share && i.Mean >= 0 && i.Mean <= 1: // A t interval does not know the limits of a share.
		return Estimate{i, max(i.Mean-i.Half, 0), min(i.Mean+i.Half, 1)}
	default:
		return Symmetric(i)
	}
}

// shareEnds inverts runset.MetricOver and stats.WilsonHalf.
func (m Measure) shareEnds(i result.Interval, runs []*result.Result) Estimate {
	var betweenSeeds, bias float64
	if len(runs) > 1 {
		share := m.By.Metric()
		var values []float64
		for _, r := range runs {
			value, _ := r.Estimate(share.Class, share.Name)
			values = append(values, value.Mean)
		}
		betweenSeeds, bias = stats.Mean95(values).Half, runset.WindowBias(&share, share.Class, runs)
	}
	low, high := stats.WilsonEnds(i.Mean, i.Half-bias)
	low, high = min(low, i.Mean-betweenSeeds)-bias, max(high, i.Mean+betweenSeeds)+bias
	return Estimate{i, max(low, 0), min(high, 1)}
}

// p99Ends finds the ends in the run's histogram, where they lie equally many requests below and above the percentile.
func p99Ends(i result.Interval, r *result.Result) Estimate {
	var all percentile.Histogram
	for _, k := range r.Classes {
		own, _ := percentile.Decode(k.LatencyHistogram) // ReadJSON has checked it.
		all = percentile.Merge(all, own)
	}
	e := Symmetric(i)
	if len(all) == 0 { // Results before version 0.7 have no histogram.
		return e
	}
	var below, above uint64
	for _, b := range all {
		if ns := float64(min(b.Max(), r.Latency.MaxNS)); ns < e.Low {
			below += b.Count
		} else if ns > e.High {
			above += b.Count
		}
	}
	// The side that spans fewer percentiles is the stored one.
	down, up := 99-stats.Ratio(100*(below+1), all.Count()), 1-stats.Ratio(100*above, all.Count())
	if up <= down {
		e.Low = max(e.Low, float64(all.At(99-up)))
	} else {
		e.High = min(e.High, float64(all.At(99+max(down, 0))))
	}
	return e
}

// arrowEnd is the fraction of the mean at which an open error bar ends.
const arrowEnd = 0.5

// On returns the positions of the ends of the error bar. A symmetric interval can include 0, which a logarithmic scale
// cannot show. The bar is then open: it stops a little below the mean, where it needs an arrowhead instead of a cap.
func (e Estimate) On(s *draw.Scale) (low, high float64, open bool) {
	const rounding = 0.999 // a scale may start just above the value that it was made for
	if s.Logarithmic && e.Low < min(e.Mean, rounding*s.From) {
		return s.At(arrowEnd * e.Mean), s.At(e.High), true
	}
	return s.At(e.Low), s.At(e.High), false
}

// Floor returns the lowest value that a logarithmic scale needs for the error bar of a positive mean.
func (e Estimate) Floor() float64 {
	const longest = 100 // A bar over more than this factor would flatten all lines.
	if e.Low < e.Mean/longest {
		return arrowEnd * e.Mean
	}
	return e.Low
}
