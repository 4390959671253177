package replication

import (
	"time"

	"github.com/hashicorp/raft"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
)

// election is a replica's state as a follower or a candidate.
//
// The library's timers never fire, so the election timeout is an event, which starts a candidacy with
// the library's TimeoutNow RPC. That RPC bypasses the library's pre-vote and leader stickiness, so both
// are implemented here (Ongaro 2014, sections 9.6 and 4.2.3). Election timers use virtual time, as a
// monotonic clock would.
type election struct {
	rep      *replica
	timeouts *rng.Stream
	timeout  time.Duration // the latest random timeout
	deadline event.Time

	// stickyUntil is when the replica may vote again after hearing from a leader. The safety of
	// leases depends on it.
	stickyUntil event.Time

	round    uint64 // counts rounds of pre-votes
	preVotes []bool // those granted in this round, by ordinal; nil outside a round

	voteWrite uint64 // the disk write that holds the latest vote
	votedAt   event.Time

	transferTerm uint64 // the latest term in which the replica campaigned at a leader's request
}

// resetTimer ends any pre-vote and starts a new election timeout, extended by extra.
func (e *election) resetTimer(extra time.Duration) {
	rep, cfg := e.rep, e.rep.cfg
	if !rep.logs.detecting || rep.leader.active || cfg.fixedLeaders {
		return
	}
	e.timeout = cfg.ElectionMin + time.Duration(e.timeouts.Uint64n(uint64(cfg.ElectionMax-cfg.ElectionMin)+1))
	e.deadline, e.preVotes = rep.now().Add(e.timeout+extra), nil
	rep.setTimer(rep.now().Add(e.timeout))
}

// heardFromLeader handles any message from a leader of the current or a later term.
func (e *election) heardFromLeader() {
	rep := e.rep
	if !rep.logs.detecting {
		return
	}
	if rep.leader.active {
		rep.leader.stepDown()
	}
	// The timer is not rescheduled. When it fires, tick finds the later deadline.
	e.deadline, e.preVotes = rep.now().Add(e.timeout), nil
	e.refuseVotes()
}

// onHeartbeat replies without waiting for the disk, so a slow disk causes no election. The reply
// promises only not to vote, and a restart renews that promise.
func (e *election) onHeartbeat(p *packet) {
	rep := e.rep
	current := p.term >= rep.term()
	if current {
		e.heardFromLeader()
		rep.transfer.onLeaderSeen(p.from)
		e.observeTerm(p.term)
	}
	rep.logs.net.sendDatagram(&packet{
		kind: packetHeartbeatReply, from: rep, to: p.from, round: p.round, periodic: p.periodic,
		term: rep.term(), granted: current, sent: p.sent, commit: rep.inst.raft.CommitIndex(), writing: rep.writer.holding(),
	})
}

// refuseVotes makes the replica refuse votes for the minimum election timeout.
func (e *election) refuseVotes() { e.stickyUntil = e.rep.now().Add(e.rep.cfg.ElectionMin) }

// hasLeader reports whether the replica leads, or a leader's lease may depend on it.
func (e *election) hasLeader() bool { return e.rep.leader.active || e.rep.now() < e.stickyUntil }

// observeTerm makes the replica a follower in term, if that is later than its own.
func (e *election) observeTerm(term uint64) {
	rep := e.rep
	if term <= rep.term() {
		return
	}
	if rep.leader.active {
		rep.leader.stepDown()
	}
	rep.inst.serve(raft.RPC{Command: &raft.AppendEntriesRequest{RPCHeader: rep.inst.header(), Term: term}})
	rep.processOutput()
}

// tick starts a pre-vote when the election timeout has passed, and repeats its requests at the
// heartbeat interval.
func (e *election) tick() {
	rep, now := e.rep, e.rep.now()
	if now >= e.deadline {
		e.resetTimer(0)
		if !e.syncingVote() {
			e.round++
			e.preVotes = make([]bool, len(rep.shard.replicas))
			rep.trace()
			e.countPreVote(rep)
		}
	}
	switch {
	case rep.leader.active: // it is the only replica
	case e.preVotes == nil:
		rep.setTimer(min(e.deadline, now.Add(e.timeout)))
	default:
		for _, to := range rep.shard.replicas {
			if !e.preVotes[to.ordinal] {
				rep.logs.net.sendDatagram(&packet{kind: packetPreVote, from: rep, to: to, term: rep.term() + 1, round: e.round, last: rep.lastEntry()})
			}
		}
		rep.setTimer(min(e.deadline, now.Add(rep.cfg.HeartbeatInterval)))
	}
}

func (e *election) onPreVote(p *packet) {
	rep := e.rep
	granted := p.term > rep.term() && !p.last.before(rep.lastEntry()) && !e.hasLeader() && !e.syncingVote()
	rep.logs.net.sendDatagram(&packet{kind: packetPreVoteReply, from: rep, to: p.from, term: rep.term(), round: p.round, granted: granted})
}

func (e *election) onPreVoteReply(p *packet) {
	e.observeTerm(p.term)
	if p.granted && e.preVotes != nil && p.round == e.round {
		e.countPreVote(p.from)
	}
}

func (e *election) countPreVote(from *replica) {
	e.preVotes[from.ordinal] = true
	n := 0
	for _, granted := range e.preVotes {
		if granted {
			n++
		}
	}
	if n >= e.rep.shard.quorum() {
		e.campaign()
	}
}

// onTimeoutNow starts an election at the request of a leader that transfers its leadership.
func (e *election) onTimeoutNow(p *packet) {
	if p.term == e.rep.term() {
		e.transferTerm = p.term + 1
		e.campaign()
	}
}

// campaign makes the instance a candidate in a new term.
func (e *election) campaign() {
	rep := e.rep
	e.preVotes = nil
	if rep.inst.raft.State() == raft.Candidate {
		// A candidate ignores TimeoutNow, and only a later term makes it a follower again.
		e.observeTerm(rep.term() + 1)
	}
	rep.client.abandonAll(rep.inst)
	rep.inst.serve(raft.RPC{Command: &raft.TimeoutNowRequest{RPCHeader: rep.inst.header()}})
	rep.processOutput()
	e.voted()
}

// won ends any pre-vote when the replica becomes the leader.
func (e *election) won() { e.preVotes = nil }

// voted restarts the election timeout after a vote for any candidate, including the replica itself.
func (e *election) voted() {
	e.voteWrite, e.votedAt = e.rep.writer.started, e.rep.now()
	e.resetTimer(0)
}

// syncingVote reports whether the replica's vote is still waiting for its disk. It then supports no
// new election, because otherwise none would finish on disks that are slower than the election timeout.
func (e *election) syncingVote() bool { return e.rep.writer.synced < e.voteWrite }

// onSynced extends the election timeout when the replica's vote has become durable. This gives the
// other voters time for their own syncs, assuming that their disks are as slow and have one sync in
// progress.
func (e *election) onSynced() {
	if e.rep.writer.synced == e.voteWrite {
		e.resetTimer(2 * e.rep.now().Sub(e.votedAt))
	}
}
