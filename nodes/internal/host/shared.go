package host

import (
	"time"

	"interleave/internal/base/freelist"
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/nodes/causality"
	"interleave/nodes/internal/hardware"
	"interleave/nodes/internal/programs"
	"interleave/nodes/internal/shardlog"
	"interleave/nodes/runevent"
	"interleave/nodes/storage"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/commitwire"
	"interleave/txnproto/engine/wire"
)

// Config is the part of nodes.Config that hosts follow.
type Config struct {
	Seed      rng.Seed
	Shards    int
	Placement storage.Placement
	Protocol  *txnproto.Protocol
	Params    txnproto.Params
	Commit    *commit.Protocol
	Geography *commit.Geography // nil without full replication or a leaderless protocol

	Mode          Mode
	ExposesWrites bool // the controller is a txnproto.Exposer, and numbers the versions

	Oracle, ClockCommit          bool
	BufferedWrites, ServeGranted bool
	BackgroundChecks             bool // see interactive.continueLater
	// ChargeInstalls charges the CPU time of a service's writes when they are installed, where their class is
	// known. Otherwise the message that carries them is charged.
	ChargeInstalls bool
	PagesAtCommit  bool
	MayPause       bool // nodes can be paused

	NodeClock  func(txnproto.NodeID) commit.LocalClock // nil: nodes have no clocks
	RPCTimeout time.Duration
	GCInterval time.Duration

	CPUOp                     func(*txnproto.Info) *rng.Dist
	CPURow, CPUCheck, CPUStep time.Duration
	Latch                     time.Duration // see rowLatches
	StageTimes                map[txnproto.Stage]time.Duration
	RowBytes                  int

	Installs interface {
		Installed(shard txnproto.ShardID, index uint64, txn txnproto.TxnID, puts []txnproto.Put)
		TakenBack(shard txnproto.ShardID, txn txnproto.TxnID, puts []txnproto.Put)
	}
	Waits interface {
		Waited(shard txnproto.ShardID, txn txnproto.TxnID, key txnproto.Key, d time.Duration)
		WaitedForPlace(shard txnproto.ShardID, txn txnproto.TxnID, begin event.Time, d time.Duration)
		Conflicted(shard txnproto.ShardID, txn txnproto.TxnID, key txnproto.Key)
	}
	Blocks interface {
		Blocked(shard txnproto.ShardID, tx *txnproto.Info, key txnproto.Key, on []txnproto.TxnID, now event.Time)
	}
	Events *runevent.Recorder
}

// clients is the part of nodes.Clients that hosts use: the sources of timestamps, and the programs.
type clients interface {
	Run(tx *txnproto.Info, rows []txnproto.Row, refused bool) wire.Ran
	NewTS() txnproto.Timestamp
	NewestTS() txnproto.Timestamp
	OldestTS() txnproto.Timestamp
	OldestHeldTS() txnproto.Timestamp
	NodeStamp(n txnproto.NodeID, met txnproto.Timestamp) txnproto.Timestamp
	Behind(n txnproto.NodeID, ts txnproto.Timestamp) time.Duration
}

// Shared is what all hosts of a run have in common: settings, pools, statistics, and the few global
// numbers that docs/concepts/model.md lists as simplifications. It gives no access to another host.
type Shared struct {
	// Detecting is set when failure detection begins, and Keepalives if the clients take part in it.
	Detecting, Keepalives bool
	// OracleMayFail is set if a request for a timestamp can be lost.
	OracleMayFail bool
	// BatchesHadChecks is set when Config.BackgroundChecks makes a difference.
	BatchesHadChecks bool
	// SearchedUnlocked is set when a search for SKIP LOCKED runs without its usual locks.
	SearchedUnlocked bool
	// PausedUntil is the latest end of the think times of programs that the shards execute.
	PausedUntil event.Time
	Purges      storage.PurgeLog
	LostMethods []string            // of the controllers; see wrapping.Lost
	Latches     hardware.Latches    // unused without Config.Latch
	Programs    programs.Results    // empty unless the shards execute the programs
	Regions     *Regions            // nil without full replication
	Copies      *Copies             // nil unless the protocol is leaderless
	Recorder    *causality.Recorder // nil unless the run is explained
	// OldestSnapshot is a lower bound on the snapshots of follower reads. It is 0 without them.
	OldestSnapshot txnproto.Timestamp

	cfg     Config
	loop    *event.Loop
	pool    *wire.Pool
	entries []*shardlog.Entry // free
	clients clients
	commit  commitProtocol
	coarse  int // see txnproto.Protocol.Coarse

	executed []uint64                // by copy; see Executed
	control  []txnproto.ControlStats // by shard
	charged  []txnproto.Work         // by shard: the controller's work that the CPU has been given
	decided  uint64

	flushTimes flushTimes

	exposed       []txnproto.Version // by shard; see Host.NewVersion
	lost          []lostWrites
	takenBack     map[branchID]bool  // only with faults
	newestPrepare txnproto.Timestamp // from a node's clock; see hostClock.prepareTS
	oldest        txnproto.Timestamp // see oldestTS
	oldestAt      event.Time

	controlKey, controlSeq uint64 // seed the controllers' messages
}

// NewShared returns the state of a run. Call SetClients before the first host is created.
func NewShared(cfg Config, loop *event.Loop, pool *wire.Pool) *Shared {
	c := &Shared{
		cfg: cfg, loop: loop, pool: pool, controlKey: cfg.Seed.Key("control"),
		commit:  commitProtocol{Protocol: cfg.Commit, shards: cfg.Shards},
		control: make([]txnproto.ControlStats, cfg.Shards), charged: make([]txnproto.Work, cfg.Shards),
		exposed: make([]txnproto.Version, cfg.Shards), takenBack: map[branchID]bool{}, executed: make([]uint64, cfg.Shards),
	}
	c.commit.setting = commitwire.NewSetting(cfg.Protocol, cfg.ClockCommit || cfg.NodeClock != nil, cfg.Oracle)
	c.commit.setting.Params = cfg.Params
	if cfg.Mode == Leaderless {
		c.Copies, c.commit.setting.Geography = newCopies(c), *cfg.Geography
	} else if cfg.Geography != nil {
		c.Regions = newRegions(c, *cfg.Geography)
	}
	if cfg.Protocol.Coarse != nil {
		c.coarse = cfg.Protocol.Coarse(cfg.Params)
	}
	for s := range c.control {
		c.control[s].Extra = map[string]uint64{}
	}
	return c
}

// SetClients connects the clients.
func (c *Shared) SetClients(cl clients) { c.clients = cl }

// Setting returns what the commit protocol is told about the controller and the timestamps.
func (c *Shared) Setting() commit.Setting { return c.commit.setting }

// Control returns the sum of the shards' counters.
func (c *Shared) Control() txnproto.ControlStats {
	sum := txnproto.ControlStats{Extra: map[string]uint64{}}
	for i := range c.control {
		sum.Merge(&c.control[i])
		sum.Checks, sum.Steps = sum.Checks+c.control[i].Checks, sum.Steps+c.control[i].Steps
	}
	return sum
}

// Stats returns the counters of a shard.
func (c *Shared) Stats(s txnproto.ShardID) *txnproto.ControlStats { return &c.control[s] }

// Executed returns how many transactions a copy has finished, of those that all copies of its partition must.
func (c *Shared) Executed(s txnproto.ShardID) uint64 { return c.executed[s] }

// Decided returns the number of the controllers' final answers.
func (c *Shared) Decided() uint64 { return c.decided }

// ResetStats restarts the counters.
func (c *Shared) ResetStats() {
	for i := range c.control {
		c.control[i] = txnproto.ControlStats{Extra: c.control[i].Extra}
		clear(c.control[i].Extra)
		c.charged[i] = txnproto.Work{}
	}
	c.decided = 0
	clear(c.executed)
	c.Latches.ResetStats(c.loop.Now())
	if c.Regions != nil {
		c.Regions.resetStats()
	}
}

// CollectedGarbage reports whether any shard has asked for the oldest timestamp.
func (c *Shared) CollectedGarbage() bool { return c.oldestAt > 0 }

// oldestTS returns the watermark for garbage collection, which lags by up to Config.GCInterval.
func (c *Shared) oldestTS() txnproto.Timestamp {
	if now := c.loop.Now(); now >= c.oldestAt {
		c.oldest, c.oldestAt = c.clients.OldestTS(), now.Add(c.cfg.GCInterval)
	}
	return c.oldest
}

// newEntry returns an empty log entry.
func (c *Shared) newEntry(k shardlog.EntryKind) *shardlog.Entry {
	e := freelist.Record(&c.entries)
	shardlog.ResetEntry(e, k)
	return e
}

// Release takes back an entry that every replica has applied.
func (c *Shared) Release(e *shardlog.Entry) { c.entries = append(c.entries, e) }
