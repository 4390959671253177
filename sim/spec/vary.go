package spec

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"interleave/internal/base/names"
	"interleave/internal/base/vary"
	"interleave/txnproto/engine/policies"
)

// Vary returns the run that s would have in place of its run r if the changes were given too. Defaults that
// depend on a changed setting follow it, and a change that the run does not use has no effect.
func (s *Spec) Vary(r *Run, changes ...Change) (Run, error) {
	one := Spec{Files: s.Files, given: s.conditionalFor(r)}
	maps.Copy(one.given, s.ofRow(r).narrowedTo(r))
	for _, c := range changes {
		if err := one.Set(c.Setting, c.argument()); err != nil {
			return Run{}, err
		}
	}
	sweep, err := newSweep(one.given, 0)
	if err != nil {
		return Run{}, err
	}
	runs, err := sweep.expand()
	if err != nil {
		return Run{}, err
	}
	return runs[0], cmp.Or(checkCompatibility(&runs[0]), validateRun(&runs[0], &s.workloads))
}

// ofRow returns the assignments of the sweep that a run comes from, which is that of the spec or of a named row.
func (s *Spec) ofRow(r *Run) assignments {
	given := s.given
	for i := range s.rows {
		if row := &s.rows[i]; !row.selects() && row.matches(r) {
			given = given.with(row)
		}
	}
	return given
}

// narrowedTo returns assignments that have only the run r of their sweep.
func (a assignments) narrowedTo(r *Run) assignments {
	one := maps.Clone(a)
	delete(one, togetherName)
	delete(one, conditionalName)
	if r.Protocol != "" {
		one["protocol"] = a.onlyProtocol(r.Protocol)
	}
	if value := r.Get("distribution"); value != "" { // its default is a list too
		one["distribution"] = assignment{values: []string{value}, source: a["distribution"].source}
	}
	for _, key := range sortedKeys(one) {
		entry := one[key]
		setting, name, _ := strings.Cut(key, ".")
		if f, err := fieldNamed(setting); err != nil || f.About || len(entry.values) < 2 {
			continue
		}
		at := slices.IndexFunc(entry.values, func(value string) bool { return hasChange(r, Change{setting, name, value}) })
		entry.values = []string{entry.values[max(at, 0)]} // if r has none of the values, it ignores the setting
		one[key] = entry
	}
	return one
}

// hasChange reports whether the run already has the value of a change.
func hasChange(r *Run, c Change) bool {
	if c.Param != "" {
		return valueAt(r, c.Setting+"."+c.Param) == c.Value
	}
	changed := r.Clone()
	return changed.Set(c.Setting, c.Value) == nil && changed.Get(c.Setting) == r.Get(c.Setting)
}

// valueAt returns the run's value for a key of assignments.
func valueAt(r *Run, key string) string {
	switch setting, name, _ := strings.Cut(key, "."); setting {
	case "param":
		full, _ := policies.FindParam(r.Policies().Owners(), name)
		return cmp.Or(r.Param[name], r.Param[full])
	case "workload-param":
		return r.WorkloadParam[name]
	default:
		return r.Get(key)
	}
}

// ErrNotUsed is wrapped by the error of AlternativesTo for a parameter that the run does not have.
var ErrNotUsed = vary.ErrUnknown

// AlternativesTo returns the alternatives to one setting or parameter of the run r, even if s gives it. A
// protocol's parameter is PROTOCOL.NAME, or NAME unless a setting or a workload parameter has that name. values is a
// list or a range, as in a sweep, or "" for the usual values.
func (s *Spec) AlternativesTo(r *Run, name, values string) ([]Alternative, error) {
	parameters := parametersOf(r)
	known := fieldTable.names((*Field).variable)
	for _, p := range parameters {
		known = append(known, p.change.Param)
	}
	matches, unknown := vary.Match(name, known)
	if unknown == nil {
		name = matches[0]
	}
	if r.phases.all(name) {
		return nil, fmt.Errorf("every phase sets %s, so the run's own value has no effect: want it left out of a phase", name)
	}
	if f, err := fieldNamed(names.Resolve(name)); err == nil {
		return s.alternativesToSetting(r, f, values)
	}
	if unknown != nil {
		return nil, fmt.Errorf("%w: want a setting of a run, or a parameter of a selected protocol or of the workload", unknown)
	}
	p := &parameters[slices.IndexFunc(parameters, func(p parameter) bool { return p.change.Param == name })]
	if values == "" {
		return p.usualAlternatives(r), nil
	}
	list, err := s.parseValues(Change{p.change.Setting, p.change.Param, values})
	all := make([]Alternative, len(list))
	for i, v := range list {
		all[i] = p.alternative(v)
	}
	return all, err
}

func (s *Spec) alternativesToSetting(r *Run, f *Field, values string) ([]Alternative, error) {
	switch {
	case !f.variable():
		return nil, fmt.Errorf("%s is not an assumption that can vary: want a setting of the workload, the clients or the cluster, or a parameter", names.Shown(f.Name))
	case values != "":
		list, err := s.parseValues(Change{Setting: f.Name, Value: values})
		return listed(list...)(f, r), err
	case f.alternatives != nil:
		return f.alternatives(f, r), nil
	default:
		return usualValues(f, r), nil
	}
}

// parseValues splits the value of a change into those of a sweep.
func (s *Spec) parseValues(c Change) ([]string, error) {
	parsed := Spec{Files: s.Files, given: assignments{}}
	if err := parsed.Set(c.Setting, c.argument()); err != nil {
		return nil, err
	}
	return parsed.given[strings.TrimSuffix(c.Setting+"."+c.Param, ".")].values, nil
}

// variable reports whether the setting is an assumption of a comparison, rather than its subject or method.
func (f *Field) variable() bool {
	return f.Many && !f.About && !f.embedded && f.Kind != KindMap && f.Group != groupProtocol && f.Group != groupMeasure &&
		f.Name != "workload" && f.Name != "sql" && f.Name != "schema"
}
