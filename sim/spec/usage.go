package spec

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/units"
	"interleave/txnproto"
)

// One rule holds for settings that have no effect: one that was given is refused when no
// run has a use for it, unless it says what holds anyway. Where some runs have, the
// others do without.

// need is what one setting must be for another to have an effect.
type need struct {
	setting string
	want    string // in words
	met     func(*Run) bool
}

// only adds a need to a field's.
func only(setting, want string, met func(*Run) bool, f Field) Field {
	f.needs = append([]need{{setting, want, met}}, f.needs...)
	return f
}

// usedIn reports whether the run has a use for the field.
func (f *Field) usedIn(r *Run) bool {
	return !slices.ContainsFunc(f.needs, func(n need) bool { return !n.met(r) }) && (!f.shorthand || r.uses(f.Name)) && !r.fixes(f.Name)
}

// dropUnused sets what the run has no use for to its default.
func (r *Run) dropUnused() error {
	for i := range fieldTable {
		f := &fieldTable[i]
		if f.shorthand || f.Kind == KindMap || f.usedIn(r) || r.fixes(f.Name) {
			continue
		}
		if err := f.set(r, f.first()); err != nil {
			return err
		}
	}
	for name := range r.WorkloadParam { // order: each is looked at alone
		if !r.uses(name) {
			delete(r.WorkloadParam, name)
		}
	}
	return nil
}

// checkUsed refuses settings that no run has a use for.
func (s *Spec) checkUsed(runs []Run) error {
	for i := range fieldTable {
		f := &fieldTable[i]
		for _, k := range s.keysOf(f) {
			check := s.checkWorkloadParam
			if f.Name == "param" {
				check = s.checkParam
			}
			if err := check(k, strings.TrimPrefix(k, f.Name+"."), runs); err != nil {
				return err
			}
		}
		if v := s.Get(f.Name); !s.isGiven(f.Name) || v == f.Default || v == f.idle {
			continue
		}
		if err := cmp.Or(s.checkFixed(f, runs), s.checkNeeds(f, runs)); err != nil {
			return err
		}
		if f.shorthand {
			if err := s.checkWorkloadParam(f.Name, f.Name, runs); err != nil {
				return err
			}
		}
	}
	return s.checkExtend(runs)
}

func anyRun(runs []Run, is func(*Run) bool) bool {
	for i := range runs {
		if is(&runs[i]) {
			return true
		}
	}
	return false
}

// checkNeeds names the first need of f's that keeps it without effect in all runs.
func (s *Spec) checkNeeds(f *Field, runs []Run) error {
	for i, n := range f.needs {
		upTo := Field{needs: f.needs[:i+1]}
		switch {
		case anyRun(runs, upTo.usedIn):
		case !anyRun(runs, func(r *Run) bool { return !r.fixes(n.setting) }):
			return strangef(f.Name, "protocol", "%s: %s has no effect with protocol %s, which always has %s %s: leave it out",
				f.Name, s.brief(f.Name), runs[0].Protocol, n.setting, runs[0].Get(n.setting))
		default:
			return unusedf(f.Name, n.setting, "%s: %s has no effect with %s %s: want %s", f.Name, s.brief(f.Name), n.setting, cmp.Or(s.brief(n.setting), "none"), n.want)
		}
	}
	return nil
}

// checkWorkloadParam looks at the workload's parameter name, which was given under key.
func (s *Spec) checkWorkloadParam(key, name string, runs []Run) error {
	if anyRun(runs, func(r *Run) bool { return r.uses(name) }) {
		return nil
	}
	value := s.brief(key)
	if anyRun(runs, func(r *Run) bool { return hasParam(workloadParams(r.Workload), name) }) {
		what := name + ": " + value
		if key != name {
			what = "workload-param: " + name + "=" + value
		}
		return unusedf(key, "distribution", "%s has no effect with distribution %s: want one of %s",
			what, s.Get("distribution"), strings.Join(distributionsWith(name), ", "))
	}
	workload := runs[0].Workload
	if key == name {
		return strangef(key, "workload", "%s: workload %s has no such setting (available: %s)", name, s.Get("workload"), paramNames(workloadParams(workload)))
	}
	_, err := txnproto.NewParams("workload "+workload, workloadParams(workload), map[string]string{name: value})
	return strangef(key, "workload", "%w", err)
}

// checkParam looks at a protocol's parameter, which was given under key.
func (s *Spec) checkParam(key, name string, runs []Run) error {
	owner, short, full := strings.Cut(name, ".")
	if !full {
		owner, short = "", name
	} else if _, ok := txnproto.ProtocolNamed(owner); !ok {
		return unknownName("param", owner, protocolNames())
	}
	var known, alike []string
	owned := false
	for i := range runs {
		p, _ := txnproto.ProtocolNamed(runs[i].Protocol)
		has := hasParam(p.Params, short)
		if full && p.Name != owner {
			if has && !slices.Contains(alike, p.Name) {
				alike = append(alike, p.Name)
			}
			continue
		}
		if has {
			return nil
		}
		owned = true
		for _, d := range p.Params {
			known = append(known, p.Name+"."+d.Name)
		}
	}
	slices.Sort(known)
	known = slices.Compact(known)
	switch {
	case full && !owned:
		return strangef(key, "protocol", "param: %q belongs to a protocol that is not selected: want a parameter of %s", name, s.Get("protocol"))
	case len(alike) > 0:
		return strangef(key, "protocol", "param: %q is unknown: %s has no parameter %s (available in: %s)", name, owner, short, strings.Join(alike, ", "))
	case len(known) == 0 && full:
		return strangef(key, "protocol", "param: %q is unknown: %s has no parameters", name, owner)
	case len(known) == 0:
		return strangef(key, "protocol", "param: %q is unknown: the selected protocols (%s) have no parameters", name, s.Get("protocol"))
	default:
		return strangef(key, "protocol", "param: %q is unknown: want one of %s", name, strings.Join(known, ", "))
	}
}

func paramNames(defs []txnproto.Param) string {
	if len(defs) == 0 {
		return "none"
	}
	names := make([]string, len(defs))
	for i := range defs {
		names[i] = defs[i].Name
	}
	return strings.Join(names, ", ")
}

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
