package janus

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/commit/quorum"
)

// coordinator commits the transactions of one client.
type coordinator struct {
	quorum.Caller
	a commit.Attempt

	// These describe the current attempt.
	txn      *txn
	deps     []*txn
	fast     bool
	pending  int                // shards that have not completed the current round
	awaited  []txnproto.ShardID // shards whose output is missing
	decisive output             // from a shard that knows the outcome
}

func (c *coordinator) replicas() int { return c.a.Setting().Geography.Regions }

func (c *coordinator) Start(a commit.Attempt) {
	input := a.Input()
	pieces := split(input)
	c.a, c.txn, c.deps, c.fast = a, pieces[0].txn, nil, !quorum.SkipsFastPath(a)
	c.dispatch(input.Procedure.Rounds, pieces)
}

// dispatch runs the remaining rounds that collect the inputs of the pieces, and then has the pieces ordered.
func (c *coordinator) dispatch(rounds [][]txnproto.ShardID, pieces []*piece) {
	if len(rounds) == 0 {
		c.preAccept(pieces)
		return
	}
	// The slower replicas still answer the previous round. Caller tells the answers apart by their timestamp.
	m := commit.Message{Kind: dispatch, Tx: *c.a.Tx()}
	m.Tx.TS = txnproto.Timestamp(len(rounds))
	c.pending = len(rounds[0])
	for _, shard := range rounds[0] {
		c.Ask(c.a, shard, m, 1, func([]commit.Payload) {
			if c.pending--; c.pending == 0 {
				c.dispatch(rounds[1:], pieces)
			}
		})
	}
}

func (c *coordinator) preAccept(pieces []*piece) {
	c.pending = len(pieces)
	for i, p := range pieces {
		c.Ask(c.a, c.txn.shards[i], commit.Message{Kind: preAccept, Payload: p}, c.replicas(), c.onPreAccepted)
	}
}

func (c *coordinator) onPreAccepted(answers []commit.Payload) {
	var first txnSet
	for i, answer := range answers {
		// A replica that has answered later may have forgotten more.
		deps := newTxnSet(slices.Clone(answer.(txnSet)))
		if i == 0 {
			first, c.deps = deps, append(c.deps, deps...)
		} else if !slices.Equal(deps, first) {
			c.fast, c.deps = false, append(c.deps, deps...)
		}
	}
	c.fast = c.fast && len(answers) == c.replicas()
	if c.pending--; c.pending > 0 {
		return
	}
	if c.deps = newTxnSet(c.deps); c.fast {
		c.commit()
		return
	}
	c.pending = len(c.txn.shards)
	for _, shard := range c.txn.shards {
		c.Ask(c.a, shard, commit.Message{Kind: accept, Payload: txnSet(c.deps)}, quorum.Majority(c.replicas()), c.onAccepted)
	}
}

func (c *coordinator) onAccepted([]commit.Payload) {
	if c.pending--; c.pending == 0 {
		c.commit()
	}
}

func (c *coordinator) commit() {
	c.awaited = append(c.awaited[:0], c.txn.shards...)
	for _, shard := range c.txn.shards {
		quorum.Tell(c.a, shard, commit.Message{Kind: commitTxn, Payload: txnSet(c.deps)})
	}
}

func (c *coordinator) Reply(a commit.Attempt, m *commit.Message) {
	c.Caller.Reply(a, m)
	if m.Kind != executed || m.Tx.ID != c.txn.id {
		return
	}
	at := slices.Index(c.awaited, txnproto.ShardID(a.Setting().Geography.PartitionOf(m.From)))
	if at < 0 {
		return
	}
	out := m.Payload.(output)
	a.Merge(commit.Ballot{Wrote: out.wrote})
	if out.ran {
		c.decisive = out
	}
	if c.awaited = slices.Delete(c.awaited, at, at+1); len(c.awaited) > 0 {
		return
	}
	if c.decisive.outcome == txnproto.Committed {
		quorum.CountCommit(a, c.fast)
	}
	a.Finish(c.decisive.outcome, c.decisive.reason)
}
