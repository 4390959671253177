package calibrate

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"interleave/experiments/search"
	"interleave/internal/base/names"
	"interleave/internal/kernel/rng"
	"interleave/reports"
	"interleave/reports/finding"
	"interleave/reports/result/note"
	"interleave/sim/spec"
)

const (
	allCPU      = "cpu"
	perProtocol = "per-protocol"
	networkName = "network"
)

// cost is one item of --fit.
type cost struct {
	name        string
	settings    []string
	perProtocol bool
}

// timeSettings returns the settings that can be fitted: the times of the simulated system.
func timeSettings() (all []string) {
	for _, f := range spec.Fields() {
		isTime := f.Kind == spec.KindDuration || f.Kind == spec.KindDist || f.Name == networkName
		if isTime && f.Group != "Measurement" && f.Group != "Faults" {
			all = append(all, f.Name)
		}
	}
	return all
}

// isCPUCost reports whether the factor cpu applies to one of timeSettings.
func isCPUCost(name string) bool { return strings.HasPrefix(name, "cpu-") || name == "oracle-service" }

var networkAliases = []string{"net-latency", "network-latency"}

// fittable allows the costs.
func fittable() search.Scope {
	costs := append([]string{allCPU}, timeSettings()...)
	want := "one of " + strings.Join(costs, ", ")
	return search.Scope{Want: want, Extra: append([]string{allCPU}, networkAliases...), Refuse: func(name string) error {
		if slices.Contains(costs, name) || slices.Contains(networkAliases, name) {
			return nil
		}
		return fmt.Errorf("%q is not a cost%s: want %s", names.Shown(name), names.Suggestion(name, costs), want)
	}}
}

// parseCosts reads the arguments of --fit. A CPU cost that is named on its own is not part of cpu.
func parseCosts(args []string) (costs []cost, _ error) {
	var split []string
	for _, arg := range args {
		split = append(split, strings.Split(arg, ",")...)
	}
	variables, err := fittable().Resolve(split, nil)
	if err != nil {
		return nil, fmt.Errorf("fit: %w", err)
	}
	cpu := slices.DeleteFunc(timeSettings(), func(name string) bool { return !isCPUCost(name) })
	for _, v := range variables {
		name := v.Matches[0]
		if slices.Contains(networkAliases, name) {
			name = networkName
		}
		switch {
		case v.Values != "" && v.Values != perProtocol:
			return nil, fmt.Errorf("fit: %q is not allowed: want %s or %[2]s=%s", name+"="+v.Values, name, perProtocol)
		case slices.ContainsFunc(costs, func(c cost) bool { return c.name == name }):
			return nil, fmt.Errorf("fit: %s is named twice: want it once", name)
		}
		costs = append(costs, cost{name, []string{name}, v.Values != ""})
		cpu = slices.DeleteFunc(cpu, func(other string) bool { return other == name })
	}
	if i := slices.IndexFunc(costs, func(c cost) bool { return c.name == allCPU }); i >= 0 {
		costs[i].settings = cpu
	}
	return costs, nil
}

// unknown is one factor of the fit.
type unknown struct {
	name string
	// start has the values that the factor multiplies, in each row that it applies to.
	start map[*row][]startValue
}

type startValue struct {
	setting string
	value   rng.Dist // a duration is a constant distribution
}

// unknownsOf returns one unknown for each cost, or for each cost and protocol.
func unknownsOf(costs []cost, t *table, rows []*row) (all []unknown, _ error) {
	for _, c := range costs {
		first := len(all)
		for _, r := range rows {
			values, err := r.startValues(t, c)
			if err != nil {
				return nil, err
			}
			if values == nil {
				continue
			}
			name := c.name
			if c.perProtocol {
				name = r.runs[0].Protocol + "." + name
			}
			i := slices.IndexFunc(all, func(u unknown) bool { return u.name == name })
			if i < 0 {
				i, all = len(all), append(all, unknown{name, map[*row][]startValue{}})
			}
			all[i].start[r] = values
		}
		if len(all) == first {
			example := strings.Replace(c.name+" 1ms", allCPU+" 1ms", "cpu-op 1us", 1)
			return nil, fmt.Errorf("%s is 0s or unused in every row, so no factor can change it: want a starting value, such as --%s", c.name, example)
		}
	}
	return all, nil
}

// startValues returns the values of the cost's settings that the row uses and that are not 0.
func (r *row) startValues(t *table, c cost) (values []startValue, _ error) {
	run := &r.runs[0]
	for _, name := range c.settings {
		value, err := rng.ParseDist(run.Get(name))
		if name == networkName && err != nil {
			net, err := run.Geography().Topology()
			if err != nil || len(net.Zones) > 1 {
				return nil, t.settingError(r.measurements[0], spec.Change{Setting: name}, errors.New("network: has several zones: want a network with one latency"))
			}
			value = net.Latency[0][0]
		}
		if value.Mean() == 0 {
			continue
		}
		// A run resets a setting that it does not use.
		other := spec.Change{Setting: name, Value: value.Scaled(2).String()}
		if changed, err := r.spec.Vary(run, other); err != nil || changed.Get(name) != run.Get(name) {
			values = append(values, startValue{name, value})
		}
	}
	return values, nil
}

// scaledCosts returns the settings of a row that the factors change.
func scaledCosts(r *row, unknowns []unknown, factors []float64) (costs Settings) {
	for i, u := range unknowns {
		for _, s := range u.start[r] {
			costs.Add(s.setting, s.value.Scaled(factors[i]).String())
		}
	}
	return costs
}

// testbedCosts returns those costs that a testbed's conversion can be given as flags. It then no longer describes
// them as approximations. The others, such as fsync, would also change the settings that it derives.
func testbedCosts(costs Settings) Settings {
	return costs.except(func(c spec.Change) bool { return !isCPUCost(c.Setting) && c.Setting != "latch" })
}

// ignores reports whether a run notes that a setting made no difference to it.
func ignores(r *reports.Result, setting string) bool {
	return slices.ContainsFunc(r.NoteDetails, func(n note.Note) bool { return n.Kind == finding.SettingIgnored && n.Args.Setting == setting })
}

// commonValues returns the settings of an unknown that have one value in all samples, and an effect on some result.
func (u unknown) commonValues(samples []sample, results [][]*reports.Result) map[string]string {
	values, differs, effective := map[string]string{}, map[string]bool{}, map[string]bool{}
	for i, s := range samples {
		for _, c := range s.costs {
			if !slices.ContainsFunc(u.start[s.row], func(v startValue) bool { return v.setting == c.Setting }) {
				continue
			}
			if earlier, seen := values[c.Setting]; seen && earlier != c.Value {
				differs[c.Setting] = true
			}
			values[c.Setting] = c.Value
			if slices.ContainsFunc(results[i], func(r *reports.Result) bool { return !ignores(r, c.Setting) }) {
				effective[c.Setting] = true
			}
		}
	}
	// order: each entry is kept or deleted independently of the others
	maps.DeleteFunc(values, func(name, _ string) bool { return differs[name] || !effective[name] })
	return values
}
