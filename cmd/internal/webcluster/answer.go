package webcluster

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/nodes/runevent"
	"interleave/reports/analysis/replay"
	"interleave/txnproto"
)

// answer says how a transaction ends, and why.
func answer(t *transaction) []Phrase {
	phrases := []Phrase{{Text: fmt.Sprintf("Transaction %v ", t.Txn)}}
	if open := first(t.doubts, func(d *replay.Doubt) bool { return d.End == replay.Never }); open != nil && t.outcome() == txnproto.Undecided {
		return append(phrases, Phrase{Text: "is "}, Phrase{Text: "still in doubt", Tone: waits}, Phrase{Text: fmt.Sprintf(" on %v when the run ends.", open.Shard)})
	}
	// A client can learn the outcome before a participant does, so the sentence does not always put the doubt first.
	d, tail := t.prolongedDoubt(), []Phrase{{Text: "."}}
	switch {
	case d == nil || t.outcome() == txnproto.Undecided:
	case d.End == replay.Never:
		tail = []Phrase{{Text: fmt.Sprintf(". On %v it is ", d.Shard)}, {Text: "still in doubt", Tone: waits}, {Text: " when the run ends."}}
	case t.Attempt.End < d.Begin+(d.End-d.Begin)/2 || d.Outcome == txnproto.Undecided:
		tail = []Phrase{{Text: fmt.Sprintf(". On %v it stays ", d.Shard)}, {Text: "in doubt for " + lengthText(d.End-d.Begin), Tone: waits}, {Text: strings.TrimSuffix(delayOf(t, d), ",") + "."}}
	default:
		phrases = append(phrases, Phrase{Text: "stays "}, Phrase{Text: "in doubt for " + lengthText(d.End-d.Begin), Tone: waits}, Phrase{Text: delayOf(t, d) + " and then "})
	}
	switch t.outcome() {
	case txnproto.Committed:
		phrases = append(phrases, Phrase{Text: "commits", Tone: good}, Phrase{Text: whyCommitted(t)})
	case txnproto.Aborted:
		phrases = append(phrases, Phrase{Text: "aborts", Tone: bad}, Phrase{Text: ", because " + whyAborted(t)})
	default:
		phrases = append(phrases, Phrase{Text: "has not finished when the run ends"})
	}
	phrases = append(phrases, tail...)
	if d != nil && d.Election != nil {
		phrases = append(phrases, Phrase{Text: " " + t.electionText(d.Election)})
	}
	return phrases
}

// electionText accounts for the time in doubt that the length of the fault does not explain.
func (h *history) electionText(e *replay.Election) string {
	length := lengthText(e.End - e.Begin)
	if replicas := h.Replicas[e.Shard]; len(replicas) == 1 {
		return fmt.Sprintf("After the fault ends, %v takes another %s to time out and elect itself.", replicas[0], length)
	}
	return fmt.Sprintf("After the fault ends, %v takes another %s to elect a leader.", e.Shard, length)
}

// whyCommitted completes "it commits".
func whyCommitted(t *transaction) string {
	d := t.decision()
	if d == nil {
		return " without logging a decision, because it writes nothing"
	}
	if successor := t.completer(d); successor != nil {
		found := "the decision in its Raft log"
		if explicit := t.record(runevent.EntryCommit); d.Kind == runevent.EntryStaging && (explicit == nil || explicit.Term != d.Term || !explicit.isCommitted()) {
			found = "its staging record and all its writes in the logs"
		}
		return fmt.Sprintf(", because %s finds %s", t.successorName(d.Node, successor), found)
	}
	logged := fmt.Sprintf("reaches a majority of the replicas of %v", d.Shard)
	if len(t.Replicas[d.Shard]) == 1 {
		logged = fmt.Sprintf("reaches the log of %v", d.Shard)
	}
	voted := slices.ContainsFunc(t.messages, func(m *replay.Message) bool { return m.Kind == runevent.Vote })
	switch {
	case d.Kind == runevent.EntryStaging:
		return ", because its writes are replicated and its staging record " + logged
	case voted:
		return ", because all participants vote yes and the decision " + logged
	default:
		return " without a vote, once its commit record " + logged
	}
}

// completer returns the later leader of the coordinator's shard that had to commit the decision, or to pass it on to a
// participant. It returns nil if the leader that decided did both, or had already told the client.
func (t *transaction) completer(d *record) *replay.Leadership {
	term := d.committedTerm
	if explicit := t.record(runevent.EntryCommit); explicit != nil {
		term = max(term, explicit.committedTerm)
	}
	for _, doubt := range t.doubts {
		term = max(term, doubt.Resolver.Term)
	}
	told := first(t.messages, func(m *replay.Message) bool {
		return m.Kind == runevent.OutcomeReply && m.Outcome == txnproto.Committed && m.Loss == "" && m.End != replay.Never
	})
	return find(t.Leaderships, func(l *replay.Leadership) bool {
		return l.Shard == d.Shard && l.Term == term && term > d.Term && (told == nil || l.Begin <= told.Begin)
	})
}

// successorName names the leader that took over from a node.
func (t *transaction) successorName(old txnproto.NodeID, successor *replay.Leadership) string {
	switch {
	case successor.Node != old:
		return "the new leader"
	case len(t.Replicas[successor.Shard]) == 1:
		return fmt.Sprintf("%v, once it is back,", old)
	default:
		return fmt.Sprintf("%v, once it leads again,", old)
	}
}

// whyAborted completes "it aborts, because".
func whyAborted(t *transaction) string {
	no := first(t.messages, func(m *replay.Message) bool {
		return m.Kind == runevent.Vote && m.Outcome == txnproto.Aborted && m.Loss == "" && m.End <= t.Attempt.End && m.Reason == t.Reason
	})
	if lost := whyUndecided(t); lost != "" {
		return lost
	}
	switch {
	case no != nil:
		return fmt.Sprintf("%s, so %v votes no", because(no.Reason), no.From.Shard)
	case t.Reason == txnproto.NoReason && t.CommitAt == replay.Never:
		return "its program rolls it back"
	case t.record(runevent.EntryAbort) != nil:
		return "its coordinator cannot confirm that all its writes are replicated"
	case t.CommitAt != replay.Never && t.coordination() == nil:
		return fmt.Sprintf("its request to commit reaches no leader of %v", t.Coordinator)
	case t.Reason == txnproto.NoReason:
		return "its coordinator has logged no decision to commit"
	case t.Reason == txnproto.RPCTimeout:
		return cmp.Or(whoIsSilent(t), whoIsLeaderless(t), because(t.Reason))
	default:
		return because(t.Reason)
	}
}

// whoIsSilent names the shard whose answer is missing when the transaction aborts, if a fault has struck the node that was
// asked. Otherwise it returns "".
func whoIsSilent(t *transaction) string {
	answers := map[runevent.MessageKind]runevent.MessageKind{runevent.Operation: runevent.OperationReply, runevent.Prepare: runevent.Vote}
	for _, m := range t.messages {
		answer, isRequest := answers[m.Kind]
		answered := slices.ContainsFunc(t.messages, func(reply *replay.Message) bool {
			return reply.Kind == answer && reply.From.Shard == m.To.Shard && reply.Loss == "" && !reply.Redirect && m.Begin <= reply.Begin && reply.End <= t.Attempt.End
		})
		if !isRequest || answered {
			continue
		}
		waiting := Span{m.Begin, t.Attempt.End}
		if f := find(t.Faults, func(f *replay.Fault) bool {
			return slices.Contains(f.Nodes, m.To.Node) && waiting.overlaps(t.span(f.Span))
		}); f != nil {
			return fmt.Sprintf("%v does not answer in time after %s", m.To.Shard, onset(f))
		}
	}
	return ""
}

// whoIsLeaderless explains a timeout before the first operation, which a client holds back while it looks for a leader.
// Otherwise it returns "".
func whoIsLeaderless(t *transaction) string {
	if len(t.messages) > 0 {
		return ""
	}
	var sought []txnproto.ShardID
	for i := range t.Messages {
		m := &t.Messages[i]
		if m.From.Client != t.Client || m.Kind != "keepalive" || m.To.Shard < 0 || !t.life().contains(m.Begin) {
			continue
		}
		hasLeader := slices.ContainsFunc(t.Leaderships, func(l replay.Leadership) bool {
			return l.Shard == m.To.Shard && l.Serving <= t.Attempt.End && t.Begin < l.End
		})
		if !hasLeader && !slices.Contains(sought, m.To.Shard) {
			sought = append(sought, m.To.Shard)
		}
	}
	if len(sought) != 1 {
		return ""
	}
	return fmt.Sprintf("%v has no leader to which its client could send the first operation", sought[0])
}

// delayOf names the fault that delays a decision, as in " after n1 pauses,". It is "" if the reason for the outcome is a
// change of coordinator, which explains the delay too.
func delayOf(t *transaction, d *replay.Doubt) string {
	decision := t.decision()
	explained := whyUndecided(t) != "" || decision != nil && t.completer(decision) != nil
	if explained || !d.Overdue && len(d.Holders) == 1 {
		return ""
	}
	return " after " + onset(&t.Faults[d.Causes[0]]) + ","
}

// whyUndecided explains an abort that a later leader presumed, because the coordinator left no decision. Otherwise it returns "".
func whyUndecided(t *transaction) string {
	old, d := t.coordination(), t.decision()
	if old == nil || d != nil && d.isCommitted() {
		return ""
	}
	successor := t.successor(old)
	announced := first(t.messages, func(m *replay.Message) bool {
		return m.Outcome == txnproto.Aborted && m.From.Shard == t.Coordinator && m.Loss == ""
	})
	if successor == nil || announced == nil || announced.Begin < successor.Serving {
		return ""
	}
	event := fmt.Sprintf("%v loses its leadership", old.Node)
	if f := t.coordinatorFault(); f != nil {
		event = onset(f)
	}
	missing := "a decision"
	if d != nil && d.Kind == runevent.EntryStaging {
		missing = "a staging record"
	}
	if len(t.Replicas[old.Shard]) == 1 {
		return fmt.Sprintf("%s before %s is logged, and no replica can answer in its place", event, missing)
	}
	return fmt.Sprintf("%s before %s is replicated, and %s finds none", event, missing, t.successorName(old.Node, successor))
}
