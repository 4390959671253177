package sessions

import "interleave/workloads/sql"

// Event is a statement with its answer, or an answer that has come later.
type Event struct {
	Session string `json:"session"`
	Step    string `json:"step,omitempty"`
	Text    string `json:"text"`
	// Waits says that there was no answer at once. It is in a later event, which is Late.
	Waits bool     `json:"waits,omitempty"`
	For   []string `json:"for,omitempty"`  // whom it waits for, where that is known
	Over  string   `json:"over,omitempty"` // and for which row, where there are locks on rows
	Late  bool     `json:"late,omitempty"`

	Columns []string   `json:"columns,omitempty"`
	Rows    [][]string `json:"rows,omitempty"`
	Tag     string     `json:"tag,omitempty"`
	Code    string     `json:"code,omitempty"` // of an error
	Error   string     `json:"error,omitempty"`
}

// Table is what a table holds in the end.
type Table struct {
	Name    string     `json:"name"`
	Columns []string   `json:"columns"`
	Rows    [][]string `json:"rows"`
}

// Result is what has come of one order.
type Result struct {
	Protocol string  `json:"protocol"`
	Server   string  `json:"server,omitempty"` // that the protocol models, and how to select another
	Order    []int   `json:"order"`
	Events   []Event `json:"events"`
	// Impossible says that the order ended at a step whose session still waited for one of a later
	// step: nobody can type then.
	Impossible bool     `json:"impossible,omitempty"`
	Open       []string `json:"open,omitempty"` // sessions with a transaction that was never ended
	Final      []Table  `json:"final"`
	// Promised and Found are isolation levels; Kept says that each transaction had what it was
	// promised, judged from the versions that were read and written.
	Promised  string     `json:"promised"`
	Found     string     `json:"found"`
	Kept      bool       `json:"kept"`
	Anomalies []string   `json:"anomalies,omitempty"` // by name
	Cycles    [][]string `json:"cycles,omitempty"`    // of each anomaly, a line an edge
	Lost      []string   `json:"lost,omitempty"`      // whose updates are lost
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
