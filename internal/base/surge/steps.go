package surge

import (
	"sort"
	"time"
)

// Steps is a schedule as a step function. The cost of an arrival does not grow with the number of surges.
type Steps []step

// step is the factor that is in effect from the end of the previous step.
type step struct {
	factor float64
	until  time.Duration
}

// Steps returns the step function of s.
func (s Schedule) Steps() (steps Steps) {
	for now := time.Duration(0); len(s) > 0 && now != Forever; {
		factor, until := s.at(now)
		steps, now = append(steps, step{factor, until}), until
	}
	return steps
}

// Stretch returns the time from elapsed until the next arrival, given the gap that was drawn at the base rate. A surge
// speeds up the clock that measures the gap, so exponential gaps give an exact inhomogeneous Poisson process.
func (s Steps) Stretch(elapsed, gap time.Duration) time.Duration {
	if len(s) == 0 {
		return gap
	}
	now, left := elapsed, float64(gap)
	for i := sort.Search(len(s)-1, func(i int) bool { return s[i].until > now }); ; i++ {
		available := float64(s[i].factor * float64(s[i].until-now))
		if left <= available || s[i].until == Forever {
			return now - elapsed + time.Duration(left/s[i].factor)
		}
		left -= available
		now = s[i].until
	}
}
