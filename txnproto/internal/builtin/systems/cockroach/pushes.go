package cockroach

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// waitQueue has the pushes that wait for one transaction, CockroachDB's txnwait.Queue. For each, the
// anchor follows the pusher's dependents. If the pushee is among them, there is a deadlock:
//
//	T1 pushes T2: T2's anchor queries T1's, and learns that nobody waits for T1
//	T2 pushes T1: T1's anchor reports the new dependent T2
//	T2's anchor aborts T2, if T1 is older; otherwise T1's anchor finds the same and aborts T1
type waitQueue struct {
	pushers  []waitingPush
	watchers []watcher
}

type waitingPush struct {
	*push
	from       txnproto.ShardID
	dependents []txnproto.TxnID // the pusher's
}

// watcher is the anchor of a transaction that this one pushes.
type watcher struct {
	shard  txnproto.ShardID
	pushee txnproto.TxnID
}

func (q *waitQueue) find(pusher txnproto.TxnID) int {
	return slices.IndexFunc(q.pushers, func(p waitingPush) bool { return p.pusher.ID == pusher })
}

func (q *waitQueue) dependents() (txns []txnproto.TxnID) {
	for _, p := range q.pushers {
		txns = append(append(txns, p.pusher.ID), p.dependents...)
	}
	slices.Sort(txns)
	return slices.Compact(txns)
}

// onPush answers a push, or queues it. One without a payload only asks for the outcome.
func (rs *records) onPush(r *record, m *commit.Message) {
	p, _ := m.Payload.(*push)
	answer := m.Reply(resolveIntents)
	switch {
	case r == nil:
		rs.supersede(m.Tx.Client, m.Tx.ID+1) // its first operation may still be on its way here
		answer.Outcome, answer.Reason = txnproto.Aborted, abandoned
		rs.lh.send(answer)
	case r.status == committed:
		answer.Outcome, answer.Tx = txnproto.Committed, r.tx
		rs.lh.send(answer)
	case r.status == staged && rs.isAbandoned(r):
		rs.recover(r, txnproto.NoReason)
	case !rs.mayWait(r): // it will end by itself
	case r.status == pending && rs.isAbandoned(r):
		r.writers = append(r.writers, m.From)
		rs.abort(r, abandoned)
	case p == nil:
	case p.pusher.Priority <= r.tx.Priority:
		rs.enqueue(r, p, m.From)
	case r.status != pending: // its timestamp is final, and it may have committed
		rs.recover(r, txnproto.Wounded)
	case p.above == 0:
		r.writers = append(r.writers, m.From)
		rs.abort(r, txnproto.Wounded)
	default:
		r.minTS = max(r.minTS, rs.lh.clock.after(p.above, &r.tx))
		answer.Kind, answer.Payload = txnPushed, p
		rs.lh.send(answer)
	}
}

// isAbandoned reports whether the record has expired, or its gateway has begun another transaction. The
// latter stands for the gateway's retries of a rollback or an explicit commit that was lost.
func (rs *records) isAbandoned(r *record) bool {
	return rs.env.Now().Sub(r.heard) > livenessHeartbeats*rs.lh.heartbeat || rs.hasEnded(&r.tx)
}

func (rs *records) enqueue(r *record, p *push, from txnproto.ShardID) {
	if p.anchor == noAnchor { // it holds no lock, so it closes no cycle
		return
	}
	if r.queue.find(p.pusher.ID) < 0 {
		r.queue.pushers = append(r.queue.pushers, waitingPush{push: p, from: from})
		rs.notify(r, false, r.queue.watchers...)
	}
	rs.lh.send(commit.Message{Kind: queryTxn, To: p.anchor, Tx: p.pusher, Payload: &dependents{pushee: r.tx.ID}})
}

// onQueryTxn reports the transaction's dependents, now and whenever they change.
func (rs *records) onQueryTxn(r *record, m *commit.Message) {
	w := watcher{m.From, m.Payload.(*dependents).pushee}
	if !rs.mayWait(r) {
		rs.notify(&record{tx: m.Tx}, true, w)
		return
	}
	if !slices.Contains(r.queue.watchers, w) {
		r.queue.watchers = append(r.queue.watchers, w)
	}
	rs.notify(r, false, w)
}

func (rs *records) notify(r *record, ended bool, watchers ...watcher) {
	for _, w := range watchers {
		rs.lh.send(commit.Message{Kind: txnDependents, To: w.shard, Tx: r.tx, Payload: &dependents{w.pushee, r.queue.dependents(), ended}})
	}
}

func (rs *records) closeQueue(r *record) { rs.notify(r, true, r.queue.watchers...) }

func (rs *records) onDependents(m *commit.Message) {
	d := m.Payload.(*dependents)
	r := rs.byTxn[d.pushee]
	if !rs.mayWait(r) {
		return
	}
	i, before := r.queue.find(m.Tx.ID), r.queue.dependents()
	switch {
	case i < 0:
	case d.ended:
		r.queue.pushers = slices.Delete(r.queue.pushers, i, i+1)
	case slices.Contains(d.txns, r.tx.ID) && m.Tx.Priority == r.tx.Priority && m.Tx.FirstTS < r.tx.FirstTS:
		if rs.env.Stats().Deadlocks++; r.status == pending {
			rs.abort(r, txnproto.Deadlock)
		} else {
			rs.recover(r, txnproto.Deadlock)
		}
		return
	default:
		r.queue.pushers[i].dependents = d.txns
	}
	if !slices.Equal(before, r.queue.dependents()) {
		rs.notify(r, false, r.queue.watchers...)
	}
}
