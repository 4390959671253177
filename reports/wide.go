package reports

import (
	"io"
	"slices"
	"strconv"

	"interleave/internal/safecsv"
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// The wide table has the columns of version 0.1. Programs read them by position, so later
// settings, abort reasons and latency parts get none.
const (
	wideReasons txnproto.AbortReason = 17
	wideParts   wire.Part            = 12
)

var wideSettings = []string{
	"protocol", "param", "timestamps", "clock-skew", "clock-drift", "clock-catch-up",
	"oracle-service", "workload", "workload-param", "mix", "distribution", "theta", "keys", "ops",
	"read", "update", "rmw", "insert", "scan", "classes", "clients", "think", "rate", "max-open",
	"mpl", "retry", "backoff", "backoff-max", "jitter", "max-attempts", "fresh-keys", "shards",
	"replicas", "machines", "replication", "placement", "network", "loss", "bandwidth", "cpus",
	"cpu-op", "cpu-commit", "fsync", "disk-bandwidth", "crash", "requests", "duration", "warmup",
	"max-virtual-time", "seed", "starvation-attempts", "check", "check-window",
}

var wideMetrics = []struct {
	name string
	of   func(r *Result) string
}{
	{"verdict", func(r *Result) string { return string(r.Verdict) }},
	{"isolation_promised", func(r *Result) string { return r.Isolation.Promised }},
	{"isolation_found", func(r *Result) string { return r.Isolation.Found }},
	{"digest", func(r *Result) string { return r.Digest }},
	{"window_ns", func(r *Result) string { return itoa(r.WindowNS) }},
	{"committed", func(r *Result) string { return utoa(r.Committed) }},
	{"rolled_back", func(r *Result) string { return utoa(r.RolledBack) }},
	{"given_up", func(r *Result) string { return utoa(r.GivenUp) }},
	{"turned_away", func(r *Result) string { return utoa(r.TurnedAway) }},
	{"unfinished", func(r *Result) string { return utoa(r.Unfinished) }},
	{"throughput", func(r *Result) string { return ftoa(r.Throughput) }},
	{"throughput_half_width", throughputHalfWidth},
	{"attempts_per_s", func(r *Result) string { return ftoa(r.AttemptsPerS) }},
	{"abort_ratio", func(r *Result) string { return ftoa(r.AbortRatio) }},
	{"aborts_per_commit", func(r *Result) string { return ftoa(r.AbortsPerCommit) }},
	{"wasted_work", func(r *Result) string { return ftoa(r.WastedWork) }},
	{"latency_mean_ns", func(r *Result) string { return itoa(r.Latency.MeanNS) }},
	{"latency_p50_ns", func(r *Result) string { return itoa(r.Latency.P50NS) }},
	{"latency_p90_ns", func(r *Result) string { return itoa(r.Latency.P90NS) }},
	{"latency_p99_ns", func(r *Result) string { return itoa(r.Latency.P99NS) }},
	{"latency_p99.9_ns", func(r *Result) string { return itoa(r.Latency.P999NS) }},
	{"latency_max_ns", func(r *Result) string { return itoa(r.Latency.MaxNS) }},
	{"attempt_latency_p50_ns", func(r *Result) string { return itoa(r.AttemptLatency.P50NS) }},
	{"attempt_latency_p99_ns", func(r *Result) string { return itoa(r.AttemptLatency.P99NS) }},
	{"attempts_p50", func(r *Result) string { return itoa(r.Attempts.P50) }},
	{"attempts_p99", func(r *Result) string { return itoa(r.Attempts.P99) }},
	{"attempts_max", func(r *Result) string { return itoa(r.Attempts.Max) }},
	{"starved", func(r *Result) string { return ftoa(r.Starved) }},
	{"longest_wait_ns", func(r *Result) string { return itoa(r.LongestWaitNS) }},
	{"fairness_clients", func(r *Result) string { return optionalNumber(r.Fairness.Clients) }},
	{"fairness_classes", func(r *Result) string { return optionalNumber(r.Fairness.Classes) }},
	{"age_ratio", func(r *Result) string { return ftoa(r.AgeRatio) }},
	{"lock_waits", func(r *Result) string { return utoa(r.LockWaits) }},
	{"lock_wait_time_ns", func(r *Result) string { return itoa(r.LockWaitNS) }},
	{"blocking_ratio", func(r *Result) string { return ftoa(r.BlockingRatio) }},
	{"deadlocks", func(r *Result) string { return utoa(r.Deadlocks) }},
	{"false_deadlocks", func(r *Result) string { return utoa(r.FalseDeadlocks) }},
	{"messages", func(r *Result) string { return utoa(r.Resources.MessageCount) }},
	{"message_bytes", func(r *Result) string { return utoa(r.Resources.MessageBytes) }},
	{"log_entries", func(r *Result) string { return utoa(r.Resources.LogEntries) }},
	{"log_batches", func(r *Result) string { return utoa(r.Resources.LogBatches) }},
	{"fsyncs", func(r *Result) string { return utoa(r.Resources.Fsyncs) }},
	{"elections", func(r *Result) string { return utoa(r.Resources.Elections) }},
}

func utoa(n uint64) string  { return strconv.FormatUint(n, 10) }
func ftoa(x float64) string { return strconv.FormatFloat(x, 'g', -1, 64) }

// throughputHalfWidth is empty where there is no interval.
func throughputHalfWidth(r *Result) string {
	if r.ofBatches(r.Confidence.Throughput) == noInterval {
		return ""
	}
	return ftoa(r.Confidence.Throughput.Half)
}

func optionalNumber(x *float64) string {
	if x == nil {
		return ""
	}
	return ftoa(*x)
}

// CSVHeader returns the given setting names, followed by the other columns of WriteWideCSV:
// metrics, aborts by reason, the latency breakdown and the command that repeats the run.
func CSVHeader(settings []string) []string {
	head := slices.Clone(settings)
	for _, m := range wideMetrics {
		head = append(head, m.name)
	}
	for reason := txnproto.AbortReason(1); reason <= wideReasons; reason++ {
		head = append(head, "aborts_"+reason.String())
	}
	for p := range wideParts {
		head = append(head, "breakdown_"+p.String()+"_ns")
	}
	return append(head, "command")
}

// WriteWideCSV writes one row per run, with the 126 columns of version 0.1.
func WriteWideCSV(w io.Writer, results []*Result) error {
	out := safecsv.NewWriter(w)
	out.Write(CSVHeader(wideSettings))
	for _, r := range results {
		var row []string
		for _, name := range wideSettings {
			row = append(row, r.Setting(name))
		}
		for _, m := range wideMetrics {
			row = append(row, m.of(r))
		}
		for reason := txnproto.AbortReason(1); reason <= wideReasons; reason++ {
			row = append(row, utoa(r.Aborts[reason.String()]))
		}
		for p := range wideParts {
			row = append(row, itoa(int64(r.Breakdown[p])))
		}
		out.Write(append(row, r.Command))
	}
	return out.Flush()
}
