package percolator

import (
	"strings"

	"interleave/txnproto"
)

// counted returns a Departure.Applies that reports whether c has counted anything.
func counted(c *txnproto.Counter) func(*txnproto.RunSummary) bool {
	return func(r *txnproto.RunSummary) bool { return r.Counters[c.Name] > 0 }
}

// pessimisticDepartures are those of both protocols from TiDB, since the paper has no such mode.
var pessimisticDepartures = []txnproto.Departure{
	{Text: "keeps the locks of a multi-row statement that it retries; TiDB releases them and queues again", Applies: counted(resentRequests)},
	{
		Text:    "aborts the youngest transaction in a deadlock; TiKV aborts the one whose wait closes the cycle",
		Applies: func(r *txnproto.RunSummary) bool { return r.Aborts[txnproto.Deadlock.String()] > 0 },
	},
	{
		Text: "aborts if it deletes a scanned row that is already gone; in TiDB only the search is repeated",
		Cost: txnproto.ConflictCost,
		Applies: func(r *txnproto.RunSummary) bool {
			return retriesStatements(r.Params) && r.Aborts[txnproto.WriteConflict.String()] > 0
		},
	},
	{
		Text: "frees a dead client's pessimistic locks after an RPC timeout; TiDB waits for their TTL of 20 s",
		Applies: func(r *txnproto.RunSummary) bool {
			return isPessimistic(r.Params) && r.LockWaits > 0 && strings.Contains(r.Setting("fault"), "client-death")
		},
	},
}

var tidbDepartures = append([]txnproto.Departure{
	{Text: "waits at the shard until a prewritten lock is removed; TiDB's reads back off and poll", Applies: counted(prewriteWaits)},
}, pessimisticDepartures...)

var percolatorDepartures = append([]txnproto.Departure{
	{Text: "waits at the shard for a prewritten lock; in the paper, reads back off and prewrites abort", Applies: counted(prewriteWaits)},
	{Text: "prewrites all shards in parallel, as TiDB does; the paper prewrites the primary first", Applies: counted(multiShardPrewrites)},
	{
		Text: "sends every write to its shard if statement-retry=false; TiDB buffers the write of a locked row",
		Cost: txnproto.AnyCost,
		Applies: func(r *txnproto.RunSummary) bool {
			return isPessimistic(r.Params) && !retriesStatements(r.Params) && r.WriteCommits > 0
		},
	},
}, pessimisticDepartures...)
