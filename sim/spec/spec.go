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
	"fmt"
	"io/fs"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"interleave/internal/base/input"
	"interleave/internal/base/units"
	"interleave/sim/rng"
	"interleave/txnproto"
	"interleave/workloads"
	"interleave/workloads/pgbench"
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

// given is what a setting was set to: one value, or those that make several runs.
type given struct {
	values []string
	by     source
}

// source is who has set a setting. What a later one says goes before an earlier one's.
type source uint8

const (
	byDefault    source = iota
	byProperties        // a property file of YCSB's
	byFile              // a spec file
	byCaller            // the command's flags
)

// String names the source in a note.
func (s source) String() string {
	return [...]string{"defaults", "YCSB file", "spec file", "flags"}[s]
}

// New returns the spec of the default comparison.
func New() *Spec { return &Spec{given: map[string]given{}, gone: map[string]gaveWay{}} }

// Set changes one setting, named as in a spec file, and goes before what a file that
// was loaded says. Several values are separated by commas, except in settings of KindText.
// Of parameters (param, workload-param) it sets the one that is named. The error names the
// setting, the value and what is allowed.
func (s *Spec) Set(name, value string) error { return s.set(name, value, byCaller, false) }

// Add is Set, but gives a setting one value more, or some. Each makes a run.
func (s *Spec) Add(name, value string) error { return s.set(name, value, byCaller, true) }

func (s *Spec) set(name, value string, by source, more bool) error {
	return s.setAll(name, []string{value}, by, more)
}

// setAll is set for a text, or for the entries of a list in a spec file.
func (s *Spec) setAll(name string, texts []string, by source, more bool) error {
	f, err := fieldNamed(name)
	if err != nil {
		return err
	}
	var values []string
	for _, text := range texts {
		if !f.About || name == versionName {
			text = input.Unquote(text)
		} else {
			text = strings.Join(strings.Fields(text), " ") // a file may break its lines
		}
		switch {
		case text == "":
			// What an unset variable of a shell leaves: it must not count as not given.
			return f.bad(text)
		case strings.ContainsFunc(text, steersTerminals):
			return fmt.Errorf("%s: %q has control characters: want %s without them", name, text, f.Allowed())
		case text == "-" && name == "data-dir":
			return f.bad(text)
		case name == versionName:
			return s.setVersion(text, by)
		case name == "ycsb-file":
			return s.loadYCSB(text)
		case name == pgbench.ScriptsName || name == pgbench.SchemaName:
			if err := s.setSQL(f, text, by, more); err != nil {
				return err
			}
			more = true
			continue
		case f.Kind == KindMap:
			param, value, ok := strings.Cut(text, "=")
			if !ok {
				return f.bad(text)
			}
			return s.setParam(f, param, []string{value}, by, more)
		}
		if values, err = s.appendValues(values, f, text); err != nil {
			return err
		}
	}
	if values == nil { // they have been given one by one
		return nil
	}
	if err := s.give(name, name, values, by, more && f.Many); err != nil {
		return err
	}
	if name == "protocol" {
		s.givesAll = len(texts) == 1 && strings.EqualFold(input.Unquote(strings.TrimSpace(texts[0])), "all")
		s.pinAll()
	}
	return nil
}

// steersTerminals reports characters that a terminal obeys instead of showing them. A spec
// comes from somebody else, and some of its texts are printed as they are.
func steersTerminals(c rune) bool { return unicode.IsControl(c) && !unicode.IsSpace(c) }

// give gives the setting under key its values, or more to those from the same source.
func (s *Spec) give(name, key string, values []string, by source, more bool) error {
	g := s.given[key]
	if g.by != by || !more {
		g = given{by: by}
	}
	g.values = slices.Concat(g.values, values)
	if err := checkDistinct(name, g.values); err != nil {
		return err
	}
	s.given[key] = g
	return nil
}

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

func (s *Spec) isGiven(name string) bool { _, ok := s.given[name]; return ok }

// valuesIn returns the values that f takes in the runs that are as r is so far.
func (s *Spec) valuesIn(f *Field, r *Run) []string {
	if g, ok := s.given[f.Name]; ok {
		return g.values
	}
	if d := s.formerDefault(f.Name, r); d != "" {
		return f.list(d)
	}
	if f.Name == "duration" {
		if d := s.durationOfPlans(r); d != "" {
			return []string{d}
		}
	}
	if one, ok := oneServer[f.Name]; ok && r.runsSQL() && !s.asksForMore() {
		return []string{one}
	}
	if d := f.defaultIn(r); d != "" {
		if f.Name == "distribution" {
			d = s.tunable(d)
		}
		return f.list(d)
	}
	return nil
}

// oneServer is what runs SQL, unless one of these settings is given another value, or replicas.
var oneServer = map[string]string{"shards": "1", "machines": "1", "replication": "none"}

// asksForMore reports whether more than one server is asked for.
func (s *Spec) asksForMore() bool {
	for name, one := range oneServer { // order: any will do
		if g, ok := s.given[name]; ok && !slices.Equal(g.values, []string{one}) {
			return true
		}
	}
	_, ok := s.given["replicas"]
	return ok
}

// onOneServer reports whether the run is as SQL is run where nobody asks for more machines.
func (r *Run) onOneServer() bool {
	return r.runsSQL() && r.Shards == 1 && r.Machines == 1 && r.Replication == "none"
}

// mostForPrecision is how many requests a run may take until it is as precise as it should be.
const mostForPrecision = 200_000

// defaultIn is the default in the runs that are as r is so far: workloads made for a
// number of clients or requests have it, and a core mix has its distribution.
func (f *Field) defaultIn(r *Run) string {
	if d := r.protocolDefault(f.Name); d != "" {
		return d
	}
	return f.commonDefaultIn(r)
}

// commonDefaultIn is defaultIn for a protocol without defaults of its own.
func (f *Field) commonDefaultIn(r *Run) string {
	own := 0
	switch f.Name {
	case "clients":
		own = workloadInfo(r.Workload).Clients
	case "requests":
		own = workloadInfo(r.Workload).Requests
		switch {
		case r.PerClient > 0:
			own = r.FiniteRequests()
		case own > 0:
		case r.Precision > 0:
			own = mostForPrecision
		default:
			own = r.requestsOfClients()
		}
	case "warmup":
		if workloadInfo(r.Workload).Requests > 0 || r.PerClient > 0 {
			return "0s" // or the work would be done before it is counted
		}
		if w := r.warmupOfClients(); w > 0 {
			return units.Duration(w)
		}
	case "clock-skew":
		return r.defaultClockSkew()
	case "logic":
		if r.runsSQL() {
			return "node" // a server runs the statements
		}
	case "distribution":
		if d := workloads.CoreDistribution(r.WorkloadParam["mix"]); d != "" {
			return d
		}
	}
	if own > 0 {
		return strconv.Itoa(own)
	}
	return f.Default
}

// complete gives a run whose settings are chosen the rest: parameters of its own, and
// nothing that it has no use for.
func (r *Run) complete() error {
	if r.Duration > 0 {
		r.Requests = 0
	}
	if err := r.dropUnused(); err != nil {
		return err
	}
	return r.takeParams()
}

// Notes returns remarks on what was set that has no effect, or gave way to something else.
func (s *Spec) Notes() []string { return s.notes }

func (s *Spec) note(text string) {
	if !slices.Contains(s.notes, text) {
		s.notes = append(s.notes, text)
	}
}

// uses reports whether the run's workload has the parameter name, and its
// distribution too when it is one of a distribution's.
func (r *Run) uses(name string) bool {
	if !hasParam(workloadParams(r.Workload), name) {
		return false
	}
	owners := distributionsWith(name)
	return len(owners) == 0 || slices.Contains(owners, r.WorkloadParam["distribution"]) ||
		!hasParam(workloadParams(r.Workload), "distribution") // the name then has another meaning
}

// distributionsWith names the distributions of keys that have the parameter name.
func distributionsWith(name string) []string { return distributionsBy[name] }

// distributionsBy is by parameter: laying out the runs of a sweep asks for it often.
var distributionsBy = func() map[string][]string {
	by := map[string][]string{}
	for _, c := range rng.Choosers() {
		for _, p := range c.Params {
			by[p.Name] = append(by[p.Name], c.Name)
		}
	}
	return by
}()

func hasParam(defs []txnproto.Param, name string) bool {
	for i := range defs { // ContainsFunc would copy each, which is slow for a large sweep
		if defs[i].Name == name {
			return true
		}
	}
	return false
}
