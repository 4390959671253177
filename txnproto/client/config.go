package client

import (
	"time"

	"interleave/internal/engine/clienthook"
	"interleave/sim/event"
	"interleave/sim/rng"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/wire"
)

// Cluster is what the clients need of the nodes.
type Cluster interface {
	// ShardOf is the shard that holds k; Shards how many there are.
	ShardOf(k txnproto.Key) txnproto.ShardID
	Shards() int
	// Covers reports whether shard may hold keys of [lo, hi).
	Covers(shard txnproto.ShardID, lo, hi txnproto.Key) bool
	// Leader is the node that leads shard. It is not called after Clients.DetectFailures.
	Leader(shard txnproto.ShardID) (txnproto.NodeID, bool)
	// Pool is where messages come from.
	Pool() *wire.Pool
	// FromClient sends m to m.Node and returns when it arrives. When the node is
	// down or goes down before it answers, Clients.NodeDown tells.
	FromClient(c txnproto.ClientID, m *wire.Message) event.Time
	// HostOf is the node that runs a client's transactions under Config.AtNodes, false
	// where none is up. Place says that the client's messages leave from a node from now on, and
	// come there; or, for a node below 0, that they are the client's own again, as after ToClient,
	// which takes m from the node to the client.
	HostOf(c txnproto.ClientID) (txnproto.NodeID, bool)
	Place(c txnproto.ClientID, n txnproto.NodeID)
	ToClient(c txnproto.ClientID, m *wire.Message)
	// AskOracle sends m to the timestamp oracle, which answers with Tx.TS set. An oracle with several
	// machines finds in m.Node that of its latest answer, or a negative value if that is overdue.
	AskOracle(c txnproto.ClientID, m *wire.Message)
}

// Config is how the clients behave.
type Config struct {
	Clients    int      // closed loop: how many clients; open loop: how many requests at once
	Think      rng.Dist // closed loop: between a client's requests
	Rate       float64  // open loop: arrivals per second; 0: closed loop
	MaxOpen    int      // open loop: requests open or queued beyond which arrivals are turned away; 0: no limit
	MPL        int      // requests that may be executing at once; 0: no limit
	KeepPlace  bool     // a request that waits for its next attempt counts as executing
	Retry      Retry
	RPCTimeout time.Duration // how long a client waits for a silent node
	PerClient  int           // closed loop: requests after which a client stops; 0: none
	AtOnce     bool          // closed loop: all clients begin at the same moment, without thinking first
	Total      int           // closed loop: requests of all clients together after which none begins; 0: no limit
	OneByOne   bool          // every operation of a program goes to its shard when it comes, also where its row is known; for who shows each
	AtNodes    bool          // transactions run at the nodes; see remote.go
	Regions    int           // under full replication, the number of regions; otherwise 0
	Pipeline   bool          // operations that do not need each other's results go to all their shards at once
	Protocol   *txnproto.Protocol
	Stamping   Stamping
	Observer   Observer
	Recorder   Recorder                   // nil: none
	Watcher    Watcher                    // nil: none
	Programs   clienthook.ProgramObserver // nil: none
	Priorities txnproto.Prioritized       // nil: all are 0
	Stamper    clienthook.Stamper         // nil: none

	// ArrivalRegions, if set, gives each region of an open loop its own arrivals, which only its sessions serve.
	ArrivalRegions interface{ OfClient(client int) int }
	Arrivals       clienthook.Arrivals

	// BufferWrites sends an attempt's writes with its commit request. The nodes need the same setting,
	// and Protocol must allow it; see txnproto.WriteRule.
	BufferWrites bool
	// Staleness, if positive, makes declared read-only transactions follower reads with that bound.
	// The nodes need nodes.ReadFollower. Under clocks it must exceed twice their skew.
	Staleness time.Duration
	// Commit is the nodes' commit protocol. It may be nil unless that has a Driver.
	Commit *commit.Protocol
	// Setting is what its Driver is told. It may be nil without a Driver.
	Setting *commit.Setting
}

// hasDriver reports whether the clients coordinate their own commits.
func (cfg *Config) hasDriver() bool { return cfg.Commit != nil && cfg.Commit.NewDriver != nil }
