package webschedule

import (
	"cmp"
	"slices"
	"strings"

	"interleave/course/sessions"
	"interleave/sim/stepwise/trace"
	"interleave/sim/stepwise/tracefmt"
)

// transcript converts the trace of SQL sessions to steps. Each session has a lane.
type transcript struct {
	steps  []trace.Step
	names  trace.Names
	spans  []*Span        // by the number of a statement in the interleaving
	latest []sessionState // by lane
	waits  []wait
	ending ending
}

// sessionState is a session at the current step.
type sessionState struct {
	waiting bool
	outcome Phrase // of its latest statement
}

func newTranscript(in *sessionsInput, r *sessions.Result) *transcript {
	t := &transcript{steps: r.Trace, names: r.SessionNames, ending: ending{txns: len(r.SessionNames), fails: true}}
	for range r.SessionNames {
		t.latest = append(t.latest, sessionState{outcome: Phrase{Text: "–"}})
	}
	t.spans = []*Span{nil} // a session's setup has the number 0
	for _, step := range r.Order {
		t.spans = append(t.spans, in.spans[step]...)
	}
	return t
}

func (t *transcript) convert() Run {
	run := Run{Transcript: true}
	for _, name := range t.names {
		run.Lanes = append(run.Lanes, Lane{Name: name})
	}
	var waits []stepWaits
	for i := range t.steps {
		run.Steps = append(run.Steps, t.step(&t.steps[i]))
		waits = append(waits, t.updateWaits(i))
	}
	run.addWaitsFor(waits, false)
	run.number()
	return run
}

func (t *transcript) step(s *trace.Step) Step {
	lane, session, result := int(s.Txn), t.names[s.Txn], tracefmt.Statement(s, t.names)
	step := Step{Number: s.Number, Span: t.spans[s.Number], Lane: lane, Op: strings.Join(strings.Fields(s.Op.Text), " "), Outcome: cmp.Or(result, "ok")}
	subject := session
	if s.Resumed {
		step.Again, subject = "resumed", session+" resumes and"
	}
	switch reply := cmp.Or(s.Reply, &trace.Reply{}); {
	case s.Decision == trace.Blocked:
		step.Tone, step.Sentence = Waits, session+" "+result+"."
		t.ending.waited = appendNew(t.ending.waited, session)
	case s.Decision == trace.Failed:
		step.Tone, step.Outcome = Bad, cmp.Or(reply.Condition(), "error "+reply.Code)
		step.Lead, step.Sentence = "Error "+reply.Code, sentence(session+"'s statement fails: "+reply.Error)
		if reply.Condition() != "" {
			t.ending.addAbort(session, reply.Condition())
		}
	case reply.Columns != nil:
		step.Sentence, step.Output = subject+" reads "+countRows(len(reply.Rows))+".", rowsTable("Result", reply.Columns, reply.Rows)
	default:
		step.Sentence, step.Tone = describeCommand(subject, reply.Tag, result)
	}
	t.latest[lane] = sessionState{s.Decision == trace.Blocked, Phrase{step.Outcome, step.Tone}}
	table := Table{Title: "Sessions", Heads: []string{"Session", "Latest result"}}
	for other, state := range t.latest {
		table.Rows = append(table.Rows, append(row(t.names[other]), Cell{Phrase: state.outcome}))
		if state.waiting && other != lane {
			step.Waiting = append(step.Waiting, other)
		}
	}
	step.State = []Table{table}
	return step
}

var commandVerbs = map[string]string{"INSERT": "inserts", "UPDATE": "updates", "DELETE": "deletes"}

// describeCommand words a statement that has succeeded and returns no rows, by its command tag.
func describeCommand(subject, tag, result string) (string, Tone) {
	switch command, _, _ := strings.Cut(tag, " "); {
	case commandVerbs[command] != "":
		return subject + " " + commandVerbs[command] + " " + result + ".", Neutral
	case command == "BEGIN":
		return subject + " begins a transaction.", Neutral
	case command == "COMMIT":
		return subject + " commits.", Good
	case command == "ROLLBACK":
		return subject + " rolls back.", Neutral
	default:
		return subject + " executes the statement.", Neutral
	}
}

// updateWaits applies step i to the waits-for graph, and returns the graph to show. A step names the blockers only
// when its wait begins. Its edges therefore last until the wait ends, or until a blocker commits or fails.
func (t *transcript) updateWaits(i int) stepWaits {
	s := &t.steps[i]
	lane, before := int(s.Txn), slices.Clone(t.waits)
	for _, blocker := range s.Reason.Blockers {
		t.waits = append(t.waits, wait{lane, int(blocker.Txn), string(s.Reason.Item)})
	}
	if s.Decision != trace.Blocked {
		t.waits = slices.DeleteFunc(t.waits, func(w wait) bool {
			return w.from == lane || w.to == lane && (s.Decision == trace.Committed || t.resumesAfter(i, w.from))
		})
	}
	if s.Resumed && s.Reply.Condition() == "deadlock" {
		return stepWaits{before, lane}
	}
	return stepWaits{append([]wait(nil), t.waits...), noVictim}
}

// resumesAfter reports whether a lane's wait ends after step i, before any other statement is sent.
func (t *transcript) resumesAfter(i, lane int) bool {
	for i++; i < len(t.steps) && t.steps[i].Resumed; i++ {
		if int(t.steps[i].Txn) == lane {
			return true
		}
	}
	return false
}
