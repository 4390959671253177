package spec

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"interleave/internal/base/names"
	"interleave/internal/base/shell"
)

const conditionalName, conditionalArrow = "conditional", "=>"

const conditionalSyntax = "NAME=VALUE ... => NAME=VALUE ..., such as protocol=aria => cpus=4 param.aria.batch-size=32"

// A conditional is an entry of the setting of that name. It supplies settings that the spec does not give, but only to
// the runs that meet its conditions. A saved spec and a link need it to hold a testbed's configuration, which is converted
// for each row of a sweep.
type conditional struct {
	when point
	then assignments // one value for each key
}

// A point has one value for each of some keys of assignments. The empty value means that the key is not given.
type point map[string]string

// text returns the values of some keys as NAME=VALUE words.
func (p point) text(keys []string) string {
	words := make([]string, len(keys))
	for i, key := range keys {
		if words[i] = names.Shown(key) + "="; p[key] != "" {
			words[i] += shell.Quote(p[key])
		}
	}
	return strings.Join(words, " ")
}

// String returns the entry as a spec file has it.
func (c conditional) String() string {
	values := point{}
	for _, key := range sortedKeys(c.then) {
		values[key] = c.then[key].values[0]
	}
	return c.when.text(sortedKeys(c.when)) + " " + conditionalArrow + " " + values.text(sortedKeys(values))
}

func parseConditional(text string, from source) (c conditional, err error) {
	words := shell.Split(text)
	arrow := slices.Index(words, conditionalArrow)
	if arrow < 1 || arrow == len(words)-1 {
		return c, fmt.Errorf("want %s", conditionalSyntax)
	}
	c = conditional{point{}, assignments{}}
	for i, word := range slices.Delete(words, arrow, arrow+1) {
		key, value, err := parseConditionalWord(word)
		_, isCondition := c.when[key]
		switch {
		case err != nil:
			return c, err
		case i < arrow && isCondition, c.then.has(key):
			return c, fmt.Errorf("%s is given twice", names.Shown(key))
		case i < arrow:
			c.when[key] = value
		case key == "protocol" || key == "seed":
			return c, fmt.Errorf("%s cannot be conditional: want it as a key of the spec", key)
		case value == "":
			return c, fmt.Errorf("%s has no value: want NAME=VALUE", names.Shown(key))
		default:
			c.then[key] = assignment{values: []string{value}, source: from}
		}
	}
	return c, nil
}

// parseConditionalWord returns the key of assignments and the canonical value of NAME=VALUE.
func parseConditionalWord(word string) (key, value string, err error) {
	key, value, hasValue := strings.Cut(word, "=")
	key = names.Resolve(key)
	setting, _, isParam := strings.Cut(key, ".")
	switch f, err := fieldNamed(setting); {
	case err != nil:
		return "", "", err
	case !hasValue || f.Outside || f.embedded || isParam != (f.Kind == KindMap):
		return "", "", fmt.Errorf("%.80q is not allowed: want NAME=VALUE for a setting of a run, param.NAME or workload-param.NAME", word)
	case value == "":
		return key, "", nil
	}
	p := parser{given: assignments{}, notes: &notes{}}
	p.files = inputFiles{fsys: noFiles{}, notes: p.notes}
	if err := p.setKey(key, value); err != nil {
		return "", "", err
	}
	keys := sortedKeys(p.given)
	if len(keys) != 1 || len(p.given[keys[0]].values) != 1 {
		return "", "", fmt.Errorf("%.80q is a list: want one value, and another entry for each further value", word)
	}
	return keys[0], p.given[keys[0]].values[0], nil
}

type conditionals []conditional

// conditionals returns the entries without the settings that are given, which take precedence.
func (a assignments) conditionals() (all conditionals, _ error) {
	if !a.has(conditionalName) {
		return nil, nil
	}
	for _, text := range a[conditionalName].values {
		c, err := parseConditional(text, a[conditionalName].source)
		if err != nil {
			return nil, fmt.Errorf("%s: %.80q: %w", conditionalName, text, err)
		}
		all = append(all, c)
	}
	return all.without(func(key string) bool {
		return a.has(a.keyFor(key)) || key == "requests" && a.has("duration") || key == "duration" && a.has("requests")
	}), nil
}

// without removes some settings from the entries, and then the entries that have none left.
func (all conditionals) without(dropped func(key string) bool) conditionals {
	return slices.DeleteFunc(all, func(c conditional) bool {
		maps.DeleteFunc(c.then, func(key string, _ assignment) bool { return dropped(key) }) // order: each key is tested independently
		return len(c.then) == 0
	})
}

func (a assignments) setConditionals(all conditionals, from source) {
	delete(a, conditionalName)
	entry := assignment{source: from}
	for _, c := range all {
		entry.values = append(entry.values, c.String())
		a[conditionalName] = entry
	}
}

// keys returns the sorted keys that the conditions test, and those that the entries supply.
func (all conditionals) keys() (tested, supplied []string) {
	when, then := point{}, assignments{}
	for _, c := range all {
		maps.Copy(when, c.when)
		maps.Copy(then, c.then)
	}
	return sortedKeys(when), sortedKeys(then)
}

// at returns the settings that the entries supply at a point. A later entry takes precedence.
func (all conditionals) at(p point) assignments {
	supplied := assignments{}
	for _, c := range all {
		met := true
		for key, value := range c.when { // order: all conditions must hold
			met = met && p[key] == value
		}
		if met {
			maps.Copy(supplied, c.then)
		}
	}
	return supplied
}

// valuesOf returns the values that a key has in the points of the assignments.
func (a assignments) valuesOf(key string) []string {
	switch key = a.keyFor(key); {
	case a.has(key):
		return a[key].values
	case key == "protocol":
		return strings.Split(a.get(key), ",")
	default:
		return []string{""}
	}
}

// points returns every combination of the values of some keys.
func (w *sweep) points(keys []string) ([]point, error) {
	points := []point{{}}
	for _, key := range keys {
		values := w.given.valuesOf(key)
		if len(points) > w.limit/len(values) {
			return nil, w.tooMany()
		}
		var next []point
		for _, p := range points {
			for _, value := range values {
				p[key] = value
				next = append(next, maps.Clone(p))
			}
		}
		points = next
	}
	return points, nil
}

// expandConditional expands the runs of each point of the conditions with its own settings, and merges them in the order
// of an ordinary sweep.
func (w *sweep) expandConditional(all conditionals) ([]Run, error) {
	tested, _ := all.keys()
	points, err := w.points(tested)
	if err != nil {
		return nil, err
	}
	type placed struct {
		run  *Run
		path []int
	}
	supplied := assignments{"protocol": {values: w.given.valuesOf("protocol")}} // The notes name the protocols.
	var merged []placed
	seen := map[string]bool{}
	for _, p := range points {
		given := all.at(p)
		maps.Copy(supplied, given)
		maps.Copy(given, w.given)
		part := sweep{given: given, defaults: defaultsOf(given), limit: w.limit, fields: w.fields, together: w.together, notes: w.notes, only: point{}}
		for _, key := range tested {
			part.only[w.given.keyFor(key)] = p[key]
		}
		if err := part.crossRoots(); err != nil {
			return nil, err
		}
		w.notes = part.notes
		for i := range part.runs {
			if command := part.runs[i].Command(); !seen[command] { // A run need not use a tested setting.
				seen[command] = true
				merged = append(merged, placed{&part.runs[i], part.paths[i]})
			}
		}
		if len(merged) > w.limit {
			return nil, w.tooMany()
		}
	}
	slices.SortStableFunc(merged, func(a, b placed) int { return slices.Compare(a.path, b.path) })
	for _, m := range merged {
		w.runs = append(w.runs, *m.run)
	}
	if w.given[conditionalName].source != fromTestbed { // A conversion has its own notes.
		w.noteUncovered(all)
		for _, err := range (usage{supplied, w.runs}).unused() {
			w.notes.addf("%s: ignoring %v", conditionalName, err)
		}
		w.notes.add(usage{supplied, w.runs}.paramNotes()...)
	}
	return w.runs, nil
}

// noteUncovered notes the values that no condition names, such as those that a flag adds to a saved spec.
func (w *sweep) noteUncovered(all conditionals) {
	tested, _ := all.keys()
	for _, key := range tested {
		var testing conditionals
		named := map[string]bool{}
		for _, c := range all {
			if value, ok := c.when[key]; ok {
				named[value] = true
				testing = append(testing, c)
			}
		}
		others := slices.DeleteFunc(slices.Clone(w.given.valuesOf(key)), func(value string) bool { return named[value] })
		if _, supplied := testing.keys(); len(others) > 0 {
			w.notes.addf("%s has no entry for %s, so these settings may have their defaults there: %s",
				conditionalName, assignments{key: {values: others}}.describe(key), strings.Join(names.AllShown(supplied), ", "))
		}
	}
}

func (s *Spec) conditionalSettings() (all []string) {
	_, supplied := s.conditionals.keys()
	for _, key := range supplied {
		all = append(all, key[strings.IndexByte(key, '.')+1:])
	}
	return all
}

// GivenFor reports whether the spec gives a setting to all runs, or under conditions that its run r meets.
func (s *Spec) GivenFor(r *Run, setting string) bool { return s.givenFor(r).has(setting) }

func (s *Spec) givenFor(r *Run) assignments {
	if len(s.conditionals) == 0 {
		return s.given
	}
	given := s.conditionalFor(r)
	maps.Copy(given, s.given)
	return given
}

// conditionalFor returns the conditional settings of a run of s.
func (s *Spec) conditionalFor(r *Run) assignments {
	if len(s.conditionals) == 0 {
		return assignments{}
	}
	ofRow, p := s.ofRow(r), point{}
	own := ofRow.narrowedTo(r)
	tested, _ := s.conditionals.keys()
	for _, key := range tested {
		if key == "protocol" || ofRow.has(ofRow.keyFor(key)) {
			p[key] = own.valuesOf(key)[0]
		}
	}
	// A run does not record a setting that it has no use for, such as replicas without replication. The value of such a
	// condition is the one whose settings the run has.
	supplied := s.conditionals.at(p)
	for _, key := range tested {
		if strings.Contains(key, ".") || r.Uses(key) {
			continue
		}
		candidate := maps.Clone(p)
		for _, candidate[key] = range ofRow.valuesOf(key) {
			if other := s.conditionals.at(candidate); agreement(r, other) > agreement(r, supplied) {
				supplied, p[key] = other, candidate[key]
			}
		}
	}
	return supplied
}

// agreement returns the number of the assignments if the run has all of them, and otherwise -1.
func agreement(r *Run, a assignments) int {
	for _, key := range sortedKeys(a) {
		if setting, param, _ := strings.Cut(key, "."); !hasChange(r, Change{setting, param, a[key].values[0]}) && r.Uses(setting) {
			return -1
		}
	}
	return len(a)
}
