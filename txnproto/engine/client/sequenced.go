package client

import (
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// sequenced implements the execution interface. It obtains the attempt's position in a global order before the
// program runs. The shards grant the locks on the attempt's read/write set in that order. The program then runs
// interactively, at the client. The phases are:
//
//	claim     find the read and write set; see claimSet
//	sequence  call the nearest sequencer among the shards of that set, which returns the position
//	execute   run the program interactively
//	commit    commit at the shards that were accessed, and release the locks on the other shards of the set
type sequenced struct {
	accessSet
	claims claimSet
}

func newSequenced(s *session, inner execution) *sequenced {
	q := &sequenced{accessSet: newAccessSet(s, inner, txnproto.Reconnaissance)}
	q.claims = claimSet{s: s, handler: q}
	s.hooks.prepend(q)
	return q
}

func (q *sequenced) reset() {
	q.s.tx.Place = 0
	q.accessSet.reset()
}

func (q *sequenced) begin() { q.find(&q.claims) }

// onClaims is called once the read/write set is known. It asks the sequencer for the attempt's position in the
// global order.
func (q *sequenced) onClaims(first txnproto.ShardID) {
	s := q.s
	if first == noShard {
		q.execution.begin()
		return
	}
	// Add a branch for every shard of the read/write set. Each of these shards must learn that the attempt has
	// ended, even if the program sends it no operation.
	s.branches.add(first)
	for i := range q.claims.list {
		s.branches.add(q.claims.list[i].Shard)
	}
	op := q.claims.sequenceOp()
	s.attempt.setOp(&op, blameNone)
	shard := func(i int) txnproto.ShardID { return s.branches.list[i].Shard }
	s.ops.send(shard(s.router.nearestLeader(len(s.branches.list), shard)), q)
}

func (q *sequenced) beforeSend(m *wire.Message) {
	if m.Op.Kind == txnproto.Sequence {
		q.claims.attachTo(m)
	}
}

func (q *sequenced) afterReceive(*wire.Message) {}

// onReply records the position that the sequencer has assigned, and starts the program.
func (q *sequenced) onReply(m *wire.Message) {
	q.s.tx.Place = txnproto.Place(m.Op.Value)
	q.execution.begin()
}

func (q *sequenced) commit() {
	q.s.branches.releaseUnvisited()
	q.execution.commit()
}
