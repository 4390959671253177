package replica

import (
	"slices"
	"time"

	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/commit/twophase"
	"interleave/txnproto/internal/builtin/deterministic/stages"
)

// Declare completes a protocol that has home regions, and runs only under --full-replication. It adds the parameters
// epoch and lookup, whose defaults are those of the experiments in the SLOG and Detock repository; see [DesignOf].
func Declare(p txnproto.Protocol) *txnproto.Protocol {
	p.Family, p.Promise = "deterministic", "strict-serializable"
	p.Latches = &txnproto.Latches{Access: true, Install: true}
	p.Sequenced, p.DropReadOnly, p.Reads = true, true, txnproto.ReadsLocked
	p.Defaults = map[string]string{"logic": "node", "full-replication": "async", "log-writes": "async"}
	p.Avoids = map[txnproto.Cost]string{txnproto.CostCommitCPU: "needs no commit request or decision for a stored procedure"}
	p.Stages = slices.Concat([]txnproto.Stage{stages.Sequencer, stages.Scheduler}, p.Stages)
	p.System = &commit.System{Commit: twophase.Protocol} // it runs only on a cluster; no shard ever votes
	p.Params = slices.Concat([]txnproto.Param{
		Interval("epoch", "5ms", "interval over which a shard batches transactions for its region's log"),
		{
			Name: "lookup", Kind: txnproto.ParamDuration, Default: "1ms", Max: float64(longestInterval),
			Help:  "interval over which a shard batches its lookups of the homes of other partitions' rows; 0s = every shard knows all homes",
			Needs: []*txnproto.ParamNeed{NeedsRegions},
		},
	}, p.Params)
	p.Departures = slices.Concat(p.Departures, Departures, []txnproto.Departure{{
		Text:    "never moves a row to another home (no remastering)",
		Applies: func(run *txnproto.RunSummary) bool { return run.Zones > 1 },
	}, {
		Text:    "also reads the rows that a transaction only writes",
		Cost:    txnproto.AnyCost,
		Applies: func(run *txnproto.RunSummary) bool { return run.BlindWrites > 0 },
	}})
	return &p
}

// DesignOf returns a design with the parameters that Declare adds.
func DesignOf(p txnproto.Params) Design {
	return Design{Epoch: p.Duration("epoch"), Lookup: p.Duration("lookup")}
}

// NeedsRegions is the need of a parameter that matters only if rows have different home regions.
var NeedsRegions = &txnproto.ParamNeed{
	On: "network", Want: "several regions", Met: func(c *txnproto.ParamContext) bool { return c.Zones > 1 },
}

const longestInterval = 10 * time.Second

// Interval declares a parameter that is a positive duration.
func Interval(name, byDefault, help string) txnproto.Param {
	return txnproto.Param{Name: name, Kind: txnproto.ParamDuration, Default: byDefault, Min: float64(time.Microsecond), Max: float64(longestInterval), Help: help}
}

// Departures are those of every protocol under --full-replication.
var Departures = []txnproto.Departure{{
	Text:    "never replaces a leader, so it waits until a fault heals",
	Applies: func(run *txnproto.RunSummary) bool { return run.Faults && run.FullyReplicated },
}}
