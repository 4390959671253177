package cockroach

import (
	"slices"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// gateway is a client's transaction coordinator, CockroachDB's TxnCoordSender.
type gateway struct {
	coordinator
	committer committer
	target    timestamp // of the refresh in progress; 0: none
}

// coordinator is what the gateway knows about its transaction.
type coordinator struct {
	config
	a       commit.Attempt
	clock   hlc
	headers headerBlock

	// The uncertainty interval survives restarts, so each shard can cause only one.
	firstTS, globalLimit timestamp
	readTS, writeTS      timestamp
	anchor               txnproto.ShardID
	visits               []visit // by shard
}

// visit is the transaction at one shard.
type visit struct {
	observed    timestamp
	answered    bool
	reads       int // including those in progress
	rows        int32
	seq, proven sequence

	// An operation waits there for a refresh to wanted. If that fails, the attempt aborts with reason.
	wanted     timestamp
	reason     txnproto.AbortReason
	refreshing bool // its answer is due
}

func (c *coordinator) visit(s txnproto.ShardID) *visit {
	for int(s) >= len(c.visits) {
		c.visits = append(c.visits, visit{})
	}
	return &c.visits[s]
}

func (c *coordinator) hasRead() bool {
	return slices.ContainsFunc(c.visits, func(v visit) bool { return v.reads > 0 })
}

// anchorAt makes s the anchor and starts the heartbeats, unless the transaction has an anchor.
func (c *coordinator) anchorAt(s txnproto.ShardID) {
	if c.anchor == noAnchor {
		c.anchor = s
		c.a.After(c.heartbeat, 0)
	}
}

func (c *coordinator) header(v *visit, noReads bool) *header {
	return c.headers.add(header{
		clock: c.clock.now(), readTS: c.readTS, writeTS: c.writeTS, globalLimit: c.globalLimit, observed: v.observed,
		anchor: c.anchor, noReads: noReads,
	})
}

func (v *visit) refreshTo(ts timestamp) commit.Message {
	return commit.Message{Kind: refresh, Payload: refreshRequest{to: ts, visited: v.answered, spans: v.reads}}
}

func (g *gateway) Begin(a commit.Attempt) {
	if g.a == nil {
		g.a, g.config, g.clock.physical = a, newConfig(a.Setting().Params), a.LocalClock()
	}
	tx := a.Tx()
	tx.TS = g.clock.after(max(g.clock.last, tx.TS-1), tx)
	if g.firstTS != tx.FirstTS {
		g.firstTS, g.globalLimit = tx.FirstTS, g.clock.physical.Add(tx.TS, g.maxOffset)
		clear(g.visits)
	}
	for i := range g.visits {
		g.visits[i] = visit{observed: g.visits[i].observed}
	}
	g.readTS, g.writeTS, g.anchor, g.target = tx.TS, tx.TS, noAnchor, 0
	a.Proceed()
}

func (g *gateway) Request(a commit.Attempt, to txnproto.ShardID, ops []txnproto.Op) commit.Payload {
	noReads := !g.hasRead()
	v := g.visit(to)
	for i := range ops {
		if ops[i].Kind.Reads() {
			v.reads++
		}
		// Of parallel calls, one that locks comes first. So all name the anchor, as deadlock detection needs.
		if isLocking(&ops[i]) {
			g.anchorAt(to)
		}
	}
	return g.header(v, noReads && !ops[0].Beside)
}

func (g *gateway) Response(_ commit.Attempt, from txnproto.ShardID, _ []txnproto.Op, p commit.Payload) {
	h, v := p.(*header), g.visit(from)
	g.clock.update(h.clock)
	v.observed, v.answered, v.seq, v.rows = h.observed, true, h.seq, h.rows
	if !g.pipelining {
		v.proven = v.seq
	}
	g.writeTS = max(g.writeTS, h.writeTS)
	if g.target == 0 { // otherwise that shard may be ahead of the others
		g.readTS = max(g.readTS, h.readTS)
	}
}

// Timer sends a heartbeat.
func (g *gateway) Timer(uint64) {
	g.a.SendOutOfBand(commit.Message{Kind: heartbeat, To: g.anchor, Series: uint64(g.a.Tx().ID)})
	g.a.After(g.heartbeat, 0)
}

func (g *gateway) Reply(_ commit.Attempt, m *commit.Message) {
	switch {
	case !m.OutOfBand:
		g.committer.onReply(m)
	case m.Kind == retryAt:
		g.onRetry(m)
	case m.Kind == refreshed:
		g.onRefreshed(m)
	}
}

// onRetry handles an operation that needs a later read timestamp. The shard repeats its request until
// it may resume, which also repeats the messages of the refresh.
func (g *gateway) onRetry(m *commit.Message) {
	h, v := m.Payload.(*header), g.visit(m.From)
	g.clock.update(h.clock)
	v.observed, v.wanted, v.reason = h.observed, max(v.wanted, h.readTS), m.Reason
	if g.target == 0 {
		g.resumeOrRefresh()
		return
	}
	g.sendRefreshes()
}

// resumeOrRefresh resumes the operations for which readTS suffices, and starts a refresh for the others.
// One of them waits throughout a refresh, so the program never sees rows of two timestamps.
func (g *gateway) resumeOrRefresh() {
	g.target = 0
	for s := range g.visits {
		if v := &g.visits[s]; v.wanted > g.readTS {
			g.target = max(g.target, v.wanted, g.writeTS)
		} else if v.wanted != 0 {
			v.wanted = 0
			g.a.SendOutOfBand(commit.Message{Kind: resume, To: txnproto.ShardID(s), Payload: at(g.readTS)})
		}
	}
	for s := range g.visits {
		g.visits[s].refreshing = g.target != 0 && g.visits[s].reads > 0
	}
	g.sendRefreshes()
}

func (g *gateway) sendRefreshes() {
	for s := range g.visits {
		if v := &g.visits[s]; v.refreshing {
			m := v.refreshTo(g.target)
			m.To, m.Series = txnproto.ShardID(s), rng.Hash(uint64(g.a.Tx().ID), uint64(g.target))
			g.a.SendOutOfBand(m)
		}
	}
}

func (g *gateway) onRefreshed(m *commit.Message) {
	if timestamp(m.Payload.(at)) != g.target {
		return
	}
	if reason := m.Reason; reason != txnproto.NoReason {
		if reason == txnproto.Validation { // report what made the refresh necessary
			reason = g.visits[slices.IndexFunc(g.visits, func(v visit) bool { return v.wanted != 0 })].reason
		}
		g.a.Finish(txnproto.Aborted, reason)
		return
	}
	g.visit(m.From).refreshing = false
	if !slices.ContainsFunc(g.visits, func(v visit) bool { return v.refreshing }) {
		g.readTS, g.writeTS = g.target, max(g.writeTS, g.target)
		g.resumeOrRefresh()
	}
}

func (g *gateway) Start(a commit.Attempt) {
	g.visit(a.Participants()[0].Shard).rows += int32(len(a.Writes())) // only the total counts
	for _, p := range a.Participants() {
		a.Merge(commit.Ballot{Wrote: g.visit(p.Shard).rows})
	}
	g.committer = committer{coordinator: &g.coordinator}
	if g.buffered {
		g.committer.flush()
		return
	}
	g.committer.advance()
}

func (g *gateway) Timeout(_ commit.Attempt, reason txnproto.AbortReason) {
	g.committer.onTimeout(reason)
}

// Stamped is never called: the commit timestamp is writeTS.
func (g *gateway) Stamped(commit.Attempt) {}
