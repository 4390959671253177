package percolator

import (
	"time"

	"interleave/internal/base/param"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

const (
	paramPessimistic    = "pessimistic"
	paramStatementRetry = "statement-retry"
	paramAsyncCommit    = "async-commit"
	paramAsyncLimit     = "async-commit-keys"
	paramOnePhase       = "one-phase"
	paramLockTTL        = "lock-ttl"
)

func init() {
	register(txnproto.Protocol{
		Name:       "percolator",
		Help:       "Percolator: snapshot isolation with a timestamp oracle; the client prewrites locks and commits at the primary lock",
		Source:     "Peng, Dabek 2010 (sec. 2.2); TiDB 5.0",
		Params:     params("false", "0", "3s"),
		Defaults:   map[string]string{"log-writes": "async"},
		Departures: percolatorDepartures,
	}, retriesStatements)
	register(txnproto.Protocol{
		Name: "tidb",
		Help: "TiDB: Percolator with pessimistic locks, statement retry, async commit and one-phase commit. " +
			"Plain reads see the start snapshot, but writes and locking reads the latest version, " +
			"so a transaction that mixes them is only read committed",
		Source:     "TiDB documentation (pessimistic transaction mode); tikv/client-go; tikv/tikv",
		Params:     params("true", "256", "20s"),
		Defaults:   map[string]string{"leader-sync": "parallel", "log-writes": "async"},
		Departures: tidbDepartures,
	}, isPessimistic)
}

// params returns the parameters with the given defaults. extensions is that of TiDB's three modes.
func params(extensions, asyncLimit, lockTTL string) []txnproto.Param {
	return []txnproto.Param{
		{
			Name: paramPessimistic, Kind: txnproto.ParamBool, Default: extensions,
			Help:  "writes and locking reads lock their rows when they execute",
			Needs: []*txnproto.ParamNeed{param.Conflicts},
		},
		{
			Name: paramStatementRetry, Kind: txnproto.ParamBool, Default: "true",
			Requires: txnproto.ParamCondition{Param: paramPessimistic, Value: "true"},
			Help: "after a write conflict, retry the statement on the latest version instead of aborting; " +
				"a transaction that also has plain reads then gets read committed, not snapshot isolation",
		},
		{
			Name: paramAsyncCommit, Kind: txnproto.ParamBool, Default: extensions,
			Help:  "a transaction is committed once all its prewrites are durable",
			Needs: []*txnproto.ParamNeed{param.Conflicts},
		},
		{
			Name: paramAsyncLimit, Kind: txnproto.ParamInt, Default: asyncLimit, Max: 1e6, UnlimitedAtZero: true,
			Requires: txnproto.ParamCondition{Param: paramAsyncCommit, Value: "true"},
			Help:     "a transaction that writes or locks more keys uses two-phase commit; 0 = no limit",
			Needs:    []*txnproto.ParamNeed{param.Conflicts},
		},
		{
			Name: paramOnePhase, Kind: txnproto.ParamBool, Default: extensions,
			Help:  "a transaction that writes to one shard commits in its prewrite",
			Needs: []*txnproto.ParamNeed{param.Conflicts},
		},
		{
			Name: paramLockTTL, Kind: txnproto.ParamDuration, Default: lockTTL, Min: float64(time.Millisecond), Max: float64(20 * time.Second),
			Help:  "time without a heartbeat after which others may roll back a transaction's locks",
			Needs: []*txnproto.ParamNeed{param.Conflicts},
		},
	}
}

func isPessimistic(p txnproto.Params) bool { return p.Bool(paramPessimistic) }
func retriesStatements(p txnproto.Params) bool {
	return isPessimistic(p) && p.Bool(paramStatementRetry)
}

// guarantee returns the isolation level under p, and the anomalies that it allows.
func guarantee(p txnproto.Params) (level string, anomalies []string) {
	if retriesStatements(p) {
		return "read-committed", []string{"read skew", "lost update", "write skew", "phantom"}
	}
	return "snapshot", []string{"write skew", "phantom"}
}

// register completes p. A pessimistic transaction buffers its writes if buffers reports true, and otherwise
// sends each to its shard. Statement retry needs the buffer.
func register(p txnproto.Protocol, buffers func(txnproto.Params) bool) {
	writeRule := func(params txnproto.Params) txnproto.WriteRule {
		switch {
		case !isPessimistic(params):
			return txnproto.WritesAtPrepare
		case buffers(params):
			return txnproto.WritesDeferrable
		default:
			return txnproto.WritesImmediate
		}
	}
	p.Family, p.FreshReads = "production system", true
	p.Latches = &txnproto.Latches{Access: true, Install: true}
	p.New = func(h txnproto.Host, params txnproto.Params) txnproto.Controller {
		return newMVCC(h, params, writeRule(params))
	}
	p.Versioning, p.Draws, p.Reads = txnproto.VersionByCommit, txnproto.DrawsBegin|txnproto.DrawsCommit, txnproto.ReadsFinal
	p.PromiseWith = func(params txnproto.Params) string {
		level, _ := guarantee(params)
		return level
	}
	p.Adapt = func(p *txnproto.Protocol, params txnproto.Params) {
		p.Promise, p.Anomalies = guarantee(params)
		p.Writes, p.WaitClauses = writeRule(params), isPessimistic(params)
	}
	p.System = &commit.System{
		Commit: &commit.Protocol{
			Name: p.Name, Messages: messageTypes, KeepsRecords: true, LoggedReads: true,
			New: newStore, NewDriver: func() commit.Driver { return &committer{} },
			RecordNames: map[commit.Effect]string{commit.Stage: "lock", commit.Keep: "rollback"},
		},
		Settings: func(params txnproto.Params) map[string]string {
			if writeRule(params) == txnproto.WritesImmediate {
				return map[string]string{"timestamps": "oracle", "write-path": "immediate"}
			}
			return map[string]string{"timestamps": "oracle", "write-path": "buffered"}
		},
	}
	defaults, _ := txnproto.NewParams(p.Name, p.Params, nil) // Register checks them
	txnproto.Register(p.Under(defaults))
}

var lockExpired = txnproto.RegisterReason("lock-expired", "rolled back by another transaction after its lock's TTL")

func counter(name, help string) *txnproto.Counter {
	return txnproto.RegisterCounter(txnproto.Counter{Name: name, Help: help, Diagnostic: true})
}

var (
	statusChecks        = counter("status-checks", "requests for the status of a lock's transaction")
	rolledForward       = counter("locks-rolled-forward", "prewrites that a resolver committed")
	rolledBack          = counter("locks-rolled-back", "prewrites that a resolver rolled back")
	collected           = counter("records-collected", "commit and rollback records removed by garbage collection")
	onePhaseCommits     = counter("one-phase-commits", "transactions committed by their prewrite")
	multiShardPrewrites = counter("multi-shard-prewrites", "transactions that prewrote a primary and secondaries")
	prewriteWaits       = counter("waits-for-prewrites", "waits of snapshot reads and optimistic prewrites for a prewritten lock")
	lockedWithConflict  = counter("locked-with-conflict", "rows that were newer than for_update_ts when locked, which causes a statement retry")
	resentRequests      = counter("requests-resent", "requests that the retry of a multi-row statement sent again")

	// Only stored results have this counter.
	_ = counter("lock-overtakes", "pessimistic locks granted while an older transaction waited for them")
)
