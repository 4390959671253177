package sim

import (
	"time"

	"interleave/nodes"
	"interleave/reports"
	"interleave/txnproto"
	"interleave/txnproto/history"
)

// maxStaleness returns audit.Config.MaxStaleness. clockJumps is the total of the run's clock jumps.
func (r *run) maxStaleness(clockJumps time.Duration) func(*txnproto.Info) (time.Duration, bool) {
	bound, fresh := r.spec.MaxStaleness(), r.protocol.FreshReads
	if bound == 0 && !fresh {
		return nil
	}
	if bound > 0 {
		// The isolation check no longer covers the real-time order of the other transactions.
		fresh = fresh || r.ordersInRealTime() && r.protocol.Promised(r.params) == history.Serializable.String()
		if r.stamping.NodeClocks != nil { // a clock that is ahead commits into later snapshots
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

// followerReads returns the window's follower reads, or nil under another read path.
func (r *run) followerReads() *reports.FollowerReads {
	if r.spec.MaxStaleness() == 0 || r.ledger == nil {
		return nil
	}
	atFollowers, atLeaders, redirected := nodes.FollowerReadsOf(r.cluster)
	observed := r.ledger.TakeStaleness()
	return &reports.FollowerReads{
		AtFollowers: atFollowers, AtLeaders: atLeaders, Redirected: redirected,
		Transactions: observed.Transactions, Stale: observed.Stale,
		StalenessMeanNS: int64(observed.Sum) / int64(max(observed.Transactions, 1)), StalenessMaxNS: int64(observed.Max),
	}
}
