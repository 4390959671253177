package optimistic

import "interleave/txnproto"

// sharding is the departure that "Sharding" in doc.go describes.
var sharding = txnproto.Departure{
	Text: "protects the rows that a transaction has read until its commit ends, so writers wait or abort; the original design does not",
	// If a reader and a writer meet while they commit, the paper has a conflict too, unless the reader came first. A
	// reader is prepared for no longer than a writer, so that is the case in up to half of these conflicts.
	Cost: func(run *txnproto.RunSummary) float64 {
		return (run.LockWaitShare + run.CostOfAborts(run.Aborts[txnproto.Pending.String()])) / 2
	},
	Applies: func(run *txnproto.RunSummary) bool {
		return run.Shards > 1 && run.LockWaits+run.Aborts[txnproto.Pending.String()] > 0
	},
}

// durableLocks limits a hot row to one commit per log write.
var durableLocks = txnproto.Departure{
	Text:    "holds write locks until its log entry is durable; the paper releases them first",
	Cost:    txnproto.ConflictCost,
	Applies: func(run *txnproto.RunSummary) bool { return run.LockWaits > 0 },
}
