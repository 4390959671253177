package export

import (
	"cmp"
	"io"
	"slices"
	"strconv"
	"strings"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/safecsv"
	"interleave/reports/render/suggest"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// The wide table starts with the columns of version 0.1, which programs read by position. Abort reasons and
// latency components that were added later therefore come last. A setting that was added later gets a column
// after those of version 0.1 if it is swept.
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

var wideMetrics = []string{
	"verdict", "isolation_promised", "isolation_found", "digest", "window_ns", "committed",
	"rolled_back", "given_up", "turned_away", "unfinished", "throughput", "throughput_half_width",
	"attempts_per_s", "abort_ratio", "aborts_per_commit", "wasted_work", "latency_mean_ns",
	"latency_p50_ns", "latency_p90_ns", "latency_p99_ns", "latency_p99.9_ns", "latency_max_ns",
	"attempt_latency_p50_ns", "attempt_latency_p99_ns", "attempts_p50", "attempts_p99", "attempts_max",
	"starved", "longest_wait_ns", "fairness_clients", "fairness_classes", "age_ratio", "lock_waits",
	"lock_wait_time_ns", "blocking_ratio", "deadlocks", "false_deadlocks", "messages", "message_bytes",
	"log_entries", "log_batches", "fsyncs", "elections",
}

// wideOnly formats the columns that have no result.Definition, or whose values a float64 cannot hold exactly.
var wideOnly = map[string]func(*result.Result) string{
	"verdict":                func(r *result.Result) string { return string(r.Verdict) },
	"isolation_promised":     func(r *result.Result) string { return r.Isolation.Promised },
	"isolation_found":        func(r *result.Result) string { return r.Isolation.Found },
	"digest":                 func(r *result.Result) string { return r.Digest },
	"throughput_half_width":  throughputHalfWidth,
	"attempt_latency_p50_ns": func(r *result.Result) string { return sampledCell(r.AttemptLatency.P50NS) },
	"attempt_latency_p99_ns": func(r *result.Result) string { return sampledCell(r.AttemptLatency.P99NS) },
	"attempts_p50":           func(r *result.Result) string { return sampledCell(r.Attempts.P50) },
	"lock_wait_time_ns":      func(r *result.Result) string { return serverSideCSV(r, itoa(r.LockWaitNS)) },
	"messages":               func(r *result.Result) string { return serverSideCSV(r, utoa(r.Resources.MessageCount)) },
}

// wideCell returns the value of a metric for a class. It is empty if the run has no data for it, because a 0 would
// bias the mean of the column.
func wideCell(r *result.Result, class, name string) string {
	if of := wideOnly[name]; of != nil && class == metric.All {
		return of(r)
	}
	d, _ := r.Definition(name)
	switch v, defined := r.Measure(class, name); {
	case !defined:
		return ""
	case d.Unit == metric.Count || d.Unit == metric.Time:
		return strconv.FormatFloat(v, 'f', -1, 64) // Without an exponent, a whole number can be read as an integer.
	default:
		return ftoa(v)
	}
}

// sampledCell returns the cell of a percentile, which is 0 only if it has no samples.
func sampledCell(n int64) string {
	if n == 0 {
		return ""
	}
	return itoa(n)
}

// serverSideCSV returns the cell of a server-side metric, which is empty for a run on real servers.
func serverSideCSV(r *result.Result, cell string) string {
	if r.Measured != nil {
		return ""
	}
	return cell
}

func utoa(n uint64) string { return strconv.FormatUint(n, 10) }

func ftoa(x float64) string { return strconv.FormatFloat(x, 'g', -1, 64) }

// throughputHalfWidth returns the half-width of the run's throughput, or "" if it has no interval.
func throughputHalfWidth(r *result.Result) string {
	if !r.HasInterval() {
		return ""
	}
	return ftoa(r.Confidence.Throughput.Half)
}

// WideHeader returns the given setting names, followed by the other columns of WriteWideCSV:
// metrics, aborts by reason, the latency breakdown and the command that repeats the run.
func WideHeader(settings []string) []string {
	head := slices.Concat(settings, wideMetrics)
	for reason := txnproto.AbortReason(1); reason <= wideReasons; reason++ {
		head = append(head, "aborts_"+reason.String())
	}
	for p := range wideParts {
		head = append(head, "breakdown_"+p.String()+"_ns")
	}
	return append(head, "command")
}

var peakColumns = []string{"peak_shape", "peak_limit", "peak_resource", "peak_subject_to"}

// WideColumns returns every column that WriteWideCSV can write up to the outcome, other than settings and metrics on request.
func WideColumns() []string {
	return slices.Concat(WideHeader(nil), peakColumns, RowColumns, []string{outcomeColumn})
}

// WriteWideCSV writes one row per run, with the 126 columns of version 0.1. It appends a column for each varying
// setting or parameter that is not among those columns, and then the outcome of any search for peak load. The column
// clients is always a number. The metrics among named that are written on request follow, then the name and position
// of a named row, and the outcome. After the outcome come all other values that WriteCSV has of a run.
func WriteWideCSV(w io.Writer, results []*result.Result, named ...metric.Metric) error {
	out := safecsv.NewWriter(w)
	s := runset.New(results)
	swept := slices.DeleteFunc(slices.Concat(s.CSVColumns()), func(name string) bool {
		return slices.Contains(wideSettings, name) || s.DerivedDefault(name)
	})
	heads := append(WideHeader(wideSettings), swept...)
	peaks := s.HasPeak()
	if peaks {
		heads = append(heads, peakColumns...)
	}
	requested := withRequested(nil, named)
	if result.HasDeadlines(results...) {
		requested = append(requested, result.GoodputMetric, result.MissedMetric)
	}
	var last []string // Closed loops got these columns in a later release, so they must not move those of the named row.
	if slices.ContainsFunc(results, runset.JudgedByBacklog) {
		requested = append(requested, result.CollapsedMetric, result.RecoveryMetric)
	} else if slices.ContainsFunc(results, (*result.Result).Faulted) {
		last = []string{result.CollapsedMetric.Name, result.RecoveryMetric.Name}
	}
	for i := range requested {
		heads = append(heads, requested[i].Name)
	}
	rowHeads := rowColumns(results)
	missingHead, missing := missingColumn(results)
	heads = slices.Concat(heads, rowHeads, last, missingHead, []string{outcomeColumn})
	results = result.WithLosses(results)
	heads, further := furtherColumns(heads, results, named)
	out.Write(heads)
	for _, r := range results {
		var row []string
		for _, name := range wideSettings {
			row = append(row, r.ExactSetting(name))
		}
		row[slices.Index(wideSettings, "clients")] = runset.Clients(r)
		for _, name := range wideMetrics {
			row = append(row, wideCell(r, metric.All, name))
		}
		for reason := txnproto.AbortReason(1); reason <= wideReasons; reason++ {
			row = append(row, utoa(r.Aborts[reason.String()]))
		}
		for p := range wideParts {
			row = append(row, serverSideCSV(r, itoa(int64(r.Breakdown[p]))))
		}
		row = append(row, suggest.CommandWithRule(r))
		for _, name := range swept {
			row = append(row, r.ExactSetting(name))
		}
		if peak := cmp.Or(r.Peak, &result.Peak{}); peaks {
			row = append(row, string(peak.Shape), string(peak.Limit), peak.Resource, peak.SubjectTo)
		}
		for i := range requested {
			row = append(row, wideCell(r, metric.All, requested[i].Name))
		}
		row = append(row, RowCells(r.Row)[:len(rowHeads)]...)
		for _, name := range last {
			row = append(row, wideCell(r, metric.All, name))
		}
		row = slices.Concat(row, missing, []string{r.Outcome().Kind()})
		for _, v := range further {
			row = append(row, wideCell(r, v.Class, v.Metric))
		}
		out.Write(row)
	}
	return out.Flush()
}

// furtherColumns returns heads with a column for each value that a run has and that they lack, and one value of each such
// column. A heading is a name that --metric accepts, such as long.latency_p99_ns.
func furtherColumns(heads []string, results []*result.Result, named []metric.Metric) (_ []string, further []result.Value) {
	metrics := withRequested(result.CSVMetrics(results), named)
	for _, r := range results {
		for _, v := range r.Values(metrics) {
			if heading := strings.TrimPrefix(v.Class+"."+v.Metric, metric.All+"."); !slices.Contains(heads, heading) {
				heads = append(heads, heading)
				further = append(further, v)
			}
		}
	}
	return heads, further
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }
