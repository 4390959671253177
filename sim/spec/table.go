package spec

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/cpushare"
	"interleave/internal/base/message"
	"interleave/internal/base/names"
	"interleave/internal/base/settingtable"
	"interleave/internal/base/units"
	"interleave/internal/kernel/clock"
	"interleave/internal/kernel/rng"
	"interleave/sim/spec/unknownfield"
	"interleave/txnproto/engine/client"
	"interleave/workloads"
	"interleave/workloads/pgbench"
	"interleave/workloads/sql"
)

// These are the groups of fields, in the order of the help.
const (
	groupMetadata   = "Experiment"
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

// These are the names and values of settings that other code refers to.
const (
	writeImmediate = "immediate"
	writeBuffered  = "buffered"

	readLease    = "lease"
	readIndex    = "read-index"
	readFollower = "follower"

	initialLeadersName = "initial-leaders"
	leadersElected     = "elected"
	leadersPreset      = "preset"

	leaderSyncName = "leader-sync"
	syncSerial     = "serial"
	syncParallel   = "parallel"

	batchChecksName  = "batch-checks"
	checksSerial     = "serial"
	checksBackground = "background"

	dedicatedName       = "dedicated-clients"
	serviceFailoverName = "service-failover"
)

// These are the defaults that other code computes with.
var (
	defaultStaleness = parsedDefault("staleness", time.ParseDuration)
	defaultReplicas  = parsedDefault("replicas", strconv.Atoi)
	baseRequests     = parsedDefault("requests", strconv.Atoi)
	baseWarmup       = parsedDefault("warmup", time.ParseDuration)
	baseClients      = parsedDefault("clients", strconv.Atoi) // the base values apply up to this number of clients
)

func parsedDefault[T any](setting string, parse func(string) (T, error)) T {
	value, err := parse(settingtable.Default(setting))
	if err != nil {
		panic(fmt.Sprintf("spec: the default of %s: %v", setting, err))
	}
	return value
}

// These limits keep a typing error from creating a run that does not fit in memory.
const (
	maxClients  = 10_000_000
	maxMachines = 1000
	maxCount    = 1e12
	maxRuns     = 100_000 // runs of a sweep, and values of one setting
)

// shorthands is the set of workload parameters that have a setting of their own.
var shorthands = map[string]bool{}

// Fields returns the settings that have flags, in the order of the help and of a printed spec. It
// omits the metadata of a spec file, and the embedded SQL.
func Fields() []Field {
	return slices.DeleteFunc(slices.Clone(fieldTable), func(f Field) bool { return f.About || f.embedded })
}

// fieldTable binds each row of package settingtable to its syntax, its help and its field of Run, and adds the metadata and
// the file paths. The comment of that package says how to add a setting.
var fieldTable = newTable(metadataFields(), protocolFields(), timestampFields(), workloadFields(), clientFields(), retryFields(), clusterFields(), faultFields(), measureFields(), fileFields())

// table is a list of settings.
type table []Field

// newTable concatenates groups of fields, and binds them to their rows. It makes the settings that affect a run
// sweepable. It adds to each field's help the heading of its first requirement, and whether a system can fix it.
func newTable(groups ...[]Field) table {
	t := slices.Concat(groups...)
	for i := range t {
		f := &t[i]
		if !f.Outside {
			f.row = settingtable.Named(f.Name)
			f.Default, f.requires = f.row.Default, requirementsOf(f.row)
		}
		f.Many = f.Many || !f.Outside && !f.single && f.Kind != KindMap
		if f.help == nil {
			f.help = message.Text(f.Help)
		}
		if len(f.requires) > 0 && f.requires[0].Heading != nil {
			f.help = message.Sprintf("%v: %v", f.requires[0].Heading, f.help)
		}
		if f.row.Fixable {
			f.help = message.Sprintf("%v; a system's model may fix it", f.help)
		}
		f.Help = f.help.String()
	}
	return t
}

// RunSettings returns the names of the settings that define a run, which excludes metadata and file
// paths.
func RunSettings() []string { return fieldTable.names(func(f *Field) bool { return !f.Outside }) }

// names returns the names of the selected settings.
func (t table) names(selected func(*Field) bool) []string {
	var names []string
	for i := range t {
		if selected(&t[i]) {
			names = append(names, t[i].Name)
		}
	}
	return names
}

func protocolFields() []Field {
	return []Field{
		choiceField(Field{
			Name: "protocol", Group: groupProtocol, Choices: protocolNames,
			help: message.Sprintf("concurrency control protocols (algorithms), or all%v", seeList("protocols")),
		}, func(r *Run) *string { return &r.Protocol }),
		mapField(Field{
			Name: "param", Group: groupProtocol,
			Help: "parameter of a protocol or policy: OWNER.NAME=VALUE, or NAME=VALUE for every one that has it; repeat with other values to sweep",
		}, func(r *Run) *map[string]string { return &r.Param }, nil),
	}
}

func timestampFields() []Field {
	return []Field{
		enumField(Field{
			Name: "timestamps", Group: groupTimestamps, alternatives: usualValues,
			Help: "timestamp source: counter (global, zero cost), clock (each client's local clock) or oracle (a central timestamp server)",
		}, client.TimestampSourceNames, func(r *Run) *client.TimestampSource { return &r.Timestamps }),
		durationField(Field{
			Name: "clock-skew", Group: groupTimestamps, alternatives: usualOr("20ms"),
			enabledBy: Change{Setting: "timestamps", Value: client.FromClock.String()},
			Help:      "maximum clock offset; each client's offset is uniform within ± this value; the default is " + units.Duration(systemClockSkew) + " for spanner, cockroach and tapir, which always use clocks",
		}, func(r *Run) *time.Duration { return &r.ClockSkew }),
		floatField(Field{
			Name: "clock-drift", Group: groupTimestamps, alternatives: usualOr("200"), Max: clock.MaxDrift,
			Help: "maximum drift rate, in parts per million; drift reverses at the skew bound",
		}, func(r *Run) *float64 { return &r.ClockDrift }),
		boolField(Field{
			Name: "clock-catch-up", Group: groupTimestamps, alternatives: usualValues,
			Help: "after a timestamp-order abort, a client advances its clock past the shard's highest observed timestamp",
		}, func(r *Run) *bool { return &r.ClockCatchUp }),
		distField(Field{
			Name: "oracle-service", Group: groupTimestamps, alternatives: usualValues,
			Help: "CPU time per timestamp request (distribution)",
		}, func(r *Run) *rng.Dist { return &r.OracleService }),
	}
}

func workloadFields() []Field {
	fraction := func(name, what string) Field {
		return shorthandField(KindNumber, Field{Name: name, Group: groupWorkload, Max: 1, Help: "fraction of operations that " + what})
	}
	rmw := fraction("rmw", "are read-modify-writes; locking protocols take the exclusive lock at the read")
	rmw.alternatives = otherReadShares
	return []Field{
		choiceField(Field{
			Name: "workload", Group: groupWorkload, Choices: workloadNames,
			help: message.Sprintf("workload to run%v", seeList("workloads")),
		}, func(r *Run) *string { return &r.Workload }),
		mapField(Field{
			Name: "workload-param", Group: groupWorkload,
			Help: "workload parameter: NAME=VALUE; repeat with other values to sweep",
		}, func(r *Run) *map[string]string { return &r.WorkloadParam }, shorthands),
		shorthandField(KindChoice, Field{
			Name: "mix", Group: groupWorkload, Choices: oneOf("custom", "a", "b", "c", "d", "e", "f"),
			Help: "YCSB core workload a to f, or custom; a core workload also sets the key distribution, unless distribution or theta is given",
		}),
		shorthandField(KindChoice, Field{
			Name: "distribution", Group: groupWorkload, Choices: distributionNames,
			help: message.Sprintf("key access distribution; the parameter of one, such as %v, selects it%v", message.Setting("theta"), seeList("distributions")),
		}),
		shorthandField(KindNumber, Field{
			Name: "theta", Group: groupWorkload, alternatives: listed("0.6", "0.99"), Max: math.Inf(1), Want: "a number of at least 0",
			Help: "Zipfian skew, which raises contention on hot keys: 0.5 is low, 0.8 medium, 0.99 high, 1.2 extreme (the hottest of 100,000 keys gets 0.16%, 2.2%, 7.8% and 20% of accesses)",
		}),
		shorthandField(KindWhole, Field{Name: "keys", Group: groupWorkload, alternatives: scaledBy(10), Min: 1, Max: float64(rng.MaxKeys), Help: "initial number of rows (records), where fewer mean more contention"}),
		shorthandField(KindWhole, Field{Name: "ops", Group: groupWorkload, alternatives: scaledBy(2.5), Min: 1, Max: 1e6, Help: "operations per transaction"}),
		fraction("read", "are reads"),
		fraction("update", "are blind writes"),
		rmw,
		fraction("insert", "are inserts"),
		fraction("scan", "are range scans"),
		shorthandField(KindText, Field{
			Name: "classes", Group: groupWorkload, Want: workloads.ClassForm,
			Help: "weighted classes of transactions, short or long, each with its own ops, operation fractions, keys, theta, op-think and cpu-op",
		}),
		shorthandField(KindText, Field{
			Name: pgbench.FilesName, Group: groupWorkload, Want: "file contents", embedded: true,
			Help: "embedded contents of the SQL scripts and the schema file",
		}),
		shorthandField(KindText, Field{
			Name: pgbench.ScriptsName, Group: groupWorkload, Want: "file names separated by +",
			Help: "pgbench scripts to run, with optional weights: transfer.sql@3+report.sql@1 (see docs/reference/sql.md)",
		}),
		shorthandField(KindText, Field{
			Name: pgbench.SchemaName, Group: groupWorkload, Want: "a file",
			help: message.Sprintf("with %v: file that creates and populates the tables (default: the pgbench tables)", message.Setting("sql")),
		}),
		shorthandField(KindWhole, Field{Name: "scale", Group: groupWorkload, alternatives: usualValues, Min: 1, Max: 1e6, Help: "scale factor: sets :scale in SQL scripts; the pgbench tables have 100,000 accounts per unit"}),
		shorthandField(KindText, Field{
			Name: "holds", Group: groupWorkload, Want: "an SQL query",
			help: message.Sprintf(`with %v: invariant to check after the run, as a query that returns true, such as "select sum(balance) = 3000 from accounts"`, message.Setting("sql")),
		}),
		shorthandField(KindText, Field{
			Name: pgbench.StartName, Group: groupWorkload, Want: "a date and time",
			help: message.Sprintf("with %v: date and time at which now() starts, in UTC (default: %s)", message.Setting("sql"), sql.DefaultStart),
		}),
		{
			Name: "ycsb-file", Group: groupWorkload, Kind: KindText, Outside: true, Want: "a file",
			Help: "read the workload from a YCSB property file; other settings override it",
			// The parser reads the file as soon as it is named, so a Run stores nothing.
			set: func(*Run, string) error { return nil },
			get: func(*Run) string { return "" },
		},
	}
}

func clientFields() []Field {
	return []Field{
		clientsField(),
		subjectToField(),
		choiceField(Field{
			Name: "logic", Group: groupClients, alternatives: usualValues,
			Choices: oneOf("client", "node"),
			Help:    "where transaction logic runs: client (interactive, one round trip per operation) or node (stored procedure, one per transaction or SQL statement; the default of calvin, aria, slog, detock, janus and SQL)",
		}, func(r *Run) *string { return &r.Logic }),
		boolField(Field{
			Name: "pipeline", Group: groupClients, alternatives: usualValues,
			Help: "send a transaction's independent operations to their shards in parallel",
		}, func(r *Run) *bool { return &r.Pipeline }),
		choiceField(Field{
			Name: "write-path", Group: groupClients, alternatives: usualValues,
			Choices: oneOf(writeImmediate, writeBuffered),
			Help:    "when writes are sent to their shards: immediate (one round trip each) or buffered (with the commit request)",
		}, func(r *Run) *string { return &r.WritePath }),
		priorityField(),
		distField(Field{
			Name: "think", Group: groupClients, alternatives: usualOr("exp:10ms"), load: true,
			Help: "think time between a client's requests (distribution)",
		}, func(r *Run) *rng.Dist { return &r.Think }),
		floatField(Field{
			Name: "rate", Group: groupClients, Max: 1e9, load: true,
			Help: "open-loop Poisson arrival rate, in transactions per second of virtual time; 0 = closed loop",
		}, func(r *Run) *float64 { return &r.Rate }),
		addClientsField(),
		intField(Field{
			Name: maxOpenName, Group: groupClients, Min: 1, Max: maxClients, load: true,
			Help: "maximum outstanding requests; further arrivals are rejected and counted; unless it is given, it rises to twice the number of clients",
		}, func(r *Run) *int { return &r.MaxOpen }),
		intField(Field{
			Name: "per-client", Group: groupClients, Max: 1e6, load: true,
			Help: "requests per client, with all clients starting together; 0 = unlimited",
		}, func(r *Run) *int { return &r.PerClient }),
		boolField(Field{
			Name: dedicatedName, Group: groupClients, load: true,
			Help: "divide the clients among the transaction classes by weight, instead of the requests; each class gets at least one client",
		}, func(r *Run) *bool { return &r.DedicatedClients }),
		intField(Field{
			Name: "mpl", Group: groupClients, alternatives: otherLimits, Max: maxClients, load: true,
			help: message.Sprintf("multiprogramming level, or admission limit: maximum concurrent requests; with %v, the connection pool size; 0 = unlimited", message.Setting("mpl-keep")),
		}, func(r *Run) *int { return &r.MPL }),
		boolField(Field{
			Name: "mpl-keep", Group: groupClients, alternatives: usualValues, load: true,
			Help: "a request holds its slot during retry backoff instead of queueing again",
		}, func(r *Run) *bool { return &r.KeepPlace }),
		admissionOrderField(),
		phasesField(),
	}
}

func retryFields() []Field {
	return []Field{
		retryField(),
		durationField(Field{
			Name: "backoff", Group: groupRetry, alternatives: scaledBy(10),
			help: message.Sprintf("delay before the first retry, before %v shortens it", message.Setting("jitter")),
		}, func(r *Run) *time.Duration { return &r.Backoff }),
		durationField(Field{
			Name: "backoff-max", Group: groupRetry, alternatives: scaledBy(10),
			Help: "maximum delay before a retry; the default rises to ten first backoffs, and to ten round trips if one exceeds it",
		}, func(r *Run) *time.Duration { return &r.BackoffMax }),
		backoffFactorField(),
		floatField(Field{
			Name: "jitter", Group: groupRetry, alternatives: listed("0", "1"), Max: 1,
			Help: "each retry delay is shortened at random by up to this fraction",
		}, func(r *Run) *float64 { return &r.Jitter }),
		intField(Field{
			Name: "max-attempts", Group: groupRetry, alternatives: usualOr("10"), Max: math.MaxInt32,
			Help: "retry limit: maximum attempts per request, which is one more than its retries; 0 = unlimited",
		}, func(r *Run) *int { return &r.MaxAttempts }),
		attemptTimeoutField(),
		deadlineField(),
		boolField(Field{
			Name: "fresh-keys", Group: groupRetry, alternatives: usualValues,
			Help: "retry with a new transaction of the same class, on newly drawn keys",
		}, func(r *Run) *bool { return &r.FreshKeys }),
		timerSlackField(),
		retryBufferField(),
		retryDiscountField(),
	}
}

func clusterFields() []Field {
	return []Field{
		intField(Field{
			Name: "shards", Group: groupCluster, alternatives: usualValues, Min: 1, Max: maxMachines,
			Help: "number of shards (partitions), each with its own replicated log",
		}, func(r *Run) *int { return &r.Shards }),
		intField(Field{Name: "replicas", Group: groupCluster, alternatives: otherReplicas, Min: 1, Max: 99, neutral: "1", Help: "replicas per shard (replication factor), each on a different node"}, func(r *Run) *int { return &r.Replicas }),
		intField(Field{Name: "machines", Group: groupCluster, alternatives: listed("12"), Min: 1, Max: maxMachines, Help: "number of nodes (servers or sites), each with its own CPUs and log disk"}, func(r *Run) *int { return &r.Machines }),
		choiceField(Field{
			Name: "replication", Group: groupCluster,
			Choices: oneOf("raft", "quorum", "none"),
			Help:    "log replication: raft (hashicorp/raft in virtual time), quorum (its exact, faster model, without failures) or none",
		}, func(r *Run) *string { return &r.Replication }),
		choiceField(Field{
			Name: initialLeadersName, Group: groupCluster,
			Choices: oneOf(leadersElected, leadersPreset),
			Help:    "elected (the run equals that under raft) or preset (no election, which only approximates raft; the default up to version 0.4)",
		}, func(r *Run) *string { return &r.InitialLeaders }),
		choiceField(Field{
			Name: leaderSyncName, Group: groupCluster, alternatives: usualValues,
			Choices: oneOf(syncSerial, syncParallel),
			Help:    "when a leader syncs its log: serial (before it replicates, as hashicorp/raft does) or parallel (while it replicates; the default of systems that do, and of the protocols compared with them)",
		}, func(r *Run) *string { return &r.LeaderSync }),
		logWritesField(),
		rpcsInFlightField(),
		choiceField(Field{
			Name: "placement", Group: groupCluster, alternatives: usualValues,
			Choices: oneOf("hash", "range"),
			Help:    "partitioning of keys across shards: hash or range",
		}, func(r *Run) *string { return &r.Placement }),
		choiceField(Field{
			Name: "commit", Group: groupCluster, alternatives: otherCommits,
			Choices: commitNames,
			help:    message.Sprintf("atomic commit protocol%v; default is two-phase, or coordinator-log for aria; calvin has none, or coordinator-log with %v", seeList("commits"), message.SettingValue("logic", "client")),
		}, func(r *Run) *string { return &r.Commit }),
		choiceField(Field{
			Name: "read-path", Group: groupCluster, alternatives: usualValues,
			Choices: oneOf(readLease, readIndex, readFollower),
			Help:    "who serves reads: the leader, under its lease or after a round of heartbeats (read-index); or, for read-only transactions, the nearest replica (follower)",
		}, func(r *Run) *string { return &r.ReadPath }),
		durationField(Field{
			Name: "staleness", Group: groupCluster, alternatives: usualValues, Min: float64(time.Millisecond),
			Help: "a read-only transaction sees every write that was acknowledged this long before it began",
		}, func(r *Run) *time.Duration { return &r.Staleness }),
		regionsField(),
		networkField(),
		regionDelayField(),
		localLatencyField(),
		leadersField(),
		followersField(),
		clientZonesField(),
		fullReplicationField(),
		orderingZoneField(),
		floatField(Field{Name: "loss", Group: groupCluster, alternatives: usualOr("0.01"), Max: 0.9, Help: "packet loss probability; lost messages are retransmitted"}, func(r *Run) *float64 { return &r.Loss }),
		lossRecoveryField(),
		retransmitTimeoutField(),
		bandwidthField(Field{Name: "bandwidth", Group: groupCluster, alternatives: otherLinkBandwidths, help: message.Sprintf("link bandwidth per direction, in bytes/s; 0 = unlimited (default: set by %v)", message.Setting("network"))}, func(r *Run) *int64 { return &r.Bandwidth }),
		intField(Field{Name: "cpus", Group: groupCluster, alternatives: otherCPUs, Max: cpushare.MaxCPUs, Help: "CPUs (cores) per node; 0 = unlimited"}, func(r *Run) *int { return &r.CPUs }),
		sharedCPUsField(),
		choiceField(Field{
			Name: "serve", Group: groupCluster, alternatives: usualValues,
			Choices: oneOf("arrived", "granted"),
			help:    message.Sprintf("when an operation costs %v and %v: arrived (before concurrency control) or granted (only once it is allowed to proceed)", message.Setting("cpu-op"), message.Setting("page-io")),
		}, func(r *Run) *string { return &r.Serve }),
		choiceField(Field{
			Name: "admission", Group: groupCluster, alternatives: usualValues, load: true,
			Choices: oneOf("immediate", "idle-cpu"),
			Help:    "when a node starts a new transaction: immediate, or idle-cpu (running transactions and retries go first)",
		}, func(r *Run) *string { return &r.Admission }),
		distField(Field{Name: "cpu-op", Group: groupCluster, alternatives: usualValues, Help: "CPU time per operation, without its messages (distribution)"}, func(r *Run) *rng.Dist { return &r.CPUOp }),
		durationField(Field{Name: "cpu-row", Group: groupCluster, alternatives: usualValues, Help: "CPU time per row that a scan covers"}, func(r *Run) *time.Duration { return &r.CPURow }),
		distField(Field{Name: "cpu-commit", Group: groupCluster, alternatives: usualValues, Help: "CPU time per commit, prepare or commit decision (distribution)"}, func(r *Run) *rng.Dist { return &r.CPUCommit }),
		durationField(Field{Name: "cpu-check", Group: groupCluster, alternatives: usualValues, Help: "CPU time per row lock, validation or timestamp check"}, func(r *Run) *time.Duration { return &r.CPUCheck }),
		durationField(Field{Name: "cpu-step", Group: groupCluster, alternatives: usualValues, Help: "CPU time per entry traversed in a lock queue, version chain or conflict list"}, func(r *Run) *time.Duration { return &r.CPUStep }),
		durationField(Field{Name: "cpu-message", Group: groupCluster, alternatives: usualValues, Help: "CPU time to send or to receive a message, at every node and service"}, func(r *Run) *time.Duration { return &r.CPUMessage }),
		durationField(Field{Name: "cpu-wakeup", Group: groupCluster, alternatives: usualValues, Help: "CPU time to wake the receiver of a message, shared by those that arrive while it waits for a CPU"}, func(r *Run) *time.Duration { return &r.CPUWakeup }),
		durationField(Field{Name: "cpu-apply", Group: groupCluster, alternatives: usualValues, Help: "CPU time for a follower, or etcd's leader, to apply one row of a log entry"}, func(r *Run) *time.Duration { return &r.CPUApply }),
		cpuLogField(),
		cpuSequenceField(),
		cpuScheduleField(),
		latchField(),
		positiveDurationField(Field{
			Name: "gc-interval", Group: groupCluster, alternatives: usualValues,
			Help: "how often shards learn the timestamp of the oldest running transaction, below which they discard versions and read sets",
		}, func(r *Run) *time.Duration { return &r.GCInterval }),
		choiceField(Field{
			Name: batchChecksName, Group: groupCluster, alternatives: usualValues,
			Choices: oneOf(checksSerial, checksBackground),
			help:    message.Sprintf("when one message has several operations: serial (each waits for the %v time of those before it) or background (the CPU spends that time, but they do not wait)", message.Setting("cpu-check")),
		}, func(r *Run) *string { return &r.BatchChecks }),
		distField(Field{Name: "fsync", Group: groupCluster, alternatives: usualValues, Help: "log disk fsync latency (distribution)"}, func(r *Run) *rng.Dist { return &r.Fsync }),
		logSyncsField(),
		diskSyncField(),
		logBatchField(),
		bandwidthField(Field{Name: "disk-bandwidth", Group: groupCluster, alternatives: otherDiskBandwidths, Help: "log disk bandwidth, in bytes/s; 0 = unlimited"}, func(r *Run) *int64 { return &r.DiskBandwidth }),
		distField(Field{Name: "page-io", Group: groupCluster, alternatives: usualOr("100µs"), Help: "data disk latency per page read or write (distribution); 0s = in-memory database"}, func(r *Run) *rng.Dist { return &r.PageIO }),
		intField(Field{Name: "data-disks", Group: groupCluster, alternatives: listed("0"), Max: 4096, Help: "data disks per node, each with its own queue; 0 = unlimited"}, func(r *Run) *int { return &r.DataDisks }),
		floatField(Field{Name: "buffer-hits", Group: groupCluster, alternatives: listed("0", "0.9"), Max: 1, Help: "buffer pool hit ratio"}, func(r *Run) *float64 { return &r.BufferHits }),
		choiceField(Field{
			Name: "page-writes", Group: groupCluster, alternatives: usualValues,
			Choices: oneOf("later", "commit"),
			Help:    "when dirty pages are written: later (in the background, no-force) or commit (before the commit, force)",
		}, func(r *Run) *string { return &r.PageWrites }),
	}
}

// positiveDurationField completes a duration that cannot be 0s. In a Run, 0 stands for its default.
func positiveDurationField(f Field, p func(*Run) *time.Duration) Field {
	f.Min = 1
	f = durationField(f, p)
	f.get = unsetIfZero(f.get, "0s")
	return f
}

func faultFields() []Field {
	return []Field{
		faultField(),
		textField(Field{
			Name: "crash", Group: groupFaults, Want: crashForm,
			Help: "node crashes, comma-separated: NODE@TIME+DOWN (n1@300ms+2s crashes n1 300ms after the clients start, for 2s), or NODE@TIME for no restart",
		}, func(r *Run) *string { return &r.Crash }),
		failureDetectionField(),
		timeoutField(Field{
			Name: "election-timeout", Min: float64(minElectionTimeout), alternatives: otherElectionTimeouts,
			Help: "a follower starts an election after 1 to 2 times this long without a heartbeat (default: " + units.Duration(defaultElectionTimeout) + ", more on slow networks)",
		}, func(r *Run) *time.Duration { return &r.ElectionTimeout }),
		timeoutField(Field{
			Name: "lease", Min: float64(minLease), alternatives: shorterLease,
			Help: "how long a leader serves after a majority last acknowledged it; below the election timeout (default: half of it)",
		}, func(r *Run) *time.Duration { return &r.Lease }),
		timeoutField(Field{
			Name: "rpc-timeout", Min: float64(minRPCTimeout), alternatives: otherRPCTimeouts,
			Help: "how long a client or coordinator waits for a silent node (default: " + units.Duration(defaultRPCTimeout) + ", more on slow or lossy networks)",
		}, func(r *Run) *time.Duration { return &r.RPCTimeout }),
		boolField(Field{
			Name: serviceFailoverName, Group: groupFaults, alternatives: usualValues, design: true,
			Help: "the timestamp oracle and a system's services fail over to standbys in other zones",
		}, func(r *Run) *bool { return &r.ServiceFailover }),
	}
}

func measureFields() []Field {
	requests := intField(Field{
		Name: "requests", Group: groupMeasure, Min: 1, Max: maxCount,
		Help: fmt.Sprintf("requests (transactions) to measure after the warm-up; the default is raised to %d per client, and then adapts to the run; a run goes on until it has covered its faults", requestsPerClient),
	}, func(r *Run) *int { return &r.Requests })
	requests.get = unsetIfZero(requests.get, "0")
	length := durationField(Field{
		Name: "duration", Group: groupMeasure, Min: 1,
		help: message.Sprintf("virtual run time, including the warm-up, instead of %v (default with %v: until the last fault has healed, plus time to recover)", message.Setting("requests"), message.Setting("fault")),
	}, func(r *Run) *time.Duration { return &r.Duration })
	length.get = unsetIfZero(length.get, "0s")
	precision := floatField(Field{
		Name: "precision", Group: groupMeasure, Max: 0.5,
		Help: "stop when the 95% confidence interval of throughput is this narrow: 0.05 or 5% means ±5%; 0 = never stop early",
	}, func(r *Run) *float64 { return &r.Precision })
	setFraction := precision.set
	precision.set = func(r *Run, s string) error {
		percent, ok := strings.CutSuffix(s, "%")
		if x, err := strconv.ParseFloat(percent, 64); ok && err == nil && !math.IsNaN(x) && !math.IsInf(x, 0) {
			s = strconv.FormatFloat(x/100, 'g', -1, 64)
		}
		return setFraction(r, s)
	}
	return []Field{
		precision,
		requests,
		length,
		durationField(Field{
			Name: "warmup", Group: groupMeasure,
			Help: fmt.Sprintf("virtual time before measurement starts; the default is raised to %v times the clients if there are over %d, then adapts to the run, and ends before the first fault", warmupPerClient, baseClients),
		}, func(r *Run) *time.Duration { return &r.Warmup }),
		positiveDurationField(Field{
			Name: "start-spread", Group: groupMeasure,
			Help: "the clients of a closed loop start at random times within this interval, so that they do not run in lockstep",
		}, func(r *Run) *time.Duration { return &r.StartSpread }),
		extendField(),
		shortenField(),
		runLengthField(),
		durationField(Field{
			Name: "max-virtual-time", Group: groupMeasure,
			Help: "limit on virtual time after the clients start; a run that reaches it ends with the verdict virtual-time-bound",
		}, func(r *Run) *time.Duration { return &r.MaxVirtualTime }),
		intField(Field{
			Name: "seed", Group: groupMeasure, Max: math.MaxUint64, Want: "an integer from 0 to " + strconv.FormatUint(math.MaxUint64, 10) + ", or only auto",
			Help: "random seed, or several for repeated runs (trials), such as 1..5; the same spec and seed reproduce a run exactly; auto starts with 3 seeds, and uses up to 24 where the winner is open",
		}, func(r *Run) *rng.Seed { return &r.Seed }),
		starvationAfterField(),
		starvationRuleField(),
		intField(Field{
			Name: "starvation-attempts", Group: groupMeasure, Min: 1, Max: math.MaxInt32,
			Help: "attempts above which a request counts in the metric starved_by_attempts",
		}, func(r *Run) *int { return &r.StarvationAttempts }),
		boolField(Field{
			Name: "check", Group: groupMeasure,
			Help: "check the history against the isolation level that the protocol guarantees",
		}, func(r *Run) *bool { return &r.Check }),
		intField(Field{
			Name: "check-window", Group: groupMeasure, Max: maxCount,
			Help: "minimum number of recent transactions that the isolation check retains; the verdict does not depend on it; 0 = automatic",
		}, func(r *Run) *int { return &r.CheckWindow }),
	}
}

func fileFields() []Field {
	return []Field{
		textField(Field{
			Name: "data-dir", Group: groupFiles, Outside: true, Want: "a directory",
			Help: "store Raft logs as BoltDB files in this directory instead of in memory; a sweep uses one subdirectory per run",
		}, func(r *Run) *string { return &r.DataDir }),
		textField(Field{
			Name: "history", Group: groupFiles, Outside: true, Want: "a file",
			Help: "write the transaction history to this file (see: simulate check); a sweep writes one file per run, such as FILE-01-2pl-uniform.EXT",
		}, func(r *Run) *string { return &r.History }),
	}
}

// seeList refers the help of a setting to the command that lists its values.
func seeList(kind string) message.Message {
	return message.CommandLineOnly(" (see: simulate list " + kind + ")")
}

// unsetIfZero wraps the getter of a field so that it returns "" in place of the zero value.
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
	return nil, &unknownfield.Error{Name: name, Settings: describeFields}
}

func describeFields() (settings []unknownfield.Setting) {
	for _, f := range fieldTable {
		settings = append(settings, unknownfield.Setting{Name: names.Shown(f.Name), Help: f.Help})
	}
	return settings
}

func fieldNames() []string { return fieldTable.names(func(*Field) bool { return true }) }
