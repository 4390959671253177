// Package spec parses and validates simulation settings, and expands sweeps into runs.
//
//	flags, YAML, YCSB properties, testbed configurations ─► Spec ─ Expand ─► []Run
//
// Create a [Spec] with [New], configure it with [Spec.Set] or [Spec.Load], and call
// [Spec.Expand] for one [Run] per combination of values. A Run fully determines a
// simulation; pass it to sim.Run. Its [Design], [Traffic], [Geography], [Log], [Faults] and [Length] interpret its settings.
//
// [Fields] is the single definition of the settings, from which the flags, JSON Schema, help
// and errors are derived. The comment of fieldTable in table.go says how to add one.
//
// # Implementation
//
// A Spec stores only the explicit assignments. Each step from text to runs has its own type:
//
//	yamlLoader     reads a spec file, and passes its entries to the parser
//	parser         turns text into assignments; inputFiles opens the files that they name
//	migration      drops the settings that no longer exist, and rewrites what has changed its meaning
//	sweep          enumerates the combinations of values
//	rowSweep       selects the runs of the named rows, and adds those that the rows set themselves
//	conditionals   supply settings to some runs, such as those of a testbed's configuration for one protocol
//	defaults       completes each run, and records its origin: which of its settings were given
//	upgrader       applies the defaults of an earlier release, which releases.go lists
//	usage          rejects settings that have no effect in any run
//	compatibility  finds runs whose components do not work together, which a sweep skips
//	validator      checks the remaining constraints on one run
//	overrides      drops a file's setting if it conflicts with a flag; the sweep is then repeated
//	printer        writes a Spec as YAML; commandLine writes a Run as a command
package spec

import (
	"io/fs"
	"maps"
	"slices"
	"strings"
	"sync"

	"interleave/internal/base/message"
	"interleave/internal/base/semver"
	"interleave/sim/spec/provenance"
	"interleave/sim/spec/testbed"
)

// Spec holds all settings of one comparison. Settings with several values are swept: there is one
// run for each combination. Create a Spec with New; the zero value is not usable.
type Spec struct {
	// Files contains the SQL and network files that settings name. If it is nil, they are read
	// from the file system.
	Files fs.FS
	// MaxRuns is the maximum number of runs; Expand returns ErrTooManyRuns for a larger sweep. 0 means 100,000,
	// which is also the highest possible limit.
	MaxRuns int

	given     assignments
	overrides overrides
	notes     notes
	migration migration
	workloads workloadCache
	unread    []string // the ignored settings of a testbed's configuration
	converted testbed.Origin
	// unselected has the spec file's parameters of the protocols that do not run. Expand moves them out of given.
	unselected assignments
	// Expand sets these for the named rows.
	rows     []namedRow
	rowIndex provenance.Rows
	// Expand also parses the setting conditional.
	conditionals conditionals
}

// Provenance returns what loading and expanding have found out about the sources of the settings.
func (s *Spec) Provenance() provenance.Record {
	return provenance.Record{
		Notes: s.notes.messages, Ambiguities: s.notes.readings, Testbed: s.converted, Ignored: append([]string(nil), s.unread...),
		Unselected: s.unselectedOwners(), Conditional: s.conditionalSettings(), Rows: s.rowIndex,
	}
}

// New returns the spec of the default comparison.
func New() *Spec { return &Spec{given: assignments{}, overrides: overrides{}} }

// Set changes one setting, named as in a spec file, and takes precedence over any loaded file.
// Several values are separated by commas, except in settings of KindText. For param and
// workload-param, it changes only the parameter that value names. The error names the setting, the
// value and what is allowed.
func (s *Spec) Set(name, value string) error { return s.parser(fromCaller).set(name, value, false) }

// Add is like Set, but appends to the values of earlier calls. Each value adds runs to the sweep.
func (s *Spec) Add(name, value string) error { return s.parser(fromCaller).set(name, value, true) }

// AddStored is Add for a setting of a link, which any release may have written. Like Load, it accepts the settings
// that no longer exist.
func (s *Spec) AddStored(name, value string) error {
	p := s.parser(fromCaller)
	p.migration = &s.migration
	return p.set(name, value, true)
}

// parser returns a parser that records its assignments in s, as coming from the given source.
func (s *Spec) parser(from source) *parser {
	return &parser{source: from, given: s.given, notes: &s.notes, files: inputFiles{fsys: s.Files, notes: &s.notes}}
}

// Get returns a setting's value as text. Several values are separated by commas, and parameters by
// newlines. A setting that was not set has its default, or "" if the default depends on the run.
func (s *Spec) Get(name string) string { return s.given.get(name) }

// Texts returns the arguments of the calls to Add that reproduce a setting in a new spec. It returns
// nil if the setting was not given.
func (s *Spec) Texts(name string) []string {
	f, err := fieldNamed(name)
	switch g, given := s.given[name]; {
	case err != nil:
		return nil
	case f.Kind == KindMap:
		return s.given.paramPairs(f)
	case given && (f.hasCommas() || f.Times):
		return slices.Clone(g.values)
	case given:
		return []string{strings.Join(g.values, ",")}
	}
	return nil
}

// AtDefault reports whether a setting can be left out: it is not given, or it has its usual default, and the runs
// would be the same without it.
func (s *Spec) AtDefault(name string) bool {
	f, err := fieldNamed(name)
	if err != nil || !s.given.has(name) {
		return err == nil && f.Kind != KindMap
	}
	if s.Get(name) != f.Default {
		return false
	}
	without := maps.Clone(s.given)
	delete(without, name)
	return slices.Equal(s.commandsUnder(maps.Clone(s.given)), s.commandsUnder(without))
}

// commandsUnder returns the commands of the runs that s would have under other assignments, which it may change. It
// returns nil if they are invalid.
func (s *Spec) commandsUnder(given assignments) (commands []string) {
	trial := Spec{Files: s.Files, MaxRuns: s.MaxRuns, given: given, overrides: overrides{}, workloads: s.workloads}
	runs, _ := trial.Expand()
	for i := range runs {
		commands = append(commands, runs[i].Command())
	}
	return commands
}

// Expand validates the spec and returns its runs in the order of the report, in which the protocol
// varies fastest. A setting from a file is dropped if it conflicts with one of higher precedence.
// Notes lists the dropped settings, and the runs that are skipped as incompatible. The error names
// the setting, the value and what is allowed.
func (s *Spec) Expand() ([]Run, error) {
	s.migrate()
	s.given.resolveUnlimited()
	resolveConvertedClasses(s.given, &s.notes)
	resolveYCSBSkew(s.given, s.overrides)
	s.notes.warnOfYCSBClient(s.given)
	runs, err := s.tryExpand()
	if err == nil && s.given.implyOracle(runs) {
		runs, err = s.tryExpand()
	}
	for err != nil {
		if note, ok := s.overrides.resolve(err, s.given); ok {
			s.notes.messages = append(s.notes.messages, message.Text(note))
		} else if !s.given.imply(err) {
			return nil, s.notes.explain(s.overrides.rootCause(err), s.given["workload"].values)
		}
		runs, err = s.tryExpand()
	}
	s.notes.warnOfMixE(runs)
	s.notes.warnOfClassSkew(runs)
	s.notes.warnOfShortDeadlines(runs)
	s.notes.warnOfClassSweep(s.given["classes"].values)
	s.notes.add(upgraderOf(s.given).notes(runs)...)
	s.noteFormerRules(runs)
	s.notes.add(usage{s.given, runs}.notes()...)
	s.notes.add(usage{s.given, runs}.phaseNotes()...)
	separateOutputFiles(runs)
	return runs, nil
}

// tryExpand returns the valid runs of the current assignments, without resolving conflicts.
func (s *Spec) tryExpand() ([]Run, error) {
	if s.given.has("requests") && s.given.has("duration") {
		return nil, conflictf([]string{"duration", "requests"}, "%s cannot be given with requests (%s): want one of them", s.given.brief("duration"), s.given.brief("requests"))
	}
	if err := s.given.checkPhaseLength(); err != nil {
		return nil, err
	}
	named, err := s.newRowSweep()
	if err != nil {
		return nil, err
	}
	sweep, err := newSweep(s.given, s.MaxRuns)
	if err != nil {
		return nil, err
	}
	s.conditionals = sweep.conditionals
	runs, err := sweep.expand()
	if err == nil {
		err = s.checkAutoSeeds(runs)
	}
	if err != nil {
		return nil, err
	}
	s.setAsideUnselected(runs)
	if named == nil {
		err = usage{s.given, runs}.check()
	} else {
		runs, err = named.expand(sweep)
	}
	if err != nil {
		return nil, err
	}
	runs, skipped, err := s.given.skipIncompatible(runs)
	if err != nil {
		return nil, err
	}
	idle := usage{s.given, runs}.paramNotes() // Merging would hide the causes.
	err = s.validate(runs)
	// A workload may refuse a value that it cannot use. Such a sweep is valid without those values.
	if err != nil {
		runs = s.mergeIdleRuns(runs)
		err = s.validate(runs)
	}
	if err != nil {
		return nil, err
	}
	for _, m := range sweep.notes.messages {
		s.notes.addf("%v", m)
	}
	s.notes.add(skipped...)
	if named != nil {
		s.notes.add(named.notesOn(runs)...)
		s.rowIndex.ByKey = sync.OnceValue(func() map[string]int { return named.byKey(runs) })
	}
	s.notes.add(idle...)
	return runs, nil
}

func (s *Spec) validate(runs []Run) error {
	for i := range runs {
		if err := validateRun(&runs[i], &s.workloads); err != nil {
			return err
		}
		// Releases up to 0.11.0 accepted such lengths, and their specs must still open.
		if err := runs[i].Faults().checkMeasured(); err != nil && semver.Compare(s.given.version(), "0.11.0") > 0 {
			return err
		}
	}
	return nil
}

// Notes returns warnings about the settings, such as those that have no effect or were overridden.
func (s *Spec) Notes() []string { return message.Strings(s.notes.messages) }
