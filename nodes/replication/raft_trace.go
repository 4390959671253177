package replication

import (
	"fmt"
	"time"

	"github.com/hashicorp/raft"

	"interleave/nodes/internal/shardlog"
	"interleave/nodes/runevent"
)

// replicaTracer reports the changes of a replica's role and log as events. The library changes them on its own
// goroutines, so the tracer compares the replica with what it has reported, whenever the instance is quiescent.
type replicaTracer struct {
	rep *replica

	role              runevent.RoleChanged
	base              logPosition // of the latest snapshot that was installed
	terms             []uint64    // of the entries after base
	synced, committed uint64
}

// The keys under which the library stores its term and its vote.
var termKey, voteTermKey, candidateKey = []byte("CurrentTerm"), []byte("LastVoteTerm"), []byte("LastVoteCand")

func (rep *replica) id() runevent.Replica {
	return runevent.Replica{Shard: rep.shard.id, Node: rep.node}
}

// trace reports what has changed in the replica since the last call.
func (rep *replica) trace() {
	if rep.cfg.events.Detailed() {
		rep.tracer.report()
	}
}

func (t *replicaTracer) report() {
	rep, events := t.rep, t.rep.cfg.events
	if role := t.currentRole(); role != t.role {
		t.role = role
		events.Add(role)
	}
	t.reportRemovals()
	for l := rep.store.next(t.last()); l != nil; l = rep.store.next(t.last()) {
		t.terms = append(t.terms, l.Term)
		events.Add(runevent.EntryAppended{Replica: rep.id(), Entry: t.describe(l)})
	}
	if synced := rep.store.syncedUpTo(t.last()); synced != t.synced {
		t.synced = synced
		events.Add(runevent.LogSynced{Replica: rep.id(), Index: synced})
	}
	if rep.inst == nil {
		return
	}
	committed := max(rep.commitIndex(), t.base.index)
	if len(rep.shard.replicas) == 1 {
		// The library commits its own first entry of a term as soon as it has stored it. Nothing acts on that before the
		// sync, and a crash can still lose the entry.
		committed = min(committed, t.synced)
	}
	if committed > t.committed {
		t.committed = committed
		events.Add(runevent.CommitAdvanced{Replica: rep.id(), Index: committed})
	}
}

func (t *replicaTracer) currentRole() runevent.RoleChanged {
	rep := t.rep
	r := runevent.RoleChanged{Replica: rep.id(), Role: runevent.Follower, VotedFor: runevent.NoNode}
	r.Term, _ = rep.store.GetUint64(termKey) // a missing key reads as 0
	if term, _ := rep.store.GetUint64(voteTermKey); term == r.Term {
		name, _ := rep.store.Get(candidateKey)
		for _, p := range rep.shard.replicas {
			if p.name == string(name) {
				r.VotedFor = p.node
			}
		}
	}
	switch {
	case rep.inst == nil:
		r.Role = runevent.Down
	case rep.inst.raft.State() == raft.Leader:
		r.Role = runevent.Leader
	case rep.election.preVotes != nil:
		r.Role = runevent.PreCandidate
	case rep.inst.raft.State() == raft.Candidate:
		r.Role = runevent.Candidate
	}
	return r
}

// last returns the index of the last entry that was reported.
func (t *replicaTracer) last() uint64 { return t.base.index + uint64(len(t.terms)) }

// position returns what was reported at an index. REQUIRES: base.index < index <= last().
func (t *replicaTracer) position(index uint64) logPosition {
	return logPosition{t.terms[index-t.base.index-1], index}
}

// reportRemovals reports the entries that the replica no longer has, except those that it has compacted itself.
func (t *replicaTracer) reportRemovals() {
	rep, snapshot := t.rep, t.rep.snapshots.last()
	if snapshot.index > t.base.index && (snapshot.index > t.last() || t.position(snapshot.index) != snapshot) {
		t.base, t.terms = snapshot, t.terms[:0]
		rep.cfg.events.Add(runevent.SnapshotInstalled{Replica: rep.id(), Last: snapshot.index})
	}
	kept := t.last()
	for kept > max(snapshot.index, t.base.index) && !rep.store.contains(t.position(kept)) {
		kept--
	}
	if kept < t.last() {
		t.terms, t.synced, t.committed = t.terms[:kept-t.base.index], min(t.synced, kept), min(t.committed, kept)
		rep.cfg.events.Add(runevent.LogTruncated{Replica: rep.id(), Last: kept, Crashed: rep.inst == nil})
	}
}

func (t *replicaTracer) describe(l *raft.Log) runevent.Entry {
	described := runevent.Entry{Index: l.Index, Term: l.Term, Kind: runevent.EntryNoop}
	switch l.Type {
	case raft.LogConfiguration:
		described.Kind = runevent.EntryConfiguration
	case raft.LogCommand:
		var e shardlog.Entry
		if err := decodeCommand(l.Data, &e); err != nil {
			panic(fmt.Sprintf("nodes: at %v: entry %d of %v: %v", t.rep.now(), l.Index, t.rep, err))
		}
		described.Kind, described.Txn = shardlog.EventKind(&e, t.rep.shard.id), e.Txn
	default:
	}
	return described
}

// traceSend reports a packet that leaves after delay, and gives it its ID.
func (n *raftNetwork) traceSend(p *packet, delay time.Duration, lost bool) {
	m := runevent.MessageSent{
		From: runevent.AtReplica(p.from.id()), To: runevent.AtReplica(p.to.id()), Delay: delay, Term: p.term, Granted: p.granted,
	}
	switch c := p.call; {
	case c == nil:
		m.Kind = datagramKinds[p.kind]
	case c.kind == callSnapshot:
		m.Kind, m.Term, m.Last = runevent.Snapshot, c.term, c.index
	case c.kind == callAppend:
		req := c.Request()
		m.Kind, m.Term, m.First, m.Last, m.Commit = runevent.Append, c.term, req.PrevLogEntry+1, c.index, req.LeaderCommitIndex
	default:
		m.Kind, m.Term = runevent.RequestVote, c.term
	}
	switch r := p.response.Response.(type) {
	case *raft.RequestVoteResponse:
		m.Kind, m.Term, m.Granted = runevent.RequestVoteReply, r.Term, r.Granted
	case *raft.AppendEntriesResponse:
		m.Kind, m.Term, m.Granted, m.Commit = runevent.AppendReply, r.Term, r.Success, 0
	case *raft.InstallSnapshotResponse:
		m.Kind, m.Term, m.Granted = runevent.SnapshotReply, r.Term, r.Success
	}
	if p.id = n.cfg.events.Send(m); lost {
		n.cfg.events.Add(runevent.MessageLost{ID: p.id, Loss: runevent.LinkCut})
	}
}

var datagramKinds = [...]runevent.MessageKind{
	packetHeartbeat: runevent.Heartbeat, packetHeartbeatReply: runevent.HeartbeatReply,
	packetPreVote: runevent.PreVote, packetPreVoteReply: runevent.PreVoteReply, packetTimeoutNow: runevent.TimeoutNow,
}

// traceArrival reports that a packet with an ID has reached its replica.
func (n *raftNetwork) traceArrival(p *packet) {
	if p.to.inst == nil {
		n.cfg.events.Add(runevent.MessageLost{ID: p.id, Loss: runevent.ReceiverDown})
	} else {
		n.cfg.events.Add(runevent.MessageArrived{ID: p.id})
	}
}
