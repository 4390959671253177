package draw

import "math"

// Scale maps values to positions on an axis.
type Scale struct {
	From, To    float64   // the values at its ends
	Start, End  float64   // the positions of its ends; Start may be the greater
	Marks       []float64 // the values of the ticks
	Logarithmic bool
}

// At returns the position of a value, clamped to the ends of the scale.
func (s *Scale) At(v float64) float64 {
	v = min(max(v, s.From), s.To)
	share := (v - s.From) / (s.To - s.From)
	if s.Logarithmic {
		share = math.Log(v/s.From) / math.Log(s.To/s.From)
	}
	return s.Start + float64(share*(s.End-s.Start))
}

// UpTo returns a linear scale from 0 to a tick at or above the value most. The ticks are 1, 2 or 5 times a power
// of ten apart, and steps limits the number of gaps between them.
func UpTo(most, steps, start, end float64) *Scale {
	if most <= 0 {
		most = 1
	}
	step := roundUp(most / steps)
	s := &Scale{Start: start, End: end, To: float64(step * math.Ceil(most/step-1e-9))}
	s.addTicks(step)
	return s
}

// Between returns a linear scale that ends exactly at from and to, with ticks at round values.
// REQUIRES: from < to.
func Between(from, to, steps, start, end float64) *Scale {
	s := &Scale{From: from, To: to, Start: start, End: end}
	s.addTicks(roundUp((to - from) / steps))
	return s
}

// Covering makes a linear scale that includes both values, with about the given number of round
// steps and a tick at each end.
func Covering(from, to, steps, start, end float64) *Scale {
	if to <= from {
		to = from + 1
	}
	step := roundUp(max((to-from)/steps, math.Abs(to)/1e9)) // a finer step would be lost in rounding
	first := math.Floor(from/step + 1e-9)
	last := max(math.Ceil(to/step-1e-9), first+1)
	s := &Scale{From: float64(first * step), To: float64(last * step), Start: start, End: end}
	s.addTicks(step)
	return s
}

// addTicks puts ticks at the multiples of step.
func (s *Scale) addTicks(step float64) {
	last := math.Floor(s.To/step + 1e-9)
	for i := math.Ceil(s.From/step-1e-9) + 0; i <= last; i++ { // adding 0 turns -0 into 0
		s.Marks = append(s.Marks, i*step)
	}
}

// ByFactors returns a logarithmic scale that includes both values. It has ticks at 1, 2 and 5 times the
// powers of ten or, for a wide range, only at the powers. REQUIRES: 0 < least.
func ByFactors(least, most, start, end float64) *Scale {
	s := &Scale{Start: start, End: end, Logarithmic: true, From: roundDown(least), To: roundUp(most)}
	if s.From == s.To {
		s.To = roundUp(s.To * 1.1)
	}
	for m := s.From; m <= s.To*1.0001; m = roundUp(m * 1.1) {
		s.Marks = append(s.Marks, m)
	}
	if len(s.Marks) > 9 {
		s.Marks = nil
		for e := math.Floor(math.Log10(s.From * 1.0001)); e <= math.Ceil(math.Log10(s.To/1.0001)); e++ {
			s.Marks = append(s.Marks, math.Pow(10, e))
		}
		s.From, s.To = s.Marks[0], s.Marks[len(s.Marks)-1]
	}
	return s
}

// roundUp rounds x up to 1, 2 or 5 times a power of ten.
func roundUp(x float64) float64 {
	power := math.Pow(10, math.Floor(math.Log10(x)))
	for _, n := range []float64{1, 2, 5} {
		if x <= n*power*1.0001 {
			return n * power
		}
	}
	return 10 * power
}

// roundDown rounds x down to 1, 2 or 5 times a power of ten.
func roundDown(x float64) float64 {
	power := math.Pow(10, math.Floor(math.Log10(x)))
	for _, n := range []float64{10, 5, 2} {
		if n*power <= x*1.0001 {
			return n * power
		}
	}
	return power
}
