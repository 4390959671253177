package stats

import "math"

// StudentAbove returns P(T > t) for Student's t distribution with df degrees of freedom (Abramowitz and
// Stegun 1964, 26.7.3 and 26.7.4).
func StudentAbove(t float64, df int) float64 {
	angle := math.Atan(t / math.Sqrt(float64(df)))
	cos := math.Cos(angle)
	term, sum, from := 1.0, 0.0, 2
	if df%2 == 1 {
		term, from = cos, 3
	}
	for i := from; i <= df; i += 2 {
		sum += term
		term *= float64(i-1) / float64(i) * cos * cos
	}
	within := math.Sin(angle) * sum // P(−t < T < t)
	if df%2 == 1 {
		within = (angle + within) * 2 / math.Pi
	}
	return (1 - within) / 2
}

// StudentQuantile returns the t for which P(T > t) equals above, a probability below 0.5.
func StudentQuantile(above float64, df int) float64 {
	low, high := 0.0, 1.0
	for StudentAbove(high, df) > above {
		low, high = high, 2*high
	}
	for range 50 {
		if middle := (low + high) / 2; StudentAbove(middle, df) > above {
			low = middle
		} else {
			high = middle
		}
	}
	return high
}

// Student95 returns the critical value of Student's t for a two-sided 95% confidence interval. The last bits of
// StudentQuantile differ between processors, so the value is rounded to three decimals. Above 30 degrees of
// freedom, it is approximated by the first terms of the quantile's series expansion in 1/df.
func Student95(df int) float64 {
	if df <= len(rounded95) {
		return rounded95[df-1]
	}
	return 1.95996 + 2.3722/float64(df) + 2.8225/float64(df*df)
}

var rounded95 = func() (quantiles [30]float64) {
	for i := range quantiles {
		quantiles[i] = math.Round(1000*StudentQuantile(0.025, i+1)) / 1000
	}
	return quantiles
}()
