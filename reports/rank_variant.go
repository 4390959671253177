package reports

import (
	"slices"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/stats"
	"interleave/txnproto/history"
)

// contestant is one protocol in a scene, over all seeds. With other parts or parameters it is
// another one.
type contestant struct {
	id    string // its name in JSON, CSV and stored series, which stays the same between releases
	plain string // its protocol, parts and parameters
	name  string // plain with its qualifiers, for display
	runs  []*Result

	by        rankBy
	value     Interval   // of the ranking's metric
	samples   []Interval // of the metric, by run
	otherWork bool       // it guarantees no isolation, and did less or different work than another in its scene
	undefined bool       // in at least one run
}

// evaluate sets the value by which c is ranked.
func (c *contestant) evaluate(by rankBy) {
	c.by = by
	var values []float64
	for _, r := range c.runs {
		i, defined := by.of(r)
		if !defined {
			c.value, c.samples, c.undefined = Interval{Half: stats.NoInterval}, nil, true
			return
		}
		c.value, c.samples, values = i, append(c.samples, i), append(values, i.Mean)
	}
	if len(c.runs) > 1 {
		c.value = intervalOver(c.runs, values)
	}
}

// interval returns the mean of a value over the runs, with its confidence interval between seeds. A
// single run gives no interval.
func (c *contestant) interval(of func(*Result) float64) Interval {
	if len(c.runs) == 1 {
		return Interval{of(c.runs[0]), stats.NoInterval}
	}
	values := make([]float64, len(c.runs))
	for i, r := range c.runs {
		values[i] = of(r)
	}
	return intervalOver(c.runs, values)
}

// mean is the mean of a figure over c's runs.
func (c *contestant) mean(of func(*Result) float64) float64 { return c.interval(of).Mean }

// overSeeds returns the mean of a metric of a class, which counts as 0 in a run without the class. The
// interval is that between seeds or, for all requests of a single run, the run's own.
func (c *contestant) overSeeds(d *definition, class string) Interval {
	i := c.interval(func(r *Result) float64 { return d.valueIn(r, class) })
	if only := c.runs[0]; len(c.runs) == 1 && class == metric.All && only.hasInterval() {
		i.Half = d.halfWidth(only)
	}
	return i
}

func (c *contestant) throughput() Interval {
	return c.overSeeds(&throughputMetric, metric.All)
}

// unsteady reports whether the figures are no sample of what would go on.
func (c *contestant) unsteady() bool { return notSteady(c.runs) }

// serializable reports whether the protocol promises no less.
func (c *contestant) serializable() bool {
	switch c.runs[0].Isolation.Promised {
	case history.Serializable.String(), history.StrictSerializable.String():
		return true
	default:
		return false
	}
}

func (c *contestant) upperBound() bool { return c.runs[0].UpperBound() }

func (c *contestant) faulted() bool { return slices.ContainsFunc(c.runs, (*Result).Faulted) }

// exclusion is the reason why a variant is not ranked.
type exclusion int

// The reasons, in order of precedence.
const (
	notExcluded    exclusion = iota
	collapsed                // a run stopped making progress, or had a growing backlog
	undefinedValue           // the metric is undefined in a run
	noIsolation              // the protocol guarantees no isolation
)

// exclusion returns the reason why c is not ranked, if there is one.
func (c *contestant) exclusion() exclusion {
	switch {
	case firstCollapsed(c.runs) != nil:
		return collapsed
	case c.undefined:
		return undefinedValue
	case c.upperBound():
		return noIsolation
	default:
		return notExcluded
	}
}

func (c *contestant) ranked() bool { return c.exclusion() == notExcluded }

// classOutcome is what one transaction class experienced under a variant, over all seeds.
type classOutcome struct {
	Name           string
	Committed      uint64
	P99NS, Starved Interval
}

// class is what became of the class of that name.
func (c *contestant) class(name string) classOutcome {
	out := classOutcome{Name: name, P99NS: c.overSeeds(&p99Metric, name), Starved: c.overSeeds(&starvedMetric, name)}
	for _, r := range c.runs {
		if k := r.class(name); k != nil {
			out.Committed += k.Committed
		}
	}
	return out
}

// classes returns the outcome of each transaction class, or nil if the workload has only one.
func (c *contestant) classes() (all []classOutcome) {
	if classes := c.runs[0].Classes; len(classes) > 1 {
		for i := range classes {
			all = append(all, c.class(classes[i].Name))
		}
	}
	return all
}
