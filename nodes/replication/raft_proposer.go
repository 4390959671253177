//go:build !webcore

package replication

import (
	"fmt"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"interleave/nodes"
	"interleave/sim/event"
	"interleave/txnproto"
)

// leading is what a replica keeps while its instance is in the leader state.
type leading struct {
	on        bool
	announced bool // the host was told
	upToDate  bool // it has applied an entry of its own term
	term      uint64

	electedAt     event.Time // by its own clock
	nextHeartbeat event.Time
	followers     []follower // by place
	reads         readRound
	transfer      transfer

	commands   commandBuffer
	pending    [][]byte // proposed, waiting for the previous batch's sync
	batch      [][]byte // on its way to the disk
	writing    bool
	batchShare time.Duration // disk time of the batch just written
	prepaid    bool          // what the instance writes now is on the disk already

	// Batches that the instance has and not yet applied, oldest first.
	synced []syncedBatch
	early  []earlyResponse
}

// idle reports whether nothing the leader proposed is under way.
func (l *leading) idle() bool { return !l.writing && len(l.pending) == 0 && len(l.synced) == 0 }

// syncedBatch is a batch on the leader's disk.
type syncedBatch struct {
	left  int // entries not applied yet
	at    event.Time
	share time.Duration // of an entry
}

// Propose implements Replication.
func (r *raftLogs) Propose(shard txnproto.ShardID, node txnproto.NodeID, e *nodes.Entry) {
	replicas := r.shards[shard].replicas
	i := slices.IndexFunc(replicas, func(rep *replica) bool { return rep.node == node })
	if i < 0 || !replicas[i].lead.announced {
		panic(fmt.Sprintf("nodes: at %v: proposal for %v at %v, which does not lead it", r.loop.Now(), shard, node))
	}
	replicas[i].propose(e)
	r.shards[shard].settleAt = 0 // a late message can bring this after Settle: it has to reach all
	if r.cfg.Release != nil {
		r.cfg.Release(e)
	}
}

// proposeNoop appends an entry that does nothing, as the way to make the
// instance send: it carries the commit index, and calls a peer that failed.
func (rep *replica) proposeNoop() {
	rep.propose(&nodes.Entry{Kind: nodes.EntryNoop})
}

func (rep *replica) propose(e *nodes.Entry) {
	rep.lead.pending = append(rep.lead.pending, rep.lead.commands.encode(e))
	if !rep.lead.writing && !e.More {
		rep.startBatch()
	}
}

// startBatch puts what is pending on the disk, except during a leadership transfer.
// REQUIRES: something is pending, and no batch is on its way.
func (rep *replica) startBatch() {
	l := &rep.lead
	if l.transfer.to != nil {
		return
	}
	n := min(len(l.pending), raftMaxBatch)
	l.batch = append(l.batch[:0], l.pending[:n]...)
	k := copy(l.pending, l.pending[n:])
	clear(l.pending[k:])
	l.pending = l.pending[:k]
	l.writing = true
	if rep.logs.cfg.sendsBeforeSync() {
		// The batch is in the log from now on. It is one of the replica's writes, so that a crash
		// takes it back, and so that the replica acknowledges none of it early if it is deposed.
		rep.apply(l.batch)
		entries, bytes, ops, _ := rep.store.pending()
		rep.writeToDisk(entries, bytes, ops-rep.opsQueued, rep.logs.hBatchWritten)
		rep.startCalls()
		return
	}
	bytes := 0
	for _, b := range l.batch {
		bytes += commandBytes(b, rep.logs.cfg.ValueBytes)
	}
	rep.logs.cfg.Disk(rep.node).Write(bytes, rep.logs.hBatchWritten, rep.eventArg())
}

// batchSynced lets the batch that is now on the disk be committed, and goes on with the next.
func (rep *replica) batchSynced() {
	r, l := rep.logs, &rep.lead
	batch := l.batch // empty if the leader was deposed meanwhile
	l.writing, l.batch = false, batch[:0]
	if len(batch) > 0 {
		l.synced = append(l.synced, syncedBatch{len(batch), r.loop.Now(), l.batchShare / time.Duration(len(batch))})
		r.stats.Batches++
	}
	switch {
	case r.cfg.sendsBeforeSync():
		clear(batch)
		rep.synced()
	case len(batch) > 0:
		l.prepaid = true
		rep.apply(batch)
		clear(batch)
		rep.collect()
		l.prepaid = false
	}
	if l.on && !l.writing && len(l.pending) > 0 {
		rep.startBatch()
	}
}

// refusedRequest has an unsupported protocol version.
var refusedRequest raft.AppendEntriesRequest

// apply gives a batch to the instance as one stimulus, which must find it whole
// to write and send it as one. A proposal more than one would find its way there
// while others are still being made, if the loop were preempted between them. So
// the instance's main goroutine is held meanwhile, by a request whose response channel is full.
func (rep *replica) apply(batch [][]byte) {
	inst := rep.inst
	held := len(batch) > 1
	if held {
		// The goroutine is blocked in its select, so the send commits it to this case.
		inst.trans.consumer <- raft.RPC{Command: &refusedRequest, RespChan: inst.gate}
	}
	for _, b := range batch {
		// The future is not needed: the state machine says what was applied.
		inst.raft.Apply(b, 0)
	}
	if held {
		<-inst.gate
	}
	rep.settle()
}

// applied tells the host that the replica's instance has applied an entry.
func (rep *replica) applied(n *note) {
	r, l := rep.logs, &rep.lead
	a := nodes.Applied{Shard: rep.shard.id, Node: rep.node, Index: n.index, Entry: n.entry}
	if l.on && n.term == l.term {
		b := &l.synced[0]
		a.Leader, a.SyncedAt, a.DiskShare = true, b.at, b.share
		if b.left--; b.left == 0 {
			l.synced = l.synced[:copy(l.synced, l.synced[1:])]
		}
	}
	if n.entry.Kind == nodes.EntryNoop {
		if a.Leader {
			rep.noopApplied(n.index)
		}
		return
	}
	if a.Leader {
		r.stats.Entries++
	}
	if n.index > rep.reported { // not again after a restart
		rep.reported = n.index
		r.cfg.Host.Applied(a)
	}
}

// noopApplied is called at the leader when a no-op of its own is applied: with
// the first, so is everything that was committed before it led.
func (rep *replica) noopApplied(index uint64) {
	r, sh, l := rep.logs, rep.shard, &rep.lead
	l.upToDate = true
	rep.announce()
	// A no-op from before Settle can have entries behind it that have not been applied.
	if r.settled != nil && sh.settleAt == 0 && !l.writing && len(l.pending) == 0 && rep.inst.raft.LastIndex() == index {
		sh.settleAt = index
		rep.proposeNoop() // carries the news that the first is committed
	}
}
