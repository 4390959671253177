package client

import (
	"cmp"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/clienthook"
	"interleave/txnproto/engine/policies"
	"interleave/txnproto/engine/topology"
	"interleave/txnproto/engine/wire"
)

// Cluster is the interface through which the clients reach the nodes.
type Cluster interface {
	// ShardOf returns the shard that holds k.
	ShardOf(k txnproto.Key) txnproto.ShardID
	// Shards returns the number of shards.
	Shards() int
	// Covers reports whether shard may hold keys of [lo, hi).
	Covers(shard txnproto.ShardID, lo, hi txnproto.Key) bool
	// Leader returns the node that leads shard, or false if there is none. It is not called after
	// Clients.DetectFailures.
	Leader(shard txnproto.ShardID) (txnproto.NodeID, bool)
	// Pool returns the pool from which all messages are allocated.
	Pool() *wire.Pool
	// FromClient sends m to m.Node and returns its arrival time, which a retransmission can postpone. If the
	// node is down, or crashes before it replies, the cluster calls Clients.NodeDown.
	FromClient(c txnproto.ClientID, m *wire.Message) event.Time
	// HostOf returns the node that is to execute a request of client c under Config.AtNodes. If the request is homed,
	// leaders has the leader of each of its clienthook.Homed rows, and otherwise that of each shard. The result is none
	// of the nodes to avoid, which must not be all.
	HostOf(c txnproto.ClientID, leaders []txnproto.NodeID, homed bool, avoid []txnproto.NodeID) txnproto.NodeID
	// Nearest returns the candidates whose zones are nearest to where the request of client c executes, in their order.
	// The result overwrites candidates.
	Nearest(c txnproto.ClientID, candidates []txnproto.NodeID) []txnproto.NodeID
	// Place makes node n send and receive the messages of client c, while n executes the client's request. If n is
	// negative, the client sends and receives its own messages again.
	Place(c txnproto.ClientID, n txnproto.NodeID)
	// ToClient sends m to client c from the node that executes its request. The client then sends and receives its
	// own messages again; see Place.
	ToClient(c txnproto.ClientID, m *wire.Message)
	// AskOracle sends m to the timestamp oracle, which replies with Tx.TS set. If the oracle has several machines,
	// m.Node is the machine that replied last, or is negative if a reply is overdue.
	AskOracle(c txnproto.ClientID, m *wire.Message)
}

// Config describes the clients of a run.
type Config struct {
	Clients    int      // the number of clients; in an open loop, the limit on concurrent requests
	Think      rng.Dist // closed loop: the think time between a client's requests
	Rate       float64  // the arrivals per second of an open loop; 0 selects a closed loop
	MaxOpen    int      // open loop: arrivals are rejected once this many requests are open or queued; 0 is unlimited
	MPL        int      // the multiprogramming limit: how many requests may execute at once; 0 is unlimited
	KeepPlace  bool     // a request keeps its slot under the MPL limit while it backs off
	Retry      Retry
	RPCTimeout time.Duration // how long a client waits for a node that does not reply
	PerClient  int           // closed loop: each client stops after this many requests; 0 is unlimited
	AtOnce     bool          // closed loop: all clients start at the same time, without an initial think time
	// Reconnect is the interval at which a client tries again after a node has refused a connection. It is at most the
	// interval between keepalives, for which 0 stands.
	Reconnect time.Duration
	// StartSpread is the interval within which the clients of a closed loop start, unless AtOnce is set; 0 means 1 ms.
	StartSpread time.Duration
	Total       int // closed loop: the clients stop after this many requests in total; 0 is unlimited
	// OneByOne sends each operation in a separate message, even if the operation's row is cached. Every operation
	// then appears in the recorded schedule.
	OneByOne   bool
	AtNodes    bool // requests execute at the nodes, as stored procedures
	Regions    int  // under full replication, the number of regions; otherwise 0
	Pipeline   bool // independent operations are sent to their shards in parallel
	Protocol   *txnproto.Protocol
	Stamping   Stamping
	Observer   Observer
	Recorder   Recorder                   // optional; records the history for the isolation checker
	Watcher    Watcher                    // optional; observes each call to a shard and its reply
	Programs   clienthook.ProgramObserver // optional; observes the steps and results of each program
	Priorities txnproto.Prioritized       // if nil, all priorities are 0
	Stamper    clienthook.Stamper         // optional; overrides the timestamps that attempts draw

	// ArrivalRegions, if set, maps the clients of an open loop to regions. Each region then has its own arrivals,
	// which only the sessions of that region serve.
	ArrivalRegions interface{ OfClient(client int) int }
	Arrivals       clienthook.Arrivals
	Overload       *clienthook.Overload // optional; a pointer, so that Config stays comparable
	Changes        *clienthook.Changes  // optional
	// Policies, if set, decide on backoffs and admissions. Otherwise Retry does, and requests are admitted in order.
	Policies *policies.Set

	// RetryBuffer, if above 1, is how many of a client's requests may await their retries while it runs others. It
	// needs a closed loop without faults, KeepPlace or AtNodes.
	RetryBuffer int
	// BufferWrites sends an attempt's writes with its commit request. The nodes need the same setting,
	// and Protocol must allow it; see txnproto.WriteRule.
	BufferWrites bool
	// Staleness, if positive, runs declared read-only transactions as follower reads, whose snapshots are at most
	// this old. The nodes must be configured with nodes.ReadFollower. If timestamps come from clocks, Staleness must
	// exceed twice the clock skew.
	Staleness time.Duration
	// Commit is the nodes' commit protocol. It may be nil if that protocol has no commit.Driver.
	Commit *commit.Protocol
	// Setting describes the run to the commit.Driver. It may be nil if there is no driver.
	Setting *commit.Setting
}

// hasDriver reports whether the clients coordinate their own commits.
func (cfg *Config) hasDriver() bool { return cfg.Commit != nil && cfg.Commit.NewDriver != nil }

// reconnectInterval returns the value of Reconnect that is in effect.
func (cfg *Config) reconnectInterval() time.Duration {
	tick := topology.Tick(cfg.RPCTimeout)
	return min(tick, cmp.Or(cfg.Reconnect, tick))
}

// pollInterval returns how often a client that waits for a leader consults its cache, which takes no message. It is also
// the first delay between queries for the outcome of a commit.
func (cfg *Config) pollInterval() time.Duration { return cfg.reconnectInterval() / 10 }
