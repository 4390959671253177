package webcluster

import (
	"fmt"
	"slices"
	"time"

	"interleave/nodes/runevent"
	"interleave/reports/analysis/replay"
	"interleave/txnproto"
)

// addRecords adds the transaction's log entries. It follows the replication of the record that decides the outcome, and
// shows the others only on their leaders.
func (s *teller) addRecords() {
	decision := s.decision()
	for _, r := range s.records {
		if r == decision {
			s.addDecision(r)
			s.addCopies(r)
			s.addLostCopies(r)
		}
		if s.covers(r.appended) {
			label, text := s.describeRecord(r)
			s.addCompletion(r.proposed, r.appended, Step{
				Title: fmt.Sprintf("%v appends “%s %v” to the log of %v, as entry %d.", r.Node, r.Kind, s.Txn, r.Shard, r.Index),
				Text:  text, Label: fmt.Sprintf("%s (%d)", label, r.Index), Marks: s.mark(r.Replica, r.appended, written),
			})
		}
		for _, d := range r.deletions {
			s.add(d.at, Step{
				Title: fmt.Sprintf("%v deletes entry %d, “%s %v”, from its log of %v.", d.node, r.Index, r.Kind, s.Txn, r.Shard),
				Text:  "It does not know the entry to be committed, and the log of the current leader replaces it.",
				Label: fmt.Sprint("deletes ", r.Index), Marks: s.mark(runevent.Replica{Shard: r.Shard, Node: d.node}, d.at, cross),
			})
		}
	}
}

func (s *teller) describeRecord(r *record) (label, text string) {
	label = fmt.Sprintf("logs “%s”", r.Kind)
	durable := "once a majority of the replicas has it"
	if len(s.Replicas[r.Shard]) == 1 {
		durable = "once it is on disk"
	}
	switch {
	case r == s.decision():
		return label, fmt.Sprintf("The entry takes effect %s.", durable)
	case r.Kind == runevent.EntryPrepare:
		return label, fmt.Sprintf("The entry holds the participant’s writes, which survive a crash %s.", durable)
	case r.Kind == runevent.EntryCommit:
		return label, "This makes the commit explicit, so that no later leader has to ask the participants."
	case r.Kind == runevent.EntryAbort:
		return label, fmt.Sprintf("The entry cancels the transaction’s earlier entry in this log, %s.", durable)
	case r.Kind == runevent.EntryInstall:
		return label, "The entry holds the participant’s writes, which only the coordinator had logged."
	case r.Kind == runevent.EntryFinish:
		return label, "The entry records that the participant has carried out the decision."
	default:
		return label, "The entry belongs to the commit protocol."
	}
}

func (s *teller) addDecision(r *record) {
	step := Step{Title: fmt.Sprintf("%v decides to commit %v.", r.Node, s.Txn), Label: "decides", Marks: s.mark(r.Replica, r.proposed, dot)}
	if r.Kind == runevent.EntryStaging {
		step.Title, step.Label = fmt.Sprintf("%v stages %v, while writes may still be replicating.", r.Node, s.Txn), "stages"
	}
	step.Text = "It may announce nothing until it has logged that."
	if justAfter(r.proposed) <= s.beforeReplication(r) {
		step.Text = fmt.Sprintf("So far that is only in its memory, and a crash of %v now would lose it.", r.Node)
	}
	s.add(r.proposed, step)
}

// addCopies adds a step for each round in which followers append the record before it is known to be committed.
func (s *teller) addCopies(r *record) {
	type copied struct {
		nodeEvent
		message *replay.Message
	}
	var rounds [][]copied
	for _, c := range r.copies {
		m := s.lastArrival(runevent.Replica{Shard: r.Shard, Node: c.node}, c.at, r.isIn)
		if m == nil || m.Begin > r.committed || !s.covers(c.at) {
			continue
		}
		// A round lasts as long as its first message takes, and ends early if the leader commits the entry.
		if n := len(rounds); n > 0 {
			opener := rounds[n-1][0]
			if opener.message.From == m.From && c.at-opener.at < opener.message.End-opener.message.Begin && (c.at <= r.committed || opener.at > r.committed) {
				rounds[n-1] = append(rounds[n-1], copied{c, m})
				continue
			}
		}
		rounds = append(rounds, []copied{{c, m}})
	}
	for _, round := range rounds {
		var step Step
		var nodes []txnproto.NodeID
		for _, c := range round {
			nodes = append(nodes, c.node)
			step.Arrows = append(step.Arrows, s.arrows(c.message)...)
			step.Marks = append(step.Marks, s.mark(c.message.To.Replica, c.at, written)...)
		}
		slices.Sort(nodes)
		at := round[len(round)-1].at
		step.Label = fmt.Sprint(agree(len(nodes), "copy", "copies"), " of ", r.Index)
		step.Title = fmt.Sprintf("%s %s entry %d.", list(nodes), agree(len(nodes), "appends", "append"), r.Index)
		step.Text = s.spreadText(r, at)
		s.add(at, step)
	}
}

// spreadText says how many replicas have appended a record by some time.
func (s *teller) spreadText(r *record, at time.Duration) string {
	holders := []txnproto.NodeID{r.Node}
	for _, c := range r.copies {
		if c.at <= at && !slices.Contains(holders, c.node) {
			holders = append(holders, c.node)
		}
	}
	count := fmt.Sprintf("“%s %v” has now reached %d of the %d replicas", r.Kind, s.Txn, len(holders), len(s.Replicas[r.Shard]))
	if len(holders) < s.majority(r.Shard) {
		return count + ", which is not a majority."
	}
	return fmt.Sprintf("%s. That is a majority, so it can outlive a crash of %v.", count, r.Node)
}

// addLostCopies shows why the leader that logged a record could not commit it.
func (s *teller) addLostCopies(r *record) {
	if r.committedTerm == r.Term {
		return
	}
	var lost []*replay.Message
	var nodes []txnproto.NodeID
	var at time.Duration
	for _, m := range s.appendsOf(r) {
		if !slices.Contains(nodes, m.To.Node) && m.Loss != "" && s.covers(m.End) {
			lost, nodes, at = append(lost, m), append(nodes, m.To.Node), max(at, m.End)
		}
	}
	if len(lost) == 0 {
		return
	}
	slices.Sort(nodes)
	s.add(at, Step{
		Title: fmt.Sprintf("%v sends entry %d to %s in vain.", r.Node, r.Index, list(nodes)), Label: agree(len(lost), "copy (lost)", "copies (lost)"), Arrows: s.arrows(lost...),
		Text: fmt.Sprintf("The %s lost, and %v may announce nothing until a majority has the entry.", agree(len(lost), "message is", "messages are"), r.Node),
	})
}

// addCommitment adds the instant at which a leader knows the record to be committed.
func (s *teller) addCommitment(r *record) {
	if !s.covers(r.committed) || len(s.Replicas[r.Shard]) == 1 && r.committedTerm == r.Term && r.committed == r.appended {
		return
	}
	leader := r.committedBy
	reply := s.lastArrival(leader, r.committed, func(m *replay.Message) bool {
		return m.Kind == runevent.AppendReply && m.Granted && m.Term == r.committedTerm && m.Last >= r.Index
	})
	step := Step{Title: fmt.Sprintf("Entry %d of %v commits.", r.Index, r.Shard), Label: fmt.Sprintf("entry %d commits", r.Index), Marks: s.mark(leader, r.committed, committed)}
	cause, effect := fmt.Sprintf("%v knows that a majority has it.", leader.Node), fmt.Sprintf("The decision to commit %v is final.", s.Txn)
	if r.Kind == runevent.EntryStaging {
		effect = fmt.Sprintf("%v is committed if its writes are replicated too.", s.Txn)
	}
	if r.committedTerm != r.Term {
		cause = fmt.Sprintf("%v has committed an entry of its own term, and with it all earlier ones.", leader.Node)
		step.Arrows = s.arrows(s.requestOf(reply, runevent.Append))
	}
	if reply != nil && reply.End < r.committed {
		cause = sentences(cause, "It was syncing its own log when the response arrived.")
	}
	step.Text, step.Arrows = sentences(cause, effect), append(step.Arrows, s.arrows(reply)...)
	s.add(r.committed, step)
}

// requestOf returns the Raft message that a reply answers. It returns nil if the reply is nil.
func (s *teller) requestOf(reply *replay.Message, kind runevent.MessageKind) *replay.Message {
	if reply == nil {
		return nil
	}
	return s.lastArrival(reply.From.Replica, reply.Begin, func(m *replay.Message) bool {
		return m.Kind == kind && m.From == reply.To && m.First == reply.First && m.Last == reply.Last
	})
}
