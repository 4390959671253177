// Package exercise answers the two kinds of course exercises that are not schedules of reads and writes.
//
// In a lock exercise, transactions request and release locks themselves. The requests go to the lock
// table and the deadlock policy of a 2PL controller (locks.go), and the text as written is tested for
// two-phase locking (discipline.go) and, over a hierarchy, for the intention rules (granularity.go).
//
// In a validation exercise, the validation and the write phase of a transaction are separate steps.
// An optimistic controller decides each validation (validation.go).
//
// The controllers are those of simulations. They run without a cluster, on the host of host.go.
package exercise

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
	"interleave/txnproto/schedule/notation"
)

// Protocols returns the protocols that can run a kind of exercise. The first is the default.
func Protocols(kind notation.Kind) []string {
	if kind == notation.Validation {
		return []string{"occ-parallel", "occ", "occ-forward"}
	}
	return []string{"2pl", "2pl-waitdie", "2pl-woundwait", "2pl-nowait"}
}

// Answer is the answer to an exercise. Its field names in JSON are stable.
type Answer struct {
	Kind  string `json:"kind"`     // "locking" or "validation"
	Steps string `json:"schedule"` // the steps as they were read
	// Discipline has the properties of a lock exercise as it is written, whatever a lock table would do.
	Discipline *Discipline `json:"as_written,omitempty"`
	// Hierarchy has the parent of each node of a declared hierarchy, which is empty for a root.
	Hierarchy map[string]string `json:"hierarchy,omitempty"`
	// Needs has the locks for each access, if the exercise has a hierarchy and no lock requests. "schedule" then
	// includes these requests.
	Needs []Needs  `json:"locks_needed,omitempty"`
	Runs  []*Run   `json:"runs"`  // a run for each protocol
	Notes []string `json:"notes"` // remarks on how the exercise was read

	exercise *notation.Exercise
}

// Run is an exercise as one protocol executes it.
type Run struct {
	Protocol     string            `json:"protocol"`        // the name of the protocol
	Param        map[string]string `json:"param,omitempty"` // the parameters that were given
	Steps        []Step            `json:"steps"`           // the events, in order
	Trace        []trace.Step      `json:"trace"`           // the same steps, with typed reasons and states
	Transactions []Outcome         `json:"transactions"`    // the state of each transaction at the end
	// Waits is the waits-for graph of a lock exercise at its first deadlock, or otherwise at its end.
	Waits *schedule.WaitsFor `json:"waits_for,omitempty"`
	// Stuck is true if a deadlock remains at the end.
	Stuck bool `json:"stuck"`
	// Order is the order in which the remaining transactions of a lock exercise can finish, or in
	// which those of a validation exercise have validated.
	Order []schedule.Txn `json:"order,omitempty"`
	Notes []string       `json:"notes,omitempty"` // remarks on the run

	showsAges bool // timestamps have decided something
}

// UsesTimestamps reports whether timestamps have decided anything, or would decide any conflict.
func (r *Run) UsesTimestamps() bool { return r.showsAges || r.decidesByAge() }

// Timestamps returns the transactions' timestamps in ascending order, or nil if they decide nothing.
func (r *Run) Timestamps() (all []schedule.Timestamp) {
	if !r.UsesTimestamps() {
		return nil
	}
	for _, t := range r.Transactions {
		all = append(all, schedule.Timestamp{Txn: t.Txn, Value: t.Timestamp})
	}
	slices.SortFunc(all, func(a, b schedule.Timestamp) int { return cmp.Compare(a.Value, b.Value) })
	return all
}

// decidesByAge reports whether timestamps decide every conflict.
func (r *Run) decidesByAge() bool {
	return r.Protocol == "2pl-waitdie" || r.Protocol == "2pl-woundwait"
}

// Decision is the result of a step.
type Decision string

// The decisions.
const (
	Done     Decision = "done" // a step that needs no decision
	Granted  Decision = "granted"
	Blocked  Decision = "blocked"
	Deadlock Decision = "deadlock" // blocked, and it closes a cycle
	Released Decision = "released"
	Deferred Decision = "deferred" // its transaction is blocked
	Aborted  Decision = "aborted"  // by the protocol
	NotRun   Decision = "not run"  // its transaction has been aborted
	Valid    Decision = "valid"
	Invalid  Decision = "invalid"
)

// Step is one event of a run.
type Step struct {
	// Number is the position in the exercise, from 1. The abort of a transaction that was not waiting has none.
	Number   int          `json:"number,omitempty"`
	Txn      schedule.Txn `json:"transaction"` // the transaction that takes the step
	Op       string       `json:"op"`          // the operation as text
	Decision Decision     `json:"decision"`    // what the scheduler decided
	// Late is true if the operation was blocked or deferred, so that an earlier step has the same number.
	Late bool `json:"late,omitempty"`
	// Held is the mode that the transaction held on the item before the step.
	Held     string    `json:"held,omitempty"`
	Blockers []Blocker `json:"blockers,omitempty"` // the transactions that block a lock request
	// Cycle is a deadlock, with its first transaction repeated at the end.
	Cycle       []schedule.Txn `json:"cycle,omitempty"`
	Reason      string         `json:"reason,omitempty"`      // the reason for an abort
	By          *schedule.Txn  `json:"by,omitempty"`          // the transaction that has caused the abort
	Comparisons []Comparison   `json:"comparisons,omitempty"` // the intersections that a validation requires to be empty
	// State is the protocol's state after the step and its consequences, with --explain and if it has changed.
	State []string `json:"state,omitempty"`

	op       notation.Step
	finishes bool         // the step ends a write phase
	cause    trace.Reason // the part of the reason that the fields above do not give
	state    *trace.State // with Options.State
}

// Blocker is a transaction that is in the way of a lock request.
type Blocker struct {
	Txn schedule.Txn `json:"transaction"` // the blocking transaction
	// Holds is its conflicting lock. If it is empty, its conflicting request is ahead in the queue.
	Holds string `json:"holds,omitempty"`
	// Wounded is true if the request aborts it.
	Wounded bool `json:"wounded,omitempty"`
}

// Outcome is the state of a transaction at the end of a run.
type Outcome struct {
	Txn schedule.Txn `json:"transaction"` // the transaction
	// State is "active", "blocked", "validated", "committed", "rolled back" or "aborted".
	State     string   `json:"outcome"`
	Reason    string   `json:"reason,omitempty"`    // the reason for its abort
	Timestamp uint64   `json:"timestamp,omitempty"` // its timestamp
	ReadSet   []string `json:"read_set,omitempty"`  // its read set, in a validation exercise
	WriteSet  []string `json:"write_set,omitempty"` // its write set, in a validation exercise
}

// The values of Outcome.State.
const (
	active     = "active"
	blocked    = "blocked"
	validated  = "validated"
	committed  = "committed"
	rolledBack = "rolled back"
	aborted    = "aborted"
)

// Options say how an exercise is run.
type Options struct {
	Param   map[string]string
	Explain bool // keep the controller's state as text
	State   bool // keep the typed state after each step, unless the exercise is too large
}

// New returns the part of the answer that depends on no protocol.
func New(e *notation.Exercise) *Answer {
	a := &Answer{Kind: "locking", Runs: []*Run{}, Notes: append([]string{}, e.Notes...)}
	if e.Hierarchy != nil {
		a.Hierarchy = e.Hierarchy.Parents
		if !slices.ContainsFunc(e.Steps, func(s notation.Step) bool { return s.Action == notation.Lock || s.Action == notation.Unlock }) {
			e, a.Needs = withLocks(e)
		}
	}
	a.Steps, a.exercise = e.String(), e
	if e.Kind == notation.Validation {
		a.Kind = "validation"
	} else {
		a.Discipline = checkDiscipline(e)
		a.Notes = append(a.Notes, a.Discipline.notes...)
	}
	a.Notes = append(a.Notes, readingNotes(e)...)
	return a
}

// Exercise returns the exercise as it is run, which includes the requests for the locks of Needs.
func (a *Answer) Exercise() *notation.Exercise { return a.exercise }

// Run runs the exercise under a protocol, and adds the result to a.Runs.
func (a *Answer) Run(protocol string, opt Options) error {
	allowed := Protocols(a.exercise.Kind)
	p, known := txnproto.ProtocolNamed(protocol)
	if !known || !slices.Contains(allowed, protocol) {
		return fmt.Errorf("protocol: %q cannot run a %s exercise: want one of %s", protocol, a.Kind, strings.Join(allowed, ", "))
	}
	if a.exercise.Unordered {
		return fmt.Errorf("protocol: the exercise cannot be run: %s", noInterleaving)
	}
	params, err := txnproto.NewParams(protocol, p.Params, opt.Param)
	if err != nil {
		return err
	}
	if err := checkParams(p, params, opt.Param); err != nil {
		return err
	}
	h := newHost(a.exercise, opt)
	h.run.Protocol, h.run.Param = protocol, opt.Param
	if protocol == "2pl" {
		h.policy = params.Choice("victim")
	}
	h.controller = p.New(h, params)
	if a.exercise.Kind == notation.Validation {
		err = runValidation(h)
	} else {
		runLocks(h)
	}
	if err == nil {
		h.run.Trace, a.Runs = h.model(), append(a.Runs, h.run)
	}
	return err
}

// Params returns the parameters of a protocol that apply to an exercise, with the choices that do.
func Params(p *txnproto.Protocol) (params []txnproto.Param) {
	for _, param := range p.Params {
		if param.Name == "detect" {
			param.Choices = detectChoices
		}
		if slices.Contains(paramNames, param.Name) {
			params = append(params, param)
		}
	}
	return params
}

var (
	paramNames    = []string{"detect", "victim", "queue", "policy"}
	detectChoices = []string{"immediate", "off"}
)

// checkParams refuses the parameters that concern time, or the choice of locks.
func checkParams(p *txnproto.Protocol, params txnproto.Params, given map[string]string) error {
	for _, name := range slices.Sorted(maps.Keys(given)) {
		ofPolicy := strings.Contains(name, ".")
		if !ofPolicy && !slices.Contains(paramNames, strings.ToLower(name)) {
			return fmt.Errorf("param: %s.%s does not apply to a lock exercise: want only detect, victim or queue", p.Name, name)
		}
		if strings.EqualFold(name, "detect") && !slices.Contains(detectChoices, params.Choice("detect")) {
			return fmt.Errorf("param: detect=%s does not apply to a lock exercise, which has no time: want immediate or off", params.Choice("detect"))
		}
	}
	return nil
}

const noInterleaving = "its rows overlap, so they give no order of the requests; to run them, list them in order, such as S1(A) X2(A)"

// readingNotes points out what a reader may expect the exercise to mean, but it does not.
func readingNotes(e *notation.Exercise) []string {
	var notes []string
	if e.Unordered {
		notes = append(notes, "Each transaction of the exercise is tested by itself: "+noInterleaving+".")
	}
	spelling := map[string]string{}
	for _, item := range items(e) {
		if other := spelling[strings.ToLower(item)]; other != "" {
			notes = append(notes, fmt.Sprintf("%s and %s are different items: case matters.", other, item))
			break
		}
		spelling[strings.ToLower(item)] = item
	}
	if e.Kind == notation.Validation && e.Timestamps != nil {
		notes = append(notes, "The declared timestamps have no effect: transactions are ordered by their validations.")
	}
	return notes
}

// items returns the items of an exercise in order.
func items(e *notation.Exercise) []string {
	var all []string
	for _, s := range e.Steps {
		all = append(all, s.Items...)
	}
	return sortedItems(all)
}

func sortedItems(items []string) []string {
	slices.SortFunc(items, func(a, b string) int { return schedule.CompareItems(schedule.Item(a), schedule.Item(b)) })
	return slices.Compact(items)
}

// transactions returns the transactions of an exercise in order of their numbers.
func transactions(e *notation.Exercise) []schedule.Txn {
	var all []schedule.Txn
	for _, s := range e.Steps {
		all = append(all, schedule.Txn(s.Txn))
	}
	slices.Sort(all)
	return slices.Compact(all)
}
