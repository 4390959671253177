package reports

import (
	"io"

	"interleave/reports/analysis/regress"
	"interleave/reports/render/changes"
)

// Changes is the outcome of comparing new results with old ones.
type Changes struct {
	Same, Different int  // the numbers of runs with equal and with different digests
	Worse           bool // a metric has regressed, the work differs, a run has started to fail, or a run is missing
	Unjudged        bool // a metric has changed, but a single seed gives no confidence interval to test the change
	// Inconclusive says that a metric is worse by more than the tolerance, but that the results can neither confirm nor
	// dismiss that loss. Such a comparison is not a pass.
	Inconclusive bool

	report regress.Report
}

// Compare pairs each new result with the old one that has the same values of the swept settings, and
// tests the differences. Any other setting in which the two sides differ is reported as a change. Runs
// that differ only in their seeds are tested together, with an unpaired test if the sides have no seed in common.
//
// A metric has regressed if it is worse by more than the tolerance and the change is statistically significant.
// The tolerance is relative to the old value, except for a metric that is itself a ratio, where it is an absolute
// difference. The tests use the variation between seeds and the runs' own confidence intervals, and have a
// family-wise error rate of 1% over all metrics and runs. A loss that the tests can neither confirm nor dismiss makes
// the comparison Inconclusive. docs/reference/experiments.md has the rules.
func Compare(old, new []*Result, tolerance float64) (*Changes, error) {
	report, err := regress.Compare(old, new, regress.Uniform(tolerance))
	if err != nil {
		return nil, err
	}
	return &Changes{
		Same: report.Same, Different: report.Different, Worse: report.Worse(),
		Unjudged: report.Unjudged, Inconclusive: report.Inconclusive(), report: *report,
	}, nil
}

func (c *Changes) plain() changes.View { return changes.ForCompare(&c.report, io.Discard, Width) }

// Text returns the comparison in lines of width columns.
func (c *Changes) Text(width int) string {
	return changes.ForCompare(&c.report, io.Discard, width).Text()
}

// Findings returns a line for each regression, failure and missing run.
func (c *Changes) Findings() []string { return c.plain().FindingLines() }

// Unconfirmed returns a line for each configuration that makes the comparison Inconclusive.
func (c *Changes) Unconfirmed() []string { return c.plain().UnconfirmedLines() }

// ChangedSettings lists the settings in which runs differ from their counterparts, each with its
// old and new value. It is "" if there are none.
func (c *Changes) ChangedSettings() string { return changes.Settings(&c.report) }

// Markdown returns the comparison as a comment on a pull request.
func (c *Changes) Markdown() string { return c.plain().Markdown() }

// JUnit returns the comparison as JUnit XML, with a test case for each configuration. If exact is set, a test case
// also fails if a digest differs. An inconclusive test case is reported as an error. Times and the host name are
// constants, so the output is deterministic.
func (c *Changes) JUnit(exact bool) (string, error) {
	return c.plain().JUnit(exact)
}
