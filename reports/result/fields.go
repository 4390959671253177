package result

import (
	"reflect"
	"slices"
	"strings"
)

// Field names and defines one field of a run in the JSON output.
type Field struct{ Name, Help string }

// Fields lists the fields of a run in the JSON output, with their definitions.
func Fields() (all []Field) {
	for _, field := range reflect.VisibleFields(reflect.TypeFor[Result]()) {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if help, ok := fieldHelp[name]; ok {
			all = append(all, Field{name, help})
		} else if at := slices.IndexFunc(fixedMetrics, func(d Definition) bool { return d.Name == name }); at >= 0 {
			all = append(all, Field{name, fixedMetrics[at].Help})
		}
	}
	return all
}

// fieldHelp defines the fields of Result that are not the metric of their name. The table of metrics defines the others.
var fieldHelp = map[string]string{
	"spec":                 "settings of the run, in spec file format",
	"command":              "command line that reproduces the run",
	"version":              "Interleave version that produced the result; since version 0.2",
	"digest":               "SHA-256 over the outcome of every request and every version written; equal digests mean the same events",
	"record":               "which settings were given, chosen by the protocol or unused, and the traits of the protocol; since version 0.13",
	"protocol_file":        "for a protocol in a file: the file's name and the hash of its code; since version 0.10",
	"row":                  "with the spec key rows: the name, position and definition of the run's row; since version 0.7",
	"conditional_settings": "with the spec key conditional: the settings and parameters that follow from the swept ones; since version 0.8",
	"auto_seeds":           "true if the experiment had automatic seeds, so that its tests are sequential; since version 0.11",
	"measured":             "for a run on real servers: their name and version, and the injected network delay",
	"clients_used":         "the number of clients, if an open loop raised it above the default in spec",
	"peak":                 "for --clients peak: the load that the search chose, what limits it, and the curve that it measured",
	"fixed_settings":       "settings that the protocol fixes, if it is a system; spec omits them",
	"raft_model":           "true if the exact model executed this raft run in place of hashicorp/raft",
	"execution":            "what the protocol decided: its commit protocol, whether it predeclared or pipelined, its own defaults that are in effect, and unused settings; since version 0.5, and not for a run on etcd or PostgreSQL servers",
	"value_digest":         "SHA-256 over the key and value of every committed write; absent from older results",
	"verdict":              "outcome of the checks: ok, or the kind of failure",
	"why":                  "explanation of a verdict other than ok",
	"notes":                "warnings that do not fail the run",
	"note_details":         "kind, category, arguments and text of each note; since version 0.5",
	"isolation":            "isolation level guaranteed (promised) and observed (found), and each anomaly with its count and smallest cycle",
	"checks":               "each check, and whether it passed, failed or was skipped; before version 0.4, only with a fault plan",
	"availability":         "with faults: unavailable time, time to recover, duration of each failover, and throughput lost against the same run without faults; times count from the start of the clients",
	"aborts":               "aborted attempts by reason; reasons that did not occur are omitted",
	"latency":              "time from the arrival of a request to its commit reply, including queueing, retries and backoff",
	"attempt_latency":      "latency of the attempt that committed",
	"breakdown":            "total latency of committed requests by component; lost_attempts is aborted attempts, including their lock waits",
	"attempts":             "attempts per committed request",
	"late":                 "the metric late_overall; since version 0.9, before which it equals starved",
	"starved":              "the metric starved_overall; the metric starved is the largest share of any entry of classes",
	"misses":               "with deadlines: the requests that reached theirs, by outcome",
	"starved_requests":     "the slowest starved requests, at most five",
	"fairness":             "Jain's fairness index of commits per client and per class, from 1/n (one has all commits) to 1 (equal)",
	"classes":              "metrics for each transaction class",
	"starvation":           "starvation rule and threshold; late requests; time of starved requests by cause (blocking, restarts, other); and by_attempts, the number of requests over --starvation-attempts (in CSV, their share: starved_by_attempts); since version 0.3, before which starved was based on attempts",
	"overloaded":           "true if the metric overloaded is 1",
	"errors":               "requests among rolled_back that an error ended, such as failed SQL scripts; since version 0.10",
	"client_groups":        "with clock skew: metrics for each quartile of clients by initial clock offset, slowest first (for each client if there are fewer than four)",
	"follower_reads":       "with --read-path follower: where reads were served, and how stale they were",
	"region_loss":          "with --full-replication async: the most commits at risk in one region, and the longest time at risk",
	"zones":                "on a network of several zones: metrics for the clients of each zone, and bytes between zones in total, per commit and by pair",
	"phases":               "with --phases: the metrics and the time series of each phase",
	"standard":             "metrics defined by the benchmark; for tpcc, new orders per minute and p90 response times",
	"cycle_lengths":        "deadlocks by number of transactions in the cycle",
	"hottest_keys":         "keys with the most lock waits and aborts",
	"access_paths":         "the index or sequential scan by which each SQL statement read each table",
	"protocol_counters":    "protocol-specific counters",
	"counter_definitions":  "name, help, unit and direction of each declared counter in protocol_counters",
	"reason_definitions":   "help text of each abort reason in aborts that a protocol registered",
	"resources":            "CPU and disk utilization, messages and bytes by kind, log entries, log batches, fsyncs and leader elections",
	"confidence":           "95% confidence intervals (batch means) of throughput, mean and p99 latency, abort rate, and overall starved and late shares; half_width is null if the run is not in steady state or its batches are too correlated",
	"unsteady":             "why the run is not in steady state, if so; in CSV, 1 or 0",
	"unstable":             "true if the metric unstable is 1",
	"over_time":            "commits, aborted attempts and, in an open loop, arrivals and the backlog, in up to 64 equal intervals of the window; a final partial interval is omitted",
	"costs":                "totals of CPU time, page I/O, log syncs and commit latency, beside their lower bounds; since version 0.5",
	"laws":                 "internal consistency checks, such as Little's law, and their outcomes",
	"follow_ups":           "the [follow-up runs](../concepts/results.md#conditions) that a verdict on this run or `--why` needed; since version 0.13",
	"wall":                 "wall-clock time and memory use of the simulator; only with --wall",
}
