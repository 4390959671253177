package spec

import (
	"fmt"
	"strings"
	"unicode"

	"interleave/internal/base/input"
	"interleave/workloads/pgbench"
)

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

// appendValues appends the values that text has for f.
func (s *Spec) appendValues(values []string, f *Field, text string) ([]string, error) {
	text, err := s.embedMatrices(f, text)
	if err != nil {
		return nil, err
	}
	more, err := f.valuesIn(text)
	if err == nil {
		err = checkDistinct(f.Name, more)
	}
	if len(values)+len(more) > maxRuns {
		return nil, f.tooManyValues()
	}
	s.warnOfDots(f, text)
	if err == nil && f.takesDists() {
		s.warnOfConstants(f, text, more)
	}
	return append(values, more...), s.warnOfCommas(f, text, more, err)
}
