package replication

import (
	"fmt"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
)

// neverTimeout is the value of the library's timeouts, and is longer than any run. The library
// requires that twice this value is still a valid Duration.
const neverTimeout = 100 * 365 * 24 * time.Hour

// instance is a running hashicorp/raft node. A replica gets a new one when it restarts or steps down.
// The methods serve, respond and propose each give it one input and wait until it is quiescent; the
// caller must then call replica.processOutput.
type instance struct {
	name  string // of the replica
	cfg   *RaftConfig
	raft  *raft.Raft
	trans *transport
	fsm   *raftFSM

	gate      chan raft.RPCResponse // full between inputs; see propose
	responses chan raft.RPCResponse // see serve
}

// startInstance starts an instance on rep's stores, with a new state machine.
func startInstance(rep *replica, bootstrap bool) (*instance, error) {
	inst := &instance{name: rep.name, cfg: rep.cfg, gate: make(chan raft.RPCResponse, 1), responses: make(chan raft.RPCResponse, 1)}
	inst.gate <- raft.RPCResponse{}
	conf := inst.libraryConfig()
	inst.trans = newTransport(rep, inst, conf)
	inst.fsm = &raftFSM{rep: rep, machine: rep.cfg.Host.Machine(rep.shard.id, rep.node)}
	if bootstrap {
		var group raft.Configuration
		for _, p := range rep.shard.replicas {
			group.Servers = append(group.Servers, raft.Server{ID: raft.ServerID(p.name), Address: raft.ServerAddress(p.name)})
		}
		if err := raft.BootstrapCluster(conf, rep.store, rep.store, rep.snapshots, inst.trans, group); err != nil {
			return nil, err
		}
	}
	r, err := raft.NewRaft(conf, inst.fsm, rep.store, rep.store, rep.snapshots, inst.trans)
	inst.quiesce()
	if err != nil {
		return nil, err
	}
	inst.raft = r
	return inst, nil
}

func (inst *instance) libraryConfig() *raft.Config {
	c := raft.DefaultConfig()
	c.LocalID = raft.ServerID(inst.name)
	c.Logger = hclog.NewNullLogger()
	c.HeartbeatTimeout, c.ElectionTimeout, c.LeaderLeaseTimeout = neverTimeout, neverTimeout, neverTimeout
	c.CommitTimeout, c.SnapshotInterval = neverTimeout, neverTimeout
	// The library dequeues up to MaxAppendEntries+1 proposals at once. No more than that are ever queued, so
	// goroutine scheduling cannot split a batch.
	c.MaxAppendEntries = inst.cfg.maxBatch()
	c.BatchApplyCh = true
	c.TrailingLogs = inst.cfg.TrailingLogs
	c.NoLegacyTelemetry = true
	return c
}

// quiesce waits until all of the library's goroutines are blocked. For each kind of input, the
// result is independent of the order in which they run:
//
//   - A request. The main goroutine writes to the stores, responds, and passes committed entries or
//     a snapshot to the state machine's goroutine. A request never deposes a leader, because
//     leadership.stepDown replaces the instance first.
//   - Proposals. The main goroutine dequeues all of them at once (see propose), stores them, and
//     notifies each peer's goroutine. transport.drain sorts the requests that those make.
//   - A response to a leader. The peer's goroutine may send its next request before or after the
//     main goroutine advances the commit index. call.normalize sets the later value.
//   - The vote that elects a leader. The peers' goroutines start before the main goroutine has
//     stored the first entry of the term, so call.normalize adds it to their first requests. They may
//     be notified of that entry once more, in which case a pipeline sends nothing.
//   - The end of a pipeline or of an abandoned call. Each involves only one peer's goroutine.
//   - Startup and shutdown. No message is sent.
func (inst *instance) quiesce() { inst.cfg.Bubble.Settle() }

// header returns the header of a request that the replica makes to its own instance.
func (inst *instance) header() raft.RPCHeader {
	name := []byte(inst.name)
	return raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: name, Addr: name}
}

// serve gives the instance one request and returns its response.
func (inst *instance) serve(rpc raft.RPC) raft.RPCResponse {
	rpc.RespChan = inst.responses
	inst.trans.consumer <- rpc
	inst.quiesce()
	select {
	case a := <-inst.responses:
		if a.Error != nil {
			panic(fmt.Sprintf("nodes: at %v: %v failed a %T: %v", inst.cfg.Loop.Now(), inst.name, rpc.Command, a.Error))
		}
		return a
	default:
		panic(fmt.Sprintf("nodes: at %v: %v did not respond to a %T", inst.cfg.Loop.Now(), inst.name, rpc.Command))
	}
}

// respond ends c and gives its response to the instance.
func (inst *instance) respond(c *call, a raft.RPCResponse) {
	c.ended = true
	p := c.pipe
	if p == nil {
		c.done <- a
		inst.quiesce()
		return
	}
	// The library ignores a future's error, and closes the pipeline on any unsuccessful response.
	if a.Error == nil {
		c.resp = a.Response.(*raft.AppendEntriesResponse)
	}
	if c.resp.Success && len(c.Request().Entries) == 0 {
		return // it tells the library nothing
	}
	// An acknowledgement of committed entries only moves the index from which the library resumes
	// when the pipeline closes. It is therefore deferred until then, and the next one replaces it.
	if c.resp.Success && c.index <= inst.raft.CommitIndex() {
		p.deferred = c
		return
	}
	if !c.resp.Success && p.deferred != nil {
		p.out <- p.deferred
	}
	p.deferred = nil
	p.out <- c
	inst.quiesce()
}

// refusedRequest has an unsupported protocol version, so the library rejects it without side effects.
var refusedRequest raft.AppendEntriesRequest

// propose gives the instance a batch of commands, which it must write and send as a unit. If the
// event loop were preempted between two commands, the library could dequeue only part of the batch.
// Its main goroutine is therefore blocked meanwhile, by a request whose response channel is full.
func (inst *instance) propose(batch [][]byte) {
	block := len(batch) > 1
	if block {
		// The goroutine is waiting in its select, so the send commits it to this case.
		inst.trans.consumer <- raft.RPC{Command: &refusedRequest, RespChan: inst.gate}
	}
	for _, b := range batch {
		// The future is not needed, because raftFSM reports the applied entries.
		inst.raft.Apply(b, 0)
	}
	if block {
		<-inst.gate
	}
	inst.quiesce()
}
