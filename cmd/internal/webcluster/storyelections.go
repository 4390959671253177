package webcluster

import (
	"fmt"
	"slices"
	"time"

	"interleave/nodes/runevent"
	"interleave/reports/analysis/replay"
	"interleave/txnproto"
)

// addLeaderships adds the changes of leader in the transaction's shards.
func (s *teller) addLeaderships() {
	for i := range s.Leaderships {
		l := &s.Leaderships[i]
		if !slices.Contains(s.shards(), l.Shard) {
			continue
		}
		if s.covers(l.Begin) {
			s.addElection(l)
		}
		if s.covers(l.Serving) {
			s.addServing(l)
		}
		if s.covers(l.End) && s.faultAt(l.Node, "crash", l.End) == nil {
			s.add(l.End, Step{
				Title: fmt.Sprintf("%v steps down as the leader of %v.", l.Node, l.Shard), Label: "steps down", Marks: s.mark(l.Replica, l.End, ring),
				Text: "A leader does so when it has not heard from a majority for too long, or learns of a later term. It forgets its commits in progress.",
			})
		}
	}
}

// addElection draws the votes only for the coordinator's shard, whose replicas all have lanes.
func (s *teller) addElection(l *replay.Leadership) {
	granted := func(kind runevent.MessageKind, by time.Duration) *replay.Message {
		if l.Shard != s.Coordinator {
			return nil
		}
		m := s.lastArrival(l.Replica, by, func(m *replay.Message) bool { return m.Kind == kind && m.Granted })
		if m == nil || !s.covers(m.Begin) {
			return nil
		}
		return m
	}
	vote := granted(runevent.RequestVoteReply, l.Begin)
	request := s.requestOf(vote, runevent.RequestVote)
	if request != nil {
		if reply := granted(runevent.PreVoteReply, request.Begin); reply != nil {
			s.add(reply.End, Step{
				Title: fmt.Sprintf("%v finds support for an election in %v.", l.Node, l.Shard), Label: "pre-vote",
				Text:   fmt.Sprintf("It has heard from no leader for an election timeout, and %v would vote for it.", reply.From.Node),
				Arrows: s.arrows(s.requestOf(reply, runevent.PreVote), reply),
			})
		}
	}
	text := fmt.Sprintf("It leads term %d, but cannot serve until it has committed an entry of that term.", l.Term)
	if l.Shard == s.Coordinator && s.CommitAt < l.Begin {
		text = fmt.Sprintf("Its log has no decision to commit %v.", s.Txn)
		if r := s.inherited(l); r != nil {
			text = fmt.Sprintf("It has “%s %v” in entry %d, but cannot act on it until it has committed an entry of its own term.", r.Kind, s.Txn, r.Index)
		}
	}
	title := fmt.Sprintf("%v wins the election for %v.", l.Node, l.Shard)
	if len(s.Replicas[l.Shard]) == 1 {
		title = fmt.Sprintf("%v elects itself the leader of %v.", l.Node, l.Shard)
		text = sentences("Even the only replica of a shard first waits for its election timeout.", text)
	}
	s.add(l.Begin, Step{
		Title: title, Text: text, Label: "elected",
		Marks: s.mark(l.Replica, l.Begin, ring), Arrows: s.arrows(request, vote),
	})
}

// inherited returns the latest of the transaction's records that a leader has in its log when it is elected, or nil.
func (s *teller) inherited(l *replay.Leadership) *record {
	log := replay.StateAt(s.Recording, l.Begin).Of(l.Replica)
	for _, r := range slices.Backward(s.records) {
		inSnapshot := r.committed < l.Begin
		if r.Shard == l.Shard && (inSnapshot || slices.Contains(log.Log, r.Entry)) {
			return r
		}
	}
	return nil
}

func (s *teller) addServing(l *replay.Leadership) {
	step := Step{Title: fmt.Sprintf("%v starts to serve %v.", l.Node, l.Shard), Text: "It has applied every committed entry of its log."}
	d := s.decision()
	if markedAlready := d != nil && d.committedBy == l.Replica && d.committedTerm == l.Term; !markedAlready {
		step.Label, step.Marks = "serves", s.mark(l.Replica, l.Serving, dot)
	}
	switch {
	case s.doubtAt(l.Replica, l.Serving) != nil:
		step.Text = fmt.Sprintf("It has recovered %v as prepared, and so is in doubt until it learns the decision.", s.Txn)
	case l.Shard == s.Coordinator && s.CommitAt < l.Begin && s.inherited(l) == nil && s.outcome() == txnproto.Aborted:
		step.Text = fmt.Sprintf("No earlier leader’s decision can commit any more, so it is safe to abort %v.", s.Txn)
	}
	s.add(l.Serving, step)
}
