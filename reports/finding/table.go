package finding

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/message"
	"interleave/internal/base/names"
	"interleave/internal/base/units"
	"interleave/reports/analysis/outcome"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// This file is the table of findings. The type row explains its columns. Outputs show the caveats in this order. The comment
// of a row is its entry in the reference, where "value" is the field of a caveat.

// Caveats on runs that failed, fell behind or did not run the intended experiment.
var (
	// ClientLimit says that arrivals wait for a free client. Its value is that wait's share of latency. A note has a subject and
	// advice only if arrivals queue in some zones but not in all. The subject is the slowest of these zones.
	ClientLimit = define("client-limit", row{
		caveat: clientLimit,
		// A number of clients that the user chose is part of the system.
		severe: func(_ Caveat, in Context) bool {
			return in.anyRun(func(r *result.Result) bool { return !r.Settings().WasGiven("clients") })
		},
		ifSevere: Lead | Defeat, // The limit only makes values worse, so a bound that they meet is valid.
		category: note.Bottleneck, severity: Detail,
		note: func(a fields) message.Message {
			if a.Subject == "" {
				return bottleneck("all clients are busy, so arrivals queue", "clients")(a)
			}
			return message.Sprintf("bottleneck: the clients in zone %s are busy, so its arrivals queue%v", a.Subject, use(a))
		},
	})
	// Failed says that a run failed a check, or reached a limit.
	Failed = define("failed", row{invalidates: ownAnswers, caveat: func(c statement) string {
		return "a run of " + c.side + " has the verdict " + c.Detail
	}})
	// ShutOut says that clients of a closed loop are never served. Its value is their number.
	ShutOut = define("shut-out", row{invalidates: Lead | HighRate, supersedes: []note.Kind{"unstable", "unsteady", "too-short"}, caveat: shutOut})
	// Unstable says that a run stopped making progress, or had a growing backlog.
	Unstable = define("unstable", row{
		invalidates: HighRate, caveat: unstable,
		// The side is not ranked, so the ranking of the others is valid.
		severe: func(_ Caveat, in Context) bool { return in.NoneRanked }, ifSevere: Lead,
	})
	// Collapsed says that runs collapsed after a fault. Its value is the share of such seeds.
	Collapsed = define("collapsed", row{mark: "collapse", invalidates: Lead | HighRate, caveat: func(c statement) string {
		return unrecovered(c) + enclosed("; main overhead: ", Overhead(c.Backlog), "")
	}})
	// NotRecovered says that runs are draining or degraded at the end. Its value is the share of such seeds.
	NotRecovered = define("not-recovered", row{mark: "no recovery", invalidates: Lead | HighRate, caveat: unrecovered})
	// LastingLoss says that runs count as recovered, but stay slower than before their faults. Its value is the share of such seeds.
	LastingLoss = define("lasting-loss", row{caveat: unrecovered})
	// PhaseChange says that runs did not recover from their faults, but that their phases may explain that.
	PhaseChange = define("phase-change", row{
		mark: "other phase", invalidates: Lead,
		detect: inAnyRun(func(r *result.Result) bool {
			verdict := r.RecoveryVerdict()
			return r.ChangesOverTime() && verdict != "" && verdict != result.Recovered && verdict != result.NoBaseline
		}),
		caveat: func(c statement) string {
			return "the recovery of " + c.side + " is judged against the time before the first fault, so a change of phase may explain the loss"
		},
	})
	// PhaseBacklog says that a backlog grew during the phase that its group names. Its value is the size at the end of that phase.
	PhaseBacklog = define("phase-backlog", row{mark: "backlog", caveat: phaseBacklog})
	// OwnHotSets says that each client moved its own hot set, so that the clients stopped conflicting. The note is added when
	// such a result of a version up to 0.11 is read.
	OwnHotSets = define("own-hot-sets", row{
		invalidates: allAnswers, category: note.Bias, note: detail("bias: "),
		detect: inAnyRun(func(r *result.Result) bool {
			_, noted := note.Find(r.NoteDetails, "own-hot-sets")
			return noted
		}),
		caveat: func(c statement) string {
			return "each client of " + c.side + " moved its own hot set, so the clients drifted apart and conflicted too rarely; this version moves one hot set for all"
		},
	})
	// NoFault says that a fault of the plan did not start, or had no effect. In the first case, its note has the planned time as
	// its duration. In the second, it has the targets as its detail.
	NoFault = define("no-fault", row{
		invalidates: allAnswers, category: note.Remark,
		caveat: func(c statement) string { return c.leadIn + ", " + c.Evidence.Text },
		note: func(a fields) message.Message {
			if a.Duration == 0 {
				return message.Sprintf("%s had no effect: both sides were %s", a.Subject, a.Detail)
			}
			return message.Sprintf("%s did not start: it was scheduled %s after the clients started, but the run ended after %v",
				a.Subject, units.Duration(a.Duration), a.Limit.Round(time.Microsecond))
		},
	})
	// NoPeak says that no load is stable and meets the condition.
	NoPeak = define("no-peak", row{caveat: noPeak})
)

// Caveats on requests that did not do their work.
var (
	// MissingClass says that no request of a class committed.
	MissingClass = define("missing-class", row{
		mark: "no commits", otherWork: true, caveat: missingClass,
		supersedes: []note.Kind{"shut-out", "unstable", "unsteady", "too-short", "hidden-group"},
		severe:     func(c Caveat, _ Context) bool { return c.Group == "" }, ifSevere: ownAnswers,
	})
	// NeverRan says that a class had no request in some runs. Its value is their share.
	NeverRan = define("never-ran", row{mark: "class never ran", invalidates: allAnswers, caveat: neverRan})
	// Errors says that errors ended requests. Its value is their share. A note counts the failures of SQL scripts, including
	// those of the warm-up.
	Errors = define("errors", row{
		mark: "failed requests", category: note.Remark,
		severe: func(c Caveat, _ Context) bool { return c.Value > 0.5 }, ifSevere: Lead | HighRate,
		caveat: func(c statement) string {
			return c.leadIn + ", errors ended " + units.Share(c.Value) + " of " + cmp.Or(c.group, "the requests") +
				", which the abort rate and latencies leave out" + enclosed("; first error: ", c.Evidence.Args.Detail, "")
		},
		note: func(a fields) message.Message {
			if a.Count == 1 {
				return message.Sprintf("1 script execution failed: %v", a.Detail)
			}
			return message.Sprintf("%d script executions failed; first error: %s", a.Count, a.Detail)
		},
	})
	// GivenUp says that requests were given up or rejected. Its value is their share.
	GivenUp = define("given-up", row{
		mark: "gave up", otherWork: true, caveat: givenUp, supersedes: []note.Kind{"hidden-group", "arrivals-rejected"},
		severe: func(c Caveat, in Context) bool {
			// With deadlines, giving up is intended, and goodput counts it.
			withoutDeadlines := in.Runs != nil && !result.HasDeadlines(in.Runs...)
			mostGivenUp := c.Group == "" && c.Value > 0.5 && withoutDeadlines
			return mostGivenUp || in.Bias.Has(outcome.FailedRequests)
		},
		ifSevere: Lead | HighRate,
	})
	// Overloaded says that most requests are late, and has their share as its value. Or it says that runs lack capacity after a
	// fault, and has the share of such seeds.
	Overloaded = define("overloaded", row{
		caveat: overloaded,
		severe: func(c Caveat, in Context) bool {
			return c.Ending.Verdict == result.Overloaded || in.Bias.Has(outcome.Overloaded)
		},
		ifSevere: Lead | HighRate,
	})
	// RolledBack says that more requests were rolled back or failed than the rival's. Its value is their share.
	RolledBack = define("rolled-back", row{mark: "rollbacks", otherWork: true, caveat: func(c statement) string {
		return c.sideThat("rolled back or failed " + c.shareOfRequests() + c.againstRival())
	}})
	// OtherMix says that the commits are a lighter mix than the rival's. Its value is the share of a class.
	OtherMix = define("other-mix", row{otherWork: true, supersedes: []note.Kind{"hidden-group"}, caveat: func(c statement) string {
		return c.sideThat("has " + units.Share(c.Value) + " of its commits in " + cmp.Or(c.group, "its requests") + c.againstRival())
	}})
	// FewerWrites says that transactions do and log less than the rival's. Its value is their mean number of operations.
	FewerWrites = define("fewer-writes", row{otherWork: true, caveat: func(c statement) string {
		return c.side + " logs less, and a transaction" + enclosed(" of ", c.group, "") + " has " + units.Digits(c.Value) + " operations, against " +
			units.Digits(c.RivalValue) + " for " + c.rival
	}})
	// LongerDeadline says that a side leads by commits that would miss the rival's deadline. Its value is their share.
	LongerDeadline = define("longer-deadline", row{mark: "other deadline", otherWork: true, caveat: func(c statement) string {
		return units.Share(c.Value) + " of the commits of " + c.side + enclosed(" in ", c.group, "") + " would miss the deadline of " + c.rival
	}})
)

// Caveats on what a side saves in comparison with its rival.
var (
	// Weaker says that a side guarantees less isolation than the rival, or serves stale reads.
	Weaker = define("weaker", row{caveat: func(c statement) string {
		return c.side + " guarantees less isolation (" + c.Detail + ") than " + c.rival
	}})
	// Async says that a side can lose commits with a region, unlike the rival.
	Async = define("async", row{caveat: func(c statement) string {
		return c.side + " can lose commits with a region, unlike " + c.rival
	}})
	// Unlogged says that a side loses commits if a majority of a shard's replicas fails, unlike the rival.
	Unlogged = define("unlogged", row{mark: "no log", caveat: func(c statement) string {
		return c.side + " loses commits if most replicas of a shard crash, unlike " + c.rival
	}})
	// UnequalSettings says that a side leads with settings that it chose itself, and that the rival lacks.
	UnequalSettings = define("unequal-settings", row{invalidates: Lead, caveat: unequalSettings})
	// FewerLatches says that a side leads without latches in steps where the rival has them, and that the rival waits for latches.
	FewerLatches = define("fewer-latches", row{caveat: func(c statement) string {
		return c.side + " takes no latch for " + joinAnd(strings.Split(c.Detail, ",")) + ", which may explain its lead over " + c.rival
	}})
	// KeyHints names a policy that knows keys in advance. As a caveat, it says that a side leads with it, and that the rival has none.
	KeyHints = define("key-hints", row{
		category: note.Remark,
		caveat: func(c statement) string {
			return c.side + " has a policy that knows keys in advance and takes no time, which may explain its lead over " + c.rival
		},
		note: func(a fields) message.Message {
			return message.Sprintf("the policy %s knows keys in advance, and its decisions take no time", a.Subject)
		},
	})
	// FreeDecisions names a policy of your own, whose decisions take no time. As a caveat, it says that a side leads with it.
	FreeDecisions = define("free-decisions", row{
		category: note.Remark,
		caveat: func(c statement) string {
			return c.side + " leads " + c.rival + ", but is charged no time for the decisions of its policy " + c.Detail
		},
		note: func(a fields) message.Message {
			return message.Sprintf("the decisions of the policy %s take no time", a.Subject)
		},
	})
	// FreshKeys says that retries draw other keys, and so escape hot ones. Its value is the abort rate.
	FreshKeys = define("fresh-keys", row{caveat: func(c statement) string {
		return c.Sprintf("%s aborts %s of its attempts, and their retries escape the contended keys (%v), which favours aborting over waiting",
			c.side, units.Share(c.Value), message.Setting("fresh-keys"))
	}})
	// HiddenGroup says that a class or zone fares worse than under the rival, although the total does not.
	HiddenGroup = define("hidden-group", row{mark: "hidden by the total", caveat: worseGroup})
	// TradeOff says that a side leads in one class or zone while another fares worse, or that it starves fewer requests, which
	// wait much longer.
	TradeOff = define("trade-off", row{mark: "trade-off", caveat: worseGroup})
)

// Caveats on too little data.
var (
	// OneSeed says that a side is a single run of an open loop with faults, which may recover or collapse by chance.
	OneSeed = define("one-seed", row{caveat: oneSeed})
	// TooShort says that a run is too short to show whether it is stable.
	TooShort = define("too-short", row{caveat: func(c statement) string {
		return "the runs of " + c.side + " cannot show whether it is stable"
	}})
	// Unsteady says that runs are not in steady state. A note gives the reason.
	Unsteady = define("unsteady", row{
		mark: "not in steady state",
		caveat: func(c statement) string {
			return "the values of " + c.side + " depend on the length of the run" + enclosed("; ", c.Evidence.Args.Detail, "")
		},
		category: note.Remark, severity: Detail, // The test of a single run has false alarms.
		note: func(a fields) message.Message { return message.Sprintf("%v%v", a.Detail, optional("; ", a.advice())) },
	})
	// ShortWindow says that the warm-up or the window is so short that all seeds share a bias. Since version 0.13, a note on the
	// warm-up has the subject warm-up.
	ShortWindow = define("short-window", row{
		caveat: func(c statement) string {
			return "the runs of " + c.side + " are so brief that their bias may exceed the confidence interval"
		},
		// An automatic length that is too short has reached its limit, so the run is far from steady state.
		severe: func(_ Caveat, in Context) bool {
			return in.anyRun(func(r *result.Result) bool { return r.Settings().ExtendsRequests() })
		},
		ifSevere: Lead | HighRate,
		category: note.Remark, severity: Detail, // The test of a single run has false alarms.
		note: func(a fields) message.Message {
			if a.Subject == Warmup {
				return message.Sprintf("the warm-up of %s is too short, so the results have initialization bias%v", rounded(a.Duration), use(a))
			}
			return message.Sprintf("the measurement window of %s is too short for reliable confidence intervals%v", rounded(a.Duration), use(a))
		},
	})
	// LowerBound says that a higher load may raise the peak, by up to its value if that is set.
	LowerBound = define("lower-bound", row{caveat: lowerBound})
	// MissedCondition says that a peak met its condition in the search, but not on fresh seeds.
	MissedCondition = define("missed-condition", row{mark: "condition missed", caveat: func(c statement) string {
		return c.side + " met " + unbroken(c.Detail) + " in the search, but has " + c.metric().Format(c.Value) + " on fresh seeds"
	}})
	// Undefined says that the metric is undefined in a run.
	Undefined = define("undefined", row{caveat: func(c statement) string {
		if c.Ending.Verdict == result.NoBaseline {
			return "the time to recover of " + c.side + " needs a longer baseline; start the first fault later"
		}
		return "in a run of " + c.side + ", " + quoted(c.Metric) + " is " + c.metric().FormatUndefined()
	}})
	// UnequalLength says that the metric is a total, and that the rival's runs have another length.
	UnequalLength = define("unequal-length", row{mark: "other length", otherWork: true, caveat: func(c statement) string {
		return c.Sprintf("%s is a total, over %s requests of %s but %s of %s; set %v or %v", quoted(c.Metric),
			units.Count(uint64(c.Value)), c.side, units.Count(uint64(c.RivalValue)), c.rival, message.Setting("requests"), message.Setting("duration"))
	}})
)

// Notes on a comparison as a whole. They have no category, and are not stored in a result.
var (
	// Incomplete says that runs of the comparison are missing.
	Incomplete = define("incomplete", row{invalidates: ownAnswers, note: detail("Incomplete: ")})
	// SkippedChecks names the checks that a run skipped.
	SkippedChecks = define("skipped-checks", row{note: detail("")})
	// NoInterval says that a single run has no confidence interval for the ranked metric.
	NoInterval = define("no-interval", row{note: func(a fields) message.Message {
		return message.Sprintf("Some runs have no confidence interval for %s; to test differences, use several seeds (%v).", quoted(a.Subject), a.Changes.Message())
	}})
	// OpenWinner says that a map has cells that more seeds could decide.
	OpenWinner = define("open-winner", row{note: func(a fields) message.Message {
		return message.Sprintf("Too little data at %s: %v adds seeds where needed", units.Plural(int(a.Count), "point"), a.Changes.Message())
	}})
	// UndefinedStarvation says that a starved share is undefined, or follows another rule than the others.
	UndefinedStarvation = define("undefined-starvation", row{
		note: detail(""),
		// With deadlines, the missed share takes the place of the starved share.
		matters: func(_ note.Note, in Context) bool { return in.ranksStarvation() || !result.HasDeadlines(in.Runs...) },
	})
	// UnequalThresholds says that the runs have very different starvation thresholds.
	UnequalThresholds = define("unequal-thresholds", row{
		matters: func(_ note.Note, in Context) bool { return in.ranksStarvation() },
		note: func(a fields) message.Message {
			return message.Sprintf("Unequal thresholds: a request is late after %s in some runs, but after %s in others; to compare starvation, set %v and %v",
				units.Time(int64(a.Duration)), units.Time(int64(a.Limit)), message.Setting("starvation-after"), message.SettingValue("starvation-rule", result.RuleOvertaken))
		},
	})
	// NoEffect says that all values of a swept setting give the same runs.
	NoEffect = define("no-effect", row{note: func(a fields) message.Message {
		return message.Sprintf("No effect: all values of %s give identical runs", a.Subject)
	}})
	// LatencyBound says that the load is so light that throughput reflects only latency.
	LatencyBound = define("latency-bound", row{note: detail("")})
	// NoDeadline says that goodput is ranked, and that some runs have no deadline.
	NoDeadline = define("no-deadline", row{note: fixed("Without a deadline, goodput counts every commit, however late.")})
	// NoIsolation says that a protocol guarantees no isolation.
	NoIsolation = define("no-isolation", row{note: detail("")})
	// BaselineNotes says that the runs without faults have findings of their own.
	BaselineNotes = define("baseline-notes", row{note: func(a fields) message.Message {
		return message.Sprintf("%s on the runs without faults%v", units.Plural(int(a.Count), "note"), message.CommandLineOnly(": see --details"))
	}})
)

// Notes on the length and the steady state of the measurement.
var (
	// WarmupBeforeStart says that the measurement began before all clients had started.
	WarmupBeforeStart = define("warmup-before-start", row{category: note.Remark, note: func(a fields) message.Message {
		return message.Sprintf("the warm-up of %s ends before all clients have started, which takes %s%v", rounded(a.Duration), units.Duration(a.Limit), use(a))
	}})
	// NothingCommitted says that no request committed in the measurement window.
	NothingCommitted = define("nothing-committed", row{category: note.Remark, invalidates: ownAnswers, note: func(a fields) message.Message {
		return message.Sprintf("no request committed in the window, so latency is not reported%v", use(a))
	}})
	// OutlastsLimit says that a run has livelocked because a transaction exceeds a time limit of its protocol, even without contention.
	OutlastsLimit = define("outlasts-limit", row{category: note.Remark, severity: Detail, note: func(a fields) message.Message { return TimeLimitAdvice(a.Args) }})
	// RareClass names a transaction class with too few requests in the measurement window.
	RareClass = define("rare-class", row{category: note.Remark, note: func(a fields) message.Message {
		return message.Sprintf("the measurement window is too short for class %s (requests: %d)%v", a.Subject, a.Count, use(a))
	}})
	// PrecisionMissed says that the run ended before the confidence interval of throughput was as narrow as requested.
	PrecisionMissed = define("precision-missed", row{category: note.Remark, note: func(a fields) message.Message {
		return message.Sprintf("the 95%% confidence interval of throughput did not narrow to ±%s%%%v",
			strconv.FormatFloat(float64(100*a.Share), 'g', 3, 64), use(a))
	}})
	// ArrivalsRejected also has the number of rejected arrivals as its count.
	ArrivalsRejected = define("arrivals-rejected", row{category: note.Remark, note: func(a fields) message.Message {
		return message.Sprintf("%s of the arrivals were rejected at %v, and are not counted in latency or starvation", units.Share(a.Share), a.settingValue())
	}})
	// NoStarvationThreshold says that no request could count as late, because the uncontended latency is unknown.
	NoStarvationThreshold = define("no-starvation-threshold", row{category: note.Remark, note: func(a fields) message.Message {
		return message.Sprintf("no starvation threshold, since the uncontended latency is zero or could not be measured%v", use(a))
	}})
)

// Notes on the machines of a measurement.
var (
	// NotReproducible says that a run on real servers gives other numbers when it is repeated.
	NotReproducible = define("not-reproducible", row{category: note.Caveat, note: detail("")})
	// MachineBusy says that busy CPUs slowed the real cluster.
	MachineBusy = define("machine-busy", row{category: note.Bottleneck, note: bottleneck("busy CPUs slowed the real cluster", "clients", "network")})
	// TimersLate says that the added network and disk delays of a measurement were longer than intended.
	TimersLate = define("timers-late", row{category: note.Bottleneck, note: bottleneck("late timers lengthened the added delays", "network", "fsync")})
	// ProbeSlowed says that the machine was slower while its costs were fitted than during some runs.
	ProbeSlowed = define("probe-slowed", row{category: note.Warning, note: fixed("warning: the machine was slower during a probe than during some runs; measure again")})
	// DiskSlowed says that the real disk was slower under load than with one client.
	DiskSlowed = define("disk-slowed", row{category: note.Bottleneck, note: bottleneck("the real disk was slower than with one client", "fsync")})
	// ArrivalsLate says that the real clients sent their requests later than planned.
	ArrivalsLate = define("arrivals-late", row{category: note.Warning, note: fixed("warning: the clients could not keep up with the arrivals, and latency includes their delay")})
	// FitInterrupted says that the costs were fitted to only one slice of the probes.
	FitInterrupted = define("fit-interrupted", row{category: note.Warning, note: fixed("warning: the fit was interrupted, so the predictions rest on one slice of the probes")})
	// OtherPrograms says that other programs took much of the CPU time during a measurement.
	OtherPrograms = define("other-programs", row{category: note.Warning, note: fixed("warning: other programs took much of the CPU time; measure again on an idle machine")})
	// SliceDisturbed names a slice of a measured run that was much slower than the others.
	SliceDisturbed = define("slice-disturbed", row{category: note.Warning, note: func(a fields) message.Message {
		return message.Sprintf("warning: slice %d of %d of %s had only %s of the others' throughput", a.Count, a.Total, a.Subject, units.Share(a.Share))
	}})
	// Unsliced says why a run was measured in one slice.
	Unsliced = define("unsliced", row{category: note.Warning, note: func(a fields) message.Message {
		return message.Sprintf("warning: some runs have one slice, because %v; their confidence intervals omit the drift of the machine", a.Detail)
	}})
)

// Notes on settings.
var (
	// BackoffCapped has the mean latency as its duration. Up to version 0.11, it also described exponential backoff.
	BackoffCapped = define("backoff-capped", row{category: note.Remark, note: func(a fields) message.Message {
		return message.Sprintf("adaptive backoff is capped: the mean latency of %s exceeds %v", rounded(a.Duration), message.SettingValue("backoff-max", units.Duration(a.Limit)))
	}})
	// FixedSetting names a given setting that the protocol overrides by design.
	FixedSetting = define("fixed-setting", row{category: note.ProtocolRemark, note: func(a fields) message.Message {
		return message.Sprintf("%s always runs with %v", a.Protocol, a.settingValue())
	}})
	// WaitClauseIgnored names a clause, such as SKIP LOCKED, that the protocol cannot honour.
	WaitClauseIgnored = define("wait-clause-ignored", row{category: note.ProtocolRemark, invalidates: ownAnswers, note: func(a fields) message.Message {
		return message.Sprintf("%s cannot honour %s, and so runs another workload; remove that clause", a.Protocol, a.Value)
	}})
	// ModelInexact says that hashicorp/raft executed the run, because its model does not cover it.
	ModelInexact = define("model-inexact", row{category: note.Remark, note: fixed("hashicorp/raft executed this run, because a follower needed a snapshot, which quorum does not model")})
	// SettingIgnored says that a setting has no effect. If that concerns a think time of the workload, the subject names it instead.
	SettingIgnored = define("setting-ignored", row{category: note.Ignored, note: func(a fields) message.Message {
		if a.Subject != "" {
			return message.Sprintf("ignored: %s has no effect %v", a.Subject, a.Detail)
		}
		return message.Sprintf("ignored: %v has no effect %v", message.Setting(names.Shown(a.Setting)), a.Detail)
	}})
	// HotSetStatic says that the run was too short for its hot set to move.
	HotSetStatic = define("hot-set-static", row{category: note.Ignored, invalidates: allAnswers, note: fixed("ignored: the hot set never moved, because the run is shorter than the workload parameter every")})
)

// Notes on faults and clocks.
var (
	// FaultInWarmup names a fault that started before the measurement.
	FaultInWarmup = define("fault-in-warmup", row{category: note.Remark, note: func(a fields) message.Message {
		return message.Sprintf("%s started during the warm-up of %s, which is not measured%v", a.Subject, units.Duration(a.Limit), use(a))
	}})
	// FalseTimeouts counts the attempts that timed out while no fault was in effect.
	FalseTimeouts = define("false-timeouts", row{category: note.Remark, note: func(a fields) message.Message {
		return message.Sprintf("%s timed out after %s while no fault was in effect, and the results include that cost%v",
			units.Plural(int(a.Count), "attempt"), units.Duration(a.Limit), use(a))
	}})
	// LeaseUnsafe names a node whose clock jumped back by more than leases allow.
	LeaseUnsafe = define("lease-unsafe", row{category: note.Remark, note: func(a fields) message.Message {
		return message.Sprintf("the clock of %s jumped back by %s, but leases are safe only below %s (%v minus %v): %v",
			a.Subject, units.Duration(a.Duration), units.Duration(a.Limit), message.Setting("election-timeout"), message.Setting("lease"), a.Detail)
	}})
	// ClockBoundExceeded names a node whose clock was further off than the protocol assumes.
	ClockBoundExceeded = define("clock-bound-exceeded", row{category: note.Remark, note: func(a fields) message.Message {
		return message.Sprintf("the clock bound was exceeded: the clock of %s was off by up to %s, and %s assumes at most %s%v",
			a.Subject, units.Time(int64(a.Duration)), a.Protocol, units.Duration(a.Limit), optional(", so ", a.Detail))
	}})
)

// Notes of the checks.
var (
	// IsolationCheck names a gap in the isolation check. It is derived from a result, and is not among its notes.
	IsolationCheck = define("isolation-check", row{category: note.ProtocolRemark, note: detail("")})
	// AllowedAnomaly names an anomaly of SQL transactions that their level allows. It is derived from a result, and is not among its notes.
	AllowedAnomaly = define("allowed-anomaly", row{category: note.Remark, note: func(a fields) message.Message {
		return message.Sprintf("%v, which %s allows%v", a.Detail, a.Subject, message.CommandLineOnly("; --fixes shows an example and compares fixes"))
	}})
	// UnverifiedReads counts the versions that were too old for their values to be checked.
	UnverifiedReads = define("unverified-reads", row{category: note.Remark, note: func(a fields) message.Message {
		return message.Sprintf("the values of %d versions that were read long after being overwritten were not checked", a.Count)
	}})
	// LeakedRecord names a record that the commit protocol still keeps after all commits have ended.
	LeakedRecord = define("leaked-record", row{category: note.Remark, note: func(a fields) message.Message {
		return message.Sprintf("leak: %s after all commits have ended; the commit protocol must call Forget", a.Detail)
	}})
)

// Notes on what the protocol and the workload model.
var (
	// JobsPending counts the jobs of a queue that no worker had finished when the run ended.
	JobsPending = define("jobs-pending", row{category: note.Remark, note: func(a fields) message.Message {
		return message.Sprintf("%d of %d jobs were still pending when the run ended", a.Count, a.Total)
	}})
	// Unmodelled names something that the workload accepts but does not model.
	Unmodelled = define("unmodelled", row{category: note.Caveat, note: detail("caveat: ")})
	// ParallelApply says that a follower had more rows to apply than one thread could.
	ParallelApply = define("parallel-apply", row{category: note.Bias, note: func(fields) message.Message {
		return message.Sprintf("bias: followers apply their logs in parallel (%v); hashicorp/raft uses one thread, which could not sustain this throughput",
			message.Setting("cpu-apply"))
	}})
	// LibraryRuns is a note of a comparison, never of a run.
	LibraryRuns = define("library-runs", row{category: note.Replication, severity: Info, note: func(a fields) message.Message {
		return message.Sprintf("replication: hashicorp/raft executed %d of %d runs, its exact model the others", a.Count, a.Total)
	}})
	// RegionLoss is a note of a comparison, never of a run.
	RegionLoss = define("region-loss", row{category: note.Replication, supersedes: []note.Kind{"async"}, note: func(a fields) message.Message {
		if a.Count == 0 {
			return message.Sprintf("async: %s can lose commits with a region, although none was at risk here", a.Protocol)
		}
		return message.Sprintf("async: losing a region would lose up to %s of %s, up to %s old", units.Plural(int(a.Count), "commit"), a.Protocol, units.Duration(a.Duration.Round(time.Millisecond)))
	}})
	// ModelledServer names the server that the protocol innodb models.
	ModelledServer = define("modelled-server", row{category: note.Server, note: detail("innodb models ")})
	// Reconnaissance says that transactions made extra reads to find the keys that they must declare.
	Reconnaissance = define("reconnaissance", row{category: note.Remark, note: fixed("some keys depend on the data, so transactions first find them with extra reads (reconnaissance)")})
	// DesignDeparture names a difference between the protocol and its published design. If they are known, its effect is the
	// direction in which that moves the result, and its share is the part of the latency that it concerns.
	DesignDeparture = define("design-departure", row{
		category: note.Departure,
		matters:  func(n note.Note, in Context) bool { return in.ranked() && in.ChangesWinner(n) },
		note:     func(a fields) message.Message { return message.Sprintf("departure: %s %v", a.Protocol, a.Detail) },
	})
	// AssumedLatches names the steps in which a protocol takes latches without having declared any.
	AssumedLatches = define("assumed-latches", row{category: note.Warning, note: func(a fields) message.Message {
		return message.Sprintf("warning: %s does not declare its latches, so it has those of its family (%v)", a.Protocol, a.Detail)
	}})
	// UndeclaredReads has the share of read-only commits under a protocol of your own that declares no rule for them.
	UndeclaredReads = define("undeclared-reads", row{category: note.Remark, note: func(a fields) message.Message {
		return message.Sprintf("%s has no declaration for reads, so its read-only transactions (%s of its commits) pay for a full commit; "+
			"simulate test names the declarations that it passes with", a.Protocol, units.Share(a.Share))
	}})
	// LostMethods names the optional methods that a controller hides by embedding another.
	LostMethods = define("lost-methods", row{category: note.Warning, note: func(a fields) message.Message {
		return message.Sprintf("warning: %s hides methods of the controller that it embeds (%v); embed txnproto.Wrapper to keep them", a.Protocol, a.Detail)
	}})
	// ReplacesBuiltIn names a part from another module that has the name of a built-in one.
	ReplacesBuiltIn = define("replaces-built-in", row{category: note.Remark, note: func(a fields) message.Message {
		return message.Sprintf("%s from %s replaces the built-in of that name", a.Subject, a.Detail)
	}})
)

// Notes on saturated resources.
var (
	// CPUSaturated names the setting that accounts for the most CPU time. For a group of shared-cpus, its subject is
	// the members, and its value is the number of CPUs if the group gives one.
	CPUSaturated = define("cpu-saturated", row{category: note.Bottleneck, note: saturatedCPUs})
	// ServiceSaturated names the setting that accounts for most of the service's CPU time.
	ServiceSaturated = define("service-saturated", row{category: note.Bottleneck, note: func(a fields) message.Message {
		return bottleneck("the single CPU of the service "+a.Subject+" is saturated", a.Setting)(a)
	}})
	// OracleSaturated has a setting only if messages account for most of the oracle's CPU time.
	OracleSaturated = define("oracle-saturated", row{category: note.Bottleneck, note: func(a fields) message.Message {
		return bottleneck("the timestamp oracle is saturated", cmp.Or(a.Setting, "oracle-service"))(a)
	}})
	// StageSaturated names the setting that accounts for most of the stage's time.
	StageSaturated = define("stage-saturated", row{category: note.Bottleneck, note: func(a fields) message.Message {
		return bottleneck("a shard's single-threaded "+a.Subject+" is saturated", a.Setting)(a)
	}})
	// LogDiskSaturated says that a log disk's bandwidth limits throughput.
	LogDiskSaturated = define("log-disk-saturated", row{category: note.Bottleneck, note: bottleneck("a log disk's bandwidth is saturated", "disk-bandwidth")})
	// DataDiskSaturated says that a data disk limits throughput.
	DataDiskSaturated = define("data-disk-saturated", row{category: note.Bottleneck, note: bottleneck("a data disk is saturated", "data-disks", "page-io")})
	// LinkSaturated says that a network link's bandwidth limits throughput.
	LinkSaturated = define("link-saturated", row{category: note.Bottleneck, note: bottleneck("a network link is saturated", "bandwidth")})
	// LatchSaturated says that the latch of a hot row limits throughput.
	LatchSaturated = define("latch-saturated", row{category: note.Bottleneck, note: bottleneck("the latch of a hot row is saturated", "latch")})
	// FsyncBound says that the latency of a log disk's fsync limits throughput.
	FsyncBound = define("fsync-bound", row{category: note.Bottleneck, note: bottleneck("a log disk is always busy, and its fsync is nearly all of the latency", "fsync")})
	// LogCPUBound says that the CPU time of log writes limits throughput.
	LogCPUBound = define("log-cpu-bound", row{category: note.Bottleneck, note: bottleneck("log writes are nearly all of the latency, and mostly CPU time", "cpu-log")})
	// LogBatchesFull says that the size of a batch of log entries limits throughput.
	LogBatchesFull = define("log-batches-full", row{category: note.Bottleneck, note: bottleneck("a shard's log has more entries than fit into a sync", "log-batch")})
	// LogPipelineFull says that the limit on a leader's outstanding messages to a follower limits throughput.
	LogPipelineFull = define("log-pipeline-full", row{category: note.Bottleneck, note: bottleneck("a leader's pipeline to its followers is full", "rpcs-in-flight")})
	// LogWritesBlock says that requests wait for followers that are blocked in a sync.
	LogWritesBlock = define("log-writes-block", row{category: note.Bottleneck, note: bottleneck("requests queue at followers, which sync one at a time", "log-writes")})
	// AdmissionDeferred says that the admission policy holds requests back.
	AdmissionDeferred = define("admission-deferred", row{category: note.Bottleneck, note: fixed("bottleneck: the admission policy defers requests")})
	// AdmissionSaturated says that the multiprogramming limit holds requests back.
	AdmissionSaturated = define("admission-saturated", row{
		category: note.Bottleneck, note: bottleneck("the admission limit is saturated", "mpl"),
		// A sweep of the limit shows what it costs.
		matters: func(_ note.Note, in Context) bool { return !slices.Contains(in.Swept, "mpl") },
	})
	// EpochBound says that requests mostly wait for the end of the sequencer's epoch.
	EpochBound = define("epoch-bound", row{category: note.Bottleneck, note: func(a fields) message.Message {
		return message.Sprintf("bottleneck: requests wait for the sequencer's epoch (%v)", message.SettingValue("param", a.Protocol+".epoch"))
	}})
)

// Notes on settings that distort a comparison.
var (
	// ZonesWithoutNodes also has advice, which its text omits.
	ZonesWithoutNodes = define("zones-without-nodes", row{category: note.Bias, note: func(a fields) message.Message {
		return message.Sprintf("bias: some of the %d zones have clients but no node (%v covers all)",
			a.Total, message.SettingValue("nodes", strconv.FormatUint(a.Total, 10)))
	}})
	// ZonesWithoutClients names the client zones that got no client.
	ZonesWithoutClients = define("zones-without-clients", row{category: note.Bias, note: func(a fields) message.Message {
		return message.Sprintf("bias: too few clients for %v, so there are none in %v%v", message.Setting("client-zones"), a.Detail, use(a))
	}})
	// AwaitsRetries says that the protocol makes all transactions wait while an aborted one backs off.
	AwaitsRetries = define("awaits-retries", row{category: note.Bias, note: func(a fields) message.Message {
		return message.Sprintf("bias: all transactions wait for each retry%v", use(a))
	}})
	// ShortBackoff has the longest backoff as its duration.
	ShortBackoff = define("short-backoff", row{category: note.Bias, note: func(a fields) message.Message {
		return message.Sprintf("bias: retries abort each other, and %v", BackoffAdvice(a.Args))
	}})
	// WorkloadDrifts says that the workload changes as it runs, so that results depend on the length of the run.
	WorkloadDrifts = define("workload-drifts", row{category: note.Bias, note: fixed("bias: results depend on run length (the workload drifts); CIs do not cover that")})
	// PrioritiesIgnored says that neither the protocol nor an admission queue uses the given priorities.
	PrioritiesIgnored = define("priorities-ignored", row{category: note.Bias, invalidates: ownAnswers, note: fixed("bias: priorities have no effect")})
	// QueueIgnoresPriorities says that requests wait in an admission queue that serves them by arrival.
	QueueIgnoresPriorities = define("queue-ignores-priorities", row{category: note.Bias, note: func(a fields) message.Message {
		return message.Sprintf("bias: the admission queue ignores priorities%v", use(a))
	}})
	// NoKeyHints names a policy that asks for key hints, which the workload does not give.
	NoKeyHints = define("no-key-hints", row{category: note.Bias, note: func(a fields) message.Message {
		return message.Sprintf("bias: the policy %s asks for key hints, and the workload gives none", a.Subject)
	}})
	// RetriesWithoutHints says that a policy has no key hints for a retry that draws new keys.
	RetriesWithoutHints = define("retries-without-hints", row{category: note.Bias, note: fixed("bias: a retry with new keys has no key hints")})
	// NoCongestionControl says that throughput may be too high, because lost packets do not slow their senders.
	NoCongestionControl = define("no-congestion-control", row{category: note.Bias, note: fixed("bias: congestion control is not modelled, so throughput may be too high")})
)

// PlacedByOrder names the zones that a part of the run has because of the order in which the network lists them.
var PlacedByOrder = define("placed-by-order", row{category: note.Placement, note: func(a fields) message.Message {
	return message.Sprintf("placed by the order of zones: %s in %v (%v)", a.Subject, a.Detail, message.Setting(a.Setting))
}})

// Other is a note of which only the text is known, as in a result of an early version. If the text
// begins with the prefix of a category, the note has that category.
var Other = define("other", row{category: note.Remark, note: detail("")})

// Findings that only stored results have.
var (
	// UnevenDefault is only in results up to version 0.4, for a default that favoured or handicapped the protocol.
	UnevenDefault = define("uneven-default", row{category: note.Bias, note: detail("bias: "), matters: func(n note.Note, in Context) bool {
		// A run without commits or on real servers never has such a note, so it shows no difference.
		ranked := slices.DeleteFunc(slices.Clone(in.Runs), func(r *result.Result) bool { return r.Committed == 0 || r.Measured != nil || r.UpperBound() })
		unaffected := slices.DeleteFunc(slices.Clone(ranked), func(r *result.Result) bool { return slices.Contains(r.Notes, n.Text) })
		return 0 < len(unaffected) && len(unaffected) < len(ranked)
	}})
	// Undercharged is only in results up to version 0.11, for code of another module that failed the cost check.
	Undercharged = define("undercharged", row{category: note.Warning, invalidates: ownAnswers, note: func(a fields) message.Message {
		return message.Sprintf("warning: %s is charged too little for %s, so its results are too good%v",
			a.Protocol, a.Detail, message.CommandLineOnly("; see --details"))
	}})
	// PooledClasses says that a share is only a lower bound, because its group is not divided by class. It is only a reason to
	// withhold an answer, for results up to version 0.11.
	PooledClasses = define("pooled-classes", row{mark: "classes pooled by an earlier release", invalidates: ownAnswers})
)

// inAnyRun returns the rule for a caveat without values, which a side has if any of its runs passes a test.
func inAnyRun(test func(*result.Result) bool) func([]*result.Result) (Caveat, bool) {
	return func(runs []*result.Result) (Caveat, bool) { return Caveat{}, slices.ContainsFunc(runs, test) }
}
