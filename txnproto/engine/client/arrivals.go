package client

import (
	"cmp"
	"strconv"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/clienthook"
)

// arrivalPool is a group of open-loop sessions that serve the same arrivals. Under Config.ArrivalRegions, each
// region has a pool. Otherwise one pool holds all sessions.
type arrivalPool struct {
	source txnproto.Generator // generates the pool's requests; nil if the region has no session
	// members lists the client IDs below Clients.cycle that belong to the pool's region. It is nil without regions.
	members []txnproto.ClientID
	backlog *arrivalQueue           // arrivals waiting for a free session
	idle    fifo[txnproto.ClientID] // sessions without a request, in the order in which they were freed
}

// poolOf returns the pool of a session.
func (c *Clients) poolOf(id txnproto.ClientID) *arrivalPool {
	region := 0
	if c.cfg.ArrivalRegions != nil {
		region = c.cfg.ArrivalRegions.OfClient(int(id))
	}
	for len(c.pools) <= region {
		c.pools = append(c.pools, arrivalPool{backlog: newArrivalQueue(c, len(c.pools))})
	}
	return &c.pools[region]
}

// cycle returns the period of the assignment of clients to regions: clients i and i+cycle are in the same region.
func (c *Clients) cycle() int { return cmp.Or(c.cfg.Arrivals.Cycle, len(c.sessions)) }

// arrivalSource returns the generator of a session's pool. It is called for the sessions in order.
func (c *Clients) arrivalSource(w txnproto.Workload, id txnproto.ClientID) txnproto.Generator {
	p := c.poolOf(id)
	switch {
	case p.source != nil:
	case id == 0:
		p.source = c.newGenerator(w, "arrivals", id)
	case c.cfg.Arrivals.OneGenerator:
		p.source = c.sessions[0].request.gen
	default:
		p.source = c.newGenerator(w, "arrivals/"+strconv.Itoa(int(id)), id)
	}
	return p.source
}

// fillPools adds every session to its pool's idle list. The lists are ordered so that a pool's first arrival goes to
// the session with the lowest ID.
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

// drawPool chooses the pool of an arrival, regardless of which sessions are busy. It draws a random client ID and
// returns the pool of that client's region. The number of possible IDs is a multiple of Clients.cycle, the period of
// the assignment of clients to regions. If there are fewer clients than that period, the drawn region may have no
// session, and drawPool then draws again.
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

// nextIdle returns the session that serves the next arrival of p. REQUIRES: p has an idle session.
func (c *Clients) nextIdle(p *arrivalPool) txnproto.ClientID {
	if c.cfg.Arrivals.Rotate {
		return p.idle.first()
	}
	return p.idle.all()[p.idle.len()-1]
}

// takeIdle removes that session from p.
func (c *Clients) takeIdle(p *arrivalPool) {
	if c.cfg.Arrivals.Rotate {
		p.idle.pop()
	} else {
		p.idle.popNewest()
	}
}

// drawArrival draws the request of an arrival at pool p.
//
// If the regions share a generator, drawArrival tells it the request's origin. The origin is the client ID from
// which the workload derives, for example, the home shard. It is drawn from all client IDs that belong to the region,
// including IDs that have no session. Using the session's own ID would skew the load. A slow home shard would get
// fewer requests, because its sessions are busy for longer. With more shards than sessions, some shards would get no
// requests.
func (c *Clients) drawArrival(p *arrivalPool, recycled txnproto.Program, arrival event.Time) drawnRequest {
	if c.cfg.Arrivals.OneGenerator {
		if g, ok := p.source.(clienthook.OriginSetter); ok {
			u := rng.Hash(c.originKey, c.requests)
			g.SetOrigin(u>>32*uint64(c.cycle()) + uint64(p.members[uint32(u)%uint32(len(p.members))]))
		}
	}
	return c.drawRequest(p.source, recycled, arrival)
}

// queued returns the number of arrivals that wait for a session.
func (c *Clients) queued() (n int) {
	for i := range c.pools {
		n += c.pools[i].backlog.len()
	}
	return n
}

func (c *Clients) scheduleArrival() {
	gap := c.surges.Stretch(c.loop.Now().Sub(c.started), c.gap.Draw(c.arrivals))
	c.loop.After(gap, c.hArrive, 0)
}

// arrive handles one arrival of the open loop, and schedules the next.
func (c *Clients) arrive(uint64) {
	if c.closing {
		return
	}
	c.scheduleArrival()
	p := c.drawPool()
	// Only this pool's backlog counts towards MaxOpen. Otherwise the backlog of a failed region would grow until
	// the arrivals of all regions were rejected.
	if c.cfg.MaxOpen > 0 && c.open-c.openAtDead()+p.backlog.len() >= c.cfg.MaxOpen {
		c.turnedAway++
		if c.OnTurnedAway != nil {
			c.OnTurnedAway()
		}
		return
	}
	p.backlog.push(c.arrived())
}
