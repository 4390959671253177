// Package spec parses and validates simulation settings, and expands sweeps into runs.
//
//	flags, YAML, YCSB properties ─► Spec ─ Expand ─► []Run
//
// Create a [Spec] with [New], configure it with [Spec.Set] or [Spec.Load], and call
// [Spec.Expand] for one [Run] per combination of values. A Run fully determines a
// simulation; pass it to sim.Run.
//
// [Fields] is the single definition of the settings, from which the flags, JSON Schema, help
// and errors are derived.
package spec

import (
	"cmp"
	"io/fs"
	"slices"
	"strings"
)

// Spec is all settings of one comparison. Settings that take several values
// make several runs, one for each combination. The zero Spec is not usable: see
// New.
type Spec struct {
	// Files has the files of SQL that settings name; nil: those of the present folder.
	Files fs.FS
	// MaxRuns lowers the number of runs above which Expand returns ErrTooManyRuns; 0: 100,000.
	MaxRuns int

	// given is what was set, by the setting's name; a parameter's key is that of its
	// setting, a dot and its own name. What is not there has its default, which
	// can be another in each run.
	given map[string]given
	gone  map[string]gaveWay
	notes []string

	givesAll bool // the protocols were given as "all"

	checked Run    // the last run whose workload was validated
	loading string // name of the spec file being loaded, if any
}

const (
	byDefault    source = iota
	byProperties        // a property file of YCSB's
	byFile              // a spec file
	byCaller            // the command's flags
)

// New returns the spec of the default comparison.
func New() *Spec { return &Spec{given: map[string]given{}, gone: map[string]gaveWay{}} }

// Set changes one setting, named as in a spec file, and goes before what a file that
// was loaded says. Several values are separated by commas, except in settings of KindText.
// Of parameters (param, workload-param) it sets the one that is named. The error names the
// setting, the value and what is allowed.
func (s *Spec) Set(name, value string) error { return s.set(name, value, byCaller, false) }

// Add is Set, but gives a setting one value more, or some. Each makes a run.
func (s *Spec) Add(name, value string) error { return s.set(name, value, byCaller, true) }

// Get returns a setting's value as text, several separated by commas, parameters by
// line. One that was not set has its default, "" where that depends on the run.
func (s *Spec) Get(name string) string {
	f, err := fieldNamed(name)
	if err != nil {
		return ""
	}
	if f.Kind != KindMap {
		if g, ok := s.given[name]; ok {
			return strings.Join(g.values, ",")
		}
		if f.Default == "" {
			return ""
		}
		return cmp.Or(s.formerDefault(name, &Run{}), f.Default)
	}
	return strings.Join(s.paramsGiven(f), "\n")
}

// Texts returns what must be added to a new spec, one text after another, for the setting to
// be what it is here: nothing where it was not given.
func (s *Spec) Texts(name string) []string {
	f, err := fieldNamed(name)
	switch g, given := s.given[name]; {
	case err != nil:
		return nil
	case f.Kind == KindMap:
		return s.paramsGiven(f)
	case given && (f.hasCommas() || f.Times):
		return slices.Clone(g.values)
	case given:
		return []string{strings.Join(g.values, ",")}
	}
	return nil
}

// AtDefault reports whether the runs are the same without what s says of a setting. Of one
// whose default depends on the run, every value that was set counts.
func (s *Spec) AtDefault(name string) bool {
	f, err := fieldNamed(name)
	if err != nil || !s.isGiven(name) {
		return err == nil && f.Kind != KindMap
	}
	return s.isDefaultEverywhere(f, s.Get(name)) && name != "requests" && name != "warmup"
}

// Expand validates the spec and returns its runs in the order in which they are
// reported: protocols beside each other for every other setting. Where what a file
// says cannot stand beside what was set later, it gives way, and Notes says so, as it
// does of runs that are skipped as incompatible. The error names the setting, the
// value and what is allowed.
func (s *Spec) Expand() ([]Run, error) {
	s.resolveYCSBSkew()
	runs, err := s.runs()
	for err != nil {
		if !s.giveWay(err) {
			return nil, s.withCommaNote(s.cause(err))
		}
		runs, err = s.runs()
	}
	s.noteMixE(runs)
	s.noteClassSweep()
	s.noteFormerDefaults(runs)
	s.noteUnusedByProtocol(runs)
	placeFiles(runs)
	return runs, nil
}

// runs are the runs of the spec as it is.
func (s *Spec) runs() ([]Run, error) {
	if s.isGiven("requests") && s.isGiven("duration") {
		return nil, clashf([]string{"duration", "requests"}, "duration: %s cannot be given with requests (%s): want one of them", s.brief("duration"), s.brief("requests"))
	}
	if err := s.checkRowParts(); err != nil {
		return nil, err
	}
	together, err := s.together()
	if err != nil {
		return nil, err
	}
	c := crossing{spec: s, fields: varying(), together: together}
	fewest := s.fewestRuns(together)
	if fewest > s.runLimit() {
		return nil, c.tooMany()
	}
	c.runs = make([]Run, 0, fewest)
	bases := s.bases(together)
	if len(bases) > 1 || s.variesByProtocol(c.fields) {
		c.seen = map[string]bool{}
	}
	for _, base := range bases {
		c.at = base.at
		if err := c.cross(base.Run, 0); err != nil {
			return nil, err
		}
	}
	if err := s.checkUsed(c.runs); err != nil {
		return nil, err
	}
	runs, skipped, err := skipIncompatible(s.selectRows(c.runs))
	if err != nil {
		return nil, err
	}
	if err := s.validate(runs); err != nil {
		return nil, err
	}
	for _, text := range skipped {
		s.note(text)
	}
	return runs, nil
}

// Notes returns remarks on what was set that has no effect, or gave way to something else.
func (s *Spec) Notes() []string { return s.notes }

func (s *Spec) note(text string) {
	if !slices.Contains(s.notes, text) {
		s.notes = append(s.notes, text)
	}
}
