package spec

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/names"
	"interleave/internal/base/param"
	"interleave/internal/base/units"
	"interleave/txnproto"
)

// usage compares the given settings with those that the runs use. A setting that no run uses is an
// error, unless its value is the one in effect anyway or a former default. If only some runs use it, the others
// ignore it.
type usage struct {
	given assignments
	runs  []Run
}

// check rejects the settings that no run uses.
func (u usage) check() error {
	if err := u.checkRunLength(); err != nil {
		return err
	}
	for _, err := range u.unused() {
		if u.formerDefaultNote(err) == "" {
			return err
		}
	}
	return u.checkExtend()
}

// unused returns an error for each setting or parameter that no run uses.
func (u usage) unused() (errs []error) {
	for i := range fieldTable {
		f := &fieldTable[i]
		for _, k := range u.given.paramKeys(f) {
			check := u.checkWorkloadParam
			if f.Name == "param" {
				check = u.checkParam
			}
			errs = append(errs, check(k, strings.TrimPrefix(k, f.Name+".")))
		}
		if !u.given.has(f.Name) {
			continue
		}
		if v := u.given.get(f.Name); v == f.Default || v == f.neutral {
			continue
		}
		errs = append(errs, cmp.Or(u.checkFixed(f), u.checkRequirements(f)))
		if f.shorthand {
			errs = append(errs, u.checkWorkloadParam(f.Name, f.Name))
		}
	}
	return slices.DeleteFunc(errs, func(err error) bool { return err == nil })
}

// formerDefaultNote returns the note that replaces an error of unused if the user has given a former default, and
// otherwise "". A script can thus add such a value to all its commands to keep its results.
func (u usage) formerDefaultNote(err error) string {
	c, ok := errors.AsType[*conflict](err)
	if !ok {
		return ""
	}
	key, cause := c.overridable[0], c.overriders[len(c.overriders)-1]
	given := u.given[key]
	if given.source < fromSpecFile || len(given.values) != 1 || !wasDefault(key, given.values[0]) {
		return ""
	}
	// A value such as theta describes the experiment, so between a flag and a file, the usual precedence decides.
	if shorthands[key] && u.given.has(cause) && u.given[cause].source != given.source {
		return ""
	}
	return fmt.Sprintf("%s, a former default, has no effect with %s %s", u.given.describe(key), names.Shown(cause), u.inEffect(cause))
}

func anyRun(runs []Run, is func(*Run) bool) bool {
	for i := range runs {
		if is(&runs[i]) {
			return true
		}
	}
	return false
}

// checkRequirements returns an error if no run meets all the requirements of f. It applies the requirements in
// order, and names the first one after which no run remains.
func (u usage) checkRequirements(f *Field) error {
	for i, req := range f.requires {
		switch {
		case anyRun(u.runs, func(r *Run) bool { return meetsAll(r, f.requires[:i+1]) }):
		case !anyRun(u.runs, func(r *Run) bool { return !isFixed(r, req.Setting) }):
			return inapplicablef(f.Name, "protocol", "%s has no effect with protocol %s, which always has %v: leave it out",
				u.given.brief(f.Name), u.runs[0].Protocol, message.Name(req.Setting, u.runs[0].Get(req.Setting)))
		default:
			c := unusedf(f.Name, req.Setting, "%s has no effect with %v: want %s", u.given.brief(f.Name), message.Name(req.Setting, u.inEffect(req.Setting)), req.Want)
			c.unmet = req.Requirement
			return c
		}
	}
	return nil
}

// inEffect returns the values of a setting for an error message. Unless they were given, they are taken from the runs,
// because a default can depend on other settings, such as the protocol.
func (u usage) inEffect(setting string) string {
	if u.given.has(setting) {
		return cmp.Or(u.given.brief(setting), "none")
	}
	var values []string
	for i := range u.runs {
		if v := u.runs[i].Get(setting); v != "" && !slices.Contains(values, v) {
			values = append(values, v)
		}
	}
	return cmp.Or(units.Values(values), u.given.brief(setting), "none")
}

// checkWorkloadParam rejects a workload parameter that no run uses. key is its key in u.given.
func (u usage) checkWorkloadParam(key, name string) error {
	if anyRun(u.runs, func(r *Run) bool { return r.Traffic().uses(name) }) {
		return nil
	}
	value := u.given.brief(key)
	if anyRun(u.runs, func(r *Run) bool { return hasParam(workloadParams(r.Workload), name) }) {
		what := value
		if key != name {
			what = name + "=" + value
		}
		return unusedf(key, "distribution", "%s has no effect with %v: want one of %s",
			what, message.Name("distribution", u.inEffect("distribution")), strings.Join(distributionsWith[name], ", "))
	}
	workload := u.runs[0].Workload
	if key == name {
		return inapplicablef(key, "workload", "workload %s has no such setting (available: %s)", u.given.get("workload"), paramNames(workloadParams(workload)))
	}
	_, err := txnproto.NewParams("workload "+workload, workloadParams(workload), map[string]string{name: value})
	return inapplicable(key, "workload", err)
}

// checkParam rejects a parameter that no selected protocol or policy has. key is its key in u.given.
func (u usage) checkParam(key, name string) error {
	owner, short, full := strings.Cut(name, ".")
	if !full {
		owner, short = "", name
	} else if !slices.Contains(ownerNames(), owner) {
		return unknownName("param", owner, ownerNames())
	}
	var known, otherOwners []string
	ownerSelected := false
	for i := range u.runs {
		for _, p := range u.runs[i].Policies().Owners() {
			has := hasParam(p.Params, short)
			if full && p.Name != owner {
				if has && !slices.Contains(otherOwners, p.Name) {
					otherOwners = append(otherOwners, p.Name)
				}
				continue
			}
			if has {
				return nil
			}
			ownerSelected = true
			for _, d := range p.Params {
				known = append(known, p.Name+"."+d.Name)
			}
		}
	}
	slices.Sort(known)
	known = slices.Compact(known)
	workload := u.given.get("workload")
	switch setting, value := selectorOf(name); {
	case setting != "":
		return inapplicablef(key, setting, "%q belongs to a policy that is not selected: want %v", name, message.SettingValue(setting, value))
	case full && !ownerSelected:
		return inapplicablef(key, "protocol", "%q belongs to a protocol that is not selected: want a parameter of %s", name, u.given.get("protocol"))
	case len(otherOwners) > 0:
		return inapplicablef(key, "protocol", "%q is unknown: %s has no parameter %s (available in: %s)", name, owner, short, strings.Join(otherOwners, ", "))
	case hasParam(workloadParams(workload), name):
		return inapplicablef(key, "protocol", "%q is a parameter of the workload %s: want it in workload-param", name, workload)
	case len(known) == 0 && full:
		return inapplicablef(key, "protocol", "%q is unknown: %s has no parameters", name, owner)
	case len(known) == 0:
		return inapplicablef(key, "protocol", "%q is unknown: the selected protocols (%s) have no parameters", name, u.given.get("protocol"))
	default:
		return inapplicablef(key, "protocol", "%q is unknown: want one of %s", name, strings.Join(known, ", "))
	}
}

func paramNames(defs []txnproto.Param) string {
	return cmp.Or(strings.Join(param.Names(defs), ", "), "none")
}

// checkFixed rejects a setting that the protocol of every run fixes at another value.
func (u usage) checkFixed(f *Field) error {
	if anyRun(u.runs, func(r *Run) bool { return !isFixed(r, f.Name) || f.get(r) == u.given.get(f.Name) }) {
		return nil
	}
	own := f.Name + " " + f.get(&u.runs[0])
	if f.Name == "commit" {
		own = "its own commit protocol"
	}
	return inapplicablef(f.Name, "protocol", "%s cannot be used with protocol %s, which always has %s: leave it out",
		u.given.brief(f.Name), u.runs[0].Protocol, own)
}

// preventExtension names the settings that can give a run a fixed length.
var preventExtension = []string{"crash", "fault", "per-client", "workload", "duration", "precision"}

// checkExtend rejects a value of extend that applies to no run.
func (u usage) checkExtend() error {
	if v := u.given.get("extend"); v != "" && v != extendNone && !anyRun(u.runs, func(r *Run) bool { return r.Length().ExtendsWarmup() || r.Length().ExtendsRequests() }) {
		const format = "%s has no effect: want none (runs with faults, phases or a finite workload are never extended; duration and precision disable extending requests)"
		return conflictf(append([]string{"extend"}, preventExtension...), format, v)
	}
	return nil
}

// notes returns a note for each given setting that some protocols ignore. A setting that a system fixes gets a
// note only if no run uses the setting; otherwise the report already shows the difference between the protocols.
func (u usage) notes() (texts []string) {
	for _, err := range u.unused() {
		if text := u.formerDefaultNote(err); text != "" {
			texts = append(texts, text)
		}
	}
	for i := range fieldTable {
		f := &fieldTable[i]
		texts = append(texts, u.sweepNotes(f)...)
		if !u.given.has(f.Name) || !f.row.DependsOnProtocol() && !slices.Contains(fixable, f.Name) {
			continue
		}
		if isStageCost(f.Name) && slices.Equal(u.given[f.Name].values, []string{"0s"}) {
			continue // the protocols without that stage do not spend the time either
		}
		var with, without, overridden []string
		for j := range u.runs {
			switch r := &u.runs[j]; {
			case f.usedIn(r):
				with = append(with, r.Protocol)
			case !isFixed(r, f.Name):
				without = append(without, r.Protocol)
			case !slices.Contains(u.given[f.Name].values, f.get(r)):
				overridden = append(overridden, fmt.Sprintf("%s has no effect with protocol %s, which always has %s %s", u.given.describe(f.Name), r.Protocol, f.Name, f.get(r)))
			}
		}
		with = slices.Compact(slices.Sorted(slices.Values(with)))
		without = slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(without))), func(p string) bool { return slices.Contains(with, p) })
		switch {
		case len(with) == 0:
			texts = append(texts, overridden...)
		case len(without) > 0:
			texts = append(texts, fmt.Sprintf("%s has no effect with protocol %s", u.given.describe(f.Name), strings.Join(without, ", ")))
		}
	}
	return texts
}

// sweepNotes returns a note for each swept setting, other than the protocol, under some of whose values f has no effect.
// The runs then differ in more than that setting. A setting that refines one value, as clock-skew does for clocks and
// backoff for a retry policy, needs no note.
func (u usage) sweepNotes(f *Field) (texts []string) {
	if !u.given.has(f.Name) || u.given.get(f.Name) == f.Default || !anyRun(u.runs, f.usedIn) {
		return nil
	}
	for _, req := range f.requires {
		refines := req.Heading != nil || req.Setting == "retry"
		if refines || req.Setting == "protocol" || len(u.given[req.Setting].values) < 2 {
			continue
		}
		metWith := map[string]bool{}
		for i := range u.runs {
			value := u.runs[i].Get(req.Setting)
			metWith[value] = metWith[value] || req.met(&u.runs[i])
		}
		unmet := slices.DeleteFunc(slices.Clone(u.given[req.Setting].values), func(value string) bool {
			met, hasRuns := metWith[value]
			return met || !hasRuns
		})
		if len(unmet) > 0 {
			texts = append(texts, fmt.Sprintf("%s has no effect with %s %s", u.given.describe(f.Name), names.Shown(req.Setting), units.Values(unmet)))
		}
	}
	return texts
}
