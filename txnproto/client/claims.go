package client

import (
	"cmp"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// claimsHandler continues an attempt whose claims are complete.
type claimsHandler interface {
	// onClaims receives the shard of the first declared operation, or noShard if there is none.
	onClaims(first txnproto.ShardID)
}

// claimSet is an attempt's read and write set in the form that a sequencer needs: a list of txnproto.Claim values.
// The claims must name every row, so claimSet first reads each declared range, without concurrency control, to
// find its rows (reconnaissance).
type claimSet struct {
	s        *session
	handler  claimsHandler
	list     []txnproto.Claim // sorted by shard and key, once complete
	declared int              // the number of claims from the program; the reconnaissance appends the others
	next     int              // the index of the range that is being read
}

// onAccessSet turns the declared operations into claims, and starts the reconnaissance of their ranges.
func (cs *claimSet) onAccessSet(declared []txnproto.Op) {
	cs.list = txnproto.Claims(cs.list, declared, cs.s.c.cluster)
	if len(cs.list) == 0 {
		cs.handler.onClaims(noShard)
		return
	}
	cs.declared, cs.next = len(cs.list), 0
	cs.readNextRange()
}

// readNextRange reads the next declared range or, after the last, completes the claims.
func (cs *claimSet) readNextRange() {
	for ; cs.next < cs.declared; cs.next++ {
		if c := &cs.list[cs.next]; c.Ranged() {
			reconnoitre(cs.s, c.Shard, &txnproto.Op{Kind: txnproto.Reconnoitre, Key: c.Key, End: c.End, SQL: c.SQL}, cs)
			return
		}
	}
	first := cs.list[0].Shard
	cs.list = txnproto.SortClaims(cs.list)
	cs.handler.onClaims(first)
}

// onReply claims the rows found in a range.
func (cs *claimSet) onReply(m *wire.Message) {
	shard, rows := cs.list[cs.next].Shard, int32(0)
	for i := range m.Result.Rows {
		if r := &m.Result.Rows[i]; r.Exists {
			rows++
			cs.list = append(cs.list, txnproto.Claim{Key: r.Key, Shard: shard, InRange: true})
		}
	}
	cs.list[cs.next].Rows = rows
	cs.next++
	cs.readNextRange()
}

// sequenceOp returns the operation that requests a position in the global order.
func (cs *claimSet) sequenceOp() txnproto.Op {
	return txnproto.Op{Kind: txnproto.Sequence, Key: cs.list[0].Key}
}

// attachTo adds the claims to m, the message that carries the Sequence operation.
func (cs *claimSet) attachTo(m *wire.Message) {
	m.OwnBatch().Add(txnproto.BatchTxn{ID: cs.s.tx.ID}, cs.list)
}

// claimOf returns the claim on row k or on a range that contains it, or nil.
func (cs *claimSet) claimOf(k txnproto.Key) *txnproto.Claim {
	shard := cs.s.c.cluster.ShardOf(k)
	at, _ := slices.BinarySearchFunc(cs.list, k, func(c txnproto.Claim, k txnproto.Key) int {
		return cmp.Or(cmp.Compare(c.Shard, shard), cmp.Compare(c.Key, k))
	})
	if at < len(cs.list) && cs.list[at].Shard == shard && cs.list[at].Key == k && !cs.list[at].Ranged() {
		return &cs.list[at]
	}
	return cs.rangeOver(k)
}

// rangeOver returns the claimed range that contains k and extends furthest, or nil.
func (cs *claimSet) rangeOver(k txnproto.Key) (best *txnproto.Claim) {
	for i := range cs.list {
		if c := &cs.list[i]; c.Ranged() && c.Key <= k && k < c.End && (best == nil || c.End > best.End) {
			best = c
		}
	}
	return best
}
