package deterministic

import (
	"interleave/txnproto"
	"interleave/txnproto/deterministic/replica"
)

var departures = append([]txnproto.Departure{
	txnproto.Departure{
		Text:    "holds locks across client round trips; the paper has only stored procedures (%v)",
		Cost:    txnproto.AnyCost,
		Applies: func(run *txnproto.RunSummary) bool { return !storedProcedures(run) },
	}.WithSetting("logic", "node"),
	txnproto.Departure{
		Text: "executes only on leaders; in the paper, every replica executes (%v)",
		Applies: func(run *txnproto.RunSummary) bool {
			return storedProcedures(run) && run.Replicas > 1 && !run.FullyReplicated
		},
	}.WithSetting("full-replication", ""),
	{
		Text:    "also reads the rows that a transaction only writes",
		Cost:    txnproto.AnyCost,
		Applies: func(run *txnproto.RunSummary) bool { return storedProcedures(run) && run.BlindWrites > 0 },
	},
}, replica.Departures...)

func storedProcedures(run *txnproto.RunSummary) bool { return run.Setting("logic") == "node" }
