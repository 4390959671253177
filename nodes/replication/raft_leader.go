package replication

import (
	"slices"

	"interleave/internal/kernel/event"
)

// leadership is a replica's state as a leader: its heartbeats, its lease and its followers' progress.
//
// Leases follow Ongaro 2014, sections 6.2 and 6.4.1. A follower that accepts a message from its leader
// refuses to vote for ElectionMin. Once a majority has acknowledged a message, no other leader can be
// elected until ElectionMin after it was sent. The leader serves for the shorter Lease from that moment,
// by its own clock, and then steps down. The difference is how far its clock may move backwards during
// a lease.
type leadership struct {
	rep       *replica
	active    bool // the instance is in the leader state; if not, the other fields are zero
	announced bool // the host has been notified
	upToDate  bool // the replica has applied an entry of its own term
	term      uint64

	electedAt     event.Time // by the replica's clock
	nextHeartbeat event.Time
	followers     []progress // by ordinal
	reads         readRound
}

// sendTime is when a leader sent a message.
type sendTime struct {
	monotonic event.Time // orders messages
	clock     event.Time // by the leader's clock, which can jump
}

// progress is what a leader has learned from a follower's responses.
type progress struct {
	match    uint64 // the highest index known to be replicated
	hasAcked bool
	acked    sendTime // of the latest acknowledged message

	probation probation // maintained by leaderTransfer
}

// begin starts a leadership. The host is notified when the leader holds a lease and has applied an
// entry of its own term, and therefore everything that was committed earlier.
func (l *leadership) begin() {
	rep := l.rep
	*l = leadership{rep: rep, active: true, term: rep.term(), electedAt: rep.clock(), followers: make([]progress, len(rep.shard.replicas))}
	rep.proposer.reset()
	rep.loop.reset(rep.inst.raft.CommitIndex())
	rep.election.won()
	rep.proposer.proposeNoop()
	if rep.logs.detecting {
		l.tick()
	}
}

// stepDown makes the leader a follower in the same term. The host may have applied entries to
// the state machine ahead of the log, and a later leader can order them differently. The state
// machine is therefore rebuilt from the snapshot and the log, as after a crash.
func (l *leadership) stepDown() {
	l.end()
	l.rep.reopen()
	l.rep.election.resetTimer(0)
	l.rep.trace()
}

// end drops the proposals that are not in the log, and notifies the host.
func (l *leadership) end() {
	rep, announced := l.rep, l.announced
	*l = leadership{rep: rep}
	rep.proposer.reset()
	rep.loop.reset(0)
	rep.transfer.reset()
	if announced {
		rep.logs.recordLoss(rep)
		rep.cfg.Host.Lost(rep.shard.id, rep.node)
	}
}

// startLease starts the lease and the heartbeats of a leader that was elected before failure detection
// began, as if a round of heartbeats had just succeeded.
func (l *leadership) startLease() {
	rep := l.rep
	for _, p := range rep.shard.replicas {
		if p != rep {
			p.election.refuseVotes()
			f := &l.followers[p.ordinal]
			f.hasAcked, f.acked = true, rep.sendTime()
		}
	}
	rep.setTimer(rep.now())
}

// leaseExpiry returns when, by its own clock, the leader must step down. A new leader does not
// hold a lease yet, and has one lease duration to acquire it.
func (l *leadership) leaseExpiry() (expiry event.Time, held bool) {
	rep := l.rep
	need := rep.shard.quorum() - 1
	if need == 0 || !rep.logs.detecting {
		return event.Never, true
	}
	if rep.cfg.fixedLeaders { // no other leader can be elected
		return rep.clock().Add(rep.cfg.Lease), true
	}
	acks := make([]event.Time, 0, 8)
	for _, f := range l.followers {
		if f.hasAcked {
			acks = append(acks, f.acked.clock)
		}
	}
	if len(acks) < need {
		return l.electedAt.Add(rep.cfg.Lease), false
	}
	slices.Sort(acks)
	return acks[len(acks)-need].Add(rep.cfg.Lease), true
}

// tick checks the lease. If heartbeats are due, it sends them and checks the deadlines of calls.
func (l *leadership) tick() {
	rep := l.rep
	if expiry, _ := l.leaseExpiry(); rep.clock() >= expiry {
		l.stepDown()
		return
	}
	if now := rep.now(); now >= l.nextHeartbeat {
		l.nextHeartbeat = now.Add(rep.cfg.HeartbeatInterval)
		for _, to := range rep.shard.replicas {
			if to != rep {
				l.sendHeartbeat(to, true)
				rep.client.expirePipeline(to)
			}
		}
		rep.transfer.tick()
	}
	l.setTimer()
	rep.transfer.maybeFinish()
}

// setTimer schedules a tick for the next heartbeat or the end of the lease, whichever is earlier.
func (l *leadership) setTimer() {
	if expiry, _ := l.leaseExpiry(); expiry != event.Never {
		now := l.rep.now()
		l.rep.setTimer(max(now, min(l.nextHeartbeat, now.Add(expiry.Sub(l.rep.clock())))))
	}
}

// confirm starts a round of heartbeats for nodes.ReadIndex. The periodic heartbeats also carry the
// round's number, which compensates for lost ones.
func (l *leadership) confirm(done func()) {
	rep := l.rep
	rep.loop.whenFree(func() {
		l.reads.start(&rep.loop, done)
		for _, to := range rep.shard.replicas {
			if to != rep {
				l.sendHeartbeat(to, false)
			}
		}
	})
}

func (l *leadership) sendHeartbeat(to *replica, periodic bool) {
	rep := l.rep
	rep.logs.net.sendDatagram(&packet{kind: packetHeartbeat, from: rep, to: to, term: l.term, sent: rep.sendTime(), round: l.reads.number, periodic: periodic})
}

func (l *leadership) onHeartbeatReply(p *packet) {
	l.rep.election.observeTerm(p.term)
	if p.granted && l.active && p.term == l.term {
		l.onAcknowledged(p.from, p.sent)
		l.reads.acknowledge(p.round, p.from.ordinal)
		if p.periodic {
			l.resumeReplication(p)
		}
	}
}

// resumeReplication resumes replication to the follower that has sent a heartbeat reply.
func (l *leadership) resumeReplication(reply *packet) {
	rep, to := l.rep, reply.from
	if rep.client.replicatingTo(to) {
		if !reply.writing {
			rep.client.resendOverdue(to)
		}
		return
	}
	// The library sends only when its log grows. A follower that has restarted needs an
	// AppendEntries even if its log is complete, to learn the commit index.
	if behind := !l.caughtUp(to) || reply.commit == 0; behind && !rep.proposer.writing {
		rep.proposer.proposeNoop()
	}
}

// caughtUp reports whether a follower is known to have the leader's whole log.
func (l *leadership) caughtUp(follower *replica) bool {
	return l.followers[follower.ordinal].match >= l.rep.inst.raft.LastIndex()
}

// onReplicated records that a follower has stored the log up to index.
func (l *leadership) onReplicated(follower *replica, index uint64) {
	f := &l.followers[follower.ordinal]
	f.match = max(f.match, index)
}

// onAcknowledged records that a follower has accepted a message of this term.
func (l *leadership) onAcknowledged(follower *replica, sent sendTime) {
	if f := &l.followers[follower.ordinal]; !f.hasAcked || sent.monotonic > f.acked.monotonic {
		f.hasAcked, f.acked = true, sent
	}
	l.maybeAnnounce()
}

// onNoopApplied is called when a no-op of the leader's own term is applied. The first one implies that
// everything committed in earlier terms has been applied.
func (l *leadership) onNoopApplied() {
	l.upToDate = true
	l.maybeAnnounce()
}

// maybeAnnounce notifies the host of the leadership, once the leader may serve.
func (l *leadership) maybeAnnounce() {
	if l.announced || !l.upToDate {
		return
	}
	rep := l.rep
	if expiry, held := l.leaseExpiry(); !held || rep.clock() >= expiry {
		return
	}
	l.announced = true
	l.setTimer()
	rep.logs.recordLeader(rep)
	rep.cfg.Host.Lead(rep.shard.id, rep.node, l.term)
}
