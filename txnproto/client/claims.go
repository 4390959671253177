package client

import (
	"cmp"
	"slices"

	"interleave/txnproto"
)

// claimOf returns the claim on row k or on a range that contains it, or nil.
func (q *sequencerClient) claimOf(k txnproto.Key) *txnproto.Claim {
	shard := q.s.c.cluster.ShardOf(k)
	at, _ := slices.BinarySearchFunc(q.claims, k, func(c txnproto.Claim, k txnproto.Key) int {
		return cmp.Or(cmp.Compare(c.Shard, shard), cmp.Compare(c.Key, k))
	})
	if at < len(q.claims) && q.claims[at].Shard == shard && q.claims[at].Key == k && !q.claims[at].Ranged() {
		return &q.claims[at]
	}
	return q.rangeOver(k)
}

// rangeOver returns the claimed range that contains k and extends furthest, or nil.
func (q *sequencerClient) rangeOver(k txnproto.Key) (best *txnproto.Claim) {
	for i := range q.claims {
		if c := &q.claims[i]; c.Ranged() && c.Key <= k && k < c.End && (best == nil || c.End > best.End) {
			best = c
		}
	}
	return best
}
