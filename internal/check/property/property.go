// Package property has the form in which the conformance suite hands its checks to simulate test.
package property

import "cmp"

// Property is a named group of checks.
type Property struct {
	Name    string
	Help    string // a phrase that says what holds if it passes
	Skipped string // the reason why it does not apply, or ""
	// Check returns the first failure, or nil. It is nil if the property is skipped.
	Check func() *Failure
}

// Failure is a check that has failed.
type Failure struct {
	Check string
	Text  string // has several lines
	// Summary is a few words for a list, if the first line of Text does not serve.
	Summary string
	// Schedule is an input of simulate schedule that shows the failure, or "". Retry says that it needs --retry.
	Schedule string
	Retry    bool
	// Command repeats the failure of a simulation.
	Command string
	// Random is set if the check runs many transactions at random, so that Text has an excerpt of a long run.
	Random bool
	// Size is the number of steps, or if they are not known, of lines.
	Size int
	// Warning is set for a finding that does not fail the suite.
	Warning bool
	// Hang and Unrepeatable are those of a userbug.Error.
	Hang, Unrepeatable bool
}

// Compare puts the failures that have a schedule first and those of random runs last, and otherwise the smaller ones first.
func Compare(a, b *Failure) int {
	rank := func(f *Failure) int {
		switch {
		case f.Schedule != "":
			return 0
		case !f.Random:
			return 1
		default:
			return 2
		}
	}
	return cmp.Or(rank(a)-rank(b), a.Size-b.Size)
}
