// Package sensreport defines the result of simulate sensitivity, and writes it as JSON and as text.
// docs/reference/sensitivity.md describes the fields.
package sensreport

import (
	"io"

	"interleave/internal/analysis/stats"
	"interleave/internal/base/message"
	"interleave/internal/render/reportjson"
)

// FormatVersion is the version of the JSON format.
const FormatVersion = 1

// Report is the result of one command.
type Report struct {
	FormatVersion int    `json:"format_version"`
	Version       string `json:"version"`
	Metric        string `json:"metric"`
	// Reversals are those of all questions, the most important of each first.
	Reversals []Reversal `json:"reversals"`
	Questions []Question `json:"questions"`
	Failures  []Failure  `json:"failures,omitempty"`
	RunCount  int        `json:"run_count"`
	ModelRuns int        `json:"model_runs"` // how many the model of Raft executed without a replay

	Title  string               `json:"-"` // of the metric
	Format func(float64) string `json:"-"` // formats a value of the metric
}

// Question is the analysis of one combination of the swept settings.
type Question struct {
	Scenario string `json:"scenario"` // the swept settings, or "" if there is one question
	Command  string `json:"command"`  // repeats the runs of Ranking
	Ranking  []Row  `json:"ranking"`  // best first
	// First and Second are the two leading protocols, and Margin is the lead of the first. With a single
	// protocol, Second is "" and a margin is relative to the protocol's own value in Ranking.
	First        string        `json:"first"`
	Second       string        `json:"second,omitempty"`
	Margin       Ratio         `json:"margin"`
	Leads        int           `json:"significant_leads"` // the pairs of protocols whose order could be reversed
	Alternatives []Alternative `json:"alternatives"`
	Tie          *Tie          `json:"tie,omitempty"`  // nil unless protocols share first place
	Load         *Load         `json:"load,omitempty"` // nil for a single protocol, at peak load, and if --vary names the load
	// Fixed names the settings and parameters that did not vary because they were given.
	Fixed []string `json:"fixed,omitempty"`
	// OmittedDesignChoices is the number of design choices that were not tried, because they were not requested.
	OmittedDesignChoices int `json:"omitted_design_choices,omitempty"`

	// Messages has the references to settings in the Flags and the Refusal of each alternative. It is not stored.
	Messages message.Catalog `json:"-"`
}

// Row is a protocol under the given settings.
type Row struct {
	Protocol     string         `json:"protocol"`
	Qualifier    string         `json:"qualifier,omitempty"`    // such as (stored procedures)
	OwnSettings  []string       `json:"own_settings,omitempty"` // in which it differs from the others
	Value        stats.Interval `json:"value"`
	Isolation    string         `json:"isolation"`
	Weaker       bool           `json:"weaker_isolation,omitempty"` // than another row
	Asynchronous bool           `json:"asynchronous,omitempty"`     // it can lose commits with a region
	Unranked     string         `json:"unranked,omitempty"`         // why the value does not count
	LeadsNext    bool           `json:"leads_next"`                 // significantly
}

// Ratio is the factor by which one value is better than another, with its 95% confidence interval. It is between
// 1/MaxRatio and MaxRatio.
type Ratio struct {
	Value float64 `json:"value"`
	Low   float64 `json:"low"`
	High  float64 `json:"high"`
	Seeds int     `json:"seeds"`
}

// MaxRatio also stands for a lead over a protocol that makes no progress.
const MaxRatio = 100

// Change is the value of one setting or parameter.
type Change struct {
	Setting string `json:"setting"`
	Value   string `json:"value"`
}

// Assumption is one or more changes to the given settings.
type Assumption struct {
	Change           // the names and the values of Changes, each joined by " + "
	Changes []Change `json:"changes"`
	Flags   string   `json:"flags"`
	// DesignChoice says that the changes alter a protocol itself, and not the conditions of the comparison.
	DesignChoice bool `json:"design_choice,omitempty"`
}

// Status is what an alternative does to the ranking.
type Status string

// The statuses.
const (
	Holds     Status = "holds"
	Reverses  Status = "reverses"
	Undecided Status = "undecided"
	NotTried  Status = "not-tried"
	NoLead    Status = "no-lead" // it was tried, but the given settings have no ranking to reverse
)

// Alternative is an assumption that was considered.
type Alternative struct {
	Assumption
	Combined bool     `json:"combined,omitempty"` // it consists of two other alternatives
	Status   Status   `json:"status"`
	Reason   string   `json:"reason,omitempty"`  // why it is undecided
	Skipped  []string `json:"skipped,omitempty"` // the protocols that refuse it
	Refusal  string   `json:"refusal,omitempty"` // the reason of the first of them
	Margin   *Ratio   `json:"margin,omitempty"`  // nil unless it was tried with both leading protocols
	Result   float64  `json:"result,omitempty"`  // with a single protocol, its metric
	// Unranked says which of the two leading protocols is not ranked, and why. Margin is then only a score.
	Unranked string `json:"unranked,omitempty"`
}

// Reversal is a significant change in the order of two protocols.
type Reversal struct {
	Scenario string `json:"scenario"`
	Assumption
	Winner     string     `json:"winner"`
	Loser      string     `json:"loser"`
	FirstPlace bool       `json:"first_place"`        // the loser ranks first under the given settings
	Lead       Ratio      `json:"lead"`               // of the winner
	PValue     float64    `json:"p_value"`            // one-sided, before the correction
	Collapse   string     `json:"collapse,omitempty"` // why the loser is not ranked
	Overhead   *Overhead  `json:"overhead,omitempty"`
	Threshold  *Threshold `json:"threshold,omitempty"`
	Command    string     `json:"command"`
}

// Overhead is the component of latency in which the loser exceeds the winner most.
type Overhead struct {
	Component string  `json:"component"`
	Share     float64 `json:"share"` // of the loser's mean latency
}

// Threshold is where the order changes along a numeric setting.
type Threshold struct {
	From     string `json:"from"`               // the last value at which the loser leads significantly
	To       string `json:"to"`                 // the first at which the winner does
	Estimate string `json:"estimate,omitempty"` // interpolated; "" if the order changes next to an unlimited value
}

// Failure is a run that failed a check.
type Failure struct {
	Verdict string `json:"verdict"`
	Command string `json:"command"`
}

// WriteJSON writes the report in the form that Read reads.
func (r *Report) WriteJSON(w io.Writer) error { return reportjson.Write(w, r) }

// ReversalsOf returns the reversals of one question.
func (r *Report) ReversalsOf(q *Question) (all []Reversal) {
	for _, x := range r.Reversals {
		if x.Scenario == q.Scenario {
			all = append(all, x)
		}
	}
	return all
}
