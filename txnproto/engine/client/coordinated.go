package client

import (
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// coordinatedCommit asks one branch's shard to coordinate the commit. The coordinator chooses between single-shard
// commit, two-phase commit and coordinator log. The client does the same in all three cases.
type coordinatedCommit struct{}

func (coordinatedCommit) start(s *session) {
	s.branches.chooseCoordinator()
	b := &s.branches.list[0]
	if !s.branches.locate(b) {
		s.commit.awaitLeader()
		return
	}
	s.router.nextCall()
	m := s.branches.newMessage(wire.MsgCommit, b)
	s.branches.attachParticipants(m)
	s.hooks.beforeSend(m)
	s.router.call(m)
}

// onReply handles the answer to the commit request or to a status query.
func (coordinatedCommit) onReply(s *session, m *wire.Message) {
	if s.router.waiting() && s.router.isCurrent(m) { // charge the call's latency only once, not for a duplicate reply
		s.attempt.chargeCall(m)
	}
	s.router.stopWaiting()
	s.router.cancelTimer() // cancel any status query that is waiting for a leader
	s.hooks.afterReceive(m)
	switch m.Outcome {
	case txnproto.Committed:
		s.commit.onCommitted(m.Wrote, m.Tx.CommitTS)
	case txnproto.Aborted:
		s.branches.clear() // the coordinator notifies the participants
		if m.Reason == txnproto.NoReason {
			s.request.onFinished(EndRolledBack) // the program ran at the shards, and rolled back there
			return
		}
		s.attempt.abort(m.Reason)
	case txnproto.Undecided:
		s.commit.queryLater(m.Node)
	default:
		panic("client: unknown outcome")
	}
}

// resolve queries the current leader of the coordinator's shard for the outcome.
func (coordinatedCommit) resolve(s *session) {
	shard := s.branches.list[0].Shard
	node, ok := s.router.leader(shard)
	if !ok {
		s.router.pollLeader()
		return
	}
	s.router.nextCall()
	m := s.router.newMessage(wire.MsgStatus, shard, node)
	s.branches.attachParticipants(m)
	s.router.call(m)
}
