// Package settingtable describes the settings of a run: their names, defaults, requirements and labels. Package sim/spec
// binds each row to its syntax and to a field of Run. The flags, spec files, schema, help, web UI, results, comparisons,
// --vary and the fuzzer all follow from the two.
//
// To add a setting:
//
//  1. Add a row to Rows in table.go. Choose a default that keeps the current behaviour, and set OmitDefault, so that
//     the results of existing commands do not change.
//  2. Add a field to Settings in reports/analysis/settings/fields.go, and bind it in sim/spec/table.go. Give it
//     alternatives for simulate sensitivity: usualValues, or usualOr with a typical value if the default is 0.
//  3. Pass the field to its component in sim/assemble.go.
//  4. Add a rule with drawnLate to sim/fuzz/fuzzer/ranges.go, so that the fuzzer's cases keep their other
//     settings.
//  5. State its effect in probes in sim/settingeffects_test.go. If the row has Requires, give the required settings in
//     the probe, and in TestCSVTellsRunsApart in cmd/simulate/cli/main_test.go.
//  6. Run go test ./sim/spec, then go test ./sim -run TestNoSettingIsIgnoredSilently/NAME, and scripts/regenerate.
//
// Some settings need more:
//
//   - A CPU cost goes through nodes/config.go to nodes/cost.go. Also add the time to a field of Work in
//     nodes/internal/hardware/work.go, or runs fail the check "CPU busy time = CPU work charged".
//   - A delay of messages or log writes must lengthen the default timeouts in sim/spec/timeouts.go, or runs with faults
//     may time out on it.
//   - If only the finished run can tell that the setting had no effect, add a rule to
//     sim/internal/diagnosis/ignored.go, which gives the run a note.
//
// A parameter of a protocol or a workload declares its conditions in Param.Requires and Param.Needs. If the same test
// cannot guess a value that has an effect, add one to paramCases in sim/parameffects_test.go.
package settingtable

import (
	"slices"

	"interleave/internal/base/names"
	"interleave/internal/base/parts"
)

// Row describes one setting of a run.
type Row struct {
	Name string
	// Default is the default in the table. A protocol or a workload may replace it with its own.
	Default string
	// OmitDefault says that a result's spec omits the setting if it has the value Default.
	OmitDefault bool
	// IfAbsent, unless it is "", is the value that the setting has in the results of releases that lack it.
	IfAbsent string
	// Defaultable says that a protocol may declare its own default.
	Defaultable bool
	// Fixable says that a system may fix the value, in commit.System.Settings.
	Fixable bool
	// Choosable says that an operator chooses the value, so that a sweep has a best one. Other settings are conditions.
	Choosable bool
	// Requires has the conditions for the setting to have an effect. A result's spec omits the setting unless all
	// are met. A spec in which no run meets them is refused, with the first unmet one as the reason.
	Requires []*Requirement

	// Label and Unit stand beside the setting's input in the web UI.
	Label, Unit string
	// Share says that the web UI shows the values as percentages.
	Share bool
	// Values has the web UI's labels of choices, and of numbers with a special meaning. A label is accepted in place
	// of its value, so it must have no comma.
	Values map[string]string
	// AxisTitle and AxisUnit label an axis of a chart. They are "" if the name is a good title.
	AxisTitle, AxisUnit string
}

// UnlimitedAtZero reports whether 0 removes the limit that the setting imposes.
func (r Row) UnlimitedAtZero() bool { return r.Values["0"] == unlimited || r.Values["0s"] == unlimited }

// RequiredSettings names the settings whose values decide whether this one has an effect.
func (r Row) RequiredSettings() (settings []string) {
	for _, req := range r.Requires {
		settings = append(settings, req.Setting)
	}
	return slices.Compact(settings)
}

// DependsOnProtocol reports whether the setting may have an effect under one protocol of a sweep, and none under another.
func (r Row) DependsOnProtocol() bool {
	return slices.ContainsFunc(r.Requires, func(req *Requirement) bool {
		other := Named(req.Setting)
		return other.Name == "protocol" || other.Fixable || other.Defaultable
	})
}

// ImpliesDefault reports whether a spec that lacks the setting stands for its default. Every run has all the parts, so
// that also holds for a part.
func (r Row) ImpliesDefault() bool { return r.OmitDefault || parts.Is(r.Name) }

// Stored lists all settings that a result can have.
var Stored = slices.Concat(Rows, Retired)

// Named returns the row of a setting, which may be retired. It returns the zero Row for any other name, such as that
// of a parameter, or of a setting from a later release.
func Named(name string) Row { return find(Stored, name) }

// IsRetired reports whether a setting is in Retired.
func IsRetired(name string) bool { return find(Retired, name).Name != "" }

// LabelsOf is like Named, but also knows the labels of some workload parameters and fields of links, and accepts either
// name of a renamed setting.
func LabelsOf(name string) Row {
	if row := Named(names.Resolve(name)); row.Name != "" {
		return row
	}
	return find(otherNames, name)
}

func find(rows []Row, name string) Row {
	for i := range rows {
		if rows[i].Name == name {
			return rows[i]
		}
	}
	return Row{}
}

// Default returns Row.Default of a setting.
func Default(name string) string { return Named(name).Default }

// Timeouts names the settings that only runs with failure detection have.
var Timeouts = []string{"election-timeout", "lease", "rpc-timeout"}

// RequestCount names the settings that only say how many requests a run measures, including the retired ones.
var RequestCount = []string{"requests", "extend", "run-length", "stopping-rule", "collapse-guard"}

// Selectors names the keys of a spec that select among the combinations of its settings.
var Selectors = []string{"together", "rows"}

// SweepRules names the keys of a spec that say how its settings combine into runs. They are not settings of a run.
var SweepRules = slices.Concat(Selectors, []string{"conditional"})

// LayoutKeys names the keys of a spec that lay out its charts.
var LayoutKeys = []string{"x", "panels", "relative-to", "y-scale", "figure-width"}

// FigureKinds lists the values of the key figures, in the order in which the charts are drawn.
var FigureKinds = []string{"throughput", "aborts", "latency", "starvation", "time", "reasons", "keys", "over-time", "load-curve", "latency-cdf", "map"}

// RowColours lists the colours that an entry of the key rows can choose. The rows that choose none get them in this order,
// in which neighbours differ in hue and in lightness.
var RowColours = []string{"blue", "orange", "red", "green", "black", "purple", "teal", "pink", "brown", "olive", "grey", "sky"}

// FirstSeeds and MostSeeds bound the number of seeds that the value auto of the setting seed stands for.
const FirstSeeds, MostSeeds = 3, 24

// OperationShares names the workload parameters that are fractions of the operations.
var OperationShares = []string{"read", "read-for-update", "update", "rmw", "insert", "delete", "scan"}

// MixParams names the workload parameters that decide the mix of operations.
var MixParams = append([]string{"mix", "classes"}, OperationShares...)
