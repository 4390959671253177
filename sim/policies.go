package sim

import (
	"interleave/nodes"
	"interleave/txnproto"
	"interleave/txnproto/engine/policies"
)

// conflictObserver gives the policies the key over which a commit fails, as a real server's error would.
type conflictObserver struct {
	nodes.WaitObserver
	policies *policies.Set
}

// Conflicted implements nodes.WaitObserver.
func (o conflictObserver) Conflicted(shard txnproto.ShardID, txn txnproto.TxnID, key txnproto.Key) {
	o.WaitObserver.Conflicted(shard, txn, key)
	o.policies.Conflicted(txn, key)
}
