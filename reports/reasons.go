package reports

import (
	"cmp"
	"slices"

	"interleave/txnproto"
)

// reasonHelp defines each abort reason in a phrase.
var reasonHelp = [txnproto.NumReasons]string{
	txnproto.Deadlock:          "chosen as the deadlock victim",
	txnproto.WaitDie:           "an older transaction held the lock",
	txnproto.Wounded:           "preempted by an older transaction",
	txnproto.NoWait:            "a requested lock was held",
	txnproto.CannotLock:        "a non-blocking lock request failed",
	txnproto.LockTimeout:       "a lock wait timed out",
	txnproto.TSOrder:           "a newer transaction had accessed the row",
	txnproto.Validation:        "the read set changed before commit",
	txnproto.Pending:           "conflict with a committing transaction",
	txnproto.ForwardValidation: "the write set overlapped an active read set",
	txnproto.WriteConflict:     "the row was updated concurrently",
	txnproto.SSIPivot:          "two consecutive read-write dependencies",
	txnproto.Cascade:           "read from a transaction that aborted",
	txnproto.LeaderChange:      "node failure or leader change",
	txnproto.RPCTimeout:        "a shard did not reply in time",
	txnproto.Constraint:        "constraint violation",
	txnproto.Reconnaissance:    "the predicted read/write set was stale",
}

// reasonsByCount returns the reasons that occurred, the most frequent first.
func reasonsByCount(counts map[string]uint64) []txnproto.AbortReason {
	var all []txnproto.AbortReason
	for r := txnproto.AbortReason(1); r < txnproto.NumReasons; r++ {
		if counts[r.String()] > 0 {
			all = append(all, r)
		}
	}
	slices.SortStableFunc(all, func(x, y txnproto.AbortReason) int { return cmp.Compare(counts[y.String()], counts[x.String()]) })
	return all
}

func total(counts map[string]uint64) uint64 {
	sum := uint64(0)
	for _, n := range counts { // order: a sum
		sum += n
	}
	return sum
}

// reasonLegend defines the abort reasons that occurred in any run.
func (c *comparison) reasonLegend() []string {
	var lines []string
	seen := reasonsIn(c.results)
	for r := txnproto.AbortReason(1); r < txnproto.NumReasons; r++ {
		if slices.Contains(seen, r.String()) {
			lines = append(lines, r.String()+": "+reasonHelp[r])
		}
	}
	return lines
}
