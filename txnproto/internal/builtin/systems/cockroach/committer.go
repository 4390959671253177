package cockroach

import (
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// committer is the gateway's side of the commit of a transaction that has written.
type committer struct {
	*coordinator
	submitted bool                 // EndTxn may have arrived, so only the anchor can abort
	flushing  bool                 // the buffered writes are in flight
	stagedAt  timestamp            // of the staging record, once it is replicated
	rollback  txnproto.AbortReason // set once an in-flight write is missing or in doubt
}

// flush sends the buffered writes. EndTxn goes with them, unless it must wait for other shards.
func (c *committer) flush() {
	participants := c.a.Participants()
	c.anchorAt(participants[0].Shard)
	for _, p := range participants {
		if p.Wrote {
			c.visit(p.Shard).seq = 1
		}
	}
	others, noReads := c.otherWriters(), !c.hasRead()
	c.a.Tx().CommitTS, c.flushing, c.submitted = c.writeTS, true, c.parallelCommit || others == nil
	for i, p := range participants {
		switch v := c.visit(p.Shard); {
		case p.Shard == c.anchor && c.submitted:
			c.a.Call(i, commit.Message{Kind: commitInBatch, Shards: others, Payload: c.header(v, noReads)})
		case p.Wrote:
			c.a.Call(i, commit.Message{Kind: writeBatch, Payload: c.header(v, noReads)})
		}
	}
}

// advance starts the round of calls that is due.
func (c *committer) advance() {
	c.a.Tx().CommitTS = c.writeTS
	switch {
	case c.rollback != txnproto.NoReason:
		// The intent is also missing if status recovery has committed and resolved it.
		c.a.Call(c.a.Join(c.anchor), commit.Message{Kind: endTxn, Outcome: txnproto.Aborted, Reason: c.rollback})
	case c.readTS < c.writeTS && c.refreshReads():
	case !c.parallelCommit && c.queryIntents(noAnchor) != nil:
	default:
		// The anchor's own writes precede the record in its log, so they need no proof.
		writes := c.queryIntents(c.anchor)
		c.submitted, c.stagedAt = true, 0
		c.a.Call(c.a.Join(c.anchor), commit.Message{Kind: endTxn, Outcome: txnproto.Committed, Shards: c.otherWriters(), Payload: writes})
	}
}

// refreshReads calls the shards that were read, and reports whether there are any.
func (c *committer) refreshReads() (called bool) {
	for i, p := range c.a.Participants() {
		if v := c.visit(p.Shard); v.reads > 0 {
			c.a.Call(i, v.refreshTo(c.writeTS))
			called = true
		}
	}
	return called
}

// queryIntents asks for proof of the in-flight writes, except at one shard, and returns them.
func (c *committer) queryIntents(except txnproto.ShardID) (writes inFlight) {
	for i, p := range c.a.Participants() {
		if v := c.visit(p.Shard); v.proven < v.seq && p.Shard != except {
			c.a.Call(i, commit.Message{Kind: queryIntent, Payload: v.seq})
			writes = append(writes, write{p.Shard, v.seq})
		}
	}
	return writes
}

// otherWriters returns the shards with writes, except the anchor.
func (c *committer) otherWriters() (shards []txnproto.ShardID) {
	for s := range txnproto.ShardID(len(c.visits)) {
		if c.visits[s].seq > 0 && s != c.anchor {
			shards = append(shards, s)
		}
	}
	return shards
}

func (c *committer) onReply(m *commit.Message) {
	switch m.Kind {
	case refreshed:
		c.onRefreshed(m)
	case intentStatus:
		c.onIntentStatus(m)
	case batchReply:
		c.onBatchReply(m)
	case endTxnReply:
		c.onEndTxn(m)
	default:
		panic("cockroach: unknown answer to a call")
	}
}

func (c *committer) answers(m *commit.Message, call commit.Kind) bool {
	_, ok := c.a.Answered(m.From, call)
	return ok
}

func (c *committer) onRefreshed(m *commit.Message) {
	switch {
	case timestamp(m.Payload.(at)) != c.writeTS || !c.answers(m, refresh):
	case m.Reason != txnproto.NoReason:
		c.finish(txnproto.Aborted, m.Reason)
	case c.a.Unanswered() == 0:
		c.readTS = c.writeTS
		c.advance()
	}
}

func (c *committer) onIntentStatus(m *commit.Message) {
	switch v := c.visit(m.From); {
	case !c.answers(m, queryIntent):
	case m.Reason == txnproto.NoReason:
		v.proven = v.seq
		c.onProof()
	default:
		c.giveUp(m.Reason)
	}
}

func (c *committer) onBatchReply(m *commit.Message) {
	switch v := c.visit(m.From); {
	case !c.answers(m, writeBatch) && !c.answers(m, commitInBatch):
	case m.Reason != txnproto.NoReason:
		c.giveUp(m.Reason)
	default:
		result := m.Payload.(batchResult)
		if v.proven, c.writeTS = v.seq, max(c.writeTS, result.ts); result.staged {
			c.stagedAt = result.ts
		}
		c.clock.update(c.writeTS)
		if c.a.Unanswered() == 0 && c.stagedAt != c.writeTS { // no status recovery can commit it
			c.flushing, c.submitted = false, false
		}
		c.onProof()
	}
}

// giveUp aborts the transaction, or asks the anchor to if it may have committed.
func (c *committer) giveUp(reason txnproto.AbortReason) {
	if !c.submitted {
		c.finish(txnproto.Aborted, reason)
		return
	}
	c.rollback = reason
	c.advance()
}

func (c *committer) onEndTxn(m *commit.Message) {
	pushedTo, pushed := m.Payload.(at)
	switch {
	case m.Outcome != txnproto.Undecided:
		c.writeTS = max(c.writeTS, m.Tx.CommitTS) // the anchor may have moved it
		c.finish(m.Outcome, m.Reason)
	case c.rollback != txnproto.NoReason, pushed && timestamp(pushedTo) <= c.writeTS, !c.answers(m, endTxn):
	case pushed:
		c.writeTS, c.submitted = timestamp(pushedTo), false
		c.clock.update(c.writeTS)
		c.advance()
	default:
		c.stagedAt = c.writeTS
		c.onProof()
	}
}

// onProof continues once the round is complete. If no write is above the staging record, the transaction
// is then implicitly committed, and the client does not wait until that is explicit.
func (c *committer) onProof() {
	switch {
	case c.a.Unanswered() > 0:
	case c.stagedAt == c.writeTS:
		c.a.Send(c.a.Join(c.anchor), commit.Message{Kind: makeExplicit, Outcome: txnproto.Committed})
		c.finish(txnproto.Committed, txnproto.NoReason)
	default:
		c.advance()
	}
}

// onTimeout repeats EndTxn, but never buffered writes: a later leaseholder could execute them again.
func (c *committer) onTimeout(reason txnproto.AbortReason) {
	if c.submitted && !c.flushing {
		c.advance()
		return
	}
	c.giveUp(reason)
}

// finish ends the branches, except those whose intents the anchor resolves after a commit.
func (c *committer) finish(o txnproto.Outcome, reason txnproto.AbortReason) {
	c.a.Tx().CommitTS = c.writeTS
	c.clock.update(c.writeTS)
	for i, p := range c.a.Participants() {
		if o == txnproto.Aborted || c.visit(p.Shard).seq == 0 && p.Shard != c.anchor {
			c.a.Send(i, commit.Message{Kind: resolveIntents, Outcome: o})
		}
	}
	c.a.Finish(o, reason)
}
