// Package settingtable is a generated copy of the table of settings, for the packages that read results and may not
// import sim/spec. To change a row, edit sim/spec/table.go and run go generate on this package.
package settingtable

import (
	"slices"

	"interleave/internal/base/parts"
)

//go:generate go test interleave/sim/spec -run ^TestGeneratedTable$ -rewrite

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
	// Requires names the settings whose values decide whether this one has an effect. If it has none, a result's
	// spec omits it.
	Requires []string
	// DependsOnProtocol says that the setting may have an effect under one protocol of a sweep, and none under another.
	DependsOnProtocol bool
}

// ImpliesDefault reports whether a spec that lacks the setting stands for its default. Every run has all the parts, so
// that also holds for a part.
func (r Row) ImpliesDefault() bool { return r.OmitDefault || parts.Is(r.Name) }

// Named returns the row of a setting. It returns the zero Row for any other name, such as that of a parameter, or
// of a setting from a later release.
func Named(name string) Row {
	if i := slices.IndexFunc(Rows, func(r Row) bool { return r.Name == name }); i >= 0 {
		return Rows[i]
	}
	return Row{}
}

// Default returns Row.Default of a setting.
func Default(name string) string { return Named(name).Default }

// Timeouts names the settings that only runs with failure detection have.
var Timeouts = []string{"election-timeout", "lease", "rpc-timeout"}

// ListedIfUnused names the settings that result.Execution.Unused can list, in its order. The list belongs to the result
// format: a longer one would change the results of runs that do not give the added setting.
var ListedIfUnused = []string{"leader-sync", "service-failover", "batch-checks"}
