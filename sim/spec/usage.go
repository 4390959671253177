package spec

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/txnproto"
)

// One rule holds for settings that have no effect: one that was given is refused when no
// run has a use for it, unless it says what holds anyway. Where some runs have, the
// others do without.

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

// checkFixed refuses a setting that every run fixes at another value.
func (s *Spec) checkFixed(f *Field, runs []Run) error {
	if anyRun(runs, func(r *Run) bool { return !r.fixes(f.Name) || f.get(r) == s.Get(f.Name) }) {
		return nil
	}
	own := f.Name + " " + f.get(&runs[0])
	if f.Name == "commit" {
		own = "its own commit protocol"
	}
	return strangef(f.Name, "protocol", "%s: %s cannot be used with protocol %s, which always has %s: leave it out",
		f.Name, s.brief(f.Name), runs[0].Protocol, own)
}

// checkExtend refuses an extension that no run can make.
func (s *Spec) checkExtend(runs []Run) error {
	if v := s.Get("extend"); v != "" && v != extendNone && !anyRun(runs, func(r *Run) bool { return r.ExtendsWarmup() || r.ExtendsRequests() }) {
		const format = "extend: %s has no effect: want none (runs with faults or a finite workload are never extended; duration and precision disable extending requests)"
		return clashf([]string{"extend", "crash", "fault", "per-client", "workload", "duration", "precision"}, format, v)
	}
	return nil
}

// noteUnusedByProtocol names the protocols that do without a given setting. Reports name the settings that
// a system fixes, but only beside a protocol that has another value.
func (s *Spec) noteUnusedByProtocol(runs []Run) {
	for i := range fieldTable {
		f := &fieldTable[i]
		if !s.isGiven(f.Name) || !f.dependsOnProtocol() && !slices.Contains(fixable, f.Name) {
			continue
		}
		var with, without, overridden []string
		for j := range runs {
			switch r := &runs[j]; {
			case f.usedIn(r):
				with = append(with, r.Protocol)
			case !r.fixes(f.Name):
				without = append(without, r.Protocol)
			case !slices.Contains(s.given[f.Name].values, f.get(r)):
				overridden = append(overridden, fmt.Sprintf("%s has no effect with protocol %s, which always has %s %s", s.describe(f.Name), r.Protocol, f.Name, f.get(r)))
			}
		}
		with = slices.Compact(slices.Sorted(slices.Values(with)))
		without = slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(without))), func(p string) bool { return slices.Contains(with, p) })
		switch {
		case len(with) == 0:
			for _, text := range overridden {
				s.note(text)
			}
		case len(without) > 0:
			s.note(fmt.Sprintf("%s has no effect with protocol %s", s.describe(f.Name), strings.Join(without, ", ")))
		}
	}
}
