package host

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// Uncommitted writes that other transactions can read. The controller holds them (see
// txnproto.Exposer). The host reads through it, logs the versions that it assigned, and reports
// to the history the writes that were read and then rolled back.

// lostWrites are an attempt's uncommitted writes that had been read when its leader was lost.
type lostWrites struct {
	shard txnproto.ShardID
	txn   txnproto.TxnID
	puts  []txnproto.Put
}

// retractExposed reports the writes of aborting branch b if they were seen, under this leader or
// an earlier one.
func (c *Shared) retractExposed(s txnproto.ShardID, b *branch, seen bool) {
	if len(c.lost) > 0 && c.ForgetLost(s, b.tx.ID) {
		seen = true
	}
	if seen {
		c.takeBack(s, b.tx.ID, b.tx.Puts)
	}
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

// supersededObserver is an observer of installs that also checks the reads of aborted attempts.
type supersededObserver interface {
	// Superseded reports an exposed write that txn may be about to overwrite or roll back to a savepoint.
	// Others have read a version that would then appear neither as installed nor as taken back.
	Superseded(txn txnproto.TxnID, p txnproto.Put)
}

// reportSuperseded reports b's write p, which may be nil, if others can have read it.
func (h *Host) reportSuperseded(b *branch, p *txnproto.Put) {
	if o, ok := h.c.cfg.Installs.(supersededObserver); ok && p != nil && p.Version != 0 && h.exposer.Seen(&b.tx) {
		o.Superseded(b.tx.ID, *p)
	}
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

// onRelease handles a client's notice that its attempt has passed its lock point.
func (x *executor) onRelease(m *wire.Message) {
	h := x.h
	b := h.branches.find(m.Tx.ID, m.Slot)
	if b == nil {
		return
	}
	switch b.state {
	case branchIdle, branchServing: // m.Ahead includes the operation being served
		h.exposer.Shrink(&b.tx, m.Ahead)
		h.effects.drain()
	case branchWaitingOp, branchWaitingPrepare, branchPrepared, branchDead:
	case branchFree:
		panic("nodes: a free branch was found")
	default:
		panic("nodes: unknown branch state")
	}
}
