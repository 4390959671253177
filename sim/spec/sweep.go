package spec

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/names"
)

// sweep enumerates the runs of a spec: one for each combination of the values of its settings.
type sweep struct {
	given    assignments
	defaults defaults
	limit    int      // maximum number of runs
	fields   []*Field // the settings that can be swept, from the outermost loop to the innermost

	// together lists the keys that are swept in lockstep. position is the index of the current value in each of
	// their value lists, or -1 until a value has been chosen for one of the keys.
	together []string
	position int

	conditionals conditionals
	// only is set in a part of a sweep with conditionals, and restricts some keys to one value. paths then has the
	// place of each run in the whole sweep: the index of its root, and of its value for each of fields.
	only  point
	path  []int
	paths [][]int

	runs  []Run
	notes notes
	// seen holds the commands of the runs, to drop duplicates. It is nil unless the sweep can have
	// values that make no difference to some protocols.
	seen map[string]bool
}

// newSweep returns the sweep of the given settings. A limit of 0 means maxRuns.
func newSweep(given assignments, limit int) (*sweep, error) {
	together, err := given.together()
	if err != nil {
		return nil, err
	}
	conditionals, err := given.conditionals()
	return &sweep{
		given: given, defaults: defaultsOf(given), limit: min(cmp.Or(limit, maxRuns), maxRuns),
		fields: sweptFields(), together: together, conditionals: conditionals,
	}, err
}

// expand returns the runs, which are complete but not yet validated.
func (w *sweep) expand() ([]Run, error) {
	atLeast := w.minRuns()
	if atLeast > w.limit {
		return nil, w.tooMany()
	}
	w.runs = make([]Run, 0, atLeast)
	if len(w.conditionals) > 0 {
		return w.expandConditional(w.conditionals)
	}
	err := w.crossRoots()
	return w.runs, err
}

// crossRoots appends the runs of all roots.
func (w *sweep) crossRoots() error {
	w.path = make([]int, 1+len(w.fields))
	roots := w.roots()
	if len(roots) > 1 || w.variesByProtocol() {
		w.seen = map[string]bool{}
	}
	for _, root := range roots {
		w.position, w.path[0] = root.position, root.index
		if err := w.cross(&root.Run, 0); err != nil {
			return err
		}
	}
	return nil
}

// excludes reports whether a value belongs to another part of the sweep.
func (w *sweep) excludes(key, value string) bool { return w.only[key] != "" && w.only[key] != value }

// base returns a run with the settings that cannot be swept, and the first value of each parameter.
func (w *sweep) base() Run {
	r := Run{Bandwidth: Unset, RPCsInFlight: Unset}
	for i := range fieldTable {
		f := &fieldTable[i]
		// The parser has validated all values.
		switch {
		case f.Kind == KindMap:
			for _, k := range w.given.paramKeys(f) {
				_ = f.set(&r, strings.TrimPrefix(k, f.Name+".")+"="+w.given[k].values[0])
			}
		case !f.Many && w.given.get(f.Name) != "":
			_ = f.set(&r, w.given.get(f.Name))
		}
	}
	return r
}

// root is a run with one combination of parameter values, from which cross derives complete runs.
type root struct {
	Run
	position int // see sweep.position
	index    int // among all combinations
}

// roots returns a root for each combination of the parameters' values. Parameters that are swept in lockstep
// form a single dimension of the cross product.
func (w *sweep) roots() []root {
	roots := []root{{w.base(), -1, 0}}
	for _, name := range []string{"workload-param", "param"} {
		f, _ := fieldNamed(name)
		for _, k := range w.given.paramKeys(f) {
			if len(w.given[k].values) == 1 {
				continue
			}
			var next []root
			for i := range roots {
				for j, v := range w.given[k].values {
					if w.excludes(k, v) {
						continue
					}
					r := root{roots[i].Clone(), roots[i].position, roots[i].index*len(w.given[k].values) + j}
					if slices.Contains(w.together, k) {
						if r.position >= 0 && j != r.position {
							continue
						}
						r.position = j
					}
					_ = f.set(&r.Run, strings.TrimPrefix(k, name+".")+"="+v) // the parser has validated it
					if next = append(next, r); len(next) > maxRuns {
						return next // cross reports that there are too many
					}
				}
			}
			roots = next
		}
	}
	return roots
}

// nesting lists the innermost loops of a sweep, with the fastest-varying setting last. All other
// settings are outside them, in the order of Fields.
var nesting = []string{"distribution", "theta", "seed", "protocol"}

// sweptFields returns the fields that can be swept, from the outermost loop to the innermost (see nesting). A
// field always comes after the fields on which its requirements depend.
func sweptFields() []*Field {
	var fields []*Field
	var add func(f *Field)
	add = func(f *Field) {
		if !f.Many || f.About || slices.Contains(fields, f) {
			return
		}
		for _, req := range f.requires {
			if other, err := fieldNamed(req.Setting); err == nil && other.Name != "protocol" {
				add(other)
			}
		}
		fields = append(fields, f)
	}
	regions, _ := fieldNamed(regionsName)
	add(regions) // the defaults of other settings depend on it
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

// cross appends the runs for every combination of the fields from index depth on. base has the values
// of the earlier fields, and cross may change it.
func (w *sweep) cross(base *Run, depth int) error {
	if depth == len(w.fields) {
		if len(w.runs) == w.limit {
			return w.tooMany()
		}
		queueNote := w.defaults.dropForeignQueue(base)
		if err := w.defaults.complete(base); err != nil {
			return err
		}
		for _, note := range []string{queueNote, resolveClientZones(base)} {
			if note != "" {
				w.notes.add(note)
			}
		}
		if w.seen != nil {
			command := base.Command()
			if w.seen[command] {
				return nil
			}
			w.seen[command] = true
		}
		if len(w.runs) == cap(w.runs) { // append would grow the slice by only a quarter, and a Run is large
			w.runs = slices.Grow(w.runs, len(w.runs))
		}
		w.runs = append(w.runs, *base)
		if w.only != nil {
			w.paths = append(w.paths, slices.Clone(w.path))
		}
		return nil
	}
	f := w.fields[depth]
	var values []string
	if f.usedIn(base) || f.row.DependsOnProtocol() { // the protocol is chosen later
		values = w.defaults.values(f, base)
	}
	if len(values) == 0 {
		w.path[1+depth] = 0
		return w.cross(base, depth+1)
	}
	outer := w.position
	defer func() { w.position = outer }()
	for i, v := range values {
		if w.excludes(f.Name, v) {
			continue
		}
		w.path[1+depth] = i
		if slices.Contains(w.together, f.Name) {
			if outer >= 0 && i != outer {
				continue
			}
			w.position = i
		}
		next := base
		if i < len(values)-1 { // Most fields have one value, and a Run is large.
			next = new(base.Clone())
		}
		if err := f.set(next, v); err != nil {
			return err
		}
		if err := w.cross(next, depth+1); err != nil {
			return err
		}
	}
	return nil
}

// ErrTooManyRuns is wrapped by the error of Expand for a sweep of more than Spec.MaxRuns runs.
var ErrTooManyRuns = errors.New("too many runs")

func (w *sweep) tooMany() error {
	e := &tooManyRuns{limit: w.limit}
	for _, f := range w.fields {
		if len(w.given[f.Name].values) > 1 {
			e.swept = append(e.swept, f.Name)
		}
	}
	for _, key := range sortedKeys(w.given) {
		if isParam := strings.Contains(key, "."); isParam && len(w.given[key].values) > 1 {
			e.swept = append(e.swept, key)
		}
	}
	return e
}

type tooManyRuns struct {
	limit int
	swept []string // the keys that were given several values
}

// Error implements error.
func (e *tooManyRuns) Error() string { return e.Message().String() }

// Message returns the error with its references to settings.
func (e *tooManyRuns) Message() message.Message {
	names := make([]message.Message, len(e.swept))
	for i, key := range e.swept {
		setting, param, _ := strings.Cut(key, ".")
		names[i] = message.Name(setting, param)
	}
	return message.Sprintf("%v: the sweep has more than %d runs: want fewer values", message.Join(names, ", "), e.limit)
}

// Unwrap returns ErrTooManyRuns.
func (*tooManyRuns) Unwrap() error { return ErrTooManyRuns }

// minRuns returns a lower bound on the number of runs, from the settings that every run uses. It
// allows most oversized sweeps to be rejected before they are built.
func (w *sweep) minRuns() int {
	n, first := int64(1), w.base()
	oneWorkload := len(w.given["workload"].values) < 2 && len(w.given["mix"].values) < 2
	for _, f := range w.fields {
		values := w.defaults.values(f, &first)
		alwaysUsed := !f.shorthand || oneWorkload && first.Traffic().uses(f.Name) && (f.Name != "theta" || len(w.given["distribution"].values) == 1)
		if len(values) == 0 || len(f.requires) > 0 || !alwaysUsed {
			continue
		}
		_ = f.set(&first, values[0])     // the parser has validated it
		skipsSome := w.given[f.Name].all // the protocols that are incompatible
		if !skipsSome && !slices.Contains(w.together, f.Name) && !(slices.Contains(fixable, f.Name) && w.given.hasSystem()) {
			n = min(n*int64(len(values)), maxRuns+1)
		}
	}
	return int(n)
}

// variesByProtocol reports whether the spec sweeps a field that some protocols fix or do not use.
func (w *sweep) variesByProtocol() bool {
	return slices.ContainsFunc(w.fields, func(f *Field) bool {
		return len(w.given[f.Name].values) > 1 && (f.row.DependsOnProtocol() || slices.Contains(fixable, f.Name) && w.given.hasSystem())
	})
}

// together returns the keys of the settings that are swept in lockstep. They must have the same number
// of values, except that a flag may have given one of them a single value, which then applies to all
// runs.
func (a assignments) together() ([]string, error) {
	var keys []string
	for _, n := range a[togetherName].values {
		switch count := len(a[assignmentKey(n)].values); {
		case count == 0:
			return nil, message.ErrorIn(togetherName, "%s has no values: give it values, or remove it from the list", names.Shown(n))
		case count == 1:
			continue
		case keys != nil && count != len(a[keys[0]].values):
			first := strings.TrimPrefix(keys[0], "workload-param.")
			return nil, message.ErrorIn(togetherName, "%s has %d values but %s has %d: want the same number", names.Shown(first), len(a[keys[0]].values), names.Shown(n), count)
		}
		keys = append(keys, assignmentKey(n))
	}
	return keys, nil
}
