package webform

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"interleave/cmd/internal/live"
	"interleave/cmd/internal/webtext"
	"interleave/internal/base/names"
	"interleave/internal/base/param"
	"interleave/internal/base/settingtable"
	"interleave/sim/spec"
	"interleave/workloads"
)

// State is how a setting stands in the runs of a link.
type State struct {
	// Default is the readable value that the setting has if the link omits it. It lists several if the runs differ.
	Default string `json:"default"`
	// Value is the readable value in the link, if it has one.
	Value string `json:"value,omitempty"`
	// Unused reports that the setting has no effect in any run.
	Unused bool `json:"unused,omitempty"`
	// Parameters lists those that the setting param or workload-param can give.
	Parameters []Parameter `json:"parameters,omitempty"`
}

// Parameter is a parameter of a protocol or of a workload.
type Parameter struct {
	Example string `json:"example"` // NAME=DEFAULT
	Help    string `json:"help"`
}

// fields returns the settings that a link can have.
func fields() []spec.Field {
	return slices.DeleteFunc(spec.Fields(), func(f spec.Field) bool { return f.Outside })
}

// otherShares are the shares of the operations that are not reads.
var otherShares = []string{"update", "rmw", "insert", "scan"}

// automatic lists the settings without a value for which the simulator chooses one during the run.
var automatic = append([]string{"bandwidth", "starvation-after"}, settingtable.Timeouts...)

// statesOfLink returns the state of each setting in the runs of a link.
func statesOfLink(link live.Link, runs []spec.Run) map[string]State {
	states := statesOf(runs)
	s, _ := link.Spec() // It has runs.
	for _, f := range fields() {
		if s.Texts(f.Name) == nil || f.Kind == spec.KindMap {
			continue
		}
		state, without := states[f.Name], link
		state.Value = readable(f.Name, valuesIn(runs, f.Name))
		without.Settings = slices.DeleteFunc(slices.Clone(link.Settings), func(s live.Setting) bool { return names.Resolve(s.Name) == f.Name })
		others, _ := runsOf(without) // If the other settings depend on this one, there are none, and the table's default stands.
		state.Default = defaultIn(others, &f)
		states[f.Name] = state
	}
	return states
}

// statesOf returns the states of the settings, on the assumption that the runs have their defaults.
func statesOf(runs []spec.Run) map[string]State {
	states := map[string]State{}
	for _, f := range fields() {
		states[f.Name] = State{
			Default:    defaultIn(runs, &f),
			Unused:     !slices.ContainsFunc(runs, func(r spec.Run) bool { return r.Uses(f.Name) }),
			Parameters: parametersOf(runs, f.Name),
		}
	}
	return states
}

// defaultIn returns the readable default of a setting, given runs that have it. A default that is not a value, and so
// cannot be typed, is described in parentheses.
func defaultIn(runs []spec.Run, f *spec.Field) string {
	values := valuesIn(runs, f.Name)
	extends := map[string]func(*spec.Run) bool{"warmup": func(r *spec.Run) bool { return r.Length().ExtendsWarmup() }, "requests": func(r *spec.Run) bool { return r.Length().ExtendsRequests() }}[f.Name]
	switch {
	case f.Kind == spec.KindMap:
		return "(not set)"
	case extends != nil && len(runs) > 0 && extends(&runs[0]):
		return "(automatic)"
	case values != nil:
		return readable(f.Name, values)
	case f.Default != "" && f.Kind == spec.KindChoice:
		return readable(f.Name, strings.Split(f.Default, ","))
	case f.Default != "" && len(runs) == 0:
		return webtext.SettingValue(f.Name, f.Default)
	case isShare(f.Name) && valuesIn(runs, "classes") != nil:
		return "(by class)"
	case slices.Contains(automatic, f.Name):
		return "(automatic)"
	default:
		return "(not set)"
	}
}

// valuesIn returns the distinct values of a setting in the runs.
func valuesIn(runs []spec.Run, name string) (values []string) {
	for i := range runs {
		if value := cmp.Or(runs[i].Get(name), impliedShare(&runs[i], name)); value != "" && !slices.Contains(values, value) {
			values = append(values, value)
		}
	}
	return values
}

// isShare reports whether a setting is the share of a kind of operation.
func isShare(name string) bool { return name == "read" || slices.Contains(otherShares, name) }

// impliedShare returns the share of a kind of operation that the workload derives from its other parameters, or "".
func impliedShare(r *spec.Run, name string) string {
	if !isShare(name) || !r.Uses(name) {
		return ""
	}
	// The shares do not depend on the keys, and a skewed distribution takes long to set up.
	params := map[string]string{}
	for _, p := range settingtable.MixParams {
		if value := r.WorkloadParam[p]; value != "" {
			params[p] = value
		}
	}
	w, _ := workloads.New(r.Workload, params, 1)
	if mix, ok := w.(interface{ Share(string) (float64, bool) }); ok {
		if share, ok := mix.Share(name); ok {
			return formatFloat(share)
		}
	}
	return ""
}

func formatFloat(x float64) string { return strconv.FormatFloat(x, 'g', -1, 64) }

func readable(name string, values []string) string {
	texts := make([]string, len(values))
	for i, value := range values {
		texts[i] = webtext.SettingValue(name, value)
	}
	return strings.Join(texts, ", ")
}

// parametersOf returns the parameters that a setting can give in the runs, except those with a setting of their own.
func parametersOf(runs []spec.Run, setting string) (all []Parameter) {
	add := func(prefix string, params []param.Param) {
		for _, p := range params {
			shown := Parameter{prefix + p.Name + "=" + p.Default, p.Help}
			if !slices.Contains(all, shown) && !slices.Contains(spec.RunSettings(), prefix+p.Name) {
				all = append(all, shown)
			}
		}
	}
	switch setting {
	case "param":
		for i := range runs {
			for _, owner := range runs[i].Policies().Owners() {
				add(owner.Name+".", owner.Params)
			}
		}
	case "workload-param":
		for _, name := range valuesIn(runs, "workload") {
			info, _ := workloads.Find(name) // It has runs.
			add("", info.Params)
		}
	}
	return all
}
