package replication

import (
	"interleave/internal/base/freelist"
	"interleave/sim/event"
	"interleave/sim/netsim"
	"interleave/sim/rng"
	"interleave/txnproto/wire"
)

// quorumAppends carries the model's AppendEntries requests to the followers, and their responses back.
type quorumAppends struct {
	q        *Quorum
	inFlight []quorumAppend // by the argument of their events
	free     []uint32

	hArrive, hSynced, hAck event.HandlerID
}

// quorumAppend is one request.
type quorumAppend struct {
	group, replica int32
	entries, bytes int32
	rows           int32
	queued         bool // see replicaCPUs.queue
	last, commit   uint64
	stored         uint64 // the leader's log at the time; the response waits until that is synced
	key            uint64 // determines the network latency
}

func (a *quorumAppends) init(q *Quorum) {
	a.q = q
	a.hArrive = q.handle("quorum.arrive", a.arrive)
	a.hSynced = q.handle("quorum.follower-synced", a.synced)
	a.hAck = q.handle("quorum.ack", a.arriveAtLeader)
}

// replicate is called when the leader's log has grown to stored. The library then sends one request
// to each follower, so one that is behind catches up only by the room that a batch leaves.
func (a *quorumAppends) replicate(g *quorumGroup, stored uint64) {
	g.stored = stored
	for r := 1; r < len(g.replicas); r++ {
		if !g.replicas[r].probing {
			a.sendUpTo(g, r, stored)
		}
	}
}

// sendUpTo sends follower r the next batch of the entries up to index, if it lacks any.
func (a *quorumAppends) sendUpTo(g *quorumGroup, r int, index uint64) {
	follower := &g.replicas[r]
	from, last := follower.sent, min(index, follower.sent+uint64(follower.maxBatch))
	if last == from {
		return
	}
	follower.sent = last
	i := freelist.Index(&a.inFlight, &a.free)
	m := &a.inFlight[i]
	m.group, m.replica, m.entries = int32(g.shard), int32(r), int32(last-from)
	m.bytes, m.rows = g.size(from, last)
	m.last, m.commit, m.stored = last, min(g.commit, last), g.stored
	if a.q.election != nil {
		m.key = callKey(g.shard, callAppend, firstTerm, last, 0)
	} else {
		m.key = preElectedKey(g, wire.MsgAppend, last)
	}
	a.q.send(&g.replicas[0], follower, wire.MsgAppend, appendHeaderBytes+int(m.bytes), m.key, a.hArrive, uint64(i))
}

// preElectedKey is the key of a message without terms. The starvation thresholds of all runs depend
// on it, because their pilot runs need no election.
func preElectedKey(g *quorumGroup, kind wire.MsgKind, index uint64) uint64 {
	return rng.Hash(uint64(g.shard)<<8|uint64(kind), index)
}

// send sends a request or a response over the connection between two replicas.
func (q *Quorum) send(from, to *quorumReplica, kind wire.MsgKind, bytes int, key uint64, h event.HandlerID, arg uint64) {
	var m netsim.Parcel // field by field: a literal would be built elsewhere and copied
	m.From, m.To, m.FIFO = netsim.Site(from.node), netsim.Site(to.node), true
	m.Kind, m.Bytes, m.Key = netsim.Kind(kind), bytes, key
	m.Handler, m.Arg = h, arg
	if kind != wire.MsgElection {
		m.Delay = q.cfg.cpus.send(from.node)
	}
	q.cfg.Net.SendReliably(&m)
}

// arrive handles a request at a follower, which writes the entries and applies what it now knows to
// be committed.
func (a *quorumAppends) arrive(i uint64) {
	m := &a.inFlight[i]
	g := &a.q.groups[m.group]
	r := &g.replicas[m.replica]
	if a.q.cfg.cpus.queue(r.node, int(m.rows), &m.queued, a.hArrive, i) {
		return
	}
	r.write(followerWrite{int(m.entries), int(m.bytes), a.hSynced, i})
	if from := g.apply(r, m.commit); from < r.applied {
		a.q.afterApplying(g, r, from)
	}
}

func (a *quorumAppends) synced(i uint64) {
	m := &a.inFlight[i]
	g, key := &a.q.groups[m.group], m.key+1
	if a.q.election == nil {
		key = preElectedKey(g, wire.MsgAppendReply, m.last)
	}
	r := &g.replicas[m.replica]
	r.resume()
	a.q.send(r, &g.replicas[0], wire.MsgAppendReply, appendHeaderBytes, key, a.hAck, i)
}

func (a *quorumAppends) arriveAtLeader(i uint64) {
	m := &a.inFlight[i]
	if leader := a.q.groups[m.group].replicas[0].node; !a.q.cfg.cpus.queue(leader, 0, &m.queued, a.hAck, i) {
		a.acknowledge(i)
	}
}

// acknowledge handles a follower's response at the leader.
func (a *quorumAppends) acknowledge(i uint64) {
	m := &a.inFlight[i]
	g, r := &a.q.groups[m.group], int(m.replica)
	if m.stored > g.replicas[0].matched {
		g.early = append(g.early, i)
		return
	}
	a.free = append(a.free, uint32(i))
	follower := &g.replicas[r]
	follower.matched = m.last
	g.advanceCommit(m.last)
	if follower.probing {
		follower.probing = false
		a.sendUpTo(g, r, g.stored)
	}
	a.q.applyAtLeader(g)
}

// retryEarly handles the early responses again after a sync of the leader, in order of arrival.
func (a *quorumAppends) retryEarly(g *quorumGroup) {
	n := len(g.early)
	for k := range n {
		a.acknowledge(g.early[k])
	}
	g.early = dropFront(g.early, n)
}
