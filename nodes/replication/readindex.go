package replication

import (
	"interleave/internal/base/freelist"
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/netsim"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// Rounds of heartbeats that confirm a leadership for reads; see nodes.ReadIndex.

// readRound is a leader's latest round.
type readRound struct {
	number uint64 // from 1
	acked  []bool // by replica
	needed int    // further acknowledgements for a majority
	loop   *leaderLoop
	done   func()
}

func (r *readRound) start(loop *leaderLoop, done func()) {
	replicas := loop.cfg.Replicas
	if r.acked == nil {
		r.acked = make([]bool, replicas)
	}
	clear(r.acked)
	r.number++
	r.needed = replicas / 2 // the leader is part of the majority
	r.loop, r.done = loop, done
}

// acknowledge counts a follower's reply, which can be late or a duplicate.
func (r *readRound) acknowledge(number uint64, replica int) {
	if number != r.number || r.needed == 0 || r.acked[replica] {
		return
	}
	r.acked[replica] = true
	if r.needed--; r.needed == 0 {
		r.loop.whenFree(r.done)
	}
}

// quorumReads implements the rounds for Quorum.
type quorumReads struct {
	q          *Quorum
	rounds     []readRound       // by shard
	heartbeats []quorumHeartbeat // in flight, by index
	free       []uint32

	hArrive, hAck event.HandlerID
}

// quorumHeartbeat is one heartbeat on its way to a follower and back.
type quorumHeartbeat struct {
	shard   txnproto.ShardID
	replica int
	round   uint64
	queued  bool // see replicaCPUs.queue
}

func newQuorumReads(q *Quorum) *quorumReads {
	r := &quorumReads{q: q, rounds: make([]readRound, q.cfg.Shards)}
	r.hArrive = q.handle("quorum.heartbeat", func(i uint64) {
		b := &r.heartbeats[i]
		follower := &q.groups[b.shard].replicas[b.replica]
		if q.cfg.cpus.queue(follower.node, b.shard, 0, &b.queued, r.hArrive, i) {
			return
		}
		if !follower.hasTerm {
			q.election.learnTerm(follower)
		}
		r.send(i, true)
	})
	r.hAck = q.handle("quorum.heartbeat-ack", func(i uint64) {
		b := &r.heartbeats[i]
		if q.cfg.cpus.queue(q.groups[b.shard].replicas[0].node, b.shard, 0, &b.queued, r.hAck, i) {
			return
		}
		r.free = append(r.free, uint32(i))
		r.rounds[b.shard].acknowledge(b.round, b.replica)
	})
	return r
}

// ConfirmLeader starts a round for nodes.ReadIndex.
func (q *Quorum) ConfirmLeader(s txnproto.ShardID, _ txnproto.NodeID, done func()) {
	if q.reads == nil {
		q.reads = newQuorumReads(q)
	}
	if loop := &q.groups[s].loop; loop.blocked {
		loop.whenFree(func() { q.reads.startRound(s, done) })
	} else { // without the allocation of a closure
		q.reads.startRound(s, done)
	}
}

func (r *quorumReads) startRound(s txnproto.ShardID, done func()) {
	r.rounds[s].start(&r.q.groups[s].loop, done)
	for replica := 1; replica < r.q.cfg.Replicas; replica++ {
		i := freelist.Index(&r.heartbeats, &r.free)
		r.heartbeats[i] = quorumHeartbeat{shard: s, replica: replica, round: r.rounds[s].number}
		r.send(uint64(i), false)
	}
}

// send sends heartbeat i or its reply.
func (r *quorumReads) send(i uint64, reply bool) {
	b := r.heartbeats[i]
	replicas := r.q.groups[b.shard].replicas
	p := netsim.Parcel{
		From: netsim.Site(replicas[0].node), To: netsim.Site(replicas[b.replica].node), Kind: netsim.Kind(wire.MsgHeartbeat),
		Bytes: appendHeaderBytes, Key: rng.Hash(uint64(b.shard), b.round), Handler: r.hArrive, Arg: i,
	}
	sender, kind := int(b.shard)*len(replicas), packetHeartbeat
	if reply {
		p.From, p.To, p.Handler = p.To, p.From, r.hAck
		sender, kind = sender+b.replica, packetHeartbeatReply
	}
	if r.q.election != nil { // otherwise see preElectedKey
		p.Key = datagramKey(sender, kind, r.q.cfg.Loop.Now())
	}
	p.Delay = r.q.cfg.cpus.send(txnproto.NodeID(p.From))
	r.q.cfg.Net.SendReliably(&p)
}
