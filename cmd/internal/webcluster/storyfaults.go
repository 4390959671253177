package webcluster

import (
	"fmt"
	"slices"
	"time"

	"interleave/internal/analysis/replay"
	"interleave/internal/engine/runevent"
	"interleave/txnproto"
)

// addFaults adds the beginning and the end of each fault that concerns the transaction. REQUIRES: all lanes exist.
func (s *teller) addFaults() {
	for i := range s.Faults {
		f := &s.Faults[i]
		if !s.isStruckBy(f) {
			continue
		}
		marks := func(at time.Duration, shape Shape) (all []Mark) {
			for lane, e := range s.lanes {
				if slices.Contains(f.Nodes, e.Node) {
					all = append(all, Mark{At: at, Lane: lane, Shape: shape})
				}
			}
			return all
		}
		if s.covers(f.Begin) {
			s.add(f.Begin, Step{At: f.Begin, Title: capitalize(onset(f)) + ".", Text: s.faultText(f), Label: onset(f), Tone: bad, Marks: marks(f.Begin, cross)})
		}
		if s.covers(f.End) {
			text := fmt.Sprintf("The %s has lasted %s.", f.Fault.Kind.Name, lengthText(f.End-f.Begin))
			if f.Fault.Kind.Name == "crash" {
				text = sentences(text, "A replica restarts as a follower, and leads again only if it wins an election.")
			}
			s.add(f.End, Step{At: f.End, Title: capitalize(recovery(f)) + ".", Text: text, Label: recovery(f), Marks: marks(f.End, ring)})
		}
	}
}

func (s *teller) faultText(f *replay.Fault) string {
	subject := agree(len(f.Nodes), "It", "Each")
	effect := map[string]string{
		"crash":     subject + " loses its memory, and keeps what is on its disk.",
		"partition": "Messages across the partition are lost from now on, and nobody is told.",
		"pause":     subject + " keeps its state, but does nothing until it resumes.",
	}[f.Fault.Kind.Name]
	return sentences(effect, s.decisionState(f))
}

// decisionState says how far the decision has come when a fault strikes the coordinator. It is "" for other faults.
func (s *teller) decisionState(f *replay.Fault) string {
	l, d := s.coordination(), s.decision()
	if l == nil || !slices.Contains(f.Nodes, l.Node) || f.Begin < s.CommitAt || f.Begin > l.End {
		return ""
	}
	if d == nil || d.proposed >= f.Begin {
		return fmt.Sprintf("No decision to commit %v has been logged.", s.Txn)
	}
	noun := "decision"
	if d.Kind == runevent.EntryStaging {
		noun = "staging record"
	}
	var holders []txnproto.NodeID
	for _, c := range d.copies {
		if c.at < f.Begin {
			holders = append(holders, c.node)
		}
	}
	slices.Sort(holders)
	switch {
	case d.committed < f.Begin:
		return fmt.Sprintf("The %s is already committed in the log of %v.", noun, d.Shard)
	case len(holders) > 0:
		return fmt.Sprintf("It has not announced the %s, but %s already %s a copy.", noun, list(holders), agree(len(holders), "has", "have"))
	case slices.ContainsFunc(s.appendsOf(d), func(m *replay.Message) bool { return m.Begin < f.Begin && m.Loss == "" }):
		return fmt.Sprintf("The %s is already on its way to the followers.", noun)
	case d.appended < f.Begin:
		return fmt.Sprintf("The %s is only in the log of %v.", noun, d.Node)
	default:
		return fmt.Sprintf("The %s has not yet reached any log.", noun)
	}
}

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
	s.add(l.Begin, Step{
		Title: fmt.Sprintf("%v wins the election for %v.", l.Node, l.Shard), Text: text, Label: "elected",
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
		step.Text = fmt.Sprintf("It has recovered %v as prepared, and is in doubt in place of its predecessor.", s.Txn)
	case l.Shard == s.Coordinator && s.CommitAt < l.Begin && s.inherited(l) == nil && s.outcome() == txnproto.Aborted:
		step.Text = fmt.Sprintf("No earlier leader’s decision can commit any more, so it is safe to abort %v.", s.Txn)
	}
	s.add(l.Serving, step)
}
