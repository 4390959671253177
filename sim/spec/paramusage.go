package spec

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/names"
	"interleave/internal/base/param"
	"interleave/internal/base/units"
	"interleave/workloads"
)

// This file finds the parameters that a run has, but that cannot affect it. Unlike such a setting, a parameter has always
// been accepted, so it stays in its runs, and gets a note.

// A paramOwner is the workload of a run, its protocol or one of its policies.
type paramOwner struct {
	run      *Run
	setting  string // param or workload-param
	prefix   string // of the names of its parameters in values
	declared []param.Param
	values   map[string]string
}

func paramOwnersOf(r *Run) []paramOwner {
	all := []paramOwner{{r, "workload-param", "", workloadParams(r.Workload), r.WorkloadParam}}
	for _, owner := range r.Policies().Owners() {
		all = append(all, paramOwner{r, "param", owner.Name + ".", owner.Params, r.Param})
	}
	return all
}

func (o *paramOwner) context() *param.Context {
	r, given := o.run, map[string]string{}
	for i := range o.declared {
		if value, ok := o.values[o.prefix+o.declared[i].Name]; ok {
			given[o.declared[i].Name] = value
		}
	}
	return &param.Context{
		Declared: o.declared, Given: given, Setting: r.Get, Zones: zoneCount(r.Network),
		Actions: func() param.Actions { return workloads.ActionsOf(r.Workload, r.WorkloadParam) },
	}
}

// keyIn returns the key under which the assignments give a parameter of o, or would give it.
func (o *paramOwner) keyIn(a assignments, name string) string {
	if o.prefix == "" {
		return workloadParamKeys([]string{name})[0]
	}
	return a.keyFor("param." + o.prefix + name)
}

// A paramUse is a given parameter in one run.
type paramUse struct {
	owner paramOwner
	*param.Param
	key   string      // in the assignments
	unmet *param.Need // nil if it can have an effect
}

// paramUses returns the given parameters that a run has.
func (a assignments) paramUses(r *Run) (all []paramUse) {
	for owner, o := range paramOwnersOf(r) {
		for i := range o.declared {
			use := paramUse{owner: o, Param: &o.declared[i]}
			if use.key = o.keyIn(a, use.Name); !a.has(use.key) {
				continue
			}
			if param.IsConditional(use.Param) && !metInPhase(r, owner, use.Param) {
				use.unmet = param.Unmet(use.Param, o.context())
			}
			all = append(all, use)
		}
	}
	return all
}

// isUnremarkable reports whether the parameter is given a single value that is the default, or that was converted from
// another program's file.
func (u *paramUse) isUnremarkable(given assignment) bool {
	return len(given.values) == 1 && (given.values[0] == u.Canonical(u.Default) || given.source < fromSpecFile)
}

// cause returns what keeps the parameter from having an effect, such as "detect=immediate".
func (u *paramUse) cause() string {
	r := u.owner.run
	switch on := u.unmet.On; {
	case on == "":
		return "this workload"
	case on == "classes":
		return "these classes"
	case hasParam(u.owner.declared, on):
		return on + "=" + u.owner.context().Value(on)
	default:
		return names.Shown(on) + " " + cmp.Or(r.Get(on), "none")
	}
}

// givesConditionalParam reports whether one of the keys may be that of a parameter with conditions. It
// spares most sweeps the cost of paramUses.
func (a assignments) givesConditionalParam() bool {
	return slices.ContainsFunc(sortedKeys(a), func(key string) bool {
		isConditional := func(w workloads.Info) bool {
			d := param.Find(w.Params, key)
			return d != nil && param.IsConditional(d)
		}
		return strings.Contains(key, ".") || shorthands[key] && slices.ContainsFunc(workloads.Workloads(), isConditional)
	})
}

// sweeps reports whether a key multiplies the runs. One that varies in step with others does not repeat any run.
func (a assignments) sweeps(key string) bool {
	return len(a[key].values) > 1 && !slices.ContainsFunc(a[togetherName].values, func(name string) bool { return assignmentKey(name) == key })
}

// mergeIdleRuns removes all idle parameters from a run if one of them is swept, and keeps one of the runs that are
// then equal.
func (s *Spec) mergeIdleRuns(runs []Run) (merged []Run) {
	neverUsed := slices.ContainsFunc(usage{s.given, runs}.idleParams(), func(p *idleParam) bool { return p.everywhere && s.given.sweeps(p.key) })
	if neverUsed || s.given.has(rowsName) || !s.given.givesConditionalParam() {
		return runs
	}
	seen := map[string]bool{}
	for i := range runs {
		r := new(runs[i].Clone())
		idle := slices.DeleteFunc(s.givenFor(r).paramUses(r), func(u paramUse) bool { return u.unmet == nil })
		if slices.ContainsFunc(idle, func(u paramUse) bool { return s.given.sweeps(u.key) }) {
			for _, u := range idle {
				// Two parameters may disable each other. The second matters again once the first has its default.
				if param.Unmet(u.Param, u.owner.context()) != nil {
					delete(u.owner.values, u.owner.prefix+u.Name)
				}
			}
			_ = fieldTable.completeParams(r) // it fails only for an unknown protocol
		}
		if command := r.Command(); !seen[command] {
			seen[command] = true
			merged = append(merged, *r)
		}
	}
	return merged
}

// idleParam is a given parameter that cannot affect some of the runs that have it.
type idleParam struct {
	key        string
	causes     []string // see paramUse.cause
	want       string
	everywhere bool // it affects no run
}

// idleParams returns the given parameters that cannot affect some runs. It leaves out the unremarkable ones.
func (u usage) idleParams() (all []*idleParam) {
	if !u.given.givesConditionalParam() {
		return nil
	}
	used := map[string]bool{}
	for i := range u.runs {
		for _, use := range u.given.paramUses(&u.runs[i]) {
			given := u.given[use.key]
			used[use.key] = used[use.key] || use.unmet == nil
			if use.unmet == nil || use.isUnremarkable(given) {
				continue
			}
			cause := use.cause()
			at := slices.IndexFunc(all, func(p *idleParam) bool { return p.key == use.key })
			if at < 0 {
				at, all = len(all), append(all, &idleParam{key: use.key, want: use.unmet.Want})
			}
			if !slices.Contains(all[at].causes, cause) {
				all[at].causes = append(all[at].causes, cause)
			}
		}
	}
	for _, p := range all {
		p.everywhere = !used[p.key]
	}
	return all
}

// paramNotes returns a note for each parameter that affects no run, and for each swept one that affects only some.
func (u usage) paramNotes() (texts []string) {
	for _, p := range u.idleParams() {
		text := fmt.Sprintf("%s has no effect with %s", u.given.describe(p.key), units.Values(p.causes))
		if p.everywhere {
			texts = append(texts, text+"; it needs "+p.want)
		} else if u.given.sweeps(p.key) {
			texts = append(texts, text)
		}
	}
	return texts
}
