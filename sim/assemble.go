package sim

import (
	"bufio"
	"context"
	"time"

	"interleave/internal/base/cpushare"
	"interleave/internal/base/message"
	"interleave/internal/base/zones"
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/netsim"
	"interleave/internal/kernel/station"
	"interleave/internal/kernel/vtime"
	"interleave/nodes"
	"interleave/nodes/replication"
	"interleave/nodes/runevent"
	"interleave/nodes/storage"
	"interleave/reports/analysis/collect"
	"interleave/reports/result"
	"interleave/sim/internal/dedicated"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/audit"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/clienthook"
	"interleave/txnproto/engine/commitpath"
	"interleave/txnproto/engine/commitwire"
	"interleave/txnproto/engine/execmode"
	"interleave/txnproto/engine/policies"
	"interleave/txnproto/engine/recording"
	"interleave/workloads"
	"interleave/workloads/phases"
	"interleave/workloads/sql"
)

// run holds the simulated system and the components that control the simulation. The package comment describes the
// phases of a run.
type run struct {
	ctx     context.Context
	spec    spec.Run
	opt     Options
	library bool               // whether the logs are replicated by the hashicorp/raft library
	bubble  *vtime.Bubble      // the testing/synctest bubble that the run executes in; nil unless library is set
	trace   *bufio.Writer      // nil unless Options.Trace is set
	events  *runevent.Recorder // nil unless the caller's context has one; see runevent.NewContext

	asked         *spec.Run // the spec with the number of clients that the caller gave; nil in a pilot run or a replay
	mayAddClients bool      // the run may end with errFewClients

	loop      *event.Loop
	net       *netsim.Net
	zones     *zones.Layout
	primary   int // the zone of the services
	timetable timetable
	workloads *phases.Set
	workload  txnproto.Workload // the main one of workloads
	// indexed is the run's workload if the workload maintains an index of the committed rows. Otherwise it is nil.
	indexed    indexedWorkload
	priorities txnproto.Prioritized // nil if every transaction has priority 0
	deadlines  []time.Duration      // by class; nil if no class has one
	protocol   *txnproto.Protocol
	params     txnproto.Params
	policies   *policies.Set
	guarantee  string // the isolation level that the run is checked against
	placement  nodes.Placement
	homes      homes
	cluster    *nodes.Cluster
	repl       nodes.Replication
	clients    *client.Clients
	collector  *collect.Collector
	values     *valueDigest
	stamping   client.Stamping
	recorder   *recording.Recorder // nil if the history is neither checked nor written
	// retain is the number of transactions that the online isolation check retains in a replay. It is 0 unless this
	// run is a replay (see checkHistory).
	retain int

	createdFiles bool // this run has created the files in the data directory

	// ledger records the programs' reads and writes for the data checks. It is nil in a pilot run or a replay.
	ledger *audit.Ledger

	pilot              *pilot          // nil unless this is a pilot run (see measureUncontended)
	uncontended        []time.Duration // mean latency with a single client, indexed by class
	slowestUncontended time.Duration
	thresholds         []result.Threshold // of starvation, indexed by class

	// The remaining fields are the components that control and observe the run. The method connect initializes them.
	reporter
	driver   driver
	window   window
	stats    requestStats
	length   runLength
	progress progressMonitor
	faults   faults
	liveness liveness
	checks   finalChecks
}

// sqlWorkload is a workload of SQL statements, which can read the clock, set protocol parameters and
// choose isolation levels.
type sqlWorkload interface {
	SetProtocol(*txnproto.Protocol, txnproto.Params)
	AccessPaths() []sql.AccessPath
	Params(*txnproto.Protocol, txnproto.Params) txnproto.Params
	SetClock(p *txnproto.Protocol, elapsed func() time.Duration)
	Levels() []txnproto.Level
	Server() message.Message
}

// indexedWorkload is a workload that maintains an index of the committed rows.
type indexedWorkload interface{ Committed(puts []txnproto.Put) }

// assemble builds the event loop, the workload, the network, the cluster and the clients.
func (r *run) assemble() error {
	s := &r.spec
	info, err := workloads.Find(s.Workload)
	if err != nil {
		return err
	}
	if r.workloads, err = r.newWorkloads(); err != nil {
		return err
	}
	r.workload = r.workloads.Main()
	if r.priorities, err = s.Traffic().Priorities(r.workload); err != nil {
		return err
	}
	if r.deadlines, err = s.Traffic().Deadlines(r.workload); err != nil {
		return err
	}
	r.policies = policies.New(s.Policies(), s.Seed, r.workload.Classes())
	r.indexed, _ = r.workload.(indexedWorkload)
	for _, w := range r.workloads.Instances {
		configureWorkload(w, s)
	}
	protocol, params, err := protocolOf(s, r.pilot != nil && !r.pilot.ownDesign)
	if err != nil {
		return err
	}
	if protocol = protocol.Under(params); s.Design().BuffersWrites() {
		protocol = commitpath.Buffered(protocol)
	}
	r.protocol = protocol
	r.loop, r.faults.timeouts = event.New(), s.Faults().Timeouts()
	if w, ok := r.workload.(sqlWorkload); ok {
		params = w.Params(protocol, params)
		w.SetProtocol(protocol, params)
		w.SetClock(protocol, func() time.Duration { return r.loop.Now().Sub(r.driver.began) })
	}
	r.params, r.guarantee = params, r.checkedProtocol().Promised(params)
	for _, w := range r.workloads.Instances { // They have the same data, and thus the same placement.
		if r.placement, err = storage.Place(w, s.Placement, s.Shards); err != nil {
			return err
		}
	}
	if err := r.homes.place(r); err != nil {
		return err
	}
	geography, err := s.Geography().Copies()
	if err != nil {
		return err
	}
	if geography != nil {
		r.placement = nodes.PlaceCopies(r.placement, geography.Regions)
	}
	netCfg, err := s.Geography().Topology()
	if err != nil {
		return err
	}
	if r.zones, err = s.Geography().Zones(); err != nil {
		return err
	}
	r.primary = s.Geography().PrimaryZones()[0]
	if r.pilot != nil { // The services must not follow its one client.
		r.primary = r.pilot.primary
	}
	atomicCommit := s.Design().AtomicCommit()
	netCfg.Loss, netCfg.Kinds = s.Loss, commitwire.KindNames(atomicCommit)
	if s.Bandwidth != spec.Unset {
		netCfg.BytesPerSecond = s.Bandwidth
	}
	if err := r.planFaults(); err != nil {
		return err
	}
	netCfg.CountClients = cpuSharing(s).HasClients()
	services := r.placeServices(&netCfg)
	oracle := r.placeOracle(&netCfg)
	if r.net, err = netsim.New(r.loop, s.Seed, netCfg); err != nil {
		return err
	}
	r.stamping = r.newStamping()
	report := collect.Config{
		Classes: r.workload.Classes(), Clients: s.Clients, OpenLoop: s.Rate > 0, Sequential: s.Length().ExtendsRequests(),
		StarvationAttempts: s.StarvationAttempts, Thresholds: r.thresholds, Trace: r.tracer(), ClientZones: s.Geography().ReportedZones(),
		ZoneOf: weightedZones(r.zones, s.Clients), Locality: r.homes.classifier(), Accountable: r.accountable(),
		Overtaking: r.thresholds != nil && s.Get("starvation-rule") == result.RuleOvertaken, Deadlines: r.deadlines,
		Phases: r.timetable.reported(),
	}
	if c := r.stamping.Clocks; c != nil && r.protocol.Draws != 0 {
		report.Groups, report.GroupOf = clockGroups(c)
	}
	r.collector = collect.New(report)
	r.values = newValueDigest(r.workload, r.trace)
	if s.Check || r.opt.History != nil {
		if r.recorder, err = r.newRecorder(params); err != nil {
			return err
		}
	}
	config := nodes.Config{
		Loop: r.loop, Net: r.net, Seed: s.Seed, Workload: r.workload, Placement: r.placement,
		Shards: s.Shards, Replicas: s.Geography().ReplicasOfShard(), Machines: s.Machines, ReplicaNodes: replicaNodes(r.zones, s), ParallelLeaderSync: s.Log().SyncsInParallel,
		Protocol: protocol, Params: params, CommitProtocol: atomicCommit, ReadPath: nodes.ReadPathNamed(s.ReadPath), Staleness: s.Design().MaxStaleness(),
		CPUs: s.CPUs, CPUOp: s.CPUOp, CPURow: s.CPURow, CPUCommit: s.CPUCommit, CPUCheck: s.CPUCheck, CPUStep: s.CPUStep,
		CPUMessage: s.CPUMessage, CPUWakeup: s.CPUWakeup, CPUApply: s.CPUApply, GCInterval: s.GCInterval, LogBatch: s.LogBatch,
		BlockingLogWrites: s.Log().BlocksInWrites, MaxRPCsInFlight: s.Log().MaxRPCsInFlight,
		Disk: logDisk(s), SharedCPUs: cpuSharing(s),
		Pages:        nodes.PageConfig{IO: s.PageIO, Disks: s.DataDisks, Hits: s.BufferHits, AtCommit: s.PageWrites == "commit"},
		ServeGranted: s.Serve == "granted", AdmitWhenIdle: s.Admission == "idle-cpu", BufferedWrites: s.Design().BuffersWrites(),
		BackgroundChecks: s.BatchChecks == "background", RetryDiscount: s.RetryDiscount, StageTimes: stageTimes(s, protocol.Stages),
		ClientSite: func(c txnproto.ClientID) netsim.Site {
			return netCfg.Client(netsim.Zone(r.zones.OfClient(int(c))))
		},
		RPCTimeout: r.faults.timeouts.RPC, Faults: r.faults.conditions, Events: r.events,
		Installs: r, Waits: r.collector,
		Oracle: oracle, ClockCommit: r.stamping.NodeClocks != nil && protocol.ClockCommit,
		InOrder: s.Design().RunsAtNodes() && execmode.Of(protocol).CanRunAtShards(), Geography: geography,
	}
	// Rows need no latches if one thread per shard takes all locks or validates, or if services decide the commits.
	if !config.InOrder && !protocol.Leaderless && (atomicCommit == nil || atomicCommit.Services == nil) {
		config.Latch = s.Latch
	}
	if r.stamping.NodeClocks != nil {
		config.NodeClock = func(n txnproto.NodeID) commit.LocalClock { return r.clients.NodeClock(n) }
	}
	if t := r.opt.Timeline; t != nil {
		config.Waits, config.Blocks = &timelineObserver{r.collector, t, r.loop}, t
	}
	if r.policies.Observes() {
		config.Waits = conflictObserver{config.Waits, r.policies}
	}
	r.cluster = nodes.NewCluster(config)
	if r.events.On() {
		attachEvents(&config, s.Clients)
	}
	r.cluster.StartServices(services)
	if err := r.replicate(); err != nil {
		return err
	}
	r.makeClients(info)
	r.connect()
	return nil
}

// configureWorkload passes the settings of a run to a workload that has a use for them.
func configureWorkload(workload txnproto.Workload, s *spec.Run) {
	// This comes first, because it may load the workload again in another dialect.
	if w, ok := workload.(interface{ RunOn(protocol string) }); ok {
		w.RunOn(s.Protocol)
	}
	if w, ok := workload.(dedicated.Workload); ok && s.DedicatedClients && s.Rate == 0 {
		w.Dedicate(dedicated.Assign(w.ClassWeights(), s.Clients))
	}
	if w, ok := workload.(interface{ SetClients(n int) }); ok {
		w.SetClients(s.Clients)
	}
	if w, ok := workload.(txnproto.Pipeliner); ok && s.Pipeline {
		w.Pipeline()
	}
}

// generators returns the number of request generators: one for each client of a closed loop, or a single generator
// for an open loop. A pilot run uses as many generators as the main run.
func (r *run) generators() int {
	switch {
	case r.pilot != nil:
		return r.pilot.generators
	case r.spec.Rate > 0:
		return 1
	default:
		return r.spec.Clients
	}
}

// replicate creates the cluster's replicated logs, which run on hashicorp/raft or on a model of that library.
func (r *run) replicate() error {
	s := &r.spec
	switch {
	case r.protocol.Leaderless:
		r.repl = replication.NewUnlogged(r.raftConfig().Config)
	case r.library:
		repl, err := replication.NewRaft(r.raftConfig())
		if err != nil {
			return err
		}
		r.repl, r.createdFiles = repl, s.DataDir != ""
	case s.Log().ElectsLeaders && r.pilot == nil:
		r.repl = replication.NewRaftModel(r.raftConfig())
	default:
		r.repl = replication.NewQuorum(replication.Under(r.cluster))
	}
	r.cluster.SetReplication(r.repl)
	return nil
}

// snapshotEvery is the number of entries after which a Raft replica takes a snapshot and compacts its log.
const snapshotEvery = 16384

func (r *run) makeClients(info workloads.Info) {
	s := &r.spec
	total := totalRequests(s, r.workload)
	cfg := client.Config{
		Clients: s.Clients, Think: s.Think, Rate: s.Rate, MaxOpen: s.MaxOpen, MPL: s.MPL, KeepPlace: s.KeepPlace,
		Retry: s.RetryPolicy(), RetryBuffer: bufferedRetries(s), RPCTimeout: r.faults.timeouts.RPC, Observer: r.collector,
		Total: total, PerClient: (total + s.Clients - 1) / s.Clients, // divided equally, rounding up
		AtOnce: s.PerClient > 0, StartSpread: s.StartSpread, Reconnect: r.faults.timeouts.Election / reconnectsPerElection,
		AtNodes: s.Design().RunsAtNodes(), Pipeline: s.Pipeline, BufferWrites: s.Design().BuffersWrites(), Commit: s.Design().AtomicCommit(),
		Protocol: r.protocol, Stamping: r.stamping, Priorities: r.priorities, Staleness: s.Design().MaxStaleness(),
		Overload: &clienthook.Overload{Surges: append(r.faults.plan.Surges(), r.timetable.surges()...), Deadlines: r.deadlines, AttemptTimeout: s.AttemptTimeout},
		Changes:  &clienthook.Changes{Phases: r.timetable.load()},
		Policies: r.policies,
	}
	setting := commitwire.NewSetting(r.protocol, r.stamping.NodeClocks != nil, s.Timestamps == client.FromOracle)
	setting.Params, cfg.Setting = r.params, &setting
	if g := r.cluster.Config().Geography; g != nil && g.Leaderless {
		setting.Geography = *g
	} else if g != nil {
		cfg.Regions = g.Regions
	}
	if s.Rate == 0 {
		cfg.MaxOpen = 0
	} else {
		r.divideArrivals(&cfg)
	}
	if t := r.opt.Timeline; t != nil {
		cfg.Observer, cfg.Watcher = &timelineObserver{r.collector, t, r.loop}, t
		if cfg.RetryBuffer > 0 {
			t.UseRetryBuffers(s.Clients)
		}
	}
	r.startAudit(&cfg)
	r.homes.observe(&cfg)
	if r.recorder != nil {
		cfg.Recorder = r.recorder
	}
	if r.pilot != nil {
		r.pilot.Workload, cfg.Observer = r.workload, r.pilot
		r.clients = client.New(r.loop, s.Seed, r.pilot, r.cluster, cfg)
	} else {
		r.stats = requestStats{Observer: cfg.Observer, window: &r.window, progress: &r.progress, faults: &r.faults}
		if cfg.Observer = &r.stats; r.events.On() {
			cfg.Observer = attemptEvents{cfg.Observer, r.events}
		}
		r.clients = client.New(r.loop, s.Seed, r.workloads, r.cluster, cfg)
		r.clients.OnAttemptBegin = r.attemptBegan
		r.clients.OnTurnedAway, r.clients.OnRequestEnd = r.stats.rejected, r.length.requestEnded
		r.clients.OnArrival, r.clients.OnTimeout = r.stats.arrived, r.faults.outages.requestsHeld
	}
	r.cluster.SetClients(r.clientsOfCluster())
}

// Installed implements nodes.InstallRecorder. It passes the installed versions to the run's digest, the value
// digest, the history, the workload's index and the audit.Ledger.
func (r *run) Installed(shard txnproto.ShardID, index uint64, txn txnproto.TxnID, puts []txnproto.Put) {
	for i := range puts {
		r.collector.Installed(shard, index, txn, puts[i].Key, puts[i].Version)
		r.values.add(&puts[i])
	}
	if r.recorder != nil {
		r.recorder.Installed(shard, txn, puts)
	}
	if r.indexed != nil {
		r.indexed.Committed(puts)
	}
	if l := r.ledger; l != nil {
		l.Installed(shard, txn, puts)
	}
}

// TakenBack implements nodes.InstallRecorder.
func (r *run) TakenBack(shard txnproto.ShardID, txn txnproto.TxnID, puts []txnproto.Put) {
	if r.recorder != nil {
		r.recorder.TakenBack(shard, txn, puts)
	}
	if l := r.ledger; l != nil {
		l.TakenBack(txn, puts)
	}
}

// Superseded tells the audit.Ledger about an uncommitted write that other transactions could read, but that may
// never be installed. The history needs no record of the write: if a committed transaction has read a version that
// was never installed, the isolation checker reports the history as inconsistent.
func (r *run) Superseded(txn txnproto.TxnID, p txnproto.Put) {
	if l := r.ledger; l != nil {
		l.TakenBack(txn, []txnproto.Put{p})
	}
}

// tracer returns a function that writes one line of the trace, or nil if there is no trace.
func (r *run) tracer() func([]byte) {
	if r.trace == nil {
		return nil
	}
	return func(line []byte) { _, _ = r.trace.Write(line) } // runOn reports a write error when it flushes
}

// bufferedRetries returns how many of a client's requests may await their retries while it runs others, or 0 if it
// sleeps through each backoff.
func bufferedRetries(s *spec.Run) int {
	if s.RetryBuffer <= 1 || !s.Uses("retry-buffer") {
		return 0
	}
	return s.RetryBuffer
}

// logDisk returns the configuration of each log disk.
func logDisk(s *spec.Run) station.DiskConfig {
	return station.DiskConfig{Sync: s.Fsync, BytesPerSecond: s.DiskBandwidth, Parallel: s.DiskSync == "parallel", Syncs: s.LogSyncs, CPU: s.CPULog}
}

func cpuSharing(s *spec.Run) cpushare.Sharing {
	sharing, _ := cpushare.Parse(s.SharedCPUs) // The run is valid.
	return sharing
}
