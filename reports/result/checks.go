package result

import (
	"fmt"

	"interleave/internal/base/units"
	"interleave/txnproto"
)

// Check is the outcome of one check of a run.
type Check struct {
	Name   string      `json:"name"`
	Status CheckStatus `json:"status"`
	Detail string      `json:"detail,omitempty"` // why it failed or was skipped
	// Verdict is set if the check failed, and Reason if it was skipped. Both are "" before version 0.5.
	Verdict Verdict    `json:"verdict,omitempty"`
	Reason  SkipReason `json:"reason,omitempty"`
}

// The names of the checks that reports treat specially. See also CostCheck.
const (
	IsolationCheck = "isolation"
	ReadsCheck     = "reads"
	InvariantCheck = "invariant"
	ReplicasCheck  = "replicas"
	ProgressCheck  = "progress"
)

// CheckStatus says whether a check ran, and with what result.
type CheckStatus string

// The statuses.
const (
	CheckPassed  CheckStatus = "passed"
	CheckFailed  CheckStatus = "failed"
	CheckSkipped CheckStatus = "skipped"
	// CheckWarning is a failed check that does not fail the run. The cost check has this status if it fails with a
	// protocol, commit protocol or workload that comes from another Go module.
	CheckWarning CheckStatus = "warning"
)

// SkipReason says why a check was not made.
type SkipReason string

// The reasons for skipping a check.
const (
	SkipDisabled              SkipReason = "disabled"                // a setting turned off the check, or what it depends on
	SkipNoFinalState          SkipReason = "no-final-state"          // the run stopped before all commits had finished
	SkipNoIsolation           SkipReason = "no-isolation"            // the protocol guarantees nothing that preserves an invariant
	SkipNoFault               SkipReason = "no-fault"                // no fault started
	SkipFaultsPreventProgress SkipReason = "faults-prevent-progress" // such as the loss of a majority
	SkipInconclusive          SkipReason = "inconclusive"            // too few requests remained to tell
)

// CostCheck is the name of the Check that compares Result.Costs with their bounds.
const CostCheck = "costs"

// CostBound compares a total cost that the simulator charged over the whole run with its lower bound: the least
// that the committed transactions can cost on the configured hardware.
type CostBound struct {
	Name    string               `json:"name"`
	Unit    txnproto.CounterUnit `json:"unit,omitempty"`
	Bound   uint64               `json:"bound"`
	Charged uint64               `json:"charged"`
}

// String describes a violation of the bound, with the charged total and the bound.
func (b CostBound) String() string {
	format := func(n uint64) string {
		if b.Unit == txnproto.UnitNanoseconds {
			return units.Time(int64(n))
		}
		return units.Count(n)
	}
	return fmt.Sprintf("%s: %s charged, but the committed transactions need at least %s", b.Name, format(b.Charged), format(b.Bound))
}
