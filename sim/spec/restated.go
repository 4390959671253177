package spec

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/param"
	"interleave/txnproto"
	"interleave/txnproto/engine/policies"
)

// withoutRestated returns the flags that change a testbed's configuration. The others only restate a value that the
// runs have anyway. The conversion must not see those, because a flag can replace a whole group of the file's settings.
// runsWith returns the runs of the configuration under some of the flags, or nil if it is then invalid.
func withoutRestated(flags assignments, runsWith func(assignments) []Run) assignments {
	changing := assignments{}
	for len(changing) < len(flags) {
		runs := runsWith(maps.Clone(changing))
		unmet := slices.DeleteFunc(sortedKeys(flags), func(key string) bool {
			return changing.has(key) || allHave(runs, key, flags[key].values)
		})
		if len(unmet) == 0 {
			break
		}
		// Another flag may restate a value that follows from a primary one, so those are applied one at a time.
		if i := slices.IndexFunc(primaryKeys, func(key string) bool { return slices.Contains(unmet, key) }); i >= 0 {
			unmet = primaryKeys[i : i+1]
		}
		for _, key := range unmet {
			changing[key] = flags[key]
		}
	}
	return changing
}

// primaryKeys are the settings from which a conversion derives others. Each precedes those that can follow from it.
var primaryKeys = []string{
	versionName, "protocol", "workload", "machines", "shards", "workload-param.warehouses", "keys", "ops", "cpus", "clients",
}

// allHave reports whether some run uses a key of assignments, and all such runs have the one value in values.
func allHave(runs []Run, key string, values []string) bool {
	anyUses := false
	for i := range runs {
		uses, equal := hasValue(&runs[i], key, values[0])
		if uses && !equal {
			return false
		}
		anyUses = anyUses || uses
	}
	return anyUses && len(values) == 1
}

// hasValue reports whether the run uses a key of assignments, and if so, whether value is in effect.
func hasValue(r *Run, key, value string) (uses, equal bool) {
	if name, ok := strings.CutPrefix(key, "param."); ok {
		full, d := policies.FindParam(r.Policies().Owners(), name)
		if d == nil {
			return false, false
		}
		return paramHasValue([]txnproto.Param{*d}, d.Name, r.Param[full], value)
	}
	if name, ok := strings.CutPrefix(key, "workload-param."); ok || shorthands[key] {
		if share, ok := r.Traffic().operationShare(name); ok {
			given, err := strconv.ParseFloat(value, 64)
			return true, err == nil && math.Abs(given-share) < 1e-9 // a remainder such as 1 - 0.9 is rounded
		}
		declared, equal := paramHasValue(workloadParams(r.Workload), name, r.WorkloadParam[name], value)
		return declared && r.Traffic().uses(name), equal
	}
	f, err := fieldNamed(key)
	if err != nil || f.About || !f.usedIn(r) && !isFixed(r, key) {
		return false, false
	}
	// No one value of the load is in effect throughout the phases, and they make any value of extend read as none.
	if r.HasPhases() && (key == "extend" || slices.Contains(loadOfPhase, key)) {
		return true, false
	}
	restated := r.Clone()
	return true, f.set(&restated, value) == nil && f.get(&restated) == f.get(r)
}

// paramHasValue is hasValue for a parameter. current is its value in the run, or "" for the default.
func paramHasValue(declared []txnproto.Param, name, current, value string) (uses, equal bool) {
	d := param.Find(declared, name)
	return d != nil, d != nil && d.Canonical(cmp.Or(current, d.Default)) == d.Canonical(value)
}
