// Package quorum is what the drivers of leaderless protocols have in common: they send a request to all replicas of a
// shard, and continue when enough have answered. See commit.ReplicaEnv.
package quorum

import (
	"slices"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

var (
	fastCommits = txnproto.RegisterCounter(txnproto.Counter{
		Name: "fast-path-commits", Help: "commits that needed only one round trip to a fast quorum", Better: txnproto.HigherIsBetter, Diagnostic: true,
	})
	slowCommits = txnproto.RegisterCounter(txnproto.Counter{
		Name: "slow-path-commits", Help: "commits of a leaderless protocol that needed further round trips", Better: txnproto.LowerIsBetter, Diagnostic: true,
	})
)

// CountCommit records the path of a commit, for the metric fast_path.
func CountCommit(s commit.Session, fast bool) {
	if fast {
		fastCommits.Add(s.Stats(), 1)
	} else {
		slowCommits.Add(s.Stats(), 1)
	}
}

// PathParam declares the parameter that [SkipsFastPath] reads.
func PathParam() txnproto.Param {
	return txnproto.Param{
		Name: "path", Kind: txnproto.ParamChoice, Default: "fast", Choices: []string{"fast", "slow"},
		Help: "fast = one round trip if the replicas agree; slow = always add the round trip that a disagreement needs",
	}
}

// SkipsFastPath reports whether every commit is to take the slow path.
func SkipsFastPath(s commit.Session) bool { return s.Setting().Params.Choice("path") == "slow" }

// Majority returns the size of a majority of n replicas.
func Majority(n int) int { return n/2 + 1 }

// Caller sends the requests of one client, and collects their answers. The kind of an answer must follow that of its
// request, and the answer must have the request's Tx, as commit.Message.Reply ensures. A driver that embeds a Caller has
// all methods of commit.Driver except Start.
type Caller struct {
	session commit.Session
	calls   []*call
	// silentSince has, by replica, when the first request since its last answer was sent, or event.Never.
	silentSince []event.Time
}

// call is a request that awaits answers.
type call struct {
	txn   txnproto.TxnID
	ts    txnproto.Timestamp
	shard txnproto.ShardID
	kind  commit.Kind // of its answers
	sent  event.Time

	want    int
	missing []txnproto.ShardID
	answers []commit.Payload
	then    func(answers []commit.Payload)
}

// Tell sends m to all replicas of a shard, and returns them.
func Tell(s commit.Session, shard txnproto.ShardID, m commit.Message) []txnproto.ShardID {
	replicas := s.Setting().Geography.Copies(int(shard))
	for _, m.To = range replicas {
		s.SendOutOfBand(m)
	}
	return replicas
}

// Ask sends m to all replicas of a shard. It is about the current attempt, unless m.Tx is set. Ask calls then, if that
// is not nil, with the payloads of the first want answers.
//
// If the network may fail, a majority is enough once the missing replicas have been silent for half an RPC timeout. So
// only the first request after the failure of a replica waits for it.
func (c *Caller) Ask(s commit.Session, shard txnproto.ShardID, m commit.Message, want int, then func(answers []commit.Payload)) {
	if c.session == nil {
		g := s.Setting().Geography
		c.session, c.silentSince = s, slices.Repeat([]event.Time{event.Never}, g.Regions*g.Partitions)
	}
	if m.Tx.ID == 0 {
		m.Tx = *s.Tx()
	}
	replicas := Tell(s, shard, m)
	for _, r := range replicas {
		c.silentSince[r] = min(c.silentSince[r], s.Now())
	}
	if then != nil {
		c.calls = append(c.calls, &call{txn: m.Tx.ID, ts: m.Tx.TS, shard: shard, kind: m.Kind + 1, sent: s.Now(), want: want, missing: replicas, then: then})
	}
}

// awaits reports whether m is a missing answer of k.
func (k *call) awaits(m *commit.Message) bool {
	return k.txn == m.Tx.ID && k.ts == m.Tx.TS && k.kind == m.Kind && slices.Contains(k.missing, m.From)
}

// Awaits reports whether m answers a request that has neither been continued nor cancelled.
func (c *Caller) Awaits(m *commit.Message) bool {
	return slices.ContainsFunc(c.calls, func(k *call) bool { return k.awaits(m) })
}

// Cancel stops waiting for the answers about an attempt.
func (c *Caller) Cancel(txn txnproto.TxnID) {
	c.calls = slices.DeleteFunc(c.calls, func(k *call) bool { return k.txn == txn })
}

// Reply implements commit.Driver.
func (c *Caller) Reply(_ commit.Attempt, m *commit.Message) {
	c.silentSince[m.From] = event.Never
	for _, k := range c.calls {
		if k.awaits(m) {
			at := slices.Index(k.missing, m.From)
			k.missing, k.answers = slices.Delete(k.missing, at, at+1), append(k.answers, m.Payload)
			c.check(k)
			return
		}
	}
}

// Timer implements commit.Timed. Its argument is a shard whose replicas may have been silent for long enough.
func (c *Caller) Timer(shard uint64) {
	tx := c.session.Tx()
	if at := slices.IndexFunc(c.calls, func(k *call) bool { return k.txn == tx.ID && k.shard == txnproto.ShardID(shard) }); at >= 0 {
		c.check(c.calls[at])
	}
}

// check continues k if it has enough answers.
func (c *Caller) check(k *call) {
	if len(k.answers) >= k.want || len(k.answers) >= Majority(len(k.answers)+len(k.missing)) && !c.awaitsMore(k) {
		c.calls = slices.DeleteFunc(c.calls, func(other *call) bool { return other == k })
		k.then(k.answers)
	}
}

// awaitsMore reports whether k can still get the answers that it wants. If that may change, it sets a timer.
func (c *Caller) awaitsMore(k *call) bool {
	s := c.session
	if !s.MayFail() {
		return true
	}
	possible, next := len(k.answers), event.Never
	for _, r := range k.missing {
		if deadline := min(k.sent, c.silentSince[r]).Add(s.Timeout() / 2); deadline > s.Now() {
			possible, next = possible+1, min(next, deadline)
		}
	}
	if possible >= k.want {
		s.After(next.Sub(s.Now()), uint64(k.shard))
	}
	return possible >= k.want
}

// Stamped implements commit.Driver. It is never called, since a leaderless protocol orders its commits by itself.
func (*Caller) Stamped(commit.Attempt) {}

// Timeout implements commit.Driver. It is never called, since out-of-band messages do not time out.
func (*Caller) Timeout(commit.Attempt, txnproto.AbortReason) {}
