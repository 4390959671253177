// Package settings describes what ran. [Settings] has the typed value of each setting, and [Record] has what those values
// do not show. A result stores the first as its spec, and the second as it is. [Decode] joins the two into [Values],
// which result.Result.Settings returns, and which is all that the analysis knows about a run's settings and protocol.
package settings

import (
	"cmp"
	"slices"

	"interleave/internal/base/names"
	"interleave/internal/kernel/rng"
)

// PeakLoad is the text of the setting clients if a search chose the load.
const PeakLoad = "peak"

// Values describes one finished run, and must not be modified.
//
// Code that knows the name of a setting reads its field. Code that treats all settings alike, as the grouping of runs
// does, reads their text. A setting that the run does not use has a zero field and no text, so it cannot tell the run from
// any other. A setting that the protocol fixes has a field, but no text, because it is a part of the protocol and not a
// condition of the comparison.
//
// If a search chose the load, or an open loop added clients, the field Clients is the number that was used.
type Values struct {
	Settings
	Record

	// ProtocolLabel is Protocol, followed by "measured" for a run on real servers. Reports therefore show such a run
	// beside its simulated prediction, as if it were another protocol, and never average the two.
	ProtocolLabel string

	spec      Spec
	matrix    string // the full value of network, if spec has only its label
	alignment Alignment
}

// Sample tells apart the runs of one configuration. Only a measurement has several repetitions of a seed.
type Sample struct {
	Seed       rng.Seed
	Repetition int
}

// Sample returns the run's place among those of its configuration.
func (v *Values) Sample() Sample { return Sample{v.Seed, v.alignment.Repetition} }

// WasGiven reports whether the user gave the setting, even if its value equals the default.
func (v *Values) WasGiven(setting string) bool {
	return slices.Contains(v.Given, names.Resolve(setting))
}

// IsExplicit reports whether the setting was given, or has another value than its default. The spec of an earlier
// release, for example, supplies that release's defaults.
func (v *Values) IsExplicit(setting string) bool {
	return v.WasGiven(setting) || slices.ContainsFunc(v.Changed, func(a Assignment) bool { return a.Name == setting })
}

// Ignores reports whether the setting is in Unused.
func (v *Values) Ignores(setting string) bool {
	return v.spec.text[setting] == "" && slices.Contains(v.Unused, setting)
}

// StoredProcedures reports whether transactions ran on the nodes, and not on the clients.
func (v *Values) StoredProcedures() bool { return v.Logic == "node" }

// ExtendsRequests reports whether the length of the measurement window was automatic.
func (v *Values) ExtendsRequests() bool {
	return v.spec.text["extend"] == "both" || v.spec.text["extend"] == "requests"
}

// PoolsSeeds reports whether the window was sized for a mean over several seeds.
func (v *Values) PoolsSeeds() bool { return v.RunLength == "pooled" }

// Text returns a setting or a parameter as described at result.Result.Setting.
func (v *Values) Text(name string) string { return cmp.Or(v.alignment.Labels[name], v.spec.text[name]) }

// ExactText is like Text, but returns a network's full latency matrix, or a fitted value, instead of its label.
func (v *Values) ExactText(name string) string {
	if (name == "network" || name == "regions") && v.spec.text[name] != "" && v.matrix != "" {
		return v.matrix
	}
	return v.spec.text[name]
}

// Params returns the names of the parameters within a setting.
func (v *Values) Params(setting string) []string { return v.spec.params[setting] }

// Names returns the names of the settings that the run states, in the order of its spec.
func (v *Values) Names() []string { return v.spec.order }
