package replication

import (
	"cmp"
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/nodes"
	"interleave/txnproto"
)

// logWaits sums the time for which the entries of one shard have waited for the limits of its log. The sums are in
// nanoseconds, over all entries.
type logWaits struct {
	shard txnproto.ShardID

	total     float64         // from the proposal until the leader has applied it
	batch     float64         // behind a full batch
	commit    float64         // committed, while the leader's loop was blocked
	followers []followerWaits // by ordinal

	mostUnsent uint64 // the largest backlog of any follower
}

// followerWaits are the waits of entries on their way to one follower.
type followerWaits struct {
	network float64 // for a window that is too small for the round trip
	disk    float64 // for the follower to finish the sync of an earlier request

	requests, entries int // of the requests that had any
}

func newLogWaits(shard txnproto.ShardID, replicas int) logWaits {
	return logWaits{shard: shard, followers: make([]followerWaits, replicas)}
}

// unsentAt returns the sum to which the waits for a follower's window belong. If the other requests in flight keep a
// blocking follower busy for a whole round trip, a larger window would only move the wait to that follower.
func (w *logWaits) unsentAt(cfg *Config, follower int, roundTrip time.Duration) *float64 {
	sync := cfg.Disk(cfg.replicaNode(int(w.shard), follower)).Config().WriteTime()
	if cfg.blockingWrites && roundTrip <= time.Duration(cfg.maxInFlight-1)*sync {
		return &w.followers[follower].disk
	}
	return &w.followers[follower].network
}

// onSent records a request to a follower.
func (w *logWaits) onSent(follower, entries int) {
	if f := &w.followers[follower]; entries > 0 {
		f.requests++
		f.entries += entries
	}
}

// onRead records that a follower has started on a request, which has waited since it arrived.
func (w *logWaits) onRead(follower, entries int, waited time.Duration) {
	w.followers[follower].disk += float64(float64(entries) * float64(waited))
}

func (w *logWaits) reset() {
	clear(w.followers)
	*w = logWaits{shard: w.shard, followers: w.followers}
}

// addTo adds the shard's waits to s. Of the followers, it counts the one that completes a majority.
func (w *logWaits) addTo(s *nodes.LogWaits, maxBatch int) {
	s.Total += w.total
	s.Batch += w.batch
	s.MostUnsent = max(s.MostUnsent, w.mostUnsent)
	// The leader has not waited, so it sorts first.
	sorted := slices.SortedStableFunc(slices.Values(w.followers), func(a, b followerWaits) int {
		return cmp.Compare(a.network+a.disk, b.network+b.disk)
	})
	deciding := sorted[len(sorted)/2]
	s.Pipeline += deciding.network
	// If the requests are nearly full, the follower could not sync more at once even without blocking.
	if 10*deciding.entries > 9*deciding.requests*maxBatch {
		s.Batch += deciding.disk + w.commit
	} else {
		s.Blocking += deciding.disk + w.commit
	}
}

// A gauge is a number of waiting entries, whose integral over time is added to a sum.
type gauge struct {
	entries int
	since   event.Time
}

func (g *gauge) set(entries int, now event.Time, sum *float64) {
	// Raft sets some gauges more often than its model. Their sums must nevertheless be equal at all times.
	if entries == g.entries {
		return
	}
	*sum += float64(float64(g.entries) * float64(now.Sub(g.since)))
	g.entries, g.since = entries, now
}
