package nodes

import (
	"fmt"
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/internal/kernel/station"
	"interleave/nodes/internal/hardware"
	"interleave/nodes/internal/host"
	"interleave/nodes/internal/shardlog"
	"interleave/nodes/servicenode"
	"interleave/nodes/storage"
	"interleave/txnproto"
	_ "interleave/txnproto/commit/calvin" // the default executor
	"interleave/txnproto/engine/commitwire"
	"interleave/txnproto/engine/wire"
)

// Cluster is the nodes of a run. It implements client.Cluster for the clients
// and ReplicationHost for the replication.
type Cluster struct {
	cfg     Config
	loop    *event.Loop
	pool    wire.Pool
	exec    execution
	routing routing
	costs   costModel
	net     transport
	events  handlers
	shared  *host.Shared

	nodes    []*Node
	cpuPools []*CPUPool
	oracle   *serviceEnv // the last of services that has an address, or nil
	services serviceSet
	clients  Clients

	followerReads *followerReads // nil unless ReadFollower

	repl     Replication
	replicas [][]txnproto.NodeID   // by shard
	machines [][]*shardlog.Machine // by shard, by node; nil: no replica there
	recorded []uint64              // by shard: the highest index whose installs are recorded
	serving  []*leadership         // by shard: the newest that serves, or nil; for observers, and for routing without failures
	led      []bool                // by shard: it has had a leader

	detectingClients detectingClients // nil: the clients cannot detect failures; see detection.go
}

var _ ReplicationHost = (*Cluster)(nil)

// NewCluster makes the nodes. Use SetReplication and SetClients before the loop runs.
func NewCluster(cfg Config) *Cluster {
	cfg.Protocol = cfg.Protocol.Under(cfg.Params)
	if cfg.CommitProtocol == nil {
		cfg.CommitProtocol = commitwire.DefaultProtocol(cfg.Protocol)
	}
	exec := cfg.execution()
	if exec.atEveryReplica {
		cfg.splitIntoCopies()
	}
	c := &Cluster{
		cfg: cfg, exec: exec, loop: cfg.Loop, replicas: make([][]txnproto.NodeID, cfg.Shards), machines: make([][]*shardlog.Machine, cfg.Shards),
		recorded: make([]uint64, cfg.Shards), serving: make([]*leadership, cfg.Shards), led: make([]bool, cfg.Shards),
	}
	c.costs = costModel{
		cfg: &c.cfg, valueBytes: cfg.Workload.ValueBytes(), classCPUOp: cfg.cpuOpByClass(), serviceKey: cfg.Seed.Key("service"),
		storeOf: c.storeOf, workOf: func(n txnproto.NodeID) *Work { return &c.nodes[n].hw.Work },
	}
	c.costs.classesDiffer = slices.ContainsFunc(c.costs.classCPUOp, func(d rng.Dist) bool { return !d.Equal(cfg.CPUOp) })
	c.net = transport{
		loop: c.loop, net: cfg.Net, faults: cfg.Faults, pool: &c.pool, costs: &c.costs, nodes: cfg.Machines,
		services: &c.services, onUnanswered: c.onUnanswered, servers: make([]*hardware.Server, len(cfg.Net.Config().Sites)),
	}
	if cfg.Events.Detailed() {
		c.net.tracer = &tracer{c: c, events: cfg.Events}
	}
	c.shared = host.NewShared(cfg.forHosts(c.exec, &c.costs), c.loop, &c.pool)
	c.registerHandlers()
	var poolOf []*CPUPool
	c.cpuPools, poolOf = newCPUPools(c)
	for id := range txnproto.NodeID(cfg.Machines) {
		c.nodes = append(c.nodes, newNode(c, id, poolOf[id]))
		c.net.servers[id] = &c.nodes[id].hw
	}
	cfg.Faults.OnKill(func(n int) { c.nodes[n].resetConnections() })
	if cfg.Oracle != nil {
		c.StartServices([]servicenode.Config{cfg.Oracle.service(c)})
		c.oracle, c.shared.OracleMayFail = &c.services[0].env, cfg.Oracle.MayFail
	}
	for s := range c.machines {
		c.machines[s] = make([]*shardlog.Machine, cfg.Machines)
		for j := range cfg.Replicas {
			c.replicas[s] = append(c.replicas[s], cfg.ReplicaNode(s, j))
		}
	}
	c.routing = exec.newRouting(c)
	return c
}

// storeOf returns the rows of a shard at its leader, or nil.
func (c *Cluster) storeOf(s txnproto.ShardID) *storage.Store {
	if l := c.serving[s]; l != nil {
		return l.machine.Store
	}
	return nil
}

// onUnanswered tells clients that do not detect failures to time out.
func (c *Cluster) onUnanswered(m *wire.Message) {
	if !c.shared.Keepalives {
		c.clients.Unanswered(m)
	}
}

// SetReplication gives the cluster the logs of its shards.
func (c *Cluster) SetReplication(r Replication) { c.repl = r }

// SetClients gives the cluster its clients.
func (c *Cluster) SetClients(cl Clients) {
	c.clients = cl
	c.shared.SetClients(c.clients)
	if c.cfg.ReadPath == ReadFollower {
		c.followerReads, c.shared.OldestSnapshot = &followerReads{c: c, clients: cl.(snapshotClients)}, 1
	}
	c.detectingClients, _ = cl.(detectingClients)
	c.net.clients = newClientSites(&c.cfg, cl.Len())
	if first := c.cpuPools[0]; first.Clients {
		first.hostClients()
	}
}

// Config is what the cluster was made of. It is not to be changed.
func (c *Cluster) Config() *Config { return &c.cfg }

// Disk is a node's log disk.
func (c *Cluster) Disk(n txnproto.NodeID) *station.Disk { return c.nodes[n].hw.Disk }

// Control sums the controllers' counters over the shards.
func (c *Cluster) Control() txnproto.ControlStats {
	sum := c.shared.Control()
	for _, s := range c.services {
		sum.Merge(&s.env.stats)
		sum.Checks, sum.Steps = sum.Checks+s.env.stats.Checks, sum.Steps+s.env.stats.Steps
	}
	if c.cfg.Protocol.Versioning.KeepsOld() {
		c.countOldVersions(&sum)
	}
	return sum
}

// countOldVersions adds what old versions the leaders' stores keep, now and at most
// since their start. The latter is the sum of the shards' maxima, which need not fall
// on one moment.
func (c *Cluster) countOldVersions(sum *txnproto.ControlStats) {
	for _, h := range c.serving {
		if h != nil {
			now, peak := storage.OldVersions(h.machine.Store)
			oldVersions.Add(sum, uint64(now))
			oldVersionsMax.Add(sum, uint64(peak))
		}
	}
}

// ResetStats starts the counters of stations, logs and controllers anew.
func (c *Cluster) ResetStats() {
	for _, n := range c.nodes {
		n.hw.ResetStats()
		n.pendingFrom = n.pendingCPU()
	}
	for _, p := range c.cpuPools {
		p.resetStats()
	}
	for _, s := range c.services {
		s.env.hw.ResetStats()
		s.env.stats = txnproto.ControlStats{}
	}
	if c.followerReads != nil {
		c.followerReads.stats = followerReadStats{}
	}
	c.shared.ResetStats()
	c.repl.ResetStats()
}

// Decided returns how many answers controllers gave since the last ResetStats: on
// operations, each once per shard, and on prepares that waited. Those that waited
// count when the wait ends.
func (c *Cluster) Decided() uint64 { return c.shared.Decided() }

// Waiting is how many branches wait because their controller lets them, or for their
// machine's clock.
func (c *Cluster) Waiting() int {
	n := 0
	for _, b := range c.branches {
		if b.Blocked || b.ClockAt > c.loop.Now() {
			n++
		}
	}
	return n
}

// Delayed reports whether a wait that is certain to end will last at least d longer. Such waits are for a link, a
// retransmission, a latch, a CPU, a disk or a clock, or they are the think time of a program that a shard executes.
func (c *Cluster) Delayed(d time.Duration) bool {
	now := c.loop.Now()
	if c.cfg.Net.Backlog() >= d || c.shared.Latches.Backlog(now) >= d || c.shared.PausedUntil.Sub(now) >= d {
		return true
	}
	for _, n := range c.nodes {
		if !n.hw.Down && n.hw.Backlog() >= d {
			return true
		}
	}
	if slices.ContainsFunc(c.cpuPools, func(p *CPUPool) bool { return p.Clients && p.CPU.Backlog() >= d }) {
		return true
	}
	if slices.ContainsFunc(c.services, func(s *serviceMachine) bool { return s.env.hw.Backlog() >= d }) {
		return true
	}
	for _, b := range c.branches {
		if b.ClockAt >= now.Add(d) {
			return true
		}
	}
	return false
}

// DataDisks are a node's, none where all rows are in memory.
func (c *Cluster) DataDisks(n txnproto.NodeID) []*station.CPU { return c.nodes[n].hw.Data }

// CPU is a node's processors, which it may share; see Config.SharedCPUs.
func (c *Cluster) CPU(n txnproto.NodeID) *station.CPU { return c.nodes[n].hw.CPU }

// ShardOf implements client.Cluster.
func (c *Cluster) ShardOf(k txnproto.Key) txnproto.ShardID { return c.cfg.Placement.ShardOf(k) }

// Shards implements client.Cluster.
func (c *Cluster) Shards() int { return len(c.routing.groups()) }

// Covers implements client.Cluster.
func (c *Cluster) Covers(s txnproto.ShardID, lo, hi txnproto.Key) bool {
	return c.cfg.Placement.Covers(s, lo, hi)
}

// Leader returns the newest leader of s that serves. Under failure detection this is global
// knowledge, for metrics and fault injection only.
func (c *Cluster) Leader(s txnproto.ShardID) (txnproto.NodeID, bool) {
	if h := c.serving[s]; h != nil {
		return h.node.hw.ID, true
	}
	return 0, false
}

// Pool implements client.Cluster.
func (c *Cluster) Pool() *wire.Pool { return &c.pool }

// Release takes back an entry that every replica has applied.
func (c *Cluster) Release(e *shardlog.Entry) { c.shared.Release(e) }

// Machine implements ReplicationHost.
func (c *Cluster) Machine(s txnproto.ShardID, n txnproto.NodeID) StateMachine {
	m := shardlog.NewMachine(storage.NewStore(c.cfg.firstCopy(s), c.cfg.Placement, c.cfg.Workload, c.cfg.Protocol.Versioning))
	c.machines[s][n] = m
	return m
}

// Applied implements ReplicationHost.
func (c *Cluster) Applied(a Applied) {
	if a.Index > c.recorded[a.Shard] {
		c.recorded[a.Shard] = a.Index
		e := a.Entry
		installs := false
		switch e.Kind {
		case shardlog.EntryCommit, shardlog.EntryCommitAll, shardlog.EntryInstall, shardlog.EntryRan:
			installs = true
		case shardlog.EntryFinish:
			installs = e.Outcome == txnproto.Committed
		case shardlog.EntryNoop, shardlog.EntryBatch, shardlog.EntryPrepare, shardlog.EntryKeep, shardlog.EntryClose:
		default:
			panic("nodes: unknown entry kind")
		}
		if installs && len(e.Puts) > 0 && c.cfg.Installs != nil {
			c.cfg.Installs.Installed(a.Shard, a.Index, e.Txn, e.Puts)
		}
		if installs && c.shared.Detecting && c.exec.exposesWrites {
			c.keepExposedWrites(a.Shard, e.Txn)
		}
	}
	if h := c.nodes[a.Node].hostOf(a.Shard); a.Leader && h != nil {
		h.OnApplied(&a)
	}
}

// keepExposedWrites records that the exposed writes of txn are committed, so that no leader change retracts them.
func (c *Cluster) keepExposedWrites(s txnproto.ShardID, txn txnproto.TxnID) {
	c.shared.ForgetLost(s, txn)
	for _, n := range c.nodes { // a paused leader may still have the branch
		if h := n.hostOf(s); h != nil {
			h.OnInstalled(txn)
		}
	}
}

// Crash stops a node. What it served is lost; its shards get other leaders
// when the replication has elected them.
func (c *Cluster) Crash(n txnproto.NodeID) {
	node := c.nodes[n]
	if node.hw.Down {
		return
	}
	c.DetectFailures()
	node.crash()
	c.repl.Crash(n)
	c.clients.NodeDown(n)
}

// Restart brings a crashed node back from its stores.
func (c *Cluster) Restart(n txnproto.NodeID) error {
	if !c.nodes[n].hw.Down {
		return nil
	}
	c.nodes[n].hw.Down = false
	return c.repl.Restart(n)
}

// Led reports whether every shard has a leader.
func (c *Cluster) Led() bool {
	for s := range c.serving {
		if c.routing.awaitsLeader(txnproto.ShardID(s)) {
			return false
		}
	}
	return true
}

// Quiet reports whether nothing is under way at any shard, and no service holds writes for one.
func (c *Cluster) Quiet() bool {
	for s, h := range c.serving {
		if c.routing.awaitsLeader(txnproto.ShardID(s)) || h != nil && !h.host.Idle() {
			return false
		}
	}
	return c.net.connections.idle() && c.services.undrained() == nil && (c.shared.Regions == nil || c.shared.Regions.Unfinished() == 0)
}

// CompareReplicas says which replicas of a shard differ, and where, or nil.
// REQUIRES: the replication has settled.
func (c *Cluster) CompareReplicas() error {
	if c.cfg.Geography != nil {
		return c.compareCopies()
	}
	for s, ms := range c.machines {
		var first *shardlog.Machine
		var firstNode txnproto.NodeID
		for n, m := range ms {
			if m == nil || c.nodes[n].hw.Down {
				continue
			}
			if first == nil {
				first, firstNode = m, txnproto.NodeID(n)
				continue
			}
			if d := first.Differs(m); d != "" {
				return fmt.Errorf("replicas of %v on %v and %v differ: %s",
					txnproto.ShardID(s), firstNode, txnproto.NodeID(n), d)
			}
		}
	}
	return nil
}

// TakeBackLost tells the history of the writes that others had seen and that were lost
// with leaders. REQUIRES: the cluster is quiet and the replication has settled.
func (c *Cluster) TakeBackLost() { c.shared.TakeBackLost() }

// Forget lets go of all state, to make room for the checker. The cluster can
// only be dropped afterwards.
func (c *Cluster) Forget() {
	for _, l := range c.serving {
		if l != nil { // the loop's handlers still refer to these
			*l.host, *l.machine = host.Leader{}, shardlog.Machine{}
		}
	}
	c.machines, c.serving, c.repl, c.pool = nil, nil, nil, wire.Pool{}
}
