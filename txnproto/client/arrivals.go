package client

import (
	"cmp"
	"strconv"

	"interleave/internal/engine/clienthook"
	"interleave/sim/event"
	"interleave/sim/rng"
	"interleave/txnproto"
)

// arrivalPool is the sessions of an open loop that serve the same arrivals: all of them, or those of one region
// under Config.ArrivalRegions.
type arrivalPool struct {
	source  txnproto.Generator      // nil if the region has no session
	members []txnproto.ClientID     // its sessions among the first Clients.cycle; nil without regions
	backlog fifo[event.Time]        // arrivals waiting for a free session
	idle    fifo[txnproto.ClientID] // sessions without a request, in the order in which they were freed
}

// poolOf returns the pool of a session.
func (c *Clients) poolOf(id txnproto.ClientID) *arrivalPool {
	region := 0
	if c.cfg.ArrivalRegions != nil {
		region = c.cfg.ArrivalRegions.OfClient(int(id))
	}
	for len(c.pools) <= region {
		c.pools = append(c.pools, arrivalPool{})
	}
	return &c.pools[region]
}

// cycle returns the number of clients after which their regions repeat.
func (c *Clients) cycle() int { return cmp.Or(c.cfg.Arrivals.Cycle, len(c.sessions)) }

// arrivalSource returns the generator of a session's pool. It is called for the sessions in order.
func (c *Clients) arrivalSource(w txnproto.Workload, id txnproto.ClientID) txnproto.Generator {
	p := c.poolOf(id)
	switch {
	case p.source != nil:
	case id == 0:
		p.source = w.Generator(c.seed, "arrivals", id)
	case c.cfg.Arrivals.OneGenerator:
		p.source = c.sessions[0].request.gen
	default:
		p.source = w.Generator(c.seed, "arrivals/"+strconv.Itoa(int(id)), id)
	}
	return p.source
}

// fillPools makes all sessions idle. The first arrival of each pool goes to its first session.
func (c *Clients) fillPools() {
	for i := range c.sessions {
		if !c.cfg.Arrivals.Rotate {
			i = len(c.sessions) - 1 - i
		}
		c.poolOf(txnproto.ClientID(i)).idle.push(txnproto.ClientID(i))
	}
	if c.cfg.ArrivalRegions != nil {
		for id := range txnproto.ClientID(c.cycle()) {
			p := c.poolOf(id)
			p.members = append(p.members, id)
		}
	}
}

// drawPool chooses the pool of an arrival, regardless of which sessions are busy. It draws a client from whole
// cycles, and draws again if there are too few clients for that region to have one.
func (c *Clients) drawPool() *arrivalPool {
	if c.cfg.ArrivalRegions == nil {
		return &c.pools[0]
	}
	clients := max(1, len(c.sessions)/c.cycle()) * c.cycle()
	for {
		if p := c.poolOf(txnproto.ClientID(c.arrivals.Uint64n(uint64(clients)))); p.source != nil {
			return p
		}
	}
}

// takeIdle removes an idle session from p. REQUIRES: there is one.
func (c *Clients) takeIdle(p *arrivalPool) txnproto.ClientID {
	if c.cfg.Arrivals.Rotate {
		return p.idle.pop()
	}
	return p.idle.popNewest()
}

// serve starts the request of an arrival on a session of p. The request's origin is drawn from all clients
// that the region could have. Using the session instead would send less load to a slow home shard, whose
// sessions are busy for longer, and none to shards beyond the number of sessions.
func (c *Clients) serve(p *arrivalPool, id txnproto.ClientID, arrival event.Time) {
	if c.cfg.Arrivals.OneGenerator {
		if g, ok := p.source.(clienthook.OriginSetter); ok {
			u := rng.Hash(c.originKey, c.requests)
			g.SetOrigin(u>>32*uint64(c.cycle()) + uint64(p.members[uint32(u)%uint32(len(p.members))]))
		}
	}
	c.sessions[id].request.open(arrival)
}

// queued returns the number of arrivals that wait for a session.
func (c *Clients) queued() (n int) {
	for i := range c.pools {
		n += c.pools[i].backlog.len()
	}
	return n
}

// arrive handles one arrival of the open loop, and schedules the next.
func (c *Clients) arrive(uint64) {
	if c.closing {
		return
	}
	now := c.loop.Now()
	c.loop.After(c.gap.Draw(c.arrivals), c.hArrive, 0)
	p := c.drawPool()
	// Only this pool's backlog counts. Otherwise that of a failed region would grow until all arrivals are rejected.
	if c.cfg.MaxOpen > 0 && c.open-c.openAtDead()+p.backlog.len() >= c.cfg.MaxOpen {
		c.turnedAway++
		if c.OnTurnedAway != nil {
			c.OnTurnedAway()
		}
		return
	}
	if p.idle.len() > 0 {
		c.serve(p, c.takeIdle(p), now)
		return
	}
	p.backlog.push(now)
}
