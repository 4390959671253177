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

// addClient adds the first and the last event of the client.
func (s *teller) addClient() {
	client := runevent.AtClient(s.Client)
	if s.window.From == s.Begin {
		step := Step{Title: fmt.Sprintf("%s begins %v.", endpointName(client), s.Txn), Text: "This is the first attempt of its request."}
		if s.Number > 1 {
			step.Text = fmt.Sprintf("This is attempt %d of its request, because the earlier ones were aborted.", s.Number)
		}
		s.add(s.Begin, step)
	}
	if s.Outcome == txnproto.Undecided {
		return
	}
	step := Step{
		Title: fmt.Sprintf("%s learns that %v has committed.", endpointName(client), s.Txn), Label: fmt.Sprint(s.Txn, " committed"), Tone: good,
		Marks: []Mark{{At: s.Attempt.End, Lane: s.lane(client), Shape: dot}}, Arrows: s.arrows(s.finalReply()),
		Text: fmt.Sprintf("That is %s after it began.", lengthText(s.Attempt.End-s.Begin)),
	}
	if s.CommitAt != replay.Never {
		step.Text = fmt.Sprintf("That is %s after it asked to commit.", lengthText(s.Attempt.End-s.CommitAt))
	}
	if s.Outcome == txnproto.Aborted {
		step.Title, step.Label, step.Tone = fmt.Sprintf("%v ends as aborted at %s.", s.Txn, endpointName(client)), fmt.Sprint(s.Txn, " aborted"), bad
		step.Text = sentences(step.Text, "None of its writes takes effect.")
	}
	if reply := s.finalReply(); reply != nil {
		step.Text = sentences(step.Text, s.lateness(reply))
	}
	s.add(s.Attempt.End, step)
}

// finalReply returns the message from which the client learns the outcome, or nil.
func (s *teller) finalReply() *replay.Message {
	return first(s.messages, func(m *replay.Message) bool {
		return m.Kind == runevent.OutcomeReply && m.Loss == "" && m.Outcome == s.Outcome && m.End == s.Attempt.End
	})
}

// addMessages adds a step for each message. A repetition with the same fate belongs to the step of the first.
func (s *teller) addMessages() {
	var groups [][]*replay.Message
	byFate := func(a, b *replay.Message) int { return cmp.Compare(fateTime(a), fateTime(b)) }
	for _, m := range slices.SortedStableFunc(slices.Values(s.messages), byFate) {
		if !s.isDrawn(m) {
			continue
		}
		if i := slices.IndexFunc(groups, func(g []*replay.Message) bool { return s.repeats(m, g[0]) }); i >= 0 {
			groups[i] = append(groups[i], m)
		} else {
			groups = append(groups, []*replay.Message{m})
		}
	}
	for _, group := range groups {
		m := group[0]
		step := s.describeMessage(m)
		if s.isOutdated(m) {
			step.Title, step.Text = describeOutdated(m)
		}
		if fate := s.fate(m); fate != "" {
			step.Text = fate
			if m.Loss != "" {
				step.Label = strings.TrimSpace(step.Label + " (lost)")
			}
		}
		step.Text = sentences(s.lateness(m), step.Text)
		if again := len(group) - 1; again > 0 {
			step.Text = sentences(step.Text, fmt.Sprintf("The same message is sent %s.", agree(again, "once more", fmt.Sprint(again, " more times"))))
		}
		step.Arrows = s.arrows(m)
		s.add(fateTime(m), step)
	}
}

// undecidedMessages names the messages that imply that their sender does not know the outcome.
var undecidedMessages = map[runevent.MessageKind]string{
	runevent.Operation: "operation", runevent.CommitRequest: "request to commit", runevent.StatusQuery: "request for the outcome",
	runevent.Vote: "vote", runevent.Inquiry: "request for the decision", runevent.WritesDurable: "report on the writes",
}

// isOutdated reports whether the sender of such a message learns the outcome while the message travels.
func (s *teller) isOutdated(m *replay.Message) bool {
	if undecidedMessages[m.Kind] == "" {
		return false
	}
	if m.From.Client >= 0 {
		return s.Attempt.End < fateTime(m)
	}
	d := s.doubtAt(m.From.Replica, m.Begin-m.Delay)
	return d != nil && slices.ContainsFunc(s.messages, func(told *replay.Message) bool {
		arrivesFirst := cmp.Or(cmp.Compare(told.End, fateTime(m)), cmp.Compare(told.ID, m.ID)) < 0
		return told.Kind == runevent.Decision && told.To == m.From && s.fate(told) == "" && d.Begin <= told.End && arrivesFirst
	})
}

// describeOutdated tells of a message's arrival, which is the time of its step. The usual sentence tells of its
// departure, and would have the sender ask for what it already knows.
func describeOutdated(m *replay.Message) (title, text string) {
	verb := "reaches"
	if m.Loss != "" || m.End == replay.Never {
		verb = "does not reach"
	}
	title = fmt.Sprintf("An earlier %s from %s %s %s.", undecidedMessages[m.Kind], endpointName(m.From), verb, endpointName(m.To))
	return title, "Its sender has learned the outcome in the meantime."
}

// lateness explains a message whose step, which is at its arrival, would seem to contradict the state of a node.
// Otherwise it returns "".
func (s *teller) lateness(m *replay.Message) string {
	if m.Loss == "" && m.End != replay.Never && s.faultAt(m.To.Node, "pause", m.End-1) != nil {
		return fmt.Sprintf("The message has waited for %v to resume.", m.To.Node)
	}
	if f := find(s.Faults, func(f *replay.Fault) bool {
		return slices.Contains(f.Nodes, m.From.Node) && m.Begin < f.Begin && f.Begin <= fateTime(m)
	}); f != nil {
		return fmt.Sprintf("%v sent this before the %s.", m.From.Node, f.Fault.Kind.Name)
	}
	return ""
}

func (s *teller) isDrawn(m *replay.Message) bool {
	hasLane := func(e runevent.Endpoint) bool {
		return e.Client == s.Client || e.Client < 0 && e.Shard >= 0 && e.Node >= 0
	}
	isDetection := slices.Contains([]runevent.MessageKind{"keepalive", "keepalive-reply", "probe", "probe-reply"}, m.Kind)
	isLateAck := m.Kind == runevent.Ack && s.prolongedDoubt() != nil // It would crowd the end of the chart.
	return hasLane(m.From) && hasLane(m.To) && !isDetection && !isLateAck && s.covers(m.Begin) && s.covers(fateTime(m)) && m != s.finalReply()
}

func (s *teller) repeats(m, earlier *replay.Message) bool {
	isOperation := m.Kind == runevent.Operation || m.Kind == runevent.OperationReply && !m.Redirect
	return m.Kind == earlier.Kind && m.From == earlier.From && m.To == earlier.To && m.Outcome == earlier.Outcome && m.Redirect == earlier.Redirect &&
		s.fate(m) == s.fate(earlier) && (!isOperation || m.Kind == runevent.Operation && slices.Equal(m.Accesses, earlier.Accesses))
}

// fate says why a message has no effect, or returns "" if a client or a serving leader receives it.
func (s *teller) fate(m *replay.Message) string {
	switch {
	case m.Loss == runevent.LinkCut:
		return "The message is lost in the partition."
	case m.Loss != "":
		return fmt.Sprintf("The message is lost, because %v is down.", m.To.Node)
	case m.End == replay.Never:
		return "The message has not arrived when the run ends."
	case m.To.Client < 0 && s.leadershipAt(m.To.Replica, m.End) == nil && m.Kind != runevent.Operation:
		return fmt.Sprintf("%v does not serve as the leader of %v at this time.", m.To.Node, m.To.Shard)
	default:
		return ""
	}
}

// describeMessage returns the wording of a message. Only the text assumes that the message is received.
func (s *teller) describeMessage(m *replay.Message) Step {
	from, to := endpointName(m.From), endpointName(m.To)
	step := func(label, title, text string) Step {
		return Step{Label: label, Title: from + " " + title + ".", Text: text}
	}
	if m.Redirect {
		return step("not the leader", fmt.Sprintf("turns %s away", to), fmt.Sprintf("%v does not serve as the leader of %v.", m.From.Node, m.From.Shard))
	}
	switch m.Kind {
	case runevent.Operation:
		verb := operationVerb(m.Accesses)
		return step(verb, fmt.Sprintf("asks %s to %s %s", to, verb, s.rowsOf(m.Accesses)), "The shard’s concurrency control decides whether and when it may.")
	case runevent.OperationReply:
		if m.Reason != txnproto.NoReason {
			return step("refused", "refuses the operation", fmt.Sprintf("%v must abort, because %s.", s.Txn, because(m.Reason)))
		}
		return step("", "answers "+to, "The operation has been executed.")
	case runevent.CommitRequest:
		return step("commit", fmt.Sprintf("asks %s to commit %v", to, s.Txn), s.coordinatorText(m.To.Replica))
	case runevent.AbortRequest:
		return step("abort", fmt.Sprintf("tells %s to abort %v", to, s.Txn), "The shard can discard whatever it holds for the transaction.")
	case runevent.StatusQuery:
		return step("asks for the outcome", fmt.Sprintf("asks %s for the outcome of %v", to, s.Txn), "It does not know the outcome, and must not retry a transaction that may have committed.")
	case runevent.OutcomeReply:
		return step(outcomeWord(m.Outcome), fmt.Sprintf("answers %s: %s", to, outcomeWord(m.Outcome)), "This answer alone does not end the client’s transaction.")
	case runevent.Prepare:
		return step("prepare", fmt.Sprintf("asks %s to prepare %v", to, s.Txn), "The participant must check that it can commit its part, and then vote.")
	case runevent.Vote:
		return s.describeVote(m)
	case runevent.Decision:
		return step("decision: "+outcomeWord(m.Outcome), fmt.Sprintf("tells %s to %s %v", to, outcomeWord(m.Outcome), s.Txn), s.decisionText(m))
	case runevent.Ack:
		return step("acknowledges", "acknowledges the decision", "The coordinator may forget the decision once all participants have done so.")
	case runevent.Inquiry:
		return step(fmt.Sprint("asks ", m.To.Node), fmt.Sprintf("asks %s for the decision", to), "A participant that has voted yes cannot decide on its own.")
	case runevent.QueryWrites:
		return step("writes logged?", fmt.Sprintf("asks %s whether its writes are replicated", to), "A staged transaction commits only if all its writes are.")
	case runevent.WritesDurable:
		return step("writes logged", "reports that its writes are replicated", "A staged transaction commits once that is true of all its writes and of its staging record.")
	case runevent.WritesMissing:
		return step("writes missing", "reports that its writes are lost", "They are not in its log, and never will be.")
	case "killed":
		return step("aborted", fmt.Sprintf("tells %s that it has aborted %v", to, s.Txn), "Its concurrency control has done so between two operations.")
	default:
		return step(string(m.Kind), fmt.Sprintf("sends the message “%s” to %s", m.Kind, to), fmt.Sprintf("It concerns %v, and takes %s.", s.Txn, lengthText(fateTime(m)-m.Begin)))
	}
}

func (s *teller) coordinatorText(r runevent.Replica) string {
	others := slices.DeleteFunc(s.shards(), func(shard txnproto.ShardID) bool { return shard == r.Shard })
	if len(others) == 0 {
		return fmt.Sprintf("%v uses no other shard, so %v can decide alone.", s.Txn, r.Node)
	}
	return fmt.Sprintf("%v leads %v, and so coordinates the commit. %v also uses %s.", r.Node, r.Shard, s.Txn, list(others))
}

func (s *teller) describeVote(m *replay.Message) Step {
	from := endpointName(m.From)
	switch {
	case m.Outcome == txnproto.Aborted:
		return Step{Label: "votes no", Title: from + " votes no.", Text: fmt.Sprintf("%v cannot commit there, because %s.", s.Txn, because(m.Reason))}
	case s.doubtAt(m.From.Replica, m.Begin-m.Delay) != nil:
		return Step{Label: "votes yes", Title: from + " votes yes.", Text: fmt.Sprintf("This vote has put it in doubt: it may neither commit nor abort %v until it learns the decision.", s.Txn)}
	default:
		return Step{Label: "votes yes", Title: from + " votes yes.", Text: "It does not wait for the decision."}
	}
}

func (s *teller) decisionText(m *replay.Message) string {
	var presumed, effect string
	if m.Presumed {
		presumed = fmt.Sprintf("%v has no record of a commit, so it presumes an abort.", m.From.Node)
	}
	switch d := s.doubtAt(m.To.Replica, m.End); {
	case m.Outcome == txnproto.Aborted && s.outcome() == txnproto.Committed:
		effect = fmt.Sprintf("%v has in fact committed, but has nothing left to write there.", s.Txn)
	case d != nil && d.Outcome == m.Outcome:
		effect = fmt.Sprintf("That ends %s in doubt on %v.", lengthText(d.End-d.Begin), m.To.Shard)
	case d == nil:
		effect = fmt.Sprintf("%v is not in doubt on %v at this time.", s.Txn, m.To.Node)
	default:
		effect = "The participant has been waiting for it."
	}
	return sentences(presumed, effect)
}

func outcomeWord(o txnproto.Outcome) string {
	return map[txnproto.Outcome]string{txnproto.Committed: "commit", txnproto.Aborted: "abort", txnproto.Undecided: "undecided"}[o]
}

func isScan(a runevent.Access) bool { return a.End > a.Key+1 }

func operationVerb(accesses []runevent.Access) string {
	reads := func(a runevent.Access) bool { return a.Kind == txnproto.Read || a.Kind == txnproto.ReadForUpdate }
	switch {
	case len(accesses) != 1:
		return "access"
	case isScan(accesses[0]):
		return "scan"
	case reads(accesses[0]):
		return "read"
	case accesses[0].Kind == txnproto.Write:
		return "write"
	default:
		return "access"
	}
}

func (s *teller) rowsOf(accesses []runevent.Access) string {
	if len(accesses) == 0 || slices.ContainsFunc(accesses, isScan) {
		return "rows"
	}
	var keys []txnproto.Key
	for _, a := range accesses {
		if !slices.Contains(keys, a.Key) {
			keys = append(keys, a.Key)
		}
	}
	return s.keyNames(keys)
}
