package spec

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/units"
)

// given is what a setting was set to: one value, or those that make several runs.
type given struct {
	values []string
	by     source
}

// source is who has set a setting. What a later one says goes before an earlier one's.
type source uint8

// String names the source in a note.
func (s source) String() string {
	return [...]string{"defaults", "YCSB file", "spec file", "flags"}[s]
}

func (s *Spec) isGiven(name string) bool { _, ok := s.given[name]; return ok }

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

// keysOf returns the keys of the parameters given under f, sorted.
func (s *Spec) keysOf(f *Field) []string {
	return slices.DeleteFunc(sortedKeys(s.given), func(k string) bool { return !strings.HasPrefix(k, f.Name+".") })
}

// paramsGiven returns the parameters given under f as name=value, each value apart.
func (s *Spec) paramsGiven(f *Field) []string {
	var all []string
	for _, k := range s.keysOf(f) {
		for _, v := range s.given[k].values {
			all = append(all, strings.TrimPrefix(k, f.Name+".")+"="+v)
		}
	}
	return all
}

// givesParam reports whether the spec sets a parameter, which is named PROTOCOL.NAME.
func (s *Spec) givesParam(name string) bool {
	_, short, _ := strings.Cut(name, ".")
	return s.isGiven("param."+name) || s.isGiven("param."+short)
}

// describe writes a setting with its value.
func (s *Spec) describe(key string) string {
	if name, param, ok := strings.Cut(key, "."); ok {
		return name + " " + param + "=" + s.brief(key)
	}
	return strings.TrimSpace(key + " " + s.brief(key))
}

// brief writes the values of a setting or parameter for a message.
func (s *Spec) brief(key string) string {
	if g, ok := s.given[key]; ok {
		return units.Values(g.values)
	}
	return s.Get(key)
}

func checkDistinct(name string, values []string) error {
	seen := make(map[string]bool, len(values))
	for _, v := range values {
		if seen[v] {
			return fmt.Errorf("%s: %q is given twice", name, v)
		}
		seen[v] = true
	}
	return nil
}
