package replication

import (
	"interleave/internal/kernel/event"
	"interleave/nodes/internal/shardlog"
	"interleave/txnproto/engine/wire"
)

// The library's log begins with the group's configuration, which every replica has from the start in
// term 1, and the no-op that the first leader appends.
const (
	firstTerm          = 2
	configurationIndex = 1
	libraryNoopIndex   = 2
)

// quorumElection models the library's first election, in which replica 0 is the only candidate:
//
//	candidate  syncs its term and its vote ─► asks for votes
//	follower   syncs the term and its vote ─► grants it
//	leader     syncs the library's no-op ─► sends it alone, and waits for each follower's response
//	           proposes a no-op of its own, and notifies the host when that is applied
type quorumElection struct {
	q     *Quorum
	votes []int // by shard

	// The handlers take followerDisk.arg.
	hStart, hCandidateSynced, hRequest, hVoteSynced, hVote, hNoopSynced, hTermSynced event.HandlerID
}

// voteBytes is the size of a term and a vote, which consists of a term and a candidate.
const voteBytes = 3 * varBytes

func newQuorumElection(q *Quorum) *quorumElection {
	e := &quorumElection{q: q, votes: make([]int, q.cfg.Shards)}
	on := func(name string, f func(*quorumGroup, *quorumReplica)) event.HandlerID {
		return q.handle(name, func(arg uint64) { f(q.replicaOf(arg)) })
	}
	e.hStart = q.handle("quorum.start", func(uint64) {
		for s := range q.groups {
			e.campaign(&q.groups[s])
		}
	})
	e.hCandidateSynced, e.hRequest = on("quorum.candidate-synced", e.requestVotes), on("quorum.vote-request", e.vote)
	e.hVoteSynced, e.hVote = on("quorum.vote-synced", e.sendVote), on("quorum.vote", e.countVote)
	e.hNoopSynced = on("quorum.noop-synced", e.noopSynced)
	e.hTermSynced = on("quorum.term-synced", func(_ *quorumGroup, r *quorumReplica) { r.resume() })
	return e
}

func (e *quorumElection) start() { e.q.cfg.Loop.After(0, e.hStart, 0) }

func (e *quorumElection) campaign(g *quorumGroup) {
	g.base, g.last = configurationIndex, configurationIndex
	for i := range g.replicas {
		r := &g.replicas[i]
		r.sent, r.applied, r.probing = configurationIndex, libraryNoopIndex, true // the state machine sees neither entry
	}
	if candidate := &g.replicas[0]; len(g.replicas) > 1 {
		e.votes[g.shard] = 1
		candidate.write(followerWrite{0, voteBytes, e.hCandidateSynced, candidate.arg})
	} else {
		e.win(g, voteBytes)
	}
}

func voteKey(g *quorumGroup) uint64 {
	return callKey(g.shard, callVote, firstTerm, configurationIndex, 0)
}

func (e *quorumElection) requestVotes(g *quorumGroup, candidate *quorumReplica) {
	candidate.resume()
	for i := 1; i < len(g.replicas); i++ {
		r := &g.replicas[i]
		e.q.send(candidate, r, wire.MsgElection, appendHeaderBytes, voteKey(g), e.hRequest, r.arg)
	}
}

func (e *quorumElection) vote(_ *quorumGroup, r *quorumReplica) {
	bytes := voteBytes
	if r.hasTerm {
		bytes -= varBytes
	}
	r.hasTerm, r.voting = true, true
	r.write(followerWrite{0, bytes, e.hVoteSynced, r.arg})
}

// learnTerm stores the term at a follower whose first heartbeat has overtaken the request for its vote.
func (e *quorumElection) learnTerm(r *quorumReplica) {
	r.hasTerm = true
	r.write(followerWrite{0, varBytes, e.hTermSynced, r.arg})
}

func (e *quorumElection) sendVote(g *quorumGroup, r *quorumReplica) {
	r.resume()
	e.q.send(r, &g.replicas[0], wire.MsgElection, appendHeaderBytes, voteKey(g)+1, e.hVote, r.arg)
	r.voting = false
	e.q.appends.readNext(g, r)
}

func (e *quorumElection) countVote(g *quorumGroup, _ *quorumReplica) {
	if e.votes[g.shard]++; e.votes[g.shard] == len(g.replicas)/2+1 {
		e.win(g, 0)
	}
}

// win makes replica 0 the leader. Its first write includes unsynced bytes of its vote.
func (e *quorumElection) win(g *quorumGroup, unsynced int) {
	g.add(&shardlog.Entry{Kind: shardlog.EntryNoop}, internalEntryBytes, false)
	g.writeTo, g.stored = libraryNoopIndex, libraryNoopIndex
	if len(g.replicas) == 1 {
		g.loop.onMajority(libraryNoopIndex)
	}
	leader := &g.replicas[0]
	leader.write(followerWrite{1, unsynced + internalEntryBytes, e.hNoopSynced, leader.arg})
	if e.q.cfg.sendsBeforeSync() {
		e.probe(g)
	}
	e.q.proposeNoop(g)
}

func (e *quorumElection) probe(g *quorumGroup) {
	for r := 1; r < len(g.replicas); r++ {
		e.q.appends.sendUpTo(g, r, libraryNoopIndex)
	}
}

func (e *quorumElection) noopSynced(g *quorumGroup, leader *quorumReplica) {
	leader.resume()
	if leader.matched = libraryNoopIndex; e.q.cfg.sendsBeforeSync() {
		e.q.appends.retryEarly(g)
	} else {
		e.probe(g)
	}
}
