// Package settings decodes what a result stores about its settings into one typed value, which result.Result.Settings
// returns. The stored spec has the values. The stored command is the only record of which of them were given.
package settings

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"interleave/internal/base/names"
	"interleave/internal/base/shell"
	"interleave/internal/kernel/rng"
)

// PeakLoad is the text of the setting clients if a search chose the load.
const PeakLoad = "peak"

// Values has the settings of one run, and must not be modified. A setting gets a field once code refers to it by name.
// The field is zero if the run does not use the setting, or if its protocol fixes it.
type Values struct {
	Protocol string
	// ProtocolLabel is Protocol, followed by "measured" for a run on real servers. Reports therefore show such a run
	// beside its simulated prediction, as if it were another protocol, and never average the two.
	ProtocolLabel string
	Param         string // the given parameters of the protocol, as a list of NAME=VALUE

	ClockDrift   float64
	ClockCatchUp bool

	Workload, Distribution, Classes string
	Theta                           *float64 // nil if the distribution has no such parameter
	SQL, Schema, SQLFiles           string

	Clients          int // at peak load or with AddsClients, the number that was used
	AddsClients      bool
	SubjectTo        string
	StoredProcedures bool // logic is node
	BuffersWrites    bool // write-path is buffered
	Pipeline         bool
	Think            rng.Dist
	Rate             float64 // 0 in a closed loop
	PerClient, MPL   int
	DedicatedClients bool

	Retry      string
	BackoffMax time.Duration

	Replication, Commit, Regions string

	Fault, Crash     string
	FailureDetection bool // the run has failure detection although it has no faults

	Requests           int
	Duration           time.Duration
	Warmup             time.Duration
	ExtendsRequests    bool // the length of the measurement window is automatic
	PoolsSeeds         bool // run-length is pooled
	Seed               Seed
	StarvationAfter    time.Duration
	StarvationAttempts int

	// Command is the command that asked for the run, with any search for its load.
	Command shell.Command
	// RunCommand is the command that repeats the run alone. It is Command, unless a search chose the load.
	RunCommand shell.Command
	// Given has the settings of Command, in its order.
	Given []Assignment
	// Configuration is equal for runs that differ only in their seeds. With Seed, it identifies the run. Nightly
	// histories store it as a key.
	Configuration string

	text   map[string]string   // see Text
	order  []string            // the names of the settings in the spec
	params map[string][]string // the names of the parameters, by the setting that holds them
	matrix string              // the full value of network, if text has only its label

	alignment Alignment
}

// Sample tells apart the runs of one configuration. Only a measurement has several repetitions of a seed.
type Sample struct {
	Seed       Seed
	Repetition int
}

// Sample returns the run's place among those of its configuration.
func (v *Values) Sample() Sample { return Sample{v.Seed, v.alignment.Repetition} }

// Seed is the random seed of a run.
type Seed uint64

// String returns the seed in decimal.
func (s Seed) String() string { return strconv.FormatUint(uint64(s), 10) }

// Assignment is a given setting. Its name is the one in a spec, even if its flag has been renamed.
type Assignment struct{ Name, Value string }

// WasGiven reports whether the run's command gives a value for the setting.
func (v *Values) WasGiven(setting string) bool {
	return slices.ContainsFunc(v.Given, func(a Assignment) bool { return a.Name == names.Resolve(setting) })
}

// Text returns a setting or a parameter as described at result.Result.Setting.
func (v *Values) Text(name string) string { return cmp.Or(v.alignment.Labels[name], v.text[name]) }

// ExactText is like Text, but returns a network's full latency matrix, or a fitted value, instead of its label.
func (v *Values) ExactText(name string) string {
	if (name == "network" || name == "regions") && v.text[name] != "" && v.matrix != "" {
		return v.matrix
	}
	return v.text[name]
}

// Params returns the names of the parameters within a setting.
func (v *Values) Params(setting string) []string { return v.params[setting] }

// Names returns the names of the settings that the run states, in the order of its spec.
func (v *Values) Names() []string { return v.order }
