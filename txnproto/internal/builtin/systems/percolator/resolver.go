package percolator

import (
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// resolver finds the outcome of the transaction that owns a lock, and applies it to that lock:
//
//	resolver ◄── key-is-locked ──── the blocked operation's shard
//	resolver ◄── check-txn-status ► the primary; after an async commit has expired, each secondary too
//	resolver ─── resolve-lock ────► the lock's shard; of an async commit, all shards
//
// It gives up if the owner is alive or a message is lost. The shard then reports the lock again.
type resolver struct {
	client *txnproto.Info // the blocked attempt; nil if a shard resolves its own lock
	send   func(commit.Message)
}

func (r resolver) receive(m *commit.Message) {
	if m.Kind != keyIsLocked && m.Kind != txnStatus {
		return
	}
	q := *m.Payload.(*query)
	switch {
	case m.Kind == keyIsLocked:
		q.abandoned = r.client != nil && r.client.Client == q.owner.Client
		r.check(&q)
	case m.Outcome != txnproto.Undecided:
		r.resolve(&q, m.Outcome)
	case !q.expired: // the owner is alive
	case q.asked+1 < len(q.shards):
		q.asked++
		r.check(&q)
	default: // all prewrites of an async commit have succeeded
		q.owner.CommitTS = q.minCommitTS
		r.resolve(&q, txnproto.Committed)
	}
}

func (r resolver) check(q *query) {
	series := rng.Hash(uint64(q.owner.ID), uint64(q.metAt))
	if r.client != nil {
		series = rng.Hash(series, uint64(r.client.ID))
	}
	r.send(commit.Message{Kind: checkStatus, To: q.shards[q.asked], Payload: q, Series: series})
}

func (r resolver) resolve(q *query, o txnproto.Outcome) {
	for _, s := range q.shards {
		if s == q.metAt || q.mode == asyncCommit {
			r.send(commit.Message{Kind: resolveLock, To: s, Outcome: o, Payload: q})
		}
	}
}
