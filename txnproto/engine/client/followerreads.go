package client

import (
	"slices"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/topology"
	"interleave/txnproto/engine/wire"
)

// Under Config.Staleness, a declared read-only attempt makes follower reads. It reads the oldest snapshot that the
// staleness bound allows, because replicas are most likely to have that snapshot. The shards keep no state for the
// attempt, so the attempt ends without a message. The nodes' side is in nodes/followerreads.go.

// replicaFinder is a Cluster that serves follower reads.
type replicaFinder interface {
	NearestReplica(c txnproto.ClientID, shard txnproto.ShardID, avoid []txnproto.NodeID) (txnproto.NodeID, bool)
}

// initialSnapshot is a snapshot that precedes every commit. It is not 0, because snapshot 0 selects the newest
// versions.
const initialSnapshot txnproto.Timestamp = 1

// readsStale reports whether the current attempt makes follower reads.
func (s *session) readsStale() bool { return s.tx.ReadOnly && s.c.cfg.Staleness > 0 }

// staleSnapshots chooses the snapshots of follower reads. A real oracle's timestamps contain the physical time, so a
// client can compute a past timestamp from its clock. The simulator draws timestamps from a counter, which contains
// no time. staleSnapshots therefore remembers when each recent timestamp was drawn.
type staleSnapshots struct {
	draws fifo[event.Time] // the times at which the latest timestamps were drawn, oldest first
}

// recordDraw records the current time when a timestamp has been drawn from the counter.
func (ss *staleSnapshots) recordDraw(c *Clients) {
	if !c.fromClock() {
		ss.draws.push(c.loop.Now())
	}
}

// choose returns a snapshot that includes every commit acknowledged more than Config.Staleness ago. If timestamps
// come from clocks, the argument now is the reader's timestamp, and the snapshot is now - Staleness + 2 × skew. The
// skew is added twice because the reader's clock may be slow and a writer's clock may be fast.
func (ss *staleSnapshots) choose(c *Clients, now txnproto.Timestamp) txnproto.Timestamp {
	if c.fromClock() {
		units := clockUnits{c}
		return units.Add(now, 2*units.Skew()-c.cfg.Staleness)
	}
	for ss.draws.len() > 0 && c.loop.Now().Sub(ss.draws.all()[0]) > c.cfg.Staleness {
		ss.draws.pop()
	}
	return max(txnproto.Timestamp(c.txns-uint64(ss.draws.len())), initialSnapshot)
}

// OldestSnapshot returns a lower bound on the snapshots of all present and future follower reads. The second
// result is false after Close.
func (c *Clients) OldestSnapshot() (txnproto.Timestamp, bool) {
	oldest := c.stale.choose(c, c.earliestNextTS())
	for _, s := range c.sessions {
		if s.state.inAttempt() && s.readsStale() {
			oldest = min(oldest, txnproto.Timestamp(s.timestamps.statement))
		}
	}
	return oldest, !c.closing
}

// replicaChooser remembers which nodes a session should not read from. Only nearestReplica consults it, so it has no
// effect on a session that reads at leaders.
type replicaChooser struct {
	// avoided lists the nodes that have left a call unanswered. A node is removed from the list when it
	// answers a keepalive.
	avoided []txnproto.NodeID
	probeAt event.Time
}

// nearestReplica returns the nearest replica of shard that the session does not avoid, or false if it avoids them all.
func (r *router) nearestReplica(shard txnproto.ShardID) (txnproto.NodeID, bool) {
	s := r.s
	var avoided []txnproto.NodeID
	if d := s.detector; d != nil {
		d.replicas.probe(d, shard)
		avoided = d.replicas.avoided
	}
	return s.c.cluster.(replicaFinder).NearestReplica(s.id, shard, avoided)
}

// avoid stops sending follower reads to a node.
func (rc *replicaChooser) avoid(d *detector, node txnproto.NodeID) {
	if !slices.Contains(rc.avoided, node) {
		rc.avoided = append(rc.avoided, node)
	}
	rc.probeAt = d.s.now().Add(topology.Tick(d.s.c.cfg.RPCTimeout))
}

// probe sends a keepalive to each node in rc.avoided, at most once per keepalive interval (topology.Tick).
func (rc *replicaChooser) probe(d *detector, shard txnproto.ShardID) {
	if len(rc.avoided) == 0 || d.s.now() < rc.probeAt {
		return
	}
	rc.probeAt = d.s.now().Add(topology.Tick(d.s.c.cfg.RPCTimeout))
	for _, node := range rc.avoided {
		m := d.newKeepalive(shard, node)
		m.Tx.ID = 0
		d.s.router.send(m)
	}
}

// onAlive allows follower reads at a node again, after the node has answered a keepalive.
func (rc *replicaChooser) onAlive(node txnproto.NodeID) {
	rc.avoided = slices.DeleteFunc(rc.avoided, func(n txnproto.NodeID) bool { return n == node })
}

// redirectRead handles a follower read that a replica has refused. It resends the read to the shard's leader, as
// part of the same call. It reports false if no leader is known. The attempt then aborts, and the next attempt
// tries another replica.
func (r *router) redirectRead(refusal *wire.Message) bool {
	s, d := r.s, r.s.detector
	leader, ok := r.leader(refusal.Shard)
	if !ok {
		if d != nil {
			d.replicas.avoid(d, refusal.Node)
		}
		return false
	}
	m := r.newMessage(wire.MsgOp, refusal.Shard, leader)
	m.Op, m.Key = refusal.Op, rng.Hash(refusal.Key, uint64(leader))
	m.Parts, m.Flight = refusal.Parts, refusal.Flight // the call continues
	if refusal.Several {
		m.Carry(refusal.Ops)
	}
	s.branches.find(m.Shard).node, r.waitNode = leader, leader
	if d != nil {
		d.expect(m.Shard, leader)
	}
	r.send(m)
	return true
}
