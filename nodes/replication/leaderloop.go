package replication

import (
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// leaderLoop decides when a leader's main goroutine notices a commit or a confirmation of its leadership. Raft and
// its model share it.
//
// In hashicorp/raft, that goroutine blocks while it syncs a batch (dispatchLogs in raft.go). When the sync ends, its
// select chooses at random among whatever is ready: the commit index, a step of VerifyLeader, and the next batch. If
// the batch comes first, the others wait for another sync. Under load, a commit therefore waits for one more sync on
// average, in addition to the one that was in progress.
//
// With asynchronous log writes the loop never blocks, and commit always equals majority.
type leaderLoop struct {
	cfg   *Config
	waits *logWaits
	key   uint64 // seeds the choices of the select

	blocked  bool
	majority uint64 // the highest index that a majority has on disk
	commit   uint64 // the highest such index that the loop has noticed
	verify   func() // the step of a read's confirmation that waits for the loop, or nil

	pending  int   // proposals that are in no batch yet
	overflow gauge // those of them that will not fit into the next batch
	held     gauge // entries between commit and majority
	open     gauge // proposals that have not been applied
}

func newLeaderLoop(cfg *Config, shard txnproto.ShardID, waits *logWaits) leaderLoop {
	return leaderLoop{cfg: cfg, waits: waits, key: rng.Hash(cfg.Seed.Key("raft/select"), uint64(shard))}
}

// reset begins or ends a leadership, at the given commit index.
func (l *leaderLoop) reset(commit uint64) {
	*l = leaderLoop{cfg: l.cfg, waits: l.waits, key: l.key, majority: commit, commit: commit}
}

func (l *leaderLoop) now() event.Time { return l.cfg.Loop.Now() }

// onProposed is called for each proposal.
func (l *leaderLoop) onProposed() {
	l.setPending(l.pending + 1)
	l.open.set(l.open.entries+1, l.now(), &l.waits.total)
}

// onApplied is called when n proposals have been applied.
func (l *leaderLoop) onApplied(n int) { l.open.set(l.open.entries-n, l.now(), &l.waits.total) }

func (l *leaderLoop) setPending(n int) {
	l.pending = n
	l.overflow.set(max(0, n-l.cfg.maxBatch()), l.now(), &l.waits.batch)
}

// startSync is called when the leader starts to write a batch of n proposals.
func (l *leaderLoop) startSync(n int) {
	l.blocked = l.cfg.blockingWrites
	l.setPending(l.pending - n)
}

// onMajority records that a majority has the log up to index.
func (l *leaderLoop) onMajority(index uint64) {
	l.majority = index
	if !l.blocked {
		l.commit = index
	}
	l.held.set(int(l.majority-l.commit), l.now(), &l.waits.commit)
}

// unblock is called when the blocked loop has synced the log up to index. It reports whether the loop has noticed the
// commit index, and returns the step of a confirmation that it has taken, if any. The caller must first start the next
// batch, if there is one: other goroutines apply the entries and serve the reads, and what they propose comes too late
// for that batch.
func (l *leaderLoop) unblock(index uint64, hasBatch bool) (committed bool, verify func()) {
	l.blocked = false
	// Three independent ranks give each order of the cases the same probability.
	ranks := rng.Hash(l.key, index)
	precedesBatch := func(rank uint64) bool { return !hasBatch || uint16(rank) < uint16(ranks) }
	if committed = precedesBatch(ranks >> 16); committed {
		l.onMajority(l.majority)
	}
	if precedesBatch(ranks >> 32) {
		verify, l.verify = l.verify, nil
	}
	return committed, verify
}

// whenFree takes a step of a confirmation as soon as the loop is free. The library's VerifyLeader passes through the
// loop twice: to start the heartbeats, and to deliver their result.
//
// REQUIRES: no other step is waiting.
func (l *leaderLoop) whenFree(step func()) {
	if l.blocked {
		l.verify = step
	} else {
		step()
	}
}
