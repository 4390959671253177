//go:build !webcore

package replication

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"interleave/nodes"
	"interleave/sim/event"
	"interleave/txnproto"
)

// raftLogs is a Replication on hashicorp/raft, unmodified: one group a shard,
// with a real instance a replica. The library runs as goroutines in a bubble of
// package vtime, and everything it touches is the simulator's:
//
//	Propose ─ pending ─ log disk ─┐                     ┌─ applied ─ host
//	                              │   one stimulus      │
//	message ─── consumer channel ─┼─▶ hashicorp/raft ───┼─ store: unsynced writes ─ log disk
//	answer ──── waiting call ─────┘   (goroutines)      │                              │
//	   ▲                                                └─ outbox: calls, answers ─────┤ held until
//	   └───────────────────────────── netsim ◀─────────────────────────────────────────┘ synced
//
// A stimulus is one message, one answer or one batch of proposals for one
// instance. It reaches no other instance, as the transport only files what is
// sent; when the instance has settled, what came of it is taken up in an order
// that depends on what it is (collect), never on which goroutine came first.
//
// What the host hears. The library's own entries and no-ops take an index of the
// log and reach neither state machine nor host. A replica that is sent a
// snapshot is not told of the entries in it, nor, after a restart, again of
// those it applied before.
//
// Time. The bubble's clock stands still, so no timer of the library fires. Election timeouts
// (raft_election.go), heartbeats and leases (raft_leader.go) and call deadlines (raft_rpcclient.go)
// are events, which DetectFailures starts. Votes, terms, replication, commitment, snapshots and
// restart from a store are the library's own.
//
// Knowledge. A replica acts on its own state and on the messages it receives. Only statistics
// and Settle look at a whole shard.
//
// Disks. What an instance says rests on what it has written. So what it sends
// and answers after a write leaves when the node's disk has synced the write,
// and a crash takes back what was not synced (raft_store.go). A leader's batch
// goes to the disk first and to the library when it is synced, so that with one
// replica too it is committed no sooner. Under parallel sync, a leader's batch goes to
// the disk and the library at once, and its requests leave without waiting. The responses wait
// instead (raft_rpcclient.go).
type raftLogs struct {
	cfg  RaftConfig
	loop *event.Loop

	shards   []raftShard
	replicas []*replica // replica j of shard s at s*Replicas+j
	onNode   [][]*replica
	up       []bool

	// spareNotes and their entries are reused by the next replica that applies any.
	spareNotes []note

	net        *raftNetwork
	detecting  bool // DetectFailures was called
	commitsLag bool // see raft_commitlag.go

	hStart, hSettle event.HandlerID
	// These take replica.eventArg.
	hCampaign, hTimer, hSynced, hResume, hBatchWritten, hBatch event.HandlerID

	settled func() // Settle's, until it is called
	stats   nodes.ReplicationStats
	since   event.Time // start of the window of stats
	err     error      // the first failure of a data file
	closed  bool
}

// raftShard is what the replication knows about a shard as a whole.
type raftShard struct {
	id       txnproto.ShardID
	replicas []*replica

	// For statistics and Settle only.
	newest     *replica   // the leader announced in term; nil once it has stepped down
	term       uint64     // the latest with an announced leader
	leaderless event.Time // since when newest is nil; Never otherwise
	settleAt   uint64     // Settle: what every replica is to apply; 0: not known
}

var _ nodes.Replication = (*raftLogs)(nil)

// NewRaft returns a replication on hashicorp/raft. It reports a field of cfg
// that is out of range, and a data directory that cannot be used.
func NewRaft(cfg RaftConfig) (nodes.Replication, error) {
	cfg.defaults()
	if err := cfg.validate(); err != nil {
		return nil, err
	}
	r := &raftLogs{cfg: cfg, loop: cfg.Loop, onNode: make([][]*replica, cfg.Machines), up: make([]bool, cfg.Machines)}
	r.commitsLag = !cfg.followerReads
	r.handle()
	r.shards = make([]raftShard, cfg.Shards)
	for s := range r.shards {
		sh := &r.shards[s]
		*sh = raftShard{id: txnproto.ShardID(s), leaderless: event.Never}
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

func (r *raftLogs) handle() {
	r.net = newRaftNetwork(&r.cfg)
	r.hStart = r.loop.HandleKind("raft.start", event.KindReplication, func(uint64) {
		for i := range r.shards {
			r.loop.Call(r.hCampaign, uint64(r.shards[i].replicas[0].index)) // in its first epoch
		}
	})
	r.hSettle = r.loop.HandleKind("raft.settle", event.KindReplication, func(s uint64) { r.settleStep(&r.shards[s]) })
	r.hCampaign = r.handleOnReplica("raft.first-election", (*replica).campaign)
	r.hTimer = r.handleOnReplica("raft.timer", (*replica).tick)
	r.hSynced = r.handleOnReplica("raft.synced", (*replica).synced)
	r.hResume = r.handleOnReplica("raft.resume", func(rep *replica) { rep.disk.resume() })
	r.hBatch = r.handleOnReplica("raft.batch-synced", (*replica).batchSynced)
	r.hBatchWritten = r.loop.HandleKind("raft.batch-written", event.KindReplication, func(arg uint64) {
		// The disk reports its share only now, even if the node is paused.
		rep := r.replicas[uint32(arg)]
		rep.lead.batchShare = r.cfg.Disk(rep.node).LastShare()
		r.loop.Call(r.hBatch, arg)
	})
}

// handleOnReplica registers an event of a replica. The event waits while the node is paused, and
// is dropped if the node has crashed since it was scheduled.
func (r *raftLogs) handleOnReplica(name string, f func(*replica)) (h event.HandlerID) {
	h = r.loop.HandleKind(name, event.KindReplication, func(arg uint64) {
		rep := r.replicas[uint32(arg)]
		if arg == rep.eventArg() && !r.cfg.Faults.Defer(int(rep.node), h, arg) {
			f(rep)
		}
	})
	return h
}

// RemoveRaftFiles removes the data files of a run from its data directory, on whichever nodes
// the replicas were.
func RemoveRaftFiles(dir string, shards, _, machines int) error {
	for s := range shards {
		for n := range machines {
			path := dataFile(dir, txnproto.ShardID(s), txnproto.NodeID(n))
			if err := os.Remove(path); err != nil && !errors.Is(err, os.ErrNotExist) {
				return fmt.Errorf("data-dir: %s: cannot be cleared: %w", dir, err)
			}
		}
	}
	return nil
}

func dataFile(dir string, s txnproto.ShardID, n txnproto.NodeID) string {
	return filepath.Join(dir, fmt.Sprintf("%v-%v.db", s, n))
}

// openFiles makes the data directory and a file in it for every replica.
func (r *raftLogs) openFiles() error {
	dir := r.cfg.DataDir
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return fmt.Errorf("data-dir: %s: cannot be created: %w", dir, err)
	}
	old, err := os.ReadDir(dir)
	if err != nil {
		return fmt.Errorf("data-dir: %s: cannot be read: %w", dir, err)
	}
	for _, f := range old {
		if strings.HasSuffix(f.Name(), ".db") {
			return fmt.Errorf("data-dir: %s: contains %s from another run: want a directory without .db files", dir, f.Name())
		}
	}
	for i, rep := range r.replicas {
		if err := rep.store.openFile(dataFile(dir, rep.shard.id, rep.node)); err != nil {
			for _, o := range r.replicas[:i+1] {
				_ = o.store.closeFile() // the first error says what is wrong
				_ = os.Remove(dataFile(dir, o.shard.id, o.node))
			}
			return fmt.Errorf("data-dir: %s: cannot be written: %w", dir, err)
		}
	}
	return nil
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
		rep.syncAll()
		rep.resetElectionTimer(0)
	}
	r.loop.After(0, r.hStart, 0)
	return nil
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

// fail keeps the first failure of a data file. The run goes on, as durability is
// the model's business, and Close reports it.
func (r *raftLogs) fail(err error) {
	if r.err == nil && err != nil {
		r.err = fmt.Errorf("data-dir: %s: %w", r.cfg.DataDir, err)
	}
}

// Stats implements Replication.
func (r *raftLogs) Stats() nodes.ReplicationStats {
	s := r.stats
	for i := range r.shards {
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
}
