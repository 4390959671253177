package collect

import (
	"time"

	"interleave/internal/base/freelist"
	"interleave/internal/kernel/event"
	"interleave/reports/analysis/tally"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/wire"
)

// Config says what a Collector measures.
type Config struct {
	Classes            []string // names by ClassID; at least one
	Clients            int
	OpenLoop           bool // requests arrive independently of completions
	StarvationAttempts int  // a request with more attempts counts in Starvation.ByAttempts
	// Sequential says that the run uses a sequential stopping rule: its results so far decide when it ends. Its
	// confidence intervals are widened to correct for the resulting bias.
	Sequential bool
	// Thresholds are the starvation thresholds, by ClassID. Without them, StarvationAttempts decides
	// which requests are starved, and the result has no Starvation.
	Thresholds []result.Threshold
	// Deadlines has, by ClassID, the age at which a request misses its deadline, or 0 for none. It may be nil.
	Deadlines []time.Duration
	// Overtaking selects result.RuleOvertaken instead of result.RuleLate. It needs Thresholds, and a call of
	// Collector.RequestArrived for each request.
	Overtaking bool
	// Groups are the ranges of clock offsets that are reported separately, and GroupOf maps each client
	// to its group. Both may be empty.
	Groups  []ClockRange
	GroupOf []uint8
	// ClientZones names the zones that have clients. It is nil on a network of one zone. ZoneOf maps
	// each client to its index in ClientZones; if it is nil, clients are assigned round-robin.
	ClientZones []string
	ZoneOf      []uint8
	// Locality, if set, divides the requests into local, foreign and multi-home ones. It needs ClientZones.
	Locality Classifier
	// Phases, if set, are reported separately. They need a call of Collector.StartPhases.
	Phases []Phase
	// Trace, if set, receives a line for each record of the digest. The line is valid only during the
	// call.
	Trace func(line []byte)
	// Accountable, if set, reports whether a request with client.RequestRecord.Unaccounted time now fails the run.
	Accountable func() bool
}

// ClockRange is a range of clock offsets from true time. A negative offset is behind.
type ClockRange struct{ From, To time.Duration }

// Open is a request that is still in progress at the end of a run.
type Open struct {
	Request  txnproto.RequestID
	Client   txnproto.ClientID // negative for an arrival that is still queued for a client
	Class    txnproto.ClassID
	Attempts int // the number of attempts started
	Arrival  event.Time
	Reason   txnproto.AbortReason // the reason for its last abort
	// Blocked and Restarting are as in client.RequestRecord.
	Blocked, Restarting time.Duration
	ClientDead          bool // nobody is left to finish it
}

// Collector turns the events of a run into a Result. It is fed from the event
// loop in order of virtual time:
//
//	c := New(cfg)
//	c.RequestArrived, c.AttemptEnded, c.RequestEnded, c.Waited, c.Installed, c.Work …
//	c.ResetWindow(now) // when the warm-up is over
//	…
//	r := c.Finish(now, open)
//
// It implements txnproto.Observer and txnproto.WaitObserver. Once warm, feeding it
// allocates nothing; its memory is proportional to clients, classes and open requests.
type Collector struct {
	cfg     Config
	digest  digest
	classes []classStats
	groups  []classStats // by group of clients
	zones   []classStats // by client zone
	homes   localities
	phases  phases
	clients []clientStats
	aborted ByRequest[abortedRequest]
	keys    *hotKeys
	batches batches
	flow    flow
	slowest slowestList
	order   overtaking // covers the warm-up too
	start   event.Time // the start of the window

	lastAttempt                      histogram // the latency of the attempts that committed
	lockWaits, turnedAway            uint64
	lockWait                         time.Duration
	usefulWork, wastedWork           time.Duration
	longestWait                      time.Duration
	response                         time.Duration // the total response time of the completed requests
	open                             time.Duration // the total time that requests were in progress within the window
	badBreakdowns                    uint64
	totalWait, totalWaitInBreakdowns time.Duration // over the whole run: all lock waits, and those in latency breakdowns
	abortStreak                      tally.Aborts  // the aborts since the last request completed
}

// clientStats is the collector's state for one client.
type clientStats struct {
	commits uint64
	lastEnd event.Time    // when the client's last request ended
	waited  time.Duration // the time with a request in progress since the last commit
}

// abortedRequest is the collector's state for an open request. It is empty until an attempt of the request aborts.
type abortedRequest struct {
	arrival event.Time
	aborts  tally.Aborts
}

// classStats accumulates the metrics of one class, or one group of clients, over the window.
type classStats struct {
	attemptStats
	endings       [client.NumEndings]uint64
	errors        uint64                    // the rollbacks that an error caused
	overdue       [client.NumEndings]uint64 // the endings at or after the deadline
	overdueOpen   uint64                    // the unfinished requests that are past their deadline
	starved       uint64
	undecided     bool   // see the delay of that name
	cutOff        uint64 // the requests that were abandoned before it could show whether they starve
	starvation    result.Starvation
	byClass       []result.ClassCounts // nil unless this is a zone, a locality or a phase, and has requests of a workload with several classes
	starvedAborts tally.Aborts         // the aborts of all attempts of the starved requests
	committedOps  uint64               // the operations of the attempts that committed
	latency       histogram
	attempts      histogram
	parts         wire.Parts
	openAges      []int64 // the ages of the requests that are unfinished at the end
}

// attemptStats accumulates the metrics of finished attempts.
type attemptStats struct {
	finished    uint64
	continued   uint64        // the attempts after which the request ran another transaction
	attemptTime time.Duration // their total duration
	aborts      tally.Aborts
}

func (s *attemptStats) add(o *attemptStats) {
	s.finished, s.continued, s.attemptTime = s.finished+o.finished, s.continued+o.continued, s.attemptTime+o.attemptTime
	s.aborts.Merge(o.aborts)
}

func newClassStats() classStats {
	return classStats{latency: newHistogram(maxLatency), attempts: newHistogram(maxAttempts)}
}

// newSparseClassStats is newClassStats for one of many groups, which may have few requests.
func newSparseClassStats() classStats {
	return classStats{latency: histogram{bound: maxLatency}, attempts: histogram{bound: maxAttempts}}
}

// New returns a collector whose measurement window starts at time 0.
func New(cfg Config) *Collector {
	if len(cfg.Classes) == 0 {
		panic("reports: a workload has at least one class")
	}
	if cfg.Overtaking && cfg.Thresholds == nil {
		panic("reports: Overtaking needs Thresholds")
	}
	c := &Collector{cfg: cfg, keys: newHotKeys(hotKeysTracked), homes: newLocalities(&cfg), lastAttempt: newHistogram(maxLatency)}
	c.digest.init(cfg.Trace)
	c.phases = newPhases(cfg.Phases)
	c.classes = make([]classStats, len(cfg.Classes))
	for i := range c.classes {
		c.classes[i] = newClassStats()
	}
	for range cfg.Groups {
		c.groups = append(c.groups, newClassStats())
	}
	for range cfg.ClientZones {
		c.zones = append(c.zones, newClassStats())
	}
	c.clients, c.aborted = make([]clientStats, cfg.Clients), NewByRequest[abortedRequest](cfg.Clients)
	c.batches.init(0)
	c.flow.restart(0)
	return c
}

// ResetWindow starts a new measurement window at now, and discards all earlier measurements. The digest
// still covers the whole run.
func (c *Collector) ResetWindow(now event.Time) {
	c.start = now
	for i := range c.classes {
		c.classes[i].reset()
	}
	for i := range c.groups {
		c.groups[i].reset()
	}
	for i := range c.zones {
		c.zones[i].reset()
	}
	for i := range c.clients {
		c.clients[i].commits, c.clients[i].waited = 0, 0
	}
	c.lastAttempt.reset()
	c.homes.reset()
	c.phases.openWindow(now)
	c.keys.reset()
	c.batches.init(now)
	c.flow.restart(now)
	c.slowest = slowestList{}
	c.lockWaits, c.turnedAway = 0, 0
	c.lockWait, c.usefulWork, c.wastedWork, c.longestWait = 0, 0, 0, 0
	c.response, c.open, c.badBreakdowns = 0, 0, 0
}

// AttemptEnded implements txnproto.Observer.
func (c *Collector) AttemptEnded(a *client.AttemptRecord) {
	c.classes[a.Class].attemptEnded(a)
	if g := c.groupOf(a.Client); g != nil {
		g.attemptEnded(a)
	}
	if z := c.zoneOf(a.Client); z != nil {
		z.attemptEnded(a)
	}
	c.homes.attemptEnded(a)
	c.phases.attemptEnded(a)
	aborted := a.Outcome == txnproto.Aborted && a.Reason != txnproto.NoReason
	if aborted {
		c.abortStreak.Add(a.Reason, 1)
		request := c.aborted.At(a.Client, a.Request)
		request.arrival = a.Arrival
		request.aborts.Add(a.Reason, 1)
		c.judgeAborted(a)
		if a.KeyKnown {
			c.keys.aborted(a.Key)
		}
	}
	if aborted || a.Outcome == txnproto.Committed {
		c.batches.attempt(a.End, aborted)
	}
}

// Barren returns the number of attempts that have aborted since the last request completed, and their most
// frequent abort reason. ResetWindow does not reset the count.
func (c *Collector) Barren() (n uint64, most txnproto.AbortReason) {
	return c.abortStreak.Total(), c.abortStreak.Commonest()
}

// RequestArrived is called when a request arrives, even if it must queue for a client.
func (c *Collector) RequestArrived(now event.Time) {
	if c.cfg.Overtaking {
		c.order.arrive(now)
	}
	c.phases.arrived(now, false)
	if c.cfg.OpenLoop {
		c.flow.add(now, flowStep{arrivals: 1, growth: 1})
	}
}

// RequestRejected is called in place of RequestArrived for an arrival beyond the admission limit.
func (c *Collector) RequestRejected(now event.Time) {
	c.TurnedAway()
	c.phases.arrived(now, true)
	c.flow.add(now, flowStep{arrivals: 1})
	if c.cfg.Deadlines != nil {
		c.batches.at(now).rejected++
	}
}

// Outage says that a fault may hold up requests until the given time. What completes before then overtakes only
// the requests that keep losing conflicts.
func (c *Collector) Outage(end event.Time) { c.order.outage(end) }

// RequestEnded implements txnproto.Observer.
func (c *Collector) RequestEnded(r *client.RequestRecord) {
	c.digest.request(r)
	c.abortStreak.Reset()
	latency := r.End.Sub(r.Arrival)
	if r.Parts.Sum() != latency || r.Unaccounted != 0 && c.cfg.Accountable != nil && c.cfg.Accountable() {
		c.badBreakdowns++
	}
	c.totalWaitInBreakdowns += r.Parts[wire.PartLockWait]
	request := &slowRequest{
		request: r.Request, client: r.Client, class: r.Class, attempts: r.Attempts, arrival: r.Arrival,
		age: latency, blocked: r.Blocked, restarting: r.Restarting, ended: r.Ending.String(), reason: r.Reason,
	}
	delay := c.judgeEnded(request, r.Ending == client.EndGivenUp)
	locality, overdue := c.homes.requestEnded(r), c.overdue(r.Class, latency)
	c.countStarvation(request, delay, locality)
	for _, s := range [...]*classStats{&c.classes[r.Class], c.groupOf(r.Client), c.zoneOf(r.Client), locality, c.phases.of(r.Arrival)} {
		if s != nil {
			s.requestEnded(r, overdue)
		}
	}
	c.phases.requestEnded(r, overdue)
	if r.Client >= 0 { // Otherwise it was abandoned in the queue for a client.
		c.aborted.End(r.Client, r.Request).aborts.Reset()
	}
	if c.cfg.OpenLoop {
		c.flow.add(r.End, flowStep{growth: -1})
	}
	if c.cfg.Deadlines != nil && !overdue {
		c.batches.at(r.End).timely[r.Ending]++
	}
	c.clientServed(r, latency)
	c.batches.request(r.End, delay)
	if r.Ending == client.EndCommitted {
		c.batches.commit(r.End, latency)
		c.lastAttempt.record(int64(r.End.Sub(r.LastTry)))
	}
}

// groupOf returns the statistics of the client's group, or nil if it is in none.
func (c *Collector) groupOf(client txnproto.ClientID) *classStats {
	if client < 0 || int(client) >= len(c.cfg.GroupOf) {
		return nil
	}
	return &c.groups[c.cfg.GroupOf[client]]
}

func (s *classStats) reset() {
	s.latency.reset()
	s.attempts.reset()
	*s = classStats{latency: s.latency, attempts: s.attempts}
}

func (s *attemptStats) attemptEnded(a *client.AttemptRecord) {
	s.finished++
	if a.GoesOn {
		s.continued++
	}
	s.attemptTime += a.End.Sub(a.Begin)
	if a.Outcome == txnproto.Aborted && a.Reason != txnproto.NoReason {
		s.aborts.Add(a.Reason, 1)
	}
}

// addStarved counts a starved request with its aborts.
func (s *classStats) addStarved(aborts tally.Aborts) {
	s.starved++
	s.starvedAborts.Merge(aborts)
}

func (s *classStats) requestEnded(r *client.RequestRecord, overdue bool) {
	s.endings[r.Ending]++
	if overdue {
		s.overdue[r.Ending]++
	}
	switch r.Ending {
	case client.EndCommitted:
		s.latency.record(int64(r.End.Sub(r.Arrival)))
		s.attempts.record(int64(r.Attempts))
		s.committedOps += uint64(r.Ops)
		for p, d := range r.Parts {
			s.parts[p] += d
		}
	case client.EndRolledBack:
		if r.Error {
			s.errors++
		}
	case client.EndGivenUp:
	default:
		panic("reports: unknown ending")
	}
}

// client returns the state of a client.
func (c *Collector) client(id txnproto.ClientID) *clientStats {
	return freelist.At(&c.clients, int(id))
}

// OpenTime returns the total time that requests were in progress within the window. REQUIRES: Finish
// was called.
func (c *Collector) OpenTime() time.Duration { return c.open }

// clientServed records a completed request for the fairness index, the longest wait and the consistency
// checks. REQUIRES: r has been removed from c.aborted.
func (c *Collector) clientServed(r *client.RequestRecord, latency time.Duration) {
	c.response += latency
	c.open += r.End.Sub(max(r.Arrival, c.start))
	if c.cfg.OpenLoop { // each request has a different user, who may have queued for a session
		c.longestWait = max(c.longestWait, latency)
		return
	}
	cl, oldest := c.client(r.Client), r.Arrival
	for _, buffered := range c.aborted.othersOf(r.Client) {
		oldest = min(oldest, buffered.value.arrival)
	}
	cl.waited += r.End.Sub(max(oldest, cl.lastEnd))
	cl.lastEnd = r.End
	if r.Ending == client.EndCommitted {
		cl.commits++
		c.longestWait = max(c.longestWait, cl.waited)
		cl.waited = 0
	}
}

// Waited implements txnproto.WaitObserver.
func (c *Collector) Waited(_ txnproto.ShardID, _ txnproto.TxnID, key txnproto.Key, d time.Duration) {
	c.waited(d)
	c.keys.waited(key, d)
}

// WaitedForPlace implements txnproto.WaitObserver.
func (c *Collector) WaitedForPlace(_ txnproto.ShardID, _ txnproto.TxnID, _ event.Time, d time.Duration) {
	c.waited(d)
}

// Conflicted implements txnproto.WaitObserver.
func (c *Collector) Conflicted(_ txnproto.ShardID, _ txnproto.TxnID, key txnproto.Key) {
	c.keys.aborted(key)
}

func (c *Collector) waited(d time.Duration) {
	c.lockWaits++
	c.lockWait += d
	c.totalWait += d
}

// Installed adds an installed version to the digest: the write of txn to key
// was applied at index of shard's log.
func (c *Collector) Installed(shard txnproto.ShardID, index uint64, txn txnproto.TxnID, key txnproto.Key, v txnproto.Version) {
	c.digest.install(shard, index, txn, key, v)
}

// Work adds CPU and disk time spent on attempts. It is useful unless the attempt was aborted; a
// rollback by the program does not count as waste.
func (c *Collector) Work(useful bool, d time.Duration) {
	if useful {
		c.usefulWork += d
	} else {
		c.wastedWork += d
	}
}

// TurnedAway is like RequestRejected, but leaves the arrival out of the time series.
func (c *Collector) TurnedAway() { c.turnedAway++ }

// Digest returns the digest of the run so far.
func (c *Collector) Digest() string { return c.digest.sum() }

// Ended returns how many requests have ended in the window.
func (c *Collector) Ended() uint64 {
	var n uint64
	for i := range c.classes {
		for _, e := range c.classes[i].endings {
			n += e
		}
	}
	return n
}

// zoneOf returns the statistics of the client's zone, nil if there are none.
func (c *Collector) zoneOf(client txnproto.ClientID) *classStats {
	if client < 0 || c.zones == nil {
		return nil
	}
	if c.cfg.ZoneOf != nil {
		return &c.zones[c.cfg.ZoneOf[client]]
	}
	return &c.zones[int(client)%len(c.zones)]
}
