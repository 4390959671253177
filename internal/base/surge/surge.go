// Package surge varies the arrival rate of an open loop over time. The simulated and the real clients share it, so
// that a seed gives both the same arrivals.
package surge

import (
	"math"
	"time"
)

// Forever is the end of a surge that lasts until the end of the run.
const Forever = time.Duration(math.MaxInt64)

// A Surge multiplies the arrival rate by Factor in [From, To). Times count from the start of the clients.
type Surge struct {
	From, To time.Duration
	Factor   float64
}

// A Schedule has the surges of a run, in any order. The factors of overlapping surges multiply.
type Schedule []Surge

// Peak returns the largest factor that is ever in effect.
func (s Schedule) Peak() float64 {
	peak := 1.0
	for _, surge := range s {
		factor, _ := s.at(surge.From)
		peak = max(peak, factor)
	}
	return peak
}

// Excess returns how many seconds of arrivals at the base rate the surges have added by the given time.
func (s Schedule) Excess(by time.Duration) (seconds float64) {
	for now := time.Duration(0); now < by; {
		factor, until := s.at(now)
		seconds += float64((factor - 1) * (min(until, by) - now).Seconds())
		now = until
	}
	return seconds
}

// at returns the factor in effect at a time, and when it next changes.
func (s Schedule) at(now time.Duration) (factor float64, until time.Duration) {
	factor, until = 1, Forever
	for _, surge := range s {
		switch {
		case now < surge.From:
			until = min(until, surge.From)
		case now < surge.To:
			factor *= surge.Factor
			until = min(until, surge.To)
		}
	}
	return factor, until
}
