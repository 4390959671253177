// Package provenance says where the settings of a spec come from, for the commands that build on it.
package provenance

import (
	"slices"
	"strings"

	"interleave/internal/base/message"
	"interleave/sim/spec/quantity"
	"interleave/sim/spec/testbed"
)

// Record describes a spec. It is complete once the spec has been expanded.
type Record struct {
	Notes       []message.Message    // Spec.Notes with their references to settings
	Ambiguities []quantity.Ambiguity // the lists of numbers that Notes warns of
	Testbed     testbed.Origin       // zero unless the spec was loaded from the configuration of a testbed
	Ignored     []string             // that configuration's macros or XML elements without effect, except for connection details
	Unselected  []string             // the protocols that have parameters in the spec file, but do not run
	Conditional []string             // the settings and parameters that are given under conditions only, and so follow from others
	Rows        Rows
}

// UnselectedNote returns the note on Record.Unselected.
func UnselectedNote(protocols []string) string {
	return "ignoring the spec file's parameters of protocols that are not selected: " + strings.Join(protocols, ", ")
}

// NotesAmong returns the notes for one of several expansions of a spec file, which together select the given protocols.
func (p Record) NotesAmong(protocols []string) []string {
	own := UnselectedNote(p.Unselected)
	notes := slices.DeleteFunc(message.Strings(p.Notes), func(note string) bool { return note == own })
	if rest := slices.DeleteFunc(slices.Clone(p.Unselected), func(name string) bool { return slices.Contains(protocols, name) }); len(rest) > 0 {
		notes = append(notes, UnselectedNote(rest))
	}
	return notes
}

// Rows relates the named rows to the runs of the last expansion.
type Rows struct {
	ByCommand map[string]int        // the index in Spec.Rows of each run's row
	ByKey     func() map[string]int // the same by Run.ExperimentKey, computed on demand
	Keys      []string              // the settings and parameters to which a row gives a value that the spec does not otherwise give
}

// Run is a spec.Run.
type Run interface {
	Command() string       // identifies the run
	ExperimentKey() string // also identifies a run that was stored under former rules
}

// Index returns the index of the row that a run belongs to. ok is false if the run has no row.
func (r Rows) Index(run Run) (index int, ok bool) {
	if r.ByKey == nil {
		return 0, false
	}
	if index, ok = r.ByCommand[run.Command()]; !ok {
		index, ok = r.ByKey()[run.ExperimentKey()]
	}
	return index, ok
}

// Set reports whether Keys has a setting, or any of its parameters.
func (r Rows) Set(name string) bool {
	return slices.ContainsFunc(r.Keys, func(key string) bool { return key == name || strings.HasPrefix(key, name+".") })
}
