// Package tunereport holds the result of simulate tune, and writes it as text and JSON. The charts
// and the HTML report read it too.
package tunereport

import (
	"io"
	"maps"
	"slices"
	"strings"

	"interleave/internal/analysis/stats"
	"interleave/internal/render/reportjson"
	"interleave/txnproto/history"
)

// FormatVersion is the version of the JSON. It increases when a field changes its meaning, but not
// when one is added. Release 0.3.0 wrote version 1 without recording it.
const FormatVersion = 1

// Alpha bounds the probability that any interval of a family misses its value (Bonferroni).
const Alpha = 0.05

// Report is the result of all searches.
type Report struct {
	FormatVersion int `json:"format_version"`

	Version     string   `json:"version"` // of Interleave
	Objective   string   `json:"objective"`
	Constraints []string `json:"constraints"`
	Safeguards  []string `json:"safeguards"` // constraints that tune adds
	Budget      int      `json:"budget"`     // runs per search
	Metrics     []Metric `json:"metrics"`    // at least two, the objective first
	Best        []Best   `json:"best"`
	Leads       []Lead   `json:"leads,omitempty"`
}

// Units of a metric. Plain numbers have none.
const (
	Rate  = "txn/s"
	Time  = "ns"
	Share = "share"
)

// Metric describes a key of Configuration.Metrics.
type Metric struct {
	Name     string               `json:"name"`
	Title    string               `json:"title"`
	Unit     string               `json:"unit"`
	Maximize bool                 `json:"higher_is_better"`
	Format   func(float64) string `json:"-"`
}

// Status is the conclusion of a search.
type Status string

// The statuses. The first four meet every constraint.
const (
	Improved       Status = "improved"        // significantly better than the default
	Feasible       Status = "feasible"        // feasible, whereas the default is rejected or significantly misses a constraint
	NotSignificant Status = "not-significant" // the gain or the default's miss of a constraint may be noise, or its runs are too short
	Unchanged      Status = "unchanged"       // the default is the best found
	Inconclusive   Status = "inconclusive"    // misses a constraint, but within the noise
	Infeasible     Status = "infeasible"      // significantly misses a constraint
	Unstable       Status = "unstable"        // rejected on the fresh seeds
)

// Best is the result of one search.
type Best struct {
	Protocol          string `json:"protocol"`
	Parts             string `json:"parts,omitempty"` // the values of commit, write-path and read-path that are swept
	Command           string `json:"command"`         // reproduces Tuned
	Scenario          string `json:"scenario,omitempty"`
	Status            Status `json:"status"`
	Isolation         string `json:"isolation"`
	Replication       string `json:"replication"` // applies to all reported values except Explored
	SearchReplication string `json:"search_replication"`
	Seeds             int    `json:"seeds"` // the number of fresh seeds, which the search did not use
	Runs              int    `json:"runs"`
	// LibraryRuns is how many of Runs hashicorp/raft executed. It is 0 in reports before version 0.5.
	LibraryRuns int `json:"library_runs,omitempty"`
	// Qualifier and OwnSettings describe the settings that the protocol chose itself, and in which it differs
	// from the other protocols; see runtext.OwnSettings.
	Qualifier   string   `json:"qualifier,omitempty"`
	OwnSettings []string `json:"own_settings,omitempty"`
	// Asynchronous reports that the tuned configuration can lose commits with a region.
	Asynchronous bool `json:"asynchronous,omitempty"`
	// Lost is the share of requests that Tuned gives up (in the worst class) or turns away.
	Lost float64 `json:"lost_share"`

	Default Configuration `json:"default"`
	Tuned   Configuration `json:"tuned"`
	// Discarded is the search's choice, if it lost to the default on the fresh seeds.
	Discarded *Configuration `json:"discarded,omitempty"`
	// Change is the objective of Tuned minus that of Default, paired by seed. The confidence intervals of all
	// searches are simultaneous, at the 95% level. Change is nil if either configuration was rejected.
	Change   *stats.Interval     `json:"change"`
	Effects  []Effect            `json:"effects"`
	Failures []Failure           `json:"failures,omitempty"`
	Varied   map[string][]string `json:"varied"`
	Explored []Point             `json:"explored"`
}

// Configuration is a choice of settings, measured on fresh seeds: seeds that the search did not use.
type Configuration struct {
	Settings string                    `json:"settings"` // the settings that differ from the default
	Command  string                    `json:"command"`
	Rejected string                    `json:"rejected,omitempty"`
	TooShort bool                      `json:"too_short,omitempty"`   // rejected only because its runs are too short to show that it is stable
	Metrics  map[string]stats.Interval `json:"metrics,omitempty"`     // nil if rejected
	Checks   []Check                   `json:"constraints,omitempty"` // the constraints, and any safeguard that is missed
}

// Check is the outcome of a constraint on the fresh seeds.
type Check struct {
	Constraint  string               `json:"constraint"`
	Metric      string               `json:"metric,omitempty"`
	Value       float64              `json:"value"`
	Bound       float64              `json:"bound"`
	Met         bool                 `json:"met"`
	Significant bool                 `json:"significant"`
	BestCommand string               `json:"best_command,omitempty"` // reproduces the best value of a relative bound
	Format      func(float64) string `json:"-"`
}

// Effect compares the tuned configuration with one in which a single setting is reset to its default.
type Effect struct {
	Setting         string                    `json:"setting"`
	Default         string                    `json:"default"`
	Tuned           string                    `json:"tuned"`
	Seeds           int                       `json:"seeds"`
	Change          map[string]stats.Interval `json:"change,omitempty"` // uncorrected 95% intervals; nil if not measured, or rejected
	RejectedWithout string                    `json:"rejected_without,omitempty"`
}

// Point is a configuration that the search sampled. Its means are noisy and biased by selection.
type Point struct {
	Settings string             `json:"settings"`
	Runs     int                `json:"runs"`
	Means    map[string]float64 `json:"means,omitempty"` // nil if rejected
	Rejected string             `json:"rejected,omitempty"`
}

// Failure is a run that failed a correctness check.
type Failure struct {
	Verdict string `json:"verdict"`
	Command string `json:"command"`
}

// Lead compares the two best tuned protocols of a scenario by the objective.
type Lead struct {
	Scenario    string         `json:"scenario,omitempty"`
	First       string         `json:"first"`
	Second      string         `json:"second"`
	Difference  stats.Interval `json:"difference"`
	Significant bool           `json:"significant"`
}

// Serializable reports whether the protocol guarantees at least serializability.
func (b *Best) Serializable() bool {
	return b.Isolation == history.Serializable.String() || b.Isolation == history.StrictSerializable.String()
}

// UpperBound reports whether the protocol guarantees no isolation. It then takes no part in a Lead.
func (b *Best) UpperBound() bool { return b.Isolation == history.NoLevel.String() }

// Label is the protocol with its swept parts.
func (b *Best) Label() string { return strings.TrimSpace(b.Protocol + " " + b.Parts) }

// Name returns Label followed by Qualifier, with an asterisk if the protocol is weaker than serializable.
func (b *Best) Name() string {
	if b.Serializable() {
		return b.Label() + b.Qualifier
	}
	if b.UpperBound() {
		return b.Label() + b.Qualifier + " (no isolation) *"
	}
	return b.Label() + b.Qualifier + " *"
}

// Failed reports whether a search found no acceptable configuration, or a run failed a check.
func (r *Report) Failed() bool {
	return slices.ContainsFunc(r.Best, func(b Best) bool { return b.Status == Infeasible || b.Status == Unstable || b.Failures != nil })
}

// Scenarios groups the searches by their swept settings, in order.
func (r *Report) Scenarios() [][]*Best {
	var groups [][]*Best
	for i := range r.Best {
		b := &r.Best[i]
		if at := slices.IndexFunc(groups, func(g []*Best) bool { return g[0].Scenario == b.Scenario }); at >= 0 {
			groups[at] = append(groups[at], b)
		} else {
			groups = append(groups, []*Best{b})
		}
	}
	return groups
}

// EffectsOf returns the effects of a search, with intervals at the confidence level of Best.Change. If one setting was
// tuned, its effect is the same difference as that change, so the two must be shown with the same test.
func (r *Report) EffectsOf(b *Best) []Effect {
	const maxDegrees = 1000 // bounds the work for a damaged report
	effects := slices.Clone(b.Effects)
	for i, e := range effects {
		df := min(max(e.Seeds-1, 1), maxDegrees)
		widening := stats.StudentQuantile(Alpha/2/float64(len(r.Best)), df) / stats.StudentQuantile(Alpha/2, df)
		effects[i].Change = maps.Clone(e.Change)
		for _, m := range r.Metrics {
			if change, measured := e.Change[m.Name]; measured {
				effects[i].Change[m.Name] = stats.Interval{Mean: change.Mean, Half: change.Half * widening}
			}
		}
	}
	return effects
}

// WriteJSON writes the report as indented JSON.
func (r *Report) WriteJSON(w io.Writer) error { return reportjson.Write(w, r) }
