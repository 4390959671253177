// Package label has the display names that reports, charts and timelines use for enumerated values,
// protocols and key distributions.
package label

import (
	"cmp"

	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

var reasons = map[txnproto.AbortReason]string{
	txnproto.NoWait:            "lock conflict (no-wait)",
	txnproto.LockTimeout:       "lock timeout",
	txnproto.TSOrder:           "timestamp-order violation",
	txnproto.Validation:        "validation failure",
	txnproto.WriteConflict:     "write-write conflict",
	txnproto.SSIPivot:          "SSI dangerous structure",
	txnproto.Cascade:           "cascading abort",
	txnproto.LeaderChange:      "leader change",
	txnproto.RPCTimeout:        "RPC timeout",
	txnproto.CannotLock:        "lock not available",
	txnproto.Constraint:        "constraint violation",
	txnproto.Reconnaissance:    "stale reconnaissance",
	txnproto.Pending:           "pending-commit conflict",
	txnproto.ForwardValidation: "forward validation failure",
}

// Reason returns the display name of an abort reason.
func Reason(r txnproto.AbortReason) string { return cmp.Or(reasons[r], r.String()) }

// ReasonNamed returns the display name of an abort reason, given the name that a result stores. It returns name
// unchanged unless it is a predefined reason.
func ReasonNamed(name string) string {
	for r := range txnproto.NumReasons {
		if r.String() == name {
			return Reason(r)
		}
	}
	return name
}

var parts = [wire.NumParts]string{
	wire.PartCPUQueue:     "CPU queue",
	wire.PartCPUService:   "CPU",
	wire.PartLockWait:     "lock wait",
	wire.PartDisk:         "log disk",
	wire.PartCommit:       "commit protocol",
	wire.PartBackoff:      "retry backoff",
	wire.PartThink:        "think time",
	wire.PartLostAttempts: "aborted attempts",
	wire.PartDataDisk:     "data disk",
}

// Part returns the display name of a component of latency.
func Part(p wire.Part) string { return cmp.Or(parts[p], p.String()) }

// AsyncNote explains the qualifier async, in reports that do not state the loss.
const AsyncNote = "async: the loss of a region can lose commits; simulate run says how many."
