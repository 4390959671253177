package note

import (
	"cmp"
	"strconv"
	"time"

	"interleave/internal/base/message"
	"interleave/internal/base/names"
	"interleave/internal/base/units"
)

// Other is a note of which only the text is known, such as one from a workload of another module. If the text
// begins with the prefix of a category, the note has that category.
var Other = define("other", Remark, detail(""))

// Notes on the length and the steady state of the measurement.
var (
	// Unsteady gives the reason why the run is not in steady state.
	Unsteady = define("unsteady", Remark, func(a fields) message.Message {
		return message.Sprintf("%v%v", a.Detail, optional("; ", a.advice(), ""))
	})
	WarmupTooShort = define("warmup-too-short", Remark, func(a fields) message.Message {
		return message.Sprintf("the warm-up of %s is too short, so the results have initialization bias%v", rounded(a.Duration), use(a))
	})
	WarmupBeforeStart = define("warmup-before-start", Remark, func(a fields) message.Message {
		return message.Sprintf("the warm-up of %s ends before all clients have started, which takes %s%v", rounded(a.Duration), units.Duration(a.Limit), use(a))
	})
	WindowTooShort = define("window-too-short", Remark, func(a fields) message.Message {
		return message.Sprintf("the measurement window of %s is too short for reliable confidence intervals%v", rounded(a.Duration), use(a))
	})
	NothingCommitted = define("nothing-committed", Remark, func(a fields) message.Message {
		return message.Sprintf("no request committed in the window, so latency is not reported%v", use(a))
	})
	RareClass = define("rare-class", Remark, func(a fields) message.Message {
		return message.Sprintf("the measurement window is too short for class %s (requests: %d)%v", a.Subject, a.Count, use(a))
	})
	// LatencyDrifts is only in stored results, from the stopping rule of versions up to 0.8.
	LatencyDrifts   = define("latency-drifts", Remark, fixed("latency drifts over the measurement window, so the arrival rate is near or above capacity"))
	PrecisionMissed = define("precision-missed", Remark, func(a fields) message.Message {
		return message.Sprintf("the 95%% confidence interval of throughput did not narrow to ±%s%%%v",
			strconv.FormatFloat(float64(100*a.Share), 'g', 3, 64), use(a))
	})
	// ArrivalsRejected also has the number of rejected arrivals as its count.
	ArrivalsRejected = define("arrivals-rejected", Remark, func(a fields) message.Message {
		return message.Sprintf("%s of the arrivals were rejected at %v, and are not counted in latency or starvation", units.Share(a.Share), a.settingValue())
	})
	NoStarvationThreshold = define("no-starvation-threshold", Remark, func(a fields) message.Message {
		return message.Sprintf("no starvation threshold, since the uncontended latency is zero or could not be measured%v", use(a))
	})
)

// Notes on the machines of a measurement.
var (
	NotReproducible = define("not-reproducible", Caveat, detail(""))
	MachineBusy     = define("machine-busy", Bottleneck, bottleneck("busy CPUs slowed the real cluster", "clients", "network"))
	TimersLate      = define("timers-late", Bottleneck, bottleneck("late timers lengthened the added delays", "network", "fsync"))
	ProbeSlowed     = define("probe-slowed", Warning, fixed("warning: the machine was slower during a probe than during some runs; measure again"))
	DiskSlowed      = define("disk-slowed", Bottleneck, bottleneck("the real disk was slower than with one client", "fsync"))
	ArrivalsLate    = define("arrivals-late", Warning, fixed("warning: the clients could not keep up with the arrivals, and latency includes their delay"))
	FitInterrupted  = define("fit-interrupted", Warning, fixed("warning: the fit was interrupted, so the predictions rest on one slice of the probes"))
	OtherPrograms   = define("other-programs", Warning, fixed("warning: other programs took much of the CPU time; measure again on an idle machine"))
	// SliceDisturbed names a slice of a measured run that was much slower than the others.
	SliceDisturbed = define("slice-disturbed", Warning, func(a fields) message.Message {
		return message.Sprintf("warning: slice %d of %d of %s had only %s of the others' throughput", a.Count, a.Total, a.Subject, units.Share(a.Share))
	})
	// Unsliced says why a run was measured in one slice.
	Unsliced = define("unsliced", Warning, func(a fields) message.Message {
		return message.Sprintf("warning: some runs have one slice, because %v; their confidence intervals omit the drift of the machine", a.Detail)
	})
)

// Notes on settings.
var (
	// BackoffCapped has the mean latency as its duration. Up to version 0.11, it also described exponential backoff.
	BackoffCapped = define("backoff-capped", Remark, func(a fields) message.Message {
		return message.Sprintf("adaptive backoff is capped: the mean latency of %s exceeds %v", rounded(a.Duration), message.SettingValue("backoff-max", units.Duration(a.Limit)))
	})
	FixedSetting = define("fixed-setting", ProtocolRemark, func(a fields) message.Message {
		return message.Sprintf("%s always runs with %v", a.Protocol, a.settingValue())
	})
	WaitClauseIgnored = define("wait-clause-ignored", ProtocolRemark, func(a fields) message.Message {
		return message.Sprintf("%s cannot honour %s, and so runs another workload; remove that clause", a.Protocol, a.Value)
	})
	KeyHints = define("key-hints", Remark, func(a fields) message.Message {
		return message.Sprintf("the policy %s knows keys in advance, and its decisions take no time", a.Subject)
	})
	FreeDecisions = define("free-decisions", Remark, func(a fields) message.Message {
		return message.Sprintf("the decisions of the policy %s take no time", a.Subject)
	})
	ModelInexact   = define("model-inexact", Remark, fixed("hashicorp/raft executed this run, because a follower needed a snapshot, which quorum does not model"))
	SettingIgnored = define("setting-ignored", Ignored, func(a fields) message.Message {
		return message.Sprintf("ignored: %v has no effect %v", message.Setting(names.Shown(a.Setting)), a.Detail)
	})
	HotSetStatic = define("hot-set-static", Ignored, func(fields) message.Message {
		return message.Text("ignored: the hot set never moved, because the run is shorter than the workload parameter every")
	})
	ThinkTimeIgnored = define("think-time-ignored", Ignored, func(a fields) message.Message {
		return message.Sprintf("ignored: %s has no effect %v", a.Subject, a.Detail)
	})
)

// Notes on faults and clocks.
var (
	FaultNotStarted = define("fault-not-started", Remark, func(a fields) message.Message {
		return message.Sprintf("%s did not start: it was scheduled %s after the clients started, but the run ended after %v",
			a.Subject, units.Duration(a.Duration), a.Limit.Round(time.Microsecond))
	})
	FaultWithoutEffect = define("fault-without-effect", Remark, func(a fields) message.Message {
		return message.Sprintf("%s had no effect: both sides were %s", a.Subject, a.Detail)
	})
	FaultInWarmup = define("fault-in-warmup", Remark, func(a fields) message.Message {
		return message.Sprintf("%s started during the warm-up of %s, which is not measured%v", a.Subject, units.Duration(a.Limit), use(a))
	})
	FalseTimeouts = define("false-timeouts", Remark, func(a fields) message.Message {
		return message.Sprintf("%s timed out after %s while no fault was in effect, and the results include that cost%v",
			units.Plural(int(a.Count), "attempt"), units.Duration(a.Limit), use(a))
	})
	LeaseUnsafe = define("lease-unsafe", Remark, func(a fields) message.Message {
		return message.Sprintf("the clock of %s jumped back by %s, but leases are safe only below %s (%v minus %v): %v",
			a.Subject, units.Duration(a.Duration), units.Duration(a.Limit), message.Setting("election-timeout"), message.Setting("lease"), a.Detail)
	})
	ClockBoundExceeded = define("clock-bound-exceeded", Remark, func(a fields) message.Message {
		return message.Sprintf("the clock bound was exceeded: the clock of %s was off by up to %s, and %s assumes at most %s%v",
			a.Subject, units.Time(int64(a.Duration)), a.Protocol, units.Duration(a.Limit), optional(", so ", a.Detail, ""))
	})
)

// Notes of the checks.
var (
	UnverifiedReads = define("unverified-reads", Remark, func(a fields) message.Message {
		return message.Sprintf("the values of %d versions that were read long after being overwritten were not checked", a.Count)
	})
	LeakedRecord = define("leaked-record", Remark, func(a fields) message.Message {
		return message.Sprintf("leak: %s after all commits have ended; the commit protocol must call Forget", a.Detail)
	})
)

// Notes on what the protocol and the workload model.
var (
	// ScriptFailures counts the failures of SQL scripts, including those of the warm-up.
	ScriptFailures = define("script-failures", Remark, func(a fields) message.Message {
		if a.Count == 1 {
			return message.Sprintf("1 script execution failed: %v", a.Detail)
		}
		return message.Sprintf("%d script executions failed; first error: %s", a.Count, a.Detail)
	})
	JobsPending = define("jobs-pending", Remark, func(a fields) message.Message {
		return message.Sprintf("%d of %d jobs were still pending when the run ended", a.Count, a.Total)
	})
	// Unmodelled names something that the workload accepts but does not model.
	Unmodelled = define("unmodelled", Caveat, func(a fields) message.Message {
		return message.Sprintf("caveat%v: %v", a.scope(" (", ")"), a.Detail)
	})
	// ParallelApply says that a follower had more rows to apply than one thread could.
	ParallelApply = define("parallel-apply", Bias, func(fields) message.Message {
		return message.Sprintf("bias: followers apply their logs in parallel (%v); hashicorp/raft uses one thread, which could not sustain this throughput",
			message.Setting("cpu-apply"))
	})
	// LibraryRuns is a note of a comparison, never of a run.
	LibraryRuns = define("library-runs", Replication, func(a fields) message.Message {
		return message.Sprintf("replication: hashicorp/raft executed %d of %d runs, its exact model the others", a.Count, a.Total)
	})
	// RegionLoss is a note of a comparison, never of a run.
	RegionLoss = define("region-loss", Replication, func(a fields) message.Message {
		if a.Count == 0 {
			return message.Sprintf("async: %s can lose commits with a region, although none was at risk here", a.Protocol)
		}
		return message.Sprintf("async: losing a region would lose up to %s of %s, up to %s old", units.Plural(int(a.Count), "commit"), a.Protocol, units.Duration(a.Duration.Round(time.Millisecond)))
	})
	ModelledServer = define("modelled-server", Server, detail("innodb models "))
	Reconnaissance = define("reconnaissance", Remark, func(fields) message.Message {
		return message.Sprintf("some keys depend on the data, so transactions first find them with extra reads (reconnaissance)")
	})
	// DesignDeparture names a difference between the protocol and its published design. It may have an effect and a share.
	DesignDeparture = define("design-departure", Departure, func(a fields) message.Message {
		return message.Sprintf("departure: %s %v", a.Protocol, a.Detail)
	})
	// AssumedLatches names the steps in which a protocol takes latches without having declared any.
	AssumedLatches = define("assumed-latches", Warning, func(a fields) message.Message {
		return message.Sprintf("warning: %s does not declare its latches, so it has those of its family (%v)", a.Protocol, a.Detail)
	})
	// UndeclaredReads has the share of read-only commits under a protocol of your own that declares no rule for them.
	UndeclaredReads = define("undeclared-reads", Remark, func(a fields) message.Message {
		return message.Sprintf("%s has no declaration for reads, so its read-only transactions (%s of its commits) pay for a full commit; "+
			"simulate test names the declarations that it passes with", a.Protocol, units.Share(a.Share))
	})
	// LostMethods names the optional methods that a controller hides by embedding another.
	LostMethods = define("lost-methods", Warning, func(a fields) message.Message {
		return message.Sprintf("warning: %s hides methods of the controller that it embeds (%v); embed txnproto.Wrapper to keep them", a.Protocol, a.Detail)
	})
	ReplacesBuiltIn = define("replaces-built-in", Remark, func(a fields) message.Message {
		return message.Sprintf("%s from %s replaces the built-in of that name", a.Subject, a.Detail)
	})
)

// Saturated is the utilization from which a resource limits throughput.
const Saturated = 0.9

// Notes on saturated resources.
var (
	// CPUSaturated names the setting that accounts for the most CPU time. For a group of shared-cpus, its subject is
	// the members, and its value is the number of CPUs if the group gives one.
	CPUSaturated = define("cpu-saturated", Bottleneck, func(a fields) message.Message {
		settings := []string{"cpus"}
		if a.Value != "" {
			settings[0] = "shared-cpus"
		}
		if a.Setting != "" {
			settings = append(settings, a.Setting)
		}
		if a.Subject != "" {
			return bottleneck("the CPUs of "+a.Subject+" are saturated", settings...)(a)
		}
		return bottleneck("a node's CPUs are saturated", settings...)(a)
	})
	// ServiceSaturated names the setting that accounts for most of the service's CPU time.
	ServiceSaturated = define("service-saturated", Bottleneck, func(a fields) message.Message {
		return bottleneck("the single CPU of the service "+a.Subject+" is saturated", a.Setting)(a)
	})
	// OracleSaturated has a setting only if messages account for most of the oracle's CPU time.
	OracleSaturated = define("oracle-saturated", Bottleneck, func(a fields) message.Message {
		return bottleneck("the timestamp oracle is saturated", cmp.Or(a.Setting, "oracle-service"))(a)
	})
	// StageSaturated names the setting that accounts for most of the stage's time.
	StageSaturated = define("stage-saturated", Bottleneck, func(a fields) message.Message {
		return bottleneck("a shard's single-threaded "+a.Subject+" is saturated", a.Setting)(a)
	})
	LogDiskSaturated   = define("log-disk-saturated", Bottleneck, bottleneck("a log disk's bandwidth is saturated", "disk-bandwidth"))
	DataDiskSaturated  = define("data-disk-saturated", Bottleneck, bottleneck("a data disk is saturated", "data-disks", "page-io"))
	LinkSaturated      = define("link-saturated", Bottleneck, bottleneck("a network link is saturated", "bandwidth"))
	LatchSaturated     = define("latch-saturated", Bottleneck, bottleneck("the latch of a hot row is saturated", "latch"))
	FsyncBound         = define("fsync-bound", Bottleneck, bottleneck("a log disk is always busy, and its fsync is nearly all of the latency", "fsync"))
	LogCPUBound        = define("log-cpu-bound", Bottleneck, bottleneck("log writes are nearly all of the latency, and mostly CPU time", "cpu-log"))
	LogBatchesFull     = define("log-batches-full", Bottleneck, bottleneck("a shard's log has more entries than fit into a sync", "log-batch"))
	LogPipelineFull    = define("log-pipeline-full", Bottleneck, bottleneck("a leader's pipeline to its followers is full", "rpcs-in-flight"))
	LogWritesBlock     = define("log-writes-block", Bottleneck, bottleneck("requests queue at followers, which sync one at a time", "log-writes"))
	AdmissionDeferred  = define("admission-deferred", Bottleneck, fixed("bottleneck: the admission policy defers requests"))
	AdmissionSaturated = define("admission-saturated", Bottleneck, bottleneck("the admission limit is saturated", "mpl"))
	// ClientsSaturated has a subject and advice only if arrivals queue in some zones but not in all. The subject is the
	// slowest of these zones.
	ClientsSaturated = define("clients-saturated", Bottleneck, func(a fields) message.Message {
		if a.Subject == "" {
			return bottleneck("all clients are busy, so arrivals queue", "clients")(a)
		}
		return message.Sprintf("bottleneck: the clients in zone %s are busy, so its arrivals queue%v", a.Subject, use(a))
	})
	EpochBound = define("epoch-bound", Bottleneck, func(a fields) message.Message {
		return message.Sprintf("bottleneck: requests wait for the sequencer's epoch (%v)", message.SettingValue("param", a.Protocol+".epoch"))
	})
)

// Notes on settings that distort a comparison.
var (
	// ZonesWithoutNodes also has advice, which its text omits.
	ZonesWithoutNodes = define("zones-without-nodes", Bias, func(a fields) message.Message {
		return message.Sprintf("bias: some of the %d zones have clients but no node (%v covers all)",
			a.Total, message.SettingValue("nodes", strconv.FormatUint(a.Total, 10)))
	})
	ZonesWithoutClients = define("zones-without-clients", Bias, func(a fields) message.Message {
		return message.Sprintf("bias: too few clients for %v, so there are none in %v%v", message.Setting("client-zones"), a.Detail, use(a))
	})
	AwaitsRetries = define("awaits-retries", Bias, func(a fields) message.Message {
		return message.Sprintf("bias: all transactions wait for each retry%v", use(a))
	})
	// ShortBackoff has the longest backoff as its duration.
	ShortBackoff = define("short-backoff", Bias, func(a fields) message.Message {
		return message.Sprintf("bias: retries abort each other, and %v", BackoffAdvice(a.Args))
	})
	WorkloadDrifts         = define("workload-drifts", Bias, fixed("bias: results depend on run length (the workload drifts); CIs do not cover that"))
	PrioritiesIgnored      = define("priorities-ignored", Bias, fixed("bias: priorities have no effect"))
	QueueIgnoresPriorities = define("queue-ignores-priorities", Bias, func(a fields) message.Message {
		return message.Sprintf("bias: the admission queue ignores priorities%v", use(a))
	})
	NoKeyHints = define("no-key-hints", Bias, func(a fields) message.Message {
		return message.Sprintf("bias: the policy %s asks for key hints, and the workload gives none", a.Subject)
	})
	RetriesWithoutHints = define("retries-without-hints", Bias, fixed("bias: a retry with new keys has no key hints"))
	NoCongestionControl = define("no-congestion-control", Bias, fixed("bias: congestion control is not modelled, so throughput may be too high"))
)

// PlacedByOrder names the zones that a part of the run has because of the order in which the network lists them.
var PlacedByOrder = define("placed-by-order", Placement, func(a fields) message.Message {
	return message.Sprintf("placed by the order of zones: %s in %v (%v)", a.Subject, a.Detail, message.Setting(a.Setting))
})

// BackoffAdvice is the part of a ShortBackoff note that also explains a livelock.
func BackoffAdvice(a Args) message.Message {
	return message.Sprintf("the backoff (%v) is below a network round trip (%s): %v", a.settingValue(), rounded(a.Limit), a.Changes.Advise("try"))
}

func (a Args) settingValue() message.Message { return message.SettingValue(a.Setting, a.Value) }

func (a Args) scope(before, after string) message.Message {
	return optional(before, message.Text(a.Scope), after)
}

// advice returns the changes that a note advises as an instruction, or nil if there are none.
func (a Args) advice() message.Message {
	if a.Changes == nil {
		return optional("use ", message.Text(a.Advice), "")
	}
	return a.Changes.Advise("use")
}

// use returns the advice at the end of a note, if there is any.
func use(a fields) message.Message { return optional(": ", a.advice(), "") }

func fixed(text string) template { return func(fields) message.Message { return message.Text(text) } }

func detail(prefix string) template {
	return func(a fields) message.Message { return message.Sprintf("%s%v", prefix, a.Detail) }
}

// bottleneck states what is saturated, and names the settings that determine its capacity.
func bottleneck(text string, settings ...string) template {
	return func(fields) message.Message {
		var references []message.Message
		for _, name := range settings {
			references = append(references, message.Setting(name))
		}
		return message.Sprintf("bottleneck: %s (%v)", text, message.Join(references, ", "))
	}
}

// optional encloses m, or returns nil if it is empty.
func optional(before string, m message.Message, after string) message.Message {
	if len(m) == 0 {
		return nil
	}
	return message.Sprintf("%s%v%s", before, m, after)
}

func rounded(d time.Duration) string { return units.Duration(units.ThreeDigits(d)) }
