package percolator

import (
	"cmp"
	"time"

	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// committer is a client. It commits its own transactions, and resolves the locks that block them.
type committer struct {
	locker

	a          commit.Attempt // nil until the first attempt
	async      bool
	asyncLimit int // in keys; 0: none
	onePhase   bool
	ttl        time.Duration

	plan       *plan
	call       commit.Kind // of the current round; 0 while it waits for the oracle
	prewritten []bool      // by participant
}

var (
	_ commit.Interceptor = (*committer)(nil)
	_ commit.Locker      = (*committer)(nil)
)

func (c *committer) Begin(a commit.Attempt) {
	if c.a == nil {
		p := a.Setting().Params
		c.a, c.async, c.onePhase, c.ttl = a, p.Bool(paramAsyncCommit), p.Bool(paramOnePhase), p.Duration(paramLockTTL)
		c.asyncLimit, c.locker = p.Int(paramAsyncLimit), newLocker(a.Setting())
	}
	c.begin(a.Tx().TS)
	a.Proceed()
}

func (c *committer) Start(a commit.Attempt) {
	c.plan, c.prewritten = &plan{shards: make([]txnproto.ShardID, 0, len(a.Participants()))}, c.prewritten[:0]
	for _, p := range a.Participants() {
		c.plan.shards, c.prewritten = append(c.plan.shards, p.Shard), append(c.prewritten, false)
	}
	switch {
	case c.onePhase && len(c.plan.shards) == 1:
		c.plan.mode = onePhase
	case c.async && (c.asyncLimit == 0 || c.countKeys(a.Writes()) <= c.asyncLimit):
		c.plan.mode = asyncCommit
	}
	a.After(c.ttl/2, 0)
	if c.plan.mode == twoPhase {
		c.callUnlocked(prewrite, c.plan)
		return
	}
	c.stamp() // a lower bound from the oracle keeps commits in real-time order
}

// Timer renews the primary's TTL.
func (c *committer) Timer(uint64) {
	c.a.SendOutOfBand(commit.Message{Kind: heartbeat, To: c.plan.shards[0], Series: uint64(c.a.Tx().ID)})
	c.a.After(c.ttl/2, 0)
}

func (c *committer) stamp() {
	c.call = 0
	c.a.Stamp()
}

func (c *committer) Stamped(a commit.Attempt) {
	if c.plan.mode == twoPhase {
		c.commitPrimary()
		return
	}
	c.plan.minCommitTS = a.Tx().CommitTS
	c.callUnlocked(prewrite, c.plan)
}

// callUnlocked calls the shards that are not known to hold the lock.
func (c *committer) callUnlocked(k commit.Kind, p commit.Payload) {
	c.call = k
	for i, done := range c.prewritten {
		if !done {
			c.a.Call(i, commit.Message{Kind: k, Payload: p})
		}
	}
}

func (c *committer) commitPrimary() {
	c.call = commitPrimary
	c.a.Call(0, commit.Message{Kind: commitPrimary})
}

func (c *committer) Reply(a commit.Attempt, m *commit.Message) {
	if m.OutOfBand {
		resolver{client: a.Tx(), send: a.SendOutOfBand}.receive(m)
		return
	}
	if c.call == commitPrimary && m.Kind != commit.Ack { // a duplicate answer to the prewrite
		return
	}
	i, ok := a.Answered(m.From, c.call)
	if !ok {
		return
	}
	if c.call != commitPrimary && (m.Outcome == txnproto.Undecided || m.Ballot.Wrote > 0) {
		c.prewritten[i] = true
		a.Merge(m.Ballot)
	}
	switch tx := a.Tx(); {
	case m.Outcome == txnproto.Aborted && c.call == checkPrewrite:
		c.finish(m.Outcome, txnproto.RPCTimeout)
	case m.Outcome != txnproto.Undecided:
		tx.CommitTS = cmp.Or(m.Tx.CommitTS, tx.CommitTS)
		c.finish(m.Outcome, m.Reason)
	case c.plan.mode != twoPhase:
		if tx.CommitTS = max(tx.CommitTS, m.Ballot.PrepareTS); a.Unanswered() == 0 {
			c.finish(txnproto.Committed, txnproto.NoReason)
		}
	case a.Unanswered() == 0:
		c.stamp()
	}
}

// Timeout aborts, unless the unanswered messages may have committed the transaction.
func (c *committer) Timeout(_ commit.Attempt, reason txnproto.AbortReason) {
	switch {
	case c.call == commitPrimary:
		c.commitPrimary()
	case c.call == 0 || c.plan.mode == twoPhase:
		c.finish(txnproto.Aborted, reason)
	default:
		c.callUnlocked(checkPrewrite, nil)
	}
}

// finish tells the shards that do not know the outcome, once. Resolvers make up for a lost message.
func (c *committer) finish(o txnproto.Outcome, reason txnproto.AbortReason) {
	primaryKnows := c.call == commitPrimary || c.plan.mode == onePhase && o == txnproto.Committed
	for i := range c.plan.shards {
		if i > 0 || !primaryKnows {
			c.a.Send(i, commit.Message{Kind: commit.Decide, Outcome: o})
		}
	}
	c.a.Finish(o, reason)
}
