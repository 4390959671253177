package optimistic

import "interleave/txnproto"

// sharding is the departure that "Sharding" in doc.go describes.
var sharding = txnproto.Departure{
	Text: "locks what it read while it commits; the paper does not",
	Applies: func(run *txnproto.RunSummary) bool {
		return run.Shards > 1 && run.LockWaits+run.Aborts[txnproto.Pending.String()] > 0
	},
}

// durableLocks limits a hot row to one commit per log write.
var durableLocks = txnproto.Departure{
	Text:    "holds write locks until its log entry is durable; the paper releases them first",
	Applies: func(run *txnproto.RunSummary) bool { return run.LockWaits > 0 },
}
