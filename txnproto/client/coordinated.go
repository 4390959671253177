package client

import (
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// coordinatedCommit asks one branch's shard to coordinate the commit. The client's side is the
// same for single-shard commit, two-phase commit and coordinator log: the coordinator chooses.
type coordinatedCommit struct{}

func (coordinatedCommit) start(s *session) {
	b := s.branches.chooseCoordinator()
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
	if s.router.waiting() && s.router.isCurrent(m) { // a duplicate adds no latency
		s.attempt.chargeCall(m)
	}
	s.router.stopWaiting()
	s.router.cancelTimer() // a status query may be waiting for a leader
	s.hooks.afterReceive(m)
	switch m.Outcome {
	case txnproto.Committed:
		s.commit.onCommitted(m.Wrote, m.Tx.CommitTS)
	case txnproto.Aborted:
		s.branches.clear() // the coordinator notifies the participants
		if m.Reason == txnproto.NoReason {
			s.request.onFinished(EndRolledBack) // by a program that ran at the shards
			return
		}
		s.attempt.abort(m.Reason)
	case txnproto.Undecided:
		s.router.pollLeader() // query again later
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
