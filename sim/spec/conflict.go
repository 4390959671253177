package spec

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/settingtable"
)

// conflict is the error for settings that are valid individually, but not together. If one of them
// comes from a source of lower precedence, it is overridden. A conflict within the flags, or within
// the file, is reported.
type conflict struct {
	error
	overridable []string // keys that may be dropped, in order of preference
	overriders  []string // keys that may override those in overridable
	// unused means that a setting merely has no effect. Such a setting is dropped without an error if it comes
	// from a YCSB property file or a testbed, since that file was written for another program.
	unused bool
	unmet  *settingtable.Requirement // the requirement of an unused setting that no run meets, if that is the cause
}

// Unwrap returns the underlying error.
func (c *conflict) Unwrap() error { return c.error }

// conflictOf returns a conflict in which any of the keys may override another.
func conflictOf(keys []string, err error) error {
	return &conflict{error: err, overridable: keys, overriders: keys}
}

// conflictf is like conflictOf, with an error that begins with the setting of the first key.
func conflictf(keys []string, format string, args ...any) error {
	return conflictOf(keys, errorInKey(keys[0], format, args...))
}

// errorInKey is message.ErrorIn for a key of assignments, which may be that of a parameter.
func errorInKey(key, format string, args ...any) error {
	setting, _, _ := strings.Cut(key, ".")
	return message.ErrorIn(setting, format, args...)
}

// unusedf returns the conflict for a setting that has no effect with the value of another. Either may
// override the other.
func unusedf(key, other, format string, args ...any) *conflict {
	keys := []string{key, other}
	return &conflict{error: errorInKey(key, format, args...), overridable: keys, overriders: keys, unused: true}
}

// inapplicablef returns the conflict for a setting that does not apply to its owner, which is the
// workload or the protocol. The owner may override the setting, but not the reverse.
func inapplicablef(key, owner, format string, args ...any) error {
	return inapplicable(key, owner, errorInKey(key, format, args...))
}

// inapplicable is like inapplicablef, for an error that already names the setting.
func inapplicable(key, owner string, err error) error {
	return &conflict{error: err, overridable: []string{key}, overriders: []string{owner}, unused: true}
}

// overrides records the settings that were dropped to resolve conflicts, by key.
type overrides map[string]override

// override records why a setting from a file was dropped.
type override struct {
	source source // of the setting that overrode it
	cause  error
}

// resolve tries to resolve the conflict err by removing a setting of lower precedence from given. It
// returns a note for the user, and reports whether it removed one.
func (o overrides) resolve(err error, given assignments) (note string, ok bool) {
	c, ok := errors.AsType[*conflict](err)
	if !ok {
		return "", false
	}
	for _, key := range c.overridable {
		if !given.has(key) {
			continue
		}
		own := given[key].source
		for _, other := range c.overriders {
			// A setting that was itself dropped has the precedence of the one that overrode it.
			theirs := o[other].source
			if given.has(other) {
				theirs = given[other].source
			}
			if other == key || theirs <= own && !(c.unused && own <= fromYCSBFile) {
				continue
			}
			note = fmt.Sprintf("ignoring %s from the %v: it conflicts with %s", given.describe(key), own, given.describe(other))
			o[key] = override{max(theirs, own), c}
			delete(given, key)
			return note, true
		}
	}
	return "", false
}

// rootCause returns the error to report for err. If err involves a setting that was dropped, then falling back
// to that setting's default did not help, so rootCause returns the original conflict.
func (o overrides) rootCause(err error) error {
	if c, ok := errors.AsType[*conflict](err); ok {
		for _, key := range slices.Concat(c.overridable, c.overriders) {
			if dropped, ok := o[key]; ok {
				return dropped.cause
			}
		}
	}
	return err
}
