package host

import (
	"slices"

	"interleave/txnproto"
)

// The history must learn of every exposed write that was read and then undone, even across a leader change.

// lostWrites are an attempt's uncommitted writes that had been read when its leader was lost.
type lostWrites struct {
	shard txnproto.ShardID
	txn   txnproto.TxnID
	puts  []txnproto.Put
}

// branchID identifies an attempt's branch across leaders.
type branchID struct {
	shard txnproto.ShardID
	txn   txnproto.TxnID
}

// takeBack reports undone writes, once. If a leader fails before its log has the abort of a prepared
// branch, its successor exposes the writes and aborts them again.
func (c *Shared) takeBack(s txnproto.ShardID, txn txnproto.TxnID, puts []txnproto.Put) {
	id := branchID{s, txn}
	if c.cfg.Installs == nil || c.takenBack[id] {
		return
	}
	if c.Detecting {
		c.takenBack[id] = true
	}
	c.cfg.Installs.TakenBack(s, txn, puts)
}

// recordLost remembers b's exposed writes when its leader is lost. The log may still hold them.
func (c *Shared) recordLost(s txnproto.ShardID, b *branch) {
	c.lost = append(c.lost, lostWrites{s, b.tx.ID, slices.Clone(b.tx.Puts)})
}

// ForgetLost forgets the lost writes of txn, whose outcome is now known, and reports whether
// there were any.
func (c *Shared) ForgetLost(s txnproto.ShardID, txn txnproto.TxnID) bool {
	n := len(c.lost)
	c.lost = slices.DeleteFunc(c.lost, func(l lostWrites) bool { return l.shard == s && l.txn == txn })
	return len(c.lost) < n
}

// TakeBackLost tells the history of the writes that others had seen and that were lost
// with leaders. REQUIRES: the cluster is quiet and the replication has settled.
func (c *Shared) TakeBackLost() {
	for _, l := range c.lost {
		c.takeBack(l.shard, l.txn, l.puts)
	}
	c.lost = nil
}
