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

// A teller builds the Story of a transaction. Until finish sorts the lanes, steps and bars refer to them in the order in
// which they were first needed.
type teller struct {
	*transaction
	window Span // the period that the story covers

	lanes  []runevent.Endpoint
	waiter *transaction // the one whose wait is drawn, or nil
	steps  []timedStep
	bars   []Bar
}

type timedStep struct {
	Step
	exact time.Duration // At is rounded
	began time.Duration // what has been under way for longer comes first among the events of one instant
}

func tell(t *transaction) Story {
	s := &teller{transaction: t, window: t.window()}
	s.lane(runevent.AtClient(t.Client))
	if t.Coordinator >= 0 {
		for _, n := range t.Replicas[t.Coordinator] {
			s.replicaLane(t.Coordinator, n)
		}
	}
	// Events of the same instant keep this order, in which causes precede their effects.
	if d := t.decision(); d != nil {
		s.addCommitment(d)
	}
	s.addLeaderships()
	s.addMessages()
	s.addRecords()
	s.addClient()
	s.addDoubts()
	s.addWaits()
	s.addFaults()
	return s.finish()
}

// window begins with the request to commit, unless a fault has already affected the transaction's operations. It ends
// when nothing more happens to the transaction.
func (t *transaction) window() Span {
	w := t.life()
	executing := Span{t.Begin, t.CommitAt}
	disturbed := find(t.Faults, func(f *replay.Fault) bool { return executing.contains(f.Begin) && t.isStruckBy(f) }) != nil ||
		first(t.messages, func(m *replay.Message) bool { return m.Loss != "" && executing.contains(m.Begin) }) != nil ||
		find(t.Waits, func(w *replay.Wait) bool { return w.Txn == t.Txn && slices.ContainsFunc(w.For, t.isProlonged) }) != nil
	if t.CommitAt != replay.Never && !disturbed {
		w.From = t.CommitAt
	}
	for _, r := range t.records {
		if len(r.deletions) > 0 {
			w.To = max(w.To, r.deletions[len(r.deletions)-1].at)
		}
	}
	// The acknowledgements of an undisturbed commit follow at once. Later ones would only lengthen the chart.
	if last := t.lastAck(); last != nil && t.prolongedDoubt() == nil && last.End-w.To < w.length() {
		w.To = max(w.To, last.End)
	}
	for _, m := range t.messages {
		isAbort := m.Outcome == txnproto.Aborted || m.Kind == runevent.AbortRequest
		if isAbort && m.Begin-m.Delay <= t.Attempt.End && m.End != replay.Never {
			w.To = max(w.To, m.End)
		}
	}
	return w
}

func (h *history) isProlonged(txn txnproto.TxnID) bool {
	t := h.transaction(txn)
	return t != nil && t.prolongedDoubt() != nil
}

func (t *transaction) lastAck() (last *replay.Message) {
	for _, m := range t.messages {
		if m.Kind == runevent.Ack && m.End != replay.Never {
			last = m
		}
	}
	return last
}

func (s *teller) covers(at time.Duration) bool { return s.window.From <= at && at <= s.window.To }

func (s *teller) lane(e runevent.Endpoint) int {
	if e.Client >= 0 {
		e = runevent.AtClient(e.Client)
	}
	if !slices.Contains(s.lanes, e) {
		s.lanes = append(s.lanes, e)
	}
	return slices.Index(s.lanes, e)
}

func (s *teller) replicaLane(shard txnproto.ShardID, n txnproto.NodeID) int {
	return s.lane(runevent.AtReplica(runevent.Replica{Shard: shard, Node: n}))
}

func (s *teller) mark(r runevent.Replica, at time.Duration, shape Shape) []Mark {
	return []Mark{{At: at, Lane: s.lane(runevent.AtReplica(r)), Shape: shape}}
}

// arrows draws the messages that are not nil.
func (s *teller) arrows(messages ...*replay.Message) (all []Arrow) {
	for _, m := range messages {
		if m != nil {
			all = append(all, Arrow{Span{m.Begin, fateTime(m)}, s.lane(m.From), s.lane(m.To), m.Loss != "" || m.End == replay.Never})
		}
	}
	return all
}

// fateTime is when a message arrives or is lost. If it does neither, it is when it is sent.
func fateTime(m *replay.Message) time.Duration {
	if m.End == replay.Never {
		return m.Begin
	}
	return m.End
}

// add adds the step of an event at the given time. A step that has no time of its own gets one just after the event.
func (s *teller) add(at time.Duration, step Step) { s.addCompletion(at, at, step) }

// addCompletion is add for an event that ends something, which no other event of the same instant can have caused.
func (s *teller) addCompletion(began, at time.Duration, step Step) {
	if step.At == 0 {
		step.At = justAfter(at)
	}
	s.steps = append(s.steps, timedStep{step, at, began})
}

// finish puts the steps in order of time, and the lanes in this order: the client, the coordinator's replicas, the
// other shards, and a client that waits.
func (s *teller) finish() Story {
	rank := func(e runevent.Endpoint) int {
		switch {
		case e.Client == s.Client:
			return 0
		case e.Client >= 0:
			return 3
		case e.Shard == s.Coordinator:
			return 1
		default:
			return 2
		}
	}
	// A shard's replicas begin with its first leader.
	position := func(e runevent.Endpoint) int { return slices.Index(s.Replicas[max(e.Shard, 0)], e.Node) }
	sorted := slices.SortedFunc(slices.Values(s.lanes), func(a, b runevent.Endpoint) int {
		return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(a.Shard, b.Shard), cmp.Compare(position(a), position(b)))
	})
	renumber := func(lane *int) { *lane = slices.Index(sorted, s.lanes[*lane]) }

	story := Story{Txn: uint64(s.Txn), Latency: s.latency, Bars: s.bars}
	for _, e := range sorted {
		story.Lanes = append(story.Lanes, s.describeLane(e))
	}
	for i := range story.Bars {
		renumber(&story.Bars[i].Lane)
	}
	slices.SortStableFunc(s.steps, func(a, b timedStep) int {
		return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.exact, b.exact), cmp.Compare(a.began, b.began))
	})
	for _, step := range s.steps {
		for i := range step.Arrows {
			renumber(&step.Arrows[i].Sender)
			renumber(&step.Arrows[i].Receiver)
		}
		for i := range step.Marks {
			renumber(&step.Marks[i].Lane)
		}
		story.Steps = append(story.Steps, step.Step)
	}
	return story
}

func (s *teller) describeLane(e runevent.Endpoint) Lane {
	lane := Lane{Name: endpointName(e)}
	switch {
	case e.Client == s.Client:
		lane.Role = fmt.Sprint("runs ", s.Txn)
		return lane
	case e.Client >= 0:
		lane.Role = fmt.Sprint("runs ", s.waiter.Txn)
		return lane
	}
	var leaders, firstLeaders []txnproto.NodeID
	for _, l := range s.Leaderships {
		if l.Shard != e.Shard || !s.window.overlaps(s.span(l.Span)) {
			continue
		}
		leaders = append(leaders, l.Node)
		if l.Begin <= s.window.From {
			firstLeaders = append(firstLeaders, l.Node)
		}
		if l.Node == e.Node {
			lane.Leads = append(lane.Leads, s.span(l.Span))
		}
	}
	for _, f := range s.Faults {
		if slices.Contains(f.Nodes, e.Node) {
			lane.Faulty = append(lane.Faulty, s.span(f.Span))
		}
	}
	lane.Role = s.roleOf(e.Replica, slices.Compact(leaders))
	lane.FirstRole = s.roleOf(e.Replica, firstLeaders)
	return lane
}

// roleOf takes the nodes that lead the replica's shard during the story, in order.
func (s *teller) roleOf(r runevent.Replica, leaders []txnproto.NodeID) string {
	role := "participant"
	switch {
	case s.Coordinator < 0:
		role = "leader"
	case s.Coordinator == r.Shard:
		role = "coordinator"
	}
	switch {
	case !slices.Contains(leaders, r.Node):
		return "follower"
	case len(leaders) == 1:
		return role
	case leaders[len(leaders)-1] == r.Node:
		return "new " + role
	default:
		return "old " + role
	}
}
