package host

import (
	"cmp"

	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// branchHandle is a branch as the commit protocol sees it. It implements commit.Branch.
type branchHandle struct {
	h *Host
	b *branch
}

func (x *branchHandle) Txn() *txnproto.Txn { return &x.b.tx }

func (x *branchHandle) State() commit.BranchState {
	switch b := x.b; {
	case b.restored:
		return commit.Restored
	case b.state == branchPrepared:
		return commit.Prepared
	case b.state == branchWaitingPrepare:
		return commit.Validating
	default:
		return commit.Active
	}
}

func (x *branchHandle) Coordinator() txnproto.ShardID { return x.b.coordinator }

func (x *branchHandle) Coordination() commit.Coordination {
	if co := x.b.coordination; co != nil {
		return co
	}
	return nil
}

func (x *branchHandle) Prepare(m *commit.Message) {
	b := x.b
	if b.state != branchIdle {
		panic(x.h.c.commit.misuse(&m.Tx, "Prepare of a branch that is not Active; messages can be duplicated"))
	}
	b.coordinator, b.seed, b.ticks = m.From, cmp.Or(m.Seed, b.seed), 0 // a seed of 0 would give every branch the same draws
	b.tx.CommitTS = cmp.Or(m.Tx.CommitTS, b.tx.CommitTS)
	x.h.validator.validate(b)
}

func (x *branchHandle) Ballot() commit.Ballot {
	return commit.Ballot{Wrote: x.b.wrote, PrepareTS: x.b.prepareTS, Vote: x.b.tx.Vote}
}

func (x *branchHandle) Send(m commit.Message) {
	h, b := x.h, x.b
	if m.Seed == 0 {
		m.Seed = commit.Seed(b.seed, m.Kind, h.shard)
	}
	if h.traced() {
		h.tracer.onSend(b, &m)
	}
	h.env.transmit(h.env.packAs(&m, b.coordinator, &b.tx.Info, &m.Ballot), m.Turn)
}

func (x *branchHandle) Learn(m *commit.Message) {
	b := x.b
	b.tx.CommitTS, b.tx.Agreed, b.seed = m.Tx.CommitTS, m.Ballot.Vote, cmp.Or(m.Seed, b.seed)
}

func (x *branchHandle) Retain()    { x.b.retained = true }
func (x *branchHandle) HoldReply() { x.b.replyHeld = true }

func (x *branchHandle) End(o txnproto.Outcome) {
	h, b := x.h, x.b
	switch {
	case b.state == branchFree:
		panic(h.c.commit.misuse(&b.tx.Info, "End of a branch that has already ended"))
	case o == txnproto.Undecided, o == txnproto.Committed && b.state != branchPrepared:
		panic(h.c.commit.misuse(&b.tx.Info, "End as %v: want aborted, or committed after the controller's grant", o))
	case b.state == branchWaitingPrepare:
		h.branches.recordLockWait(b)
	case b.state != branchPrepared && b.state != branchIdle:
		panic(h.c.commit.misuse(&b.tx.Info, "End during an operation"))
	}
	if co := b.coordination; co != nil {
		co.detachLocal(o)
	}
	h.branches.end(b, o)
}
