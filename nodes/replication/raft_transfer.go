package replication

import "interleave/internal/kernel/event"

// leaderTransfer returns a shard to its preferred replica after a failover (Ongaro 2014, section 3.10).
// The library's own leadership transfer depends on its timers, so it is implemented here:
//
//	leader   sees the target respond and keep up with the log for an election timeout
//	         holds back new proposals until the target has the whole log
//	         steps down, which ends its lease ─► TimeoutNow
//	target   campaigns at once, and voters waive their promise to the old leader
//
// The waiver covers only the term that follows the old leader's. If another leader has been elected
// meanwhile, a majority has voted in that term or a later one, so a late TimeoutNow cannot win.
type leaderTransfer struct {
	rep      *replica
	target   *replica // nil if no transfer is in progress
	deadline event.Time

	// Attempts back off exponentially until one succeeds. A target that reaches the leader but no
	// majority would otherwise interrupt service for an election timeout again and again.
	attempts   int
	lastTarget *replica
}

// maxTransferDoublings limits the backoff.
const maxTransferDoublings = 6

// probation records whether a follower is healthy enough to lead.
type probation struct {
	healthy bool
	since   event.Time // when it became healthy

	goal  uint64 // the leader's last index at setAt
	setAt event.Time
}

func (t *leaderTransfer) inProgress() bool { return t.target != nil }

// reset ends any transfer. The backoff is kept.
func (t *leaderTransfer) reset() { t.target, t.deadline = nil, 0 }

// rank orders the replicas by preference as leaders. Lower is better.
func (t *leaderTransfer) rank(r *replica) int {
	switch {
	case r.ordinal == 0:
		return 0
	case t.rep.cfg.Preferred(r.node):
		return 1
	default:
		return 2
	}
}

// tick runs with each round of heartbeats. It starts a transfer or cancels one.
func (t *leaderTransfer) tick() {
	rep := t.rep
	if rep.cfg.Preferred == nil || !rep.leader.announced {
		return
	}
	now, settling := rep.now(), rep.logs.settled != nil
	if t.inProgress() {
		if now >= t.deadline || settling {
			t.cancel()
		}
		return
	}
	best := rep
	wait := rep.cfg.ElectionMin << min(t.attempts, maxTransferDoublings)
	for _, to := range rep.shard.replicas {
		f := &rep.leader.followers[to.ordinal]
		if t.rank(to) < t.rank(rep) && t.assess(f) && now.Sub(f.probation.since) >= wait && t.rank(to) < t.rank(best) {
			best = to
		}
	}
	if best != rep && !settling {
		t.target, t.deadline = best, now.Add(rep.cfg.CallTimeout)
		t.lastTarget = best
		t.attempts++
	}
}

// assess updates a follower's probation and reports whether it is healthy, which means that neither
// its acknowledgements nor its log lag by more than a call timeout.
func (t *leaderTransfer) assess(f *progress) bool {
	p, now, limit := &f.probation, t.rep.now(), t.rep.cfg.CallTimeout
	healthy := f.hasAcked && now.Sub(f.acked.monotonic) <= limit && now.Sub(p.setAt) <= limit
	if f.match >= p.goal {
		p.goal, p.setAt = t.rep.inst.raft.LastIndex(), now
	}
	if healthy && !p.healthy {
		p.since = now
	}
	p.healthy = healthy
	return healthy
}

// cancel gives up the transfer, restarts the target's probation and resumes proposals.
func (t *leaderTransfer) cancel() {
	t.rep.leader.followers[t.target.ordinal].probation.healthy = false
	t.reset()
	t.rep.proposer.maybeStartBatch()
}

// maybeFinish hands over once the whole log is applied at the leader and stored at the target. The
// proposals that were held back are lost, as in a failover.
func (t *leaderTransfer) maybeFinish() {
	rep, to := t.rep, t.target
	if to == nil || rep.proposer.inFlight() || !rep.leader.caughtUp(to) || rep.logs.settled != nil {
		return
	}
	term := rep.leader.term
	if rep.cfg.OnTransfer != nil {
		rep.cfg.OnTransfer(rep.shard.id, to.node)
	}
	rep.leader.stepDown()
	rep.logs.net.sendDatagram(&packet{kind: packetTimeoutNow, from: rep, to: to, term: term})
}

// onLeaderSeen resets the backoff if the target of the last transfer has become the leader.
func (t *leaderTransfer) onLeaderSeen(leader *replica) {
	if t.lastTarget == leader {
		t.lastTarget, t.attempts = nil, 0
	}
}
