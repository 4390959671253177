package nodes

import (
	"interleave/internal/base/freelist"
	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/clienthook"
	"interleave/txnproto/engine/wire"
)

// Orphaned operations
//
// A pipelined attempt has operations at several shards at once. When one shard aborts it, the
// client retries without waiting for the others, where the operations stay queued for a disk
// or processor. If every retry added more, a fixed number of clients could build an unbounded
// queue, in which the lock holder that causes the aborts would wait ever longer.
//
// So a shard serves one pipelined message per client at a time, as a database connection does.
// The next one waits outside the queues, and is dropped at no cost if it is aborted meanwhile.
//
// A deadline can orphan any operation. Once a node has seen an attempt abandoned, the rule therefore covers every operation
// on a branch. A deadline that no request reaches changes nothing.
//
// Clients with an attempt timeout continue as if on a new connection, also after a deadline. Their operations then do pile
// up, which is what makes a retry storm.

// inService is a client's latest message in a disk or processor queue.
type inService struct {
	txn   txnproto.TxnID
	until event.Time
	part  wire.Part // the part of latency that waiting for it counts as
}

// inService returns the record of m's client, or nil unless m is an operation under that rule, for a
// shard that this node leads.
func (n *Node) inService(m *wire.Message) *inService {
	if !m.Op.Beside && !n.sawDeadline {
		return nil
	}
	return n.lookUpInService(m)
}

// lookUpInService is separate so that inService is inlined.
func (n *Node) lookUpInService(m *wire.Message) *inService {
	onBranch := m.Kind == wire.MsgOp && m.Op.Kind != txnproto.Reconnoitre && !n.c.followerReads.handles(m)
	if !m.Op.Beside && !onBranch {
		return nil
	}
	l := n.leaderships[m.Shard]
	if l == nil || l.host == nil {
		return nil
	}
	return freelist.At(&l.inService, int(m.Tx.Client))
}

// onAbandoned is called with the abort of an attempt that has reached its deadline or its timeout.
func (n *Node) onAbandoned(m *wire.Message) {
	n.sawDeadline = n.sawDeadline || m.Reason == clienthook.DeadlineAbort
	n.sawTimeout = n.sawTimeout || m.Reason == clienthook.TimeoutAbort
	if l := n.leaderships[m.Shard]; l != nil && n.sawTimeout && m.Kind == wire.MsgAbort {
		*freelist.At(&l.inService, int(m.Tx.Client)) = inService{}
	}
}

// occupy records that m is queued or being served until the given time.
func (n *Node) occupy(m *wire.Message, until event.Time, part wire.Part) {
	if s := n.inService(m); s != nil {
		*s = inService{m.Tx.ID, until, part}
	}
}

// deferBehindOrphan postpones m and reports true if another attempt of its client is still in
// service.
func (n *Node) deferBehindOrphan(m *wire.Message) bool {
	s, now := n.inService(m), n.c.loop.Now()
	if s == nil || s.txn == m.Tx.ID || s.until <= now {
		return false
	}
	m.Parts[s.part] += s.until.Sub(now)
	n.c.loop.At(s.until, n.c.events.resume, m.Index())
	return true
}

// resume serves a postponed operation if its attempt is still alive.
func (n *Node) resume(m *wire.Message) {
	if h := n.hostOf(m.Shard); h != nil && m.Epoch == n.hw.Epoch {
		if h.IsAlive(m) {
			n.enqueue(m)
			return
		}
	}
	n.c.net.skipReception(m)
	n.onServed(m) // aborts or drops it
}
