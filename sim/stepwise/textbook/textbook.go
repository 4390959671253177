// Package textbook runs a schedule under the rules that textbooks give for timestamp ordering. These are the
// answers that a course marks. They differ from the simulated protocols, which keep every schedule recoverable.
//
// A scheduler (scheduler.go) submits the operations, holds back those of a delayed transaction, and rolls
// transactions back. The read and write rules are in rules.go. No transaction is restarted, and none commits
// implicitly.
package textbook

import (
	"slices"

	"interleave/internal/base/names"
	"interleave/sim/stepwise/trace"
	"interleave/txnproto/schedule"
)

// CommitBit is the name of the one set of rules that is not also a simulated protocol.
const CommitBit = names.CommitBitRules

// rules selects a variant of timestamp ordering.
type rules struct {
	name, algorithm string
	// thomas ignores a write that only a younger write has overtaken.
	thomas bool
	// strict delays every access to an item that an older transaction has written and not committed.
	strict bool
	// commitBits delays a read of an uncommitted value, and a write that such a value makes obsolete. A rollback
	// restores the write timestamps.
	commitBits bool
	// multiversion keeps a version for each writer. Rollbacks cascade to the readers of these versions.
	multiversion bool
}

var variants = []rules{
	// Bernstein, Hadzilacos and Goodman, section 4.2.
	{name: "to", algorithm: "basic timestamp ordering"},
	{name: "to-thomas", algorithm: "timestamp ordering with the Thomas write rule", thomas: true},
	{name: "to-strict", algorithm: "strict timestamp ordering", strict: true},
	// Garcia-Molina, Ullman and Widom, section 18.8.
	{name: CommitBit, algorithm: "timestamp ordering with commit bits", thomas: true, commitBits: true},
	// Silberschatz, Korth and Sudarshan; Elmasri and Navathe.
	{name: "mvto", algorithm: "multiversion timestamp ordering", multiversion: true},
}

// Result is a schedule as one variant runs it. Its field names in JSON are stable.
type Result struct {
	Protocol  string       `json:"protocol"`  // the variant, as --protocol names it
	Algorithm string       `json:"algorithm"` // its name in words
	Trace     []trace.Step `json:"trace"`     // the events, in order
	// Final is the state at the end. It is set even if the steps have no states.
	Final *trace.State `json:"final"`
	// Stuck is true if delayed transactions wait for each other. The rules do not resolve such a deadlock.
	Stuck bool     `json:"stuck"`
	Notes []string `json:"notes,omitempty"` // remarks on the run
	// Waits is the waits-for graph when it had the most edges.
	Waits schedule.WaitsFor `json:"waits_for"`

	schedule *schedule.Schedule
}

// Options say what a run records.
type Options struct {
	State   bool // the state after each step, unless the schedule is too large
	Explain bool // the items that each step changes, as text
}

// Run runs s under the named variant. It returns nil if there is none of that name.
func Run(name string, s *schedule.Schedule, opt Options) *Result {
	at := slices.IndexFunc(variants, func(v rules) bool { return v.name == name })
	if at < 0 {
		return nil
	}
	return newScheduler(variants[at], s, opt).run()
}
