package dimension

import (
	"slices"
	"strings"

	"interleave/reports/analysis/runset"
	"interleave/reports/result"
)

// Conditions returns the dimensions that tell the configurations of a set apart, and the followers, which vary in step
// with one of those. settings are the varying settings that may do so. Each workload parameter is a dimension of its own.
// What only the named rows set is no condition.
func Conditions(set *runset.Set, settings []string, l Layout) (conditions, followers []Dimension) {
	byRows := func(d Dimension) bool { return !set.VariesWithinRows(d.Text) }
	followers = slices.DeleteFunc(expand(set, set.Covarying), byRows)
	for _, d := range slices.DeleteFunc(expand(set, settings), byRows) {
		// The set has already found the settings that are in step with each other.
		at := slices.IndexFunc(conditions, func(o Dimension) bool {
			return d.Within+o.Within != "" && d != Keys && o != Keys && set.InStep(o.Key(), d.Key())
		})
		switch {
		case at < 0:
			conditions = append(conditions, d)
		case d.Setting == "machines": // prefer the number of machines to a per-machine number
			followers, conditions[at] = append(followers, conditions[at]), d
		default:
			followers = append(followers, d)
		}
	}
	for i, d := range followers {
		at := slices.IndexFunc(conditions, func(o Dimension) bool { return !l.Names(o) && set.InStep(o.Key(), d.Key()) })
		if at >= 0 && l.Names(d) {
			followers[i], conditions[at] = conditions[at], d
		}
	}
	return conditions, followers
}

// Following returns the dimensions that vary in step with another, and that no label therefore shows.
func Following(set *runset.Set) []Dimension {
	_, followers := Conditions(set, set.Varying, Layout{})
	return followers
}

// expand returns the dimensions of varying settings.
func expand(set *runset.Set, settings []string) (all []Dimension) {
	for _, name := range settings {
		if name == WorkloadParam {
			all = append(all, workloadParams(set, settings)...)
		} else {
			all = append(all, Dimension{Setting: name})
		}
	}
	return all
}

// workloadParams returns the workload parameters that have several values. It adds those that some runs give and others
// leave at the default, unless the other settings already tell such runs apart.
func workloadParams(set *runset.Set, settings []string) (all []Dimension) {
	var given, swept, fixed []string
	for _, r := range set.Results {
		given = append(given, r.Params(WorkloadParam)...)
	}
	slices.Sort(given)
	given = slices.DeleteFunc(slices.Compact(given), set.IsConditional)
	for _, name := range given {
		key := Dimension{name, WorkloadParam}.Key()
		if _, one := set.Shared(key); one {
			fixed = append(fixed, key)
		} else {
			swept = append(swept, key)
		}
	}
	others := slices.DeleteFunc(slices.Clone(settings), func(name string) bool { return name == WorkloadParam })
	needed := runset.Distinguishing(slices.Concat(others, swept, fixed), set.Results)
	for _, name := range given {
		if d := (Dimension{name, WorkloadParam}); slices.Contains(swept, d.Key()) || slices.Contains(needed, d.Key()) {
			all = append(all, d)
		}
	}
	return all
}

// ProtocolParams returns the parameters that have several values under one protocol, within one named row.
func ProtocolParams(set *runset.Set) (all []Dimension) {
	var given []string
	for _, r := range set.Results {
		for _, name := range r.Params(ProtocolParam) {
			if !set.IsConditional(name) {
				given = append(given, strings.TrimPrefix(name, r.Protocol()+"."))
			}
		}
	}
	slices.Sort(given)
	for _, name := range slices.Compact(given) {
		if d := (Dimension{name, ProtocolParam}); len(d.SweptUnder(set)) > 0 {
			all = append(all, d)
		}
	}
	return all
}

// SweptUnder returns the protocols under which d has several values, within one named row.
func (d Dimension) SweptUnder(set *runset.Set) []string {
	return slices.DeleteFunc(runset.Protocols(set.Results), func(protocol string) bool {
		own := slices.DeleteFunc(slices.Clone(set.Results), func(r *result.Result) bool { return r.Settings().ProtocolLabel != protocol })
		return !set.With(own).VariesWithinRows(d.Text)
	})
}
