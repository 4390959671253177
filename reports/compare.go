package reports

import (
	"io"
	"time"

	"interleave/internal/analysis/regress"
	"interleave/internal/analysis/runset"
	"interleave/internal/render/changes"
)

// Changes is the outcome of comparing new results with old ones.
type Changes struct {
	Same, Different int  // the numbers of runs with equal and with different digests
	Worse           bool // a metric has regressed, the work differs, a run has started to fail, or a run is missing
	Unjudged        bool // a metric has changed, but a single seed gives no confidence interval to test the change
	// Inconclusive says that a metric is much worse, but that the results cannot confirm it as a
	// regression. Such a comparison is not a pass.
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
// family-wise error rate of 1% over all metrics and runs. A large change that the tests cannot confirm makes the
// comparison Inconclusive. docs/reference/experiments.md has the rules.
func Compare(old, new []*Result, tolerance float64) (*Changes, error) {
	report, err := regress.Compare(old, new, regress.Uniform(tolerance))
	if err != nil {
		return nil, err
	}
	return changesOf(report), nil
}

func changesOf(report *regress.Report) *Changes {
	return &Changes{
		Same: report.Same, Different: report.Different, Worse: report.Worse(),
		Unjudged: report.Unjudged, Inconclusive: report.Inconclusive(), report: *report,
	}
}

// AddSpeed adds the speed of the programs that produced the results, and the command that measures it
// again.
func (c *Changes) AddSpeed(s Speed, command string) {
	c.report.AddSpeed(regress.Speed(s), command)
	c.Worse = c.Worse || c.report.Worse()
}

// Comparable reports whether a change can count as a regression. It returns false if the two sides come from
// versions whose cost models or defaults differ.
func (c *Changes) Comparable() bool { return c.report.Comparable() }

func (c *Changes) plain() changes.View { return changes.ForCompare(&c.report, io.Discard, Width) }

// Text returns the comparison in lines of width columns.
func (c *Changes) Text(width int) string {
	return changes.ForCompare(&c.report, io.Discard, width).Text()
}

// WriteText writes Text to w.
func (c *Changes) WriteText(w io.Writer, width int) error {
	_, err := io.WriteString(w, changes.ForCompare(&c.report, w, width).Text())
	return err
}

// WriteSummary is like WriteText, but shows only the largest changes if the text does not fit one screen.
// It is part of the simulator's implementation.
func (c *Changes) WriteSummary(w io.Writer, width int) error {
	_, err := io.WriteString(w, changes.ForCompare(&c.report, w, width).Summary())
	return err
}

// Findings returns a line for each regression, failure and missing run.
func (c *Changes) Findings() []string { return c.plain().FindingLines() }

// Unconfirmed returns a line for each metric that is worse but not confirmed as a regression. Those that make the
// comparison Inconclusive come first.
func (c *Changes) Unconfirmed() []string { return c.plain().UnconfirmedLines() }

// ChangedSettings lists the settings in which runs differ from their counterparts, each with its
// old and new value. It is "" if there are none.
func (c *Changes) ChangedSettings() string { return changes.Settings(&c.report) }

// Settings returns the arguments of simulate run that repeat the first finding, or "" if there is none.
func (c *Changes) Settings() string {
	if c.report.Findings == nil {
		return ""
	}
	return runset.Arguments(c.report.Findings[0].Command)
}

// Markdown returns the comparison as a comment on a pull request.
func (c *Changes) Markdown() string { return c.plain().Markdown() }

// JUnit returns the comparison as JUnit XML, with a test case for each configuration. If exact is set, a test case
// also fails if a digest differs. An inconclusive test case is reported as an error. Times and the host name are
// constants, so the output is deterministic.
func (c *Changes) JUnit(exact bool) (string, error) {
	return c.plain().JUnit(exact)
}

// CompareNearest is Compare for results whose settings or seeds need not match, as after an edit
// of a spec. Each new configuration is compared with the old one that differs from it in the
// fewest settings, and no run counts as missing. Each side must have a result.
func CompareNearest(old, new []*Result, tolerance float64) *Changes {
	return changesOf(regress.CompareNearest(old, new, regress.Uniform(tolerance)))
}

// Speed compares the CPU time that two programs take for the same runs. Old and New are the median times. Factor
// is the ratio of new to old time, estimated from pairs of processes; Pairs is the number of pairs. Low and High
// are the 99% confidence interval of Factor or, with few pairs, its range. Same says that the runs had equal
// digests. Events is the ratio of the new to the old number of events, or 0 if that is unknown.
type Speed regress.Speed

// NewSpeed compares the CPU times of one or more pairs of processes. The two processes of a pair must have run at
// the same time, so that other load on the machine affects both. oldResults and newResults are the results of one
// such pair.
func NewSpeed(old, new []time.Duration, oldResults, newResults []*Result) Speed {
	return Speed(regress.MeasureSpeed(old, new, oldResults, newResults))
}

// Slower reports whether the new program is significantly slower, by at least 10%.
func (s *Speed) Slower() bool { return (*regress.Speed)(s).Slower() }

// Collapsed reports whether the new program is so much slower that there is no need to time more pairs of
// processes.
func (s *Speed) Collapsed() bool { return (*regress.Speed)(s).Collapsed() }

// String describes the change in speed.
func (s *Speed) String() string { return changes.Speed((*regress.Speed)(s)) }
