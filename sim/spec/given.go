package spec

import (
	"slices"
	"strconv"
)

// An origin records where the values of a run come from. A value alone cannot tell: a user may give the value that is
// the default anyway, and a spec may supply an unusual one that nobody gave, such as the default of an earlier release.
//
// The origin mostly belongs to the experiment, and not to the simulation: two runs that differ only in it have the same
// identity, and share a stored result. The exceptions are the settings in loadDependentSettings.
//
// Copies of a run share the contents of its origin, so these are replaced and never modified.
type origin struct {
	// given names the settings that the spec assigned, or that were passed to Run.Set.
	given []string
	// completed is the run as its spec completed it, or nil if it has no spec. Where the run differs from it, a program
	// has assigned a field.
	completed *Run
}

// Given returns the names of the settings that the user or a program chose for the run, in the order of RunSettings.
// A setting that a spec or Run.Set gave counts even if its value equals the default, or if the run does not use it. The
// names param and workload-param stand for all parameters that have no setting of their own.
//
// A run that was read from JSON has lost its origin, so its given settings are those that differ from their defaults.
func (r *Run) Given() []string {
	c := commandLine{run: r, defaultOf: (*Field).defaultIn}
	return fieldTable.names(func(f *Field) bool {
		if r.origin.gives(f.Name) {
			return !f.Outside
		}
		value, completed := f.get(r), r.origin.completed
		isAssigned := completed == nil || value != f.get(completed)
		return isAssigned && c.needsFlag(f, value)
	})
}

// newOrigin returns the origin of a complete run, whose values are all defaults except those of the given settings.
func newOrigin(r *Run, given []string) origin {
	completed := r.Clone()
	completed.origin = origin{}
	return origin{given, &completed}
}

func (o *origin) gives(setting string) bool { return slices.Contains(o.given, setting) }

func (o *origin) give(setting string) {
	if !o.gives(setting) {
		o.given = append(slices.Clip(o.given), setting)
	}
}

// forget makes a setting count as not given, after it has been reset to its default.
func (o *origin) forget(setting string) {
	if o.gives(setting) {
		o.given = slices.DeleteFunc(slices.Clone(o.given), func(name string) bool { return name == setting })
	}
}

// givenSettings returns the names of the settings that the assignments give. It leaves out those that only narrow a
// sweep to one of its default values.
func (a assignments) givenSettings() []string {
	isGiven := func(key string) bool { return a[key].source > fromDefault }
	return fieldTable.names(func(f *Field) bool {
		return !f.Outside && (isGiven(f.Name) || slices.ContainsFunc(a.paramKeys(f), isGiven))
	})
}

// loadDependentSettings names the settings whose defaults depend on the number of clients. If a search chooses that number later,
// such a default follows it, whereas the same value holds if it was given. Those are two different runs, so their
// commands, identities and JSON must differ.
var loadDependentSettings = []string{maxOpenName, extendWarmup, extendRequests}

// hasProvisionalDefault reports whether f is in loadDependentSettings, and has its default in a run whose number of clients is still open.
func (f *Field) hasProvisionalDefault(r *Run) bool {
	switch f.Name {
	case maxOpenName:
		return r.AddsClients() && f.get(r) == strconv.Itoa(openLimitFor(r.Clients))
	case extendWarmup:
		return r.Peak && r.Length().ExtendsWarmup() && f.get(r) == f.defaultIn(r)
	case extendRequests:
		return r.Peak && r.Length().ExtendsRequests() && f.get(r) == f.defaultIn(r)
	default:
		return false
	}
}

// followsLoad reports whether the value of f in r will change with the number of clients.
func (f *Field) followsLoad(r *Run) bool {
	return f.hasProvisionalDefault(r) && !r.origin.gives(f.Name)
}

// isPinned reports whether the value of f in r would change with the number of clients, had it not been given.
func (f *Field) isPinned(r *Run) bool { return f.hasProvisionalDefault(r) && r.origin.gives(f.Name) }
