package reports

import (
	"io"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/steady"
	"interleave/internal/render/prose"
	"interleave/internal/render/summary"
	"interleave/reports/result"
)

// Condition is a bound that a metric of a run may cross, such as p99 > 50ms.
type Condition struct {
	Text string // as it was given, with normalized spacing

	all *metric.Conjunction // a pointer keeps Condition comparable
}

// ParseCondition reads comparisons such as p99 > 50ms, joined by "and". docs/reference/output.md has the syntax.
func ParseCondition(text string) (*Condition, error) {
	all, err := metric.Until.Parse(result.KnownMetrics(), text)
	if err != nil {
		return nil, err
	}
	return &Condition{all.String(), &all}, nil
}

func (c *Condition) comparisons() metric.Conjunction {
	if c.all == nil {
		return nil
	}
	return *c.all
}

// Holds evaluates the condition on the means of runs that differ only in their seeds. It always returns true if
// one of the runs fails or does not sustain its load. A comparison whose metric is undefined, such as latency when
// nothing committed, counts as true, as does one whose value looks better than the runs are, such as latency if many
// requests fail.
func (c *Condition) Holds(runs []*Result) bool {
	if !steady.Under(c.comparisons(), runs...).Sustained() {
		return true
	}
	for _, x := range c.comparisons() {
		if v, defined := metric.Mean(x.Metric, runs); defined && !x.Holds(v) && !metric.HiddenByOverload(x.Metric, runs...) {
			return false
		}
	}
	return c.all != nil
}

// Limit is the highest load at which a condition does not hold, for one protocol and one combination of settings.
// Load names the setting that was raised, clients or rate. Carried is the highest load found at which the
// condition is false, and Passed is the lowest at which it is true; each is 0 if no such load was found. At has
// the runs at the load Carried, and Beyond has those at the load Passed. If the runs of At have fresh seeds, Confirmed
// has the confidence interval of each metric of the condition.
type Limit = summary.Limit

// WriteLimits writes LimitsText to w.
func WriteLimits(w io.Writer, c *Condition, limits []Limit, results []*Result, width int) error {
	p := prose.For(w, width)
	p.Width = width // It may be narrower than a screen.
	_, err := io.WriteString(w, c.search(limits, results).Text(p))
	return err
}

// LimitsText returns the shared settings, any failures and the table of limits. results are all
// runs of the search.
func LimitsText(c *Condition, limits []Limit, results []*Result, width int) string {
	return c.search(limits, results).Text(prose.Printer{Width: width})
}

// LimitLines returns a table with a row for each limit.
func LimitLines(c *Condition, limits []Limit, results []*Result, width int) string {
	return c.search(limits, results).Table(width)
}

func (c *Condition) search(limits []Limit, results []*Result) *summary.LoadSearch {
	return &summary.LoadSearch{Condition: c.Text, Until: c.comparisons(), Limits: limits, Runs: results}
}
