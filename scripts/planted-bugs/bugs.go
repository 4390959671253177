package main

// bug is a deliberate defect: in file, the only occurrence of correct becomes faulty.
type bug struct {
	name            string
	file            string
	correct, faulty string
}

// No bug adds a panic of its own, so each must be found by its consequences.
var bugs = []bug{
	{ // a leader that has lost its majority keeps serving
		"read-without-lease", "nodes/replication/raft_leader.go",
		"	return acks[len(acks)-need].Add(rep.logs.cfg.Lease), true\n",
		"	return acks[len(acks)-need].Add(100 * rep.logs.cfg.Lease), true\n",
	},
	{ // a participant votes yes before its prepare record is durable
		"vote-before-fsync", "nodes/twophase.go",
		"	h.proposer.propose(e)\n",
		"	h.proposer.propose(e)\n	h.participant.sendVote(b, txnproto.Committed, false, txnproto.NoReason)\n",
	},
	{ // a delayed commit request succeeds after its client was told "aborted"
		"unfenced-status", "nodes/recovery.go",
		"		r.fenceCommit(m)\n", "",
	},
	{ // a duplicated operation is executed again
		"duplicate-apply", "nodes/sessiontable.go",
		"m.Tx.ID == last.txn && m.OpSeq <= last.opSeq {",
		"m.Tx.ID == last.txn && m.OpSeq <= last.opSeq && (m.Kind != wire.MsgOp || m.OpSeq < last.opSeq || t.h.Now() < last.replyAt || m.Slot < 0) {",
	},
	{ // a new leader does not restore the prepared transactions in its log
		"forgotten-prepared", "nodes/recovery.go",
		"range h.machine.inDoubt() {", "range h.machine.inDoubt()[:0] {",
	},
	{ // a new leader does not complete the commit decisions in its log
		"forgotten-decision", "nodes/recovery.go",
		"	case co != nil:\n		outcome, m.Tx, m.Vote = txnproto.Committed, co.info, co.agreed\n	case h.machine.committed(m.Tx.Client, m.Tx.Request, m.Tx.ID):\n		outcome = txnproto.Committed\n",
		"	case co != nil && co.opSeq != 0:\n		outcome, m.Tx, m.Vote = txnproto.Committed, co.info, co.agreed\n",
	},
	{ // an in-doubt participant aborts when its coordinator is silent
		"heuristic-abort", "nodes/participant.go",
		"		if b.committing() && !b.local && b.ticks",
		"		if b.state == branchPrepared && b.voted && !p.h.lead.peers.reachable(b.coordinator) {\n			p.applyDecision(b, txnproto.Aborted)\n		}\n		if b.committing() && !b.local && b.ticks",
	},
	{ // a new leader serves without asking the other shards for its pending commits
		"no-handover", "nodes/leadership.go",
		"	if promises && !first && c.cfg.Shards > 1 {", "	if promises && !first && c.cfg.Shards < 0 {",
	},
	{ // a client retries a commit that has timed out, without querying its outcome
		"timeout-as-abort", "txnproto/client/coordinated.go",
		"	shard := s.branches.list[0].Shard\n",
		"	shard := s.branches.list[0].Shard\n	if !s.c.cfg.AtNodes {\n		s.branches.clear()\n		s.attempt.abort(txnproto.RPCTimeout)\n		return\n	}\n",
	},
	{ // a follower acknowledges entries and votes before they are durable
		"ack-before-fsync", "nodes/replication/raft_replica.go",
		"	if rep.syncs == rep.writes {\n		rep.send(&p)", "	if rep.syncs <= rep.writes {\n		rep.send(&p)",
	},
	{ // a silent client keeps its locks
		"no-lock-expiry", "nodes/sessiontable.go",
		"b.expires() && b.ticks > expiryTicks", "b.expires() && b.ticks < 0",
	},
	{ // lost messages between controllers are not repeated
		"no-retransmission", "nodes/peertable.go",
		"		p.channel.retransmit(&t.l.router, m.Link.Seq)\n", "",
	},
}
