package spec

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"interleave/internal/base/input"
	"interleave/internal/base/names"
	"interleave/workloads/pgbench"
)

// parser turns the text from one source into assignments. It checks each value on its own;
// constraints between settings are checked when the spec is expanded.
type parser struct {
	source source
	given  assignments
	notes  *notes
	files  inputFiles
	// migration is nil unless the text is stored, and so may be from an earlier release.
	migration *migration
}

// set assigns a value, a list or a range to a setting. With add, it keeps the earlier values from
// the same source.
func (p *parser) set(name, value string, add bool) error {
	return p.setAll(name, []string{value}, add)
}

// setKey assigns a value to a key of assignments: a setting, param.NAME or workload-param.NAME.
func (p *parser) setKey(key, value string) error {
	if name, param, ok := strings.Cut(key, "."); ok {
		key, value = name, param+"="+value
	}
	return p.set(key, value, false)
}

// setAll is like set for several texts, such as the entries of a YAML list.
func (p *parser) setAll(name string, texts []string, add bool) error {
	name = names.Resolve(name)
	if p.migration != nil {
		if texts = p.migration.withoutRetired(name, texts, p.notes); len(texts) == 0 {
			return nil
		}
	}
	f, err := fieldNamed(name)
	if err != nil {
		return err
	}
	var values []string
	for _, text := range texts {
		if !f.About || name == versionName {
			text = input.Unquote(text)
		} else {
			text = strings.Join(strings.Fields(text), " ") // a file may wrap long text
		}
		switch {
		case text == "":
			// An empty value usually comes from an unset shell variable, so it must not select the default.
			return f.invalid(text)
		case strings.ContainsFunc(text, isTerminalControl):
			return fmt.Errorf("%s: %q has control characters: want %s without them", name, text, f.Allowed())
		case text == "-" && name == "data-dir":
			return f.invalid(text)
		case name == versionName:
			return p.given.setVersion(text, p.source)
		case name == "ycsb-file":
			return p.loadYCSB(text)
		case name == pgbench.ScriptsName || name == pgbench.SchemaName:
			if err := p.setSQL(f, text, add); err != nil {
				return err
			}
			add = true
			continue
		case f.Kind == KindMap:
			key, value, ok := strings.Cut(text, "=")
			if !ok {
				return f.invalid(text)
			}
			return p.setParam(f, key, []string{value}, add)
		}
		if values, err = p.appendValues(values, f, text); err != nil {
			return err
		}
	}
	if values == nil { // setSQL has already assigned the values
		return nil
	}
	if name == togetherName {
		for i, v := range values {
			values[i] = names.Resolve(v)
		}
	}
	if name == subjectToName { // its conditions must all hold
		if earlier := p.given[name]; add && earlier.source == p.source {
			values = slices.Concat(earlier.values, values)
		}
		values = []string{strings.Join(values, " and ")}
	}
	if err := p.given.assign(name, name, values, p.source, add && f.Many); err != nil {
		return err
	}
	if all := p.given[name].values; name == seedName && len(all) > 1 && slices.Contains(all, autoSeeds) {
		return fmt.Errorf("%s: auto cannot be one of several values: want only auto, or only numbers", name)
	}
	if name == "protocol" {
		protocols := p.given[name]
		protocols.all = len(texts) == 1 && strings.EqualFold(input.Unquote(strings.TrimSpace(texts[0])), "all")
		p.given[name] = protocols
		p.given.resolveAll()
	}
	return nil
}

// isTerminalControl reports whether a terminal would interpret c instead of displaying it. Spec files
// are untrusted, and some of their text is printed verbatim.
func isTerminalControl(c rune) bool { return unicode.IsControl(c) && !unicode.IsSpace(c) }

// appendValues parses text as values of f and appends them. It warns of ambiguous input.
func (p *parser) appendValues(values []string, f *Field, text string) ([]string, error) {
	text, err := p.embedMatrices(f, text)
	if err != nil {
		return nil, err
	}
	parsed, err := f.parseValues(text)
	if err == nil {
		err = checkDistinct(names.Shown(f.Name), parsed)
	}
	if len(values)+len(parsed) > maxRuns {
		return nil, f.tooManyValues()
	}
	p.notes.warnOfDots(f, text)
	p.notes.warnOfOtherCode(f, text)
	if err == nil && f.takesDists() {
		p.notes.warnOfConstants(f, text, parsed)
	}
	return append(values, parsed...), p.notes.warnOfCommas(f, text, parsed, err)
}
