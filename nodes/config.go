package nodes

import (
	"cmp"
	"time"

	"interleave/internal/base/cpushare"
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/fault"
	"interleave/internal/kernel/netsim"
	"interleave/internal/kernel/rng"
	"interleave/internal/kernel/station"
	"interleave/nodes/internal/hardware"
	"interleave/nodes/internal/host"
	"interleave/nodes/runevent"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// Clients are the other end of the messages between clients and nodes.
type Clients interface {
	// Len is how many clients there are.
	Len() int
	// Deliver takes a message that has reached its client, and frees it.
	Deliver(m *wire.Message)
	// NodeDown says that node has crashed, and with it the requests that it was executing.
	NodeDown(node txnproto.NodeID)
	// Unanswered says that m, a client's question or the answer to it, does not arrive.
	Unanswered(m *wire.Message)
	// Run executes an attempt's program on the rows that its shards have read, given in key order.
	// refused says that the attempt's predeclared read/write set has proved wrong.
	Run(tx *txnproto.Info, rows []txnproto.Row, refused bool) wire.Ran
	// NewTS draws a timestamp, NewestTS is the newest that has been drawn, and OldestTS is
	// that of the oldest attempt that is running.
	NewTS() txnproto.Timestamp
	NewestTS() txnproto.Timestamp
	OldestTS() txnproto.Timestamp
	// OldestHeldTS is OldestTS without the attempts that hold no snapshot.
	OldestHeldTS() txnproto.Timestamp
	// NodeStamp draws a timestamp greater than met from a node's clock. Behind returns the time until
	// that clock reaches ts.
	NodeStamp(n txnproto.NodeID, met txnproto.Timestamp) txnproto.Timestamp
	Behind(n txnproto.NodeID, ts txnproto.Timestamp) time.Duration
}

// Config is what a cluster is made of.
type Config struct {
	Loop      *event.Loop
	Net       *netsim.Net
	Seed      rng.Seed
	Workload  txnproto.Workload
	Placement Placement
	Shards    int
	Replicas  int
	Machines  int
	// ParallelLeaderSync says that a leader replicates an entry while it writes it to its own log. As in etcd, the
	// commit and the next batch still wait for the leader's own sync.
	ParallelLeaderSync bool
	// BlockingLogWrites says that a replica does nothing else for its log while it syncs, as in hashicorp/raft.
	BlockingLogWrites bool
	// MaxRPCsInFlight limits the unacknowledged AppendEntries requests to each follower; 0 means unlimited.
	MaxRPCsInFlight int
	// ReplicaNodes has, by shard, the nodes of its replicas, the first leader first; nil: see ReplicaNode.
	ReplicaNodes [][]txnproto.NodeID
	// Geography, if set, gives every region a copy of all rows; see commit.Replica. It needs InOrder, and a Placement
	// from PlaceCopies. A shard's other replicas then keep only its log, and never lead. For a leaderless protocol,
	// NewCluster sets it, and changes Shards, Replicas and ReplicaNodes to match; see leaderless.go.
	Geography *commit.Geography

	Protocol *txnproto.Protocol
	Params   txnproto.Params
	// CommitProtocol is the atomic commit protocol. If it is nil, commitwire.DefaultProtocol selects one.
	CommitProtocol *commit.Protocol
	ReadPath       ReadPath
	// Staleness is the bound of ReadFollower. The clients need the same; see client.Config.
	Staleness time.Duration

	CPUs      int           // processors of a node
	CPUOp     rng.Dist      // service time of an operation, unless its class has one
	CPURow    time.Duration // of each row that a scan covers
	CPUCommit rng.Dist      // of a commit, a prepare and a decision; its mean also that of a message between controllers
	CPUCheck  time.Duration // of a row that a controller checks; see txnproto.Work
	CPUStep   time.Duration // of an entry that it passes
	// CPUMessage is what a machine spends to send or to receive a message; see CostsCPU. CPUApply is what a follower
	// spends on each row of a log entry.
	CPUMessage, CPUApply time.Duration
	CPUWakeup            time.Duration // see hardware.MessageCosts
	// SharedCPUs says which nodes share their CPUs, and whether the clients use any. Only the simulator can set it.
	SharedCPUs cpushare.Sharing
	// StageTimes has the CPU time per transaction of each of Protocol.Stages.
	StageTimes map[txnproto.Stage]time.Duration
	// Latch is how long concurrency control holds the latch of a row; 0: rows have none. It must be 0 under InOrder,
	// and if CommitProtocol has services.
	Latch time.Duration
	// RetryDiscount is the fraction of CPUOp that an operation saves if its message is Repeated.
	RetryDiscount float64
	Disk          station.DiskConfig
	Pages         PageConfig
	// LogBatch is the maximum number of a shard's log entries in one sync or message; 0 means 64.
	LogBatch int
	// GCInterval is how often the shards learn Clients.OldestTS; 0 means 1 ms.
	GCInterval time.Duration
	// ServeGranted says that an operation is served when it is granted, and not when it arrives.
	ServeGranted bool
	// BackgroundChecks says that the operations of one message do not wait for the CPU time of their checks.
	BackgroundChecks bool
	// AdmitWhenIdle says that a node starts a new stored procedure only on an idle CPU.
	AdmitWhenIdle bool
	// BufferedWrites says that commit requests carry writes; see client.Config.BufferWrites.
	BufferedWrites bool

	// ClientSite is where a client stands in the network.
	ClientSite func(txnproto.ClientID) netsim.Site
	RPCTimeout time.Duration
	// Faults are the faults in effect; nil: none but crashes.
	Faults *fault.Conditions
	// Events receives the events of the cluster and its replication; nil: none. Only the simulator can set it.
	Events *runevent.Recorder

	Installs    InstallRecorder // nil: none
	Waits       WaitObserver    // nil: none
	Blocks      BlockObserver   // nil: none
	Oracle      *OracleConfig   // nil: timestamps are had for nothing
	ClockCommit bool            // see txnproto.Protocol.ClockCommit: timestamps are from clocks
	InOrder     bool            // transactions run where their rows are; see commit.Executor
	// NodeClock returns a node's clock for the commit protocol; nil: nodes have no clocks.
	NodeClock func(txnproto.NodeID) commit.LocalClock
}

const defaultGCInterval = time.Millisecond

func (cfg *Config) messageCosts() hardware.MessageCosts {
	return hardware.MessageCosts{Message: cfg.CPUMessage, Wakeup: cfg.CPUWakeup, Apply: cfg.CPUApply}
}

// ReplicaNode returns the node of a shard's j-th replica.
func (cfg *Config) ReplicaNode(shard, j int) txnproto.NodeID {
	if cfg.ReplicaNodes != nil {
		return cfg.ReplicaNodes[shard][j]
	}
	return ReplicaNode(shard, j, cfg.Shards, cfg.Machines)
}

// forHosts returns the settings that the shards' leaders follow.
func (cfg *Config) forHosts(e execution, costs *costModel) host.Config {
	return host.Config{
		Seed: cfg.Seed, Shards: cfg.Shards, Placement: cfg.Placement, Protocol: cfg.Protocol, Params: cfg.Params, Geography: cfg.Geography,
		Mode: e.mode, ExposesWrites: e.exposesWrites, Commit: e.commit,
		Oracle: cfg.Oracle != nil, ClockCommit: cfg.ClockCommit, BufferedWrites: cfg.BufferedWrites,
		ServeGranted: cfg.ServeGranted, NodeClock: cfg.NodeClock, RPCTimeout: cfg.RPCTimeout, PagesAtCommit: cfg.Pages.AtCommit, MayPause: cfg.Faults != nil,
		CPUOp: costs.cpuOp, CPURow: cfg.CPURow, CPUCheck: cfg.CPUCheck, CPUStep: cfg.CPUStep, Latch: cfg.Latch, RowBytes: costs.rowBytes(),
		BackgroundChecks: cfg.BackgroundChecks, ChargeInstalls: e.atEveryReplica || costs.classesDiffer && cfg.CommitProtocol.Services != nil,
		GCInterval: cmp.Or(cfg.GCInterval, defaultGCInterval),
		StageTimes: cfg.StageTimes, Installs: cfg.Installs, Waits: cfg.Waits, Blocks: cfg.Blocks, Events: cfg.Events,
	}
}
