package client

import (
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// A read-only attempt has nothing to make durable and needs no atomic commit. At most, the
// client must learn that its reads are still valid.

// localCommit commits at once, and notifies the shards without waiting for replies.
type localCommit struct{}

func (localCommit) start(s *session) {
	s.branches.endAll()
	s.request.onFinished(EndCommitted)
}

func (localCommit) onReply(*session, *wire.Message) { panic("client: reply to a local commit") }
func (localCommit) resolve(*session)                { panic("client: timeout of a local commit") }

// readValidation commits a read-only attempt by asking all its shards in parallel to validate the reads. Each shard
// ends its branch when it replies. A successful reply confirms that the shard's rows did not change between the read
// and the reply. If all shards succeed, every read was therefore current at the time of the first reply. Under
// txnproto.ReadsTimed, all shards validate at the same timestamp.
//
// Successful replies do not give this guarantee for reads of uncommitted data. A protocol must therefore opt in to
// readValidation; see txnproto.ReadsValidated.
type readValidation struct{}

func (readValidation) start(s *session) {
	s.router.nextCall()
	for i := range s.branches.list {
		b := &s.branches.list[i]
		m := s.branches.newMessage(wire.MsgCommit, b)
		m.ReadsAt = s.reads.validAt
		m.Participants = append(m.Participants, b.Participant)
		s.router.addParallel()
		s.router.call(m)
	}
}

func (readValidation) onReply(s *session, m *wire.Message) {
	duplicate := s.detector != nil && m.Outcome == txnproto.Committed && s.branches.find(m.From) == nil
	if !s.router.isCurrent(m) || duplicate {
		return
	}
	if m.Outcome == txnproto.Committed && s.router.awaitsOtherReplies() {
		s.branches.remove(m.From)
		s.router.countParallel(m.From, s.branches.list[0].node)
		return
	}
	s.router.stopWaiting()
	s.router.endParallel()
	s.attempt.chargeCall(m) // the calls ran in parallel, so only this reply's latency is charged
	s.branches.clear()      // each shard ends its branch when it replies
	switch m.Outcome {
	case txnproto.Committed:
		s.request.onFinished(EndCommitted)
	case txnproto.Undecided: // the node is no longer the leader
		s.attempt.abort(txnproto.LeaderChange)
	default:
		s.attempt.abort(m.Reason)
	}
}

// resolve aborts the attempt after a timeout. The outcome cannot be queried, because no shard keeps the result of
// a validation.
func (readValidation) resolve(s *session) {
	s.router.endParallel()
	s.branches.clear()
	s.attempt.abort(txnproto.RPCTimeout)
}
