package repcrec

// A Result is one test under one protocol.
type Result struct {
	Test         string    `json:"test"` // empty for a file's only test, if it has no heading
	Protocol     string    `json:"protocol"`
	Steps        []Step    `json:"steps"`
	Transactions []Outcome `json:"transactions"` // oldest first
	Final        []Site    `json:"final"`
	Serializable bool      `json:"serializable"` // the history checker's verdict
	Anomalies    []string  `json:"anomalies,omitempty"`
	Notes        []string  `json:"notes,omitempty"`

	Changed []string `json:"-"` // the final values of the variables that were written
}

// A Step is what happened to an instruction.
type Step struct {
	Line        int    `json:"line"` // of the input at that time
	Instruction string `json:"instruction"`
	Resumed     bool   `json:"resumed,omitempty"` // the instruction was submitted in an earlier step
	Txn         string `json:"txn,omitempty"`
	Event       Event  `json:"event"`
	Reason      Reason `json:"reason,omitempty"`
	Variable    string `json:"variable,omitempty"`
	Value       *int64 `json:"value,omitempty"`
	From        string `json:"from,omitempty"` // the writer of the value read
	Sites       []int  `json:"sites,omitempty"`
	// Conflicts are the blockers, the first committer, or the members of the cycle in order.
	Conflicts []string `json:"conflicts,omitempty"`
	Text      string   `json:"text"`
	Dump      []Site   `json:"dump,omitempty"`
	State     []string `json:"state,omitempty"`

	Origin Origin `json:"-"`
	// Snapshot is the state after the step. Only File.Trace sets it.
	Snapshot *Snapshot `json:"-"`
}

// An Origin is the place of an instruction in its test and in the file.
type Origin struct {
	Number, Line int // from 1
	Text         string
}

// An Outcome is the state of a transaction after the last instruction.
type Outcome struct {
	Txn     string `json:"txn"`
	Outcome Event  `json:"outcome"` // committed, aborted, waiting or active
	Reason  Reason `json:"reason,omitempty"`
	Text    string `json:"text"`
}

// A Site has the committed values of one site, in the order of the variables.
type Site struct {
	Site   int     `json:"site"`
	Up     bool    `json:"up"`
	Values []Value `json:"values"`
}

// A Value is the committed value of one copy.
type Value struct {
	Variable string `json:"variable"`
	Value    int64  `json:"value"`
}

// An Event is the kind of a step or an outcome.
type Event string

// The events.
const (
	Begun      Event = "begun"
	WasRead    Event = "read"
	WasWritten Event = "written"
	Waiting    Event = "waiting"
	Deferred   Event = "deferred"
	Committed  Event = "committed"
	Aborted    Event = "aborted"
	Ignored    Event = "ignored"
	Failed     Event = "failed"
	Recovered  Event = "recovered"
	Dumped     Event = "dumped"
	Queried    Event = "queried"
	Active     Event = "active"
)

// A Reason is the cause of a wait or an abort.
type Reason string

// The reasons.
const (
	LockConflict    Reason = "lock"
	SiteUnavailable Reason = "unavailable"
	Deadlock        Reason = "deadlock"
	Died            Reason = "wait-die"
	SiteFailure     Reason = "site-failure"
	NoSnapshot      Reason = "no-snapshot"
	FirstCommitter  Reason = "first-committer-wins"
	RWCycle         Reason = "rw-cycle"
)
