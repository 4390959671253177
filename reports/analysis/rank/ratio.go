package rank

import (
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/settings"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

// RatioTo returns the ratio of v's value to that of base. ok is false if either has no valid value, or if that of base
// is not positive.
//
// The ratio is that of the means over the common seeds. Its interval is paired by seed, and comes from the delta method:
// it is the t interval of the residuals y − ratio·x, divided by the mean of x (Cochran, Sampling Techniques, chapter 6).
// There is none with fewer than two common seeds, or if the runs are not in steady state.
func (v *Variant) RatioTo(base *Variant) (ratio result.Interval, ok bool) {
	if !v.Valid() || !base.Valid() || base.Value.Mean <= 0 {
		return result.Interval{Half: stats.NoInterval}, false
	}
	ys, xs := v.paired(base)
	meanX := stats.Mean95(xs).Mean
	if len(xs) < 2 || meanX <= 0 {
		return result.Interval{Mean: v.Value.Mean / base.Value.Mean, Half: stats.NoInterval}, true
	}
	ratio = result.Interval{Mean: stats.Mean95(ys).Mean / meanX, Half: stats.NoInterval}
	if v.Unsteady() || base.Unsteady() {
		return ratio, true
	}
	for i := range ys {
		ys[i] -= float64(ratio.Mean * xs[i])
	}
	m := v.By.Metric()
	bias := max(runset.WindowBias(&m, m.Class, v.Runs), ratio.Mean*runset.WindowBias(&m, m.Class, base.Runs))
	ratio.Half = (stats.Mean95(ys).Half + bias) / meanX
	return ratio, true
}

// paired returns the values of v and of o on their common seeds.
func (v *Variant) paired(o *Variant) (own, other []float64) {
	others := map[settings.Sample]float64{}
	for i, x := range o.samples {
		others[o.Runs[i].Settings().Sample()] = x.Mean
	}
	for i, x := range v.samples {
		if y, ok := others[v.Runs[i].Settings().Sample()]; ok {
			own, other = append(own, x.Mean), append(other, y)
		}
	}
	return own, other
}
