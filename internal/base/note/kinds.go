package note

import (
	"fmt"
	"strconv"
	"time"

	"interleave/internal/base/names"
	"interleave/internal/base/units"
)

// Other is a note of which only the text is known. Decode gives it the category that it recognizes.
var Other = define("other", Remark, detail(""))

// Notes on the length and the steady state of the measurement.
var (
	Unsteady       = define("unsteady", Remark, func(a Args) string { return a.Detail + optional("; use ", a.Advice, "") })
	WarmupTooShort = define("warmup-too-short", Remark, func(a Args) string {
		return fmt.Sprintf("the warm-up of %s is too short, so the results have initialization bias", rounded(a.Duration)) + use(a)
	})
	WindowTooShort = define("window-too-short", Remark, func(a Args) string {
		return fmt.Sprintf("the measurement window of %s is too short for reliable confidence intervals", rounded(a.Duration)) + use(a)
	})
	NothingCommitted = define("nothing-committed", Remark, func(a Args) string {
		return "no request committed in the window, so latency is not reported" + use(a)
	})
	RareClass = define("rare-class", Remark, func(a Args) string {
		return fmt.Sprintf("the measurement window is too short for class %s (requests: %d)", a.Subject, a.Count) + use(a)
	})
	LatencyDrifts   = define("latency-drifts", Remark, fixed("latency drifts over the measurement window, so the arrival rate is near or above capacity"))
	PrecisionMissed = define("precision-missed", Remark, func(a Args) string {
		return fmt.Sprintf("the 95%% confidence interval of throughput did not narrow to ±%s%%",
			strconv.FormatFloat(float64(100*a.Share), 'g', 3, 64)) + use(a)
	})
	ArrivalsRejected = define("arrivals-rejected", Remark, func(a Args) string {
		return fmt.Sprintf("%s of the arrivals were rejected at --%s %s, and are not counted in latency or starvation", units.Share(a.Share), a.Setting, a.Value)
	})
	NoStarvationThreshold = define("no-starvation-threshold", Remark, func(a Args) string {
		return "no starvation threshold, since the uncontended latency is zero or could not be measured" + use(a)
	})
)

// Notes on settings.
var (
	BackoffCapped = define("backoff-capped", Remark, func(a Args) string {
		return fmt.Sprintf("adaptive backoff is capped: the mean latency of %s exceeds --backoff-max %s", rounded(a.Duration), units.Duration(a.Limit))
	})
	FixedSetting = define("fixed-setting", ProtocolRemark, func(a Args) string {
		return fmt.Sprintf("%s always runs with --%s %s", a.Protocol, a.Setting, a.Value)
	})
	WaitClauseIgnored = define("wait-clause-ignored", Remark, func(a Args) string {
		return fmt.Sprintf("wait clauses have no effect: %s treats wait=%s as wait=block", a.Protocol, a.Value)
	})
	ModelInexact   = define("model-inexact", Remark, fixed("hashicorp/raft executed this run, because a follower needed a snapshot, which quorum does not model"))
	SettingIgnored = define("setting-ignored", Ignored, func(a Args) string {
		return fmt.Sprintf("ignored: --%s has no effect %s", names.Shown(a.Setting), a.Detail)
	})
)

// Notes on faults and clocks.
var (
	FaultNotStarted = define("fault-not-started", Remark, func(a Args) string {
		return fmt.Sprintf("%s did not start: it was scheduled %s after the clients started, but the run ended after %v",
			a.Subject, units.Duration(a.Duration), a.Limit.Round(time.Microsecond))
	})
	FaultWithoutEffect = define("fault-without-effect", Remark, func(a Args) string {
		return fmt.Sprintf("%s had no effect: both sides were %s", a.Subject, a.Detail)
	})
	FaultInWarmup = define("fault-in-warmup", Remark, func(a Args) string {
		return fmt.Sprintf("%s started during the warm-up of %s, which is not measured", a.Subject, units.Duration(a.Limit)) + use(a)
	})
	FalseTimeouts = define("false-timeouts", Remark, func(a Args) string {
		return fmt.Sprintf("%s timed out after %s while no fault was in effect, and the results include that cost",
			units.Plural(int(a.Count), "attempt"), units.Duration(a.Limit)) + use(a)
	})
	LeaseUnsafe = define("lease-unsafe", Remark, func(a Args) string {
		return fmt.Sprintf("the clock of %s jumped back by %s, but leases are safe only below %s (--election-timeout minus --lease): %s",
			a.Subject, units.Duration(a.Duration), units.Duration(a.Limit), a.Detail)
	})
	ClockBoundExceeded = define("clock-bound-exceeded", Remark, func(a Args) string {
		text := fmt.Sprintf("the clock bound was exceeded: the clock of %s was off by up to %s, and %s assumes at most %s",
			a.Subject, units.Time(int64(a.Duration)), a.Protocol, units.Duration(a.Limit))
		return text + optional(", so ", a.Detail, "")
	})
)

// Notes of the checks.
var (
	UnverifiedReads = define("unverified-reads", Remark, func(a Args) string {
		return fmt.Sprintf("the values of %d versions that were read long after being overwritten were not checked", a.Count)
	})
	LeakedRecord = define("leaked-record", Remark, func(a Args) string {
		return fmt.Sprintf("leak: %s after all commits have ended; the commit protocol must call Forget", a.Detail)
	})
	Undercharged = define("undercharged", Warning, func(a Args) string {
		return fmt.Sprintf("warning: %s is charged too little for %s, so its results are too good; see --details", a.Protocol, a.Detail)
	})
)

// Notes on what the protocol and the workload model.
var (
	ScriptFailures = define("script-failures", Remark, func(a Args) string {
		if a.Count == 1 {
			return "1 script execution failed: " + a.Detail
		}
		return fmt.Sprintf("%d script executions failed; first error: %s", a.Count, a.Detail)
	})
	JobsPending = define("jobs-pending", Remark, func(a Args) string {
		return fmt.Sprintf("%d of %d jobs were still pending when the run ended", a.Count, a.Total)
	})
	Unmodelled = define("unmodelled", Caveat, func(a Args) string {
		return "caveat" + optional(" (", a.Scope, ")") + ": " + a.Detail
	})
	LibraryRuns = define("library-runs", Replication, func(a Args) string {
		return fmt.Sprintf("replication: hashicorp/raft executed %d of %d runs, its exact model the others", a.Count, a.Total)
	})
	RegionLoss = define("region-loss", Replication, func(a Args) string {
		if a.Count == 0 {
			return fmt.Sprintf("async: %s can lose commits with a region, although none was at risk here", a.Protocol)
		}
		return fmt.Sprintf("async: losing a region would lose up to %s of %s, up to %s old", units.Plural(int(a.Count), "commit"), a.Protocol, units.Duration(a.Duration.Round(time.Millisecond)))
	})
	ModelledServer  = define("modelled-server", Server, detail("innodb models "))
	DesignDeparture = define("design-departure", Departure, func(a Args) string {
		return "departure: " + a.Protocol + " " + a.Detail
	})
	ReplacesBuiltIn = define("replaces-built-in", Remark, func(a Args) string {
		return fmt.Sprintf("%s from %s replaces the built-in of that name", a.Subject, a.Detail)
	})
)

// Saturated is the utilization from which a resource limits throughput.
const Saturated = 0.9

// Notes on saturated resources.
var (
	CPUSaturated = define("cpu-saturated", Bottleneck, func(a Args) string {
		return "bottleneck: a node's CPUs are saturated (--cpus" + optional(", --", a.Setting, "") + ")"
	})
	LogDiskSaturated   = define("log-disk-saturated", Bottleneck, fixed("bottleneck: a log disk's bandwidth is saturated (--disk-bandwidth)"))
	DataDiskSaturated  = define("data-disk-saturated", Bottleneck, fixed("bottleneck: a data disk is saturated (--data-disks, --page-io)"))
	LinkSaturated      = define("link-saturated", Bottleneck, fixed("bottleneck: a network link is saturated (--bandwidth)"))
	OracleSaturated    = define("oracle-saturated", Bottleneck, fixed("bottleneck: the timestamp oracle is saturated (--oracle-service)"))
	FsyncBound         = define("fsync-bound", Bottleneck, fixed("bottleneck: a log disk is always busy, and its fsync is nearly all of the latency (--fsync)"))
	AdmissionSaturated = define("admission-saturated", Bottleneck, fixed("bottleneck: the admission limit is saturated (--mpl)"))
	ClientsSaturated   = define("clients-saturated", Bottleneck, func(a Args) string {
		if a.Subject == "" {
			return "bottleneck: all clients are busy, so arrivals queue (--clients)"
		}
		return "bottleneck: the clients in zone " + a.Subject + " are busy, so its arrivals queue" + use(a)
	})
	EpochBound = define("epoch-bound", Bottleneck, func(a Args) string {
		return "bottleneck: requests wait for the sequencer's epoch (--param " + a.Protocol + ".epoch)"
	})
)

// Notes on settings that distort a comparison.
var (
	ZonesWithoutNodes = define("zones-without-nodes", Bias, func(a Args) string {
		return fmt.Sprintf("bias: some of the %d zones have clients but no node (--nodes %[1]d covers all)", a.Total)
	})
	ZonesWithoutClients = define("zones-without-clients", Bias, func(a Args) string {
		return "bias: too few clients for --client-zones, so there are none in " + a.Detail + use(a)
	})
	AwaitsRetries = define("awaits-retries", Bias, func(a Args) string { return "bias: all transactions wait for each retry" + use(a) })
	ShortBackoff  = define("short-backoff", Bias, func(a Args) string {
		return "bias: retries abort each other, and " + BackoffAdvice(a)
	})
	PrioritiesIgnored = define("priorities-ignored", Bias, fixed("bias: priorities have no effect"))
)

// BackoffAdvice is the part of a ShortBackoff note that also explains a livelock.
func BackoffAdvice(a Args) string {
	return fmt.Sprintf("the backoff (--%s %s) is below a network round trip (%s): try %s", a.Setting, a.Value, rounded(a.Limit), a.Changes)
}

// use returns the advice at the end of a note, if there is any.
func use(a Args) string { return optional(": use ", a.Advice, "") }

func fixed(text string) func(Args) string { return func(Args) string { return text } }

func detail(prefix string) func(Args) string {
	return func(a Args) string { return prefix + a.Detail }
}

// optional encloses text, or returns "" if it is empty.
func optional(before, text, after string) string {
	if text == "" {
		return ""
	}
	return before + text + after
}

func rounded(d time.Duration) string { return units.Duration(units.ThreeDigits(d)) }
