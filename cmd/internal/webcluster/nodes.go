package webcluster

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"interleave/nodes/runevent"
	"interleave/reports/analysis/replay"
	"interleave/txnproto"
)

// tailLength is the number of log entries that a replica's row shows.
const tailLength = 2

// roleNames shows a pre-candidate as what it still is, a follower. The node's status says that it asks for votes.
var roleNames = map[runevent.Role]string{
	runevent.Down: "Down", runevent.Follower: "Follower", runevent.PreCandidate: "Follower", runevent.Candidate: "Candidate", runevent.Leader: "Leader",
}

// nodeRecorder samples the state of the nodes as it replays a history.
type nodeRecorder struct {
	*history
	state    *replay.State
	followed txnproto.TxnID

	nodes     []Node
	entries   []Entry
	positions map[runevent.Entry]int // in entries
}

// nodeHistories returns the nodes, and the entries that their rows refer to. A node's status prefers the followed transaction.
func nodeHistories(h *history, followed txnproto.TxnID) ([]Node, []Entry) {
	r := nodeRecorder{history: h, state: replay.NewState(h.Cluster), followed: followed, positions: map[runevent.Entry]int{}}
	for n := range txnproto.NodeID(h.Nodes) {
		node := Node{Name: n.String()}
		for _, replica := range r.replicasOn(n) {
			node.Replicas = append(node.Replicas, Replica{Shard: replica.Shard.String()})
		}
		r.nodes = append(r.nodes, node)
	}
	changed := true
	for i, e := range h.Events {
		r.state.Apply(e.Fact)
		switch e.Fact.(type) {
		case runevent.MessageSent, runevent.MessageArrived, runevent.MessageLost:
		default:
			changed = true
		}
		at := max(e.At, 0)
		if isLastAtItsTime := i == len(h.Events)-1 || h.Events[i+1].At > at; changed && isLastAtItsTime {
			r.sample(at)
			changed = false
		}
	}
	return r.nodes, r.entries
}

func (r *nodeRecorder) replicasOn(n txnproto.NodeID) (all []*replay.ReplicaState) {
	for s := range txnproto.ShardID(len(r.Replicas)) {
		if replica := r.state.Of(runevent.Replica{Shard: s, Node: n}); replica != nil {
			all = append(all, replica)
		}
	}
	return all
}

// sample records whatever has changed.
func (r *nodeRecorder) sample(at time.Duration) {
	for n := range r.nodes {
		node, replicas := &r.nodes[n], r.replicasOn(txnproto.NodeID(n))
		for i, replica := range replicas {
			states := &node.Replicas[i].States
			s := ReplicaState{At: at, Role: roleNames[replica.Role], Term: replica.Term, Commit: replica.Committed, Last: replica.Last, Tail: r.tail(replica.Log)}
			if len(replica.Log) > 0 { // Raft appends a new leader's entries before it reports the term that it has learned from them.
				s.Term = max(s.Term, replica.Log[len(replica.Log)-1].Term)
			}
			if len(*states) == 0 || !s.equals((*states)[len(*states)-1]) {
				*states = append(*states, s)
			}
		}
		status := r.status(txnproto.NodeID(n), replicas, at)
		if len(node.Statuses) == 0 || !slices.Equal(status.Phrases, node.Statuses[len(node.Statuses)-1].Phrases) {
			node.Statuses = append(node.Statuses, status)
		}
	}
}

func (s ReplicaState) equals(o ReplicaState) bool {
	return s.Role == o.Role && s.Term == o.Term && s.Commit == o.Commit && s.Last == o.Last && slices.Equal(s.Tail, o.Tail)
}

func (r *nodeRecorder) tail(log []runevent.Entry) (positions []int) {
	for _, e := range log[max(len(log)-tailLength, 0):] {
		if _, known := r.positions[e]; !known {
			text := string(e.Kind)
			if e.Txn != 0 {
				text += " " + e.Txn.String()
			}
			r.positions[e] = len(r.entries)
			r.entries = append(r.entries, Entry{Index: e.Index, Term: e.Term, Text: text, Txn: uint64(e.Txn)})
		}
		positions = append(positions, r.positions[e])
	}
	return positions
}

func (r *nodeRecorder) status(n txnproto.NodeID, replicas []*replay.ReplicaState, at time.Duration) Status {
	plain := func(text string) Status { return Status{At: at, Phrases: []Phrase{{Text: text}}} }
	if r.faultAt(n, "crash", at) != nil {
		return plain("Its memory and locks are lost. Its logs remain on disk.")
	}
	var doubts []runevent.DoubtBegan
	for _, replica := range replicas {
		doubts = append(doubts, replica.InDoubt...)
	}
	switch {
	case len(doubts) > 0:
		return Status{At: at, Phrases: r.describeDoubts(doubts), InDoubt: true}
	case r.faultAt(n, "pause", at) != nil:
		return plain("It is frozen, and handles its messages when it resumes.")
	case len(replicas) == 0:
		return plain("It has no replica of any shard.")
	case r.faultAt(n, "partition", at) != nil:
		return plain(sentences("Its messages across the partition are lost.", r.election(replicas)))
	default:
		return plain(sentences(r.election(replicas), "Nothing is in doubt here."))
	}
}

func (r *nodeRecorder) describeDoubts(doubts []runevent.DoubtBegan) []Phrase {
	d := slices.MinFunc(doubts, func(a, b runevent.DoubtBegan) int { return cmp.Compare(a.Txn, b.Txn) })
	if followed := find(doubts, func(d *runevent.DoubtBegan) bool { return d.Txn == r.followed }); followed != nil {
		d = *followed
	}
	rest := "."
	if holding := r.holding(d); holding != "" {
		rest = " and " + holding + "."
	}
	phrases := []Phrase{r.mention(d.Txn, waits), {Text: fmt.Sprintf(" is in doubt on %v", d.Shard), Tone: waits}, {Text: rest}}
	waiters := slices.DeleteFunc(slices.Clone(r.state.Of(d.Replica).Waits), func(w runevent.WaitBegan) bool { return !slices.Contains(w.For, d.Txn) })
	if len(waiters) > 0 {
		rest = " waits."
		if len(waiters) > 1 {
			rest = fmt.Sprintf(" and %d more wait.", len(waiters)-1)
		}
		phrases = append(phrases, Phrase{Text: " "}, r.mention(waiters[0].Txn, ""), Phrase{Text: rest})
	}
	if others := len(doubts) - 1; others > 0 {
		phrases = append(phrases, Phrase{Text: fmt.Sprintf(" %d more %s in doubt.", others, agree(others, "is", "are"))})
	}
	return phrases
}

// mention names a transaction, as a link unless it is followed already.
func (r *nodeRecorder) mention(txn txnproto.TxnID, tone Tone) Phrase {
	if txn == r.followed {
		return Phrase{Text: txn.String(), Tone: tone}
	}
	return Phrase{Text: txn.String(), Tone: tone, Txn: uint64(txn)}
}

// election describes a node's part in an election whose winner does not yet serve, or returns "".
func (r *nodeRecorder) election(replicas []*replay.ReplicaState) string {
	for _, replica := range replicas {
		settled := slices.ContainsFunc(r.state.Replicas[replica.Shard], func(other replay.ReplicaState) bool {
			return other.Node == replica.VotedFor && (other.Serving || other.Term != replica.Term || other.Role == runevent.Down || other.Role == runevent.Follower)
		})
		switch {
		case replica.Role == runevent.PreCandidate, replica.Role == runevent.Candidate:
			return fmt.Sprintf("It asks for votes to lead %v.", replica.Shard)
		case replica.Role == runevent.Leader && !replica.Serving:
			return fmt.Sprintf("It leads %v, but is not ready to serve it.", replica.Shard)
		case replica.VotedFor != runevent.NoNode && replica.VotedFor != replica.Node && !settled:
			return fmt.Sprintf("It voted for %v in term %d of %v.", replica.VotedFor, replica.Term, replica.Shard)
		}
	}
	return ""
}
