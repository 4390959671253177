package loadsearch

import (
	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/steady"
	"interleave/reports/result"
)

// Condition is a bound that a metric of a run may cross, such as p99 > 50ms.
type Condition struct {
	Text string // as it was given, with normalized spacing

	all metric.Conjunction
}

// ParseCondition reads comparisons such as p99 > 50ms, joined by "and". docs/reference/output.md has the syntax.
func ParseCondition(text string) (*Condition, error) {
	all, err := metric.Until.Parse(result.KnownMetrics(), text)
	if err != nil {
		return nil, err
	}
	return &Condition{all.String(), all}, nil
}

// Holds evaluates the condition on the means of runs that differ only in their seeds. It always returns true if
// one of the runs fails or does not sustain its load. A comparison whose metric is undefined, such as latency when
// nothing committed, counts as true, as does one whose value looks better than the runs are, such as latency if many
// requests fail. Runs that are merely short count by their values, so a load at which it is false needs a confirmation.
func (c *Condition) Holds(runs []*result.Result) bool {
	if !steady.Under(c.all, runs...).Sustained() {
		return true
	}
	for _, x := range c.all {
		if v, defined := metric.Mean(x.Metric, runs); defined && !x.Holds(v) && !gate.Against(x.Negated(), runs...).LastingBias() {
			return false
		}
	}
	return true
}
