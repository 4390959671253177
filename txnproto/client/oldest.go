package client

import "interleave/sim/event"

// OldestAttempt returns when the oldest running attempt began, or the current time if there is
// none. It takes time proportional to the number of sessions.
func (c *Clients) OldestAttempt() event.Time {
	oldest := c.loop.Now()
	for _, s := range c.sessions {
		if s.state.inAttempt() {
			oldest = min(oldest, s.attempt.begin)
		}
	}
	return oldest
}
