// Package quantity scales the values of numeric settings: integers, numbers, durations and distributions of
// durations. It also describes numbers whose text has several readings.
package quantity

import (
	"math"
	"strconv"

	"interleave/internal/kernel/rng"
)

// Quantity is a numeric value of a setting.
type Quantity struct {
	Size  float64 // of a duration or a distribution, the mean in nanoseconds
	whole bool
	dist  *rng.Dist // nil for a number
}

// Parse reads a value. whole says that a number must be an integer. ok is false if the value is not numeric.
func Parse(value string, whole bool) (q Quantity, ok bool) {
	if x, err := strconv.ParseFloat(value, 64); err == nil {
		return Quantity{Size: x, whole: whole}, true
	}
	d, err := rng.ParseDist(value)
	if err != nil {
		return Quantity{}, false
	}
	return Quantity{Size: float64(d.Mean()), dist: &d}, true
}

// Resized returns a value of the same form with another size, rounded to an integer or to three digits.
// REQUIRES: size >= 0, and a duration or a distribution is not 0.
func (q Quantity) Resized(size float64) string {
	switch {
	case q.dist != nil:
		return q.dist.Scaled(size / q.Size).String()
	case q.whole:
		return strconv.FormatFloat(math.Round(size), 'f', 0, 64)
	default:
		rounded, _ := strconv.ParseFloat(strconv.FormatFloat(size, 'g', 3, 64), 64)
		return strconv.FormatFloat(rounded, 'f', -1, 64)
	}
}

// DownAndUp returns a value divided and multiplied by a factor, or nil if it is 0 or not numeric. An integer
// stays at least 1.
func DownAndUp(value string, whole bool, factor float64) []string {
	q, ok := Parse(value, whole)
	if !ok || q.Size <= 0 {
		return nil
	}
	down := q.Size / factor
	if whole {
		down = max(down, 1)
	}
	return []string{q.Resized(down), q.Resized(q.Size * factor)}
}

// Interpolate returns the value at a share of the way between two values: on a logarithmic scale, or on a linear
// one if an end is 0. REQUIRES: the two differ in size, and both or neither is a number.
func Interpolate(from, to Quantity, share float64) string {
	switch {
	case to.Size == 0:
		return from.Resized(from.Size * (1 - share))
	case from.Size == 0:
		return to.Resized(to.Size * share)
	default:
		return to.Resized(from.Size * math.Pow(to.Size/from.Size, share))
	}
}

// Between returns up to n distinct, evenly spaced values strictly between two values, in order from the first.
func Between(from, to Quantity, n int) (values []string) {
	if (from.dist == nil) != (to.dist == nil) || from.Size == to.Size {
		return nil
	}
	last, end := Interpolate(from, to, 0), Interpolate(from, to, 1)
	for i := range n {
		if value := Interpolate(from, to, float64(i+1)/float64(n+1)); value != last && value != end {
			values, last = append(values, value), value
		}
	}
	return values
}

// Ambiguity is text that was read as a list, although its commas may be decimal marks or thousands separators.
type Ambiguity struct {
	Text   string   // as it was given, such as 0,5
	Others []string // the other valid readings, such as 0.5
}
