package spanner

import (
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// role is a leader's transaction manager: the coordinator of some commits and a participant in others.
//
// Votes, queries and wounds are out-of-band messages. Any other would abort a branch whose writes are still
// waiting for their locks.
type role struct {
	coordinator
	participant
	env commit.Env
	ctl *controller
}

// takeOverTimer is the argument of a new leader's timer. That of a commit wait is its transaction's ID.
const takeOverTimer = 0

func newRole(env commit.Env) commit.Role {
	ctl := txnproto.MustAs[*controller](env.Controller())
	ctl.env = env
	// The initial rows have version 0, which as a snapshot would mean the newest.
	ctl.ts = timestamps{trueTime: newTrueTime(env.LocalClock(), env.Setting()), max: 1, last: 1}
	return &role{coordinator{env: env, ctl: ctl}, participant{env: env, ctl: ctl}, env, ctl}
}

// Receive implements commit.Role.
func (r *role) Receive(m *commit.Message) {
	switch m.Kind {
	case commit.Prepare:
		r.onPrepare(m)
	case queryVote:
		r.onQuery(m)
	case commit.Decide:
		r.onDecision(m)
	case commit.Vote:
		r.onVote(m)
	case requestAbort, commit.Inquire:
		r.onInquiry(m)
	case commit.Ack:
		r.onAck(m)
	default:
		panic("spanner: unknown kind of message")
	}
}

// Validated implements commit.Role. A transaction that has its locks is never refused.
func (r *role) Validated(b commit.Branch, _ txnproto.Answer) {
	if c := b.Coordination(); c != nil {
		r.onLocked(c)
		return
	}
	r.logPrepare(b)
}

// Logged implements commit.Role.
func (r *role) Logged(rec *commit.Record) {
	switch rec.Effect {
	case commit.Stage:
		r.onPrepareLogged(rec)
	case commit.Commit:
		r.onCommitLogged(r.env.Coordination(rec.Tx.ID))
	case commit.Finish:
		r.onOutcomeLogged(rec)
	default:
		panic("spanner: unknown record")
	}
}

// TakeOver implements commit.Role.
func (r *role) TakeOver([]commit.Pending) {
	if !r.env.MayFail() {
		return // the group's first leader
	}
	r.ctl.takingOver = true
	r.ctl.ts.takeOver()
	r.restorePrepared()
	r.resumeCommits()
	r.Timer(takeOverTimer)
}

// Timer implements commit.Timed.
func (r *role) Timer(arg uint64) {
	if arg != takeOverTimer {
		r.commitWait(r.env.Coordination(txnproto.TxnID(arg)))
		return
	}
	if d := r.ctl.ts.untilAfter(r.ctl.ts.inherited); d > 0 {
		r.env.After(d, takeOverTimer)
		return
	}
	r.ctl.serve()
}

// TimerName implements txnproto.TimerNamer.
func (*role) TimerName(arg uint64) string {
	if arg == takeOverTimer {
		return "earlier leader's timestamps"
	}
	return "commit wait"
}
