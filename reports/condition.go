package reports

import (
	"slices"
	"strconv"

	"interleave/internal/analysis/metric"
)

// Condition is a bound that a metric of a run may cross, such as p99 > 50ms.
type Condition struct {
	Text string // as it was given, with normalized spacing

	all *metric.Conjunction // a pointer keeps Condition comparable
}

// ParseCondition reads comparisons such as p99 > 50ms, joined by "and". docs/sweeps.md has the syntax.
func ParseCondition(text string) (*Condition, error) {
	all, err := metric.Until.Parse(KnownMetrics(), text)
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

// keptUp is the share of the arrivals that must end for a load to be carried: of 2,000 that
// arrive by chance, a tenth less is more than four standard deviations.
const keptUp = 0.9

// notCarried says why a run does not carry its load, whatever the metric is: it has failed,
// or more requests arrive than end. "": it does.
func notCarried(r *Result) string {
	rate, _ := strconv.ParseFloat(r.Setting("rate"), 64) // 0 in a closed loop
	ended := float64(r.Committed+r.RolledBack+r.GivenUp) / (float64(max(r.WindowNS, 1)) / 1e9)
	switch {
	case r.Verdict.Failed():
		return "run failed: " + r.Verdict.label()
	case ended < keptUp*rate:
		return "saturated at " + formatRate(ended) + "/s"
	case r.Unstable:
		return "unstable (growing backlog)"
	default:
		return ""
	}
}

// Holds reports whether the condition holds for the mean of runs that differ in their
// seeds, or one of them does not carry its load at all. A comparison holds if its metric is
// undefined, as latency is without commits.
func (c *Condition) Holds(runs []*Result) bool {
	if slices.ContainsFunc(runs, func(r *Result) bool { return notCarried(r) != "" }) {
		return true
	}
	for _, x := range c.comparisons() {
		if v, defined := metric.Mean(x.Metric, runs); defined && !x.Holds(v) {
			return false
		}
	}
	return c.all != nil
}
