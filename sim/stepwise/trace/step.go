// Package trace is the one model of a step. Every engine under course produces it: simulated protocols,
// textbook rules, exercises, SQL sessions and RepCRec tests. Package tracefmt and the web UI render it.
//
// A trace lists events in the order in which they happened, so one operation may have several steps:
//
//	r1(q) blocked ──▶ w3(q) aborted ──▶ r1(q) granted, resumed
//
// For schedules and exercises, a step is also the JSON field trace. SQL sessions and RepCRec tests have released JSON
// forms of their own, which are derived from their steps, so the fields that only they set are not encoded.
//
// The names of fields and the values of enumerations in JSON are stable. docs/reference/schedule-json.md is generated
// from their comments, and omits the constants whose comments begin with "only in".
package trace

import "interleave/txnproto/schedule"

// Step is one event of a run.
type Step struct {
	// Number is the position of the operation in the input, from 1. All steps of an operation have it, and implicit
	// commits follow the last operation. An implicit begin and the abort of an idle transaction have none.
	Number int          `json:"number,omitempty"`
	Txn    schedule.Txn `json:"transaction"` // the transaction that takes the step
	// Attempt is the number of the attempt, which exceeds 1 only with --retry.
	Attempt int `json:"attempt"`
	Op      Op  `json:"op"` // the operation
	// Resumed is true if an earlier step has blocked or deferred the operation.
	Resumed  bool     `json:"resumed,omitempty"`
	Decision Decision `json:"decision"`        // what the scheduler decided
	Reason   Reason   `json:"reason,omitzero"` // why it decided so
	Effect
	// Before is the state that led to an "aborted", "rolled-back" or "unrecoverable" step, in which a deadlock still
	// has its cycle.
	Before *State `json:"state_before,omitempty"`
	// State is the state after the step, unless the run keeps no states.
	State *State `json:"state,omitempty"`

	// Label is the step's number in the text, where only the first step of an operation has one. It may be empty.
	Label string `json:"-"`
	// Line is the line of a RepCRec test that was being executed. For a resumed step, it is later than Op.Line.
	Line int `json:"-"`
	// Time is the virtual time in the text, if the schedule has times.
	Time string `json:"-"`
	// Explanation has the lines of --explain, in which a controller describes its own state.
	Explanation []string `json:"-"`
}

// Op is the operation of a step.
type Op struct {
	// Action is the kind of operation: "savepoint", "rollback-to", "release", "compute", or one of the following.
	Action Action `json:"action"`
	// Items has the first and the last item of a scan, and otherwise all the items.
	Items []schedule.Item `json:"items,omitempty"`
	Mode  string          `json:"mode,omitempty"` // the mode of a lock request
	// Variable is the variable that a computation assigns.
	Variable schedule.Item `json:"variable,omitempty"`
	// Text is the operation in the notation of schedules.
	Text  string `json:"text"`
	Short string `json:"-"` // Text without its transaction
	// Name is that of the step of an isolation tester spec to which an SQL statement belongs.
	Name string `json:"-"`
	// Line and Written are the place and the spelling of a RepCRec instruction in its file.
	Line    int    `json:"-"`
	Written string `json:"-"`
}

// Names has the names of SQL sessions or RepCRec transactions, indexed by Step.Txn.
type Names []string

// Of returns the names of several transactions, in the same order.
func (n Names) Of(txns []schedule.Txn) []string {
	var names []string
	for _, t := range txns {
		names = append(names, n[t])
	}
	return names
}

// Action is the kind of an operation. That of a schedule's operation is the name of its schedule.Kind.
type Action string

// The actions that the renderers distinguish, and those that are no schedule.Kind.
const (
	Begin     Action = "begin"
	Read      Action = "read"
	Scan      Action = "scan"
	Write     Action = "write"
	Insert    Action = "insert"
	Delete    Action = "delete"
	Commit    Action = "commit"
	Abort     Action = "abort"
	Lock      Action = "lock"
	Unlock    Action = "unlock"
	Downgrade Action = "downgrade"
	Validate  Action = "validate"
	Finish    Action = "finish"
	Sequence  Action = "sequence"
	Statement Action = "statement" // only in SQL sessions

	// These instructions belong to no transaction.
	FailSite    Action = "fail"       // only in RepCRec tests
	RecoverSite Action = "recover"    // only in RepCRec tests
	Dump        Action = "dump"       // only in RepCRec tests
	QueryState  Action = "querystate" // only in RepCRec tests
)

// Reads reports whether the action reads items.
func (a Action) Reads() bool { return a == Read || a == Scan }

// Writes reports whether the action changes an item.
func (a Action) Writes() bool { return a == Write || a == Insert || a == Delete }

// OpOf describes an operation of a schedule.
func OpOf(op schedule.Op) Op {
	out := Op{Action: Action(op.Kind.String()), Variable: op.Variable, Text: op.String()}
	out.Short = schedule.ShortName(out.Text, op.Txn)
	for _, item := range []schedule.Item{op.Item, op.End} {
		if item != "" {
			out.Items = append(out.Items, item)
		}
	}
	return out
}

// Decision is what happens to an operation or its transaction.
type Decision string

// The decisions.
const (
	Begun      Decision = "begun"
	Granted    Decision = "granted"   // an access or a lock is granted
	Blocked    Decision = "blocked"   // the operation waits
	Deferred   Decision = "deferred"  // an earlier operation of the transaction is blocked; not in simulated runs
	Ignored    Decision = "ignored"   // by the Thomas write rule
	Released   Decision = "released"  // a lock is released
	Valid      Decision = "valid"     // a validation succeeds
	Sequenced  Decision = "sequenced" // the transaction gets its place in the global order
	Computed   Decision = "computed"  // a local computation
	Done       Decision = "done"      // the operation needs no decision
	Committed  Decision = "committed"
	RolledBack Decision = "rolled-back" // by the transaction itself
	Aborted    Decision = "aborted"     // by the protocol
	NotRun     Decision = "not-run"     // the transaction has been aborted, or the instruction does not apply; not in simulated runs
	Pending    Decision = "pending"     // only in SQL sessions: the run has ended without the statement's reply
	Failed     Decision = "failed"      // only in SQL sessions: the statement has returned an error
	// Unrecoverable is the result of a cascading rollback that reaches a committed transaction.
	Unrecoverable Decision = "unrecoverable"
)

// Effect is what a step has read, written or changed.
type Effect struct {
	Reads []Value `json:"reads,omitempty"` // the values that were read
	// Wrote is the value of a write that is performed, even if it is unknown.
	Wrote *Value `json:"wrote,omitempty"`
	// Result is the value of a computation, if it is known.
	Result *schedule.ItemValue `json:"result,omitempty"`
	// Sets are the new values of timestamps and commit bits, under textbook rules.
	Sets []Stamp `json:"sets,omitempty"`
	// Removes are the versions that a rollback removes, under textbook rules.
	Removes []Value `json:"removes,omitempty"`
	// Skipped are the obsolete writes that a commit leaves out.
	Skipped []schedule.Item `json:"skipped,omitempty"`
	// Held is the mode in which the transaction held the item before the step, in a lock exercise.
	Held string `json:"held,omitempty"`
	// Timestamp is the timestamp of an attempt that begins, if the protocol has a use for it.
	Timestamp uint64 `json:"timestamp,omitempty"`
	// FirstTimestamp is the timestamp of the transaction's first attempt, in the same steps.
	FirstTimestamp uint64 `json:"first_timestamp,omitempty"`
	// Position is the transaction's place in the global order, from 1.
	Position int `json:"position,omitempty"`
	// Finishes is set if the step ends the write phase, in a validation exercise.
	Finishes bool `json:"finishes,omitempty"`
	// Reply is set once the database has answered an SQL statement.
	Reply *Reply `json:"-"`
	// Sites are those that a RepCRec step accesses, waits for, fails or recovers, or whose failure aborts it.
	Sites []int `json:"-"`
	// Dumped are the sites that a dump lists.
	Dumped []Site `json:"-"`
}

// Site has the committed values at one site of a RepCRec test, in the order of the variables.
type Site struct {
	Number int
	Up     bool
	Values []schedule.ItemValue
}

// Value is a value of an item that is read or written.
type Value struct {
	schedule.ItemValue
	// Writer is the transaction that wrote the value. An initial value has none.
	Writer *schedule.Txn `json:"writer,omitempty"`
	// Version is the write timestamp of the version, under multiversion textbook rules.
	Version *uint64 `json:"version,omitempty"`
}

// The values of schedule.ItemValue.State.
const (
	Known    = "known"
	Fraction = "fraction"
	Unknown  = "unknown"
	Absent   = "absent"
	Skipped  = "skipped" // by SKIP LOCKED
)

// ImplicitBegin reports whether the step is a first begin that the input does not have.
func (s *Step) ImplicitBegin() bool { return s.Decision == Begun && s.Number == 0 && s.Attempt == 1 }
