// Package tunereport holds the result of simulate tune and the conclusions that follow from it. Package tunetext words
// them. The comments of the JSON fields appear in docs/reference/experiment-json.md.
package tunereport

import (
	"io"
	"slices"
	"strings"

	"interleave/internal/base/reportjson"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/settings"
	"interleave/reports/analysis/stats"
	"interleave/reports/finding"
	"interleave/reports/result/note"
	"interleave/txnproto/history"
)

// FormatVersion is the version of the JSON. It increases when a field changes its meaning, but not
// when one is added. Release 0.3.0 wrote version 1 without recording it.
const FormatVersion = 1

// Report is the result of all searches.
type Report struct {
	FormatVersion int `json:"format_version" former:"absent"` // the version of this format: 1, or absent in release 0.3.0

	Version     string   `json:"version"`         // the release of Interleave
	Objective   string   `json:"objective"`       // the name of the metric that is optimized
	Constraints []string `json:"constraints"`     // the constraints of --subject-to
	Safeguards  []string `json:"safeguards"`      // the constraints that tune adds
	Budget      int      `json:"budget"`          // the budget of runs of each search
	Metrics     []Metric `json:"metrics"`         // the reported metrics, of which there are at least two, the objective first
	Best        []Best   `json:"best"`            // the outcome of each search
	Leads       []Lead   `json:"leads,omitempty"` // the comparison of the two best tuned protocols of each scenario
	// Recommendations has the configuration to use in each scenario, unless none is acceptable or their runs cannot be
	// compared. For a report before version 0.13, it is derived from the means.
	Recommendations []Recommendation `json:"recommendations" former:"absent"`
	// Caveats are the reasons why the values on fresh seeds cannot be taken at face value. A side is a tuned protocol, or
	// its default if the name begins with "untuned". Reports before version 0.8 lack them.
	Caveats finding.Caveats `json:"caveats" former:"absent"`
	// Facts are the workload, the cluster and the outcome of the checks, in words. They are set since version 0.9.
	Facts []string `json:"facts,omitempty"`
}

// Units of a metric. Plain numbers have none.
const (
	Rate  = "txn/s"
	Time  = "ns"
	Share = "share"
)

// Metric describes a key of Configuration.Metrics.
type Metric struct {
	Name     string               `json:"name"`             // its name in metric expressions
	Title    string               `json:"title"`            // its name in tables and charts
	Unit     string               `json:"unit"`             // "txn/s", "ns", "share" or empty
	Maximize bool                 `json:"higher_is_better"` // whether higher values are better
	Format   func(float64) string `json:"-"`
}

// Kind returns Unit as a typed value.
func (m *Metric) Kind() metric.Unit {
	if unit, named := map[string]metric.Unit{Rate: metric.Rate, Time: metric.Time, Share: metric.Share}[m.Unit]; named {
		return unit
	}
	return metric.Number
}

// Status is the conclusion of a search.
type Status string

// The statuses. The first four meet every constraint.
const (
	Improved       Status = "improved"        // significantly better than the default
	Feasible       Status = "feasible"        // feasible, whereas the default is rejected or significantly misses a constraint
	NotSignificant Status = "not-significant" // the gain or the default's miss of a constraint may be noise, or does not count for the given "reason"
	Unchanged      Status = "unchanged"       // no setting gains significantly over the default
	Inconclusive   Status = "inconclusive"    // misses a constraint, but within the noise
	Infeasible     Status = "infeasible"      // significantly misses a constraint
	Unstable       Status = "unstable"        // rejected on the fresh seeds
)

// Reason is why a difference decides nothing, other than noise.
type Reason string

// The reasons.
const (
	Tie       Reason = "tie"        // the difference is negligible
	OtherWork Reason = "other-work" // the two sides did not do the same work
	TradeOff  Reason = "trade-off"  // fewer requests starve, but they wait much longer
	Untested  Reason = "untested"   // the runs are too short, or have no confidence interval
	Withheld  Reason = "withheld"   // a critical finding invalidates the comparison
)

// Best is the result of one search.
type Best struct {
	Protocol          string `json:"protocol"`           // the protocol that was tuned
	Parts             string `json:"parts,omitempty"`    // the values of commit, write-path and read-path that are swept
	Command           string `json:"command"`            // the command that repeats the winner's runs
	Scenario          string `json:"scenario,omitempty"` // the values of the other swept settings
	Status            Status `json:"status"`             // the assessment of the winner
	Reason            Reason `json:"reason,omitempty"`   // why the status is "not-significant", unless that is due to noise
	Isolation         string `json:"isolation"`          // the isolation level that the protocol guarantees
	Replication       string `json:"replication"`        // the replication of all reported values except "explored"
	SearchReplication string `json:"search_replication"` // the replication that the search used
	Seeds             int    `json:"seeds"`              // the number of fresh seeds, which the search did not use
	Runs              int    `json:"runs"`               // the number of runs of the search
	// LibraryRuns is the number of runs that hashicorp/raft executed. Reports before version 0.5 lack it.
	LibraryRuns int `json:"library_runs,omitempty"`
	// Traits are the properties of the protocol that the report needs. They are stored since version 0.13.
	Traits settings.Traits `json:"traits,omitzero"`
	// Qualifier is a suffix of the protocol's name, such as "(stored procedures)".
	Qualifier string `json:"qualifier,omitempty"`
	// OwnSettings are the other settings that the protocol chose itself, and in which it differs from its rivals.
	OwnSettings []string `json:"own_settings,omitempty"`
	// Asynchronous is true if the tuned configuration can lose commits when a region fails.
	Asynchronous bool `json:"asynchronous,omitempty"`
	// Lost is the share of requests that the winner gives up (in the worst class) or turns away.
	Lost float64 `json:"lost_share" former:"absent"`

	Default Configuration `json:"default"` // the configuration before tuning
	Tuned   Configuration `json:"tuned"`   // the winner
	// Discarded is the search's choice, if on the fresh seeds it gained nothing over the default, or missed a constraint.
	Discarded *Configuration `json:"discarded,omitempty"`
	// TieBreak is the constrained metric in which the winner beats the default, if they tie in the objective.
	TieBreak string `json:"tie_break,omitempty"`
	// Worsened is the list of the other metrics in which the default beats the tuned configuration. It is set since version 0.8.
	Worsened []string `json:"worsened,omitempty"`
	// Unproven is a configuration that seemed better, but whose runs were too short to show that it is stable. It is set since version 0.8.
	Unproven string `json:"unproven,omitempty"`
	// Advice is the run lengths that would show whether a configuration is stable, if that is undecided. It is set since version 0.9.
	Advice note.Changes `json:"advice,omitzero"`
	// Change is the objective of the winner minus that of the default, paired by seed. The confidence intervals of all
	// searches are simultaneous, at the 95% level. It is null if either configuration was rejected.
	Change   *stats.Interval     `json:"change"`
	Effects  []Effect            `json:"effects"`            // the effect of each changed setting
	Failures []Failure           `json:"failures,omitempty"` // the runs that failed a check
	Varied   map[string][]string `json:"varied"`             // the candidate values of each setting
	Explored []Point             `json:"explored"`           // every configuration that was tried
	// Defaults has the value of each varied setting before tuning. It is set since version 0.9.
	Defaults map[string]string `json:"defaults,omitempty"`
}

// Configuration is a choice of settings, measured on fresh seeds: seeds that the search did not use.
type Configuration struct {
	Settings string `json:"settings"`           // the settings that differ from the default
	Command  string `json:"command"`            // the command that repeats its runs
	Rejected string `json:"rejected,omitempty"` // why it was rejected
	// TooShort is true if it was rejected only because its runs are too short to show that it is stable.
	TooShort bool                      `json:"too_short,omitempty"`
	Metrics  map[string]stats.Interval `json:"metrics,omitempty"`     // the confidence interval of each metric, unless it was rejected
	Checks   []Check                   `json:"constraints,omitempty"` // the constraints, and any safeguard that is missed
}

// Check is the outcome of a constraint on the fresh seeds.
type Check struct {
	Constraint  string  `json:"constraint"`             // the text of the constraint
	Metric      string  `json:"metric,omitempty"`       // the metric that it bounds
	Value       float64 `json:"value"`                  // the mean over the fresh seeds
	Bound       float64 `json:"bound"`                  // the bound, as an absolute value
	Met         bool    `json:"met"`                    // whether the mean meets the bound
	Significant bool    `json:"significant"`            // whether the mean differs significantly from the bound
	BestCommand string  `json:"best_command,omitempty"` // the command that repeats the best value of a relative bound
}

// MetricOf returns the metric that a check bounds. It returns nil for the safeguard on the share of lost requests.
func (r *Report) MetricOf(c Check) *Metric { return r.MetricNamed(c.Metric) }

// MetricNamed returns the reported metric with this name, or nil.
func (r *Report) MetricNamed(name string) *Metric {
	if i := slices.IndexFunc(r.Metrics, func(m Metric) bool { return m.Name == name }); i >= 0 {
		return &r.Metrics[i]
	}
	return nil
}

// Effect compares the tuned configuration with one in which a single setting is reset to its default.
type Effect struct {
	Setting string `json:"setting"` // the name of the setting or parameter
	Default string `json:"default"` // its default value
	Tuned   string `json:"tuned"`   // its value in the winner
	Seeds   int    `json:"seeds"`   // the number of seeds, or 0 if the effect was not measured
	// Change is the winner's value of each metric minus the value with this setting reset, if that was measured and not
	// rejected. These 95% confidence intervals are not corrected for multiple comparisons.
	Change          map[string]stats.Interval `json:"change,omitempty"`
	RejectedWithout string                    `json:"rejected_without,omitempty"` // why the winner is rejected if this setting is reset
	// Corrected is the same change at the confidence level of the search's "change". Tables and charts show this one.
	Corrected map[string]stats.Interval `json:"corrected_change,omitempty"`
	// OtherWork is true if the setting changes which work is done, so that its effect is not a gain or a loss.
	OtherWork bool `json:"other_work,omitempty"`
}

// Point is a configuration that the search sampled. Its means are noisy and biased by selection.
type Point struct {
	Settings string             `json:"settings"`           // the settings that differ from the default
	Runs     int                `json:"runs"`               // the number of its runs
	Means    map[string]float64 `json:"means,omitempty"`    // the mean of each metric, unless it was rejected
	Rejected string             `json:"rejected,omitempty"` // why it was rejected
}

// Failure is a run that failed a correctness check.
type Failure struct {
	Verdict string `json:"verdict"` // the verdict of the run
	Command string `json:"command"` // the command that repeats it
}

// Lead compares the two best tuned protocols of a scenario by the objective.
type Lead struct {
	Scenario    string         `json:"scenario,omitempty"` // the values of the swept settings
	First       string         `json:"first"`              // the best tuned protocol
	Second      string         `json:"second"`             // the runner-up
	Difference  stats.Interval `json:"difference"`         // the objective of the first minus that of the second
	Significant bool           `json:"significant"`        // whether the confidence interval excludes 0
	Reason      Reason         `json:"reason,omitempty"`   // why the first does not lead, unless that is due to noise
}

// Serializable reports whether the protocol guarantees at least serializability.
func (b *Best) Serializable() bool {
	return b.Isolation == history.Serializable.String() || b.Isolation == history.StrictSerializable.String()
}

// UpperBound reports whether the protocol guarantees no isolation. It then takes no part in a Lead.
func (b *Best) UpperBound() bool { return b.Isolation == history.NoLevel.String() }

// Label is the protocol with its swept parts.
func (b *Best) Label() string { return strings.TrimSpace(b.Protocol + " " + b.Parts) }

// Failed reports whether every search of a scenario failed, or a run failed a check.
func (r *Report) Failed() bool {
	allFailed := func(group []*Best) bool {
		return !slices.ContainsFunc(group, func(b *Best) bool { return !b.Status.Failed() })
	}
	return slices.ContainsFunc(r.Scenarios(), allFailed) || slices.ContainsFunc(r.Best, func(b Best) bool { return b.Failures != nil })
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

// Search returns the search with this label in a scenario. It is empty if a damaged report lacks that search.
func (r *Report) Search(scenario, label string) Best {
	if at := slices.IndexFunc(r.Best, func(b Best) bool { return b.Scenario == scenario && b.Label() == label }); at >= 0 {
		return r.Best[at]
	}
	return Best{}
}

// LeadIn returns the Lead of a scenario, which is empty if no protocols were compared.
func (r *Report) LeadIn(scenario string) Lead {
	if at := slices.IndexFunc(r.Leads, func(l Lead) bool { return l.Scenario == scenario }); at >= 0 {
		return r.Leads[at]
	}
	return Lead{}
}

// AddCaveats adds those caveats of a scenario that the report does not have yet.
func (r *Report) AddCaveats(scenario string, caveats finding.Caveats) {
	for _, c := range caveats.In(scenario) {
		if !r.Caveats.Contains(c) {
			r.Caveats = append(r.Caveats, c)
		}
	}
}

// CaveatsIn returns the caveats of a scenario, without their scope.
func (r *Report) CaveatsIn(scenario string) finding.Caveats {
	return slices.DeleteFunc(slices.Clone(r.Caveats), func(c finding.Caveat) bool { return c.Scope != scenario }).In("")
}

// WriteJSON writes the report as indented JSON.
func (r *Report) WriteJSON(w io.Writer) error { return reportjson.Write(w, r) }
