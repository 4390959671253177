package replication

import (
	"fmt"

	"interleave/internal/kernel/event"
	"interleave/nodes"
	"interleave/nodes/internal/shardlog"
	"interleave/txnproto"
)

// raftLogs is a Replication on unmodified hashicorp/raft, with one group for each shard and one instance
// for each replica. The library runs as goroutines in a vtime.Bubble, and its stores, transport and
// state machine are the simulator's:
//
//	Propose ── proposer ── log disk ─┐                    ┌─ applier ── host
//	                                 │     one input      │
//	request ── rpcServer ────────────┼─▶ hashicorp/raft ──┼─ raftStore ── logWriter ── log disk
//	response ─ rpcClient ────────────┘    (goroutines)    │                   │
//	   ▲                                                  └─ messages ────────┤ held until
//	   └─────────────────────── raftNetwork ◀─────────────────────────────────┘ synced
//
// Determinism. An input is one request, one response or one batch of proposals for one instance. It
// cannot reach another instance, because the transport only queues what is sent. When the instance is
// quiescent, replica.processOutput handles its output in an order that depends on the content, never
// on the scheduling of goroutines.
//
// Notifications. The library's own entries and no-ops occupy log indexes, but reach neither the state
// machine nor the host. The host is not notified of the entries in a snapshot that a replica receives,
// nor of entries that a replica applies again after a restart.
//
// Time. The bubble's clock never advances, so the library's timers never fire. Election timeouts
// (election), heartbeats and leases (leadership) and call deadlines (rpcClient) are events, which
// DetectFailures starts. Votes, terms, replication, commitment, snapshots and recovery from a store
// are the library's own.
//
// Knowledge. A replica acts on its own state and on the messages that it receives. Only statistics
// and Settle look at a whole shard.
//
// Disks. An instance's messages depend on what it has written. A request or response that follows a
// write is therefore sent only when the node's disk has synced the write (logWriter), and a crash rolls
// back unsynced writes (raftStore). A leader's batch goes to the disk first, and to the library once it
// is synced, so that even a single replica cannot commit it earlier. Under parallel sync, the batch goes
// to the disk and the library at once and its requests are sent immediately, but the responses wait for
// the sync (rpcClient).
//
// Blocking. The stores return at once, because the event loop could not otherwise tell when an instance is quiescent.
// Where the library would block in a write, its inputs and outputs wait instead: a follower's next request (rpcServer),
// and the entries that a leader has committed (raftFSM), until leaderLoop releases them.
type raftLogs struct {
	cfg  RaftConfig
	loop *event.Loop

	shards   []raftShard
	replicas []*replica // replica j of shard s is at s*Replicas+j
	onNode   [][]*replica
	up       []bool

	// spareApplied and its entries are reused by the next replica that applies any.
	spareApplied []appliedEntry

	net        *raftNetwork
	detecting  bool // DetectFailures has been called
	commitsLag bool // see raft_commitlag.go

	hStart, hSettle event.HandlerID
	hCommitTimer    event.HandlerID // takes the ordinal of a follower and the index of its leader
	// These take replica.eventArg.
	hCampaign, hTimer, hSynced, hResume, hBatchWritten, hBatchSynced event.HandlerID

	settled func() // the callback of a Settle in progress
	stats   nodes.ReplicationStats
	since   event.Time // when stats was reset
	err     error      // the first error of a data file
	closed  bool
}

// raftShard is the Raft group of one shard.
type raftShard struct {
	id       txnproto.ShardID
	replicas []*replica

	// Only statistics and Settle use the remaining fields.
	leader      *replica   // the announced leader of term; nil once it has stepped down
	term        uint64     // the latest term with an announced leader
	leaderless  event.Time // when leader became nil; otherwise Never
	settleIndex uint64     // the index that every replica must apply before Settle ends; 0 if unknown
	waits       logWaits
}

// quorum returns the size of a majority.
func (sh *raftShard) quorum() int { return len(sh.replicas)/2 + 1 }

// replicaOn returns the shard's replica on a node, or nil.
func (sh *raftShard) replicaOn(node txnproto.NodeID) *replica {
	for _, rep := range sh.replicas {
		if rep.node == node {
			return rep
		}
	}
	return nil
}

var _ nodes.Replication = (*raftLogs)(nil)

// NewRaft returns a replication on hashicorp/raft. It returns an error if a field of cfg
// is out of range or the data directory cannot be used.
func NewRaft(cfg RaftConfig) (nodes.Replication, error) {
	cfg.defaults()
	if err := cfg.validate(); err != nil {
		return nil, err
	}
	r := &raftLogs{cfg: cfg, loop: cfg.Loop, onNode: make([][]*replica, cfg.Machines), up: make([]bool, cfg.Machines)}
	r.commitsLag = !cfg.followerReads
	r.registerHandlers()
	r.shards = make([]raftShard, cfg.Shards)
	for s := range r.shards {
		sh := &r.shards[s]
		*sh = raftShard{id: txnproto.ShardID(s), leaderless: event.Never, waits: newLogWaits(txnproto.ShardID(s), cfg.Replicas)}
		for j := range cfg.Replicas {
			rep := newReplica(r, sh, cfg.replicaNode(s, j), len(r.replicas))
			sh.replicas = append(sh.replicas, rep)
			r.replicas = append(r.replicas, rep)
			r.onNode[rep.node] = append(r.onNode[rep.node], rep)
		}
	}
	if cfg.DataDir != "" {
		if err := r.openFiles(); err != nil {
			return nil, err
		}
	}
	cfg.Faults.OnTimeSkip(r.checkLeases)
	return r, nil
}

func (r *raftLogs) registerHandlers() {
	r.net = newRaftNetwork(&r.cfg)
	r.hStart = r.loop.HandleKind("raft.start", event.KindReplication, func(uint64) {
		for i := range r.shards {
			r.loop.Call(r.hCampaign, uint64(r.shards[i].replicas[0].index)) // in its first epoch
		}
	})
	r.hSettle = r.loop.HandleKind("raft.settle", event.KindReplication, func(s uint64) { r.settleStep(&r.shards[s]) })
	r.hCampaign = r.handleOnReplica("raft.first-election", func(rep *replica) { rep.election.campaign() })
	r.hTimer = r.handleOnReplica("raft.timer", (*replica).tick)
	r.hSynced = r.handleOnReplica("raft.synced", (*replica).onSynced)
	r.hResume = r.handleOnReplica("raft.resume", func(rep *replica) { rep.writer.resume() })
	r.hBatchSynced = r.handleOnReplica("raft.batch-synced", func(rep *replica) { rep.proposer.onBatchSynced() })
	r.hCommitTimer = r.loop.HandleKind("raft.commit-timer", event.KindReplication, func(arg uint64) {
		if rep := r.replicas[uint32(arg)]; !r.cfg.Faults.Defer(int(rep.node), r.hCommitTimer, arg) {
			rep.client.onCommitTimer(int(arg >> 32))
		}
	})
	r.hBatchWritten = r.loop.HandleKind("raft.batch-written", event.KindReplication, func(arg uint64) {
		// The batch's share of the disk time is available only now, so it is read even if the node is paused.
		rep := r.replicas[uint32(arg)]
		rep.proposer.batchShare = r.cfg.Disk(rep.node).LastShare()
		r.loop.Call(r.hBatchSynced, arg)
	})
}

// handleOnReplica registers an event of a replica. The event waits while the node is paused, and
// is dropped if the node has crashed since it was scheduled.
func (r *raftLogs) handleOnReplica(name string, f func(*replica)) (h event.HandlerID) {
	h = r.loop.HandleKind(name, event.KindReplication, func(arg uint64) {
		rep := r.replicas[uint32(arg)]
		if arg == rep.eventArg() && !r.cfg.Faults.Defer(int(rep.node), h, arg) {
			f(rep)
			rep.trace()
		}
	})
	return h
}

// Start implements Replication.
func (r *raftLogs) Start() error {
	for n := range r.up {
		r.up[n] = true
	}
	for _, rep := range r.replicas {
		if err := rep.open(true); err != nil {
			return err
		}
		rep.writer.syncAll()
		rep.election.resetTimer(0)
		rep.trace()
	}
	r.loop.After(0, r.hStart, 0)
	return nil
}

// Propose implements Replication.
func (r *raftLogs) Propose(shard txnproto.ShardID, node txnproto.NodeID, e *shardlog.Entry) {
	sh := &r.shards[shard]
	rep := sh.replicaOn(node)
	if rep == nil || !rep.leader.announced {
		panic(fmt.Sprintf("nodes: at %v: proposal for %v at %v, which does not lead it", r.loop.Now(), shard, node))
	}
	rep.proposer.propose(e)
	sh.settleIndex = 0 // a late message can cause a proposal during Settle, and every replica must apply it too
	if r.cfg.Release != nil {
		r.cfg.Release(e)
	}
}

// ConfirmLeader starts a round of heartbeats for nodes.ReadIndex.
func (r *raftLogs) ConfirmLeader(s txnproto.ShardID, node txnproto.NodeID, done func()) {
	if rep := r.shards[s].replicaOn(node); rep != nil {
		rep.leader.confirm(done)
	}
}

// Close implements Replication.
func (r *raftLogs) Close() error {
	if r.closed {
		return r.err
	}
	r.closed = true
	for _, rep := range r.replicas {
		if rep.inst != nil {
			rep.halt()
		}
	}
	for _, rep := range r.replicas {
		r.fail(rep.store.closeFile())
	}
	return r.err
}

// fail records the first error of a data file, which Close returns. The run continues, because
// durability is simulated and does not depend on the file.
func (r *raftLogs) fail(err error) {
	if r.err == nil && err != nil {
		r.err = fmt.Errorf("data-dir: %s: %w", r.cfg.DataDir, err)
	}
}

// recordLeader and recordLoss maintain the global view that statistics and Settle use.
func (r *raftLogs) recordLeader(rep *replica) {
	sh, term := rep.shard, rep.leader.term
	if term == sh.term {
		panic(fmt.Sprintf("nodes: at %v: %v is the second leader of term %d", r.loop.Now(), rep, term))
	}
	if sh.term > 0 {
		r.stats.Elections++
	}
	if term < sh.term {
		return
	}
	sh.leader, sh.term, sh.settleIndex = rep, term, 0
	if sh.leaderless != event.Never {
		r.stats.Leaderless += r.loop.Now().Sub(max(sh.leaderless, r.since))
		sh.leaderless = event.Never
	}
}

func (r *raftLogs) recordLoss(rep *replica) {
	if sh := rep.shard; sh.leader == rep {
		sh.leader, sh.leaderless = nil, r.loop.Now()
	}
}

// Stats implements Replication.
func (r *raftLogs) Stats() nodes.ReplicationStats {
	s := r.stats
	for i := range r.shards {
		r.shards[i].waits.addTo(&s.Waits, r.cfg.maxBatch())
		if from := r.shards[i].leaderless; from != event.Never {
			s.Leaderless += r.loop.Now().Sub(max(from, r.since))
		}
	}
	return s
}

// ResetStats implements Replication.
func (r *raftLogs) ResetStats() {
	r.stats = nodes.ReplicationStats{}
	r.since = r.loop.Now()
	for i := range r.shards {
		r.shards[i].waits.reset()
	}
}
