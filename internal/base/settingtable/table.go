package settingtable

const defaultClients = "24"

type labels = map[string]string

const unlimited = "Unlimited"

var networkLabels = labels{"lan": "One zone", "three-zones": "Three zones", "five-regions": "Five regions", "eight-regions": "Eight regions"}

func all(requirements ...*Requirement) []*Requirement { return requirements }

// Rows lists the settings that define a run, in the order of a result's spec.
var Rows = []Row{
	{Name: "protocol", Default: "2pl,to,occ,si", Label: "Protocols"},
	{Name: "param", Label: "Protocol parameters"},

	{
		Name: "timestamps", Default: "counter", Fixable: true, Label: "Timestamp source",
		Values: labels{"counter": "Global counter", "clock": "Client clocks", "oracle": "Timestamp oracle"},
	},
	{Name: "clock-skew", Default: "0s", Requires: all(ClientClocks), Label: "Clock skew"},
	{
		Name: "clock-drift", Default: "0", Requires: all(ClientClocks, SkewedClocks),
		Label: "Clock drift", Unit: "ppm", AxisTitle: "Clock drift", AxisUnit: "ppm",
	},
	{Name: "clock-catch-up", Default: "false", Requires: all(ClientClocks, SkewedClocks), Label: "Advance clocks after an abort"},
	{Name: "oracle-service", Default: "10µs", Requires: all(TimestampOracle), Label: "CPU time per timestamp"},

	{
		Name: "workload", Default: "ycsb", Label: "Benchmark",
		Values: labels{
			"ycsb": "YCSB", "tpcc": "TPC-C", "smallbank": "SmallBank",
			"bank": "Bank transfers", "two-transfers": "Two transfers", "queue": "Job queue",
			"hot-row": "Hot row", "cmsc624": "CMSC 624", "retwis": "Retwis", "sql": "SQL (pgbench)",
		},
	},
	{Name: "workload-param", Label: "Benchmark parameters"},
	{
		Name: "mix", Label: "Operation mix", AxisTitle: "YCSB workload",
		Values: labels{
			"custom": "Custom shares", "a": "A: update heavy", "b": "B: read mostly",
			"c": "C: read only", "d": "D: read latest", "e": "E: short ranges",
			"f": "F: read-modify-write",
		},
	},
	{
		Name: "distribution", Default: "uniform,zipfian", Label: "Key distribution", AxisTitle: "Key distribution",
		Values: labels{
			"uniform": "Uniform", "zipfian": "Zipfian", "scrambled-zipfian": "Scrambled Zipfian",
			"hotspot": "Hotspot", "moving-hotspot": "Moving hotspot", "latest": "Zipfian by recency",
			"exponential": "Exponential", "latest-exponential": "Exponential by recency", "ycsb-zipfian": "YCSB's Zipfian",
			"sequential": "Sequential",
		},
	},
	{Name: "theta", Label: "Zipfian skew (theta)", AxisTitle: "Zipfian skew", AxisUnit: "theta"},
	{Name: "keys", Label: "Keys", AxisTitle: "Database size", AxisUnit: "keys"},
	{Name: "ops", Label: "Transaction size", Unit: "operations", AxisTitle: "Operations per transaction"},
	{Name: "read", Label: "Share of reads", Share: true, AxisTitle: "Read fraction"},
	{Name: "update", Label: "Share of blind writes", Share: true, AxisTitle: "Update fraction"},
	{Name: "rmw", Label: "Share of read-modify-writes", Share: true, AxisTitle: "Read-modify-write fraction"},
	{Name: "insert", Label: "Share of inserts", Share: true, AxisTitle: "Insert fraction"},
	{Name: "scan", Label: "Share of scans", Share: true, AxisTitle: "Scan fraction"},
	{Name: "classes", Label: "Transaction classes"},
	{Name: "sql-files"},
	{Name: "sql", Label: "SQL scripts"},
	{Name: "schema", Label: "SQL schema"},
	{Name: "scale", Label: "Scale factor", AxisTitle: "Scale factor"},
	{Name: "holds", Label: "SQL invariant"},
	{Name: "start-time", Label: "SQL start time"},

	{Name: "clients", Choosable: true, Default: defaultClients, Label: "Clients", Values: labels{"peak": "Peak load"}},
	{Name: "subject-to", OmitDefault: true, Requires: all(AtPeak), Label: "Constraint"},
	{
		Name: "logic", Default: "client", Defaultable: true, Fixable: true, Label: "Transaction logic",
		Values: labels{"client": "Interactive client", "node": "Stored procedure"},
	},
	{Name: "pipeline", Default: "false", Fixable: true, Label: "Pipelined operations"},
	{
		Name: "write-path", Default: "immediate", OmitDefault: true, Fixable: true, Label: "Write path",
		Values: labels{"immediate": "Immediate", "buffered": "Buffered until commit"},
	},
	{Name: "priority", Label: "Class priorities"},
	{Name: "think", Default: "0s", Requires: all(ClosedLoop), Label: "Think time", AxisTitle: "Think time"},
	{
		Name: "rate", Default: "0", Label: "Arrival rate", Unit: "requests/s", AxisTitle: "Arrival rate", AxisUnit: "txn/s",
		Values: labels{"0": "Closed loop"},
	},
	{Name: "add-clients", Default: "false", OmitDefault: true, Requires: all(OpenLoop, AddableClients), Label: "Add clients as needed"},
	{Name: "max-open", Choosable: true, Default: "10000", Requires: all(OpenLoop), Label: "Outstanding requests"},
	{
		Name: "per-client", Default: "0", Requires: all(ClosedLoop), Label: "Requests per client", AxisTitle: "Requests per client",
		Values: labels{"0": unlimited},
	},
	{Name: "dedicated-clients", Default: "false", OmitDefault: true, Requires: all(ClosedLoop), Label: "Dedicate clients to classes"},
	{
		Name: "mpl", Choosable: true, Default: "0", Label: "Multiprogramming level", AxisTitle: "Multiprogramming level", AxisUnit: "MPL",
		Values: labels{"0": unlimited},
	},
	{Name: "mpl-keep", Choosable: true, Default: "false", Requires: all(LimitedMPL), Label: "Keep the slot during backoff"},
	{
		Name: "admission-order", Default: "fifo", OmitDefault: true, Label: "Admission order", AxisTitle: "Admission order",
		Values: labels{"fifo": "Oldest first", "lifo": "Newest first", "priority": "By priority"},
	},
	{Name: "phases", Label: "Phases"},

	{
		Name: "retry", Default: "exponential", Label: "Retry policy", AxisTitle: "Retry policy",
		Values: labels{
			"immediate": "Immediate", "fixed": "Fixed backoff", "exponential": "Exponential backoff",
			"adaptive": "Adaptive backoff",
		},
	},
	{Name: "backoff", Choosable: true, Default: "1ms", Requires: all(InitialBackoff), Label: "First backoff", AxisTitle: "Initial backoff"},
	{Name: "backoff-max", Choosable: true, Default: "100ms", Requires: all(GrowingBackoff), Label: "Longest backoff", AxisTitle: "Maximum backoff"},
	{
		Name: "backoff-factor", Choosable: true, Default: "2", OmitDefault: true, Requires: all(ExponentialBackoff),
		Label: "Backoff factor", AxisTitle: "Backoff factor",
	},
	{Name: "jitter", Choosable: true, Default: "0.5", Requires: all(GivenBackoff), Label: "Backoff jitter", Share: true},
	{Name: "max-attempts", Choosable: true, Default: "0", Label: "Maximum attempts", Values: labels{"0": unlimited}},
	{
		Name: "attempt-timeout", Choosable: true, Default: "0s", OmitDefault: true, Label: "Attempt timeout", AxisTitle: "Attempt timeout",
		Values: labels{"0s": unlimited},
	},
	{Name: "deadline", Default: "none", OmitDefault: true, Label: "Deadline"},
	{Name: "fresh-keys", Default: "false", Label: "Retry with new keys"},
	{Name: "timer-slack", Default: "0s", OmitDefault: true, Requires: all(DelayedRetry), Label: "Timer slack"},
	{
		Name: "retry-buffer", Choosable: true, Default: "0", OmitDefault: true,
		Requires: all(DelayedRetry, ClosedLoop, NoSQLSession, ClientLogic, ReleasedSlot, NoFault, NoDetection, IndependentRetries, NoClientLibrary),
		Label:    "Retry buffer",
	},
	{Name: "retry-discount", Choosable: true, Default: "0", OmitDefault: true, Requires: all(SameKeys), Label: "CPU saving of a retry", Share: true},

	{Name: "shards", Default: "3", Fixable: true, Label: "Shards"},
	{Name: "replicas", Default: "3", Requires: all(Replicated), Label: "Replicas per shard", AxisTitle: "Replicas per shard"},
	{Name: "machines", Default: "3", Label: "Nodes", AxisTitle: "Nodes"},
	{
		Name: "replication", Default: "raft", Label: "Replication",
		Values: labels{"raft": "Raft", "quorum": "Quorum model of Raft", "none": "None"},
	},
	{
		Name: "initial-leaders", Default: "elected", OmitDefault: true, Requires: all(QuorumModel), Label: "Initial leaders",
		Values: labels{"elected": "Elected", "preset": "Preset"},
	},
	{
		Name: "leader-sync", Default: "serial", OmitDefault: true, Defaultable: true, Requires: all(WritesLog, Replicated, SeveralReplicas),
		Label:  "Leader's log sync",
		Values: labels{"serial": "Before replication", "parallel": "During replication"},
	},
	{
		Name: "log-writes", Default: "blocking", OmitDefault: true, Defaultable: true, Requires: all(WritesLog, Replicated),
		Label:  "Log writes",
		Values: labels{"blocking": "Blocking (as in hashicorp/raft)", "async": "Asynchronous"},
	},
	{
		Name: "rpcs-in-flight", Choosable: true, Requires: all(WritesLog, Replicated, SeveralReplicas),
		Label: "Requests in flight to a follower", AxisTitle: "Requests in flight to a follower",
		Values: labels{"0": unlimited},
	},
	{Name: "placement", Default: "hash", Label: "Partitioning", Values: labels{"hash": "By hash", "range": "By range"}},
	{
		Name: "commit", Default: "default", Fixable: true, Label: "Commit protocol", AxisTitle: "Commit protocol",
		Values: labels{
			"default": "The protocol's own", "two-phase": "Two-phase commit", "coordinator-log": "Coordinator log",
			"parallel": "Parallel commit",
		},
	},
	{
		Name: "read-path", Default: "lease", OmitDefault: true, Fixable: true, Label: "Read path",
		Values: labels{"lease": "Leader lease", "read-index": "Read index", "follower": "Follower reads"},
	},
	{Name: "staleness", Default: "1s", Requires: all(FollowerReads), Label: "Staleness of follower reads"},

	{Name: "regions", OmitDefault: true, Label: "Multi-region preset", Values: networkLabels},
	{
		Name: "network", Default: "lan", Label: "Network", AxisTitle: "One-way network latency",
		Values: networkLabels,
	},
	{
		Name: "region-delay", Default: "0s", OmitDefault: true, Requires: all(SeveralZones),
		Label: "Added delay between zones", AxisTitle: "Added round-trip time between zones",
	},
	{Name: "local-latency", Default: "0s", OmitDefault: true, Label: "Latency within a node", AxisTitle: "Latency within a node"},
	{Name: "leaders", Default: "any", OmitDefault: true, Label: "Zones of the leaders"},
	{
		Name: "followers", Default: "nearest", OmitDefault: true, Requires: all(ThreeZones, PlacedByZone),
		Label:  "Zones of the followers",
		Values: labels{"nearest": "Nearest zones", "next": "Next zones in order"},
	},
	{Name: "client-zones", Default: "all", OmitDefault: true, Label: "Zones of the clients"},
	{
		Name: "full-replication", Default: "off", OmitDefault: true, Defaultable: true, Requires: all(SupportsCopies),
		Label:  "Full replication",
		Values: labels{"off": "Off", "async": "Asynchronous", "sync": "Synchronous"},
	},
	{Name: "ordering-zone", Default: "central", OmitDefault: true, Requires: all(OrdersGlobally, FullyReplicated), Label: "Ordering zone"},
	{Name: "loss", Default: "0", Label: "Packet loss", Share: true, AxisTitle: "Message loss probability"},
	{
		Name: "loss-recovery", Default: "fast", OmitDefault: true, Requires: all(Lossy), Label: "Loss recovery",
		Values: labels{"fast": "Fast retransmit", "timeout": "Timeout only"},
	},
	{Name: "retransmit-timeout", Choosable: true, Default: "200ms", OmitDefault: true, Requires: all(Lossy), Label: "Retransmission timeout"},
	{
		Name: "bandwidth", Label: "Network bandwidth", Unit: "bytes/s", AxisTitle: "Link bandwidth", AxisUnit: "bytes/s",
		Values: labels{"0": unlimited},
	},

	{Name: "cpus", Default: "4", Label: "CPUs per node", AxisTitle: "CPUs per node", Values: labels{"0": unlimited}},
	{Name: "shared-cpus", Default: "none", OmitDefault: true, Label: "Shared CPUs", AxisTitle: "Shared CPUs"},
	{
		Name: "serve", Default: "arrived", Label: "When an operation is served",
		Values: labels{"arrived": "On arrival", "granted": "Once granted"},
	},
	{
		Name: "admission", Choosable: true, Default: "immediate", OmitDefault: true, Requires: all(NodeLogic, LimitedCPUs),
		Label:  "Admission control",
		Values: labels{"immediate": "Immediate", "idle-cpu": "When a CPU is idle"},
	},
	{Name: "cpu-op", Default: "exp:10µs", IfAbsent: "exp:20µs", Label: "CPU time per operation", AxisTitle: "CPU time per operation"},
	{Name: "cpu-row", Default: "1µs", OmitDefault: true, Label: "CPU time per scanned row", AxisTitle: "CPU time per scanned row"},
	{Name: "cpu-commit", Default: "exp:20µs", Label: "CPU time per commit", AxisTitle: "CPU time per commit"},
	{Name: "cpu-check", Default: "3µs", Label: "CPU time per check", AxisTitle: "CPU time per conflict check"},
	{Name: "cpu-step", Default: "100ns", Label: "CPU time per list entry", AxisTitle: "CPU time per list entry"},
	{Name: "cpu-message", Default: "5µs", IfAbsent: "0s", Label: "CPU time per message", AxisTitle: "CPU time per message"},
	{Name: "cpu-wakeup", Default: "0s", OmitDefault: true, Label: "CPU time per wake-up", AxisTitle: "CPU time per wake-up"},
	{Name: "cpu-apply", Default: "3µs", IfAbsent: "0s", Label: "CPU time per applied row", AxisTitle: "CPU time per applied row"},
	{Name: "cpu-log", Default: "0s", OmitDefault: true, Label: "CPU time per log write", AxisTitle: "CPU time per log write"},
	// The next two defaults are the times of the work that these threads do for every transaction in the authors'
	// implementations: a sequencer decodes, encodes and frees it, and a scheduler decodes and frees it.
	// For Detock's message with ten writes of 100 bytes, Protocol Buffers 3.21 for C++ took 3.4µs to decode, 1.2µs to
	// encode and 1.6µs to free on an AMD EPYC.
	{
		Name: "cpu-sequence", Default: "6µs", OmitDefault: true, Requires: all(SequencerThread),
		Label: "CPU time of the sequencer", AxisTitle: "Sequencer time per transaction",
	},
	{
		Name: "cpu-schedule", Default: "5µs", OmitDefault: true, Requires: all(SchedulerThread),
		Label: "CPU time of the scheduler", AxisTitle: "Scheduler time per transaction",
	},
	{Name: "latch", Default: "0s", OmitDefault: true, Label: "Latch hold time", AxisTitle: "Latch hold time"},
	{Name: "gc-interval", Choosable: true, Default: "1ms", OmitDefault: true, Label: "Garbage collection interval"},
	{
		Name: "batch-checks", Default: "serial", OmitDefault: true, Requires: all(BatchedOperations), Label: "Checks of a batch",
		Values: labels{"serial": "Serial", "background": "In the background"},
	},

	{Name: "fsync", Default: "lognormal:500µs,0.3", Label: "Log disk latency", AxisTitle: "fsync latency"},
	{Name: "log-syncs", Default: "1", OmitDefault: true, Label: "Syncs per log write", AxisTitle: "Syncs per log write"},
	{
		Name: "disk-sync", Default: "serial", OmitDefault: true, Label: "Syncs of a log disk",
		Values: labels{"serial": "One at a time", "parallel": "In parallel"},
	},
	{Name: "log-batch", Choosable: true, Default: "64", OmitDefault: true, Label: "Log entries per batch"},
	{
		Name: "disk-bandwidth", Default: "500MB",
		Label: "Log disk bandwidth", Unit: "bytes/s", AxisTitle: "Log disk bandwidth", AxisUnit: "bytes/s",
		Values: labels{"0": unlimited},
	},
	{Name: "page-io", Default: "0s", Label: "Data disk latency", AxisTitle: "Page I/O time"},
	{
		Name: "data-disks", Default: "1", Requires: all(DiskResident),
		Label: "Data disks per node", AxisTitle: "Data disks per node",
		Values: labels{"0": unlimited},
	},
	{
		Name: "buffer-hits", Default: "0", Requires: all(DiskResident),
		Label: "Buffer pool hit ratio", Share: true, AxisTitle: "Buffer hit ratio",
	},
	{
		Name: "page-writes", Default: "later", Requires: all(DiskResident), Label: "Page writes",
		Values: labels{"later": "Later (no-force)", "commit": "At commit (force)"},
	},

	{Name: "fault", Label: "Fault plan"},
	{Name: "crash", Label: "Node crashes"},
	{
		Name: "failure-detection", Default: "false", OmitDefault: true, Requires: all(NoFault, RaftLibrary),
		Label: "Failure detection without faults",
	},
	{Name: "election-timeout", Choosable: true, Requires: all(AnyFault), Label: "Election timeout"},
	{Name: "lease", Choosable: true, Requires: all(AnyFault), Label: "Leader lease"},
	{Name: "rpc-timeout", Choosable: true, Requires: all(AnyFault), Label: "RPC timeout"},
	{
		Name: "service-failover", Default: "true", OmitDefault: true, Requires: all(ServiceFault, ServicesWithStandbys),
		Label: "Failover of services",
	},

	{Name: "precision", Default: "0", Label: "Target precision", Share: true, Values: labels{"0": "None"}},
	{Name: "requests", Default: "2000", Label: "Measured requests"},
	{Name: "duration", Label: "Run duration"},
	{Name: "warmup", Default: "100ms", Label: "Warm-up"},
	{Name: "start-spread", Default: "1ms", OmitDefault: true, Label: "Spread of start times"},
	{
		Name: "extend", Label: "Extend until steady",
		Values: labels{"both": "Warm-up and requests", "warmup": "Warm-up", "requests": "Requests", "none": "Nothing"},
	},
	{
		Name: "shorten", Default: "true", OmitDefault: true,
		Requires: all(ClosedLoop, ManyClients, NoThinkTime, NoDuration, AutomaticWarmup, DefaultWarmup),
		Label:    "Shorten steady runs",
	},
	{
		Name: "run-length", Default: "single", OmitDefault: true, Requires: all(AutomaticWindow), Label: "Window size",
		Values: labels{"single": "For a single run", "pooled": "For a mean over seeds"},
	},
	{Name: "max-virtual-time", Default: "1h", Label: "Virtual time limit"},
	{Name: "seed", Default: "1", Label: "Random seed"},
	{Name: "starvation-after", Label: "Starvation threshold"},
	{
		Name: "starvation-rule", Default: "overtaken", OmitDefault: true, Label: "Starved requests",
		Values: labels{"overtaken": "Late and overtaken", "late": "All that are late"},
	},
	{Name: "starvation-attempts", Default: "10", Label: "Starvation threshold in attempts"},
	{Name: "check", Default: "true", Label: "Isolation check"},
	{
		Name: "check-window", Default: "0", Requires: all(Checked), Label: "Isolation check window", Unit: "transactions",
		Values: labels{"0": "Automatic"},
	},
}

// Retired lists the settings that only selected a former rule or a bug. No run has them, but stored results and specs
// may. Each default is the value that stands for the current behaviour.
var Retired = []Row{
	{Name: "hot-set", Default: "shared", OmitDefault: true, Label: "Moving hot set"},
	{Name: "stopping-rule", Default: "v2", OmitDefault: true, Label: "Stopping rule"},
	{Name: "collapse-guard", Default: "auto", OmitDefault: true, Label: "Test for a late collapse"},
}

// otherNames has the labels of what is shown like a setting, but is not one.
var otherNames = []Row{
	// Parameters of workloads.
	{Name: "foreign-home", AxisTitle: "Foreign-home fraction"},
	{Name: "multi-home", AxisTitle: "Multi-home fraction"},
	{Name: "op-think", AxisTitle: "Think time per operation"},
	{Name: "txn-shards", AxisTitle: "Shards per transaction"},
	{Name: "hot-data", AxisTitle: "Fraction of keys in the hot set"},
	{Name: "hot-ops", AxisTitle: "Fraction of accesses to the hot set"},
	{Name: "remote", AxisTitle: "Fraction of distributed transactions"},
	{Name: "remote-lines", AxisTitle: "Fraction of remote order lines"},
	{Name: "remote-payments", AxisTitle: "Fraction of remote payments"},
	{Name: "value-bytes", AxisTitle: "Row size", AxisUnit: "bytes"},
	{Name: "txn-time", AxisTitle: "Transaction duration"},
	{Name: "transactions", AxisTitle: "Transaction mix"},

	// Fields of a link, and the option that corresponds to a dialog.
	{Name: "together", Label: "Settings swept together"},
	{Name: "rows", Label: "Named variants"},
	{Name: "conditional", Label: "Conditional settings"},
	{Name: "defaults", Label: "Defaults of version"},
	{Name: "vary", Label: "Settings to try"},
	{Name: "budget", Label: "Budget"},
	{Name: "maximize", Label: "Objective"},
	{Name: "minimize", Label: "Objective"},
	{Name: "metric", Label: "Rank by"},
	{Name: "print-spec", Label: "All settings"},
}
