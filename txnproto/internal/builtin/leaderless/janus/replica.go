package janus

import (
	"slices"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// replica is one replica of a shard.
type replica struct {
	commit.Role // nil: the engine calls no other method
	env         commit.ReplicaEnv
	geography   commit.Geography
	shard       txnproto.ShardID // of which it is a replica

	graph       graph
	seen        conflicts                   // the pre-accepted transactions, until they are forgotten or superseded
	ordered     conflicts                   // the ordered ones, until they are executed or superseded
	lastOrdered map[txnproto.ClientID]*task // until it is executed
	scheduler   *scheduler
	retired     []retiredTxn // oldest first
	sent        uint64       // messages to other replicas; it seeds their latencies
}

// retiredTxn is a transaction that this replica is done with, but that others may not have ordered yet.
type retiredTxn struct {
	*vertex
	claims []txnproto.Claim
	since  event.Time
}

func newReplica(env commit.Env) commit.Role {
	g, work := env.Setting().Geography, &env.Stats().Work
	r := &replica{env: env.(commit.ReplicaEnv), geography: g, shard: txnproto.ShardID(g.PartitionOf(env.Shard()))}
	r.graph = graph{vertices: map[txnproto.TxnID]*vertex{}, replicas: g.Regions, work: work, onOrdered: r.onOrdered}
	r.lastOrdered = map[txnproto.ClientID]*task{}
	r.seen.work, r.ordered.work, r.scheduler = work, work, txnproto.MustAs[*scheduler](env.Controller())
	return r
}

func (*replica) TakeOver([]commit.Pending) {}

func (r *replica) Receive(m *commit.Message) {
	r.collectGarbage()
	switch m.Kind {
	case preAccept:
		answer := m.Reply(preAccepted)
		answer.Payload = r.preAccept(m.Payload.(*piece))
		r.sendWhenCaughtUp(answer)
	case accept: // The dependencies are recorded only for recovery, which is not modelled.
		r.env.Send(m.Reply(accepted))
	case commitTxn:
		v := r.graph.vertices[m.Tx.ID]
		v.task.answer = m.Reply(executed)
		r.scheduler.tasks[v.id] = v.task
		r.env.Execute(v.task.input, v.task)
		r.graph.commit(v, m.Payload.(txnSet))
		r.onCommitted(&m.Tx, v)
	case dispatch:
		r.env.Send(m.Reply(dispatched))
	case inquire:
		r.onInquiry(m)
	case ancestors:
		r.onAncestors(m)
	case rowsRead:
		r.onRows(m.Payload.(*rows))
	default:
		panic("janus: a replica gets an answer")
	}
}

// preAccept returns the dependencies of a transaction at this replica.
func (r *replica) preAccept(p *piece) txnSet {
	v := r.graph.vertexOf(p.txn)
	t := r.taskOf(v)
	t.piece, t.contended = p, p.claims[0].Key
	var deps []*txn
	for k, other := range r.seen.with(p.claims) {
		deps, t.contended = append(deps, other.txn), k
	}
	if !r.env.MayFail() { // The coordinator waits for this answer, so the final dependencies include it.
		r.seen.supersede(p.claims, everyone)
	}
	r.seen.add(v, p.claims)
	r.seen.work.Checks += uint64(len(p.claims))
	return newTxnSet(deps)
}

// sendWhenCaughtUp answers a pre-accept once the client's last ordered transaction has been executed. The authors' server
// executes what it has ordered before it reads its next message. That is its only flow control: the first output of a
// shard ends a transaction, but the fast path needs all replicas, so clients slow down to the pace of the slowest.
func (r *replica) sendWhenCaughtUp(answer commit.Message) {
	if last := r.lastOrdered[answer.Tx.Client]; last != nil {
		last.heldAnswers = append(last.heldAnswers, r.env.Defer(answer))
	} else {
		r.env.Send(answer)
	}
}

// onCommitted continues after the graph has got the dependencies of some transactions. cause is that of the message.
func (r *replica) onCommitted(cause *txnproto.Info, committed ...*vertex) {
	r.inquireAbout(cause, committed)
	for _, v := range committed {
		r.graph.order(v)
	}
	for _, v := range committed {
		r.answerInquiries(v)
	}
}

func (r *replica) executes(t *txn) bool { return slices.Contains(t.shards, r.shard) }

func (r *replica) onOrdered(v *vertex) {
	if !r.executes(v.txn) {
		r.retire(v, nil)
		return
	}
	if v.component.unordered--; len(v.component.members) > 1 && r.env.Shard() == v.shards[0] {
		cycles.Add(r.env.Stats(), 1)
	}
	t := v.task
	for _, t.predecessor = range r.ordered.with(t.claims) {
		t.predecessor.task.precede(t)
	}
	r.lastOrdered[t.input.Tx.Client] = t
	r.ordered.supersede(t.claims, everyone)
	r.ordered.add(v, t.claims)
	r.scheduler.wake(t)
}

func (r *replica) retire(v *vertex, claims []txnproto.Claim) {
	r.ordered.remove(v, claims)
	v.task, r.retired = nil, append(r.retired, retiredTxn{v, claims, r.env.Now()})
}

// collectGarbage drops the forgotten transactions. While a replica is silent, nothing is forgotten. Writes then replace
// the earlier claims of their rows, so that dependencies do not pile up.
func (r *replica) collectGarbage() {
	for ; len(r.retired) > 0; r.retired = r.retired[1:] {
		switch oldest := r.retired[0]; {
		case oldest.forgotten():
			r.seen.remove(oldest.vertex, oldest.claims)
			delete(r.graph.vertices, oldest.id)
		case r.env.MayFail() && r.env.Now().Sub(oldest.since) > r.env.Timeout():
			r.seen.supersede(oldest.claims, func(v *vertex) bool { return v.place != 0 && v.place < oldest.place })
		default:
			return
		}
	}
}

// nearest returns the replica of a shard that is nearest to another replica. Equally near ones share the work.
func (r *replica) nearest(shard, to txnproto.ShardID) txnproto.ShardID {
	g := r.geography
	best := g.Shard(g.RegionOf(to), int(shard))
	for i := range commit.Region(g.Regions) {
		if other := g.Shard(i, int(shard)); r.env.RoundTrip(other, to) < r.env.RoundTrip(best, to) {
			best = other
		}
	}
	return best
}

// post sends a message about tx to another replica.
func (r *replica) post(kind commit.Kind, to txnproto.ShardID, tx *txnproto.Info, p commit.Payload) {
	r.sent++
	r.env.Send(commit.Message{Kind: kind, To: to, Tx: *tx, OutOfBand: true, Payload: p, Seed: commit.Seed(r.sent, kind, r.env.Shard())})
}
