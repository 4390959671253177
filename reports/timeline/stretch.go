package timeline

import "interleave/sim/event"

// Stretch retains the attempts that overlap a time interval. It implements Keeper, and lets the run
// stop once these have ended.
type Stretch struct {
	From, To event.Time
	Attempts []*Attempt // in the order in which they ended
}

// maxWaitFactor limits how long Stretch and Life keep the run going to let unfinished attempts end. The limit is a
// multiple of the length of the interval that they record.
const maxWaitFactor = 10

// Keep implements Keeper.
func (s *Stretch) Keep(a *Attempt) {
	if a.Begin < s.To && a.End > s.From {
		s.Attempts = append(s.Attempts, copyOf(a))
	}
}

// Enough implements Keeper.
func (s *Stretch) Enough(now, oldest event.Time) bool {
	return oldest >= s.To || now >= s.To.Add(maxWaitFactor*s.To.Sub(s.From))
}
