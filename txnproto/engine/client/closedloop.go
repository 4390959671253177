package client

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// pause schedules the next request of a closed loop's client after the think time d.
func (c *Clients) pause(s *session, d time.Duration) {
	wake := c.wakeTime(s.id, d)
	c.wakes[s.id] = wake
	c.pauses += wake.Sub(c.loop.Now()) // It may overflow, which Paused reverses.
	if wake != event.Never {
		c.loop.At(wake, c.hStart, uint64(s.id))
	}
}

// Paused returns the total think time that the clients of a closed loop have spent between requests. It includes
// the time for which they have slept with a full retry buffer, and the phases in which they were not active.
func (c *Clients) Paused() time.Duration {
	sum := c.pauses
	for _, wake := range c.wakes {
		sum -= max(wake.Sub(c.loop.Now()), 0)
	}
	return sum
}

// Buffered returns the total time that requests have spent in retry buffers; see Config.RetryBuffer.
func (c *Clients) Buffered() time.Duration { return c.buffered.at(c.loop.Now()) }

// StartClient starts one client of a closed loop now. To control the order of arrivals, call StartClient instead
// of Start.
func (c *Clients) StartClient(id txnproto.ClientID) { c.start(uint64(id)) }

func (c *Clients) start(i uint64) {
	switch s := c.sessions[i]; {
	case c.closing:
	case s.retries != nil:
		s.retries.next()
	case c.mayOpen(s):
		s.request.openNext()
	}
}

// mayOpen reports whether Config.PerClient and Config.Total allow s another request.
func (c *Clients) mayOpen(s *session) bool {
	return (c.cfg.PerClient == 0 || s.request.seq < uint64(c.cfg.PerClient)) && (c.cfg.Total == 0 || c.requests < uint64(c.cfg.Total))
}
