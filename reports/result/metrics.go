package result

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/stats"
	"interleave/reports/analysis/tally"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// This file is the table of metrics. One row gives a metric its CSV rows, its mean over seeds, its
// entry in simulate list metrics, and its use in --metric, --require, --until and tune. Rows are in the
// order of CSV.
//
// To add a metric, begin at step 3 if it can be computed from the fields of Result:
//
//  1. Add a field to Result in result.go. Older results lack it, so make it a pointer with omitempty. Its JSON name must
//     be that of the metric, whose help documents it. Give it a value in TestMetricTable in measure_test.go.
//  2. In reports/analysis/collect, count it in collector.go, clear it in ResetWindow to exclude the warm-up, and store
//     it in finish.go.
//  3. Append a row to classMetrics or runMetrics. Read a pointer with ofOptional, and add simulatedOnly if the clients of
//     a real cluster cannot observe the value.
//  4. Test it against a value that is known by hand. Run go test ./reports/result ./reports/analysis/collect, and
//     scripts/regenerate.

const lower, neither, higher = metric.Lower, metric.Neither, metric.Higher

// The metrics that summaries, charts and simulate compare refer to directly.
var (
	ThroughputMetric = define("throughput", metric.Rate, higher, "committed requests per virtual second (txn/s)",
		ofClassIn((*Result).throughputOf)).within(func(r *Result) Interval { return r.Confidence.Throughput })
	GoodputMetric = define(metric.Goodput, metric.Rate, higher, "requests that committed within their --deadline, per virtual second; without a deadline, the throughput",
		ofClassIn((*Result).goodputOf)).within(func(r *Result) Interval { return *cmp.Or(r.Confidence.Goodput, &r.Confidence.Throughput) })
	MissedMetric = define(metric.Missed, metric.Share, lower, "share of requests that did not complete within their --deadline: given up, rejected, finished late, or overdue at the end",
		ofClassIn((*Result).missedOf).onlyIf(func(r *Result, _ *Class) bool { return HasDeadlines(r) })).titled("missed share").ofRequests().sampledIf(hasOutcomes).
		within(func(r *Result) Interval { return orUnknown(r.Confidence.Missed) })
	FailedMetric = define(metric.Failed, metric.Share, lower, "share of the ended requests whose work was not done: given up, rejected, or ended by an error, but not by an intended rollback",
		ofClassIn((*Result).failedOf).onlyIf(countsErrors)).titled("failed share").ofRequests().sampledIf(hasOutcomes)
	AbortRateMetric = define("abort_ratio", metric.Share, lower, "abort rate: aborted attempts / (aborted + committed attempts), 0 to 1",
		ofClass(func(k *Class) float64 { return k.AbortRatio })).titled("abort rate").aliased("abort_rate").
		within(func(r *Result) Interval { return r.Confidence.AbortRatio }).sampledIf(func(k *Class) bool { return k.Committed+k.Aborted > 0 })
	MeanLatencyMetric = defineLatency("mean", func(k *Class) int64 { return k.Latency.MeanNS }).aliased("latency").
				within(func(r *Result) Interval { return r.Confidence.LatencyNS })
	P99Metric     = defineLatency("p99", func(k *Class) int64 { return k.Latency.P99NS }).within(func(r *Result) Interval { return orUnknown(r.Confidence.P99NS) })
	StarvedMetric = define(metric.Starved, metric.Share, lower, "share of requests that reached the retry limit, or were late and passed over by later requests, "+
		"in the transaction class where it is largest; see --starvation-rule",
		ofWorstClass(metric.Starved)).titled("starved share").aliased("starved_worst").ofRequests().unless(starvedCensored).
		within(func(r *Result) Interval { return r.ofSingleClass(r.Confidence.Starved) })
	StarvedOverallMetric = define(metric.StarvedOverall, metric.Share, lower, "starved requests as a share of the requests of all classes, in which a rare class hardly shows",
		ofAllClasses(metric.Starved)).titled("overall starved share").ofRequests().unless(starvedCensored).
		within(func(r *Result) Interval { return orUnknown(r.Confidence.Starved) })
	LateMetric = define(metric.Late, metric.Share, lower, "share of requests that reached the retry limit, or whose response time (age, if unfinished) "+
		"exceeds --starvation-after (by default "+strconv.Itoa(metric.StarvationFactor)+" times the uncontended latency), in the transaction class where it is largest",
		ofWorstClass(metric.Late).onlyIf(hasStarvation)).titled("late share").ofRequests().unless(lateCensored).
		within(func(r *Result) Interval { return r.ofSingleClass(r.Confidence.Late) })
	LateOverallMetric = define(metric.LateOverall, metric.Share, lower, "late requests as a share of the requests of all classes",
		ofAllClasses(metric.Late).onlyIf(hasStarvation)).titled("overall late share").ofRequests().unless(lateCensored).notInCSV().
		within(func(r *Result) Interval { return orUnknown(r.Confidence.Late) })
	peakClientsMetric = define("peak_clients", metric.Count, neither, "--clients peak: the number of clients that the search chose",
		ofRun(func(r *Result) int { return r.Peak.Clients }).onlyIf(func(r *Result, _ *Class) bool { return r.Peak != nil })).titled("clients at the peak")

	ThroughputLostMetric = define("throughput_lost", metric.Share, lower, "share of throughput lost against the same run under --fault none",
		ofFaults(func(a *Availability) *float64 { return a.ThroughputLost }))
	UnavailableMetric = define("unavailable_ns", metric.Time, lower, "total length of the outages", ofFaults(func(a *Availability) *int64 { return &a.UnavailableNS })).titled("unavailable time")
	FailoverMetric    = define("failover_max_ns", metric.Time, lower, "duration of the longest failover; undefined without one", ofFaults((*Availability).longestFailover).simulatedOnly()).titled("longest failover").aliased("failover")
	RecoveryMetric    = define("recovery_ns", metric.Time, lower, "longest time from the start of a fault until its outage and degraded time have ended", ofFaults(func(a *Availability) *int64 { return a.RecoveryNS })).titled("time to recover")
	CollapsedMetric   = define("collapsed", metric.Number, lower, "1 if the run collapsed after a fault, 0 if it recovered or is draining, and otherwise undefined", ofFaults((*Availability).collapsed))
	DegradedMetric    = define("degraded_ns", metric.Time, lower, "time outside outages in which throughput was below 70% of its mean before the first fault; in an open loop, in which the backlog was above that baseline", ofFaults(func(a *Availability) *int64 { return a.DegradedNS })).titled("degraded time")
)

// classMetrics are measured for each transaction class and for all requests.
var classMetrics = []Definition{
	ThroughputMetric, AbortRateMetric, MeanLatencyMetric,
	defineLatency("p50", func(k *Class) int64 { return k.Latency.P50NS }),
	defineLatency("p90", func(k *Class) int64 { return k.Latency.P90NS }),
	definePercentile(95),
	P99Metric,
	defineLatency("p99.9", func(k *Class) int64 { return k.Latency.P999NS }),
	defineLatency("max", func(k *Class) int64 { return k.Latency.MaxNS }),
	defineTotal("committed", higher, "requests that committed in the window", ofClass(func(k *Class) uint64 { return k.Committed })),
	define(metric.CommitShare, metric.Share, neither, "with home regions: a class's share of the committed requests, as in multi-home.share",
		ofClassIn(func(r *Result, k *Class) float64 { return stats.Ratio(k.Committed, r.Committed) }).
			onlyIf(func(r *Result, _ *Class) bool { return r.LocalityClasses() != nil })),
	defineTotal("rolled_back", neither, "requests rolled back by the application; not counted as aborts", ofClass(func(k *Class) uint64 { return k.RolledBack })),
	defineTotal("given_up", lower, "requests abandoned at the retry limit (--max-attempts) or at their --deadline", ofClass(func(k *Class) uint64 { return k.GivenUp })),
	define("unfinished", metric.Count, lower, "requests still in progress at the end of the run", ofClass(func(k *Class) uint64 { return k.Unfinished })),
	GoodputMetric, MissedMetric, StarvedMetric, LateMetric,
	define("starved_censored", metric.Count, lower, "1 if the run or its deadline is too short for requests to starve, so that the starved share is undefined, else 0",
		ofStarvation(func(k *Class) int { return map[bool]int{true: 1}[k.Starvation.Censored] })),
	define(metric.StarvedByAttempts, metric.Share, lower, "share of requests over --starvation-attempts, in the transaction class where it is largest",
		ofWorstClass(metric.StarvedByAttempts).onlyIf(hasStarvation)).ofRequests(),
	defineTotal(metric.StarvedCount, lower, "number of starved requests", ofClass(func(k *Class) uint64 { return k.Starved })).unless(starvedCensored).notInCSV(),
	defineTotal("starved_blocking_ns", lower, "time that starved requests spent blocked", ofStarvation(func(k *Class) int64 { return k.Starvation.BlockingNS }).simulatedOnly()),
	defineTotal("starved_restarts_ns", lower, "time that starved requests lost to restarts", ofStarvation(func(k *Class) int64 { return k.Starvation.RestartsNS }).simulatedOnly()),
	defineTotal("starved_other_ns", lower, "remaining time of starved requests", ofStarvation(func(k *Class) int64 { return k.Starvation.OtherNS }).simulatedOnly()),
	define("starvation_after_ns", metric.Time, neither, "the latency above which a request of the class is late", ofStarvation(func(k *Class) int64 { return k.Starvation.Threshold.AfterNS }).
		onlyIf(func(_ *Result, k *Class) bool { return k.Starvation != nil && k.Starvation.Threshold != nil })).titled("starvation threshold"),
	define("attempts_mean", metric.Number, lower, "mean number of attempts of a committed request", ofClass(func(k *Class) float64 { return k.Attempts.Mean })).titled("mean attempts").sampledIf(hasCommits),
	define("attempts_p99", metric.Count, lower, "99th percentile of the attempts of a committed request", ofClass(func(k *Class) int64 { return k.Attempts.P99 })).titled("p99 attempts").sampledIf(hasCommits),
	define("attempts_max", metric.Count, lower, "most attempts of a committed request", ofClass(func(k *Class) int64 { return k.Attempts.Max })).titled("max attempts").sampledIf(hasCommits),
	defineTotal("aborted_attempts", lower, "number of aborted attempts", ofClass(func(k *Class) uint64 { return k.Aborted })).notInCSV(),
	FailedMetric,
	define(metric.ShutOut, metric.Count, lower, "closed loop: clients whose request starved and was in progress throughout the window, or most of a phase",
		ofClassIn(func(r *Result, k *Class) float64 { return float64(r.shutOut(k)) }).
			onlyIf(func(r *Result, _ *Class) bool { return !r.LacksHistograms() })).titled("clients shut out").unless(starvedCensored).notInCSV(),
}

// runMetrics are measured for the run as a whole.
var runMetrics = []Definition{
	define("window_ns", metric.Time, neither, "length of the measurement window, from the end of the warm-up to the end of the run", ofRun(func(r *Result) int64 { return r.WindowNS })),
	define(metric.Makespan, metric.Time, lower, "time until a finite workload, such as one with --per-client, has finished; undefined after a warm-up or if the run ends earlier",
		ofRun(func(r *Result) int64 { return r.WindowNS }).onlyIf(coversWorkload)).notInCSV(),
	define("unsteady", metric.Count, lower, "1 if the run is not in steady state, else 0", ofOutcome(outcome.NotSteady|outcome.FallsBehind)),
	define("unstable", metric.Count, lower, "1 if the request backlog kept growing, even in a run too short to tell, or the run stalled, collapsed or ended over its capacity, else 0", ofOutcome(outcome.FallsBehind).onlyIf(hasStarvation)),
	define("overloaded", metric.Count, lower, "1 if most requests, or most of a class that is not starved, exceed the starvation threshold, or a run with faults ended over its capacity, else 0", ofOutcome(outcome.Overloaded).onlyIf(hasStarvation)),
	define("warmup_ns", metric.Time, neither, "length of the warm-up, including any automatic extension", ofRun(func(r *Result) int64 { return r.WarmupNS }).onlyIf(hasStarvation)),
	define("virtual_ns", metric.Time, neither, "total virtual time: initial leader election, warm-up and window", ofRun(func(r *Result) int64 { return r.VirtualNS })).notInCSV(),
	defineTotal("turned_away", lower, "open loop: arrivals rejected at the admission limit (--max-open)", ofRun(func(r *Result) uint64 { return r.TurnedAway })),
	define("attempts_per_s", metric.Rate, neither, "finished attempts per virtual second", ofRun(func(r *Result) float64 { return r.AttemptsPerS })).titled("attempt rate"),
	define("aborts_per_commit", metric.Number, lower, "aborted attempts / committed requests; may exceed 1", ofRun(func(r *Result) float64 { return r.AbortsPerCommit })).sampledIf(hasCommits),
	define("wasted_work", metric.Share, lower, "CPU and disk time of aborted attempts, as a share of that of all attempts", ofNodes(func(r *Result) float64 { return r.WastedWork })),
	StarvedOverallMetric, LateOverallMetric,
	define("longest_wait_ns", metric.Time, lower, "longest time a client waited without a commit", ofRun(func(r *Result) int64 { return r.LongestWaitNS })),
	define("oldest_unfinished_ns", metric.Time, lower, "age of the oldest unfinished request", ofRun(func(r *Result) int64 { return r.OldestNS })).notInCSV(),
	define("fairness_clients", metric.Share, higher, "Jain's fairness index of commits per client, in a closed loop: 1 if all n clients commit equally often, and 1/n if only one commits", ofOptional(func(r *Result) *float64 { return r.Fairness.Clients })).titled("client fairness"),
	define("fairness_classes", metric.Share, higher, "Jain's fairness index of commits per class", ofOptional(func(r *Result) *float64 { return r.Fairness.Classes })).titled("class fairness"),
	define("age_ratio", metric.Number, lower, "p99 latency / p50 latency", ofRun(func(r *Result) float64 { return r.AgeRatio })).sampledIf(hasCommits),
	defineTotal("operations", neither, "operations processed by concurrency control, counted once per shard; includes blocked prepares and sequencing requests (calvin)",
		ofNodes(func(r *Result) uint64 { return r.Operations })).notInCSV(),
	defineTotal("lock_waits", lower, "operations blocked by concurrency control, including waits for the end of an epoch", ofNodes(func(r *Result) uint64 { return r.LockWaits })),
	defineTotal("lock_wait_time_ns", lower, "total duration of lock waits, including those of aborted attempts", ofNodes(func(r *Result) int64 { return r.LockWaitNS })),
	define("blocking_ratio", metric.Share, lower, "lock_waits / operations", ofNodes(func(r *Result) float64 { return r.BlockingRatio })),
	define("queue_mean", metric.Number, lower, "mean wait queue length seen by a blocked operation", ofNodes(func(r *Result) float64 { return r.QueueMean })).titled("mean queue length").notInCSV(),
	define("queue_max", metric.Count, lower, "maximum wait queue length seen by a blocked operation", ofNodes(func(r *Result) int { return r.QueueMax })).titled("max queue length").notInCSV(),
	defineTotal("deadlocks", lower, "cycles detected in the waits-for graph", ofNodes(func(r *Result) uint64 { return r.Deadlocks })),
	defineTotal("false_deadlocks", lower, "phantom deadlocks: cycles that no longer existed when the abort reached the victim", ofNodes(func(r *Result) uint64 { return r.FalseDeadlocks }).onlyIf(countsFalseDeadlocks)),
	defineTotal("message_count", lower, "number of messages", ofNodes(func(r *Result) uint64 { return r.Resources.MessageCount })),
	defineTotal("message_bytes", lower, "total size of the messages, in bytes", ofNodes(func(r *Result) uint64 { return r.Resources.MessageBytes })),
	defineTotal("cross_zone_bytes", lower, "bytes sent from one zone to another", ofZones(func(z *Zones) uint64 { return z.CrossZoneBytes })).titled("bytes between zones"),
	define("cross_zone_bytes_per_commit", metric.Number, lower, "cross_zone_bytes / committed requests",
		ofZones(func(z *Zones) float64 { return z.CrossZoneBytesPerCommit })).titled("bytes between zones per commit").sampledIf(hasCommits),
	defineTotal("log_entries", lower, "entries appended to the replicated logs", ofNodes(func(r *Result) uint64 { return r.Resources.LogEntries })),
	defineTotal("log_batches", lower, "batches in which log entries were written", ofNodes(func(r *Result) uint64 { return r.Resources.LogBatches })),
	defineTotal("fsyncs", lower, "syncs of log disks", ofNodes(func(r *Result) uint64 { return r.Resources.Fsyncs })),
	defineTotal("elections", lower, "leader elections", ofNodes(func(r *Result) uint64 { return r.Resources.Elections })),
	define("follower_read_share", metric.Share, higher, "--read-path follower: share of the operations of read-only transactions that followers served",
		ofFollowerReads((*FollowerReads).FollowerShare)),
	define("staleness_mean_ns", metric.Time, lower, "--read-path follower: mean age of the oldest acknowledged write that a read-only transaction missed; 0 for one that missed none",
		ofFollowerReads(func(f *FollowerReads) int64 { return f.StalenessMeanNS })).titled("mean staleness"),
	define("staleness_max_ns", metric.Time, lower, "--read-path follower: the greatest age of an acknowledged write that a read-only transaction missed", ofFollowerReads(func(f *FollowerReads) int64 { return f.StalenessMaxNS })).titled("max staleness"),
	define("fast_path", metric.Share, higher, "leaderless protocols: share of the commits that needed only one round trip to a fast quorum",
		ofOptional(fastPathShare).simulatedOnly()).titled("commits on the fast path"),
	define("region_loss", metric.Count, lower, "--full-replication async: the most acknowledged transactions that the loss of one region would have lost",
		ofRegionLoss(func(l *RegionLoss) uint64 { return l.Transactions })).titled("transactions at risk"),
	define("region_loss_window_ns", metric.Time, lower, "--full-replication async: the longest time until a second region had an acknowledged transaction",
		ofRegionLoss(func(l *RegionLoss) int64 { return l.WindowNS })).titled("data loss window"),
	define("outages", metric.Count, lower, "periods in which clients waited for a shard that completed no transaction", ofFaults(func(a *Availability) *int { return new(len(a.Outages)) })),
	define("longest_outage_ns", metric.Time, lower, "longest time without a commit after a fault; 0 without an outage", ofFaults((*Availability).longestOutage)).notInCSV(),
	define("failovers", metric.Count, lower, "leader changes", ofFaults(func(a *Availability) *int { return new(len(a.Failovers)) }).simulatedOnly()),
	peakClientsMetric, ThroughputLostMetric, UnavailableMetric, FailoverMetric, RecoveryMetric, DegradedMetric, CollapsedMetric,
}

// fastPathShare returns nil unless a leaderless protocol has committed.
func fastPathShare(r *Result) *float64 {
	fast, slow := r.ProtocolExtra["fast-path-commits"], r.ProtocolExtra["slow-path-commits"]
	if fast+slow == 0 {
		return nil
	}
	return new(float64(fast) / float64(fast+slow))
}

// coversWorkload reports whether the window spans a finite workload, from the start of its clients to the end of its work.
func coversWorkload(r *Result, _ *Class) bool {
	s := r.Settings()
	if s.Warmup > 0 || s.Rate > 0 {
		return false
	}
	requests := s.PerClient * s.Clients
	switch s.Workload {
	case "queue": // It ends with its last job, even if some workers still poll.
		if jobs, err := strconv.ParseUint(s.Text("keys"), 10, 64); err == nil && r.Committed >= jobs {
			return true
		}
	case "two-transfers":
		requests = cmp.Or(requests, s.Requests, s.Clients)
	}
	return requests > 0 && r.Committed+r.RolledBack+r.GivenUp >= uint64(requests)
}

func defineLatency(statistic string, of func(*Class) int64) Definition {
	return Definition{Metric: metric.Latency(statistic), source: ofClass(of)}.sampledIf(hasCommits)
}

// breakdownMetrics are the components of latency.
var breakdownMetrics = func() (all []Definition) {
	for p := range wire.NumParts {
		all = append(all, defineTotal("breakdown_"+p.String()+"_ns", lower, "latency component, in total: "+p.String(),
			ofClass(func(k *Class) int64 { return int64(k.Breakdown[p]) }).simulatedOnly()))
	}
	return all
}()

// defineReason returns the metric of an abort reason.
func defineReason(name string) Definition {
	d := defineTotal(metric.ReasonPrefix+name, lower, "attempts aborted with this reason: "+name, ofClass(func(k *Class) uint64 { return k.Aborts[name] }))
	if tally.Predefined(name) == txnproto.NumReasons {
		return d.titled(name + " aborts")
	}
	return d
}

// defineCounter returns the metric of a protocol's counter. It is 0 in a run that never counted it.
func defineCounter(c txnproto.Counter) Definition {
	name, label := metric.CounterPrefix+c.Name, strings.ReplaceAll(c.Name, "-", " ")
	if c.Unit == txnproto.UnitNanoseconds {
		name += "_ns"
	} else if c.Unit == txnproto.UnitBytes && !strings.Contains(label, "bytes") {
		label += " in bytes"
	}
	better := map[txnproto.Direction]metric.Direction{txnproto.LowerIsBetter: lower, txnproto.HigherIsBetter: higher}[c.Better]
	d := defineTotal(name, better, c.Help, ofNodes(func(r *Result) uint64 { return r.ProtocolExtra[c.Name] })).aliased(c.Name)
	d.Total = !c.Gauge
	return d.titled(cmp.Or(label, d.Label))
}

// definitions returns the fixed metrics with those of the given abort reasons and counters.
func definitions(reasons []string, counters []txnproto.Counter) []Definition {
	all := slices.Clone(classMetrics)
	for _, name := range reasons {
		all = append(all, defineReason(name))
	}
	all = slices.Concat(all, breakdownMetrics, runMetrics)
	for _, c := range counters {
		all = append(all, defineCounter(c))
	}
	return all
}

// fixedMetrics are all metrics except abort reasons and counters, which depend on the protocol.
var fixedMetrics = definitions(nil, nil)

// KnownMetrics returns the metrics that expressions can name: the fixed ones, and the abort reasons
// and counters that are registered or occur in results.
func KnownMetrics(results ...*Result) (set metric.Set) {
	results = Printable(results)
	reasons := map[string]uint64{}
	for _, name := range ReasonsIn(results) {
		reasons[name] = 1
	}
	for _, reason := range txnproto.Reasons() {
		reasons[reason.String()] = 1
	}
	for _, d := range definitions(tally.Names(reasons), countersIn(results, txnproto.Counters()...)) {
		set = append(set, d.Metric)
	}
	return set
}

// countersIn returns the counters that occur in results and the additional counters in more, sorted by name. A
// declaration stored in a result takes precedence over the registered one. An undeclared counter is treated as a
// total for which neither higher nor lower is better.
func countersIn(results []*Result, more ...*txnproto.Counter) []txnproto.Counter {
	byName := map[string]txnproto.Counter{}
	for _, c := range more {
		byName[c.Name] = *c
	}
	for _, r := range results {
		for name := range r.ProtocolExtra { // order: each iteration sets a different map key
			byName[name] = *cmp.Or(new(txnproto.ControlStats).Declaration(name), &txnproto.Counter{Name: name})
		}
	}
	for _, r := range slices.Backward(results) {
		for _, c := range r.Counters {
			byName[c.Name] = c
		}
	}
	return slices.SortedFunc(maps.Values(byName), func(a, b txnproto.Counter) int { return cmp.Compare(a.Name, b.Name) })
}

// CounterMetrics returns the metrics of the counters that occur in results, in order of name.
func CounterMetrics(results ...*Result) (all []Definition) {
	for _, c := range countersIn(results) {
		all = append(all, defineCounter(c))
	}
	return all
}

// ProtocolMetrics returns the metrics that protocols add to results: registered abort reasons, then
// counters that are not diagnostic.
func ProtocolMetrics(results []*Result) (all []Definition) {
	for _, name := range ReasonsIn(results) {
		if tally.Predefined(name) == txnproto.NumReasons {
			all = append(all, defineReason(name))
		}
	}
	for _, c := range countersIn(results) {
		if !c.Diagnostic {
			all = append(all, defineCounter(c))
		}
	}
	return all
}

// countsFalseDeadlocks is false where nothing has counted them: a protocol in a file has no means to.
func countsFalseDeadlocks(r *Result, _ *Class) bool { return r.ProtocolFile == nil || r.Deadlocks == 0 }
