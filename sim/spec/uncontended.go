package spec

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/settingtable"
	"interleave/internal/base/zones"
	"interleave/workloads"
)

// ShapesWorkload reports whether the setting selects or configures the workload.
func (f *Field) ShapesWorkload() bool { return f.Group == groupWorkload }

// ShapesLoad reports whether the setting concerns only the load, the faults or the measurement of a run,
// and so has no effect on one transaction in an idle cluster.
func (f *Field) ShapesLoad() bool {
	switch f.Group {
	case groupRetry, groupFaults, groupFiles:
		return true
	case groupMeasure:
		return f.Name != "seed"
	default:
		return f.load
	}
}

// ExpandUncontended is like Expand, but drops the load settings (see Field.ShapesLoad), with a note for each.
// The default transaction is a short one that needs an atomic commit: a read-modify-write of one row
// on each of two shards.
func (s *Spec) ExpandUncontended() ([]Run, error) {
	for i := range fieldTable {
		if f := &fieldTable[i]; f.ShapesLoad() && s.given.has(f.Name) {
			s.notes.add("ignoring " + s.given.describe(f.Name) + ": it has no effect on one transaction in an idle cluster")
			delete(s.given, f.Name)
		}
	}
	conditionals, err := s.given.conditionals()
	if err != nil {
		return nil, err
	}
	s.given.setConditionals(conditionals.without(func(key string) bool {
		f, err := fieldNamed(key)
		return err == nil && f.ShapesLoad()
	}), s.given[conditionalName].source)
	runs, err := s.Expand()
	if !s.given.has("distribution") && anyRun(runs, func(r *Run) bool { return r.Get("distribution") == "uniform" }) {
		runs = slices.DeleteFunc(runs, func(r Run) bool { return r.Get("distribution") == "zipfian" && !s.given.has("theta") })
	}
	for i := range runs {
		given := s.givenFor(&runs[i])
		setExampleTransaction(&runs[i], func(param string) bool { return given.has(param) || given.has("workload-param."+param) })
	}
	return runs, err
}

// Titles names each run by its protocol, and by the settings that distinguish it from the others.
func Titles(runs []Run) []string {
	settings, values := make([][][2]string, len(runs)), map[string][]string{}
	for i := range runs {
		settings[i] = fieldTable.titleSettings(&runs[i])
		for _, s := range settings[i] {
			if !slices.Contains(values[s[0]], s[1]) {
				values[s[0]] = append(values[s[0]], s[1])
			}
		}
	}
	titles := make([]string, len(runs))
	for i := range runs {
		titles[i] = runs[i].Protocol
		for _, s := range settings[i] {
			// Protocol-specific defaults are implied by the protocol's name, so the title omits them, except
			// logic=node, and asynchronous replication beside synchronous.
			own := slices.Contains(defaultable, s[0]) && !anyRun(runs, func(r *Run) bool { return r.Changes(s[0]) && !followsRival(r, s[0], runs) })
			mixed := s == [2]string{fullReplicationName, copiesAsync} && anyRun(runs, func(r *Run) bool { return !r.Geography().LogsWithinZones() })
			if mixed || len(values[s[0]]) > 1 && s[0] != "protocol" && (!own || s == [2]string{"logic", "node"}) {
				titles[i] += " " + strings.TrimPrefix(s[0], runs[i].Protocol+".") + "=" + s[1]
			}
		}
	}
	return titles
}

// titleSettings returns the names and values of the settings and parameters that the run uses, except
// the load settings (see Field.ShapesLoad).
func (t table) titleSettings(r *Run) (all [][2]string) {
	for i := range t {
		switch f := &t[i]; {
		case f.About || f.embedded || f.ShapesLoad() || !f.usedIn(r) || f.get(r) == "":
		case f.Kind == KindMap:
			for param := range strings.SplitSeq(f.get(r), "\n") {
				name, value, _ := strings.Cut(param, "=")
				all = append(all, [2]string{name, value})
			}
		case f.Name == networkName && r.Regions != "":
		case f.Times && zones.IsMatrix(f.get(r)):
			all = append(all, [2]string{f.Name, zones.Label(f.get(r))})
		default:
			all = append(all, [2]string{f.Name, f.get(r)})
		}
	}
	return all
}

// Uncontended returns a copy of the run with its load settings (see Field.ShapesLoad) reset to their defaults.
func Uncontended(r *Run) Run {
	u := r.Clone()
	u.Duration = 0 // it has no default, so reset leaves it unchanged
	fieldTable.reset(&u, (*Field).ShapesLoad)
	u.StarvationRule = "" // its default is not stored
	// Keep a time limit below the default, which could overflow the epoch counter of a protocol with short
	// epochs. One minute is always safe: even the shortest epoch allows several minutes.
	u.MaxVirtualTime = min(u.MaxVirtualTime, max(r.MaxVirtualTime, time.Minute))
	return u
}

// Examples returns each run with the default transaction of ExpandUncontended in place of its
// workload. It omits runs that differ from an earlier one only in their seed, and SQL workloads, which
// that transaction does not represent.
func Examples(runs []Run) []Run {
	var examples []Run
	seen := map[string]bool{}
	for i := range runs {
		if isSQL(runs[i].Workload) {
			continue
		}
		e := Uncontended(&runs[i])
		fieldTable.reset(&e, func(f *Field) bool { return f.Group == groupWorkload })
		e.WorkloadParam = map[string]string{"distribution": "uniform"}
		_ = fieldTable.completeParams(&e) // it fails only for an unknown protocol, which Validate reports
		setExampleTransaction(&e, func(string) bool { return false })
		e.Seed = runs[0].Seed
		if id := e.Identity(); !seen[id] {
			seen[id], examples = true, append(examples, e)
		}
	}
	return examples
}

// setExampleTransaction sets the workload parameters of the default transaction of ExpandUncontended,
// except those that were given.
func setExampleTransaction(r *Run, given func(param string) bool) {
	if r.Workload != "ycsb" {
		return
	}
	params := r.WorkloadParam
	if !slices.ContainsFunc(settingtable.MixParams, given) {
		for _, name := range settingtable.MixParams {
			delete(params, name) // The spec's version may have had default fractions.
		}
		params["rmw"] = "1"
	}
	if shards, _ := strconv.Atoi(params["txn-shards"]); !given("ops") {
		params["ops"] = strconv.Itoa(max(2, min(shards, r.Shards)))
	}
	if r.Regions != "" && !given(workloads.MultiHomeParam) { // one transaction cannot show a mix
		params[workloads.MultiHomeParam] = "0"
		if !given(workloads.ForeignHomeParam) {
			if params[workloads.MultiHomeParam] = "1"; checkWorkload(r) != nil { // it may have only one operation
				params[workloads.MultiHomeParam] = "0"
			}
		}
	}
	if !given("txn-shards") {
		if params["txn-shards"] = "2"; checkWorkload(r) != nil { // for example, a scan cannot be confined to some shards
			delete(params, "txn-shards")
		}
	}
}
