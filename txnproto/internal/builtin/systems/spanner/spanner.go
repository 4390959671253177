package spanner

import (
	"slices"
	"strings"
	"time"

	"interleave/internal/base/param"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name: "spanner", Family: "production system", Promise: "strict-serializable",
		Help: "Spanner: wound-wait locking, two-phase commit with commit wait on TrueTime (ε is the clock skew), " +
			"and lock-free read-only transactions",
		Source:  "Corbett et al. 2012",
		Latches: &txnproto.Latches{Access: true, Install: true},
		Params:  params,
		New:     newController,

		// Section 5.1: Paxos executes in parallel at a group's replicas, and three are as fast as one.
		Defaults:   map[string]string{"leader-sync": "parallel", "log-writes": "async"},
		Departures: departures,

		Versioning: txnproto.VersionByCommit, Draws: txnproto.DrawsFirst | txnproto.DrawsBegin,
		Reads: txnproto.ReadsDeclared, TellReadOnly: true, Writes: txnproto.WritesDeferrable,
		WaitClauses: true, Priorities: true, FollowerReads: true,
		System: &commit.System{
			Commit: &commit.Protocol{
				Name: "spanner", New: newRole, NewDriver: func() commit.Driver { return &client{} },
				Messages:    []commit.MessageType{{Name: "query-vote"}, {Name: "request-abort"}},
				RecordNames: map[commit.Effect]string{commit.Finish: "outcome"},
				LoggedReads: true,
			},
			Settings: func(txnproto.Params) map[string]string {
				return map[string]string{"timestamps": "clock", "write-path": "buffered"}
			},
			ClockBound: epsilon,
		},
	})
}

var params = []txnproto.Param{
	{
		Name: "epsilon-ratio", Kind: txnproto.ParamFloat, Default: "1", Max: 1000,
		Assumption: true, Alternatives: []string{"1", "4"}, // below 1, Spanner loses its guarantee
		Help: "the uncertainty ε that TrueTime reports, as a multiple of the clock skew; " +
			"below 1, clocks can exceed ε and break strict serializability",
	},
	{
		Name: "read-for-update", Kind: txnproto.ParamChoice, Default: "shared", Choices: []string{"shared", "exclusive"},
		Help:  "lock mode of a read that precedes a write: shared (upgraded at commit, as in the paper) or exclusive",
		Needs: []*txnproto.ParamNeed{param.Doing(param.LockingReads, "a workload that reads for update")},
	},
	{
		Name: "blind-writes", Kind: txnproto.ParamChoice, Default: "shared", Choices: []string{"shared", "exclusive"},
		Help: "lock mode of a write without a read: shared (with other blind writes, in order of commit timestamp, as in Cloud Spanner) or exclusive",
	},
	{
		Name: "queue", Kind: txnproto.ParamChoice, Default: "age", Choices: []string{"age", "fifo"},
		Help: "order of a lock's waiters: age or fifo, as in 2pl-woundwait",
	},
}

var departures = []txnproto.Departure{
	{
		Text: "serves strong reads only at leaders; the paper also reads at a nearer replica that is up to date",
		Applies: func(run *txnproto.RunSummary) bool {
			return run.ReadOnlyCommits > 0 && run.Zones > 1 && run.Replicas > 1 && run.Setting("read-path") != "follower"
		},
	},
	txnproto.Departure{
		Text:    "replaces a failed leader after %v; the paper waits for its 10 s lease to expire",
		Applies: func(run *txnproto.RunSummary) bool { return run.Faults && run.LeaderChanges > 0 },
	}.WithSetting("election-timeout", ""),
	{
		Text: "locks whole rows; Cloud Spanner locks columns, so New-Order and Payment conflict less",
		Cost: txnproto.ConflictCost,
		Applies: func(run *txnproto.RunSummary) bool {
			params := strings.Split(run.Setting("workload-param"), "\n")
			splitsRows := slices.Contains(params, "conflicts=columns") || slices.Contains(params, "variant=janus")
			return run.LockWaits > 0 && run.Setting("workload") == "tpcc" && !splitsRows
		},
	},
}

// epsilon returns TrueTime's uncertainty.
func epsilon(p txnproto.Params, skew time.Duration) time.Duration {
	return time.Duration(p.Float("epsilon-ratio") * float64(skew))
}

// The messages, beside those of two-phase commit.
const (
	queryVote    = commit.FirstKind + iota // coordinator to a participant whose vote is overdue
	requestAbort                           // wounded participant to its coordinator
)

var (
	commitWaits = txnproto.RegisterCounter(txnproto.Counter{
		Name: "commit-waits", Help: "commits that were assigned a timestamp, and waited for it to pass", Diagnostic: true,
	})
	commitWaitTime = txnproto.RegisterCounter(txnproto.Counter{
		Name: "commit-wait-time", Unit: txnproto.UnitNanoseconds, Better: txnproto.LowerIsBetter,
		Help: "time from a coordinator's reading of TrueTime until its commit timestamp has passed",
	})
	commitWaitExposed = txnproto.RegisterCounter(txnproto.Counter{
		Name: "commit-wait-exposed", Unit: txnproto.UnitNanoseconds, Better: txnproto.LowerIsBetter,
		Help: "commit wait that remained after the commit record was durable",
	})
	safeTimeWaits = txnproto.RegisterCounter(txnproto.Counter{
		Name: "safe-time-waits", Help: "waits of a read-only transaction for a prepared writer", Better: txnproto.LowerIsBetter,
	})
	lastTSReads = txnproto.RegisterCounter(txnproto.Counter{
		Name: "last-ts-reads", Help: "read-only transactions that read at their group's last commit timestamp", Diagnostic: true,
	})
	preparedWounds = txnproto.RegisterCounter(txnproto.Counter{
		Name: "prepared-wounds", Help: "requests to a coordinator to abort a prepared transaction", Better: txnproto.LowerIsBetter,
	})
)
