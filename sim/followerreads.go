package sim

import (
	"time"

	"interleave/nodes"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/history"
)

// maxStaleness returns a function that gives the largest staleness allowed for a transaction's reads. The function's
// second result is false if the transaction has no limit. If no transaction of the run has a limit, maxStaleness
// returns nil. clockJumps is the sum of the sizes of the run's clock jumps.
func (r *run) maxStaleness(clockJumps time.Duration) func(*txnproto.Info) (time.Duration, bool) {
	bound, fresh := r.spec.Design().MaxStaleness(), r.protocol.FreshReads
	if bound == 0 && !fresh {
		return nil
	}
	if bound > 0 {
		// With follower reads, the isolation check ignores real-time order (see checkedProtocol). The
		// staleness check must therefore verify that the read-write transactions read fresh data.
		fresh = fresh || r.ordersInRealTime() && r.protocol.Promised(r.params) == history.Serializable.String()
		// A node whose clock has jumped ahead assigns commit timestamps in the future. Such a commit stays invisible
		// to snapshots for longer, by the size of the jump, so add the jumps to the bound.
		if r.stamping.NodeClocks != nil {
			bound += clockJumps
		}
	}
	return func(tx *txnproto.Info) (time.Duration, bool) {
		if tx.ReadOnly && bound > 0 {
			return bound, true
		}
		return 0, fresh
	}
}

// followerReads returns the statistics of the follower reads in the window, or nil if the run does not use
// follower reads.
func (r *run) followerReads() *result.FollowerReads {
	if r.spec.Design().MaxStaleness() == 0 || r.ledger == nil {
		return nil
	}
	atFollowers, atLeaders, redirected := nodes.FollowerReadsOf(r.cluster)
	observed := r.ledger.TakeStaleness()
	return &result.FollowerReads{
		AtFollowers: atFollowers, AtLeaders: atLeaders, Redirected: redirected,
		Transactions: observed.Transactions, Stale: observed.Stale,
		StalenessMeanNS: int64(observed.Sum) / int64(max(observed.Transactions, 1)), StalenessMaxNS: int64(observed.Max),
	}
}
