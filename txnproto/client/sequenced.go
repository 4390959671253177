package client

import (
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// sequencerClient obtains the attempt's position in the global order, under
// txnproto.Protocol.Sequenced. The sequencer needs the complete read and write set as claims, so
// an unprotected reconnaissance first finds the rows in each declared range.
type sequencerClient struct {
	s        *session
	claims   []txnproto.Claim
	declared int // claims from the program; the reconnaissance appends the others
	next     int // the claim under reconnaissance
}

// start claims the declared operations.
func (q *sequencerClient) start(declared []txnproto.Op) {
	q.claims = txnproto.Claims(q.claims, declared, q.s.c.cluster)
	if len(q.claims) == 0 {
		q.s.attempt.advance(nil)
		return
	}
	q.declared, q.next = len(q.claims), 0
	q.reconnoitre()
}

// reconnoitre reads the next declared range or, after the last, contacts the sequencer.
func (q *sequencerClient) reconnoitre() {
	for ; q.next < q.declared; q.next++ {
		if c := &q.claims[q.next]; c.Ranged() {
			q.s.attempt.issue(phaseReconnaissance, c.Shard, &txnproto.Op{Kind: txnproto.Reconnoitre, Key: c.Key, End: c.End, SQL: c.SQL})
			return
		}
	}
	q.sequence()
}

// onReconnaissanceReply claims the rows found in a range.
func (q *sequencerClient) onReconnaissanceReply(m *wire.Message) {
	shard, rows := q.claims[q.next].Shard, int32(0)
	for i := range m.Result.Rows {
		if r := &m.Result.Rows[i]; r.Exists {
			rows++
			q.claims = append(q.claims, txnproto.Claim{Key: r.Key, Shard: shard, InRange: true})
		}
	}
	q.claims[q.next].Rows = rows
	q.next++
	q.reconnoitre()
}

// sequence sends the claims to a sequencer. If the program runs at the client, that is the
// sequencer of the first declared shard.
func (q *sequencerClient) sequence() {
	s, home := q.s, q.claims[0].Shard
	q.claims = txnproto.SortClaims(q.claims)
	if s.c.cfg.AtNodes {
		s.commit.startWith(deterministicCommit{})
		return
	}
	// Every claimed shard must learn of the attempt's end, even if no operation goes there.
	s.branches.add(home)
	for i := range q.claims {
		s.branches.add(q.claims[i].Shard)
	}
	op := q.op()
	s.attempt.issue(phaseSequencing, home, &op)
}

// op returns the operation that requests a position.
func (q *sequencerClient) op() txnproto.Op {
	return txnproto.Op{Kind: txnproto.Sequence, Key: q.claims[0].Key}
}

// attachClaims adds the claims to m.
func (q *sequencerClient) attachClaims(m *wire.Message) {
	m.OwnBatch().Add(txnproto.BatchTxn{ID: q.s.tx.ID}, q.claims)
}
