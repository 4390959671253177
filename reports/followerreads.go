package reports

import (
	"slices"

	"interleave/internal/analysis/stats"
)

// FollowerReads describes the declared read-only transactions of a run with --read-path follower.
type FollowerReads struct {
	// Operations in the window, by where they were served.
	AtFollowers uint64 `json:"at_followers"`
	AtLeaders   uint64 `json:"at_leaders"`
	// Redirected counts the operations that a replica refused, because it was behind their snapshot.
	Redirected uint64 `json:"redirected"`

	Transactions uint64 `json:"transactions"` // that committed
	Stale        uint64 `json:"stale"`        // those that missed a write acknowledged before they began
	// A transaction's staleness is the age, when it began, of the oldest such write, or 0.
	StalenessMeanNS int64 `json:"staleness_mean_ns"`
	StalenessMaxNS  int64 `json:"staleness_max_ns"`
}

func (f *FollowerReads) served() uint64 { return f.AtFollowers + f.AtLeaders }

func (f *FollowerReads) followerShare() float64 { return stats.Ratio(f.AtFollowers, f.served()) }

func hasFollowerReads(r *Result) bool { return r.FollowerReads != nil }

// ofFollowerReads is absent under the other read paths.
func ofFollowerReads[T number](of func(*FollowerReads) T) source {
	return ofRun(func(r *Result) T { return of(r.FollowerReads) }).onlyIf(func(r *Result, _ *Class) bool { return hasFollowerReads(r) })
}

// followerReads is the table of where reads were served, and how stale they were.
func (c *comparison) followerReads() string {
	if !slices.ContainsFunc(c.results, hasFollowerReads) {
		return ""
	}
	g := c.grid("reads", "at followers", "redirected", "stale txns", "mean staleness", "max staleness")
	for _, r := range c.results {
		if f := r.FollowerReads; f != nil {
			g.Add(append(c.label(r), formatCount(f.served()), ofCommits(f.served(), formatShare(f.followerShare())), formatCount(f.Redirected),
				ofCommits(f.Transactions, formatShare(stats.Ratio(f.Stale, f.Transactions))),
				ofCommits(f.Transactions, formatTime(f.StalenessMeanNS)), ofCommits(f.Transactions, formatTime(f.StalenessMaxNS)))...)
		}
	}
	return c.titled("Follower reads of read-only transactions", g, "redirected: to the leader, by a replica that was behind the snapshot")
}

// followerReadsNote is the summary's line on the follower reads of all results together, if any.
func followerReadsNote(results []*Result) []string {
	if !slices.ContainsFunc(results, hasFollowerReads) {
		return nil
	}
	var all FollowerReads
	for _, r := range results {
		if f := r.FollowerReads; f != nil {
			all.AtFollowers, all.AtLeaders = all.AtFollowers+f.AtFollowers, all.AtLeaders+f.AtLeaders
			all.StalenessMaxNS = max(all.StalenessMaxNS, f.StalenessMaxNS)
		}
	}
	if all.served() == 0 {
		return []string{"follower reads: none, since no transaction was declared read-only"}
	}
	stale := "none was stale"
	if all.StalenessMaxNS > 0 {
		stale = "up to " + formatTime(all.StalenessMaxNS) + " stale"
	}
	return []string{"follower reads: " + formatShare(all.followerShare()) + " served by followers; " + stale}
}
