package rank

import (
	"slices"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/runset"
	"interleave/internal/analysis/stats"
	"interleave/reports/result"
	"interleave/txnproto/history"
)

// Variant is one protocol in a scene, over all seeds. With other parts or parameters it is
// another one.
type Variant struct {
	ID        string // its name in JSON, CSV and stored series, which stays the same between releases
	PlainName string // its protocol, parts and parameters
	Name      string // plain with its qualifiers, for display
	Runs      []*result.Result

	By        By
	Value     result.Interval   // of the ranking's metric
	samples   []result.Interval // of the metric, by run
	OtherWork bool              // it guarantees no isolation, and did less or different work than another in its scene
	Undefined bool              // in at least one run
}

// evaluate sets the value by which c is ranked.
func (c *Variant) evaluate(by By) {
	c.By = by
	var values []float64
	for _, r := range c.Runs {
		i, defined := by.of(r)
		if !defined {
			c.Value, c.samples, c.Undefined = result.Interval{Half: stats.NoInterval}, nil, true
			return
		}
		c.Value, c.samples, values = i, append(c.samples, i), append(values, i.Mean)
	}
	if len(c.Runs) > 1 {
		c.Value = runset.IntervalOver(c.Runs, values)
	}
}

// interval returns the mean of a value over the runs, with its confidence interval between seeds. A
// single run gives no interval.
func (c *Variant) interval(of func(*result.Result) float64) result.Interval {
	if len(c.Runs) == 1 {
		return result.Interval{Mean: of(c.Runs[0]), Half: stats.NoInterval}
	}
	values := make([]float64, len(c.Runs))
	for i, r := range c.Runs {
		values[i] = of(r)
	}
	return runset.IntervalOver(c.Runs, values)
}

// Mean is the mean of a figure over c's runs.
func (c *Variant) Mean(of func(*result.Result) float64) float64 { return c.interval(of).Mean }

// OverSeeds returns the mean of a metric of a class, which counts as 0 in a run without the class. The
// interval is that between seeds or, for all requests of a single run, the run's own.
func (c *Variant) OverSeeds(d *result.Definition, class string) result.Interval {
	i := c.interval(func(r *result.Result) float64 { return d.Value(r, class) })
	if only := c.Runs[0]; len(c.Runs) == 1 && class == metric.All && only.HasInterval() {
		i.Half = d.HalfWidth(only)
	}
	return i
}

func (c *Variant) Throughput() result.Interval {
	return c.OverSeeds(&result.ThroughputMetric, metric.All)
}

// Unsteady reports whether the figures are no sample of what would go on.
func (c *Variant) Unsteady() bool { return runset.NotSteady(c.Runs) }

// Serializable reports whether the protocol promises no less.
func (c *Variant) Serializable() bool {
	switch c.Runs[0].Isolation.Promised {
	case history.Serializable.String(), history.StrictSerializable.String():
		return true
	default:
		return false
	}
}

func (c *Variant) UpperBound() bool { return c.Runs[0].UpperBound() }

func (c *Variant) faulted() bool { return slices.ContainsFunc(c.Runs, (*result.Result).Faulted) }

// Exclusion is the reason why a variant is not ranked.
type Exclusion int

// The reasons, in order of precedence.
const (
	NotExcluded Exclusion = iota
	Collapsed             // a run stopped making progress, or had a growing backlog
	Undefined             // the metric is undefined in a run
	NoIsolation           // the protocol guarantees no isolation
)

// Exclusion returns the reason why c is not ranked, if there is one.
func (c *Variant) Exclusion() Exclusion {
	switch {
	case runset.FirstCollapsed(c.Runs) != nil:
		return Collapsed
	case c.Undefined:
		return Undefined
	case c.UpperBound():
		return NoIsolation
	default:
		return NotExcluded
	}
}

func (c *Variant) Ranked() bool { return c.Exclusion() == NotExcluded }

// ClassOutcome is what one transaction class experienced under a variant, over all seeds.
type ClassOutcome struct {
	Name           string
	Committed      uint64
	P99NS, Starved result.Interval
}

// class is what became of the class of that name.
func (c *Variant) class(name string) ClassOutcome {
	out := ClassOutcome{Name: name, P99NS: c.OverSeeds(&result.P99Metric, name), Starved: c.OverSeeds(&result.StarvedMetric, name)}
	for _, r := range c.Runs {
		if k := r.Class(name); k != nil {
			out.Committed += k.Committed
		}
	}
	return out
}

// Classes returns the outcome of each transaction class, or nil if the workload has only one.
func (c *Variant) Classes() (all []ClassOutcome) {
	if classes := c.Runs[0].Classes; len(classes) > 1 {
		for i := range classes {
			all = append(all, c.class(classes[i].Name))
		}
	}
	return all
}
