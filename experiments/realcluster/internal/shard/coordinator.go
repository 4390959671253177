package shard

import (
	"slices"

	"interleave/experiments/realcluster/transport"
	"interleave/txnproto"
)

// coordination is one commit at its coordinator. It ends with an abort, or with the last acknowledgement.
type coordination struct {
	l       *Leader
	local   *branch
	waiting []txnproto.ShardID // the participants that need the decision
	writers []txnproto.ShardID // those that have staged writes, until they acknowledge the commit
	missing int                // the number of votes
	agreed  txnproto.Vote
	wrote   int
}

// coordinate handles a client's commit request. It prepares the local branch, and then the others.
func (l *Leader) coordinate(m *transport.Message) {
	c := &coordination{l: l, local: l.branches.of(&m.Tx), waiting: slices.Clone(m.Participants), missing: 1 + len(m.Participants)}
	l.coordinations[m.Tx.ID] = c
	l.prepare(c.local, m, l.id)
	if c.local.state == ended {
		return
	}
	for _, shard := range m.Participants {
		l.send(shard, &transport.Message{Kind: transport.Prepare, Tx: m.Tx})
	}
}

func (l *Leader) toCoordination(m *transport.Message) {
	switch c := l.coordinations[m.Tx.ID]; {
	case c == nil: // The sender has been sent the decision.
	case m.Kind == transport.Vote:
		c.onVote(m)
	case m.Kind == transport.Wound && c.missing > 0:
		c.announce(m.Reason)
	case m.Kind == transport.Timestamp:
		c.local.tx.CommitTS = m.Tx.CommitTS
		c.logCommit()
	case m.Kind == transport.Ack:
		c.writers = without(c.writers, m.From)
		if len(c.writers) == 0 {
			delete(l.coordinations, m.Tx.ID)
		}
	}
}

func (c *coordination) onVote(m *transport.Message) {
	l, reason := c.l, m.Reason
	if l.endsBranch(m) {
		c.waiting = without(c.waiting, m.From)
	} else if m.Wrote > 0 && m.From != l.id {
		c.writers = append(c.writers, m.From)
	}
	if agree := l.db.Protocol.Agree; agree != nil && reason == txnproto.NoReason {
		c.agreed, reason = agree(c.agreed, m.Vote)
	}
	c.wrote += m.Wrote
	c.missing--
	switch {
	case reason != txnproto.NoReason:
		c.announce(reason, m.Conflicts...)
	case c.missing > 0:
	case c.wrote == 0:
		c.announce(txnproto.NoReason)
	case l.db.Protocol.Versioning == txnproto.VersionByCommit:
		l.send(transport.Clients, &transport.Message{Kind: transport.Timestamp, Tx: m.Tx})
	default:
		c.logCommit()
	}
}

// logCommit proposes the decision. Leader.Applied announces it.
func (c *coordination) logCommit() {
	e := c.l.newEntry(commitEntry, c.local)
	e.puts, e.participants = c.local.tx.Puts, c.writers
	c.l.propose(e)
}

// announce ends the local branch, and tells the client and the participants. Without a reason, the outcome is a commit.
func (c *coordination) announce(reason txnproto.AbortReason, conflicts ...txnproto.Key) {
	l, tx := c.l, c.local.tx.Info
	c.local.tx.Agreed = c.agreed
	l.end(c.local, outcomeOf(reason))
	l.send(transport.Clients, &transport.Message{Kind: transport.Outcome, Tx: tx, Reason: reason, Wrote: c.wrote, Conflicts: conflicts})
	for _, shard := range c.waiting {
		l.send(shard, &transport.Message{Kind: transport.Decide, Tx: tx, Reason: reason, Vote: c.agreed})
	}
	if reason != txnproto.NoReason || len(c.writers) == 0 {
		delete(l.coordinations, tx.ID)
	}
}

func without(shards []txnproto.ShardID, shard txnproto.ShardID) []txnproto.ShardID {
	return slices.DeleteFunc(shards, func(s txnproto.ShardID) bool { return s == shard })
}
