package replication

import (
	"fmt"
	"slices"
	"time"

	"interleave/internal/base/freelist"
	"interleave/nodes"
	"interleave/sim/event"
	"interleave/sim/netsim"
	"interleave/sim/rng"
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// Quorum models a replicated log by the messages that Raft sends when nothing fails. It has a fixed
// leader, and no elections, terms or faults. With one replica it is a single copy with a log on its
// disk. Followers write and respond, but keep no state unless they serve reads, because none of them
// ever becomes the leader.
type Quorum struct {
	cfg     Config
	groups  []quorumGroup
	appends []quorumAppend // in flight, by index
	free    []uint32
	spare   []*nodes.Entry // to decode a backlog into
	stats   nodes.ReplicationStats
	settled func()
	reads   *quorumReads // nil until ConfirmLeader is called

	hLead, hLeaderSynced, hArrive, hFollowerSynced, hResume, hAck event.HandlerID
}

// quorumGroup is one shard's log and replicas; replica 0 leads.
type quorumGroup struct {
	shard    txnproto.ShardID
	replicas []quorumReplica

	// log is a ring, whose size is a power of two, of the entries after base and up to last. Those
	// after writeTo are the next batch, and the backlog follows them.
	log                []quorumEntry
	base, commit, last uint64
	backlog            backlog
	nextBytes          int  // of the next batch
	writing            bool // the leader's disk is writing a batch
	writeTo            uint64
	writeBytes         int // of that batch

	settleTo uint64 // entries to be applied everywhere
	noops    int    // no-ops still to be proposed by Settle
}

// quorumReplica is one replica of a shard.
type quorumReplica struct {
	node    txnproto.NodeID
	matched uint64             // the last index on its disk
	applied uint64             // the last applied index; at a follower, the last index known to be committed
	machine nodes.StateMachine // nil at a follower, unless followers serve reads
	followerDisk
}

// quorumEntry is a log entry with its timing.
type quorumEntry struct {
	*nodes.Entry
	syncedAt  event.Time    // when the leader's disk synced it
	diskShare time.Duration // its share of that sync
	decoded   bool          // from the backlog; the host's original is already released
}

// quorumAppend is one batch on its way to one follower and back.
type quorumAppend struct {
	group, replica int32
	last, commit   uint64
	entries, bytes int32
}

// quorumBatch is the maximum number of entries in a batch.
const quorumBatch = 64

const appendHeaderBytes = 96

// NewQuorum returns the model. It implements Replication.
func NewQuorum(cfg Config) *Quorum {
	q := &Quorum{cfg: cfg}
	q.hLead = cfg.Loop.HandleKind("quorum.lead", event.KindReplication, func(s uint64) { q.cfg.Host.Lead(txnproto.ShardID(s), q.groups[s].replicas[0].node, 1) })
	q.hLeaderSynced = cfg.Loop.HandleKind("quorum.leader-synced", event.KindReplication, q.leaderSynced)
	q.hArrive = cfg.Loop.HandleKind("quorum.arrive", event.KindReplication, q.arrive)
	q.hFollowerSynced = cfg.Loop.HandleKind("quorum.follower-synced", event.KindReplication, q.followerSynced)
	q.hResume = cfg.Loop.HandleKind("quorum.follower-resume", event.KindReplication, func(arg uint64) { q.groups[arg>>32].replicas[uint32(arg)].resume() })
	q.hAck = cfg.Loop.HandleKind("quorum.ack", event.KindReplication, q.acked)
	return q
}

// Start implements Replication.
func (q *Quorum) Start() error {
	q.groups = make([]quorumGroup, q.cfg.Shards)
	for s := range q.groups {
		g := &q.groups[s]
		g.shard, g.log = txnproto.ShardID(s), make([]quorumEntry, 8)
		g.replicas = make([]quorumReplica, q.cfg.Replicas)
		for i := range g.replicas {
			r := &g.replicas[i]
			r.node = q.cfg.replicaNode(s, i)
			r.followerDisk = followerDisk{disk: q.cfg.Disk(r.node), hResume: q.hResume, arg: uint64(s)<<32 | uint64(i)}
			if i == 0 || q.cfg.followerReads {
				r.machine = q.cfg.Host.Machine(g.shard, r.node)
			}
		}
		q.cfg.Loop.After(0, q.hLead, uint64(s))
	}
	return nil
}

// Propose implements Replication.
func (q *Quorum) Propose(s txnproto.ShardID, _ txnproto.NodeID, e *nodes.Entry) {
	g := &q.groups[s]
	more := e.More
	if g.backlog.len == 0 && g.last-g.writeTo < quorumBatch {
		q.addToBatch(g, e, false)
	} else {
		g.backlog.push(e)
		q.release(e, false)
	}
	if !more && !g.writing {
		q.write(g)
	}
}

func (g *quorumGroup) entry(index uint64) *quorumEntry { return &g.log[index&uint64(len(g.log)-1)] }

// addToBatch appends e to the log.
func (q *Quorum) addToBatch(g *quorumGroup, e *nodes.Entry, decoded bool) {
	if int(g.last-g.base) == len(g.log) {
		g.log = slices.Repeat(g.log, 2) // each index finds its entry in one of the halves
	}
	g.last++
	slot := g.entry(g.last)
	slot.Entry, slot.decoded = e, decoded
	g.nextBytes += e.Size(q.cfg.ValueBytes)
}

// release lets e be reused, if the host allows that.
func (q *Quorum) release(e *nodes.Entry, decoded bool) {
	switch {
	case q.cfg.Release == nil:
	case decoded:
		q.spare = append(q.spare, e)
	default:
		q.cfg.Release(e)
	}
}

// write starts the leader's next batch, if there is one. REQUIRES: !g.writing.
func (q *Quorum) write(g *quorumGroup) {
	for g.backlog.len > 0 && g.last-g.writeTo < quorumBatch {
		e := freelist.Record(&q.spare)
		g.backlog.pop(e)
		q.addToBatch(g, e, true)
	}
	if g.last == g.writeTo {
		return
	}
	g.writing, g.writeTo, g.writeBytes, g.nextBytes = true, g.last, g.nextBytes, 0
	q.stats.Batches++
	g.replicas[0].disk.Write(g.writeBytes, q.hLeaderSynced, uint64(g.shard))
	if q.cfg.sendsBeforeSync() {
		q.replicate(g)
	}
}

// replicate sends the batch that the leader is writing to the followers.
func (q *Quorum) replicate(g *quorumGroup) {
	entries := int32(g.writeTo - g.replicas[0].matched)
	for r := 1; r < len(g.replicas); r++ {
		i := freelist.Index(&q.appends, &q.free)
		q.appends[i] = quorumAppend{int32(g.shard), int32(r), g.writeTo, g.commit, entries, int32(g.writeBytes)}
		q.send(g, r, wire.MsgAppend, g.writeBytes+appendHeaderBytes, q.hArrive, uint64(i))
	}
}

// leaderSynced is called when the leader's disk has the batch.
func (q *Quorum) leaderSynced(s uint64) {
	g := &q.groups[s]
	from, now := g.replicas[0].matched, q.cfg.Loop.Now()
	share := g.replicas[0].disk.LastShare() / time.Duration(g.writeTo-from)
	for i := from + 1; i <= g.writeTo; i++ {
		e := g.entry(i)
		e.syncedAt, e.diskShare = now, share
	}
	g.writing = false
	if !q.cfg.sendsBeforeSync() {
		q.replicate(g)
	}
	q.advance(g, 0, g.writeTo)
	if !g.writing { // the host may have proposed more
		q.write(g)
	}
}

// send sends a batch to follower r, or its response to the leader.
func (q *Quorum) send(g *quorumGroup, r int, k wire.MsgKind, bytes int, h event.HandlerID, arg uint64) {
	from, to := g.replicas[0].node, g.replicas[r].node
	if k == wire.MsgAppendReply {
		from, to = to, from
	}
	var m netsim.Parcel // field by field: a literal would be built elsewhere and copied
	m.From, m.To, m.FIFO = netsim.Site(from), netsim.Site(to), true
	m.Kind, m.Bytes, m.Key = netsim.Kind(k), bytes, rng.Hash(uint64(g.shard)<<8|uint64(k), q.appends[arg].last)
	m.Handler, m.Arg = h, arg
	q.cfg.Net.SendReliably(&m)
}

// arrive handles a batch at a follower, which applies what it now knows to be
// committed, and writes the batch.
func (q *Quorum) arrive(i uint64) {
	a := &q.appends[i]
	g, w := &q.groups[a.group], followerWrite{int(a.entries), int(a.bytes), q.hFollowerSynced, i}
	r := &g.replicas[a.replica]
	for r.machine != nil && r.applied < a.commit {
		r.applied++
		r.machine.Apply(r.applied, g.entry(r.applied).Entry)
	}
	r.applied = max(r.applied, a.commit)
	if q.settled != nil {
		q.settle(g)
	}
	r.write(w)
}

func (q *Quorum) followerSynced(i uint64) {
	a := &q.appends[i]
	g := &q.groups[a.group]
	g.replicas[a.replica].resume()
	q.send(g, int(a.replica), wire.MsgAppendReply, appendHeaderBytes, q.hAck, i)
}

// acked handles a follower's response at the leader.
func (q *Quorum) acked(i uint64) {
	a := &q.appends[i]
	q.free = append(q.free, uint32(i))
	q.advance(&q.groups[a.group], int(a.replica), a.last)
}

// advance records that replica r has the log on disk up to index, and commits it if a majority that
// includes the leader has it. No lower index needs a check, because each replica syncs the batches in order.
func (q *Quorum) advance(g *quorumGroup, r int, index uint64) {
	if g.replicas[r].matched = max(g.replicas[r].matched, index); index <= g.commit || index > g.replicas[0].matched {
		return
	}
	have := 0
	for i := range g.replicas {
		if g.replicas[i].matched >= index {
			have++
		}
	}
	if 2*have > len(g.replicas) {
		q.stats.Entries += index - g.commit
		g.commit = index
		q.apply(g)
	}
}

// apply applies what is committed at the leader, and releases the entries that every state
// machine has applied.
func (q *Quorum) apply(g *quorumGroup) {
	leader := &g.replicas[0]
	for leader.applied < g.commit {
		leader.applied++
		e := g.entry(leader.applied)
		leader.machine.Apply(leader.applied, e.Entry)
		q.cfg.Host.Applied(nodes.Applied{
			Shard: g.shard, Node: leader.node, Leader: true, Index: leader.applied, Entry: e.Entry,
			SyncedAt: e.syncedAt, DiskShare: e.diskShare,
		})
	}
	applied := leader.applied
	for i := 1; q.cfg.followerReads && i < len(g.replicas); i++ {
		applied = min(applied, g.replicas[i].applied)
	}
	for g.base < applied {
		g.base++
		e := g.entry(g.base)
		q.release(e.Entry, e.decoded)
	}
	if q.settled != nil {
		q.settle(g)
	}
}

// Settle implements Replication: a follower learns of a commit with the next
// batch, so two consecutive no-ops inform it of all earlier commits.
func (q *Quorum) Settle(done func()) {
	q.settled = done
	for s := range q.groups {
		g := &q.groups[s]
		g.settleTo = g.last + uint64(g.backlog.len)
		if g.noops = 2; q.settled != nil {
			q.settle(g)
		}
	}
}

// settle continues Settle. REQUIRES: Settle is in progress.
func (q *Quorum) settle(g *quorumGroup) {
	if g.noops > 0 && !g.writing && g.backlog.len == 0 && g.commit == g.last {
		g.noops--
		q.Propose(g.shard, g.replicas[0].node, &nodes.Entry{Kind: nodes.EntryNoop})
	}
	for s := range q.groups {
		o := &q.groups[s]
		for i := range o.replicas {
			if o.noops > 0 || o.replicas[i].applied < o.settleTo {
				return
			}
		}
	}
	done := q.settled
	q.settled = nil
	done()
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
func (q *Quorum) Stats() nodes.ReplicationStats { return q.stats }

// ResetStats implements Replication.
func (q *Quorum) ResetStats() { q.stats = nodes.ReplicationStats{} }
