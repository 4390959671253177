package sim_test

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/internal/base/message"
	"interleave/reports"
	"interleave/reports/finding"
	"interleave/reports/render/runtext"
	"interleave/reports/result/note"
	"interleave/sim/spec"
)

// advice is one piece of advice that a run can give.
type advice struct {
	kind note.Kind // the kind of note that gives the advice, if it comes from a note
	// phrase is a substring that identifies the advice. If kind is set, the test searches the notes of that kind for
	// the phrase. Otherwise, the test searches the verdict's explanation and the starvation hints.
	phrase string
	// helped reports whether the run that followed the advice is better in the way that the advice claims.
	helped func(before, after *reports.Result) bool
	// The map relaxed is for a note that names settings without proposing values. It gives a better value for each
	// named setting. The test tries each entry in a separate run.
	relaxed map[string]string
	// The fields quick and more hold the settings of runs that trigger the advice. The default and slow tests use only
	// advice.quick. The long tests use both fields, with several seeds.
	quick string
	more  []string
}

func hasNote(r *reports.Result, kinds ...note.Kind) bool {
	return slices.ContainsFunc(r.NoteDetails, func(n note.Note) bool { return slices.Contains(kinds, n.Kind) })
}

// gone returns a function for advice.helped. The function checks that the run that followed the advice has no notes
// of these kinds.
func gone(kinds ...note.Kind) func(_, after *reports.Result) bool {
	return func(_, after *reports.Result) bool { return !hasNote(after, kinds...) }
}

// raisesThroughput reports whether throughput rose by more than a fifth, and by more than the sum of the half-widths
// of the two confidence intervals.
func raisesThroughput(before, after *reports.Result) bool {
	noise := max(before.Confidence.Throughput.Half, 0) + max(after.Confidence.Throughput.Half, 0)
	return after.Throughput > 1.2*before.Throughput && after.Throughput-before.Throughput > noise
}

func steady(_, after *reports.Result) bool {
	return after.Unsteady() == "" && after.Confidence.Throughput.Known()
}

func wellMeasured(before, after *reports.Result) bool {
	return steady(before, after) && !hasNote(after, finding.ShortWindow)
}

func falseTimeouts(r *reports.Result) uint64 {
	n, _ := note.Find(r.NoteDetails, finding.FalseTimeouts)
	return n.Args.Count
}

func progresses(before, after *reports.Result) bool {
	return after.Verdict == reports.VerdictOK && after.Committed > 0 && after.Throughput > 2*before.Throughput
}

func zonesWithReplicas(r *reports.Result) int {
	var zones []string
	for _, p := range r.Zones.Placement {
		zones = append(zones, p.Zones...)
	}
	slices.Sort(zones)
	return len(slices.Compact(zones))
}

func departureGone(phrase string) func(_, after *reports.Result) bool {
	return func(_, after *reports.Result) bool { return !strings.Contains(strings.Join(after.Notes, "\n"), phrase) }
}

const (
	oneShard    = "replication=none shards=1 distribution=uniform ops=2 "
	skewedKeys  = "replication=quorum distribution=zipfian "
	busyCluster = "replication=quorum distribution=uniform ops=4 requests=300 warmup=200ms "
	worldwide   = "replication=quorum network=five-regions nodes=5 shards=5 distribution=zipfian backoff-max=100ms "
	slowOps     = oneShard + "clients=2 workload-param=op-think=50ms "
	twoSites    = oneShard + "network=rtt:near=1/150;far=150/1 leaders=near ops=1 requests=1000 "
	aFault      = "replication=raft shards=1 distribution=uniform ops=1 clients=2 think=20ms fault=pause:n3@100ms+50ms "
)

var allAdvice = []advice{{
	kind: finding.ShortWindow, phrase: "the warm-up", helped: wellMeasured,
	quick: slowOps + "warmup=0s requests=60",
	more: []string{
		slowOps + "warmup=10ms duration=1s", slowOps + "warmup=10ms precision=20% requests=50",
		worldwide + "theta=0.5 warmup=1s requests=300", skewedKeys + "protocol=occ warmup=20ms requests=2000",
		oneShard + "workload-param=op-think=1m clients=2 warmup=1s duration=20m",
	},
}, {
	kind: finding.WarmupBeforeStart, helped: gone(finding.WarmupBeforeStart),
	quick: oneShard + "network=0s fsync=0s cpu-op=1us cpu-commit=1us cpu-message=0s warmup=200us requests=300",
}, {
	kind: finding.ShortWindow, phrase: "the measurement window", helped: wellMeasured,
	quick: slowOps + "warmup=1s requests=8",
	more:  []string{slowOps + "warmup=1s duration=1300ms", worldwide + "theta=0.5 warmup=20s requests=100", skewedKeys + "protocol=si warmup=2s requests=500"},
}, {
	kind: finding.Unsteady, phrase: "biases results towards fast requests", helped: steady,
	more: []string{skewedKeys + "clients=300 ops=1 theta=0.99 warmup=10ms requests=1500", skewedKeys + "protocol=si clients=100 warmup=50ms requests=1000"},
}, {
	kind: finding.Unsteady, phrase: "txn/s for the first", helped: steady,
	more: []string{
		oneShard + "rate=500 clients=1000 workload-param=op-think=300ms warmup=0s duration=4s",
		skewedKeys + "clients=60 theta=0.99 ops=1 warmup=0s duration=300ms",
		"replication=quorum distribution=uniform clients=300 think=uniform:300ms,900ms warmup=0s duration=5s",
	},
}, {
	kind: finding.Unsteady, phrase: "so the data disks", helped: func(_, after *reports.Result) bool { return !after.Unstable() },
	relaxed: map[string]string{"data-disks": "64", "page-io": "50us"},
	more:    []string{oneShard + "clients=4 page-io=5ms buffer-hits=1 requests=1000"},
}, {
	kind: finding.NothingCommitted, helped: func(_, after *reports.Result) bool { return after.Committed >= 10 },
	quick: slowOps + "warmup=0s duration=20ms",
	more:  []string{oneShard + "rate=0.1 duration=200ms", oneShard + "clients=1 think=30s duration=1s", worldwide + "warmup=0s duration=100ms"},
}, {
	kind: finding.RareClass, helped: gone(finding.RareClass),
	quick: "replication=none distribution=uniform workload=bank clients=2 workload-param=audit=0.02 workload-param=audit-keys=2 warmup=50ms requests=200",
	more:  []string{"replication=none workload=tpcc clients=2 warmup=1s requests=100", "replication=none workload=tpcc clients=2 warmup=1s duration=1500ms"},
}, {
	kind: finding.PrecisionMissed, helped: gone(finding.PrecisionMissed),
	quick: oneShard + "clients=2 precision=5% requests=300",
	more:  []string{skewedKeys + "protocol=occ precision=3% requests=4000", oneShard + "rate=500 precision=2% duration=4s"},
}, {
	kind: finding.NoStarvationThreshold,
	helped: func(_, after *reports.Result) bool {
		return after.Starvation.Threshold.AfterNS > after.Latency.P99NS
	},
	quick: onlyLinks + "replication=none network=0s protocol=to timestamps=oracle oracle-service=1ms clients=2 requests=50",
}, {
	kind: finding.FaultInWarmup, helped: gone(finding.FaultInWarmup),
	quick: aFault + "fault=pause:n3@100ms warmup=200ms duration=400ms",
	more:  []string{aFault + "fault=pause:n3@100ms warmup=2s", "clients=2 distribution=uniform think=20ms fault=crash:n2@0s+2s warmup=1s"},
}, {
	kind: finding.FalseTimeouts, helped: func(before, after *reports.Result) bool { return 10*falseTimeouts(after) < falseTimeouts(before) },
	more: []string{
		"distribution=uniform ops=2 clients=4 think=20ms network=lognormal:2ms,1.5 rpc-timeout=30ms fault=pause:n3@4s+10ms duration=5s",
		"distribution=uniform ops=2 clients=4 network=exp:10ms rpc-timeout=60ms fault=pause:n3@9s+10ms duration=10s",
	},
}, {
	kind: finding.ZonesWithoutNodes, helped: func(before, after *reports.Result) bool { return zonesWithReplicas(after) > zonesWithReplicas(before) },
	quick: "replication=quorum distribution=uniform network=five-regions nodes=3 requests=5",
	more:  []string{"network=five-regions nodes=3 distribution=uniform protocol=spanner requests=5", "network=five-regions nodes=3 distribution=uniform protocol=foundationdb requests=5"},
}, {
	kind: finding.ZonesWithoutClients, helped: gone(finding.ZonesWithoutClients),
	quick: oneShard + "network=five-regions nodes=3 clients=2 client-zones=dallas:9+london:1 requests=5",
	more:  []string{oneShard + "network=five-regions nodes=3 clients=2 rate=1 requests=5"},
}, {
	kind: finding.QueueIgnoresPriorities,
	helped: func(before, after *reports.Result) bool {
		return 2*after.Classes[0].Latency.P99NS < before.Classes[0].Latency.P99NS
	},
	quick: "replication=quorum distribution=uniform classes=fg:1:ops=2;bg:1:ops=20 priority=fg=1 admission-order=fifo mpl=2 requests=200",
	more:  []string{"replication=quorum distribution=uniform classes=fg:1:ops=2;bg:1:ops=20 priority=fg=2,bg=1 admission-order=fifo cpus=1 cpu-op=400us clients=100 mpl=8 duration=10s"},
}, {
	kind: finding.AwaitsRetries, helped: raisesThroughput,
	quick: "replication=none distribution=uniform protocol=aria param=fallback=true keys=100 ops=4 backoff=20ms max-attempts=5 requests=300",
	more: []string{
		skewedKeys + "protocol=aria param=fallback=true backoff=20ms requests=2000", skewedKeys + "protocol=aria param=fallback=true retry=adaptive requests=2000",
		skewedKeys + "protocol=aria param=fallback=true theta=0.3 max-attempts=1 requests=2000",
	},
}, {
	kind: finding.ShortBackoff, helped: raisesThroughput,
	quick: "replication=none network=five-regions nodes=5 distribution=uniform protocol=to keys=100 ops=5 rmw=0.5 clients=50 backoff-max=100ms warmup=10s duration=60s",
	more: []string{
		worldwide + "protocol=to ops=4 theta=0.9 clients=50 warmup=30s duration=300s",
		worldwide + "protocol=mvto keys=100 theta=0.1 ops=5 rmw=0.5 clients=30 warmup=30s duration=300s",
		worldwide + "protocol=2pl-nowait keys=300 theta=0.1 clients=40 warmup=60s duration=600s",
		skewedKeys + "protocol=2pl-nowait network=5ms retry=fixed workload=bank keys=10 theta=0.1 warmup=2s duration=8s",
		skewedKeys + "protocol=to network=three-zones workload=bank keys=20 backoff=0s warmup=1s duration=5s",
	},
}, {
	kind: finding.CPUSaturated, helped: raisesThroughput, relaxed: map[string]string{"cpus": "4", "cpu-op": "50us", "cpu-commit": "200us", "cpu-check": "20us"},
	quick: busyCluster + "cpus=1 cpu-op=1ms",
	more:  []string{busyCluster + "cpus=1 cpu-op=300us protocol=occ clients=100 requests=3000", busyCluster + "cpus=1 cpu-commit=4ms", busyCluster + "cpus=1 cpu-check=500us"},
}, {
	kind: finding.CPUSaturated, phrase: "nodes and clients", helped: raisesThroughput, relaxed: map[string]string{"cpus": "4", "cpu-log": "200us"},
	quick: busyCluster + "shared-cpus=all cpus=1 cpu-log=2ms",
}, {
	kind: finding.CPUSaturated, phrase: "of clients", helped: raisesThroughput, relaxed: map[string]string{"shared-cpus": "clients:4", "cpu-message": "20us"},
	quick: busyCluster + "shared-cpus=clients:1 cpu-message=100us",
}, {
	kind: finding.LogCPUBound, helped: raisesThroughput, relaxed: map[string]string{"cpu-log": "10ms"},
	quick: busyCluster + "cpu-log=20ms",
}, {
	kind: finding.LogDiskSaturated, helped: raisesThroughput, relaxed: map[string]string{"disk-bandwidth": "20MB"},
	quick: busyCluster + "disk-bandwidth=2MB",
	more:  []string{"replication=quorum protocol=si workload=tpcc disk-bandwidth=1MB requests=600"},
}, {
	kind: finding.DataDiskSaturated, helped: raisesThroughput, relaxed: map[string]string{"data-disks": "8", "page-io": "1ms"},
	quick: busyCluster + "page-io=5ms data-disks=2",
	more:  []string{busyCluster + "page-io=5ms page-writes=commit update=1 buffer-hits=0.9"},
}, {
	kind: finding.LinkSaturated, helped: raisesThroughput, relaxed: map[string]string{"bandwidth": "4MB"},
	quick: busyCluster + "bandwidth=1MB",
	more:  []string{skewedKeys + "protocol=occ bandwidth=1MB requests=600"},
}, {
	kind: finding.OracleSaturated, helped: raisesThroughput, relaxed: map[string]string{"oracle-service": "250us"},
	quick: busyCluster + "protocol=to timestamps=oracle oracle-service=1ms",
	more:  []string{skewedKeys + "protocol=tidb theta=0.5 oracle-service=1ms requests=600"},
}, {
	kind: finding.StageSaturated, helped: raisesThroughput, relaxed: map[string]string{"cpu-schedule": "500us"},
	quick: busyCluster + "protocol=calvin cpu-schedule=2ms",
}, {
	kind: finding.ServiceSaturated, helped: raisesThroughput, relaxed: map[string]string{"cpu-message": "100us"},
	quick: busyCluster + "protocol=foundationdb replication=quorum ops=2 cpus=0 cpu-message=500us",
}, {
	kind: finding.LatchSaturated, helped: raisesThroughput, relaxed: map[string]string{"latch": "250us"},
	quick: busyCluster + "keys=1 ops=1 read=1 latch=1ms",
}, {
	kind: finding.FsyncBound, helped: raisesThroughput, relaxed: map[string]string{"fsync": "10ms"},
	quick: busyCluster + "fsync=20ms",
	more:  []string{busyCluster + "protocol=occ fsync=50ms"},
}, {
	kind: finding.LogBatchesFull, helped: raisesThroughput, relaxed: map[string]string{"log-batch": "64"},
	quick: busyCluster + "ops=1 update=1 clients=100 log-batch=4 fsync=5ms log-writes=async",
	more:  []string{busyCluster + "shards=1 ops=1 update=1 clients=200 log-batch=8 requests=10000"},
}, {
	kind: finding.LogPipelineFull, helped: raisesThroughput, relaxed: map[string]string{"rpcs-in-flight": "0"},
	quick: busyCluster + "shards=1 ops=1 update=1 clients=100 log-batch=8 network=30ms",
	more:  []string{"protocol=2pl distribution=uniform replication=quorum network=five-regions machines=5 ops=1 update=1 clients=2000 requests=10000"},
}, {
	kind: finding.LogWritesBlock, helped: raisesThroughput, relaxed: map[string]string{"log-writes": "async"},
	quick: busyCluster + "clients=200 requests=3000 rpcs-in-flight=128",
}, {
	kind: finding.AdmissionSaturated, helped: raisesThroughput, relaxed: map[string]string{"mpl": "4"},
	quick: busyCluster + "mpl=2",
	more:  []string{skewedKeys + "mpl=2 requests=3000", skewedKeys + "protocol=occ mpl=2 requests=3000", worldwide + "protocol=to mpl=2 requests=1000"},
}, {
	kind: finding.ClientLimit, helped: raisesThroughput, relaxed: map[string]string{"clients": "40"},
	quick: busyCluster + "rate=3000 clients=4",
	more:  []string{worldwide + "theta=0.1 ops=2 rate=40 clients=10 requests=2000"},
}, {
	kind: finding.ClientLimit, phrase: "in zone far",
	helped: func(before, after *reports.Result) bool {
		return !after.Unstable() && !hasNote(after, finding.ClientLimit) && after.Latency.P99NS < before.Latency.P99NS/2
	},
	quick: twoSites + "rate=40 clients=10",
	more:  []string{twoSites + "rate=100 clients=3", twoSites + "rate=100 clients=12 client-zones=near:3+far:1"},
}, {
	kind: finding.EpochBound, helped: raisesThroughput, relaxed: map[string]string{"param": "calvin.epoch=2ms"},
	quick: busyCluster + "protocol=calvin",
	more:  []string{skewedKeys + "protocol=calvin theta=0.6 clients=8 requests=600"},
}, {
	kind: finding.DesignDeparture, phrase: "backs off", helped: departureGone("backs off"),
	quick: oneShard + "protocol=aria keys=10 requests=20",
}, {
	kind: finding.DesignDeparture, phrase: "client round trips", helped: departureGone("client round trips"),
	quick: oneShard + "protocol=calvin logic=client requests=20",
	more:  []string{oneShard + "protocol=aria logic=client requests=20"},
}, {
	kind: finding.DesignDeparture, phrase: "only on leaders", helped: departureGone("only on leaders"), relaxed: map[string]string{"full-replication": "sync"},
	quick: skewedKeys + "protocol=calvin network=three-zones requests=20",
}, {
	phrase: "attempts were aborted", helped: progresses,
	quick: oneShard + "protocol=to keys=12 ops=10 clients=4 retry=immediate warmup=100ms duration=600ms",
	more: []string{
		worldwide + "protocol=to keys=30 requests=300", worldwide + "protocol=mvto keys=100 clients=100 requests=300",
		worldwide + "protocol=2pl-nowait keys=30 clients=100 requests=300", skewedKeys + "protocol=2pl-nowait keys=12 retry=immediate clients=50 requests=300",
		skewedKeys + "protocol=to keys=12 clients=2 retry=immediate requests=300", skewedKeys + "protocol=to keys=30 workload-param=op-think=20ms requests=300",
		skewedKeys + "protocol=to keys=30 retry=fixed backoff=1ms requests=300",
	},
}, {
	kind: finding.OutlastsLimit, phrase: "--pipeline", helped: progresses,
	quick: oneShard + "protocol=foundationdb replication=quorum network=10ms ops=10 read=1 param=lifetime=100ms clients=3 warmup=0s requests=20 backoff=1s",
	more:  []string{"protocol=foundationdb workload=tpcc replication=quorum network=50ms requests=300"},
}, {
	kind: finding.OutlastsLimit, phrase: "foundationdb.lifetime=", helped: progresses,
	quick: oneShard + "protocol=foundationdb replication=quorum workload-param=op-think=6s read=1 clients=3 warmup=0s requests=20",
	more: []string{
		"protocol=foundationdb workload=tpcc replication=quorum network=300ms requests=100",
		"protocol=foundationdb workload=tpcc replication=quorum network=100ms requests=60 attempt-timeout=8s",
	},
}, {
	phrase: "even when it is alone): try a longer", helped: progresses, relaxed: map[string]string{"attempt-timeout": "300ms"},
	quick: slowOps + "attempt-timeout=20ms warmup=0s requests=20",
}, {
	phrase: "near livelock", helped: func(before, after *reports.Result) bool { return after.Throughput > 2*before.Throughput },
	more: []string{worldwide + "protocol=to keys=30 warmup=0s requests=3000 max-virtual-time=100s"},
}, {
	phrase: "overtook older ones", helped: progresses,
	more: []string{"protocol=mv2pl param=granularity=table workload=tpcc workload-param=warehouses=3 clients=12 logic=node write-path=buffered " +
		"param=detect=wait param=victim=fewest-locks param=update-lock=u retry=immediate shards=2 replication=quorum fsync=0s requests=1000 warmup=0s"},
}, {
	phrase: "ends the stall",
	helped: func(_, after *reports.Result) bool { return !strings.Contains(after.Why, "ends the stall") },
	quick:  oneShard + "keys=2 rmw=1 clients=2 param=detect=off warmup=100ms duration=4s",
	more:   []string{oneShard + "protocol=2pl-timeout param=lock-timeout=30s keys=2 rmw=1 clients=2 duration=4s"},
}, {
	phrase: "reduces deadlocks",
	helped: func(before, after *reports.Result) bool { return after.AbortsPerCommit < before.AbortsPerCommit/2 },
	more: []string{
		skewedKeys + "keys=30 requests=1000 starvation-rule=late", // aborting the youngest passes nobody over
		skewedKeys + "workload=bank keys=10 clients=100 param=victim=oldest requests=1000",
	},
}, {
	phrase: "abort the same request repeatedly",
	helped: func(before, after *reports.Result) bool { return after.Attempts.Max < before.Attempts.Max*2/3 },
	more: []string{
		skewedKeys + "keys=30 param=victim=oldest requests=2000", skewedKeys + "keys=30 param=victim=fewest-locks requests=2000",
		skewedKeys + "keys=100 clients=50 param=victim=least-work requests=2000",
	},
}}

// statements lists the kinds of note that mention a flag but do not advise changing it.
var statements = []note.Kind{
	finding.ArrivalsRejected, finding.BackoffCapped, finding.FixedSetting, finding.SettingIgnored, finding.LeaseUnsafe, finding.Undercharged,
	finding.PlacedByOrder, finding.ParallelApply, finding.AllowedAnomaly,
	finding.MachineBusy, finding.TimersLate, finding.DiskSlowed, // no simulation has these kinds
}

func TestAllAdviceHasACase(t *testing.T) {
	for _, kind := range slices.DeleteFunc(finding.Kinds(), func(k note.Kind) bool { return !finding.HasNotes(k) }) {
		n := finding.Note(kind, note.Args{Changes: note.Changes{}.Set("setting", "value")})
		advises := n.Category != "" && strings.Contains(n.Text, "--") // A note without a category is about a comparison.
		tested := slices.ContainsFunc(allAdvice, func(a advice) bool { return a.kind == kind })
		if advises && !tested && !slices.Contains(statements, kind) {
			t.Errorf("note %s names a flag: add a case to allAdvice, or add the kind to statements", kind)
		}
	}
}

// The slow test TestAdviceHelps also follows the advice.
func TestAdviceIsGiven(t *testing.T) {
	for _, a := range allAdvice {
		if a.quick != "" && a.find(runFlags(t, adviceFlags(a.quick))) == "" {
			t.Errorf("%s does not prompt %s %q", a.quick, a.kind, a.phrase)
		}
	}
}

func adviceFlags(settings string) []string {
	return append([]string{"protocol=2pl", "check=false"}, strings.Fields(settings)...)
}

// try runs the settings, follows the advice that the run gives, and checks that the advice helped. It reports
// whether the run gave the advice.
func (a advice) try(t *testing.T, settings string) (prompted bool) {
	t.Helper()
	flags := adviceFlags(settings)
	before := runFlags(t, flags)
	text := a.find(before)
	if text == "" {
		return false
	}
	for _, followed := range a.follow(t, flags, text) {
		if after := runFlags(t, followed); !a.helped(before, after) || after.Verdict.Failed() && !before.Verdict.Failed() {
			t.Errorf("%q did not help:\n%s\n\t%.1f txn/s\n%s\n\t%.1f txn/s, verdict %s %s, notes %q",
				text, before.Command, before.Throughput, after.Command, after.Throughput, after.Verdict, after.Why, after.Notes)
		}
	}
	return true
}

// find returns the text in which a run gives the advice, or "".
func (a advice) find(r *reports.Result) string {
	texts := note.Texts(slices.DeleteFunc(slices.Clone(r.NoteDetails), func(n note.Note) bool { return n.Kind != a.kind }))
	if a.kind == "" {
		texts = append(message.Strings(runtext.StarvationHints(r, &r.Classes[0])), r.Why)
	}
	for _, text := range texts {
		if strings.Contains(text, a.phrase) && strings.Contains(text, "--") {
			return text
		}
	}
	return ""
}

var (
	beforeAdvice = regexp.MustCompile(`^.*\b(use|try) --`)
	printedFlag  = regexp.MustCompile(`--([a-z-]+)(?: ([^ ,)]*[^ ,).]))?`)
)

// follow returns the flags of each run that a user would try after reading the advice in text.
func (a advice) follow(t *testing.T, flags []string, text string) (runs [][]string) {
	t.Helper()
	flags = slices.Clone(flags)
	set, omitted, _ := strings.Cut(beforeAdvice.ReplaceAllString(text, "--"), " without ")
	for _, m := range printedFlag.FindAllStringSubmatch(omitted, -1) {
		flags = slices.DeleteFunc(flags, func(f string) bool { return strings.HasPrefix(f, m[1]+"=") })
	}
	for _, m := range printedFlag.FindAllStringSubmatch(set, -1) {
		name, value := m[1], cmp.Or(m[2], "true") // A boolean flag has no value.
		if a.relaxed != nil {
			runs = append(runs, append(slices.Clone(flags), name+"="+a.relaxed[name]))
			continue
		}
		flags = append(flags, name+"="+value)
		if d, err := time.ParseDuration(value); err == nil && strings.HasPrefix(name, "backoff") && d > 5*time.Second {
			t.Errorf("%q: nobody would wait that long", text)
		}
	}
	if a.relaxed == nil {
		return [][]string{flags}
	}
	return runs
}

// assigned returns the name of the setting or parameter that a flag assigns, such as "clients" or "param=victim".
func assigned(flag string) string {
	return strings.Replace(flag[:strings.LastIndex(flag, "=")], "2pl.", "", 1)
}

// runFlags executes a run with these flags as the command line does, except that a repeated flag replaces its
// earlier value.
func runFlags(t *testing.T, flags []string) *reports.Result {
	t.Helper()
	s := spec.New()
	for i, flag := range flags {
		name, value, _ := strings.Cut(flag, "=")
		if slices.ContainsFunc(flags[i+1:], func(later string) bool { return assigned(later) == assigned(flag) }) {
			continue
		}
		if err := s.Set(name, value); err != nil {
			t.Fatalf("%s: %v", flags, err)
		}
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatalf("%s: %v", flags, err)
	}
	return runOne(t, runs[0])
}
