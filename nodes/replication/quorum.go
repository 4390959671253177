package replication

import (
	"fmt"

	"interleave/internal/base/freelist"
	"interleave/internal/kernel/event"
	"interleave/nodes"
	"interleave/nodes/internal/shardlog"
	"interleave/txnproto"
)

// Quorum models hashicorp/raft, as raftLogs hosts it, for runs in which nothing fails. It has a fixed
// leader. With one replica it is a single copy with a log on its disk. Followers write and respond, but
// keep no state unless they serve reads, because none of them ever becomes the leader.
//
// The model of NewRaftModel is exact: it schedules the same events as the library, at the same times and
// in the same order. Any change to the behaviour of raftLogs without faults must be made here too.
type Quorum struct {
	cfg    Config
	groups []quorumGroup
	spare  []*shardlog.Entry // to decode a backlog into
	stats  nodes.ReplicationStats

	appends  quorumAppends
	settling quorumSettling
	election *quorumElection // nil if the leaders are in place from the start
	reads    *quorumReads    // nil until ConfirmLeader is called

	snapshotEvery, trailingLogs uint64 // as in RaftConfig
	inexact                     bool   // see Exact

	hLead, hBatchSynced, hResume event.HandlerID
}

// quorumGroup is one shard's log and replicas; replica 0 leads.
type quorumGroup struct {
	shard    txnproto.ShardID
	replicas []quorumReplica
	quorumLog

	writing bool   // the leader's disk is writing the entries up to writeTo
	writeTo uint64 // later entries are the next batch, and the backlog follows them
	backlog backlog

	stored uint64   // the last index that may be sent: one that is synced or, under parallel sync, being written
	led    bool     // the host has been notified of the leader
	early  []uint64 // acknowledgements that wait for the leader's sync, as indexes of quorumAppends

	loop  leaderLoop
	waits logWaits

	settleIndex uint64 // as in raftShard
}

// quorumReplica is one replica of a shard.
type quorumReplica struct {
	node    txnproto.NodeID
	matched uint64             // the last index that the leader knows to be on its disk
	applied uint64             // the last applied index; at a follower, the last index known to be committed
	machine nodes.StateMachine // nil at a follower, unless followers serve reads
	followerDisk
	requests []uint64 // that have arrived and have no response yet, as indexes of quorumAppends; oldest first
	voting   bool     // its response to the request for a vote waits for the disk

	window        sendWindow // if the requests in flight are limited; valid unless probing
	repeats       uint64     // as in lastRequest
	sent          uint64     // the last index that the leader has sent to it
	probing       bool       // the leader sends nothing more until its first message is acknowledged
	hasTerm       bool       // it has stored the leader's term
	untilSnapshot uint64     // entries to apply before its next snapshot
}

// NewQuorum returns the model with leaders that need no election. It implements Replication.
func NewQuorum(cfg Config) *Quorum {
	q := &Quorum{cfg: cfg}
	q.hLead = q.handle("quorum.lead", func(s uint64) { q.lead(&q.groups[s], 1) })
	q.hBatchSynced = q.handle("quorum.leader-synced", q.batchSynced)
	q.hResume = q.handle("quorum.follower-resume", func(arg uint64) {
		_, r := q.replicaOf(arg)
		r.resume()
	})
	q.appends.init(q)
	q.settling.init(q)
	return q
}

// NewRaftModel returns the exact model of NewRaft(cfg), including the first election. It uses the
// settings of Config and those for snapshots.
func NewRaftModel(cfg RaftConfig) *Quorum {
	cfg.defaults()
	q := NewQuorum(cfg.Config)
	q.election, q.snapshotEvery, q.trailingLogs = newQuorumElection(q), cfg.SnapshotEvery, cfg.TrailingLogs
	return q
}

// Exact reports whether the model has behaved as the library would. It has not if a follower was so far
// behind after the first election that the library would have sent it a snapshot.
func (q *Quorum) Exact() bool { return !q.inexact }

func (q *Quorum) handle(name string, f func(uint64)) event.HandlerID {
	return q.cfg.Loop.HandleKind(name, event.KindReplication, f)
}

// replicaOf returns the replica whose followerDisk.arg is given.
func (q *Quorum) replicaOf(arg uint64) (*quorumGroup, *quorumReplica) {
	g := &q.groups[arg>>32]
	return g, &g.replicas[uint32(arg)]
}

// Start implements Replication.
func (q *Quorum) Start() error {
	q.groups = make([]quorumGroup, q.cfg.Shards)
	for s := range q.groups {
		g := &q.groups[s]
		g.shard, g.ring = txnproto.ShardID(s), make([]quorumEntry, 8)
		g.waits = newLogWaits(g.shard, q.cfg.Replicas)
		g.loop = newLeaderLoop(&q.cfg, g.shard, &g.waits)
		g.replicas = make([]quorumReplica, q.cfg.Replicas)
		for i := range g.replicas {
			r := &g.replicas[i]
			r.node, r.hasTerm, r.untilSnapshot = q.cfg.replicaNode(s, i), q.election == nil, q.snapshotEvery
			r.followerDisk = followerDisk{disk: q.cfg.Disk(r.node), log: s, maxBatch: q.cfg.maxBatch(), hResume: q.hResume, arg: uint64(s)<<32 | uint64(i)}
			r.window = newSendWindow(&q.cfg, &g.waits, 0, i, 0)
			if i == 0 || q.cfg.followerReads {
				r.machine = q.cfg.Host.Machine(g.shard, r.node)
			}
		}
		if q.election == nil {
			q.cfg.Loop.After(0, q.hLead, uint64(s))
		}
	}
	if q.election != nil {
		q.election.start()
	}
	return nil
}

func (q *Quorum) lead(g *quorumGroup, term uint64) {
	g.led = true
	q.cfg.Host.Lead(g.shard, g.replicas[0].node, term)
}

// Propose implements Replication.
func (q *Quorum) Propose(s txnproto.ShardID, _ txnproto.NodeID, e *shardlog.Entry) {
	g := &q.groups[s]
	q.propose(g, e)
	g.settleIndex = 0 // a late message can cause a proposal during Settle
}

func (q *Quorum) proposeNoop(g *quorumGroup) { q.propose(g, &shardlog.Entry{Kind: shardlog.EntryNoop}) }

func (q *Quorum) propose(g *quorumGroup, e *shardlog.Entry) {
	more := e.More
	g.loop.onProposed()
	if g.backlog.len == 0 && g.last-g.writeTo < uint64(q.cfg.maxBatch()) {
		g.add(e, e.Size(q.cfg.ValueBytes), false)
	} else {
		g.backlog.push(e)
		q.release(e, false)
	}
	if !more {
		q.maybeStartBatch(g)
	}
}

// release lets e be reused, if the host allows that.
func (q *Quorum) release(e *shardlog.Entry, decoded bool) {
	switch {
	case q.cfg.Release == nil:
	case decoded:
		q.spare = append(q.spare, e)
	default:
		q.cfg.Release(e)
	}
}

// allStored reports whether every proposal is synced.
func (g *quorumGroup) allStored() bool {
	return !g.writing && g.last == g.writeTo && g.backlog.len == 0
}

// maybeStartBatch starts to write the leader's next batch, unless one is being written.
func (q *Quorum) maybeStartBatch(g *quorumGroup) {
	if g.writing || g.allStored() {
		return
	}
	for g.backlog.len > 0 && g.last-g.writeTo < uint64(q.cfg.maxBatch()) {
		e := freelist.Record(&q.spare)
		g.backlog.pop(e)
		g.add(e, e.Size(q.cfg.ValueBytes), true)
	}
	size, _ := g.size(g.writeTo, g.last)
	leader, entries, bytes := &g.replicas[0], int(g.last-g.writeTo), int(size)
	g.writing, g.writeTo = true, g.last
	g.loop.startSync(entries)
	if q.election == nil { // the library counts a batch when it is synced
		q.stats.Batches++
	}
	if !q.cfg.sendsBeforeSync() {
		leader.disk.WriteLog(leader.log, bytes, q.hBatchSynced, uint64(g.shard))
		return
	}
	leader.write(followerWrite{entries, bytes, q.hBatchSynced, uint64(g.shard)})
	q.appends.replicate(g, g.writeTo)
}

// batchSynced is called when the leader's disk has the batch.
func (q *Quorum) batchSynced(s uint64) {
	g := &q.groups[s]
	leader := &g.replicas[0]
	g.markSynced(leader.matched, g.writeTo, q.cfg.Loop.Now(), leader.disk.LastShare())
	g.writing, leader.matched = false, g.writeTo
	if q.election != nil {
		q.stats.Batches++
	}
	if q.cfg.sendsBeforeSync() {
		leader.resume()
		q.appends.retryEarly(g)
	} else {
		q.appends.replicate(g, g.writeTo)
		g.advanceCommit(g.writeTo)
		q.applyAtLeader(g)
	}
	if !g.loop.blocked {
		q.maybeStartBatch(g)
		return
	}
	_, verify := g.loop.unblock(g.writeTo, !g.allStored())
	q.maybeStartBatch(g)
	q.applyAtLeader(g)
	if verify != nil {
		verify()
	}
}

// advanceCommit commits the highest index up to the given one that a majority has on disk.
func (g *quorumGroup) advanceCommit(index uint64) {
	for index > g.loop.majority {
		have, lower := 0, uint64(0)
		for i := range g.replicas {
			if matched := g.replicas[i].matched; matched >= index {
				have++
			} else {
				lower = max(lower, matched)
			}
		}
		if 2*have > len(g.replicas) {
			g.loop.onMajority(index)
		}
		index = lower
	}
}

// apply applies the entries up to index at a replica. It returns the last index that was applied before.
func (g *quorumGroup) apply(r *quorumReplica, index uint64) (from uint64) {
	from, r.applied = r.applied, max(r.applied, index)
	for i := from + 1; r.machine != nil && i <= index; i++ {
		if e := g.entry(i).Entry; e.Kind != shardlog.EntryNoop {
			r.machine.Apply(i, e)
		}
	}
	return from
}

// applyAtLeader applies the committed entries and reports them to the host.
func (q *Quorum) applyAtLeader(g *quorumGroup) {
	leader := &g.replicas[0]
	from, commit := leader.applied, g.loop.commit
	if from >= commit {
		return
	}
	if q.election != nil { // the library applies them all before any is reported
		g.apply(leader, commit)
	}
	g.loop.onApplied(int(commit - from))
	for i := from + 1; i <= commit; i++ {
		g.apply(leader, i)
		e := g.entry(i)
		if e.Kind == shardlog.EntryNoop {
			if !g.led {
				q.lead(g, firstTerm)
			}
			q.settling.onNoopApplied(g, i)
			continue
		}
		q.stats.Entries++
		q.cfg.Host.Applied(nodes.Applied{
			Shard: g.shard, Node: leader.node, Leader: true, Index: i, Entry: e.Entry, SyncedAt: e.syncedAt, DiskShare: e.diskShare,
		})
	}
	q.afterApplying(g, leader, from)
	q.releaseApplied(g)
}

// afterApplying follows the application of the entries after from at a replica.
func (q *Quorum) afterApplying(g *quorumGroup, r *quorumReplica, from uint64) {
	q.settling.check()
	if q.snapshotEvery == 0 {
		return
	}
	if n := r.applied - from; r.untilSnapshot > n {
		r.untilSnapshot -= n
		return
	}
	r.untilSnapshot = q.snapshotEvery
	q.stats.Snapshots++
	for i := 1; r == &g.replicas[0] && i < len(g.replicas); i++ {
		follower := &g.replicas[i]
		readsLog := follower.probing || q.cfg.maxInFlight == 0 // a pipeline with a window keeps its entries
		if sent := follower.sent; readsLog && sent < r.applied && sent+q.trailingLogs <= g.stored {
			q.inexact = true // the library has compacted an entry that it needs for its next message
		}
	}
}

// releaseApplied releases the entries that no state machine needs any more. Only their sizes are kept until every
// follower has been sent them, because a distant follower can fall behind without bound.
func (q *Quorum) releaseApplied(g *quorumGroup) {
	applied, sent := g.replicas[0].applied, g.last
	for i := 1; i < len(g.replicas); i++ {
		sent = min(sent, g.replicas[i].sent)
		if q.cfg.followerReads {
			applied = min(applied, g.replicas[i].applied)
		}
	}
	for g.released = max(g.released, g.base); g.released < applied; {
		g.released++
		e := g.entry(g.released)
		q.release(e.Entry, e.decoded)
		e.Entry = nil
	}
	g.base = max(g.base, min(applied, sent))
}

// Crash implements Replication. The model has no faults.
func (q *Quorum) Crash(n txnproto.NodeID) {
	panic(fmt.Sprintf("nodes: crash of %v: the quorum model has a fixed leader and no faults; use raft", n))
}

// Restart implements Replication. The model has no faults.
func (q *Quorum) Restart(n txnproto.NodeID) error {
	return fmt.Errorf("restart of %v: the quorum model has no faults; use raft", n)
}

// Close implements Replication.
func (q *Quorum) Close() error { return nil }

// Stats implements Replication.
func (q *Quorum) Stats() nodes.ReplicationStats {
	s := q.stats
	for i := range q.groups {
		q.groups[i].waits.addTo(&s.Waits, q.cfg.maxBatch())
	}
	return s
}

// ResetStats implements Replication.
func (q *Quorum) ResetStats() {
	q.stats = nodes.ReplicationStats{}
	for i := range q.groups {
		q.groups[i].waits.reset()
	}
}
