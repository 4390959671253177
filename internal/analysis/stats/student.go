package stats

import "math"

// StudentAbove returns the probability that Student's t is above t (Abramowitz and Stegun
// 1964, 26.7.3 and 26.7.4).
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
	within := math.Sin(angle) * sum // how likely it is between -t and t
	if df%2 == 1 {
		within = (angle + within) * 2 / math.Pi
	}
	return (1 - within) / 2
}

// StudentQuantile returns what Student's t is above with a probability below a half.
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
