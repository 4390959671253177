package labs

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// selector is a parsed entry of Table.Values.
type selector struct{ name, argument, heading string }

func (t Table) selectors() ([]selector, error) {
	if len(t.Values) == 0 {
		return nil, errors.New("no values: want a list such as [waits, errors]")
	}
	var all []selector
	for _, text := range t.Values {
		s, err := parseSelector(text)
		if err != nil {
			return nil, err
		}
		all = append(all, s)
	}
	return all, nil
}

func parseSelector(text string) (selector, error) {
	source, heading, _ := strings.Cut(text, " as ")
	name, argument, _ := strings.Cut(source, " ")
	v, ok := values[name]
	if !ok {
		return selector{}, fmt.Errorf("value %q: want one of %s", text, strings.Join(slices.Sorted(maps.Keys(values)), ", "))
	}
	if (argument == "") != (v.argument == "") {
		return selector{}, fmt.Errorf("value %q: want %s [as HEADING]", text, strings.TrimSpace(name+" "+v.argument))
	}
	return selector{name, argument, cmp.Or(heading, source)}, nil
}

// cell returns the selected value, or "" if it does not apply to the case.
func (s selector) cell(o *Outcome) string {
	v, r := values[s.name], o.result
	switch {
	case v.outcome != nil:
		return v.outcome(o, s.argument)
	case r == nil:
		return ""
	case r.sessions != nil && v.sessions != nil:
		return v.sessions(r.sessions, s.argument)
	case r.schedule != nil && v.schedule != nil:
		return v.schedule(r.schedule, s.argument)
	case r.run != nil && v.run != nil:
		return v.run(r.run)
	default:
		return ""
	}
}

// selects reports whether any table or condition has the named value.
func (l *Lab) selects(name string) bool {
	if l.Predict.hasCondition(func(c condition) bool { return c.value.name == name }) {
		return true
	}
	return slices.ContainsFunc(l.Tables, func(t Table) bool {
		all, _ := t.selectors() // validated by Open
		return slices.ContainsFunc(all, func(s selector) bool { return s.name == name })
	})
}

// checkValues rejects a value that applies to no case, which usually has a misspelt argument.
func (l *Lab) checkValues(all []Outcome) error {
	for i, t := range l.Tables {
		selectors, _ := t.selectors() // validated by Open
		for j, s := range selectors {
			if !slices.ContainsFunc(all, func(o Outcome) bool { return s.cell(&o) != "" }) {
				return fmt.Errorf("table %d: value %q applies to no case: want %s", i+1, t.Values[j], s.requirement())
			}
		}
	}
	if l.Predict != nil {
		if err := l.Predict.checkValues(all); err != nil {
			return fmt.Errorf("predict: %w", err)
		}
	}
	return nil
}

// requirement describes a case to which the value applies.
func (s selector) requirement() string {
	switch v := values[s.name]; {
	case s.name == "show":
		return fmt.Sprintf("a show query with a column %q", s.argument)
	case s.name == "measured":
		return "a case with measured values"
	case s.name == "counter":
		return fmt.Sprintf("a run case, and a registered counter in place of %q", s.argument)
	case s.name == "log":
		return "a run case with sql"
	case strings.HasSuffix(s.name, "-phase"):
		return fmt.Sprintf("a schedule with transaction %q, under an optimistic protocol", s.argument)
	case v.argument == "TRANSACTION":
		return fmt.Sprintf("a schedule with transaction %q", s.argument)
	case v.argument == "SESSION":
		return fmt.Sprintf("a steps case with session %q and one interleaving", s.argument)
	case v.sessions != nil:
		return "a steps case with one interleaving"
	case v.schedule != nil:
		return "a schedule or run case"
	default:
		return "a run case"
	}
}
