package spec

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// base is what all runs have in common: the settings that take one value.
func (s *Spec) base() Run {
	r := Run{Bandwidth: Unset}
	for i := range fieldTable {
		f := &fieldTable[i]
		// What was given has been set before.
		switch {
		case f.Kind == KindMap:
			for _, k := range s.keysOf(f) {
				_ = f.set(&r, strings.TrimPrefix(k, f.Name+".")+"="+s.given[k].values[0])
			}
		case !f.Many && s.Get(f.Name) != "":
			_ = f.set(&r, s.Get(f.Name))
		}
	}
	return r
}

// base is what runs have in common that differ in nothing but settings with several values.
type base struct {
	Run
	at int // see crossing
}

// bases has one for each combination of the parameters' values, but of those that go together.
func (s *Spec) bases(together []string) []base {
	bases := []base{{s.base(), -1}}
	for _, name := range []string{"workload-param", "param"} {
		f, _ := fieldNamed(name)
		for _, k := range s.keysOf(f) {
			if len(s.given[k].values) == 1 {
				continue
			}
			var next []base
			for i := range bases {
				for j, v := range s.given[k].values {
					b := base{bases[i].Clone(), bases[i].at}
					if slices.Contains(together, k) {
						if b.at >= 0 && j != b.at {
							continue
						}
						b.at = j
					}
					_ = f.set(&b.Run, strings.TrimPrefix(k, name+".")+"="+v) // it has been set before
					if next = append(next, b); len(next) > maxRuns {
						return next // cross says that it is too many
					}
				}
			}
			bases = next
		}
	}
	return bases
}

// nesting is the order in which settings with several values vary, the slowest
// first; those not named come before, in the order of Fields.
var nesting = []string{"distribution", "theta", "seed", "protocol"}

// varying returns the fields that take several values in order of nesting, save that
// one without which another has no effect comes before that.
func varying() []*Field {
	var fields []*Field
	var add func(f *Field)
	add = func(f *Field) {
		if !f.Many || f.About || slices.Contains(fields, f) {
			return
		}
		for _, n := range f.needs {
			if other, err := fieldNamed(n.setting); err == nil && other.Name != "protocol" {
				add(other)
			}
		}
		fields = append(fields, f)
	}
	for i := range fieldTable {
		if !slices.Contains(nesting, fieldTable[i].Name) {
			add(&fieldTable[i])
		}
	}
	for _, name := range nesting {
		if f, err := fieldNamed(name); err == nil {
			add(f)
		}
	}
	return fields
}

// crossing makes the runs of every combination of the varying fields.
type crossing struct {
	spec   *Spec
	fields []*Field
	runs   []Run
	// together are the settings that take their values at the same place of each list: at, which
	// is -1 until the first of them has one.
	together []string
	at       int
	// seen are the commands of the runs, if the sweep has values that make no difference to some protocols.
	seen map[string]bool
}

// cross appends the runs of every combination from the depth-th field on, with base
// for what is chosen already.
func (c *crossing) cross(base Run, depth int) error {
	if depth == len(c.fields) {
		if len(c.runs) == c.spec.runLimit() {
			return c.tooMany()
		}
		if err := c.spec.complete(&base); err != nil {
			return err
		}
		c.spec.chooseExtension(&base)
		if c.seen != nil {
			command := base.Command()
			if c.seen[command] {
				return nil
			}
			c.seen[command] = true
		}
		if len(c.runs) == cap(c.runs) { // append grows by a quarter, and a Run is large
			c.runs = slices.Grow(c.runs, len(c.runs))
		}
		c.runs = append(c.runs, base)
		return nil
	}
	f := c.fields[depth]
	var values []string
	if f.usedIn(&base) || f.dependsOnProtocol() { // the protocol is chosen later
		values = c.spec.valuesIn(f, &base)
	}
	if len(values) == 0 {
		return c.cross(base, depth+1)
	}
	at := c.at
	defer func() { c.at = at }()
	for i, v := range values {
		if slices.Contains(c.together, f.Name) {
			if at >= 0 && i != at {
				continue
			}
			c.at = i
		}
		next := base.Clone()
		if err := f.set(&next, v); err != nil {
			return err
		}
		if err := c.cross(next, depth+1); err != nil {
			return err
		}
	}
	return nil
}

// ErrTooManyRuns matches the error of Expand for a sweep of more than Spec.MaxRuns runs.
var ErrTooManyRuns = errors.New("too many runs")

func (s *Spec) runLimit() int { return min(cmp.Or(s.MaxRuns, maxRuns), maxRuns) }

func (c *crossing) tooMany() error {
	return tooManyRuns(fmt.Sprintf("%s: the sweep has more than %d runs: want fewer values", c.several(), c.spec.runLimit()))
}

type tooManyRuns string

// Error implements error.
func (e tooManyRuns) Error() string { return string(e) }

// Unwrap returns ErrTooManyRuns.
func (tooManyRuns) Unwrap() error { return ErrTooManyRuns }

// fewestRuns is a lower bound on the number of runs, from the settings that every run uses. It
// lets most oversized sweeps be refused before they are built.
func (s *Spec) fewestRuns(together []string) int {
	n, first := int64(1), s.base()
	decided := len(s.given["workload"].values) < 2 && len(s.given["mix"].values) < 2
	for _, f := range varying() {
		values := s.valuesIn(f, &first)
		certain := !f.shorthand || decided && first.uses(f.Name) && (f.Name != "theta" || len(s.given["distribution"].values) == 1)
		if len(values) == 0 || len(f.needs) > 0 || !certain {
			continue
		}
		_ = f.set(&first, values[0]) // it has been set before
		if !slices.Contains(together, f.Name) && !(slices.Contains(fixable, f.Name) && s.hasSystems()) {
			n = min(n*int64(len(values)), maxRuns+1)
		}
	}
	return int(n)
}

// several names the settings that were given several values.
func (c *crossing) several() string {
	var names []string
	for _, f := range c.fields {
		if len(c.spec.given[f.Name].values) > 1 {
			names = append(names, f.Name)
		}
	}
	for _, k := range sortedKeys(c.spec.given) {
		if name, param, ok := strings.Cut(k, "."); ok && len(c.spec.given[k].values) > 1 {
			names = append(names, name+" "+param)
		}
	}
	return strings.Join(names, ", ")
}

// variesByProtocol reports whether the spec sweeps a field that some protocols fix or do not use.
func (s *Spec) variesByProtocol(fields []*Field) bool {
	return slices.ContainsFunc(fields, func(f *Field) bool {
		return len(s.given[f.Name].values) > 1 && (f.dependsOnProtocol() || slices.Contains(fixable, f.Name) && s.hasSystems())
	})
}

// together returns the keys of the settings whose values go together. There must be as many of each, but a
// flag may have given one of them a single value, which all runs have then.
func (s *Spec) together() ([]string, error) {
	var keys []string
	for _, n := range s.given[togetherName].values {
		switch these := len(s.given[givenUnder(n)].values); {
		case these == 0:
			return nil, fmt.Errorf("%s: %s has no values: give it values, or remove it from the list", togetherName, n)
		case these == 1:
			continue
		case keys != nil && these != len(s.given[keys[0]].values):
			first := strings.TrimPrefix(keys[0], "workload-param.")
			return nil, fmt.Errorf("%s: %s has %d values but %s has %d: want the same number", togetherName, first, len(s.given[keys[0]].values), n, these)
		}
		keys = append(keys, givenUnder(n))
	}
	return keys, nil
}
