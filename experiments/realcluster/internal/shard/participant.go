package shard

import (
	"interleave/experiments/realcluster/transport"
	"interleave/txnproto"
)

// prepare asks the controller whether b may commit. m is the client's commit request if this shard is the coordinator,
// and otherwise the coordinator's request for a vote.
func (l *Leader) prepare(b *branch, m *transport.Message, coordinator txnproto.ShardID) {
	b.coordinator = coordinator
	if b.state == killed {
		l.vote(b, b.reason)
		return
	}
	b.wrote = len(b.tx.Puts)
	b.tx.CommitTS = m.Tx.CommitTS
	b.tx.ReadsAt = max(b.tx.ReadsAt, m.ReadsAt)
	b.tx.Alone = coordinator == l.id && len(m.Participants) == 0
	b.state = validating
	answer := l.controller.Prepare(&b.tx)
	if answer.IsGranted() && b.killedFor != txnproto.NoReason { // The grant must not overtake the queued kill.
		answer = txnproto.Abort(b.killedFor)
	}
	l.onValidated(b, answer)
}

// onValidated acts on the answer of Controller.Prepare.
func (l *Leader) onValidated(b *branch, answer txnproto.Answer) {
	if answer.IsWaiting() {
		b.state = validating
		return
	}
	if reason, denied := answer.Denied(); denied {
		if key, known := answer.Over(); known {
			l.vote(b, reason, key)
		} else {
			l.vote(b, reason)
		}
		return
	}
	b.state = prepared
	// The coordinator's own writes go into the log with its decision.
	if b.wrote == 0 || b.coordinator == l.id {
		l.vote(b, txnproto.NoReason)
		return
	}
	e := l.newEntry(stageEntry, b)
	e.puts = b.tx.Puts
	l.propose(e)
}

// vote gives the coordinator the vote of b, which is no if there is a reason.
func (l *Leader) vote(b *branch, reason txnproto.AbortReason, conflicts ...txnproto.Key) {
	m := &transport.Message{Kind: transport.Vote, From: l.id, Tx: b.tx.Info, Reason: reason, Vote: b.tx.Vote, Wrote: b.wrote, Conflicts: conflicts}
	if b.coordinator == l.id {
		l.toCoordination(m)
		return
	}
	l.send(b.coordinator, m)
	if l.endsBranch(m) {
		l.end(b, outcomeOf(reason))
	}
}

// endsBranch reports whether a participant needs no decision after its vote.
func (l *Leader) endsBranch(vote *transport.Message) bool {
	return vote.Reason != txnproto.NoReason || vote.Wrote == 0 && l.db.Protocol.DropReadOnly
}

// onDecision ends a participant's branch. It need not wait for its own log, because the decision is durable in the
// coordinator's, and any transaction that depends on the writes follows them in this one.
func (l *Leader) onDecision(m *transport.Message) {
	b := l.branches.of(&m.Tx)
	if b == nil { // The decision to abort has crossed the vote.
		return
	}
	b.tx.CommitTS, b.tx.Agreed = m.Tx.CommitTS, m.Vote
	switch {
	case b.state != prepared || b.wrote == 0: // Nothing was staged.
	case m.Reason != txnproto.NoReason:
		l.forget = append(l.forget, b.tx.ID)
	default:
		e := l.newEntry(finishEntry, b)
		l.report(transport.Installed, b.tx.ID, l.state.finish(e))
		l.propose(e)
	}
	l.end(b, outcomeOf(m.Reason))
}

func outcomeOf(reason txnproto.AbortReason) txnproto.Outcome {
	if reason == txnproto.NoReason {
		return txnproto.Committed
	}
	return txnproto.Aborted
}
