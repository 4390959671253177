package janus

import (
	"cmp"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// txn identifies a transaction in messages and graphs.
type txn struct {
	id     txnproto.TxnID
	shards []txnproto.ShardID // in order
	// component is set by the first replica that orders the transaction. Only that replica's knowledge, or
	// forgotten, entitles another to read it.
	component *component
}

// component is a strongly connected component of the final graph.
type component struct {
	members []*txn // in order of execution
	// unordered counts the replicas of each member's shards that have yet to order it.
	unordered int
}

// forgotten reports whether every replica that executes t, or a transaction on a cycle with t, has ordered it. An edge to t
// then changes no order.
func (t *txn) forgotten() bool { return t.component != nil && t.component.unordered == 0 }

func byID(a, b *txn) int { return cmp.Compare(a.id, b.id) }

// txnSet is a set of transactions, sorted by ID. As a payload, it has the dependencies of the message's transaction, or
// those that a replica inquires about.
type txnSet []*txn

// txnBytes is the size of a transaction's ID and of its set of shards.
const txnBytes = 16

func (s txnSet) Bytes() int { return len(s) * txnBytes }

// newTxnSet reuses the memory of list, and leaves out the forgotten transactions.
func newTxnSet(list []*txn) txnSet {
	list = slices.DeleteFunc(list, (*txn).forgotten)
	slices.SortFunc(list, byID)
	return slices.Compact(list)
}

// piece is a transaction's work at one shard, and the payload of pre-accept.
type piece struct {
	txn    *txn
	input  *commit.Input
	claims []txnproto.Claim
	// runners are the shards that run the program on the rows of all shards. It is nil if the pieces are independent.
	runners []txnproto.ShardID
}

func (p *piece) Bytes() int { return txnBytes + len(p.claims)*txnproto.ClaimBytes }

// split divides a stored procedure into its pieces.
func split(in *commit.Input) []*piece {
	t := &txn{id: in.Tx.ID}
	var pieces []*piece
	var runners []txnproto.ShardID
	for claims := in.Procedure.Claims; len(claims) > 0; {
		shard, n := claims[0].Shard, 1
		for n < len(claims) && claims[n].Shard == shard {
			n++
		}
		if slices.ContainsFunc(claims[:n], func(c txnproto.Claim) bool { return c.Exclusive }) {
			runners = append(runners, shard)
		}
		t.shards, pieces, claims = append(t.shards, shard), append(pieces, &piece{txn: t, input: in, claims: claims[:n]}), claims[n:]
	}
	if runners == nil {
		runners = t.shards[:1]
	}
	for i := 0; i < len(pieces) && in.Procedure.Ops == nil; i++ {
		pieces[i].runners = runners
	}
	return pieces
}

// output is the result of a piece at one replica.
type output struct {
	ran     bool // it has run the program or its own piece, and so knows the outcome
	outcome txnproto.Outcome
	reason  txnproto.AbortReason
	wrote   int32
	bytes   int
}

func (o output) Bytes() int { return o.bytes }
