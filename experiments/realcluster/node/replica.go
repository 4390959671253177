package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"sync"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
	"go.etcd.io/bbolt"

	"interleave/experiments/realcluster/internal/shard"
	"interleave/experiments/realcluster/machine"
	"interleave/experiments/realcluster/transport"
	"interleave/internal/base/userbug"
	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

const (
	cachedEntries     = 512
	pooledConnections = 3
)

// replica connects a shard to its Raft group. It implements raft.FSM and shard.Node.
type replica struct {
	server *server
	shard  txnproto.ShardID
	leads  bool // the plan makes it the leader

	stream    *stream
	transport *raft.NetworkTransport
	bolt      *raftboltdb.BoltStore
	raft      *raft.Raft
	// proposals is needed because Raft.Apply can wait for the state machine, which waits for mu.
	proposals *machine.Queue[[]byte]

	mu      sync.Mutex // guards the remaining fields; see handle
	db      *transport.Database
	state   *shard.State
	leader  *shard.Leader // nil on a follower
	elected time.Time     // the origin of the leader's clock
	alarm   event.Time    // when a timer will next call handle, or event.Never
}

// open starts the replica as a follower. It knows no configuration, so it starts no election.
func (r *replica) open() (err error) {
	s, quiet := r.server, hclog.NewNullLogger()
	if r.db, err = s.plan.NewDatabase(); err != nil {
		return err
	}
	r.state = shard.NewState(r.shard, r.db)
	dir := filepath.Join(s.dir, r.shard.String())
	snapshots, err := raft.NewFileSnapshotStoreWithLogger(dir, 1, quiet)
	if err != nil {
		return err
	}
	options := *bbolt.DefaultOptions
	options.NoGrowSync = s.plan.NoSync
	if r.bolt, err = raftboltdb.New(raftboltdb.Options{Path: filepath.Join(dir, "raft.db"), BoltOptions: &options, NoSync: s.plan.NoSync}); err != nil {
		return err
	}
	log, err := raft.NewLogCache(cachedEntries, logOnDisk{r.bolt, s.disk})
	if err != nil {
		return err
	}
	r.stream = newStream(s, r.shard)
	r.transport = raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{
		Stream: r.stream, Logger: quiet, MaxPool: pooledConnections, MaxRPCsInFlight: s.plan.RPCsInFlight, Timeout: s.patience(),
	})
	config := raft.DefaultConfig()
	config.LocalID, config.Logger = raft.ServerID(nodeName(s.id)), quiet
	config.HeartbeatTimeout, config.ElectionTimeout = s.plan.ElectionTimeout, s.plan.ElectionTimeout
	config.LeaderLeaseTimeout = s.plan.Lease
	config.MaxAppendEntries, config.BatchApplyCh = s.plan.LogBatch, true
	r.raft, err = raft.NewRaft(config, r, log, r.bolt, snapshots, r.transport)
	if err == nil && !r.leads {
		go r.watchLeadership()
	}
	return err
}

// startController creates the controller, which may send messages at once. Only clients make it use the log.
func (r *replica) startController() {
	r.proposals = machine.NewQueue(r.server.ctx, func(entries [][]byte) {
		for _, entry := range entries {
			r.raft.Apply(entry, 0) // It fails only with the leadership or the disk, which both end the run.
		}
	})
	r.handle(func() {
		r.elected, r.alarm = time.Now(), event.Never
		r.leader = shard.NewLeader(r.shard, r.db, r.state, r)
	})
}

// lead creates the group, and wins its election.
func (r *replica) lead() error {
	s := r.server
	var group raft.Configuration
	for _, id := range s.plan.Replicas[r.shard] {
		group.Servers = append(group.Servers, raft.Server{ID: raft.ServerID(nodeName(id)), Address: raft.ServerAddress(nodeName(id))})
	}
	if err := r.raft.BootstrapCluster(group).Error(); err != nil {
		return err
	}
	// This request to itself saves the wait for an election timeout.
	self, now := group.Servers[0], &raft.TimeoutNowRequest{RPCHeader: raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax}}
	if err := r.transport.TimeoutNow(self.ID, self.Address, now, &raft.TimeoutNowResponse{}); err != nil {
		return err
	}
	select {
	case <-r.raft.LeaderCh():
	case <-time.After(s.patience()):
		return errors.New("no majority has voted")
	case <-s.ctx.Done():
		return context.Cause(s.ctx)
	}
	go r.watchLeadership()
	return r.raft.Barrier(0).Error()
}

func (r *replica) watchLeadership() {
	select {
	case <-r.raft.LeaderCh():
		r.server.fail(fmt.Errorf("the leader of shard %v has changed, because a node or the network has stalled; "+
			"repeat the command, or start a new measurement that tolerates stalls with --failure-detection --election-timeout %v", r.shard, r.server.patience()))
	case <-r.server.ctx.Done():
	}
}

// handle runs one event of the shard. A panic, usually of a controller, fails the run.
func (r *replica) handle(step func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	defer func() {
		if p := recover(); p != nil {
			r.server.fail(fmt.Errorf("shard %v: %s", r.shard, userbug.Describe(p)))
		}
	}()
	userbug.Beat()
	if r.leader != nil {
		r.leader.Advance(event.Time(time.Since(r.elected)))
	}
	step()
	if r.leader != nil && r.leader.NextTimer() < r.alarm {
		r.setAlarm(r.leader.NextTimer())
	}
}

func (r *replica) setAlarm(at event.Time) {
	r.alarm = at
	r.server.network.At(r.elected.Add(time.Duration(at)), func() {
		go r.handle(func() {
			if r.alarm == at {
				r.alarm = event.Never
			}
		})
	})
}

func (r *replica) Send(m *transport.Message) { r.server.send(m) }

func (r *replica) Propose(entry []byte) {
	// A full batch must fit into a message. The share of one more entry covers the headers.
	if most := transport.MaxMessageBytes/(r.server.plan.LogBatch+1) - 1024; len(entry) > most {
		r.server.fail(fmt.Errorf("a transaction writes more than %d bytes at shard %v: want smaller rows, or a lower --log-batch", most, r.shard))
		return
	}
	r.proposals.Put(entry)
}

func (r *replica) Apply(log *raft.Log) any {
	r.handle(func() {
		entry, err := r.state.Apply(log.Data)
		if err != nil {
			r.server.fail(err)
		} else if r.leader != nil {
			r.leader.Applied(entry)
		}
	})
	return nil
}

func (r *replica) Snapshot() (raft.FSMSnapshot, error) {
	var data snapshot
	r.handle(func() { data = r.state.Snapshot() })
	return data, nil
}

func (r *replica) Restore(from io.ReadCloser) error {
	data, err := io.ReadAll(from)
	if err == nil {
		r.handle(func() { err = r.state.Restore(data) })
	}
	return err
}

// close stops whatever open has started. The files are about to be removed, so errors do not matter.
func (r *replica) close() {
	if r.raft != nil {
		_ = r.raft.Shutdown().Error()
	}
	if r.transport != nil {
		r.transport.Close()
	}
	if r.bolt != nil {
		r.bolt.Close()
	}
}

// snapshot implements raft.FSMSnapshot.
type snapshot []byte

func (s snapshot) Persist(sink raft.SnapshotSink) error {
	_, err := sink.Write(s)
	return err
}

func (snapshot) Release() {}
