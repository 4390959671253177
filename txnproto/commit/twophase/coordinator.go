package twophase

import (
	"slices"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// coordinator decides the commits that clients send to this shard. It prepares the local branch
// and then the others, and logs the decision once all have voted yes.
type coordinator struct {
	env             commit.Env
	variant         Variant
	releasesReaders bool // see txnproto.Protocol.DropReadOnly
	tallies         []tally
	record          commit.Record // reused
}

// tally is the state of one commit.
type tally struct {
	votes    []vote // by participant
	missing  int32  // votes
	readOnly bool   // no participant has writes
	deciding bool   // the variant has the decision, so Abort has no effect
	durable  bool   // the decision to commit is, so participants may learn of it
}

// vote is a participant's state as its coordinator knows it.
type vote uint8

const (
	voteNone     vote = iota
	voteYes           // prepared, and must acknowledge a commit
	voteReadOnly      // prepared, read-only; protects its reads until the decision
	voteReleased      // read-only, and already ended
	voteNo            // aborted
)

func (co *coordinator) tally(c commit.Coordination) *tally { return commit.BySlot(&co.tallies, c) }

// Commit implements commit.Coordinator.
func (co *coordinator) Commit(c commit.Coordination) {
	participants := c.Participants()
	t := co.tally(c)
	t.votes = t.votes[:0]
	t.missing, t.readOnly, t.deciding, t.durable = int32(len(participants)), true, false, false
	for i := range participants {
		t.votes = append(t.votes, voteNone)
		t.readOnly = t.readOnly && !participants[i].Wrote
	}
	if !c.Prepare() {
		return
	}
	for i := 1; i < len(participants); i++ {
		if !co.env.Reachable(participants[i].Shard) {
			co.Abort(c, txnproto.RPCTimeout)
			return
		}
	}
	for i := 1; i < len(participants); i++ {
		c.Call(i, commit.Message{Kind: commit.Prepare, ReadOnly: t.readOnly})
	}
}

// onLocalVote counts the controller's answer for the coordinator's own branch.
func (co *coordinator) onLocalVote(c commit.Coordination, v txnproto.Answer) {
	b := c.Local()
	if reason, aborted := v.Aborted(); aborted {
		b.End(txnproto.Aborted)
		co.Abort(c, reason)
		return
	}
	co.countYes(c, co.tally(c), 0, voteYes, b.Ballot())
}

func (co *coordinator) onVote(m *commit.Message) {
	v := voteYes
	switch {
	case m.Outcome == txnproto.Aborted:
		v = voteNo
	case m.ReadOnly && co.releasesReaders:
		v = voteReleased
	case m.ReadOnly:
		v = voteReadOnly
	}
	var t *tally
	c := co.env.Coordination(m.Tx.ID)
	if c != nil {
		t = co.tally(c)
	}
	if t == nil || t.missing == 0 { // already decided, or started by an earlier leader
		if v == voteYes || v == voteReadOnly {
			co.onInquiry(m) // the participant is in doubt
		}
		return
	}
	i, first := c.Answered(m.From, commit.Prepare)
	if !first {
		return
	}
	if v == voteNo {
		t.votes[i] = v
		co.Abort(c, m.Reason)
		return
	}
	if v == voteReadOnly && !t.readOnly && co.env.MayFail() {
		// If its decision were lost and forgotten, it would presume abort and stop protecting
		// the reads of a committed transaction.
		v = voteYes
	}
	c.SetWrites(i, m.Puts)
	co.countYes(c, t, i, v, m.Ballot)
}

// countYes records participant i's vote. The last one leads to the decision, for which a read-only
// transaction needs neither a timestamp nor a record.
func (co *coordinator) countYes(c commit.Coordination, t *tally, i int, v vote, ballot commit.Ballot) {
	if reason := c.Merge(ballot); reason != txnproto.NoReason {
		co.Abort(c, reason)
		return
	}
	t.votes[i] = v
	switch t.missing--; {
	case t.missing > 0:
	case c.Merged().Wrote == 0:
		co.announceCommit(c)
	default:
		c.Stamp()
	}
}

// Stamped has the decision logged.
func (co *coordinator) Stamped(c commit.Coordination) {
	t, r, participants := co.tally(c), &co.record, c.Participants()
	t.deciding = true
	r.Tx = *c.Tx()
	r.Effect, r.Puts, r.Shards, r.Remote = commit.Commit, c.Local().Txn().Puts, r.Shards[:0], r.Remote[:0]
	for i := 1; i < len(participants); i++ {
		if t.votes[i] == voteYes {
			r.Shards = append(r.Shards, participants[i].Shard)
		}
	}
	co.variant.Decide(c, r)
}

func (co *coordinator) onDecisionLogged(r *commit.Record) {
	co.announceCommit(co.env.Coordination(r.Tx.ID))
}

// announceCommit ends the local branch and notifies the client and the participants.
func (co *coordinator) announceCommit(c commit.Coordination) {
	if b := c.Local(); b != nil {
		b.End(txnproto.Committed)
	}
	if c.Outcome() == txnproto.Undecided {
		c.Reply(txnproto.Committed, txnproto.NoReason)
	}
	t := co.tally(c)
	t.durable = true
	for i := 1; i < len(t.votes); i++ {
		switch t.votes[i] {
		case voteYes:
			c.Call(i, commit.Message{Kind: commit.Decide, Outcome: txnproto.Committed})
		case voteReadOnly:
			c.Send(i, commit.Message{Kind: commit.Decide, Outcome: txnproto.Committed})
		case voteReleased:
		default:
			panic("twophase: committed against a vote")
		}
	}
	if c.Unanswered() == 0 {
		c.Close()
	}
}

// Abort implements commit.Coordinator.
func (co *coordinator) Abort(c commit.Coordination, reason txnproto.AbortReason) {
	if !co.tally(c).deciding {
		co.AnnounceAbort(c, reason)
	}
}

// AnnounceAbort notifies the client and every participant that may still have a branch.
// REQUIRES: no record can make a later leader commit.
func (co *coordinator) AnnounceAbort(c commit.Coordination, reason txnproto.AbortReason) {
	t := co.tally(c)
	c.Reply(txnproto.Aborted, reason)
	if b := c.Local(); b != nil {
		b.End(txnproto.Aborted)
	}
	for i := 1; i < len(t.votes); i++ {
		if t.votes[i] != voteNo && t.votes[i] != voteReleased {
			c.Send(i, commit.Message{Kind: commit.Decide, Outcome: txnproto.Aborted})
		}
	}
	c.Close()
}

// onAck forgets the decision after the last acknowledgement.
func (co *coordinator) onAck(m *commit.Message) {
	c := co.env.Coordination(m.Tx.ID)
	if c == nil {
		return
	}
	i, first := c.Answered(m.From, commit.Decide)
	if !first {
		return
	}
	c.SetWrites(i, nil)
	if c.Unanswered() == 0 {
		co.env.Forget(m.Tx.ID)
		c.Close()
	}
}

// TakeOver completes the logged decisions that are not fully acknowledged.
func (co *coordinator) TakeOver([]commit.Pending) {
	for _, r := range co.env.Records(commit.Commit) {
		co.announceCommit(co.Resume(&r))
	}
}

// Resume reopens the coordination of r, a record that was appended after all of its Shards had voted
// yes.
func (co *coordinator) Resume(r *commit.Record) commit.Coordination {
	c := co.env.Resume(&r.Tx, r.Shards)
	*co.tally(c) = tally{votes: slices.Repeat([]vote{voteYes}, 1+len(r.Shards)), deciding: true}
	for i, puts := range r.Remote {
		c.SetWrites(1+i, puts)
	}
	return c
}

// onInquiry sends the outcome to an in-doubt participant.
func (co *coordinator) onInquiry(m *commit.Message) {
	decision := m.Reply(commit.Decide)
	decision.Outcome, decision.Seed = txnproto.Committed, rng.Hash(m.Seed, uint64(commit.Decide))
	switch c := co.env.Coordination(m.Tx.ID); {
	case c != nil && !co.tally(c).durable:
		return // the decision will be sent
	case c != nil:
		decision.Tx, decision.Ballot = *c.Tx(), c.Merged()
	case !co.env.Committed(&m.Tx):
		decision.Outcome, decision.Presumed = txnproto.Aborted, true
	}
	co.env.Send(decision)
}

// Status implements commit.Coordinator. It also aborts the other branches of an attempt that was
// never decided.
func (co *coordinator) Status(query *commit.Message) txnproto.Outcome {
	if co.env.Committed(&query.Tx) {
		return txnproto.Committed
	}
	if c := co.env.Coordination(query.Tx.ID); c != nil {
		return c.Outcome()
	}
	for _, s := range query.Shards {
		if s != co.env.Shard() {
			seed := commit.Seed(query.Seed, commit.Decide, s)
			co.env.Send(commit.Message{Kind: commit.Decide, To: s, Tx: query.Tx, Outcome: txnproto.Aborted, Presumed: true, Seed: seed})
		}
	}
	return txnproto.Aborted
}
