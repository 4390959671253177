// Package property has the form in which the conformance suite hands its checks to simulate test.
package property

import (
	"cmp"
	"slices"
)

// Recovery is the name of the property that has the leader changes.
const Recovery = "recovery"

// Conflicts is the name of the property that coarse locks fail.
const Conflicts = "no-false-conflicts"

// Waived is the reason for skipping a property that is in Scope.Waived.
const Waived = "it is waived"

// Property is a named group of checks.
type Property struct {
	Name    string
	Help    string // a phrase that says what holds if it passes
	Skipped string // the reason why it does not apply, or ""
	// Check returns the first failure, or nil. It is nil if the property is skipped.
	Check func() *Failure
	// IsAnomaly is set if it tests the isolation level, which most other searches do too.
	IsAnomaly bool
	// IsQuick is set if its check takes a fraction of a second in Python.
	IsQuick bool
	// NeedsPass is set if its check means nothing once another property has failed.
	NeedsPass bool
}

// Suite is the properties of one protocol.
type Suite struct {
	Properties []Property
	// Searched grows while the properties are checked.
	Searched *Coverage
	// Declarations returns those that the protocol lacks, and with which it would pass too. It repeats the searches.
	Declarations func() []string
}

// Coverage is what searches have tried.
type Coverage struct {
	Cases     int `json:"exhaustive_cases,omitempty"` // the small cases, of which they have tried every order of steps
	Schedules int `json:"schedules,omitempty"`        // the random schedules
}

// Search is the size and the seed of a search of random schedules.
type Search struct {
	Schedules int // the small ones, without and with leader changes; the other searches are in proportion
	Seed      uint64
	// OnlyRandom skips the checks that do not depend on Seed. Set it when repeating a search with further seeds.
	OnlyRandom bool
	Scope
}

// Scope narrows what a protocol must do. The zero value asks for everything.
type Scope struct {
	Shards int `json:"shards,omitempty"` // the most that a cluster has, or 0 for any number
	// Waived has the properties that are not checked. Without no-false-conflicts, all other checks allow for coarse locks.
	// Without wakeups, they allow for delays and polling. Without recovery, they have no leader changes.
	Waived []string `json:"waived,omitempty"`
}

// Waives reports whether a property is not checked.
func (s Scope) Waives(name string) bool { return slices.Contains(s.Waived, name) }

// DefaultSearch takes a few seconds in Python.
var DefaultSearch = Search{Schedules: 4000, Seed: 1}

// Failure is a check that has failed.
type Failure struct {
	Check string
	Text  string // has several lines
	// Summary is a few words for a list, if the first line of Text does not serve.
	Summary string
	// Schedule is an input of simulate schedule that shows the failure, or "". Retry says that it needs --retry.
	Schedule string
	Retry    bool
	// Steps, unless "", is the failure as a schedule on a cluster. Its replay marks the first wrong decision.
	Steps string
	// OnCluster is set if Schedule has the notation for a cluster, and not that of the textbooks.
	OnCluster bool
	// Command repeats the failure of a simulation.
	Command string
	// Random is set if the check compares or simulates long runs, so that Text has only an excerpt.
	Random bool
	// Size is the number of steps, or if they are not known, of lines.
	Size int
	// NotExercised is set if the check has neither failed nor shown that the property holds. Text says why.
	NotExercised bool
	// Hang and Unrepeatable are those of a userbug.Error.
	Hang, Unrepeatable bool
}

// Compare puts the failures that have a textbook schedule first, then the other schedules, and those of random runs last, and otherwise the smaller ones first.
func Compare(a, b *Failure) int {
	rank := func(f *Failure) int {
		switch {
		case f.Schedule != "" && !f.OnCluster:
			return -1
		case f.OnCluster:
			return 0
		case !f.Random:
			return 1
		default:
			return 2
		}
	}
	return cmp.Or(rank(a)-rank(b), a.Size-b.Size)
}
