package client

import (
	"cmp"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// claimsHandler continues an attempt once claimSet has determined the attempt's whole read/write set.
type claimsHandler interface {
	// onClaims is called when the read/write set is complete. Its argument is the shard of the first declared
	// operation, or noShard if the program declares no operation.
	onClaims(first txnproto.ShardID)
}

// claimSet is an attempt's read/write set in the form that a sequencer needs: a list of txnproto.Claim values, each
// of which names a row or a range to lock. The list must name every row, so claimSet first reads each declared range,
// without concurrency control, to find the rows in that range (reconnaissance).
type claimSet struct {
	s        *session
	handler  claimsHandler
	list     []txnproto.Claim // sorted by shard and key, once complete
	declared int              // the number of entries that the program declared; reconnaissance appends more
	next     int              // the index in claimSet.list of the range that is being read
}

// onAccessSet converts the declared operations to txnproto.Claim values, and starts the reconnaissance of the
// declared ranges.
func (cs *claimSet) onAccessSet(declared []txnproto.Op) {
	cs.list = txnproto.Claims(cs.list, declared, cs.s.c.cluster)
	if len(cs.list) == 0 {
		cs.handler.onClaims(noShard)
		return
	}
	cs.declared, cs.next = len(cs.list), 0
	cs.readNextRange()
}

// readNextRange reads the next declared range. After the last range, it sorts the read/write set and calls the
// handler.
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

// onReply adds the rows that reconnaissance has found in a range to the read/write set.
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

// attachTo adds the read/write set to m, the message that carries the txnproto.Sequence operation.
func (cs *claimSet) attachTo(m *wire.Message) {
	m.OwnBatch().Add(txnproto.BatchTxn{ID: cs.s.tx.ID}, cs.list)
}

// claimOf returns the entry of the read/write set for row k, or else for a range that contains k. It returns nil if
// there is neither.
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

// rangeOver returns the range in the read/write set that contains k and has the highest end key. It returns nil if no
// range contains k.
func (cs *claimSet) rangeOver(k txnproto.Key) (best *txnproto.Claim) {
	for i := range cs.list {
		if c := &cs.list[i]; c.Ranged() && c.Key <= k && k < c.End && (best == nil || c.End > best.End) {
			best = c
		}
	}
	return best
}
