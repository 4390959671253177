// Package twophase implements two-phase commit with presumed abort (Mohan, Lindsay and Obermarck,
// 1986).
//
//	coordinator ─ prepare ──► participant         validates with its controller
//	                          participant ─► log  Stage, with its writes: in doubt
//	coordinator ◄─ yes ────── participant
//	coordinator ─► log                            Commit: decided; installs its own writes
//	coordinator ─ decision ─► participant         installs its writes, releases its locks
//	                          participant ─► log  Finish
//	coordinator ◄─ ack ────── participant         the decision can be forgotten
//
// Each participant with writes costs four messages and two log records. The client waits for two
// sequential log writes. A single-shard commit is one record, and a read-only commit is none.
//
// An abort is never logged. An in-doubt participant asks its coordinator, which presumes abort if it
// has no record. That is safe because a leader starts only after every record of its predecessors
// that can ever become durable has been applied.
package twophase

import (
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// Protocol is registered as two-phase.
var Protocol = &commit.Protocol{
	Name:   "two-phase",
	Help:   "two-phase commit with presumed abort: participants log their writes and vote, then the coordinator logs the decision",
	Source: "Mohan, Lindsay, Obermarck 1986",
	New:    func(env commit.Env) commit.Role { return New(env, &Standard{Env: env}) },
}

func init() { commit.Register(Protocol) }

// Variant determines what is logged, and when. Protocols that have the messages of two-phase commit
// implement it, and embed Role to add their own.
type Variant interface {
	// Prepare is called when a participant with writes has validated. It reports true to vote at
	// once, and false to vote when a Stage record is logged.
	Prepare(b commit.Branch) (vote bool)
	// Writes returns the writes that b's yes vote carries.
	Writes(b commit.Branch) []txnproto.Put
	// Decide is called when all have voted yes. r is the Commit record, with the local writes and the
	// shards that must acknowledge it. The decision is announced when such a record is logged.
	Decide(c commit.Coordination, r *commit.Record)
	// Finish applies the decision on a prepared participant's writes. A commit is acknowledged when
	// its Finish or Install record is logged.
	Finish(b commit.Branch, o txnproto.Outcome)
}

// Role is the coordinator of some commits and a participant in others. It implements commit.Role.
type Role struct {
	coordinator
	participant
}

// New returns the role of a variant.
func New(env commit.Env, v Variant) *Role {
	releasesReaders := env.Setting().Controller.DropReadOnly
	return &Role{
		coordinator{env: env, variant: v, releasesReaders: releasesReaders},
		participant{env: env, variant: v, releasesReaders: releasesReaders},
	}
}

// Receive implements commit.Role.
func (r *Role) Receive(m *commit.Message) {
	switch m.Kind {
	case commit.Prepare:
		r.onPrepare(m)
	case commit.Vote:
		r.onVote(m)
	case commit.Decide:
		r.onDecision(m)
	case commit.Ack:
		r.onAck(m)
	case commit.Inquire:
		r.onInquiry(m)
	default:
		panic("twophase: unknown kind of message")
	}
}

// Validated implements commit.Role.
func (r *Role) Validated(b commit.Branch, v txnproto.Answer) {
	if c := b.Coordination(); c != nil {
		r.onLocalVote(c, v)
		return
	}
	r.onValidated(b, v)
}

// Logged implements commit.Role.
func (r *Role) Logged(rec *commit.Record) {
	switch rec.Effect {
	case commit.Stage:
		r.onStaged(rec)
	case commit.Commit:
		r.onDecisionLogged(rec)
	case commit.Finish, commit.Install:
		r.onFinishLogged(rec)
	default:
		panic("twophase: unknown record")
	}
}

// Standard is the variant in which each participant logs its writes before it votes.
type Standard struct {
	Env    commit.Env
	record commit.Record // reused
}

// recordOf returns a record about b, which is valid until the next call.
func (v *Standard) recordOf(b commit.Branch, e commit.Effect, o txnproto.Outcome, puts []txnproto.Put) *commit.Record {
	r := &v.record
	r.Tx = b.Txn().Info
	r.Effect, r.Outcome, r.Coordinator, r.Puts = e, o, b.Coordinator(), puts
	return r
}

// Prepare implements Variant.
func (v *Standard) Prepare(b commit.Branch) bool {
	v.Env.Append(v.recordOf(b, commit.Stage, txnproto.Undecided, b.Txn().Puts))
	return false
}

// Writes implements Variant.
func (*Standard) Writes(commit.Branch) []txnproto.Put { return nil }

// Decide implements Variant.
func (v *Standard) Decide(_ commit.Coordination, r *commit.Record) { v.Env.Append(r) }

// Finish implements Variant.
func (v *Standard) Finish(b commit.Branch, o txnproto.Outcome) {
	if o != txnproto.Committed {
		v.Env.Forget(b.Txn().ID)
		return
	}
	v.Env.Apply(v.recordOf(b, commit.Finish, o, nil))
}
