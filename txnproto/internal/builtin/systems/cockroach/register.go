package cockroach

import (
	"time"

	"interleave/internal/base/param"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name:    "cockroach",
		Family:  "production system",
		Promise: "serializable",
		Help:    "CockroachDB: hybrid logical clocks, buffered writes, read refresh, and one-phase or parallel commit",
		Source:  "the RFC on parallel commit and pkg/kv, in cockroachdb/cockroach",
		Latches: &txnproto.Latches{Access: true, Install: true},
		Params: []txnproto.Param{
			{Name: "max-offset", Kind: txnproto.ParamDuration, Default: "500ms", Help: "assumed bound on the difference of two clocks, and so the length of the uncertainty interval"},
			{
				Name: "one-phase", Kind: txnproto.ParamBool, Default: "true",
				Help: "buffer writes until the commit, and commit those of a single shard with one log entry and no intents; false sends each write at once",
			},
			{
				Name: "pipelining", Kind: txnproto.ParamBool, Default: "true",
				Requires: txnproto.ParamCondition{Param: "one-phase", Value: "false"},
				Help:     "answer a write before its intent is replicated",
			},
			{
				Name: "parallel-commit", Kind: txnproto.ParamBool, Default: "true",
				Help:  "replicate the transaction record while writes are in flight",
				Needs: []*txnproto.ParamNeed{param.Conflicts},
			},
			{Name: "push-delay", Kind: txnproto.ParamDuration, Default: "100ms", Help: "lock wait after which the holder is pushed, to detect a deadlock or a dead gateway"},
			{
				Name: "txn-expiry", Kind: txnproto.ParamDuration, Default: "5s", Min: float64(time.Millisecond), Max: float64(time.Minute),
				Help: "time without a heartbeat after which a transaction's record expires; its gateway sends five in that time",
			},
		},
		New:        newController,
		Priorities: true,
		FreshReads: true,
		Versioning: txnproto.VersionByCommit,
		Avoids:     map[txnproto.Cost]string{txnproto.CostForcedPageWrites: "acknowledges a commit as soon as its log has it"},
		Draws:      txnproto.DrawsBegin,
		Reads:      txnproto.ReadsFinal,
		Writes:     txnproto.WritesDeferrable,
		// The leader sends its entries to the followers before it syncs them (cockroachdb/cockroach#19229).
		Defaults:   map[string]string{"leader-sync": "parallel", "log-writes": "async"},
		Departures: departures,
		// The timestamp cache protects reads, so a new leader needs no other shard. Under buffered writes,
		// LoggedReads says so.
		DropReadOnly: true,
		// No votes are cast, but this keeps a writer's read-only branches for its last refresh.
		Agree: func(sum, _ txnproto.Vote) (txnproto.Vote, txnproto.AbortReason) { return sum, txnproto.NoReason },
		System: &commit.System{
			Commit: &commit.Protocol{
				Name: "cockroach", Messages: messageTypes, New: newLeaseholder, LoggedReads: true,
				NewDriver: func() commit.Driver { return &gateway{} },
				RecordNames: map[commit.Effect]string{
					commit.Stage: "intent", commit.Keep: "staging record", commit.Commit: "commit", commit.Finish: "resolution",
				},
			},
			Settings: func(p txnproto.Params) map[string]string {
				writePath := "immediate"
				if p.Bool("one-phase") {
					writePath = "buffered"
				}
				return map[string]string{"timestamps": "clock", "write-path": writePath, "read-path": "lease"}
			},
			ClockBound: func(p txnproto.Params, _ time.Duration) time.Duration { return p.Duration("max-offset") / 2 },
		},
	})
}

type config struct {
	maxOffset, pushDelay, heartbeat time.Duration
	pipelining, parallelCommit      bool
	buffered                        bool // writes travel with the commit, which can then take one phase
}

// livenessHeartbeats is the age, in heartbeat intervals, at which a record expires.
const livenessHeartbeats = 5

func newConfig(p txnproto.Params) config {
	return config{
		maxOffset: p.Duration("max-offset"), pushDelay: p.Duration("push-delay"), heartbeat: p.Duration("txn-expiry") / livenessHeartbeats,
		pipelining: p.Bool("pipelining"), parallelCommit: p.Bool("parallel-commit"), buffered: p.Bool("one-phase"),
	}
}

var (
	uncertainty = txnproto.RegisterReason("uncertainty", "read within the uncertainty interval, and could not refresh")
	abandoned   = txnproto.RegisterReason("abandoned", "a push found the transaction record expired or missing")

	uncertainReads  = counter("uncertain-reads", "reads that met a write within their uncertainty interval")
	refreshes       = counter("refreshes", "refreshes of a transaction's reads at one shard")
	failedRefreshes = counter("failed-refreshes", "refreshes that met a newer write")
	pushedWrites    = counter("pushed-writes", "writes whose timestamp a later read or write moved forward")
	pushes          = counter("pushes", "PushTxn requests, including repetitions")
	pipelineStalls  = counter("pipeline-stalls", "operations that waited for their transaction's in-flight write")
	recoveries      = counter("status-recoveries", "staging records that were resolved without their gateway")
	onePhaseCommits = counter("one-phase-commits", "commits that took one log entry and left no intents")
	pushedBatches   = counter("pushed-batches", "batches of buffered writes that were pushed above the timestamp of their commit")
	earlyReleases   = counter("early-releases", "resolutions of intents that woke a waiter before they were replicated")

	intentTime = txnproto.RegisterCounter(txnproto.Counter{
		Name: "intent-time", Help: "time from a transaction's first intent at a shard to its resolution, summed over shards",
		Unit: txnproto.UnitNanoseconds, Diagnostic: true,
	})
)

func counter(name, help string) *txnproto.Counter {
	return txnproto.RegisterCounter(txnproto.Counter{Name: name, Help: help, Diagnostic: true})
}
