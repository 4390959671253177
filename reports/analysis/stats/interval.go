package stats

import "math"

// Interval is a mean with the half-width of a confidence interval.
type Interval struct {
	Mean float64 `json:"mean"`
	Half float64 `json:"half_width"`
}

// NoInterval is the half-width of a mean for which no confidence interval can be estimated.
const NoInterval = -1

// Mean95 returns the 95% confidence interval of the mean of independent values, as results store it.
// The half-width is 0 for fewer than two values.
func Mean95(values []float64) Interval {
	n := float64(len(values))
	switch len(values) {
	case 0:
		return Interval{}
	case 1:
		return Interval{Mean: values[0]}
	}
	mean, squares := MeanAndSquares(values)
	sd := math.Sqrt(squares / (n - 1))
	return Interval{Mean: mean, Half: float64(Student95(len(values)-1)*sd) / math.Sqrt(n)}
}

// Series95 is like Mean95, for an autocorrelated series such as batch means. With a lag-1 autocorrelation of r,
// n values have an effective sample size of n(1−r)/(1+r) (Law, Simulation Modeling and Analysis, section 9.5,
// for a first-order process). If the effective size is below 4, as when a shard has no leader for much of a run,
// the half-width is NoInterval.
func Series95(values []float64) Interval {
	const minEffective = 4
	i := Mean95(values)
	n, r := float64(len(values)), Autocorrelation(values)
	if r <= 0 {
		return i
	}
	effective := n * (1 - r) / (1 + r)
	if effective < minEffective {
		i.Half = NoInterval
		return i
	}
	i.Half *= math.Sqrt(n/effective) * Student95(int(effective)-1) / Student95(len(values)-1)
	return i
}

// Autocorrelation estimates the lag-1 autocorrelation of a series. It returns 0 if the series is constant.
func Autocorrelation(values []float64) float64 {
	if len(values) == 0 {
		return 0
	}
	mean, squares := MeanAndSquares(values)
	if squares == 0 {
		return 0
	}
	products := 0.0
	for at := 1; at < len(values); at++ {
		products += float64((values[at] - mean) * (values[at-1] - mean))
	}
	return products/squares + 1/float64(len(values)) // the plain estimate has a bias of about −1/n
}

// Ratio95 estimates Σy / Σx over a series of batches, and also returns Σx. The mean of the batches' own
// ratios would overweight those with a small x, so the interval is that of the residuals y − ratio·x
// (the delta method).
func Ratio95[B any](batches []B, of func(*B) (y, x uint64)) (i Interval, sumX float64) {
	mean, residuals, sumX := RatioResiduals(batches, of)
	if sumX == 0 {
		return Interval{Half: NoInterval}, 0
	}
	return Interval{mean, Series95(residuals).Half}, sumX
}

// RatioResiduals returns Σy / Σx, the residuals on which Ratio95 rests, and Σx. All are zero if Σx is.
func RatioResiduals[B any](batches []B, of func(*B) (y, x uint64)) (mean float64, residuals []float64, sumX float64) {
	sumY := 0.0
	for at := range batches {
		y, x := of(&batches[at])
		sumY, sumX = sumY+float64(y), sumX+float64(x)
	}
	if sumX == 0 {
		return 0, nil, 0
	}
	mean, residuals = sumY/sumX, make([]float64, len(batches))
	for at := range batches {
		y, x := of(&batches[at])
		residuals[at] = (float64(y) - float64(mean*float64(x))) * float64(len(batches)) / sumX
	}
	return mean, residuals, sumX
}

// WilsonHalf returns the longer side of the Wilson score interval of a proportion p in n trials, at z
// standard errors. Unlike the normal approximation, it does not shrink to 0 when events are rare.
func WilsonHalf(p, n, z float64) float64 {
	k := z * z / n
	return (math.Abs(float64(k*(0.5-p))) + math.Sqrt(k*(float64(p*(1-p))+float64(k/4)))) / (1 + k)
}

// WilsonEnds returns the ends of the Wilson score interval of p whose longer side is half. That side points towards 1/2,
// and the odds of p are the geometric mean of the odds of the ends.
func WilsonEnds(p, half float64) (low, high float64) {
	if p > 0.5 {
		low, high = WilsonEnds(1-p, half)
		return 1 - high, 1 - low
	}
	high = min(p+half, 1)
	weight := float64(p * p * (1 - high))
	return Ratio(weight, weight+float64((1-p)*(1-p)*high)), high
}

// DifferenceError returns the standard error of the difference between the proportions p of m trials and q of n trials,
// under the hypothesis that they estimate the same probability.
func DifferenceError(p, m, q, n float64) float64 {
	pooled := (float64(p*m) + float64(q*n)) / (m + n)
	return math.Sqrt(pooled * (1 - pooled) * (1/m + 1/n))
}
