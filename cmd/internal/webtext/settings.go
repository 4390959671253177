package webtext

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/names"
	"interleave/internal/base/units"
	"interleave/internal/base/zones"
	"interleave/internal/render/label"
)

// SettingLabel returns the readable name of a setting, such as "Contention (Zipfian skew)" for theta. It also knows the
// other fields of a link that a form shows. Any other name, such as that of a parameter, is returned unchanged.
func SettingLabel(name string) string { return cmp.Or(settingLabels[names.Resolve(name)], name) }

// SettingValue returns the readable form of one value of a setting: "Three zones", "100,000" or "50%".
func SettingValue(name, value string) string {
	name = names.Resolve(name)
	if text, ok := valueLabels[name+"="+value]; ok {
		return text
	}
	switch {
	case name == "protocol":
		return label.ProtocolTitle(value)
	case name == "regions":
		return SettingValue("network", value)
	case zones.IsMatrix(value):
		return "Table of " + units.Plural(zones.Count(value), "zone")
	case value == "true":
		return "On"
	case value == "false":
		return "Off"
	}
	if x, err := strconv.ParseFloat(value, 64); err == nil && IsShare(name) {
		return strconv.FormatFloat(100*x, 'g', 12, 64) + "%"
	}
	if n, err := strconv.ParseUint(value, 10, 64); err == nil && name != "seed" {
		return units.Count(n)
	}
	return value
}

// IsShare reports whether the web UI shows the values of a setting as percentages.
func IsShare(name string) bool { return slices.Contains(shares, name) }

var shares = strings.Fields("read update rmw insert scan jitter retry-discount loss buffer-hits precision")

var settingLabels = map[string]string{
	"protocol": "Protocols",
	"param":    "Protocol parameters",

	"timestamps":     "Timestamp source",
	"clock-skew":     "Clock skew",
	"clock-drift":    "Clock drift",
	"clock-catch-up": "Advance clocks after an abort",
	"oracle-service": "CPU time per timestamp",

	"workload":       "Benchmark",
	"workload-param": "Benchmark parameters",
	"mix":            "Operation mix",
	"distribution":   "Key distribution",
	"theta":          "Contention (Zipfian skew)",
	"keys":           "Keys",
	"ops":            "Transaction size",
	"read":           "Share of reads",
	"update":         "Share of blind writes",
	"rmw":            "Share of read-modify-writes",
	"insert":         "Share of inserts",
	"scan":           "Share of scans",
	"classes":        "Transaction classes",
	"sql":            "SQL scripts",
	"schema":         "SQL schema",
	"scale":          "Scale factor",
	"holds":          "SQL invariant",
	"start-time":     "SQL start time",

	"clients":    "Clients",
	"subject-to": "Constraint",
	"logic":      "Transaction logic",
	"pipeline":   "Pipelined operations",
	"write-path": "Write path",
	"priority":   "Class priorities",
	"think":      "Think time",
	"rate":       "Arrival rate",
	"max-open":   "Outstanding requests",
	"per-client": "Requests per client",
	"mpl":        "Multiprogramming level",
	"mpl-keep":   "Keep the slot during backoff",

	"retry":          "Retry policy",
	"backoff":        "First backoff",
	"backoff-max":    "Longest backoff",
	"jitter":         "Backoff jitter",
	"max-attempts":   "Maximum attempts",
	"fresh-keys":     "Retry with new keys",
	"timer-slack":    "Timer slack",
	"retry-buffer":   "Retry buffer",
	"retry-discount": "CPU saving of a retry",

	"shards":           "Shards",
	"replicas":         "Replicas per shard",
	"machines":         "Nodes",
	"replication":      "Replication",
	"initial-leaders":  "Initial leaders",
	"log-writes":       "Log writes",
	"rpcs-in-flight":   "Requests in flight to a follower",
	"leader-sync":      "Leader's log sync",
	"placement":        "Partitioning",
	"commit":           "Commit protocol",
	"read-path":        "Read path",
	"staleness":        "Staleness of follower reads",
	"regions":          "Multi-region preset",
	"network":          "Network",
	"region-delay":     "Added delay between zones",
	"leaders":          "Zones of the leaders",
	"followers":        "Zones of the followers",
	"client-zones":     "Zones of the clients",
	"full-replication": "Full replication",
	"ordering-zone":    "Ordering zone",

	"loss":               "Packet loss",
	"loss-recovery":      "Loss recovery",
	"local-latency":      "Latency within a node",
	"retransmit-timeout": "Retransmission timeout",
	"bandwidth":          "Network bandwidth",

	"cpus":         "CPUs per node",
	"serve":        "When an operation is served",
	"admission":    "Admission control",
	"cpu-op":       "CPU time per operation",
	"cpu-commit":   "CPU time per commit",
	"cpu-check":    "CPU time per check",
	"cpu-row":      "CPU time per scanned row",
	"gc-interval":  "Garbage collection interval",
	"log-batch":    "Log entries per batch",
	"cpu-step":     "CPU time per list entry",
	"cpu-message":  "CPU time per message",
	"cpu-apply":    "CPU time per applied row",
	"cpu-sequence": "CPU time of the sequencer",
	"cpu-schedule": "CPU time of the scheduler",
	"latch":        "Latch hold time",
	"batch-checks": "Checks of a batch",

	"fsync":          "Log disk latency",
	"disk-bandwidth": "Log disk bandwidth",
	"page-io":        "Data disk latency",
	"data-disks":     "Data disks per node",
	"buffer-hits":    "Buffer pool hit ratio",
	"page-writes":    "Page writes",

	"fault":             "Fault plan",
	"crash":             "Node crashes",
	"election-timeout":  "Election timeout",
	"lease":             "Leader lease",
	"rpc-timeout":       "RPC timeout",
	"failure-detection": "Failure detection without faults",
	"service-failover":  "Failover of services",

	"precision":           "Target precision",
	"requests":            "Measured requests",
	"duration":            "Run duration",
	"start-spread":        "Spread of start times",
	"warmup":              "Warm-up",
	"extend":              "Extend until steady",
	"shorten":             "Shorten steady runs",
	"run-length":          "Window size",
	"max-virtual-time":    "Virtual time limit",
	"seed":                "Random seed",
	"starvation-after":    "Starvation threshold",
	"starvation-attempts": "Starvation threshold in attempts",
	"check":               "Isolation check",
	"check-window":        "Isolation check window",

	// These fields of a link are not settings of a run.
	"together": "Settings swept together",
	"rows":     "Named variants",
	"defaults": "Defaults of version",
	"vary":     "Settings to try",
	"budget":   "Budget",
	"maximize": "Objective",
	"minimize": "Objective",
	"metric":   "Rank by",

	"print-spec": "All settings", // the dialog that corresponds to this option
}

// valueLabels has the readable names of choices, and of numbers with a special meaning.
var valueLabels = map[string]string{
	"timestamps=counter": "Global counter",
	"timestamps=clock":   "Client clocks",
	"timestamps=oracle":  "Timestamp oracle",

	"workload=ycsb":          "YCSB",
	"workload=tpcc":          "TPC-C",
	"workload=smallbank":     "SmallBank",
	"workload=bank":          "Bank transfers",
	"workload=two-transfers": "Two transfers",
	"workload=queue":         "Job queue",
	"workload=hot-row":       "Hot row",
	"workload=cmsc624":       "CMSC 624",
	"workload=sql":           "SQL (pgbench)",

	"mix=custom": "Custom shares",
	"mix=a":      "A: update heavy",
	"mix=b":      "B: read mostly",
	"mix=c":      "C: read only",
	"mix=d":      "D: read latest",
	"mix=e":      "E: short ranges",
	"mix=f":      "F: read-modify-write",

	"distribution=uniform":            "Uniform",
	"distribution=zipfian":            "Zipfian",
	"distribution=scrambled-zipfian":  "Scrambled Zipfian",
	"distribution=hotspot":            "Hotspot",
	"distribution=moving-hotspot":     "Moving hotspot",
	"distribution=latest":             "Zipfian by recency",
	"distribution=exponential":        "Exponential",
	"distribution=latest-exponential": "Exponential by recency",
	"distribution=ycsb-zipfian":       "YCSB's Zipfian",
	"distribution=sequential":         "Sequential",

	"clients=peak":         "Peak load",
	"logic=client":         "Interactive client",
	"logic=node":           "Stored procedure",
	"write-path=immediate": "Immediate",
	"write-path=buffered":  "Buffered until commit",

	"retry=immediate":   "Immediate",
	"retry=fixed":       "Fixed backoff",
	"retry=exponential": "Exponential backoff",
	"retry=adaptive":    "Adaptive backoff",

	"replication=raft":        "Raft",
	"replication=quorum":      "Quorum model of Raft",
	"replication=none":        "None",
	"initial-leaders=elected": "Elected",
	"initial-leaders=preset":  "Preset",
	"log-writes=blocking":     "Blocking, as in hashicorp/raft",
	"log-writes=async":        "Asynchronous",
	"leader-sync=serial":      "Before replication",
	"leader-sync=parallel":    "During replication",
	"placement=hash":          "By hash",
	"placement=range":         "By range",
	"commit=default":          "The protocol's own",
	"commit=two-phase":        "Two-phase commit",
	"commit=coordinator-log":  "Coordinator log",
	"commit=parallel":         "Parallel commit",
	"read-path=lease":         "Leader lease",
	"read-path=read-index":    "Read index",
	"read-path=follower":      "Follower reads",

	"network=lan":            "One zone",
	"network=three-zones":    "Three zones",
	"network=five-regions":   "Five regions",
	"network=eight-regions":  "Eight regions",
	"followers=nearest":      "Nearest zones",
	"followers=next":         "Next zones in order",
	"full-replication=off":   "Off",
	"full-replication=async": "Asynchronous",
	"full-replication=sync":  "Synchronous",
	"loss-recovery=fast":     "Fast retransmit",
	"loss-recovery=timeout":  "Timeout only",

	"serve=arrived":           "On arrival",
	"serve=granted":           "Once granted",
	"admission=immediate":     "Immediate",
	"admission=idle-cpu":      "When a CPU is idle",
	"batch-checks=serial":     "Serial",
	"batch-checks=background": "In the background",
	"page-writes=later":       "Later (no-force)",
	"page-writes=commit":      "At commit (force)",

	"extend=both":       "Warm-up and requests",
	"extend=warmup":     "Warm-up",
	"extend=requests":   "Requests",
	"extend=none":       "Nothing",
	"run-length=single": "For a single run",
	"run-length=pooled": "For a mean over seeds",

	"rate=0":           "Closed loop",
	"per-client=0":     "Unlimited",
	"mpl=0":            "Unlimited",
	"max-attempts=0":   "Unlimited",
	"cpus=0":           "Unlimited",
	"data-disks=0":     "Unlimited",
	"bandwidth=0":      "Unlimited",
	"disk-bandwidth=0": "Unlimited",
	"precision=0":      "None",
	"check-window=0":   "Automatic",
}
