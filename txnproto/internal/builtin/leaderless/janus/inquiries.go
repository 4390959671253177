package janus

import (
	"cmp"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// A replica gets no commit for an ancestor that belongs only to other shards, so it asks one of those. The answer comes once
// that ancestor is committed there, and includes the committed ancestors of the ancestor.

// inquiries is a vertex's part in this.
type inquiries struct {
	asked  bool
	askers []asker            // wait for its commit
	told   []txnproto.ShardID // the replicas that have been sent its dependencies
}

type asker struct {
	replica txnproto.ShardID
	cause   txnproto.Info
}

// subgraph is the answer to an inquiry.
type subgraph []edges

// edges are the dependencies of a committed transaction. If it is ordered, they are the members of its component instead. Its
// other ancestors cannot be on a cycle with a transaction that depends on it.
type edges struct {
	from *txn
	to   txnSet
}

func (s subgraph) Bytes() (n int) {
	for _, e := range s {
		n += txnBytes + e.to.Bytes()
	}
	return n
}

// inquireAbout asks about the unknown dependencies of the committed transactions, with one message for each replica.
func (r *replica) inquireAbout(cause *txnproto.Info, committed []*vertex) {
	type question struct {
		to    txnproto.ShardID
		about txnSet
	}
	var questions []question
	for _, v := range committed {
		for _, d := range v.deps {
			if d.committed || d.asked || r.executes(d.txn) {
				continue
			}
			d.asked = true
			for _, to := range r.informants(d.txn) {
				at := slices.IndexFunc(questions, func(q question) bool { return q.to == to })
				if at < 0 {
					at, questions = len(questions), append(questions, question{to: to})
				}
				questions[at].about = append(questions[at].about, d.txn)
			}
		}
	}
	for _, q := range questions {
		r.post(inquire, q.to, cause, q.about)
	}
}

// informants returns the replicas to ask about t.
func (r *replica) informants(t *txn) []txnproto.ShardID {
	if r.env.MayFail() {
		return r.geography.Copies(int(t.shards[0]))
	}
	self, nearest := r.env.Shard(), make([]txnproto.ShardID, len(t.shards))
	for i, shard := range t.shards {
		nearest[i] = r.nearest(shard, self)
	}
	return []txnproto.ShardID{slices.MinFunc(nearest, func(a, b txnproto.ShardID) int {
		return cmp.Compare(r.env.RoundTrip(a, self), r.env.RoundTrip(b, self))
	})}
}

func (r *replica) onInquiry(m *commit.Message) {
	var answer subgraph
	for _, t := range m.Payload.(txnSet) {
		if t.forgotten() {
			answer = append(answer, edges{from: t})
		} else if v := r.graph.vertexOf(t); v.committed {
			answer = r.describe(answer, v, m.From)
		} else {
			v.askers = append(v.askers, asker{m.From, m.Tx})
		}
	}
	if answer != nil {
		r.post(ancestors, m.From, &m.Tx, answer)
	}
}

func (r *replica) answerInquiries(v *vertex) {
	for _, a := range v.askers {
		if answer := r.describe(nil, v, a.replica); answer != nil {
			r.post(ancestors, a.replica, &a.cause, answer)
		}
	}
	v.askers = nil
}

// describe appends v and its committed ancestors, except those that the replica has been told of, or executes itself.
func (r *replica) describe(s subgraph, v *vertex, to txnproto.ShardID) subgraph {
	if !v.committed || slices.Contains(v.told, to) || slices.Contains(v.shards, txnproto.ShardID(r.geography.PartitionOf(to))) {
		return s
	}
	if v.told = append(v.told, to); v.place != 0 {
		return append(s, edges{v.txn, v.component.members})
	}
	r.graph.work.Steps += uint64(len(v.deps))
	e := edges{from: v.txn}
	for _, d := range v.deps {
		if !d.forgotten() {
			e.to, s = append(e.to, d.txn), r.describe(s, d, to)
		}
	}
	return append(s, e)
}

func (r *replica) onAncestors(m *commit.Message) {
	var committed []*vertex
	for _, e := range m.Payload.(subgraph) {
		if r.graph.vertices[e.from.id] == nil && e.from.forgotten() {
			continue
		}
		if v := r.graph.vertexOf(e.from); !v.committed {
			r.graph.commit(v, e.to)
			committed = append(committed, v)
		}
	}
	r.onCommitted(&m.Tx, committed...)
}
