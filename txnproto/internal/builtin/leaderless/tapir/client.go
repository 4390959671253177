package tapir

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/commit/quorum"
)

// footprint is the payload of a prepare. The message's Puts account for the size of the writes.
type footprint struct{ *commit.Footprint }

const readBytes = 16

func (f footprint) Bytes() int {
	n := len(f.Reads)
	for i := range f.Scans {
		n += 1 + len(f.Scans[i].Seen)
	}
	return n * readBytes
}

// client coordinates the commits of one client.
type client struct {
	quorum.Caller
	a        commit.Attempt
	replicas int
	// unanimous is set if the first vote other than yes aborts an attempt.
	unanimous bool

	// These describe the current attempt.
	footprints []*commit.Footprint // by participant
	prepares   int
	undecided  int                // shards
	above      txnproto.Timestamp // the latest that a shard wants a retry to exceed, or 0
	fast       bool
}

// fastQuorum returns ⌈3f/2⌉+1 for n = 2f+1 replicas. Any majority then contains more of its members than of the others.
func fastQuorum(n int) int {
	f := (n - 1) / 2
	return n - f/2
}

// awaitedVotes returns the number of a shard's votes that the fast path needs.
func (c *client) awaitedVotes() int {
	if c.unanimous {
		return c.replicas
	}
	return fastQuorum(c.replicas)
}

func (c *client) Start(a commit.Attempt) {
	c.a, c.replicas = a, a.Setting().Geography.Regions
	c.unanimous = a.Setting().Params.Choice("votes") == "unanimous"
	c.footprints, c.prepares, c.fast = c.footprints[:0], 0, true
	var newest txnproto.Version
	for i := range a.Participants() {
		f := a.Footprint(i)
		c.footprints, newest = append(c.footprints, f), max(newest, newestRead(f))
		a.Merge(commit.Ballot{Wrote: int32(len(f.Puts))})
	}
	c.prepareAbove(txnproto.Timestamp(newest))
}

func newestRead(f *commit.Footprint) (newest txnproto.Version) {
	for _, r := range f.Reads {
		newest = max(newest, r.Version)
	}
	for i := range f.Scans {
		for _, r := range f.Scans[i].Seen {
			newest = max(newest, r.Version)
		}
	}
	return newest
}

// prepareAbove prepares at the clock's reading, or else just above floor. The timestamp keeps the client's number.
func (c *client) prepareAbove(floor txnproto.Timestamp) {
	a, clock := c.a, c.a.LocalClock()
	ts := max(clock.Read(), a.Tx().TS)
	if ts <= floor {
		ts = clock.Add(ts, clock.Sub(floor, ts)+1)
		clock.Observe(ts)
	}
	a.Tx().TS = ts
	c.prepares, c.undecided, c.above = c.prepares+1, len(c.footprints), 0
	for i, p := range a.Participants() {
		m := commit.Message{Kind: prepare, Puts: c.footprints[i].Puts, Payload: footprint{c.footprints[i]}}
		c.Ask(a, p.Shard, m, c.awaitedVotes(), func(votes []commit.Payload) { c.onVotes(p.Shard, votes) })
	}
}

func (c *client) Reply(a commit.Attempt, m *commit.Message) {
	v, isVote := m.Payload.(vote)
	vetoes := c.unanimous && isVote && v.verdict != yes && c.Awaits(m)
	if vetoes {
		c.Cancel(m.Tx.ID)
	}
	c.Caller.Reply(a, m)
	if vetoes {
		c.finish(txnproto.Aborted, v.reason())
	}
}

func (c *client) onVotes(shard txnproto.ShardID, votes []commit.Payload) {
	differs := func(v commit.Payload) bool { return v != votes[0] }
	if len(votes) == c.awaitedVotes() && !slices.ContainsFunc(votes, differs) && !quorum.SkipsFastPath(c.a) {
		if !c.unanimous {
			c.Ask(c.a, shard, commit.Message{Kind: finalize, Payload: votes[0]}, 0, nil)
		}
		c.onResult(votes[0].(vote))
		return
	}
	c.fast = false
	majority := quorum.Majority(c.replicas)
	result := combine(votes, majority)
	c.Ask(c.a, shard, commit.Message{Kind: finalize, Payload: result}, majority, func([]commit.Payload) { c.onResult(result) })
}

// combine returns a shard's result on the slow path.
func combine(votes []commit.Payload, majority int) vote {
	var count [no + 1]int
	var above txnproto.Timestamp
	for _, p := range votes {
		v := p.(vote)
		count[v.verdict]++
		above = max(above, v.above)
	}
	switch {
	case count[no] > 0:
		return vote{verdict: no}
	case count[yes] >= majority:
		return vote{verdict: yes}
	case count[retry] > 0 && count[abstain] < majority:
		return vote{retry, above}
	default:
		return vote{verdict: abstain}
	}
}

func (c *client) onResult(v vote) {
	c.undecided, c.above = c.undecided-1, max(c.above, v.above)
	switch {
	case v.verdict == no || v.verdict == abstain:
		c.finish(txnproto.Aborted, v.reason())
	case c.undecided > 0:
	case c.above == 0:
		quorum.CountCommit(c.a, c.fast)
		c.finish(txnproto.Committed, txnproto.NoReason)
	case c.prepares >= c.a.Setting().Params.Int("prepares"):
		c.finish(txnproto.Aborted, txnproto.TSOrder)
	default:
		retries.Add(c.a.Stats(), 1)
		c.fast = false
		c.prepareAbove(c.above)
	}
}

// finish reports the outcome to the application, and to the replicas in the background.
func (c *client) finish(o txnproto.Outcome, reason txnproto.AbortReason) {
	a, tx := c.a, *c.a.Tx()
	c.Cancel(tx.ID)
	for i, p := range a.Participants() {
		decision := commit.Message{Kind: decide, Outcome: o}
		if o == txnproto.Committed {
			decision.Puts = c.footprints[i].Puts
		}
		if c.unanimous { // Nothing is recorded first.
			decision.Kind = apply
			c.Ask(a, p.Shard, decision, 0, nil)
			continue
		}
		c.Ask(a, p.Shard, decision, quorum.Majority(c.replicas), func([]commit.Payload) {
			c.Ask(a, p.Shard, commit.Message{Kind: apply, Tx: tx, Outcome: o}, 0, nil)
		})
	}
	if o == txnproto.Committed {
		a.Tx().CommitTS = tx.TS
	}
	a.Finish(o, reason)
}
