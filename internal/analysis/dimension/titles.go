package dimension

import (
	"strings"
	"unicode/utf8"

	"interleave/internal/base/names"
)

// Title returns the title of the axis and the unit of its numbers. The unit is "" for a count or a fraction, and for a
// duration, whose unit depends on its size.
func (a Axis) Title() (title, unit string) {
	name := a.Name()
	if known, ok := titles[names.Resolve(name)]; ok && a.Within != ProtocolParam {
		return known[0], known[1]
	}
	_, first := utf8.DecodeRuneInString(name)
	return strings.ToUpper(name[:first]) + strings.ReplaceAll(name[first:], "-", " "), ""
}

// titles has the title and the unit of the settings and workload parameters whose names are no good title.
var titles = map[string][2]string{
	"backoff":         {"Initial backoff"},
	"backoff-max":     {"Maximum backoff"},
	"bandwidth":       {"Link bandwidth", "bytes/s"},
	"buffer-hits":     {"Buffer hit ratio"},
	"clock-drift":     {"Clock drift", "ppm"},
	"cpu-check":       {"CPU time per conflict check"},
	"cpu-commit":      {"CPU time per commit"},
	"cpu-op":          {"CPU time per operation"},
	"cpu-message":     {"CPU time per message"},
	"cpu-apply":       {"CPU time per applied row"},
	"cpu-schedule":    {"Scheduler time per transaction"},
	"cpu-sequence":    {"Sequencer time per transaction"},
	"cpu-row":         {"CPU time per scanned row"},
	"local-latency":   {"Latency within a node"},
	"cpu-step":        {"CPU time per list entry"},
	"cpus":            {"CPUs per node"},
	"data-disks":      {"Data disks per node"},
	"disk-bandwidth":  {"Log disk bandwidth", "bytes/s"},
	"foreign-home":    {"Foreign-home fraction"},
	"fsync":           {"fsync latency"},
	"insert":          {"Insert fraction"},
	"keys":            {"Database size", "keys"},
	"latch":           {"Latch hold time"},
	"loss":            {"Message loss probability"},
	"machines":        {"Nodes"},
	"mpl":             {"Multiprogramming level", "MPL"},
	"multi-home":      {"Multi-home fraction"},
	"rpcs-in-flight":  {"Requests in flight to a follower"},
	"network":         {"One-way network latency"},
	"op-think":        {"Think time per operation"},
	"ops":             {"Operations per transaction"},
	"page-io":         {"Page I/O time"},
	"per-client":      {"Requests per client"},
	"rate":            {"Arrival rate", "txn/s"},
	"read":            {"Read fraction"},
	"region-delay":    {"Added round-trip time between zones"},
	"replicas":        {"Replicas per shard"},
	"rmw":             {"Read-modify-write fraction"},
	"scale":           {"Scale factor"},
	"scan":            {"Scan fraction"},
	"theta":           {"Zipfian skew", "θ"},
	"think":           {"Think time"},
	"txn-shards":      {"Shards per transaction"},
	"hot-data":        {"Fraction of keys in the hot set"},
	"hot-ops":         {"Fraction of accesses to the hot set"},
	"remote":          {"Fraction of distributed transactions"},
	"remote-lines":    {"Fraction of remote order lines"},
	"remote-payments": {"Fraction of remote payments"},
	"value-bytes":     {"Row size", "bytes"},
	"txn-time":        {"Transaction duration"},
	"mix":             {"YCSB workload"},
	"transactions":    {"Transaction mix"},
	"distribution":    {"Key distribution"},
	"commit":          {"Commit protocol"},
	"retry":           {"Retry policy"},
	"update":          {"Update fraction"},
}
