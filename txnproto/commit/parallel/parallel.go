// Package parallel implements parallel commit (CockroachDB's RFC 20180324_parallel_commit). It is
// two-phase commit in which the coordinator's record and the participants' writes are replicated at
// the same time, so the client waits for one round of consensus instead of two.
//
//	coordinator ─ prepare ──► participant         validates
//	                          participant ─► log  Stage, with its writes
//	coordinator ◄─ yes ────── participant         at once: the writes are in flight
//	coordinator ─► log                            Stage: the staging record, which lists the writers
//	coordinator ◄─ durable ── participant
//	client ◄────── coordinator                    implicitly committed
//	coordinator ─► log                            Commit: explicitly committed
//	coordinator ─ decision ─► participant         and on as in two-phase commit
//
// Programs select a commit protocol by name, with the setting "commit" of [interleave/sim/spec].
//
// A transaction is committed once its staging record and the Stage records of all listed writers are
// durable. Locks are held until the commit is explicit, which is still two rounds: a participant that
// finished earlier would remove the evidence that status resolution needs.
//
// # Status resolution
//
// Any leader of the coordinator's shard can resolve a staging record without the coordinator's
// memory. It queries the writers. If all have their record it commits, and if one has lost it with a
// leader, it aborts. It logs the result before it tells a participant. In-doubt participants and
// clients ask that shard, as in two-phase commit.
//
// # Differences from CockroachDB
//
// The coordinator is a shard's leader, not a gateway, so a new leader resolves staging records at
// once, without waiting for a conflicting transaction. Participants report durability unasked, where
// CockroachDB sends QueryIntent. A query need not prevent a missing write, because the staging record
// follows the votes, and a branch that was lost after its vote never returns.
//
// The staging record follows the votes as CockroachDB's follows its pipelined writes. It is therefore
// written when two-phase commit would have decided, with the same commit timestamp, and the protocol
// is safe with every controller.
package parallel

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/commit/twophase"
)

const (
	query   = commit.FirstKind + iota // coordinator to writer: is your Stage record durable?
	durable                           // it is
	missing                           // it never will be
)

var resolutions = txnproto.RegisterCounter(txnproto.Counter{
	Name: "status-resolutions", Help: "staging records that a new leader had to resolve", Diagnostic: true,
})

func init() {
	commit.Register(&commit.Protocol{
		Name:     "parallel",
		Help:     "parallel commit: a staging record is replicated at the same time as the writes, which saves one round of consensus",
		Source:   "CockroachDB RFC 20180324_parallel_commit",
		Messages: []commit.MessageType{{Name: "query-writes", CPU: true}, {Name: "writes-durable"}, {Name: "writes-missing"}},
		New: func(env commit.Env) commit.Role {
			r := &role{Standard: twophase.Standard{Env: env}, env: env}
			r.Role = twophase.New(env, r)
			return r
		},
	})
}

// role adds staging to two-phase commit. It is its own twophase.Variant.
type role struct {
	*twophase.Role
	twophase.Standard
	env     commit.Env
	commits []state
	record  commit.Record // reused
}

// state is one commit at its coordinator.
type state struct {
	phase   phase
	resumed bool               // from the log, so its client may have been told that it committed
	writers []txnproto.ShardID // that have voted with writes
	durable []txnproto.ShardID // that have reported their record, possibly ahead of their vote
	waiting []txnproto.ShardID // that must acknowledge the decision
	reason  txnproto.AbortReason
}

type phase uint8

const (
	voting   phase = iota
	staging        // the staging record is being logged
	staged         // it is durable
	explicit       // the outcome is being logged
)

func (r *role) state(c commit.Coordination) *state { return commit.BySlot(&r.commits, c) }

func (r *role) reset(c commit.Coordination) *state {
	s := r.state(c)
	*s = state{writers: s.writers[:0], durable: s.durable[:0], waiting: s.waiting[:0]}
	return s
}

func (r *role) Commit(c commit.Coordination) {
	r.reset(c)
	r.Role.Commit(c)
}

// Prepare has a participant vote while its writes are being logged.
func (r *role) Prepare(b commit.Branch) bool {
	r.Standard.Prepare(b)
	return true
}

// Decide stages the commit, unless no writes are in flight any more. The record's Data marks the
// writers among its Shards.
func (r *role) Decide(c commit.Coordination, decision *commit.Record) {
	s := r.state(c)
	for i, p := range c.Participants() {
		if slices.Contains(s.writers, p.Shard) && !slices.Contains(s.durable, p.Shard) {
			c.Expect(i, commit.Message{Kind: query})
		}
	}
	if c.Unanswered() == 0 {
		s.phase = explicit
		r.env.Append(decision)
		return
	}
	s.phase, s.waiting = staging, append(s.waiting, decision.Shards...)
	data := r.record.Data[:0]
	for _, shard := range s.waiting {
		if data = append(data, 0); slices.Contains(s.writers, shard) {
			data[len(data)-1] = 1
		}
	}
	r.record = commit.Record{Effect: commit.Stage, Tx: decision.Tx, Coordinator: r.env.Shard(), Shards: s.waiting, Puts: decision.Puts, Data: data}
	r.env.Append(&r.record)
}

func (r *role) Receive(m *commit.Message) {
	switch m.Kind {
	case query:
		r.onQuery(m)
	case durable, missing:
		if c := r.env.Coordination(m.Tx.ID); c != nil {
			r.onReport(c, m)
		}
	case commit.Vote:
		if c := r.env.Coordination(m.Tx.ID); c != nil && m.Outcome == txnproto.Committed && !m.ReadOnly {
			add(&r.state(c).writers, m.From)
		}
		r.Role.Receive(m)
	default:
		r.Role.Receive(m)
	}
}

func add(set *[]txnproto.ShardID, s txnproto.ShardID) {
	if !slices.Contains(*set, s) {
		*set = append(*set, s)
	}
}

// onQuery answers from the log. A record that is still being logged is reported when it is durable.
func (r *role) onQuery(m *commit.Message) {
	if _, ok := r.env.Record(commit.Stage, m.Tx.ID); ok {
		r.env.Send(m.Reply(durable))
	} else if b, _ := r.env.Branch(&m.Tx); b == nil {
		r.env.Send(m.Reply(missing))
	}
}

// onReport handles a writer's report on its record.
func (r *role) onReport(c commit.Coordination, m *commit.Message) {
	if m.Kind == durable {
		add(&r.state(c).durable, m.From)
	}
	switch _, awaited := c.Answered(m.From, query); {
	case !awaited:
	case m.Kind == durable:
		r.commitIfComplete(c)
	default:
		r.logAbort(c, txnproto.LeaderChange)
	}
}

func (r *role) Logged(rec *commit.Record) {
	own := rec.Coordinator == r.env.Shard()
	switch {
	case rec.Effect == commit.Stage && !own:
		if b, _ := r.env.Branch(&rec.Tx); b != nil {
			b.Send(commit.Message{Kind: durable})
		}
	case rec.Effect == commit.Stage:
		c := r.env.Coordination(rec.Tx.ID)
		if s := r.state(c); s.phase == staging {
			s.phase = staged
			r.commitIfComplete(c)
		}
	case rec.Effect == commit.Finish && own:
		c := r.env.Coordination(rec.Tx.ID)
		r.AnnounceAbort(c, r.state(c).reason)
	default:
		r.Role.Logged(rec)
	}
}

// commitIfComplete tells the client once the commit is implicit, and makes it explicit.
func (r *role) commitIfComplete(c commit.Coordination) {
	s := r.state(c)
	if s.phase != staged || c.Unanswered() > 0 {
		return
	}
	s.phase = explicit
	c.Reply(txnproto.Committed, txnproto.NoReason)
	r.record = commit.Record{Effect: commit.Commit, Tx: *c.Tx(), Shards: s.waiting, Data: r.record.Data[:0]}
	r.env.Append(&r.record)
}

// Abort can abort a staged commit only if this leader staged it, and so knows that the client has not
// been told otherwise.
func (r *role) Abort(c commit.Coordination, reason txnproto.AbortReason) {
	switch s := r.state(c); {
	case s.phase == voting:
		r.Role.Abort(c, reason)
	case !s.resumed:
		r.logAbort(c, reason)
	}
}

// logAbort removes the staging record. Until that is durable, a new leader could still find all
// records and commit.
func (r *role) logAbort(c commit.Coordination, reason txnproto.AbortReason) {
	s := r.state(c)
	if s.phase == explicit {
		return
	}
	s.phase, s.reason = explicit, reason
	r.env.Append(&commit.Record{Effect: commit.Finish, Outcome: txnproto.Aborted, Tx: *c.Tx(), Coordinator: r.env.Shard()})
}

// TakeOver starts the resolution of the staging records.
func (r *role) TakeOver(pending []commit.Pending) {
	r.Role.TakeOver(pending)
	for _, rec := range r.env.Records(commit.Stage) {
		if rec.Coordinator != r.env.Shard() {
			continue
		}
		resolutions.Add(r.env.Stats(), 1)
		c := r.Resume(&rec)
		s := r.reset(c)
		s.phase, s.resumed, s.waiting = staged, true, append(s.waiting, rec.Shards...)
		for i, writer := range rec.Data {
			if writer == 1 {
				c.Call(1+i, commit.Message{Kind: query})
			}
		}
	}
}
