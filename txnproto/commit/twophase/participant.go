package twophase

import (
	"fmt"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// participant prepares branches, votes, and applies the decisions of other shards.
type participant struct {
	env             commit.Env
	variant         Variant
	releasesReaders bool // see txnproto.Protocol.DropReadOnly
	branches        []branchState
}

// branchState is valid for a branch that was asked to prepare in this term.
type branchState struct {
	readOnly bool // the whole transaction is
	voted    bool
}

func (p *participant) state(b commit.Branch) *branchState {
	return txnproto.BySlot(&p.branches, b.Txn())
}

// onPrepare handles a request for a vote, which may be a repetition.
func (p *participant) onPrepare(m *commit.Message) {
	b, reason := p.env.Branch(&m.Tx)
	if b == nil {
		p.refuse(m, reason)
		return
	}
	switch b.State() {
	case commit.Active:
		*p.state(b) = branchState{readOnly: m.ReadOnly}
		b.Prepare(m)
	case commit.Restored: // its ballot is lost
		p.refuse(m, txnproto.LeaderChange)
	case commit.Validating, commit.Prepared:
		if p.state(b).voted {
			p.voteYes(b)
		}
	default:
		panic("twophase: unknown state of a branch")
	}
}

// refuse votes no without validation.
func (p *participant) refuse(prepare *commit.Message, reason txnproto.AbortReason) {
	no := prepare.Reply(commit.Vote)
	no.Outcome, no.Reason, no.Seed = txnproto.Aborted, reason, rng.Hash(prepare.Seed, 1)
	p.env.Send(no)
}

func (p *participant) onValidated(b commit.Branch, v txnproto.Answer) {
	switch reason, aborted := v.Aborted(); {
	case aborted:
		b.Send(commit.Message{Kind: commit.Vote, Outcome: txnproto.Aborted, Reason: reason})
		b.End(txnproto.Aborted)
	case len(b.Txn().Puts) == 0:
		p.voteYes(b)
		if p.releasesReaders {
			b.End(txnproto.Committed)
		}
	case p.variant.Prepare(b):
		p.voteYes(b)
	}
}

func (p *participant) onStaged(r *commit.Record) {
	if b, _ := p.env.Branch(&r.Tx); b != nil {
		p.voteYes(b)
	}
}

func (p *participant) voteYes(b commit.Branch) {
	tx := b.Txn()
	txnproto.BySlot(&p.branches, tx).voted = true
	yes := commit.Message{Kind: commit.Vote, Outcome: txnproto.Committed, ReadOnly: len(tx.Puts) == 0}
	yes.Ballot = b.Ballot()
	yes.Puts = p.variant.Writes(b)
	b.Send(yes)
}

// onDecision ends the branch at once. The decision is logged here afterwards. Releasing the locks first is safe,
// because the coordinator's log has the decision, and this shard's later entries follow its own record of it.
func (p *participant) onDecision(m *commit.Message) {
	outcome := m.Outcome
	b, _ := p.env.Branch(&m.Tx)
	if b == nil {
		if outcome == txnproto.Committed && !p.env.Applying(m.Tx.ID) {
			p.env.Send(m.Reply(commit.Ack))
		}
		return
	}
	b.Learn(m)
	switch state := b.State(); {
	case state == commit.Active || state == commit.Validating:
		if outcome != txnproto.Aborted {
			panic(fmt.Sprintf("twophase: at %v: %v committed without the vote of %v", p.env.Now(), m.Tx.ID, m.To))
		}
	case len(b.Txn().Puts) > 0:
		p.variant.Finish(b, outcome)
	case !p.env.MayFail():
	case p.state(b).readOnly:
		if m.Presumed {
			// A read-only transaction is in no log, so it may have committed. Presuming that is
			// safe, because it only keeps its reads protected.
			outcome = txnproto.Committed
		}
	case outcome == txnproto.Committed:
		p.env.Send(m.Reply(commit.Ack)) // it has nothing to log
	}
	b.End(outcome)
}

// onFinishLogged acknowledges a decision once it is durable here.
func (p *participant) onFinishLogged(r *commit.Record) {
	p.env.Send(commit.Message{Kind: commit.Ack, To: r.Coordinator, Tx: r.Tx})
}

// InDoubt asks the coordinator. The branch stays in doubt for as long as that is unreachable.
func (p *participant) InDoubt(b commit.Branch) { b.Send(commit.Message{Kind: commit.Inquire}) }
