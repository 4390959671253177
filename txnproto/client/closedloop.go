package client

import (
	"time"

	"interleave/sim/event"
	"interleave/txnproto"
)

// startSpread is over how long a closed loop's clients begin, so that they do
// not march in step from the first nanosecond.
const startSpread = time.Millisecond

// pause has a client of a closed loop begin its next request after d.
func (c *Clients) pause(s *session, d time.Duration) {
	now := c.loop.Now()
	c.wakes[s.id] = now + min(event.Time(d), event.Never-now)
	c.pauses += c.wakes[s.id].Sub(now)
	c.loop.At(c.wakes[s.id], c.hStart, uint64(s.id))
}

// Paused is how long the clients of a closed loop have paused between requests, together.
func (c *Clients) Paused() time.Duration {
	sum := c.pauses
	for _, wake := range c.wakes {
		sum -= max(wake.Sub(c.loop.Now()), 0)
	}
	return sum
}

// StartClient sets one client of a closed loop going now. It is for whoever decides
// the order of arrivals, instead of Start.
func (c *Clients) StartClient(id txnproto.ClientID) { c.start(uint64(id)) }

func (c *Clients) start(i uint64) {
	done := c.cfg.PerClient > 0 && c.sessions[i].request.seq >= uint64(c.cfg.PerClient) ||
		c.cfg.Total > 0 && c.requests >= uint64(c.cfg.Total)
	if !c.closing && !done {
		c.sessions[i].request.open(c.loop.Now())
	}
}
