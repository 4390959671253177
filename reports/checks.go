package reports

import (
	"slices"
	"strings"
)

// Check is the outcome of one check of a run.
type Check struct {
	Name   string      `json:"name"`
	Status CheckStatus `json:"status"`
	Detail string      `json:"detail,omitempty"` // why it failed or was skipped
	// Verdict is that of a failed check, and Reason that of a skipped one. Both are "" before version 0.5.
	Verdict Verdict    `json:"verdict,omitempty"`
	Reason  SkipReason `json:"reason,omitempty"`
}

// The names of the checks that reports treat specially. See also CostCheck.
const (
	IsolationCheck = "isolation"
	ReadsCheck     = "reads"
	InvariantCheck = "invariant"
	ProgressCheck  = "progress"
)

// SkipReason says why a check was not made.
type SkipReason string

// The reasons for skipping a check.
const (
	SkipDisabled              SkipReason = "disabled"                // a setting turned off the check, or what it depends on
	SkipNoFinalState          SkipReason = "no-final-state"          // the run stopped before all commits had finished
	SkipNoIsolation           SkipReason = "no-isolation"            // the protocol guarantees nothing that preserves an invariant
	SkipNoFault               SkipReason = "no-fault"                // no fault started
	SkipFaultsPreventProgress SkipReason = "faults-prevent-progress" // such as the loss of a majority
	SkipInconclusive          SkipReason = "inconclusive"            // too few requests remained to tell
)

// CheckStatus says whether a check ran, and with what result.
type CheckStatus string

// The statuses.
const (
	CheckPassed  CheckStatus = "passed"
	CheckFailed  CheckStatus = "failed"
	CheckSkipped CheckStatus = "skipped"
	// CheckWarning is a failure that does not fail the run: that of the cost check under a protocol, commit
	// protocol or workload of another module.
	CheckWarning CheckStatus = "warning"
)

// checksWith returns the names of the checks that have the status.
func (r *Result) checksWith(status CheckStatus) string {
	var names []string
	for _, c := range r.Checks {
		if c.Status == status {
			names = append(names, c.Name)
		}
	}
	return strings.Join(names, ", ")
}

// checkLines names the checks that passed and those that were skipped.
func (a *answer) checkLines() (text string) {
	for _, status := range []CheckStatus{CheckPassed, CheckSkipped} {
		if names := a.checks(status); names != "" {
			text += a.wrap(names)
		}
	}
	return text
}

// checks names the checks other than isolation that passed in all runs that made them, or those that
// any of them skipped. Beside measured runs, a check has passed only if it was made on the real servers.
func (c *comparison) checks(status CheckStatus) string {
	var names, others []string
	notMeasured := func(name string) bool {
		return slices.ContainsFunc(c.results, func(r *Result) bool {
			return r.Measured != nil && !slices.ContainsFunc(r.Checks, func(k Check) bool { return k.Name == name })
		})
	}
	for _, r := range c.results {
		for _, k := range r.Checks {
			switch {
			case k.Status != status || k.Name == IsolationCheck || k.Status == CheckSkipped && r.anomalousUpperBound() && k.Name == InvariantCheck:
				others = append(others, k.Name)
			case !slices.Contains(names, k.Name):
				names = append(names, k.Name)
			}
		}
	}
	lead := "Skipped (see --details): "
	if status == CheckPassed {
		lead, names = "Passed: ", slices.DeleteFunc(names, func(n string) bool { return slices.Contains(others, n) || notMeasured(n) })
	}
	if len(names) == 0 {
		return ""
	}
	return lead + strings.Join(names, ", ")
}

// checkTable has the checks of each run that has a fault plan or has not passed them all.
func (c *comparison) checkTable() string {
	g := c.grid("checks")
	g.Prose = 1
	for _, r := range c.results {
		if r.Availability == nil && !slices.ContainsFunc(r.Checks, func(k Check) bool { return k.Status != CheckPassed && k.Name != IsolationCheck }) {
			continue
		}
		var parts []string
		if passed := r.checksWith(CheckPassed); passed != "" {
			parts = append(parts, "passed: "+passed)
		}
		for _, k := range r.Checks {
			switch k.Status {
			case CheckFailed:
				parts = append(parts, c.style.Bad("FAILED")+": "+k.Name)
			case CheckWarning:
				parts = append(parts, c.style.Bad("WARNING")+": "+k.Name+" ("+k.Detail+")")
			case CheckSkipped:
				parts = append(parts, "skipped: "+k.Name+" ("+k.Detail+")")
			default:
			}
		}
		if parts != nil {
			g.Add(append(c.label(r), strings.Join(parts, "; "))...)
		}
	}
	if len(g.Rows) == 0 {
		if passed := c.checks(CheckPassed); passed != "" {
			return wrap(passed, c.width, "  ") + "\n"
		}
		return ""
	}
	return c.titled("Checks", g)
}

// passedHeading is the heading of runs that have all passed their checks.
func (a *answer) passedHeading() string {
	hasDataChecks := func(k Check) bool { return k.Name == ReadsCheck }
	if slices.ContainsFunc(a.results, func(r *Result) bool { return !slices.ContainsFunc(r.Checks, hasDataChecks) }) {
		return "isolation check passed for all runs" // results before version 0.4
	}
	if slices.ContainsFunc(a.results, func(r *Result) bool { return r.checksWith(CheckWarning) != "" }) {
		return "WARNING: the cost check failed"
	}
	if slices.ContainsFunc(a.results, (*Result).anomalousUpperBound) {
		return "checks passed; upper bound has anomalies"
	}
	return "isolation and data checks passed"
}
