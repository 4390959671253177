package replication

import (
	"interleave/internal/base/freelist"
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/netsim"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// quorumAppends carries the model's AppendEntries requests to the followers, and their responses back.
type quorumAppends struct {
	q        *Quorum
	inFlight []quorumAppend // by the argument of their events
	free     []uint32

	hArrive, hSynced, hAck event.HandlerID
	hCommitTimer           event.HandlerID // takes followerDisk.arg
}

// quorumAppend is one request.
type quorumAppend struct {
	group, replica int32
	entries, bytes int32
	rows           int32
	queued         bool // see replicaCPUs.queue
	last, commit   uint64
	stored         uint64 // the leader's log at the time; the response waits until that is synced
	arrived        event.Time
	key            uint64 // determines the network latency
}

func (a *quorumAppends) init(q *Quorum) {
	a.q = q
	a.hArrive = q.handle("quorum.arrive", a.arrive)
	a.hSynced = q.handle("quorum.follower-synced", a.synced)
	a.hAck = q.handle("quorum.ack", a.arriveAtLeader)
	a.hCommitTimer = q.handle("quorum.commit-timer", func(arg uint64) {
		g, follower := q.replicaOf(arg)
		a.advance(g, int(uint32(arg)), follower.window.onTimer())
	})
}

// replicate is called when the leader's log has grown to stored.
func (a *quorumAppends) replicate(g *quorumGroup, stored uint64) {
	g.stored = stored
	for r := 1; r < len(g.replicas); r++ {
		if !g.replicas[r].probing {
			a.trigger(g, r)
		}
	}
}

// trigger tells the pipeline to follower r of new entries. The library then sends one request, so a follower that is
// behind catches up only by the room that a batch leaves.
func (a *quorumAppends) trigger(g *quorumGroup, r int) {
	switch follower := &g.replicas[r]; {
	case follower.sent == g.stored:
	case a.q.cfg.maxInFlight > 0:
		a.advance(g, r, follower.window.onStored(g.stored))
	default:
		a.sendUpTo(g, r, min(g.stored, follower.sent+uint64(follower.maxBatch)))
	}
}

// advance follows an input to the window of follower r, which may have allowed a request.
func (a *quorumAppends) advance(g *quorumGroup, r int, allowed bool) {
	follower := &g.replicas[r]
	if allowed {
		_, last := follower.window.take()
		a.sendUpTo(g, r, last)
	}
	if at, needed := follower.window.nextTimer(); needed {
		a.q.cfg.Loop.At(at, a.hCommitTimer, follower.arg)
	}
}

// sendUpTo sends follower r one request, with the entries up to last that it has not been sent.
func (a *quorumAppends) sendUpTo(g *quorumGroup, r int, last uint64) {
	follower := &g.replicas[r]
	from := follower.sent
	if last == from {
		follower.repeats++
	} else {
		follower.repeats = 0
	}
	follower.sent = last
	g.waits.onSent(r, int(last-from))
	i := freelist.Index(&a.inFlight, &a.free)
	m := &a.inFlight[i]
	m.group, m.replica, m.entries = int32(g.shard), int32(r), int32(last-from)
	m.bytes, m.rows = g.size(from, last)
	m.last, m.commit, m.stored = last, min(g.loop.commit, last), g.stored
	if a.q.election != nil {
		m.key = callKey(g.shard, callAppend, firstTerm, last, follower.repeats)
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

// arrive handles a request at a follower. With blocking writes, it waits for the responses to the earlier ones.
func (a *quorumAppends) arrive(i uint64) {
	m := &a.inFlight[i]
	g := &a.q.groups[m.group]
	r := &g.replicas[m.replica]
	if a.q.cfg.cpus.queue(r.node, g.shard, int(m.rows), &m.queued, a.hArrive, i) {
		return
	}
	m.arrived = a.q.cfg.Loop.Now()
	r.requests = append(r.requests, i)
	if !a.q.cfg.blockingWrites {
		a.read(g, r, i)
	} else if len(r.requests) == 1 && !r.voting {
		a.readNext(g, r)
	}
}

// read writes the entries of a request, and applies what the follower now knows to be committed.
func (a *quorumAppends) read(g *quorumGroup, r *quorumReplica, i uint64) {
	m := &a.inFlight[i]
	if m.entries > 0 {
		r.write(followerWrite{int(m.entries), int(m.bytes), a.hSynced, i})
	} else if r.requests[0] == i {
		a.respond(g, r)
	}
	if from := g.apply(r, m.commit); from < r.applied {
		a.q.afterApplying(g, r, from)
	}
}

// readNext continues with the requests that have waited for a sync, until one of them needs another.
func (a *quorumAppends) readNext(g *quorumGroup, r *quorumReplica) {
	for len(r.requests) > 0 {
		i := r.requests[0]
		m := &a.inFlight[i]
		if a.q.cfg.blockingWrites {
			g.waits.onRead(int(m.replica), int(m.entries), a.q.cfg.Loop.Now().Sub(m.arrived))
			a.read(g, r, i)
		} else if m.entries == 0 { // it was read when it arrived
			a.respond(g, r)
		}
		if len(r.requests) > 0 && r.requests[0] == i {
			return
		}
	}
}

// synced is called when a follower has synced its oldest request.
func (a *quorumAppends) synced(i uint64) {
	m := &a.inFlight[i]
	g := &a.q.groups[m.group]
	r := &g.replicas[m.replica]
	r.resume()
	a.respond(g, r)
	a.readNext(g, r)
}

// respond sends the response to a follower's oldest request.
func (a *quorumAppends) respond(g *quorumGroup, r *quorumReplica) {
	i := r.requests[0]
	r.requests = dropFront(r.requests, 1)
	m := &a.inFlight[i]
	key := m.key + 1
	if a.q.election == nil {
		key = preElectedKey(g, wire.MsgAppendReply, m.last)
	}
	a.q.send(r, &g.replicas[0], wire.MsgAppendReply, appendHeaderBytes, key, a.hAck, i)
}

func (a *quorumAppends) arriveAtLeader(i uint64) {
	m := &a.inFlight[i]
	if leader := a.q.groups[m.group].replicas[0].node; !a.q.cfg.cpus.queue(leader, txnproto.ShardID(m.group), 0, &m.queued, a.hAck, i) {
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
		follower.window = newSendWindow(&a.q.cfg, &g.waits, 0, r, follower.matched)
		a.trigger(g, r)
	} else if a.q.cfg.maxInFlight > 0 {
		a.advance(g, r, follower.window.onAcknowledged(follower.matched))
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
