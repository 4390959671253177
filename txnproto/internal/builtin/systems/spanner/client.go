package spanner

import (
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// client chooses the timestamps of read-only transactions, and starts two-phase commit.
type client struct {
	snapshot txnproto.Version // s_read; 0 if the leader assigns it, or the transaction takes locks
}

// Begin implements commit.Interceptor (section 4.2.2).
func (c *client) Begin(a commit.Attempt) {
	c.snapshot = 0
	if a.Tx().ReadOnly && !a.SingleShard() {
		c.snapshot = txnproto.Version(newTrueTime(a.LocalClock(), a.Setting()).latest())
	}
	a.Proceed()
}

// Request implements commit.Interceptor.
func (c *client) Request(_ commit.Attempt, _ txnproto.ShardID, ops []txnproto.Op) commit.Payload {
	for i := range ops {
		ops[i].Snapshot = c.snapshot
	}
	return nil
}

// Start sends each leader its writes, and the participants the identity of the coordinator.
func (*client) Start(a commit.Attempt) {
	if !a.Submit() {
		return
	}
	participants := a.Participants()
	for i := 1; i < len(participants); i++ {
		a.Send(i, commit.Message{Kind: commit.Prepare, Shards: []txnproto.ShardID{participants[0].Shard}})
	}
}

// The engine awaits the coordinator's answer, so nothing else reaches the client.

func (*client) Response(commit.Attempt, txnproto.ShardID, []txnproto.Op, commit.Payload) {}
func (*client) Reply(commit.Attempt, *commit.Message)                                    {}
func (*client) Stamped(commit.Attempt)                                                   {}
func (*client) Timeout(commit.Attempt, txnproto.AbortReason)                             {}
