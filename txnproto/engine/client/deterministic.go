package client

import (
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// deterministic implements the execution interface by submitting the whole attempt to a sequencer before the program
// has run, as Calvin does. The shards then execute the attempt in the global order, even if the client or the
// submitting node fails. The shards call Clients.Run to run the program. The phases are:
//
//	claim     find the read/write set; see claimSet
//	submit    send the read/write set to the nearest sequencer; see deterministicCommit
//	execute   run the program at the shards; see deterministicExecutor
type deterministic struct {
	accessSet
	claims     claimSet
	submission deterministicCommit
}

func newDeterministic(s *session, inner execution) *deterministic {
	d := &deterministic{accessSet: newAccessSet(s, inner, txnproto.Reconnaissance)}
	d.claims = claimSet{s: s, handler: d}
	d.submission = deterministicCommit{
		claims:   &d.claims,
		executor: deterministicExecutor{s: s, claims: &d.claims, cache: rowCache{s: s}},
	}
	s.procedure = &d.submission
	return d
}

func (d *deterministic) begin() { d.find(&d.claims) }

// onClaims submits the attempt to a sequencer, now that its read/write set is known. A program that accesses no rows
// needs no shard, so the session runs that program itself.
func (d *deterministic) onClaims(first txnproto.ShardID) {
	if first == noShard {
		d.execution.begin()
	} else {
		d.s.c.routing.submit(d.s)
	}
}

// deterministicCommit submits an attempt to a sequencer and waits for the outcome. The sequencer's shard reports
// the outcome in the same way as a coordinator.
type deterministicCommit struct {
	coordinatedCommit
	claims   *claimSet
	executor deterministicExecutor
}

func (d *deterministicCommit) start(s *session) {
	shard := d.nearestSequencer(s)
	node, ok := s.router.leader(shard)
	if !ok {
		s.commit.awaitLeader()
		return
	}
	s.branches.replaceWith(shard, node)
	s.router.nextCall()
	m := s.router.newMessage(wire.MsgOp, shard, node)
	m.Op = d.claims.sequenceOp()
	d.claims.attachTo(m)
	s.router.call(m)
}

// onRejected aborts the attempt after a reply which says that no sequencer has accepted it.
func (d *deterministicCommit) onRejected(s *session, m *wire.Message) {
	s.router.stopWaiting()
	// If the submission has already timed out, a timer may be pending to look for the shard's leader.
	s.router.cancelTimer()
	s.attempt.chargeCall(m)
	s.branches.clear()
	s.attempt.abort(m.Reason)
}

// nearestSequencer returns the shard whose sequencer receives the attempt. It prefers a shard led by the node that
// executes the request. Otherwise it returns a shard with one of the nearest leaders.
func (d *deterministicCommit) nearestSequencer(s *session) txnproto.ShardID {
	shards := s.c.cluster.Shards()
	inTurn := func(i int) txnproto.ShardID { return txnproto.ShardID((int(s.id) + i) % shards) }
	for i := range shards {
		if node, ok := s.router.leader(inTurn(i)); ok && node == s.remote.node {
			return inTurn(i)
		}
	}
	return inTurn(s.router.nearestLeader(shards, inTurn))
}
