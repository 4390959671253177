package locking

import (
	"interleave/internal/base/param"
	"interleave/txnproto"
)

const family = txnproto.FamilyLocking

// lockParams are the parameters that the strict protocols share.
var lockParams = []txnproto.Param{
	{
		Name: "update-lock", Kind: txnproto.ParamChoice, Default: "x", Choices: []string{"x", "u"},
		Help:  "lock mode of a read for update: x (exclusive) or u (update lock, compatible with shared locks)",
		Needs: []*txnproto.ParamNeed{param.Doing(param.LockingReads, "a workload that reads for update")},
	},
	{
		Name: "granularity", Kind: txnproto.ParamChoice, Default: "row", Choices: []string{"row", "table", "auto"},
		Help: "lock granularity: row (row and gap locks), table (one lock per shard) or auto (row locks under table intention locks)",
	},
	{
		Name: "escalate-after", Kind: txnproto.ParamInt, Default: "0", Max: 1e9, UnlimitedAtZero: true,
		Requires: txnproto.ParamCondition{Param: "granularity", Value: "auto"},
		Help: "lock escalation threshold, in row and range locks per transaction and shard; " +
			"0 = never (SQL Server documents about 5,000; InnoDB and PostgreSQL never escalate)",
	},
	{
		Name: "savepoint-locks", Kind: txnproto.ParamChoice, Default: "release", Choices: []string{"release", "keep"},
		Help:  "on rollback to a savepoint, release the locks acquired since (as PostgreSQL does) or keep them (as InnoDB does)",
		Needs: []*txnproto.ParamNeed{param.Doing(param.Savepoints, "a workload with savepoints, such as ycsb with undo")},
	},
}

// options are the values of lockParams.
type options struct {
	updateMode         Mode // of a read for update: X or U
	blindWriteMode     Mode // X or lockmgr.WriterShared
	granularity        granularity
	escalateAfter      int // 0: never
	keepSavepointLocks bool
}

// defaultOptions are the options of the protocols without lockParams.
var defaultOptions = options{updateMode: X, blindWriteMode: X}

func optionsOf(p txnproto.Params) options {
	o := defaultOptions
	if p.Choice("update-lock") == "u" {
		o.updateMode = U
	}
	switch p.Choice("granularity") {
	case "row":
		o.granularity = granularityRow
	case "table":
		o.granularity = granularityTable
	case "auto":
		o.granularity, o.escalateAfter = granularityAuto, p.Int("escalate-after")
	default:
		panic("locking: unknown value of granularity")
	}
	o.keepSavepointLocks = p.Choice("savepoint-locks") == "keep"
	return o
}

// operationsUntilTableLock implements Protocol.Coarse: the number of operations after which a
// transaction can hold S or X on the table, or 0 for never.
func operationsUntilTableLock(p txnproto.Params) int {
	switch p.Choice("granularity") {
	case "table":
		return 1
	case "auto":
		return (p.Int("escalate-after") + 1) / 2 // an operation locks its row, and at most one gap
	default:
		return 0
	}
}

const lockTimeoutName = "lock-timeout"

func counter(name, help string, better txnproto.Direction) *txnproto.Counter {
	return txnproto.RegisterCounter(txnproto.Counter{Name: name, Help: help, Better: better, Diagnostic: true})
}
