package client

import (
	"strconv"
	"time"

	"interleave/internal/base/surge"
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/clienthook"
	"interleave/txnproto/engine/policies"
	"interleave/txnproto/engine/topology"
	"interleave/txnproto/engine/wire"
	"interleave/txnproto/policy"
)

// Clients are the clients of a run: a closed loop of clients with think time,
// or an open loop of Poisson arrivals served by sessions.
type Clients struct {
	loop       *event.Loop
	cluster    Cluster
	pool       *wire.Pool // the cluster's message pool
	cfg        Config
	routing    routing
	seed       rng.Seed
	sessions   []*session
	backoffKey uint64
	topology   topology.Cluster // set by DetectFailures
	dead       []*session       // the sessions that have been killed and not yet revived

	hThought, hRetry, hAdmitted, hStart, hArrive, hFill, hNoLeader, hSendLate, hTimeout, hOracle, hCutOff, hTick, hDriverTimer event.HandlerID

	txns   uint64             // the counter from which both attempt IDs and logical timestamps are drawn
	newest txnproto.Timestamp // the newest timestamp drawn from a clock
	stale  staleSnapshots     // chooses the snapshots of follower reads, under Config.Staleness
	// startTS has, by client ID, a lower bound on the timestamp of the latest attempt. With it, OldestTS visits only a
	// few sessions, which saves thousands of cache misses in a large run.
	startTS []txnproto.Timestamp

	policies     *policies.Set
	admission    admission
	deadlines    deadlines
	requests     uint64 // the number of requests drawn so far
	ended        uint64 // the number of requests ended so far
	open         int
	reconnoitred bool // see Reconnoitred
	pipelined    bool
	waitClause   string        // see WaitClause
	latencySum   time.Duration // the total latency of the committed requests
	latencyN     int64
	slowest      time.Duration // the highest latency of a request that has ended

	phases     []clienthook.Phase // at least one
	started    event.Time         // the origin of the times of phases and surges
	generators uint64             // the number of sources of requests

	// Closed loop.
	wakes    []event.Time  // indexed by client ID: when the client's latest think time between requests ends
	pauses   time.Duration // the sum of all think times drawn so far
	thinkKey uint64
	startKey uint64
	buffered occupancy // of all retry buffers

	// Open loop.
	arrivals   *rng.Stream
	gap        rng.Dist // the interarrival time
	surges     surge.Steps
	originKey  uint64
	pools      []arrivalPool
	turnedAway uint64

	// Shutdown.
	closing bool
	cut     int // the sessions below this index have been closed
	rested  int // the sessions below this index have been closed and have no attempt left to finish

	// OnRequestEnd, if set, is called after each request has ended.
	OnRequestEnd func(ended uint64)
	// OnTurnedAway, if set, is called for each arrival that is rejected.
	OnTurnedAway func()
	// OnArrival, if set, is called for each other arrival, before its request starts or queues.
	OnArrival func(now event.Time)
	// OnTimeout, if set, is called when a client stops waiting for a reply.
	OnTimeout func()
	// OnAttemptBegin, if set, is called when an attempt begins.
	OnAttemptBegin func(tx *txnproto.Info)

	// Buffers shared by all sessions, each valid until its next use.
	scratch                 txnproto.Result
	declared                []txnproto.Op
	attemptRecord           AttemptRecord
	endedAttempt            policy.Ended
	requestRecord           RequestRecord
	candidates, homeLeaders []txnproto.NodeID // scratch for Cluster.HostOf and Cluster.Nearest
	commitRecord            CommitRecord
}

// New returns the clients that run workload w. They are idle until Start is called.
func New(loop *event.Loop, seed rng.Seed, w txnproto.Workload, cluster Cluster, cfg Config) *Clients {
	c := &Clients{loop: loop, cluster: cluster, pool: cluster.Pool(), cfg: cfg, routing: newRouting(&cfg), seed: seed}
	c.policies = cfg.Policies
	if c.policies == nil {
		c.policies = policies.New(policies.Selection{Retry: RetryPolicyNames[cfg.Retry.Policy], Backoff: cfg.Retry.backoff()}, seed, w.Classes())
	}
	c.admission.init(c)
	c.backoffKey = seed.Key("clients/backoff")
	c.thinkKey, c.startKey = seed.Key("clients/think"), seed.Key("clients/start")
	c.phases = []clienthook.Phase{{Clients: cfg.Clients, Think: cfg.Think}}
	if cfg.Changes != nil && cfg.Changes.Phases != nil {
		c.phases = cfg.Changes.Phases
	}
	c.hThought = loop.HandleKind("client.thought", event.KindThinkTime, func(i uint64) { c.sessions[i].attempt.advance(nil) })
	c.hRetry = loop.HandleKind("client.retry", event.KindBackoff, func(i uint64) {
		if !c.closing {
			c.sessions[i].request.retry()
		}
	})
	c.hAdmitted = loop.Handle("client.admitted", func(i uint64) {
		if !c.closing {
			c.sessions[i].request.startAttempt()
		}
	})
	c.hStart = loop.Handle("client.start", c.start)
	c.hArrive = loop.Handle("client.arrive", c.arrive)
	c.hFill = loop.Handle("client.arrival-timer", func(i uint64) { c.pools[i].backlog.fill() })
	c.hNoLeader = loop.Handle("client.no-leader", func(i uint64) { c.sessions[i].router.onLeaderPoll() })
	c.hSendLate = loop.Handle("client.send-late", func(i uint64) {
		m := c.pool.At(i)
		c.sessions[m.Tx.Client].router.send(m)
	})
	c.hOracle = loop.Handle("client.oracle", func(token uint64) { c.sessions[token>>32].router.repeatToOracle(token) })
	c.hTimeout = loop.Handle("client.timeout", func(token uint64) { c.sessions[token>>32].router.onTimeout(token) })
	c.hCutOff = loop.Handle("client.cut-off", c.cutOff)
	if cfg.Overload != nil {
		c.surges = cfg.Overload.Surges.Steps()
		c.deadlines = newDeadlines(c, cfg.Overload)
	}
	if cfg.hasDriver() {
		c.hDriverTimer = loop.Handle("client.driver-timer", func(x uint64) { c.sessions[x>>32].driver.onTimer(uint32(x)) })
	}
	c.sessions = make([]*session, cfg.Clients)
	c.wakes = make([]event.Time, cfg.Clients)
	backing := make([]session, cfg.Clients)
	open := cfg.Rate > 0
	if open {
		c.arrivals, c.originKey = seed.Stream("arrivals/times"), seed.Key("arrivals/origins")
		c.gap = rng.Exponential(time.Duration(1e9 / cfg.Rate))
	}
	for i := range c.sessions {
		id := txnproto.ClientID(i)
		var gen txnproto.Generator
		if open {
			gen = c.arrivalSource(w, id)
		} else {
			gen = c.newGenerator(w, "client/"+strconv.Itoa(i), id)
		}
		c.sessions[i] = &backing[i]
		c.sessions[i].init(c, id, gen)
	}
	return c
}

func (c *Clients) newGenerator(w txnproto.Workload, name string, id txnproto.ClientID) txnproto.Generator {
	c.generators++
	return w.Generator(c.seed, name, id)
}

// Len returns the number of sessions.
func (c *Clients) Len() int { return len(c.sessions) }

// Start schedules the first arrival of an open loop, or the first request of each client of a closed one.
func (c *Clients) Start() {
	c.started = c.loop.Now()
	if c.cfg.Rate > 0 {
		c.fillPools()
		c.scheduleArrival()
		return
	}
	for _, s := range c.sessions {
		if c.cfg.AtOnce {
			c.pause(s, 0)
		} else {
			c.pause(s, c.startDelay(s.id, 0))
		}
	}
}

// scheduleNext schedules the next request of a session whose request has ended.
func (c *Clients) scheduleNext(s *session) {
	switch {
	case c.closing:
	case c.cfg.Rate == 0:
		d := c.phases[c.phaseAt(c.loop.Now())].Think.At(rng.Hash(c.thinkKey, s.request.key()))
		if p, ok := s.request.prog.(txnproto.Pauser); ok {
			d += p.PauseAfter()
		}
		c.pause(s, d)
	default:
		p := c.poolOf(s.id)
		p.idle.push(s.id)
		p.backlog.release(s)
	}
}

// drawRequest gives a request its ID, and the next program of gen.
func (c *Clients) drawRequest(gen txnproto.Generator, recycled txnproto.Program, arrival event.Time) drawnRequest {
	if g, ok := gen.(clienthook.ProgressSetter); ok {
		g.SetProgress(c.progressAt(arrival))
	}
	c.requests++
	return drawnRequest{txnproto.RequestID(c.requests), gen.Next(recycled), arrival}
}

func (c *Clients) priorityOf(class txnproto.ClassID) txnproto.Priority {
	if c.cfg.Priorities == nil {
		return 0
	}
	return c.cfg.Priorities.Priority(class)
}

// arrived reports the arrival of a request, and returns its time.
func (c *Clients) arrived() event.Time {
	now := c.loop.Now()
	if c.OnArrival != nil {
		c.OnArrival(now)
	}
	return now
}

// result returns r in a shared buffer, so that passing it to a program does not allocate.
func (c *Clients) result(r txnproto.Result) *txnproto.Result {
	c.scratch = r
	return &c.scratch
}

// declare returns the operations that p declares, in a shared buffer.
func (c *Clients) declare(p txnproto.Declarer) []txnproto.Op {
	c.declared = p.Declare(c.declared[:0])
	return c.declared
}

// requestEnded counts and reports a request. After Close, only commits are reported.
func (c *Clients) requestEnded(r *RequestRecord, prog txnproto.Program) {
	r.Error = r.Ending == EndRolledBack && clienthook.EndedByError(prog)
	if p, ok := prog.(clienthook.EndObserver); ok {
		p.RequestEnded(r.Ending == EndCommitted)
	}
	if c.closing && r.Ending != EndCommitted {
		return
	}
	c.ended++
	c.deadlines.requestEnded(r)
	c.slowest = max(c.slowest, r.End.Sub(r.Arrival))
	if r.Ending == EndCommitted {
		c.latencySum += r.End.Sub(r.Arrival)
		c.latencyN++
	}
	c.cfg.Observer.RequestEnded(r)
	if c.OnRequestEnd != nil {
		c.OnRequestEnd(c.ended)
	}
}

func (c *Clients) meanLatency() time.Duration {
	if c.latencyN == 0 {
		return 0
	}
	return c.latencySum / time.Duration(c.latencyN)
}

// Deliver handles a message that has reached its client, and frees it.
func (c *Clients) Deliver(m *wire.Message) {
	c.sessions[m.Tx.Client].router.receive(m)
	c.pool.Free(m)
}

// NodeDown tells the clients that the given node has crashed. The requests that the node was executing under
// Config.AtNodes return to their clients. Unless DetectFailures has been called, the calls to the node also time out.
func (c *Clients) NodeDown(node txnproto.NodeID) {
	for _, s := range c.sessions {
		s.router.onNodeDown(node)
	}
}

// Unanswered tells the clients that m has been lost. m is a client's call or the reply to a call. If the client is
// still waiting for the reply, the call times out. The caller keeps ownership of m. Unanswered has no effect once
// DetectFailures has been called.
func (c *Clients) Unanswered(m *wire.Message) { c.sessions[m.Tx.Client].router.onLost(m) }

// Wake ends a think time that a client's program is spending inside its transaction. It reports false if the
// program is not in such a think time.
func (c *Clients) Wake(id txnproto.ClientID) bool {
	s := c.sessions[id]
	if s.state != stateThink {
		return false
	}
	s.router.cancelTimer()
	s.attempt.advance(nil)
	return true
}
