package reports

import (
	"interleave/reports/result"
)

// Result is everything measured in one run. [result.Result] documents its fields and methods:
//
//	go doc interleave/reports/result Result
type Result = result.Result

// Verdict is ok, or the kind of failure of a run.
type Verdict = result.Verdict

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
	VerdictLaw              = result.VerdictLaw
	VerdictDeadlocked       = result.VerdictDeadlocked
	VerdictStalled          = result.VerdictStalled
	VerdictLivelocked       = result.VerdictLivelocked
	VerdictVirtualTimeBound = result.VerdictVirtualTimeBound
	VerdictCutShort         = result.VerdictCutShort
)
