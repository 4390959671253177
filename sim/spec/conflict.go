package spec

import (
	"errors"
	"fmt"
	"slices"
)

// clash is the error for settings each of which is allowed, and that cannot stand
// together. What a file says gives way to a flag that clashes with it; a clash within
// the flags, or within the file, is an error.
type clash struct {
	error
	yields []string // keys, of which the first that was set earlier gives way …
	to     []string // … to any of these that was set later
	unused bool     // has no effect, so that it is no fault in a file of somebody else's
}

// Unwrap returns what is said of the clash.
func (c *clash) Unwrap() error { return c.error }

// clashf is the error for settings of which each may give way to the others.
func clashf(keys []string, format string, args ...any) error {
	return &clash{error: fmt.Errorf(format, args...), yields: keys, to: keys}
}

// unusedf is the error for a setting that has no effect with another as it is. Either
// may give way.
func unusedf(key, other, format string, args ...any) error {
	keys := []string{key, other}
	return &clash{error: fmt.Errorf(format, args...), yields: keys, to: keys, unused: true}
}

// strangef is the error for a setting that what runs does not have: the workload, or
// the protocol. It goes with these, and they do not go for it.
func strangef(key, owner, format string, args ...any) error {
	return &clash{error: fmt.Errorf(format, args...), yields: []string{key}, to: []string{owner}, unused: true}
}

// gaveWay is what became of a setting of a file's.
type gaveWay struct {
	to  source
	why error
}

// sourceOf is who has the say over a setting: who gave it, or made it give way.
func (s *Spec) sourceOf(key string) source {
	if g, ok := s.given[key]; ok {
		return g.by
	}
	return s.gone[key].to
}

// giveWay takes back the first setting that has to give way for err not to be, and
// reports whether there is one.
func (s *Spec) giveWay(err error) bool {
	var c *clash
	if !errors.As(err, &c) {
		return false
	}
	for _, key := range c.yields {
		g, ok := s.given[key]
		if !ok {
			continue
		}
		for _, other := range c.to {
			by := s.sourceOf(other)
			if other == key || by <= g.by && !(c.unused && g.by == byProperties) {
				continue
			}
			s.notes = append(s.notes, fmt.Sprintf("ignoring %s from the %v: it conflicts with %s", s.describe(key), g.by, s.describe(other)))
			s.gone[key] = gaveWay{max(by, g.by), c}
			delete(s.given, key)
			return true
		}
	}
	return false
}

// cause is why the runs cannot be: where the default of a setting that gave way is no
// better than what it was, that is the fault.
func (s *Spec) cause(err error) error {
	var c *clash
	if errors.As(err, &c) {
		for _, key := range slices.Concat(c.yields, c.to) {
			if g, ok := s.gone[key]; ok {
				return g.why
			}
		}
	}
	return err
}
