package spec

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/names"
	"interleave/internal/units"
	"interleave/nodes"
	"interleave/sim/rng"
	"interleave/txnproto/client"
	"interleave/workloads"
	"interleave/workloads/pgbench"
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
var fieldTable = withSeveral(aboutFields(), protocolFields(), timestampFields(), workloadFields(), clientFields(), retryFields(), clusterFields(), measureFields(), fileFields())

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
			Help: "concurrency control, or all (see: simulate list protocols)",
		}, func(r *Run) *string { return &r.Protocol }),
		pairs(Field{
			Name: "param", Group: groupProtocol,
			Help: "parameter of a protocol, PROTOCOL.NAME=VALUE, or NAME=VALUE for every protocol that has it; may be repeated, with another value for more runs",
		}, func(r *Run) *map[string]string { return &r.Param }, nil),
	}
}

func workloadFields() []Field {
	share := func(name, what string) Field {
		return realShort(Field{Name: name, Group: groupWorkload, Max: 1, Help: "share of operations that " + what})
	}
	return []Field{
		choice(Field{
			Name: "workload", Group: groupWorkload, Default: "ycsb", Choices: workloadNames,
			Help: "what the clients do (see: simulate list workloads)",
		}, func(r *Run) *string { return &r.Workload }),
		pairs(Field{
			Name: "workload-param", Group: groupWorkload,
			Help: "parameter of the workload, NAME=VALUE; may be repeated, with another value for more runs",
		}, func(r *Run) *map[string]string { return &r.WorkloadParam }, shorthands),
		ofWorkload(Field{
			Name: "mix", Group: groupWorkload, Choices: func() []string { return []string{"custom", "a", "b", "c", "d", "e", "f"} },
			Help: "YCSB core mix, a to f, with its distribution unless another, or theta, is given; or custom",
		}, KindChoice, nil),
		ofWorkload(Field{
			Name: "distribution", Group: groupWorkload, Default: "uniform,zipfian", Choices: distributionNames,
			Help: "which keys are accessed (see: simulate list distributions)",
		}, KindChoice, nil),
		realShort(Field{
			Name: "theta", Group: groupWorkload, Max: inf,
			Help: "skew of the zipfian distributions: 0.5 is low, 0.8 medium, 0.99 high, 1.2 extreme; of 100000 keys, the hottest gets 0.16 %, 2.2 %, 7.8 % and 20 % of the accesses",
		}),
		wholeShort(Field{Name: "keys", Group: groupWorkload, Min: 1, Max: float64(rng.MaxKeys), Help: "rows in the database at the start"}),
		wholeShort(Field{Name: "ops", Group: groupWorkload, Min: 1, Max: 1e6, Help: "operations of one transaction"}),
		share("read", "read"),
		share("update", "write without reading"),
		share("rmw", "read a row, and then write it; protocols with locks take the exclusive lock at the read"),
		share("insert", "add a row"),
		share("scan", "read a range"),
		ofWorkload(Field{
			Name: "classes", Group: groupWorkload, Want: workloads.ClassForm,
			Help: "transaction classes with their weights, such as short and long",
		}, KindText, nil),
		carried(ofWorkload(Field{
			Name: pgbench.FilesName, Group: groupWorkload, Want: "the texts of files",
			Help: "the texts of the files of SQL that the next two name",
		}, KindText, nil)),
		ofWorkload(Field{
			Name: pgbench.ScriptsName, Group: groupWorkload, Want: "files with + between them",
			Help: "run these scripts of pgbench's, with their weights: transfer.sql@3+report.sql@1 (see docs/sql.md)",
		}, KindText, nil),
		ofWorkload(Field{
			Name: pgbench.SchemaName, Group: groupWorkload, Want: "a file",
			Help: "with --sql, make the tables and their rows by the SQL in this file; without it they are pgbench's own",
		}, KindText, nil),
		wholeShort(Field{Name: "scale", Group: groupWorkload, Min: 1, Max: 1e6, Help: "the variable :scale of SQL scripts, and how large pgbench's tables are: 100,000 accounts each"}),
		ofWorkload(Field{
			Name: "holds", Group: groupWorkload, Want: "a query in SQL",
			Help: "with --sql, a query whose one value must be true in the end, such as 'select sum(balance) = 3000 from accounts'",
		}, KindText, nil),
		{
			Name: "ycsb-file", Group: groupWorkload, Kind: KindText, Outside: true, Want: "a file",
			Help: "take the workload from a property file of YCSB's; other settings override it",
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
			Help: "clients, each with one request open at a time; open loop: requests served at a time",
		}, func(r *Run) *int { return &r.Clients }),
		choice(Field{
			Name: "logic", Group: groupClients, Default: "client", Many: true,
			Choices: func() []string { return []string{"client", "node"} },
			Help:    "where transactions run: at the client, with a message for each operation, or at a node, with one for the whole transaction",
		}, func(r *Run) *string { return &r.Logic }),
		boolean(Field{
			Name: "pipeline", Group: groupClients, Default: "false",
			Help: "operations of a transaction that do not need each other's results go out together, to all their shards at once",
		}, func(r *Run) *bool { return &r.Pipeline }),
		only("rate", "rate 0, a closed loop", func(r *Run) bool { return r.Rate == 0 }, dist(Field{
			Name: "think", Group: groupClients, Default: "0s",
			Help: "a client's pause between two requests, a distribution",
		}, func(r *Run) *rng.Dist { return &r.Think })),
		decimal(Field{
			Name: "rate", Group: groupClients, Default: "0", Max: 1e9,
			Help: "open loop: requests that arrive per virtual second (Poisson); 0 is a closed loop",
		}, func(r *Run) *float64 { return &r.Rate }),
		only("rate", "a rate above 0", func(r *Run) bool { return r.Rate > 0 }, whole(Field{
			Name: "max-open", Group: groupClients, Default: "10000", Min: 1, Max: maxClients,
			Help: "open loop: requests open at a time; those beyond are turned away and counted",
		}, func(r *Run) *int { return &r.MaxOpen })),
		only("rate", "rate 0, a closed loop", func(r *Run) bool { return r.Rate == 0 }, whole(Field{
			Name: "per-client", Group: groupClients, Default: "0", Max: 1e6,
			Help: "requests of each client, which then stops; all clients begin at once; 0 is no end",
		}, func(r *Run) *int { return &r.PerClient })),
		whole(Field{
			Name: "mpl", Group: groupClients, Default: "0", Max: maxClients,
			Help: "multiprogramming limit: requests let in at a time; with mpl-keep, the connections that clients share; 0 is no limit",
		}, func(r *Run) *int { return &r.MPL }),
		only("mpl", "an mpl above 0", func(r *Run) bool { return r.MPL > 0 }, boolean(Field{
			Name: "mpl-keep", Group: groupClients, Default: "false",
			Help: "with mpl: a request keeps its place while it waits for its next attempt, instead of queueing again",
		}, func(r *Run) *bool { return &r.KeepPlace })),
	}
}

func retryFields() []Field {
	policy := choice(Field{
		Name: "retry", Group: groupRetry, Default: "exponential",
		Choices: func() []string { return client.RetryPolicyNames },
		Help:    "how an aborted request is tried again; adaptive waits about as long as requests take, at most backoff-max",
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
			Help: "wait before the first retry",
		}, func(r *Run) *time.Duration { return &r.Backoff }), client.RetryFixed, client.RetryExponential, client.RetryAdaptive),
		with(duration(Field{
			Name: "backoff-max", Group: groupRetry, Default: "100ms",
			Help: "longest wait before a retry",
		}, func(r *Run) *time.Duration { return &r.BackoffMax }), client.RetryExponential, client.RetryAdaptive),
		with(decimal(Field{
			Name: "jitter", Group: groupRetry, Default: "0.5", Max: 1,
			Help: "share of the wait that is random",
		}, func(r *Run) *float64 { return &r.Jitter }), client.RetryFixed, client.RetryExponential),
		whole(Field{
			Name: "max-attempts", Group: groupRetry, Default: "0", Max: math.MaxInt32,
			Help: "attempts after which a request is given up; 0 is no bound",
		}, func(r *Run) *int { return &r.MaxAttempts }),
		boolean(Field{
			Name: "fresh-keys", Group: groupRetry, Default: "false",
			Help: "a retry is another transaction of its class, with other keys, instead of the same one again",
		}, func(r *Run) *bool { return &r.FreshKeys }),
	}
}

// paged adds to a field of the data disks that there must be some.
func paged(f Field) Field {
	return only("page-io", "a page-io above 0s", func(r *Run) bool { return !r.PageIO.IsZero() }, f)
}

func clusterFields() []Field {
	return []Field{
		whole(Field{Name: "shards", Group: groupCluster, Default: "3", Min: 1, Max: maxMachines, Help: "partitions of the keys, each a replicated log"}, func(r *Run) *int { return &r.Shards }),
		only("replication", "raft or quorum", func(r *Run) bool { return r.Replication != "none" },
			whole(Field{Name: "replicas", Group: groupCluster, Default: "3", Min: 1, Max: 99, idle: "1", Help: "copies of each shard, on different machines"}, func(r *Run) *int { return &r.Replicas })),
		whole(Field{Name: "machines", Group: groupCluster, Default: "3", Min: 1, Max: maxMachines, Help: "machines, each with processors and a log disk"}, func(r *Run) *int { return &r.Machines }),
		choice(Field{
			Name: "replication", Group: groupCluster, Default: "raft",
			Choices: func() []string { return []string{"raft", "quorum", "none"} },
			Help:    "hashicorp/raft in virtual time, its fast model, or a single copy",
		}, func(r *Run) *string { return &r.Replication }),
		choice(Field{
			Name: "placement", Group: groupCluster, Default: "hash",
			Choices: func() []string { return []string{"hash", "range"} },
			Help:    "how keys are divided among the shards",
		}, func(r *Run) *string { return &r.Placement }),
		choice(Field{
			Name: "commit", Group: groupCluster, Default: "default",
			Choices: func() []string { return nodes.CommitNames },
			Help:    "how several shards commit: two-phase, or by the coordinator's log alone; default is the protocol's own",
		}, func(r *Run) *string { return &r.Commit }),
		choice(Field{
			Name: "network", Group: groupCluster, Default: "lan", Choices: networkNames, Times: true,
			Help: "latencies between the machines (see: simulate list networks), or the time of each message, a distribution",
		}, func(r *Run) *string { return &r.Network }),
		decimal(Field{Name: "loss", Group: groupCluster, Default: "0", Max: 0.9, Help: "share of transmissions that are lost and sent again"}, func(r *Run) *float64 { return &r.Loss }),
		perSecond(Field{Name: "bandwidth", Group: groupCluster, Help: "of a link in one direction, bytes per second; 0 is no limit, and the network's own is the default"}, func(r *Run) *int64 { return &r.Bandwidth }),
		whole(Field{Name: "cpus", Group: groupCluster, Default: "4", Max: 4096, Help: "processors of a machine; 0 is as many as anybody wants"}, func(r *Run) *int { return &r.CPUs }),
		choice(Field{
			Name: "serve", Group: groupCluster, Default: "arrived",
			Choices: func() []string { return []string{"arrived", "granted"} },
			Help:    "when processors and data disks serve an operation: when it has arrived, or when its protocol has granted it",
		}, func(r *Run) *string { return &r.Serve }),
		dist(Field{Name: "cpu-op", Group: groupCluster, Default: "exp:20µs", Help: "processor time of an operation, a distribution"}, func(r *Run) *rng.Dist { return &r.CPUOp }),
		dist(Field{Name: "cpu-commit", Group: groupCluster, Default: "exp:20µs", Help: "processor time of a commit, prepare or decision, a distribution"}, func(r *Run) *rng.Dist { return &r.CPUCommit }),
		duration(Field{Name: "cpu-check", Group: groupCluster, Default: "3µs", Help: "processor time of each row that the protocol locks, validates or compares by timestamps"}, func(r *Run) *time.Duration { return &r.CPUCheck }),
		duration(Field{Name: "cpu-step", Group: groupCluster, Default: "100ns", Help: "processor time of each entry that it passes: of a queue, of a row's versions, of a list of conflicts"}, func(r *Run) *time.Duration { return &r.CPUStep }),
		dist(Field{Name: "fsync", Group: groupCluster, Default: "lognormal:500µs,0.3", Help: "time of a disk sync, a distribution"}, func(r *Run) *rng.Dist { return &r.Fsync }),
		perSecond(Field{Name: "disk-bandwidth", Group: groupCluster, Default: "500MB", Help: "of a log disk, bytes per second; 0 is no limit"}, func(r *Run) *int64 { return &r.DiskBandwidth }),
		dist(Field{Name: "page-io", Group: groupCluster, Default: "0s", Help: "time in which a data disk reads or writes a page, a distribution; 0s: all rows are in memory"}, func(r *Run) *rng.Dist { return &r.PageIO }),
		paged(whole(Field{Name: "data-disks", Group: groupCluster, Default: "1", Max: 4096, Help: "data disks of a machine, each with a queue of its own; 0 is as many as anybody wants"}, func(r *Run) *int { return &r.DataDisks })),
		paged(decimal(Field{Name: "buffer-hits", Group: groupCluster, Default: "0", Max: 1, Help: "share of page reads that find their page in memory"}, func(r *Run) *float64 { return &r.BufferHits })),
		paged(choice(Field{
			Name: "page-writes", Group: groupCluster, Default: "later",
			Choices: func() []string { return []string{"later", "commit"} },
			Help:    "when changed pages are written: later, when nobody waits for them, or before their transaction is committed",
		}, func(r *Run) *string { return &r.PageWrites })),
		text(Field{
			Name: "crash", Group: groupCluster, Want: crashForm,
			Help: "stop nodes: NODE@TIME+DOWN, such as n1@300ms+2s (from when the clients begin), or NODE@TIME for good; several separated by commas",
		}, func(r *Run) *string { return &r.Crash }),
	}
}

func measureFields() []Field {
	requests := whole(Field{
		Name: "requests", Group: groupMeasure, Default: strconv.Itoa(fewestRequests), Min: 1, Max: maxCount,
		Help: "requests to measure after the warm-up; unless given, a minimum (at least 40 per client) that the run extends",
	}, func(r *Run) *int { return &r.Requests })
	requests.get = unsetIfZero(requests.get, "0")
	length := duration(Field{
		Name: "duration", Group: groupMeasure, Min: 1,
		Help: "end after this virtual time, warm-up included, instead of --requests",
	}, func(r *Run) *time.Duration { return &r.Duration })
	length.get = unsetIfZero(length.get, "0s")
	precision := decimal(Field{
		Name: "precision", Group: groupMeasure, Default: "0", Max: 0.5,
		Help: "end as soon as the throughput is known so well: 0.05 or 5% is a 95 % interval of ±5 %; 0 goes on to the end",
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
		Help: "response time beyond which a request is starved; by default, 50 times the uncontended latency of its class",
	}, func(r *Run) *time.Duration { return &r.StarvationAfter })
	starvation.get = unsetIfZero(starvation.get, "0s")
	return []Field{
		precision,
		requests,
		length,
		duration(Field{
			Name: "warmup", Group: groupMeasure, Default: units.Duration(shortestWarmup),
			Help: "virtual time before measurement starts; unless given, a minimum (8ms per client above 24 clients) that the run extends",
		}, func(r *Run) *time.Duration { return &r.Warmup }),
		extendField(),
		duration(Field{
			Name: "max-virtual-time", Group: groupMeasure, Default: "1h",
			Help: "end a run that takes longer from when its clients begin, with the verdict virtual-time-bound",
		}, func(r *Run) *time.Duration { return &r.MaxVirtualTime }),
		whole(Field{
			Name: "seed", Group: groupMeasure, Default: "1", Max: math.MaxUint64,
			Help: "root of all randomness: same spec, same seed, same run",
		}, func(r *Run) *rng.Seed { return &r.Seed }),
		starvation,
		whole(Field{
			Name: "starvation-attempts", Group: groupMeasure, Default: "10", Min: 1, Max: math.MaxInt32,
			Help: "a request with more attempts counts in the metric starved_by_attempts",
		}, func(r *Run) *int { return &r.StarvationAttempts }),
		boolean(Field{
			Name: "check", Group: groupMeasure, Default: "true",
			Help: "prove from the history that the promised isolation was kept",
		}, func(r *Run) *bool { return &r.Check }),
		only("check", "check true", func(r *Run) bool { return r.Check }, whole(Field{
			Name: "check-window", Group: groupMeasure, Default: "0", Max: maxCount,
			Help: "check in overlapping windows of so many requests; 0 checks the whole history",
		}, func(r *Run) *int { return &r.CheckWindow })),
	}
}

func fileFields() []Field {
	return []Field{
		text(Field{
			Name: "data-dir", Group: groupFiles, Outside: true, Want: "a directory",
			Help: "keep raft's logs in BoltDB files in this directory instead of memory; of several runs, each in a directory of its own in it",
		}, func(r *Run) *string { return &r.DataDir }),
		text(Field{
			Name: "history", Group: groupFiles, Outside: true, Want: "a file",
			Help: "write the history to this file (see: simulate check); several runs write one each, FILE-01-2pl-uniform and so on, an extension last",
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
	return "unknown field \"" + e.Name + "\": simulate schema lists those that exist"
}
