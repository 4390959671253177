package spec

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/names"
	"interleave/internal/base/units"
	"interleave/nodes"
	"interleave/sim/clock"
	"interleave/sim/rng"
	"interleave/txnproto/client"
	"interleave/workloads"
	"interleave/workloads/pgbench"
	"interleave/workloads/sql"
)

// Groups of fields, in the order of the help.
const (
	groupAbout      = "Experiment"
	groupProtocol   = "Protocol"
	groupTimestamps = "Timestamps"
	groupWorkload   = "Workload"
	groupClients    = "Clients"
	groupRetry      = "Retry"
	groupCluster    = "Cluster"
	groupFaults     = "Faults"
	groupMeasure    = "Measurement"
	groupFiles      = "Files"
)

// Bounds that keep a typing error from becoming a run that cannot be held.
const (
	maxClients  = 10_000_000
	maxMachines = 1000
	maxCount    = 1e12
	maxRuns     = 100_000
)

var inf = math.Inf(1)

// shorthands are the workload parameters that have a field of their own.
var shorthands = map[string]bool{}

// Fields returns every setting, in the order of the help and of a written spec. What a
// spec file says about the comparison as a whole is not among them: it has no flags.
func Fields() []Field {
	return slices.DeleteFunc(slices.Clone(fieldTable), func(f Field) bool { return f.About || f.carried })
}

// fieldTable is the one list of settings and defaults.
var fieldTable = withSeveral(aboutFields(), protocolFields(), timestampFields(), workloadFields(), clientFields(), retryFields(), clusterFields(), faultFields(), measureFields(), fileFields())

// withSeveral joins lists of fields, and has those take several values that change a run.
func withSeveral(lists ...[]Field) []Field {
	all := slices.Concat(lists...)
	for i := range all {
		all[i].Many = all[i].Many || !all[i].Outside && !all[i].single && all[i].Kind != KindMap
	}
	return all
}

// RunSettings returns the names of the settings that say what a run is, all but where
// files are.
func RunSettings() []string {
	var names []string
	for i := range fieldTable {
		if !fieldTable[i].Outside {
			names = append(names, fieldTable[i].Name)
		}
	}
	return names
}

func protocolFields() []Field {
	return []Field{
		choice(Field{
			Name: "protocol", Group: groupProtocol, Default: "2pl,to,occ,si", Choices: protocolNames,
			Help: "concurrency control protocols, or all (see: simulate list protocols)",
		}, func(r *Run) *string { return &r.Protocol }),
		pairs(Field{
			Name: "param", Group: groupProtocol,
			Help: "protocol parameter: PROTOCOL.NAME=VALUE, or NAME=VALUE for every protocol that has it; repeat with other values to sweep",
		}, func(r *Run) *map[string]string { return &r.Param }, nil),
	}
}

func workloadFields() []Field {
	share := func(name, what string) Field {
		return realShort(Field{Name: name, Group: groupWorkload, Max: 1, Help: "fraction of operations that " + what})
	}
	return []Field{
		choice(Field{
			Name: "workload", Group: groupWorkload, Default: "ycsb", Choices: workloadNames,
			Help: "workload to run (see: simulate list workloads)",
		}, func(r *Run) *string { return &r.Workload }),
		pairs(Field{
			Name: "workload-param", Group: groupWorkload,
			Help: "workload parameter: NAME=VALUE; repeat with other values to sweep",
		}, func(r *Run) *map[string]string { return &r.WorkloadParam }, shorthands),
		ofWorkload(Field{
			Name: "mix", Group: groupWorkload, Choices: func() []string { return []string{"custom", "a", "b", "c", "d", "e", "f"} },
			Help: "YCSB core workload a to f, or custom; a core workload also sets the key distribution, unless distribution or theta is given",
		}, KindChoice, nil),
		ofWorkload(Field{
			Name: "distribution", Group: groupWorkload, Default: "uniform,zipfian", Choices: distributionNames,
			Help: "key access distribution (see: simulate list distributions)",
		}, KindChoice, nil),
		realShort(Field{
			Name: "theta", Group: groupWorkload, Max: inf,
			Help: "Zipfian skew: 0.5 is low, 0.8 medium, 0.99 high, 1.2 extreme (the hottest of 100,000 keys gets 0.16%, 2.2%, 7.8% and 20% of accesses)",
		}),
		wholeShort(Field{Name: "keys", Group: groupWorkload, Min: 1, Max: float64(rng.MaxKeys), Help: "initial number of rows"}),
		wholeShort(Field{Name: "ops", Group: groupWorkload, Min: 1, Max: 1e6, Help: "operations per transaction"}),
		share("read", "are reads"),
		share("update", "are blind writes"),
		share("rmw", "are read-modify-writes; locking protocols take the exclusive lock at the read"),
		share("insert", "are inserts"),
		share("scan", "are range scans"),
		ofWorkload(Field{
			Name: "classes", Group: groupWorkload, Want: workloads.ClassForm,
			Help: "weighted transaction classes, each with its own ops, operation fractions, op-think and cpu-op",
		}, KindText, nil),
		carried(ofWorkload(Field{
			Name: pgbench.FilesName, Group: groupWorkload, Want: "file contents",
			Help: "embedded contents of the SQL scripts and the schema file",
		}, KindText, nil)),
		ofWorkload(Field{
			Name: pgbench.ScriptsName, Group: groupWorkload, Want: "file names separated by +",
			Help: "pgbench scripts to run, with optional weights: transfer.sql@3+report.sql@1 (see docs/sql.md)",
		}, KindText, nil),
		ofWorkload(Field{
			Name: pgbench.SchemaName, Group: groupWorkload, Want: "a file",
			Help: "with --sql: file that creates and populates the tables (default: the pgbench tables)",
		}, KindText, nil),
		wholeShort(Field{Name: "scale", Group: groupWorkload, Min: 1, Max: 1e6, Help: "scale factor: sets :scale in SQL scripts; the pgbench tables have 100,000 accounts per unit"}),
		ofWorkload(Field{
			Name: "holds", Group: groupWorkload, Want: "an SQL query",
			Help: "with --sql: invariant to check after the run, as a query that returns true, such as 'select sum(balance) = 3000 from accounts'",
		}, KindText, nil),
		ofWorkload(Field{
			Name: pgbench.StartName, Group: groupWorkload, Want: "a date and time",
			Help: "with --sql: date and time at which now() starts, in UTC (default: " + sql.DefaultStart + ")",
		}, KindText, nil),
		{
			Name: "ycsb-file", Group: groupWorkload, Kind: KindText, Outside: true, Want: "a file",
			Help: "read the workload from a YCSB property file; other settings override it",
			// Its content is laid under the spec when it is set.
			set: func(*Run, string) error { return nil },
			get: func(*Run) string { return "" },
		},
	}
}

func clientFields() []Field {
	return []Field{
		whole(Field{
			Name: "clients", Group: groupClients, Default: "24", Min: 1, Max: maxClients,
			Help: "number of clients, each running one request at a time; in an open loop, the maximum number of requests in service",
		}, func(r *Run) *int { return &r.Clients }),
		choice(Field{
			Name: "logic", Group: groupClients, Default: "client", Many: true,
			Choices: func() []string { return []string{"client", "node"} },
			Help:    "where transaction logic runs: client (interactive, one round trip per operation) or node (stored procedure, one per transaction; the default of calvin, aria and SQL)",
		}, func(r *Run) *string { return &r.Logic }),
		boolean(Field{
			Name: "pipeline", Group: groupClients, Default: "false",
			Help: "send a transaction's independent operations to their shards in parallel",
		}, func(r *Run) *bool { return &r.Pipeline }),
		choice(Field{
			Name: "write-path", Group: groupClients, Default: writeImmediate, omitDefault: true,
			Choices: func() []string { return []string{writeImmediate, writeBuffered} },
			Help:    "when writes are sent to their shards: immediate (one round trip each) or buffered (with the commit request)",
		}, func(r *Run) *string { return &r.WritePath }),
		priorityField(),
		only("rate", "rate 0, a closed loop", func(r *Run) bool { return r.Rate == 0 }, dist(Field{
			Name: "think", Group: groupClients, Default: "0s",
			Help: "think time between a client's requests (distribution)",
		}, func(r *Run) *rng.Dist { return &r.Think })),
		decimal(Field{
			Name: "rate", Group: groupClients, Default: "0", Max: 1e9,
			Help: "open-loop Poisson arrival rate, in requests per virtual second; 0 = closed loop",
		}, func(r *Run) *float64 { return &r.Rate }),
		only("rate", "a rate above 0", func(r *Run) bool { return r.Rate > 0 }, whole(Field{
			Name: "max-open", Group: groupClients, Default: "10000", Min: 1, Max: maxClients,
			Help: "open loop: maximum outstanding requests; further arrivals are rejected and counted",
		}, func(r *Run) *int { return &r.MaxOpen })),
		only("rate", "rate 0, a closed loop", func(r *Run) bool { return r.Rate == 0 }, whole(Field{
			Name: "per-client", Group: groupClients, Default: "0", Max: 1e6,
			Help: "requests per client, with all clients starting together; 0 = unlimited",
		}, func(r *Run) *int { return &r.PerClient })),
		whole(Field{
			Name: "mpl", Group: groupClients, Default: "0", Max: maxClients,
			Help: "multiprogramming level: maximum requests admitted concurrently; with --mpl-keep, the connection pool size; 0 = unlimited",
		}, func(r *Run) *int { return &r.MPL }),
		only("mpl", "an mpl above 0", func(r *Run) bool { return r.MPL > 0 }, boolean(Field{
			Name: "mpl-keep", Group: groupClients, Default: "false",
			Help: "with --mpl: a request holds its slot during retry backoff instead of queueing again",
		}, func(r *Run) *bool { return &r.KeepPlace })),
	}
}

func admissionField() Field {
	f := choice(Field{
		Name: "admission", Group: groupCluster, Default: "immediate", omitDefault: true,
		Choices: func() []string { return []string{"immediate", "idle-cpu"} },
		Help:    "with --logic node: when a node starts a new transaction: immediate, or idle-cpu (running transactions and retries go first)",
	}, func(r *Run) *string { return &r.Admission })
	f = only("cpus", "cpus above 0", func(r *Run) bool { return r.CPUs > 0 }, f)
	return only("logic", "logic node", func(r *Run) bool { return r.Logic == "node" }, f)
}

func retryFields() []Field {
	policy := choice(Field{
		Name: "retry", Group: groupRetry, Default: "exponential",
		Choices: func() []string { return client.RetryPolicyNames },
		Help:    "retry policy after an abort: immediate, fixed, exponential or adaptive (backoff follows the mean latency, up to --backoff-max)",
	}, nil)
	policy.set = func(r *Run, s string) error {
		p, err := client.ParseRetryPolicy(s)
		if err != nil {
			return unknownName("retry", s, client.RetryPolicyNames)
		}
		r.Retry = p
		return nil
	}
	policy.get = func(r *Run) string { return client.RetryPolicyNames[r.Retry] }
	with := func(f Field, policies ...client.RetryPolicy) Field {
		var names []string
		for _, p := range policies {
			names = append(names, client.RetryPolicyNames[p])
		}
		return only("retry", "retry "+strings.Join(names, " or "), func(r *Run) bool { return slices.Contains(policies, r.Retry) }, f)
	}
	return []Field{
		policy,
		with(duration(Field{
			Name: "backoff", Group: groupRetry, Default: "1ms",
			Help: "delay before the first retry",
		}, func(r *Run) *time.Duration { return &r.Backoff }), client.RetryFixed, client.RetryExponential, client.RetryAdaptive),
		with(duration(Field{
			Name: "backoff-max", Group: groupRetry, Default: "100ms",
			Help: "maximum delay before a retry",
		}, func(r *Run) *time.Duration { return &r.BackoffMax }), client.RetryExponential, client.RetryAdaptive),
		with(decimal(Field{
			Name: "jitter", Group: groupRetry, Default: "0.5", Max: 1,
			Help: "fraction of the retry delay that is randomized",
		}, func(r *Run) *float64 { return &r.Jitter }), client.RetryFixed, client.RetryExponential),
		whole(Field{
			Name: "max-attempts", Group: groupRetry, Default: "0", Max: math.MaxInt32,
			Help: "maximum attempts per request; 0 = unlimited",
		}, func(r *Run) *int { return &r.MaxAttempts }),
		boolean(Field{
			Name: "fresh-keys", Group: groupRetry, Default: "false",
			Help: "retry with a new transaction of the same class, on newly drawn keys",
		}, func(r *Run) *bool { return &r.FreshKeys }),
	}
}

// paged adds to a field of the data disks that there must be some.
func paged(f Field) Field {
	return only("page-io", "a page-io above 0s", func(r *Run) bool { return !r.PageIO.IsZero() }, f)
}

func clusterFields() []Field {
	return []Field{
		whole(Field{Name: "shards", Group: groupCluster, Default: "3", Min: 1, Max: maxMachines, Help: "number of shards, each with its own replicated log"}, func(r *Run) *int { return &r.Shards }),
		only("replication", "raft or quorum", func(r *Run) bool { return r.Replication != "none" },
			whole(Field{Name: "replicas", Group: groupCluster, Default: "3", Min: 1, Max: 99, idle: "1", Help: "replicas per shard, each on a different node"}, func(r *Run) *int { return &r.Replicas })),
		whole(Field{Name: "machines", Group: groupCluster, Default: "3", Min: 1, Max: maxMachines, Help: "number of nodes, each with its own CPUs and log disk"}, func(r *Run) *int { return &r.Machines }),
		choice(Field{
			Name: "replication", Group: groupCluster, Default: "raft",
			Choices: func() []string { return []string{"raft", "quorum", "none"} },
			Help:    "log replication: raft (hashicorp/raft in virtual time), quorum (a faster model without failures) or none",
		}, func(r *Run) *string { return &r.Replication }),
		leaderSyncField(),
		choice(Field{
			Name: "placement", Group: groupCluster, Default: "hash",
			Choices: func() []string { return []string{"hash", "range"} },
			Help:    "partitioning of keys across shards: hash or range",
		}, func(r *Run) *string { return &r.Placement }),
		choice(Field{
			Name: "commit", Group: groupCluster, Default: "default",
			Choices: commitNames,
			Help:    "atomic commit protocol (see: simulate list commits); default is two-phase, or coordinator-log for calvin",
		}, func(r *Run) *string { return &r.Commit }),
		readPathField(),
		stalenessField(),
		networkField(),
		leadersField(),
		clientZonesField(),
		decimal(Field{Name: "loss", Group: groupCluster, Default: "0", Max: 0.9, Help: "packet loss probability; lost messages are retransmitted"}, func(r *Run) *float64 { return &r.Loss }),
		perSecond(Field{Name: "bandwidth", Group: groupCluster, Help: "link bandwidth per direction, in bytes/s; 0 = unlimited (default: set by --network)"}, func(r *Run) *int64 { return &r.Bandwidth }),
		whole(Field{Name: "cpus", Group: groupCluster, Default: "4", Max: 4096, Help: "CPUs per node; 0 = unlimited"}, func(r *Run) *int { return &r.CPUs }),
		choice(Field{
			Name: "serve", Group: groupCluster, Default: "arrived",
			Choices: func() []string { return []string{"arrived", "granted"} },
			Help:    "when an operation uses CPU and data disks: arrived (before concurrency control) or granted (after it)",
		}, func(r *Run) *string { return &r.Serve }),
		admissionField(),
		dist(Field{Name: "cpu-op", Group: groupCluster, Default: "exp:20µs", Help: "CPU time per operation (distribution)"}, func(r *Run) *rng.Dist { return &r.CPUOp }),
		dist(Field{Name: "cpu-commit", Group: groupCluster, Default: "exp:20µs", Help: "CPU time per commit, prepare or commit decision (distribution)"}, func(r *Run) *rng.Dist { return &r.CPUCommit }),
		duration(Field{Name: "cpu-check", Group: groupCluster, Default: "3µs", Help: "CPU time per row lock, validation or timestamp check"}, func(r *Run) *time.Duration { return &r.CPUCheck }),
		duration(Field{Name: "cpu-step", Group: groupCluster, Default: "100ns", Help: "CPU time per entry traversed in a lock queue, version chain or conflict list"}, func(r *Run) *time.Duration { return &r.CPUStep }),
		batchChecksField(),
		dist(Field{Name: "fsync", Group: groupCluster, Default: "lognormal:500µs,0.3", Help: "log disk fsync latency (distribution)"}, func(r *Run) *rng.Dist { return &r.Fsync }),
		perSecond(Field{Name: "disk-bandwidth", Group: groupCluster, Default: "500MB", Help: "log disk bandwidth, in bytes/s; 0 = unlimited"}, func(r *Run) *int64 { return &r.DiskBandwidth }),
		dist(Field{Name: "page-io", Group: groupCluster, Default: "0s", Help: "data disk latency per page read or write (distribution); 0s = in-memory database"}, func(r *Run) *rng.Dist { return &r.PageIO }),
		paged(whole(Field{Name: "data-disks", Group: groupCluster, Default: "1", Max: 4096, Help: "data disks per node, each with its own queue; 0 = unlimited"}, func(r *Run) *int { return &r.DataDisks })),
		paged(decimal(Field{Name: "buffer-hits", Group: groupCluster, Default: "0", Max: 1, Help: "buffer pool hit ratio"}, func(r *Run) *float64 { return &r.BufferHits })),
		paged(choice(Field{
			Name: "page-writes", Group: groupCluster, Default: "later",
			Choices: func() []string { return []string{"later", "commit"} },
			Help:    "when dirty pages are written: later (in the background, no-force) or commit (before the commit, force)",
		}, func(r *Run) *string { return &r.PageWrites })),
	}
}

func faultFields() []Field {
	return append([]Field{
		faultField(),
		text(Field{
			Name: "crash", Group: groupFaults, Want: crashForm,
			Help: "node crashes, comma-separated: NODE@TIME+DOWN (n1@300ms+2s crashes n1 300ms after the clients start, for 2s), or NODE@TIME for no restart",
		}, func(r *Run) *string { return &r.Crash }),
	}, append(timeoutFields(), serviceFailoverField())...)
}

func measureFields() []Field {
	requests := whole(Field{
		Name: "requests", Group: groupMeasure, Default: strconv.Itoa(fewestRequests), Min: 1, Max: maxCount,
		Help: "requests to measure after the warm-up; the default is a minimum, raised to 40 per client and extended as needed",
	}, func(r *Run) *int { return &r.Requests })
	requests.get = unsetIfZero(requests.get, "0")
	length := duration(Field{
		Name: "duration", Group: groupMeasure, Min: 1,
		Help: "run for this much virtual time, including the warm-up, instead of --requests (default with --fault: until the last fault has healed, plus time to recover)",
	}, func(r *Run) *time.Duration { return &r.Duration })
	length.get = unsetIfZero(length.get, "0s")
	precision := decimal(Field{
		Name: "precision", Group: groupMeasure, Default: "0", Max: 0.5,
		Help: "stop when the 95% confidence interval of throughput is this narrow: 0.05 or 5% means ±5%; 0 = never stop early",
	}, func(r *Run) *float64 { return &r.Precision })
	share := precision.set
	precision.set = func(r *Run, s string) error {
		percent, ok := strings.CutSuffix(s, "%")
		if x, err := parseNumber(percent); ok && err == nil {
			s = strconv.FormatFloat(x/100, 'g', -1, 64)
		}
		return share(r, s)
	}
	starvation := duration(Field{
		Name: "starvation-after", Group: groupMeasure, Min: 1,
		Help: "latency above which a request counts as starved (default: 50 times the uncontended latency of its class)",
	}, func(r *Run) *time.Duration { return &r.StarvationAfter })
	starvation.get = unsetIfZero(starvation.get, "0s")
	return []Field{
		precision,
		requests,
		length,
		duration(Field{
			Name: "warmup", Group: groupMeasure, Default: units.Duration(shortestWarmup),
			Help: "virtual time before measurement starts; the default is a minimum, raised to 8ms per client above 24 clients and extended as needed",
		}, func(r *Run) *time.Duration { return &r.Warmup }),
		extendField(),
		duration(Field{
			Name: "max-virtual-time", Group: groupMeasure, Default: "1h",
			Help: "limit on virtual time after the clients start; a run that reaches it ends with the verdict virtual-time-bound",
		}, func(r *Run) *time.Duration { return &r.MaxVirtualTime }),
		whole(Field{
			Name: "seed", Group: groupMeasure, Default: "1", Max: math.MaxUint64,
			Help: "random seed; the same spec and seed reproduce a run exactly",
		}, func(r *Run) *rng.Seed { return &r.Seed }),
		starvation,
		whole(Field{
			Name: "starvation-attempts", Group: groupMeasure, Default: "10", Min: 1, Max: math.MaxInt32,
			Help: "attempts above which a request counts in the metric starved_by_attempts",
		}, func(r *Run) *int { return &r.StarvationAttempts }),
		boolean(Field{
			Name: "check", Group: groupMeasure, Default: "true",
			Help: "check the history against the isolation level that the protocol guarantees",
		}, func(r *Run) *bool { return &r.Check }),
		only("check", "check true", func(r *Run) bool { return r.Check }, whole(Field{
			Name: "check-window", Group: groupMeasure, Default: "0", Max: maxCount,
			Help: "minimum number of recent transactions that the isolation check retains; the verdict does not depend on it; 0 = automatic",
		}, func(r *Run) *int { return &r.CheckWindow })),
	}
}

func fileFields() []Field {
	return []Field{
		text(Field{
			Name: "data-dir", Group: groupFiles, Outside: true, Want: "a directory",
			Help: "store Raft logs as BoltDB files in this directory instead of in memory; a sweep uses one subdirectory per run",
		}, func(r *Run) *string { return &r.DataDir }),
		text(Field{
			Name: "history", Group: groupFiles, Outside: true, Want: "a file",
			Help: "write the transaction history to this file (see: simulate check); a sweep writes one file per run, such as FILE-01-2pl-uniform.EXT",
		}, func(r *Run) *string { return &r.History }),
	}
}

func unsetIfZero(get func(*Run) string, zero string) func(*Run) string {
	return func(r *Run) string {
		if s := get(r); s != zero {
			return s
		}
		return ""
	}
}

func fieldNamed(name string) (*Field, error) {
	for i := range fieldTable {
		if fieldTable[i].Name == name {
			return &fieldTable[i], nil
		}
	}
	if n := names.Nearest(name, fieldNames()); n != "" {
		return nil, &UnknownField{name, n}
	}
	return nil, &UnknownField{Name: name}
}

func fieldNames() []string {
	known := make([]string, len(fieldTable))
	for i := range fieldTable {
		known[i] = fieldTable[i].Name
	}
	return known
}

// UnknownField is the error for a setting that does not exist.
type UnknownField struct{ Name, Nearest string }

// Error implements error.
func (e *UnknownField) Error() string {
	if e.Nearest != "" {
		return "unknown field \"" + e.Name + "\": did you mean \"" + e.Nearest + "\"?"
	}
	return "unknown field \"" + e.Name + "\": see simulate schema for the valid fields"
}

// timestampFields are the settings of where timestamps come from.
func timestampFields() []Field {
	source := choice(Field{
		Name: "timestamps", Group: groupTimestamps, Default: "counter",
		Choices: func() []string { return client.TimestampSourceNames },
		Help:    "timestamp source: counter (global, zero cost), clock (each client's local clock) or oracle (a central timestamp server)",
	}, nil)
	source.set = func(r *Run, s string) error {
		t, err := client.ParseTimestampSource(s)
		if err != nil {
			return unknownName("timestamps", s, client.TimestampSourceNames)
		}
		r.Timestamps = t
		return nil
	}
	source.get = func(r *Run) string { return r.Timestamps.String() }
	with := func(t client.TimestampSource, f Field) Field {
		return only("timestamps", "timestamps "+t.String(), func(r *Run) bool { return r.Timestamps == t }, f)
	}
	skewed := func(f Field) Field {
		return with(client.FromClock, only("clock-skew", "a clock-skew above 0s", func(r *Run) bool { return r.ClockSkew > 0 }, f))
	}
	return []Field{
		source,
		with(client.FromClock, duration(Field{
			Name: "clock-skew", Group: groupTimestamps, Default: "0s",
			Help: "with --timestamps clock: maximum clock offset; each client's offset is uniform within ± this value",
		}, func(r *Run) *time.Duration { return &r.ClockSkew })),
		skewed(decimal(Field{
			Name: "clock-drift", Group: groupTimestamps, Default: "0", Max: clock.MaxDrift,
			Help: "with --timestamps clock: maximum drift rate, in parts per million; drift reverses at the skew bound",
		}, func(r *Run) *float64 { return &r.ClockDrift })),
		skewed(boolean(Field{
			Name: "clock-catch-up", Group: groupTimestamps, Default: "false",
			Help: "with --timestamps clock: after a timestamp-order abort, a client advances its clock past the shard's highest observed timestamp",
		}, func(r *Run) *bool { return &r.ClockCatchUp })),
		with(client.FromOracle, dist(Field{
			Name: "oracle-service", Group: groupTimestamps, Default: "10µs",
			Help: "with --timestamps oracle: CPU time per timestamp request (distribution)",
		}, func(r *Run) *rng.Dist { return &r.OracleService })),
	}
}

func leaderSyncField() Field {
	f := choice(Field{
		Name: leaderSyncName, Group: groupCluster, Default: syncSerial, omitDefault: true,
		Choices: func() []string { return []string{syncSerial, syncParallel} },
		Help:    "when a leader syncs its log: serial (before it replicates, as hashicorp/raft does) or parallel (while it replicates; the default of systems that do)",
	}, func(r *Run) *string { return &r.LeaderSync })
	f = only("replicas", "more than one replica", func(r *Run) bool { return r.Replicas > 1 }, f)
	return only("replication", "raft or quorum", func(r *Run) bool { return r.Replication != "none" }, f)
}

func batchChecksField() Field {
	return only("protocol", "pipeline, buffered writes, predeclared locks or workload tpcc", (*Run).sendsBatches, choice(Field{
		Name: batchChecksName, Group: groupCluster, Default: checksSerial, omitDefault: true,
		Choices: func() []string { return []string{checksSerial, checksBackground} },
		Help:    "when one message has several operations: serial (each waits for the CPU time of the checks before it) or background (those checks only occupy a CPU)",
	}, func(r *Run) *string { return &r.BatchChecks }))
}

func readPathField() Field {
	return choice(Field{
		Name: "read-path", Group: groupCluster, Default: readPathNames[nodes.ReadLease], omitDefault: true,
		Choices: func() []string { return readPathNames },
		Help:    "who serves reads: the leader, under its lease or after a round of heartbeats (read-index); or, for read-only transactions, the nearest replica (follower)",
	}, func(r *Run) *string { return &r.ReadPath })
}

func stalenessField() Field {
	return only("read-path", "read-path follower", func(r *Run) bool { return r.LeaderReads() == nodes.ReadFollower }, duration(Field{
		Name: "staleness", Group: groupCluster, Default: units.Duration(defaultStaleness), Min: float64(time.Millisecond),
		Help: "with --read-path follower: a read-only transaction sees every write that was acknowledged this long before it began",
	}, func(r *Run) *time.Duration { return &r.Staleness }))
}

func serviceFailoverField() Field {
	f := boolean(Field{
		Name: serviceFailoverName, Group: groupFaults, Default: "true", omitDefault: true,
		Help: "with faults of services or zones: the timestamp oracle and a system's services fail over to standbys in other zones",
	}, func(r *Run) *bool { return &r.ServiceFailover })
	f = only("protocol", "a timestamp oracle, or a system whose services fail over", (*Run).canFailOver, f)
	return only("fault", "a fault of a service or a zone", (*Run).needsStandbys, f)
}

func timeoutFields() []Field {
	timeout := func(name string, least time.Duration, help string, p func(*Run) *time.Duration) Field {
		f := duration(Field{Name: name, Group: groupFaults, Min: float64(least), Help: "with faults: " + help}, p)
		set := f.set
		f.get = unsetIfZero(f.get, "0s")
		f.set = func(r *Run, s string) error {
			if s == "" {
				*p(r) = 0
				return nil
			}
			return set(r, s)
		}
		return only("fault", "a fault plan or a crash", (*Run).HasFaults, f)
	}
	return []Field{
		timeout("election-timeout", leastElectionTimeout,
			"a follower starts an election after 1 to 2 times this long without a heartbeat (default: 1s, more on slow networks)",
			func(r *Run) *time.Duration { return &r.ElectionTimeout }),
		timeout("lease", leastLease,
			"how long a leader serves after a majority last acknowledged it; below the election timeout (default: half of it)",
			func(r *Run) *time.Duration { return &r.Lease }),
		timeout("rpc-timeout", leastRPCTimeout,
			"how long a client or coordinator waits for a silent node (default: 200ms, more on slow or lossy networks)",
			func(r *Run) *time.Duration { return &r.RPCTimeout }),
	}
}

// The values of the setting write-path.
const (
	writeImmediate = "immediate"
	writeBuffered  = "buffered"
)

const leaderSyncName = "leader-sync"

// The values of the setting leader-sync.
const (
	syncSerial   = "serial"
	syncParallel = "parallel"
)

const batchChecksName = "batch-checks"

// The values of the setting batch-checks.
const (
	checksSerial     = "serial"
	checksBackground = "background"
)

const serviceFailoverName = "service-failover"

// readPathNames are the values of the setting read-path, indexed by nodes.ReadPath.
var readPathNames = []string{"lease", "read-index", "follower"}

const defaultStaleness = time.Second
