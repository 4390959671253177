package nodes

import (
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// admissionQueue holds a node's new transactions until it has an idle CPU (Config.AdmitWhenIdle).
// Running transactions and retries bypass it, as in the work queue of Deneva (Harding et al. 2017).
// Admission does not reserve the CPU: a transaction that waits for a lock or a message frees it.
type admissionQueue struct {
	n       *Node
	waiting []heldRequest // in order of arrival; a wake-up is pending unless it is empty
	hWake   event.HandlerID
	wakeAt  event.Time // of the latest wake-up

	used         bool // a transaction has arrived
	usedAsLeader bool // a transaction has arrived while the node led a shard
	delayed      bool // a transaction has waited
}

type heldRequest struct {
	m       *wire.Message
	arrival event.Time
}

// newAdmissionQueue returns nil if n admits transactions on arrival.
func newAdmissionQueue(n *Node) *admissionQueue {
	if !n.c.cfg.AdmitWhenIdle || n.hw.CPU.Servers() == 0 {
		return nil
	}
	q := &admissionQueue{n: n}
	q.hWake = n.c.net.handleAt("node.admit", event.KindTimer, func(uint64) txnproto.NodeID { return n.hw.ID }, q.wake)
	return q
}

// holds reports whether m starts a transaction that has to pass the queue.
func (q *admissionQueue) holds(m *wire.Message) bool {
	return q != nil && m.Kind == wire.MsgRequest && m.Tx.Attempt == 0
}

func (q *admissionQueue) push(m *wire.Message) {
	q.used = true
	q.usedAsLeader = q.usedAsLeader || slices.ContainsFunc(q.n.leaderships, func(l *leadership) bool { return l != nil })
	q.waiting = append(q.waiting, heldRequest{m, q.n.c.loop.Now()})
	if len(q.waiting) == 1 {
		q.admit()
	}
}

// wake ignores a wake-up from before a crash.
func (q *admissionQueue) wake(epoch uint64) {
	if epoch == uint64(q.n.hw.Epoch) {
		q.admit()
	}
}

// admit starts transactions while a CPU is idle. A CPU counts as idle one nanosecond after its
// last job, so that the next operation of that job's transaction goes first.
func (q *admissionQueue) admit() {
	n, now := q.n, q.n.c.loop.Now()
	for len(q.waiting) > 0 {
		if free := max(n.hw.CPU.NextFree(), n.cpus.startingUntil, q.neighboursTurn()); free >= now {
			q.delayed = true
			q.wakeAt = free + 1
			n.c.loop.At(q.wakeAt, q.hWake, uint64(n.hw.Epoch))
			return
		}
		next := q.waiting[0]
		q.waiting = q.waiting[1:]
		next.m.Parts[wire.PartAdmission] += now.Sub(next.arrival)
		// A request whose reception is free leaves the CPU idle until its first operation arrives. That must not admit
		// the whole queue, so each CPU starts only one transaction in that time.
		if !next.m.Unreceived {
			n.cpus.startingUntil = now.Add(n.c.cfg.Net.Config().Loopback.Mean() / time.Duration(n.hw.CPU.Servers()))
		}
		n.enqueue(next.m)
	}
}

// neighboursTurn returns when the nodes that share the CPUs next try to admit an older transaction, or 0 if they have
// none. Without waiting for that, the node that wakes first would take every idle CPU. The time of a paused node is in
// the past, so it delays nobody.
func (q *admissionQueue) neighboursTurn() (at event.Time) {
	for _, n := range q.n.cpus.Nodes {
		if other := q.n.c.nodes[n].admission; len(other.waiting) > 0 && other.waiting[0].arrival < q.waiting[0].arrival {
			at = max(at, other.wakeAt)
		}
	}
	return at
}

// drop discards the waiting transactions after a crash.
func (q *admissionQueue) drop() {
	if q == nil {
		return
	}
	for _, r := range q.waiting {
		q.n.c.pool.Free(r.m)
	}
	q.waiting = nil
}

// AdmissionEffect reports whether Config.AdmitWhenIdle has delayed a transaction. It also counts the nodes that started
// transactions without leading a shard. Their CPUs execute no operations, so they admit however busy the shards are.
func AdmissionEffect(c *Cluster) (delayed bool, withoutShard int) {
	for _, n := range c.nodes {
		if q := n.admission; q != nil && q.used {
			delayed = delayed || q.delayed
			if !q.usedAsLeader {
				withoutShard++
			}
		}
	}
	return delayed, withoutShard
}
