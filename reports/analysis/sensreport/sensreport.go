// Package sensreport holds the result of simulate sensitivity and the conclusions that follow from it. Package senstext
// words them. The comments of the JSON fields appear in docs/reference/experiment-json.md.
package sensreport

import (
	"io"
	"slices"

	"interleave/internal/base/message"
	"interleave/internal/base/reportjson"
	"interleave/reports/analysis/stats"
	"interleave/reports/finding"
)

// FormatVersion is the version of the JSON format.
const FormatVersion = 1

// Report is the result of one command.
type Report struct {
	FormatVersion int    `json:"format_version"` // the version of this format, which is 1
	Version       string `json:"version"`        // the release of Interleave
	Metric        string `json:"metric"`         // the metric that is ranked
	// Reversals are the reversals of all questions, the most important of each first.
	Reversals []Reversal `json:"reversals"`
	Questions []Question `json:"questions"`          // one analysis for each combination of the swept settings
	Failures  []Failure  `json:"failures,omitempty"` // the runs that failed a check
	RunCount  int        `json:"run_count"`          // the number of runs
	ModelRuns int        `json:"model_runs"`         // how many of them the model of Raft executed without a replay
	// Facts are the workload, the cluster and the outcome of the checks, in words. They are set since version 0.9.
	Facts []string `json:"facts,omitempty"`

	Title  string               `json:"-"` // of the metric
	Format func(float64) string `json:"-"` // formats a value of the metric
}

// Question is the analysis of one combination of the swept settings.
type Question struct {
	Scenario string `json:"scenario"`         // the values of the swept settings; empty if there is one question
	Command  string `json:"command"`          // the command that repeats the runs of the ranking
	Ranking  []Row  `json:"ranking"`          // the protocols under the given settings, best first
	First    string `json:"first"`            // the leading protocol
	Second   string `json:"second,omitempty"` // the runner-up, unless there is only one protocol
	// Margin is the lead of the first protocol over the second. With a single protocol, every margin is relative to its
	// own value in the ranking.
	Margin       Ratio         `json:"margin"`
	Leads        int           `json:"significant_leads"` // the number of pairs of protocols whose order could be reversed
	Alternatives []Alternative `json:"alternatives"`      // every alternative, with its outcome
	Tie          *Tie          `json:"tie,omitempty"`     // present if protocols share first place
	// Load is the outcome at other loads. It is absent for a single protocol, at peak load, and if --vary names the
	// load.
	Load *Load `json:"load,omitempty"`
	// Fixed has the names of the settings and parameters that did not vary because they were given.
	Fixed []string `json:"fixed,omitempty"`
	// OmittedDesignChoices is the number of design choices that were not tried, because they were not requested.
	OmittedDesignChoices int `json:"omitted_design_choices,omitempty"`
	// Caveats are the reasons not to take the result at face value. Those of the ranking have no scope. Those of a
	// reversal, a broken tie or another finding have the flags of its alternative as their scope.
	Caveats finding.Caveats `json:"caveats,omitempty"`
}

// Row is a protocol under the given settings.
type Row struct {
	Protocol     string         `json:"protocol"`                   // the name of the row
	Qualifier    string         `json:"qualifier,omitempty"`        // a suffix of the name, such as "(stored procedures)"
	OwnSettings  []string       `json:"own_settings,omitempty"`     // its own settings in which it differs from the others
	Value        stats.Interval `json:"value"`                      // the value of the metric
	Isolation    string         `json:"isolation"`                  // the isolation level that it guarantees
	Weaker       bool           `json:"weaker_isolation,omitempty"` // true if another row guarantees more isolation
	Asynchronous bool           `json:"asynchronous,omitempty"`     // true if it can lose commits when a region fails
	Unranked     string         `json:"unranked,omitempty"`         // why the value does not count
	LeadsNext    bool           `json:"leads_next"`                 // whether it leads the next row significantly
	Untested     bool           `json:"untested,omitempty"`         // true if a caveat keeps it from being tested against the next row
}

// Change is the value of one setting or parameter.
type Change struct {
	Setting string `json:"setting"`               // the name of the setting or parameter
	Value   string `json:"value" former:"absent"` // its value under the alternative
}

// Assumption is one or more changes to the given settings.
type Assumption struct {
	Change // the names and the values of Changes, each joined by " + "
	// Changes are the single changes. If there are several, "setting" and "value" join theirs with " + ".
	Changes []Change `json:"changes"`
	Flags   string   `json:"flags"` // the changes as flags of simulate run
	// FlagsMessage is Flags with its references to settings. It is not stored.
	FlagsMessage message.Message `json:"-"`
	// DesignChoice is true if the changes alter a protocol itself, and not the conditions of the comparison.
	DesignChoice bool `json:"design_choice,omitempty"`
}

// Status is what an alternative does to the ranking.
type Status string

// The statuses.
const (
	Holds     Status = "holds"     // no lead is reversed
	Reverses  Status = "reverses"  // a lead is reversed
	Undecided Status = "undecided" // two protocols tie, the seeds disagree, the new leader is disqualified, or no test is possible
	NotTried  Status = "not-tried" // no lead was tested under it
	NoLead    Status = "no-lead"   // it was tried, but the given settings have no ranking to reverse
)

// Alternative is an assumption that was considered.
type Alternative struct {
	Assumption
	Combined bool     `json:"combined,omitempty"` // true if it consists of two other alternatives
	Status   Status   `json:"status"`             // what it does to the ranking
	Reason   string   `json:"reason,omitempty"`   // why it is undecided or untested
	Untested bool     `json:"untested,omitempty"` // true if a caveat prevents a test, so that it may hide a reversal
	Skipped  []string `json:"skipped,omitempty"`  // the protocols that refuse it
	Refusal  string   `json:"refusal,omitempty"`  // the reason of the first of them
	Margin   *Ratio   `json:"margin,omitempty"`   // the margin, if it was tried with both leading protocols
	Result   float64  `json:"result,omitempty"`   // with a single protocol, its metric
	// RefusalMessage is Refusal with its references to settings. It is not stored.
	RefusalMessage message.Message `json:"-"`
	// Unranked is the leading protocol that has no valid value, with the reason. The margin is then only a score.
	Unranked string `json:"unranked,omitempty"`
	// ReversedMargin is the margin between the two protocols of the question's most important reversal or broken tie,
	// unless these are the two leading protocols. It is set since version 0.9.
	ReversedMargin *Ratio `json:"reversed_margin,omitempty"`
}

// Reversal is a significant change in the order of two protocols.
type Reversal struct {
	Scenario string `json:"scenario"` // the values of the swept settings
	Assumption
	Winner     string     `json:"winner"`              // the protocol that leads under the alternative
	Loser      string     `json:"loser"`               // the protocol that it overtakes
	FirstPlace bool       `json:"first_place"`         // whether the loser ranks first under the given settings
	Lead       Ratio      `json:"lead"`                // the lead of the winner
	PValue     float64    `json:"p_value"`             // the one-sided p-value, before the correction for multiple comparisons
	Collapse   string     `json:"collapse,omitempty"`  // why the loser is not ranked
	Overhead   *Overhead  `json:"overhead,omitempty"`  // the loser's main overhead
	Threshold  *Threshold `json:"threshold,omitempty"` // where the two change places along a numeric setting
	Command    string     `json:"command"`             // the command that repeats the runs
}

// Overhead is the component of latency in which the loser exceeds the winner most.
type Overhead struct {
	Component string  `json:"component"` // the component of latency in which the loser exceeds the winner most
	Share     float64 `json:"share"`     // its share of the loser's mean latency
}

// Threshold is where the order changes along a numeric setting.
type Threshold struct {
	From     string `json:"from"`               // the last value at which the loser leads significantly
	To       string `json:"to"`                 // the first at which the winner does
	Estimate string `json:"estimate,omitempty"` // the interpolated value, unless the order changes next to an unlimited value
}

// Failure is a run that failed a check.
type Failure struct {
	Verdict string `json:"verdict"` // the verdict of the run
	Command string `json:"command"` // the command that repeats it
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

// Label returns a protocol's name with its qualifier.
func (q *Question) Label(protocol string) string {
	if i := slices.IndexFunc(q.Ranking, func(r Row) bool { return r.Protocol == protocol }); i >= 0 {
		return protocol + q.Ranking[i].Qualifier
	}
	return protocol
}

// ReversalsByPair groups the reversals of a question by their winner and loser, the most important first.
func (r *Report) ReversalsByPair(q *Question) [][]Reversal {
	return groupBy(r.ReversalsOf(q), func(x Reversal) [2]string { return [2]string{x.Winner, x.Loser} })
}

// groupBy groups reversals by a key, in the order of its first occurrence.
func groupBy[K comparable](all []Reversal, key func(Reversal) K) (groups [][]Reversal) {
	for _, x := range all {
		at := slices.IndexFunc(groups, func(g []Reversal) bool { return key(g[0]) == key(x) })
		if at < 0 {
			at, groups = len(groups), append(groups, nil)
		}
		groups[at] = append(groups[at], x)
	}
	return groups
}
