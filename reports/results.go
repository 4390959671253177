package reports

import (
	"time"

	"interleave/internal/analysis/metric"
	"interleave/reports/result"
)

// Result is everything measured in one run. [result.Result] documents its fields and methods:
//
//	go doc interleave/reports/result Result
type Result = result.Result

// The parts of a result, and of a result file. Package [result] documents their fields and methods
// under the same names:
//
//	go doc interleave/reports/result Latency
type (
	AccessPath    = result.AccessPath
	Anomaly       = result.Anomaly
	Attempts      = result.Attempts
	Availability  = result.Availability
	Breakdown     = result.Breakdown
	Check         = result.Check
	CheckStatus   = result.CheckStatus
	Class         = result.Class
	ClientGroup   = result.ClientGroup
	Confidence    = result.Confidence
	CostBound     = result.CostBound
	Crossover     = result.Crossover
	CycleLength   = result.CycleLength
	Execution     = result.Execution
	Failover      = result.Failover
	Fairness      = result.Fairness
	Fault         = result.Fault
	FollowerReads = result.FollowerReads
	HotKey        = result.HotKey
	Interval      = result.Interval
	Isolation     = result.Isolation
	LastingLoss   = result.LastingLoss
	Latency       = result.Latency
	Law           = result.Law
	Measurement   = result.Measurement
	Note          = result.Note
	Outage        = result.Outage
	OverTime      = result.OverTime
	Placement     = result.Placement
	Resources     = result.Resources
	Response      = result.Response
	SeedFigure    = result.SeedFigure
	SeedMeans     = result.SeedMeans
	SkipReason    = result.SkipReason
	Standard      = result.Standard
	Starvation    = result.Starvation
	Starved       = result.Starved
	Station       = result.Station
	StationKind   = result.StationKind
	Threshold     = result.Threshold
	Traffic       = result.Traffic
	Verdict       = result.Verdict
	Wall          = result.Wall
	ZoneTraffic   = result.ZoneTraffic
	Zones         = result.Zones
)

// Metric names and defines one field of a run in the JSON output.
type Metric = result.Field

// The verdicts; see [result.Verdict].
const (
	VerdictOK               = result.VerdictOK
	VerdictIsolation        = result.VerdictIsolation
	VerdictInvariant        = result.VerdictInvariant
	VerdictReplicasDiffer   = result.VerdictReplicasDiffer
	VerdictWrongRead        = result.VerdictWrongRead
	VerdictStaleRead        = result.VerdictStaleRead
	VerdictWrongWrite       = result.VerdictWrongWrite
	VerdictDurability       = result.VerdictDurability
	VerdictExactlyOnce      = result.VerdictExactlyOnce
	VerdictAtomicity        = result.VerdictAtomicity
	VerdictUnrecovered      = result.VerdictUnrecovered
	VerdictCost             = result.VerdictCost
	VerdictLaw              = result.VerdictLaw
	VerdictDeadlocked       = result.VerdictDeadlocked
	VerdictStalled          = result.VerdictStalled
	VerdictLivelocked       = result.VerdictLivelocked
	VerdictVirtualTimeBound = result.VerdictVirtualTimeBound
	VerdictCutShort         = result.VerdictCutShort
)

// The statuses of a check; see [result.CheckStatus].
const (
	CheckPassed  = result.CheckPassed
	CheckFailed  = result.CheckFailed
	CheckSkipped = result.CheckSkipped
	CheckWarning = result.CheckWarning
)

// The reasons for skipping a check; see [result.SkipReason].
const (
	SkipDisabled              = result.SkipDisabled
	SkipNoFinalState          = result.SkipNoFinalState
	SkipNoIsolation           = result.SkipNoIsolation
	SkipNoFault               = result.SkipNoFault
	SkipFaultsPreventProgress = result.SkipFaultsPreventProgress
	SkipInconclusive          = result.SkipInconclusive
)

// The kinds of station; see [result.StationKind].
const (
	StationCPU      = result.StationCPU
	StationLogDisk  = result.StationLogDisk
	StationDataDisk = result.StationDataDisk
	StationOracle   = result.StationOracle
)

// Values that occur in results. Package [result] documents them under the same names.
const (
	BrokenInvariant  = result.BrokenInvariant
	ClientQuarters   = result.ClientQuarters
	CostCheck        = result.CostCheck
	FormatVersion    = result.FormatVersion
	InvariantCheck   = result.InvariantCheck
	IsolationCheck   = result.IsolationCheck
	NoCommitProtocol = result.NoCommitProtocol
	OracleStation    = result.OracleStation
	ProgressCheck    = result.ProgressCheck
	ReadsCheck       = result.ReadsCheck
	Unchecked        = result.Unchecked
)

// NewLaw returns a consistency check with its outcome.
func NewLaw(name string, expected, measured, tolerance float64) Law {
	return result.NewLaw(name, expected, measured, tolerance)
}

// ClientsLaw checks Little's law for a closed loop; see [result.ClientsLaw].
func ClientsLaw(clients int, window, spent time.Duration) Law {
	return result.ClientsLaw(clients, window, spent)
}

// UtilisationLaw checks the busy time of CPUs against the work charged; see [result.UtilisationLaw].
func UtilisationLaw(busy, work time.Duration) Law { return result.UtilisationLaw(busy, work) }

// Finished separates the runs that ended, with any verdict, from those that were interrupted.
func Finished(results []*Result) (finished, cut []*Result) { return result.Finished(results) }

// ReasonsIn returns the names of the abort reasons that occurred in any of the runs, in the order of
// txnproto.Reasons.
func ReasonsIn(results []*Result) []string { return result.ReasonsIn(results) }

// KnownMetrics returns the metrics that expressions can name: the fixed ones, and the abort reasons
// and counters that are registered or occur in results.
func KnownMetrics(results ...*Result) (set metric.Set) { return result.KnownMetrics(results...) }

// Metrics lists the fields of a run in the JSON output, with their definitions.
func Metrics() (all []Metric) { return result.Fields() }
