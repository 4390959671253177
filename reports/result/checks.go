package result

import (
	"fmt"

	"interleave/internal/base/units"
	"interleave/txnproto"
)

// Check is the outcome of one check of a run.
type Check struct {
	Name    string      `json:"name"`              // the name of the check
	Status  CheckStatus `json:"status"`            // its outcome
	Detail  string      `json:"detail,omitempty"`  // why it failed or was skipped, or which costs it did not cover
	Verdict Verdict     `json:"verdict,omitempty"` // the verdict, if the check failed; since version 0.5
	Reason  SkipReason  `json:"reason,omitempty"`  // the reason, if it was skipped; since version 0.5
}

// The names of the checks that reports treat specially. See also CostCheck.
const (
	IsolationCheck = "isolation" // the history satisfies the guaranteed isolation level
	ReadsCheck     = "reads"     // a read returns the transaction's own latest write, or else the stored value of the version that the protocol says it read
	InvariantCheck = "invariant" // the final state satisfies the workload's invariant
	ReplicasCheck  = "replicas"  // the running replicas of each shard end in the same state; only with hashicorp/raft or full replication
	ProgressCheck  = "progress"  // under faults, transactions complete again and nothing stays stuck
)

// CheckStatus says whether a check ran, and with what result.
type CheckStatus string

// The statuses.
const (
	CheckPassed  CheckStatus = "passed"
	CheckFailed  CheckStatus = "failed"
	CheckSkipped CheckStatus = "skipped"
	// CheckWarning is a failed check that does not fail the run. Up to version 0.11, the cost check had this status
	// if it failed with code from another Go module.
	CheckWarning CheckStatus = "warning" // a failed check that does not fail the run
)

// SkipReason says why a check was not made.
type SkipReason string

// The reasons for skipping a check.
const (
	SkipDisabled              SkipReason = "disabled"                // a setting turned off the check, or what it depends on
	SkipNoFinalState          SkipReason = "no-final-state"          // the run stopped before all commits had finished
	SkipNoIsolation           SkipReason = "no-isolation"            // the protocol guarantees nothing that preserves an invariant
	SkipNoFault               SkipReason = "no-fault"                // no fault started
	SkipFaultsPreventProgress SkipReason = "faults-prevent-progress" // a fault does not allow progress, such as the loss of a majority
	SkipInconclusive          SkipReason = "inconclusive"            // too few requests remained to tell
)

// CostCheck is the name of the Check that compares Result.Costs with their bounds.
const CostCheck = "costs" // the run was charged at least what its committed transactions must cost

// CostBound compares a total cost that the simulator charged over the whole run with its lower bound: the least
// that the committed transactions can cost on the configured hardware.
type CostBound struct {
	Name    string               `json:"name"`           // what is totalled
	Unit    txnproto.CounterUnit `json:"unit,omitempty"` // the unit, unless the total is a count
	Bound   uint64               `json:"bound"`          // the least that the total can be
	Charged uint64               `json:"charged"`        // the total that the simulator charged, over the whole run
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
