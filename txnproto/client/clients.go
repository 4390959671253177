package client

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"interleave/internal/engine/clienthook"
	"interleave/internal/engine/topology"
	"interleave/sim/event"
	"interleave/sim/rng"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/wire"
)

// ReadVersion is a row as a committed attempt read it.
type ReadVersion struct {
	Key     txnproto.Key
	Version txnproto.Version
}

// ScanRecord is one shard's part of a scan: of the shard's keys in [Lo, Hi),
// those Seen had the given versions and every other one version 0.
type ScanRecord struct {
	Lo, Hi txnproto.Key
	Shard  txnproto.ShardID
	Seen   []ReadVersion
}

// CommitRecord is what a committed attempt read. What it wrote is known where
// the versions are installed.
type CommitRecord struct {
	Txn        txnproto.TxnID
	Request    txnproto.RequestID
	Client     txnproto.ClientID
	Class      txnproto.ClassID
	Begin, End event.Time
	Wrote      int // rows written on all shards; -1: not known
	Reads      []ReadVersion
	Scans      []ScanRecord
	Level      txnproto.Level // that it has asked for
	Earlier    int            // transactions of the request that have ended before it
	// LeftSnapshot says that it saw a change made after its snapshot; see txnproto.LeftSnapshot.
	LeftSnapshot bool
	// DirtyReads says that it read uncommitted writes. They have no version, and are not in Reads.
	DirtyReads bool
}

// Recorder keeps the history that isolation is judged by. The record is valid during the call.
type Recorder interface {
	Committed(c *CommitRecord)
}

// Cluster is what the clients need of the nodes.
type Cluster interface {
	// ShardOf is the shard that holds k; Shards how many there are.
	ShardOf(k txnproto.Key) txnproto.ShardID
	Shards() int
	// Covers reports whether shard may hold keys of [lo, hi).
	Covers(shard txnproto.ShardID, lo, hi txnproto.Key) bool
	// Leader is the node that leads shard. It is not called after Clients.DetectFailures.
	Leader(shard txnproto.ShardID) (txnproto.NodeID, bool)
	// Pool is where messages come from.
	Pool() *wire.Pool
	// FromClient sends m to m.Node and returns when it arrives. When the node is
	// down or goes down before it answers, Clients.NodeDown tells.
	FromClient(c txnproto.ClientID, m *wire.Message) event.Time
	// HostOf is the node that runs a client's transactions under Config.AtNodes, false
	// where none is up. Place says that the client's messages leave from a node from now on, and
	// come there; or, for a node below 0, that they are the client's own again, as after ToClient,
	// which takes m from the node to the client.
	HostOf(c txnproto.ClientID) (txnproto.NodeID, bool)
	Place(c txnproto.ClientID, n txnproto.NodeID)
	ToClient(c txnproto.ClientID, m *wire.Message)
	// AskOracle sends m to the timestamp oracle, which answers with Tx.TS set. An oracle with several
	// machines finds in m.Node that of its latest answer, or a negative value if that is overdue.
	AskOracle(c txnproto.ClientID, m *wire.Message)
}

// Config is how the clients behave.
type Config struct {
	Clients    int      // closed loop: how many clients; open loop: how many requests at once
	Think      rng.Dist // closed loop: between a client's requests
	Rate       float64  // open loop: arrivals per second; 0: closed loop
	MaxOpen    int      // open loop: requests open or queued beyond which arrivals are turned away; 0: no limit
	MPL        int      // requests that may be executing at once; 0: no limit
	KeepPlace  bool     // a request that waits for its next attempt counts as executing
	Retry      Retry
	RPCTimeout time.Duration // how long a client waits for a silent node
	PerClient  int           // closed loop: requests after which a client stops; 0: none
	AtOnce     bool          // closed loop: all clients begin at the same moment, without thinking first
	Total      int           // closed loop: requests of all clients together after which none begins; 0: no limit
	OneByOne   bool          // every operation of a program goes to its shard when it comes, also where its row is known; for who shows each
	AtNodes    bool          // transactions run at the nodes; see remote.go
	Regions    int           // under full replication, the number of regions; otherwise 0
	Pipeline   bool          // operations that do not need each other's results go to all their shards at once
	Protocol   *txnproto.Protocol
	Stamping   Stamping
	Observer   Observer
	Recorder   Recorder                   // nil: none
	Watcher    Watcher                    // nil: none
	Programs   clienthook.ProgramObserver // nil: none
	Priorities txnproto.Prioritized       // nil: all are 0
	Stamper    clienthook.Stamper         // nil: none

	// ArrivalRegions, if set, gives each region of an open loop its own arrivals, which only its sessions serve.
	ArrivalRegions interface{ OfClient(client int) int }
	Arrivals       clienthook.Arrivals

	// BufferWrites sends an attempt's writes with its commit request. The nodes need the same setting,
	// and Protocol must allow it; see txnproto.WriteRule.
	BufferWrites bool
	// Staleness, if positive, makes declared read-only transactions follower reads with that bound.
	// The nodes need nodes.ReadFollower. Under clocks it must exceed twice their skew.
	Staleness time.Duration
	// Commit is the nodes' commit protocol. It may be nil unless that has a Driver.
	Commit *commit.Protocol
	// Setting is what its Driver is told. It may be nil without a Driver.
	Setting *commit.Setting
}

// Clients are the clients of a run: a closed loop of clients with think time,
// or an open loop of Poisson arrivals served by sessions.
type Clients struct {
	loop       *event.Loop
	cluster    Cluster
	pool       *wire.Pool // the cluster's
	cfg        Config
	seed       rng.Seed
	sessions   []*session
	backoffKey uint64
	topology   topology.Cluster // set by DetectFailures
	dead       []*session       // between Kill and Revive

	hThought, hRetry, hAdmitted, hStart, hArrive, hNoLeader, hSendLate, hTimeout, hOracle, hCutOff, hTick, hDriverTimer event.HandlerID

	requests   uint64             // opened so far
	txns       uint64             // attempts begun so far, and timestamps drawn from the counter beside
	newest     txnproto.Timestamp // drawn from a clock
	stale      staleSnapshots     // under Config.Staleness
	ended      uint64             // requests ended so far
	open       int
	admission  admission
	wakes      []event.Time // closed loop: by client, the end of its latest pause between requests
	thinkKey   uint64
	originKey  uint64
	arrivals   *rng.Stream
	gap        rng.Dist
	pools      []arrivalPool // open loop
	turnedAway uint64
	closing    bool
	pipelined  bool
	cut        int // clients cut off since Close
	rested     int // after Close: so many sessions, from the first on, have nothing under way
	latencySum time.Duration
	latencyN   int64
	slowest    time.Duration // request that has ended
	pauses     time.Duration // closed loop: drawn so far

	// OnRequestEnd, when set, is called after each request's end.
	OnRequestEnd func(ended uint64)
	// OnTurnedAway, when set, is called for each arrival that is refused.
	OnTurnedAway func()

	noLookahead lookahead

	// Buffers shared by all sessions, each valid until its next use.
	scratch       txnproto.Result
	declared      []txnproto.Op
	attemptRecord AttemptRecord
	requestRecord RequestRecord
	commitRecord  CommitRecord
}

// New makes the clients of workload w. Call Start to set them going.
func New(loop *event.Loop, seed rng.Seed, w txnproto.Workload, cluster Cluster, cfg Config) *Clients {
	c := &Clients{loop: loop, cluster: cluster, pool: cluster.Pool(), cfg: cfg, seed: seed}
	c.admission.c = c
	c.backoffKey = seed.Key("clients/backoff")
	c.thinkKey = seed.Key("clients/think")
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
	c.hNoLeader = loop.Handle("client.no-leader", func(i uint64) { c.sessions[i].router.onLeaderPoll() })
	c.hSendLate = loop.Handle("client.send-late", func(i uint64) {
		m := c.pool.At(i)
		c.sessions[m.Tx.Client].router.send(m)
	})
	c.hOracle = loop.Handle("client.oracle", func(token uint64) { c.sessions[token>>32].router.repeatToOracle(token) })
	c.hTimeout = loop.Handle("client.timeout", func(token uint64) { c.sessions[token>>32].router.onTimeout(token) })
	c.hCutOff = loop.Handle("client.cut-off", c.cutOff)
	if cfg.Commit != nil && cfg.Commit.NewDriver != nil {
		c.hDriverTimer = loop.Handle("client.driver-timer", func(x uint64) { c.sessions[x>>32].commit.driven.onTimer(uint32(x)) })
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
			gen = w.Generator(seed, "client/"+strconv.Itoa(i), id)
		}
		c.sessions[i] = &backing[i]
		c.sessions[i].init(c, id, gen)
	}
	return c
}

// Len is how many sessions there are.
func (c *Clients) Len() int { return len(c.sessions) }

// startSpread is over how long a closed loop's clients begin, so that they do
// not march in step from the first nanosecond.
const startSpread = time.Millisecond

// Start sets the clients going.
func (c *Clients) Start() {
	if c.cfg.Rate > 0 {
		c.fillPools()
		c.loop.After(c.gap.Draw(c.arrivals), c.hArrive, 0)
		return
	}
	key := c.seed.Key("clients/start")
	for i := range c.sessions {
		if c.cfg.AtOnce {
			c.pause(c.sessions[i], 0)
			continue
		}
		at := time.Duration(rng.Hash(key, uint64(i)) % uint64(startSpread))
		// A client begins by thinking, or all of them would have a request open at once.
		at += c.cfg.Think.At(rng.Hash(c.thinkKey, uint64(i)<<40))
		c.pause(c.sessions[i], at)
	}
}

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

// arrive is one arrival of the open loop.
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

// scheduleNext arranges the next request of a session that has ended one.
func (c *Clients) scheduleNext(s *session) {
	switch {
	case c.closing:
	case c.cfg.Rate == 0:
		d := c.cfg.Think.At(rng.Hash(c.thinkKey, s.request.key()))
		if p, ok := s.request.prog.(txnproto.Pauser); ok {
			d += p.PauseAfter()
		}
		c.pause(s, d)
	default:
		if p := c.poolOf(s.id); p.backlog.len() > 0 {
			c.serve(p, s.id, p.backlog.pop())
		} else {
			p.idle.push(s.id)
		}
	}
}

// requestOpened counts a new request and returns its ID.
func (c *Clients) requestOpened() txnproto.RequestID {
	c.requests++
	c.open++
	return txnproto.RequestID(c.requests)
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
func (c *Clients) requestEnded(r *RequestRecord) {
	c.open--
	if c.closing && r.Ending != EndCommitted {
		return
	}
	c.ended++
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

// Deliver takes a message that has reached its client, and frees it.
func (c *Clients) Deliver(m *wire.Message) {
	m.ReadDeprecated()
	c.sessions[m.Tx.Client].router.receive(m)
	c.pool.Free(m)
}

// NodeDown says that node has crashed, and with it the requests that it was executing. Without
// DetectFailures, it also makes the calls to that node time out.
func (c *Clients) NodeDown(node txnproto.NodeID) {
	for _, s := range c.sessions {
		s.router.onNodeDown(node)
	}
}

// Unanswered says that m, a client's question or the answer to it, does not
// arrive. If the client still waits for that, it waits for its timeout and then
// goes on without. The caller keeps m. It has no effect after DetectFailures.
func (c *Clients) Unanswered(m *wire.Message) { c.sessions[m.Tx.Client].router.onLost(m) }

// Requests is how many requests have been opened; Ended how many have ended.
func (c *Clients) Requests() uint64 { return c.requests }

// Ended is how many requests have ended.
func (c *Clients) Ended() uint64 { return c.ended }

// Slowest is how long the slowest request took that has ended.
func (c *Clients) Slowest() time.Duration { return c.slowest }

// Txns is the newest TxnID.
func (c *Clients) Txns() uint64 { return c.txns }

// TurnedAway is how many arrivals the open loop refused.
func (c *Clients) TurnedAway() uint64 { return c.turnedAway }

// OpenRequest is a request that is open: it arrived and has not ended.
type OpenRequest struct {
	Request txnproto.RequestID // 0: it waits for a session
	Client  txnproto.ClientID
	Class   txnproto.ClassID
	Arrival event.Time
	Attempt int
	Reason  txnproto.AbortReason // of its last aborted attempt
	Doing   string               // what it is at
	// Blocked and Restarting are as in RequestRecord, without Pending: the time for which its
	// operation or commit in flight has been unanswered.
	Blocked, Restarting, Pending time.Duration
}

// Open returns the open requests in order of arrival.
func (c *Clients) Open() []OpenRequest {
	open := slices.Grow([]OpenRequest(nil), c.open+c.queued())
	for _, s := range c.sessions {
		if s.state == stateIdle {
			continue
		}
		blocked, restarting := s.request.delays()
		open = append(open, OpenRequest{
			Request: s.tx.Request, Client: s.id, Class: s.tx.Class, Arrival: s.request.arrival,
			Attempt: s.tx.Attempt, Reason: s.request.lastAbort, Doing: s.activity(),
			Blocked: blocked, Restarting: restarting, Pending: s.router.pending(),
		})
	}
	for i := range c.pools {
		for _, at := range c.pools[i].backlog.all() {
			open = append(open, OpenRequest{Client: -1, Arrival: at, Doing: "queued"})
		}
	}
	slices.SortStableFunc(open, func(a, b OpenRequest) int { return cmp.Compare(a.Arrival, b.Arrival) })
	return open
}

// Close ends the run for the clients: no request and no attempt begins any
// more, attempts that have not asked to commit are cut off. Those that have
// asked hear their outcome, and those past their lock point, whose writes others may
// have seen, go on to it; Busy reports whether any is still under way.
func (c *Clients) Close() {
	c.closing = true
	c.cutOff(0)
}

// StopAttempts is the first step of Close: no attempt begins any more, but those in progress continue.
func (c *Clients) StopAttempts() { c.closing = true }

// Clients are cut off closeAtOnce at a time, closeEvery apart: the messages that end the
// attempts of a hundred thousand would take more memory than all the run before.
const (
	closeAtOnce = 1000
	closeEvery  = 5 * time.Millisecond
)

// cutOff cuts off the clients from the given one on.
func (c *Clients) cutOff(from uint64) {
	c.cut = min(int(from)+closeAtOnce, len(c.sessions))
	for _, s := range c.sessions[from:c.cut] {
		s.close()
	}
	if c.cut < len(c.sessions) {
		c.loop.Schedule(c.loop.Now().Add(closeEvery), c.hCutOff, uint64(c.cut))
	}
}

// Busy reports whether a client still waits for the outcome of a commit, or is on its
// way there although the run has ended. Whoever has come to rest stays so, and is not
// looked at again: however often Busy is called, it looks at each client once in all.
// REQUIRES: Close was called.
func (c *Clients) Busy() bool {
	for ; c.rested < c.cut; c.rested++ {
		if c.sessions[c.rested].mustFinish() {
			return true
		}
	}
	return c.cut < len(c.sessions)
}

// Pausing reports whether a program pauses inside its transaction, for at least d.
func (c *Clients) Pausing(d time.Duration) bool {
	for _, s := range c.sessions {
		if s.state == stateThink && s.attempt.act.Think >= d {
			return true
		}
	}
	return false
}

// Furthest is how many operations the attempt has completed that has completed most of
// those under way.
func (c *Clients) Furthest() int {
	most := 0
	for _, s := range c.sessions {
		if s.state.inAttempt() {
			most = max(most, s.attempt.opsDone)
		}
	}
	return most
}

// AnyOpen reports whether a request is open.
func (c *Clients) AnyOpen() bool { return c.open > 0 || c.queued() > 0 }

// Wake ends the pause that a client's program makes inside its transaction. It reports false
// where there is none.
func (c *Clients) Wake(id txnproto.ClientID) bool {
	s := c.sessions[id]
	if s.state != stateThink {
		return false
	}
	s.router.cancelTimer()
	s.attempt.advance(nil)
	return true
}
