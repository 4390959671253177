package replication

import (
	"fmt"
	"slices"
	"time"

	"interleave/internal/freelist"
	"interleave/nodes"
	"interleave/sim/event"
	"interleave/sim/netsim"
	"interleave/sim/rng"
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// Quorum models a replicated log by its messages: no elections, no terms, a
// fixed leader, no faults; what remains of Raft when nothing fails. With one
// replica it is a single copy with a log on its disk. Followers write and answer, but
// keep no state unless they serve reads: there is no other leader to come.
type Quorum struct {
	cfg     Config
	groups  []quorumGroup
	appends []quorumAppend // in flight, by index
	free    []uint32
	stats   nodes.ReplicationStats
	settled func()
	reads   *quorumReads // nil until ConfirmLeader is called

	hLead, hLeaderSynced, hArrive, hFollowerSynced, hResume, hAck event.HandlerID
}

// quorumGroup is one shard's log and replicas; replica 0 leads.
type quorumGroup struct {
	shard    txnproto.ShardID
	nodes    []txnproto.NodeID
	machines []nodes.StateMachine // by replica: the leader's alone, unless followers serve reads
	disks    []followerDisk       // by replica

	// log holds the entries after base, up to last; pending ones have no index yet.
	log      []quorumEntry
	head     int // log[:head] is released
	base     uint64
	pending  []*nodes.Entry
	writing  bool // the leader's disk is at a batch
	writeTo  uint64
	writeMax int      // bytes of that batch
	matched  []uint64 // by replica: on its disk up to
	applied  []uint64 // by replica: applied up to; a follower has heard that so much is committed
	commit   uint64

	settleTo uint64 // entries to be applied everywhere
	noops    int    // no-ops still to be proposed by Settle
}

// quorumEntry is an entry of the log, with what is known of it.
type quorumEntry struct {
	*nodes.Entry
	syncedAt  event.Time    // when the leader's disk had it
	diskShare time.Duration // its share of that sync
}

// quorumAppend is one batch on its way to one follower and back.
type quorumAppend struct {
	group, replica int32
	last, commit   uint64
	entries, bytes int32
}

// quorumBatch is how many entries go to disk and followers together at most.
const quorumBatch = 64

const appendHeaderBytes = 96

// NewQuorum returns the model. It implements Replication.
func NewQuorum(cfg Config) *Quorum {
	q := &Quorum{cfg: cfg}
	q.hLead = cfg.Loop.Handle("quorum.lead", func(s uint64) { q.cfg.Host.Lead(txnproto.ShardID(s), q.groups[s].nodes[0], 1) })
	q.hLeaderSynced = cfg.Loop.Handle("quorum.leader-synced", q.leaderSynced)
	q.hArrive = cfg.Loop.Handle("quorum.arrive", q.arrive)
	q.hFollowerSynced = cfg.Loop.Handle("quorum.follower-synced", q.followerSynced)
	q.hResume = cfg.Loop.Handle("quorum.follower-resume", func(arg uint64) { q.groups[arg>>32].disks[uint32(arg)].resume() })
	q.hAck = cfg.Loop.Handle("quorum.ack", q.acked)
	return q
}

// Start implements Replication.
func (q *Quorum) Start() error {
	q.groups = make([]quorumGroup, q.cfg.Shards)
	for s := range q.groups {
		g := &q.groups[s]
		g.shard = txnproto.ShardID(s)
		for r := range q.cfg.Replicas {
			g.nodes = append(g.nodes, q.cfg.replicaNode(s, r))
			g.disks = append(g.disks, followerDisk{disk: q.cfg.Disk(g.nodes[r]), hResume: q.hResume, arg: uint64(s)<<32 | uint64(r)})
		}
		for r, node := range g.nodes {
			if r == 0 || q.cfg.followerReads {
				g.machines = append(g.machines, q.cfg.Host.Machine(g.shard, node))
			}
		}
		g.matched = make([]uint64, q.cfg.Replicas)
		g.applied = make([]uint64, q.cfg.Replicas)
		q.cfg.Loop.After(0, q.hLead, uint64(s))
	}
	return nil
}

// Propose implements Replication.
func (q *Quorum) Propose(s txnproto.ShardID, _ txnproto.NodeID, e *nodes.Entry) {
	g := &q.groups[s]
	if g.pending = append(g.pending, e); !e.More {
		q.write(g)
	}
}

func (g *quorumGroup) last() uint64 { return g.base + uint64(len(g.log)-g.head) }

func (g *quorumGroup) entry(index uint64) *quorumEntry { return &g.log[g.head+int(index-g.base)-1] }

// write starts the leader's next batch if its disk is not at one.
func (q *Quorum) write(g *quorumGroup) {
	n := min(len(g.pending), quorumBatch)
	if g.writing || n == 0 {
		return
	}
	bytes := 0
	for _, e := range g.pending[:n] {
		bytes += e.Size(q.cfg.ValueBytes)
		g.log = append(g.log, quorumEntry{Entry: e})
	}
	if len(g.pending) > 4*quorumBatch { // copying a long backlog for each batch would be quadratic
		g.pending = g.pending[n:]
	} else {
		g.pending = append(g.pending[:0], g.pending[n:]...)
	}
	g.writing, g.writeTo, g.writeMax = true, g.last(), bytes
	q.stats.Batches++
	q.cfg.Disk(g.nodes[0]).Write(bytes, q.hLeaderSynced, uint64(g.shard))
}

// leaderSynced sends the batch that the leader's disk now has to the followers.
func (q *Quorum) leaderSynced(s uint64) {
	g := &q.groups[s]
	from, now := g.matched[0], q.cfg.Loop.Now()
	share := q.cfg.Disk(g.nodes[0]).LastShare() / time.Duration(g.writeTo-from)
	for i := from + 1; i <= g.writeTo; i++ {
		e := g.entry(i)
		e.syncedAt, e.diskShare = now, share
	}
	g.matched[0] = g.writeTo
	g.writing = false
	for r := 1; r < len(g.nodes); r++ {
		i := freelist.Index(&q.appends, &q.free)
		q.appends[i] = quorumAppend{int32(s), int32(r), g.writeTo, g.commit, int32(g.writeTo - from), int32(g.writeMax)}
		q.send(g, r, wire.MsgAppend, g.writeMax+appendHeaderBytes, q.hArrive, uint64(i))
	}
	q.advance(g)
	q.write(g)
}

// send sends a batch to follower r, or its answer back.
func (q *Quorum) send(g *quorumGroup, r int, k wire.MsgKind, bytes int, h event.HandlerID, arg uint64) {
	from, to := g.nodes[0], g.nodes[r]
	if k == wire.MsgAppendReply {
		from, to = to, from
	}
	var m netsim.Parcel // field by field: a literal would be built elsewhere and copied
	m.From, m.To, m.FIFO = netsim.Site(from), netsim.Site(to), true
	m.Kind, m.Bytes, m.Key = netsim.Kind(k), bytes, rng.Hash(uint64(g.shard)<<8|uint64(k), q.appends[arg].last)
	m.Handler, m.Arg = h, arg
	q.cfg.Net.SendReliably(&m)
}

// arrive is a batch reaching a follower: it applies what it now knows to be
// committed, and writes the batch.
func (q *Quorum) arrive(i uint64) {
	a := &q.appends[i]
	g, r, w := &q.groups[a.group], int(a.replica), followerWrite{int(a.entries), int(a.bytes), q.hFollowerSynced, i}
	for r < len(g.machines) && g.applied[r] < a.commit {
		g.applied[r]++
		g.machines[r].Apply(g.applied[r], g.entry(g.applied[r]).Entry)
	}
	g.applied[r] = max(g.applied[r], a.commit)
	q.settle(g)
	g.disks[r].write(w)
}

func (q *Quorum) followerSynced(i uint64) {
	a := &q.appends[i]
	g := &q.groups[a.group]
	g.disks[a.replica].resume()
	q.send(g, int(a.replica), wire.MsgAppendReply, appendHeaderBytes, q.hAck, i)
}

// acked is a follower's answer reaching the leader.
func (q *Quorum) acked(i uint64) {
	a := q.appends[i]
	q.free = append(q.free, uint32(i))
	g := &q.groups[a.group]
	g.matched[a.replica] = max(g.matched[a.replica], a.last)
	q.advance(g)
}

// advance commits what a majority has on disk.
func (q *Quorum) advance(g *quorumGroup) {
	commit := g.commit
	for _, candidate := range g.matched {
		if candidate <= commit {
			continue
		}
		have := 0
		for _, m := range g.matched {
			if m >= candidate {
				have++
			}
		}
		if 2*have > len(g.matched) {
			commit = candidate
		}
	}
	if commit == g.commit {
		return
	}
	q.stats.Entries += commit - g.commit
	g.commit = commit
	q.apply(g)
}

// apply applies what is committed at the leader, and gives back the entries that every state
// machine has.
func (q *Quorum) apply(g *quorumGroup) {
	for g.applied[0] < g.commit {
		g.applied[0]++
		i := g.applied[0]
		e := *g.entry(i) // the host may propose more, and the log move
		g.machines[0].Apply(i, e.Entry)
		q.cfg.Host.Applied(nodes.Applied{
			Shard: g.shard, Node: g.nodes[0], Leader: true, Index: i, Entry: e.Entry,
			SyncedAt: e.syncedAt, DiskShare: e.diskShare,
		})
	}
	for applied := slices.Min(g.applied[:len(g.machines)]); g.base < applied; {
		if q.cfg.Release != nil {
			q.cfg.Release(g.log[g.head].Entry)
		}
		g.log[g.head] = quorumEntry{}
		g.head++
		g.base++
	}
	if g.head > 256 && 2*g.head > len(g.log) {
		n := copy(g.log, g.log[g.head:])
		g.log, g.head = g.log[:n], 0
	}
	q.settle(g)
}

// Settle implements Replication: a follower learns of a commit with the next
// batch, so two no-ops, one after the other, tell it of all before them.
func (q *Quorum) Settle(done func()) {
	q.settled = done
	for s := range q.groups {
		g := &q.groups[s]
		g.settleTo = g.last() + uint64(len(g.pending))
		g.noops = 2
		q.settle(g)
	}
}

func (q *Quorum) settle(g *quorumGroup) {
	if q.settled == nil {
		return
	}
	if g.noops > 0 && !g.writing && len(g.pending) == 0 && g.commit == g.last() {
		g.noops--
		q.Propose(g.shard, g.nodes[0], &nodes.Entry{Kind: nodes.EntryNoop})
	}
	for s := range q.groups {
		o := &q.groups[s]
		for _, a := range o.applied {
			if o.noops > 0 || a < o.settleTo {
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
