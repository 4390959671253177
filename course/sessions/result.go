package sessions

import (
	"interleave/sim/stepwise/trace"
	"interleave/workloads/sql"
)

// Event is a step of Result.Trace, as JSON has it. A statement has one event, or two if it blocks: the first has Waits
// set, and the second is Late and has the reply.
type Event struct {
	Session string `json:"session"`
	Step    string `json:"step,omitempty"` // its name in an isolation tester spec
	Text    string `json:"text"`
	// Waits is set if the statement has blocked.
	Waits bool     `json:"waits,omitempty"`
	For   []string `json:"for,omitempty"`  // the blocking sessions, if they are known
	Over  string   `json:"over,omitempty"` // the locked row, if the protocol locks rows
	Late  bool     `json:"late,omitempty"`

	Columns []string   `json:"columns,omitempty"`
	Rows    [][]string `json:"rows,omitempty"`
	Tag     string     `json:"tag,omitempty"`
	Code    string     `json:"code,omitempty"` // the SQLSTATE or the error number
	Error   string     `json:"error,omitempty"`
}

// eventsOf converts steps to events.
func eventsOf(steps []trace.Step, sessions trace.Names) []Event {
	var events []Event
	for i := range steps {
		s := &steps[i]
		e := Event{
			Session: sessions[s.Txn], Step: s.Op.Name, Text: s.Op.Text, Late: s.Resumed,
			Waits: s.Decision == trace.Blocked, For: sessions.Of(s.Reason.Txns(false)), Over: string(s.Reason.Item),
		}
		if r := s.Reply; r != nil {
			e.Columns, e.Rows = r.Columns, r.Rows
			e.Tag = r.Tag
			e.Code, e.Error = r.Code, r.Error
		}
		events = append(events, e)
	}
	return events
}

func (e *Event) reply() *trace.Reply {
	return &trace.Reply{Columns: e.Columns, Rows: e.Rows, Tag: e.Tag, Code: e.Code, Error: e.Error}
}

// Table is the final content of a table, or the result of a query.
type Table struct {
	Name    string     `json:"name"`
	Columns []string   `json:"columns"`
	Rows    [][]string `json:"rows"`
}

// Result is the outcome of one interleaving under one protocol.
//
// Its methods read Events and not Trace, so that they also work on a result that has been decoded from JSON or
// recorded from a real server.
type Result struct {
	Protocol string  `json:"protocol"`
	Server   string  `json:"server,omitempty"` // that the protocol models, and how to select another
	Order    []int   `json:"order"`
	Events   []Event `json:"events"`
	// Trace has the steps from which Events is derived. The transaction of a step is its session's index in
	// SessionNames.
	Trace        []trace.Step `json:"-"`
	SessionNames trace.Names  `json:"-"`
	// Impossible is set if the interleaving is infeasible: it has a step of a session that is blocked until a later step.
	// The run ends at that step.
	Impossible bool     `json:"impossible,omitempty"`
	Open       []string `json:"open,omitempty"` // sessions with a transaction that was never ended
	// Deadlocked has the sessions that are still blocked at the end, and that no commit of another session can release.
	Deadlocked []string `json:"deadlocked,omitempty"`
	Final      []Table  `json:"final"`
	// Promised and Found are isolation levels; Kept is set if the history checker has found no anomaly that
	// the promised level forbids.
	Promised  string     `json:"promised"`
	Found     string     `json:"found"`
	Kept      bool       `json:"kept"`
	Anomalies []string   `json:"anomalies,omitempty"` // by name
	Cycles    [][]string `json:"cycles,omitempty"`    // of each anomaly, with one line per edge
	Lost      []string   `json:"lost,omitempty"`      // the transactions whose updates are lost
	Notes     []string   `json:"notes,omitempty"`     // caveats: what is accepted but not modelled
	Held      bool       `json:"-"`                   // a blocked session's statement was deferred

	// Violation describes a declared constraint that the final state violates.
	Violation string `json:"violation,omitempty"`

	// AccessPaths are how the statements have read their tables. PlanCaveat repeats the note on
	// sequential scans, if they would give another result.
	AccessPaths []sql.AccessPath `json:"access_paths,omitempty"`
	PlanCaveat  string           `json:"plan_caveat,omitempty"`
	// OtherPlans are the outcomes under the query plans that the notes warn of.
	OtherPlans []string `json:"other_plans,omitempty"`

	// QueryResult is the result of Script.FinalQuery.
	QueryResult Table `json:"-"`
	// OldVersions is the largest number of superseded row versions that the store retained after
	// any step. Versions loaded by the setup are not counted.
	OldVersions uint64 `json:"-"`
}
