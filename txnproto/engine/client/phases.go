package client

import (
	"cmp"
	"sort"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/clienthook"
)

// phaseSeqBits is the part of request.seq that counts within a phase.
const phaseSeqBits = 30

// phaseAt returns the index of the phase that is in effect at a time.
func (c *Clients) phaseAt(t event.Time) int {
	if len(c.phases) == 1 {
		return 0
	}
	return sort.Search(len(c.phases), func(i int) bool { return c.phases[i].From > t.Sub(c.started) }) - 1
}

// progressAt describes the run to the generator of a request that has arrived at the given time.
func (c *Clients) progressAt(arrival event.Time) clienthook.Progress {
	return clienthook.Progress{
		Elapsed: arrival.Sub(c.started), Phase: c.phaseAt(arrival),
		Rounds: c.requests / c.generators, HasRounds: true,
	}
}

// startDelay returns how long a client of a closed loop waits when it becomes active in a phase. It begins with a think time,
// because all clients would otherwise start their first requests at once.
func (c *Clients) startDelay(id txnproto.ClientID, phase int) time.Duration {
	spread := rng.Hash(c.startKey, uint64(phase)<<40|uint64(id)) % uint64(cmp.Or(c.cfg.StartSpread, clienthook.StartSpread))
	return time.Duration(spread) + c.phases[phase].Think.At(rng.Hash(c.thinkKey, uint64(id)<<40|uint64(phase)<<phaseSeqBits))
}

// wakeTime returns when a client that now begins a pause of length d issues its next request, or event.Never. A client sleeps
// through the phases in which it is not active. If the think time changes during the pause, the rest is scaled with it, so
// that the new phase takes effect at once.
func (c *Clients) wakeTime(id txnproto.ClientID, d time.Duration) event.Time {
	after := func(t event.Time, d time.Duration) event.Time { return t + min(event.Time(d), event.Never-t) }
	wake := after(c.loop.Now(), d)
	for i := c.phaseAt(c.loop.Now()); ; i++ {
		p := &c.phases[i]
		if int(id) >= p.Clients {
			wake = event.Never
		}
		if i+1 == len(c.phases) {
			return wake
		}
		next := &c.phases[i+1]
		switch begins := c.started.Add(next.From); {
		case wake < begins:
			return wake
		case int(id) >= p.Clients:
			wake = after(begins, c.startDelay(id, i+1))
		case p.Think.Mean() > 0 && next.Think.Mean() != p.Think.Mean():
			rest := float64(float64(wake.Sub(begins)) * (float64(next.Think.Mean()) / float64(p.Think.Mean())))
			wake = after(begins, time.Duration(min(rest, float64(rng.LongestParam))))
		}
	}
}
