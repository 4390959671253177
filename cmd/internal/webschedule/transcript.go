package webschedule

import (
	"cmp"
	"slices"
	"strings"

	"interleave/internal/course/run/sessions"
)

// transcript converts the events of SQL sessions to steps. Each session has a lane.
type transcript struct {
	events   []sessions.Event
	lanes    []Lane
	sessions []sessionState // by lane
	waits    []wait
	ending   ending
}

// sessionState is a session at the current event.
type sessionState struct {
	pending []statement // those that it has yet to send
	current statement
	waiting bool
	last    Phrase // the outcome of its latest statement
}

// statement is the place of a statement in the interleaving and in the text. It is zero for a session's setup.
type statement struct {
	number int
	span   *Span
}

func newTranscript(in *sessionsInput, r *sessions.Result) *transcript {
	t := &transcript{events: r.Events, ending: ending{txns: len(in.script.Sessions), fails: true}}
	for _, s := range in.script.Sessions {
		t.lanes = append(t.lanes, Lane{Name: s.Name})
		t.sessions = append(t.sessions, sessionState{pending: make([]statement, len(s.Setup)), last: Phrase{Text: "–"}})
	}
	number := 0
	for _, step := range r.Order {
		s := &t.sessions[in.script.Steps[step].Session]
		for _, span := range in.spans[step] {
			number++
			s.pending = append(s.pending, statement{number, span})
		}
	}
	return t
}

func (t *transcript) lane(session string) int {
	return slices.IndexFunc(t.lanes, func(l Lane) bool { return l.Name == session })
}

func (t *transcript) convert() Run {
	run := Run{Lanes: t.lanes, Transcript: true}
	var waits []stepWaits
	for i := range t.events {
		run.Steps = append(run.Steps, t.step(&t.events[i]))
		waits = append(waits, t.updateWaits(i))
	}
	if anyWaits(waits) {
		run.addWaitsFor(waits)
	}
	run.number()
	return run
}

func (t *transcript) step(e *sessions.Event) Step {
	lane := t.lane(e.Session)
	s := &t.sessions[lane]
	step := Step{Lane: lane, Op: strings.Join(strings.Fields(e.Text), " "), Outcome: cmp.Or(e.Answer(), "ok")}
	subject := e.Session
	if e.Late {
		step.Again, subject = "resumed", e.Session+" resumes and"
	} else {
		s.current, s.pending = s.pending[0], s.pending[1:]
	}
	step.Number, step.Span = s.current.number, s.current.span
	switch {
	case e.Waits:
		step.Tone, step.Sentence = Waits, e.Session+" "+e.Answer()+"."
		t.ending.waited = appendNew(t.ending.waited, e.Session)
	case e.Error != "":
		step.Tone, step.Outcome = Bad, cmp.Or(e.Condition(), "error "+e.Code)
		step.Lead, step.Sentence = "Error "+e.Code, sentence(e.Session+"'s statement fails: "+e.Error)
		if e.Condition() != "" {
			t.ending.addAbort(e.Session, e.Condition())
		}
	case e.Columns != nil:
		step.Sentence, step.Output = subject+" reads "+countRows(len(e.Rows))+".", rowsTable("Result", e.Columns, e.Rows)
	default:
		step.Sentence, step.Tone = describeCommand(subject, e)
	}
	s.waiting, s.last = e.Waits, Phrase{step.Outcome, step.Tone}
	table := Table{Title: "Sessions", Heads: []string{"Session", "Latest result"}}
	for other, state := range t.sessions {
		table.Rows = append(table.Rows, append(row(t.lanes[other].Name), Cell{Phrase: state.last}))
		if state.waiting && other != lane {
			step.Waiting = append(step.Waiting, other)
		}
	}
	step.State = []Table{table}
	return step
}

var commandVerbs = map[string]string{"INSERT": "inserts", "UPDATE": "updates", "DELETE": "deletes"}

// describeCommand words a statement that has succeeded and returns no rows, by its command tag.
func describeCommand(subject string, e *sessions.Event) (string, Tone) {
	switch command, _, _ := strings.Cut(e.Tag, " "); {
	case commandVerbs[command] != "":
		return subject + " " + commandVerbs[command] + " " + e.Answer() + ".", Neutral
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

// updateWaits applies event i to the waits-for graph, and returns the graph to show. An event names the blockers only
// when its wait begins. Its edges therefore last until the wait ends, or until a blocker commits or fails.
func (t *transcript) updateWaits(i int) stepWaits {
	e := &t.events[i]
	lane, before := t.lane(e.Session), slices.Clone(t.waits)
	for _, blocker := range e.For {
		t.waits = append(t.waits, wait{lane, t.lane(blocker), e.Over})
	}
	if !e.Waits {
		t.waits = slices.DeleteFunc(t.waits, func(w wait) bool {
			return w.from == lane || w.to == lane && (e.Tag == "COMMIT" || t.resumesAfter(i, w.from))
		})
	}
	if e.Late && e.Condition() == "deadlock" {
		return stepWaits{before, lane}
	}
	return stepWaits{append([]wait(nil), t.waits...), noVictim}
}

// resumesAfter reports whether a lane's wait ends after event i, before any other statement is sent.
func (t *transcript) resumesAfter(i, lane int) bool {
	for i++; i < len(t.events) && t.events[i].Late; i++ {
		if t.lane(t.events[i].Session) == lane {
			return true
		}
	}
	return false
}
