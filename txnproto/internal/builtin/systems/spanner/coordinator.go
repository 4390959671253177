package spanner

import (
	"cmp"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// coordinator is the leader that decides a transaction (section 4.2.1). It logs no prepare record.
type coordinator struct {
	env     commit.Env
	ctl     *controller
	commits []commitState // by slot
	early   []earlyVotes  // by client
}

// commitState is the state of one commit.
type commitState struct {
	latest   txnproto.Timestamp // TT.now().latest when it got its locks here; 0 until then
	since    event.Time         // of that reading
	decided  bool               // its commit record is appended
	loggedAt event.Time
}

// earlyVotes are those that arrive before the commit starts here, because the client's message is still
// on its way or waits for write locks. Only a client's newest attempt has them.
type earlyVotes struct {
	txn     txnproto.TxnID
	yes     []vote
	aborted txnproto.AbortReason // if set, a participant may have been told so
}

type vote struct {
	from   txnproto.ShardID
	ballot commit.Ballot
}

func (co *coordinator) state(c commit.Coordination) *commitState {
	return commit.BySlot(&co.commits, c)
}

// earlyVotes returns those of tx. An attempt whose client has gone on to another can no longer start.
func (co *coordinator) earlyVotes(tx *txnproto.Info) *earlyVotes {
	for int(tx.Client) >= len(co.early) {
		co.early = append(co.early, earlyVotes{})
	}
	e := &co.early[tx.Client]
	switch {
	case tx.ID < e.txn:
		return &earlyVotes{aborted: txnproto.RPCTimeout}
	case tx.ID > e.txn:
		*e = earlyVotes{txn: tx.ID, yes: e.yes[:0]}
	}
	return e
}

// Commit handles the client's commit message. The engine has acquired the write locks.
func (co *coordinator) Commit(c commit.Coordination) {
	*co.state(c) = commitState{}
	early := co.earlyVotes(c.Tx())
	if early.aborted != txnproto.NoReason {
		co.Abort(c, early.aborted)
		return
	}
	for i := 1; i < len(c.Participants()); i++ {
		c.Expect(i, commit.Message{Kind: queryVote, OutOfBand: true})
	}
	for _, v := range early.yes {
		co.countYes(c, v)
	}
	c.Prepare()
}

// onLocked reads TrueTime. Commit wait runs from here, in parallel with the votes and the log write.
func (co *coordinator) onLocked(c commit.Coordination) {
	state := co.state(c)
	state.latest, state.since = co.ctl.ts.latest(), co.env.Now()
	c.Merge(c.Local().Ballot())
	co.decideIfComplete(c)
}

func (co *coordinator) onVote(m *commit.Message) {
	c, v := co.env.Coordination(m.Tx.ID), vote{m.From, m.Ballot}
	switch {
	case m.Outcome == txnproto.Aborted && c == nil:
		co.abortEarly(&m.Tx, m.Reason)
	case m.Outcome == txnproto.Aborted:
		co.Abort(c, m.Reason)
	case c == nil:
		early := co.earlyVotes(&m.Tx)
		early.yes = append(early.yes, v)
	case co.countYes(c, v):
		co.decideIfComplete(c)
	}
}

// countYes reports false for a duplicate.
func (*coordinator) countYes(c commit.Coordination, v vote) bool {
	_, first := c.Answered(v.from, queryVote)
	if first {
		c.Merge(v.ballot)
	}
	return first
}

// decideIfComplete chooses the commit timestamp and logs the commit record, once all have voted.
func (co *coordinator) decideIfComplete(c commit.Coordination) {
	state := co.state(c)
	if state.latest == 0 || c.Unanswered() > 0 {
		return
	}
	s := co.ctl.commitTimestamp(max(state.latest, c.Merged().PrepareTS))
	tx := c.Local().Txn()
	state.decided, c.Tx().CommitTS, co.ctl.branch(tx).earliest = true, s, s
	commitWaits.Add(co.env.Stats(), 1)
	commitWaitTime.Add(co.env.Stats(), uint64(max(0, co.env.Now().Sub(state.since)+co.ctl.ts.untilAfter(s))))

	r := commit.Record{Effect: commit.Commit, Tx: *c.Tx(), Puts: tx.Puts}
	for _, p := range c.Participants()[1:] {
		r.Shards = append(r.Shards, p.Shard)
	}
	co.env.Append(&r)
}

func (co *coordinator) onCommitLogged(c commit.Coordination) {
	co.state(c).loggedAt = co.env.Now()
	co.commitWait(c)
}

// commitWait announces a durable commit once TT.after(s) is true. Until then its locks and its
// timestamp hide the writes that the record has installed.
func (co *coordinator) commitWait(c commit.Coordination) {
	if d := co.ctl.ts.untilAfter(c.Tx().CommitTS); d > 0 {
		co.env.After(d, uint64(c.Tx().ID))
		return
	}
	c.WaitedForClock()
	commitWaitExposed.Add(co.env.Stats(), uint64(co.env.Now().Sub(co.state(c).loggedAt)))
	if b := c.Local(); b != nil {
		b.End(txnproto.Committed)
	}
	c.Reply(txnproto.Committed, txnproto.NoReason)
	for i := 1; i < len(c.Participants()); i++ {
		c.Call(i, commit.Message{Kind: commit.Decide, Outcome: txnproto.Committed})
	}
	if c.Unanswered() == 0 {
		c.Close()
	}
}

// onAck forgets the commit record after the last acknowledgement.
func (co *coordinator) onAck(m *commit.Message) {
	c := co.env.Coordination(m.Tx.ID)
	if c == nil {
		return
	}
	if _, first := c.Answered(m.From, commit.Decide); first && c.Unanswered() == 0 {
		co.env.Forget(m.Tx.ID)
		c.Close()
	}
}

// Abort implements commit.Coordinator.
func (co *coordinator) Abort(c commit.Coordination, reason txnproto.AbortReason) {
	if co.state(c).decided {
		return
	}
	c.Reply(txnproto.Aborted, reason)
	if b := c.Local(); b != nil {
		b.End(txnproto.Aborted)
	}
	for i := 1; i < len(c.Participants()); i++ {
		c.Send(i, commit.Message{Kind: commit.Decide, Outcome: txnproto.Aborted})
	}
	c.Close()
}

// abortEarly ensures that a commit that has not started here will fail, and ends its wait for locks.
func (co *coordinator) abortEarly(tx *txnproto.Info, reason txnproto.AbortReason) {
	b, own := co.env.Branch(tx)
	if b != nil {
		co.ctl.host.Kill(b.Txn(), reason)
	} else if own != txnproto.LeaderChange { // the controller had aborted it
		reason = own
	}
	early := co.earlyVotes(tx)
	early.aborted = cmp.Or(early.aborted, reason)
}

// onInquiry answers a prepared participant, which asks for an abort if it gives a reason. Without a
// coordination the transaction has not committed, or the message is stale: a commit stays open until
// every participant has logged it.
func (co *coordinator) onInquiry(m *commit.Message) {
	if c := co.env.Coordination(m.Tx.ID); c != nil {
		if m.Reason != txnproto.NoReason {
			co.Abort(c, m.Reason)
		}
		return
	}
	if m.Reason == txnproto.NoReason && co.ctl.awaitsWriteLocks(m.Tx.ID) {
		return
	}
	co.abortEarly(&m.Tx, cmp.Or(m.Reason, txnproto.RPCTimeout))
	abort := m.Reply(commit.Decide)
	abort.Outcome, abort.OutOfBand = txnproto.Aborted, false
	co.env.Send(abort)
}

// Status implements commit.Coordinator.
func (co *coordinator) Status(query *commit.Message) txnproto.Outcome {
	if c := co.env.Coordination(query.Tx.ID); c != nil {
		return c.Outcome()
	}
	if co.env.Committed(&query.Tx) {
		if co.ctl.takingOver { // its commit wait may not be over
			return txnproto.Undecided
		}
		return txnproto.Committed
	}
	for _, s := range query.Shards {
		if s != co.env.Shard() {
			co.env.Send(commit.Message{Kind: commit.Decide, To: s, Tx: query.Tx, Outcome: txnproto.Aborted})
		}
	}
	return txnproto.Aborted
}

// resumeCommits completes the logged commits that are not fully acknowledged.
func (co *coordinator) resumeCommits() {
	for _, r := range co.env.Records(commit.Commit) {
		c := co.env.Resume(&r.Tx, r.Shards)
		*co.state(c) = commitState{decided: true}
		co.onCommitLogged(c)
	}
}

// Stamped implements commit.Coordinator. The coordinator assigns its own timestamps.
func (*coordinator) Stamped(commit.Coordination) {}
