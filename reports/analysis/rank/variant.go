package rank

import (
	"slices"

	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
	"interleave/reports/analysis/steady"
	"interleave/reports/result"
	"interleave/txnproto/history"
)

// Variant is a protocol with one choice of parts and parameters, in one configuration, over all seeds.
type Variant struct {
	ID         string // its name in JSON, CSV and stored series, which stays the same between releases
	PlainName  string // the name of its named row, or else its protocol, parts and parameters
	Definition string // what the name of its named row stands for; "" if it has none
	Name       string // PlainName with qualifiers, for display; unique within a configuration
	Runs       []*result.Result
	Details    []string        // what distinguishes it from its protocol's name: parts, parameters and qualifiers
	Point      dimension.Point // in a Sweep, the values that it stands for

	By        By
	Value     result.Interval   // the mean of the ranking's metric
	samples   []result.Interval // the metric in each run
	Undefined bool              // the metric is undefined in at least one run
	// staler is set if it serves stale reads, and a rival with as much isolation does not. It then ranks as weaker.
	staler bool
}

// NewVariant returns the variant of runs that differ only in their seeds. REQUIRES: there is at least one.
func NewVariant(name string, by By, runs []*result.Result) *Variant {
	v := &Variant{ID: name, PlainName: name, Name: name, Runs: runs}
	v.evaluate(by)
	return v
}

// evaluate sets the value by which v is ranked.
func (v *Variant) evaluate(by By) {
	v.By, v.samples, v.Undefined = by, nil, false
	var values []float64
	for _, r := range v.Runs {
		i, defined := by.of(r)
		if !defined {
			v.Value, v.samples, v.Undefined = result.Interval{Half: stats.NoInterval}, nil, true
			return
		}
		v.Value, v.samples, values = i, append(v.samples, i), append(values, i.Mean)
	}
	if len(v.Runs) > 1 {
		m := by.Metric()
		v.Value = runset.MetricOver(&m, m.Class, v.Runs, values)
	}
}

// values returns a value of each run.
func (v *Variant) values(of func(*result.Result) float64) []float64 {
	values := make([]float64, len(v.Runs))
	for i, r := range v.Runs {
		values[i] = of(r)
	}
	return values
}

// Mean returns the mean of a value over the runs.
func (v *Variant) Mean(of func(*result.Result) float64) float64 {
	return stats.Mean95(v.values(of)).Mean
}

// OverSeeds returns the mean over the runs of a metric of one class. A run that lacks the class contributes 0.
// With several runs, the confidence interval comes from the variation between seeds. With a single run, it is
// the run's own interval if class is metric.All, and absent otherwise.
func (v *Variant) OverSeeds(d *result.Definition, class string) result.Interval {
	values := v.values(func(r *result.Result) float64 { return d.Value(r, class) })
	switch only := v.Runs[0]; {
	case len(v.Runs) > 1:
		return runset.MetricOver(&d.Metric, class, v.Runs, values)
	case class == metric.All && only.HasInterval():
		return result.Interval{Mean: values[0], Half: d.HalfWidth(only)}
	default:
		return result.Interval{Mean: values[0], Half: stats.NoInterval}
	}
}

// Throughput returns the mean throughput, with its confidence interval.
func (v *Variant) Throughput() result.Interval {
	return v.OverSeeds(&result.ThroughputMetric, metric.All)
}

// State returns the state of the runs.
func (v *Variant) State() steady.State { return steady.Of(v.Runs...) }

// Unsteady reports whether the runs are not in steady state.
func (v *Variant) Unsteady() bool { return v.State().NotSteady() }

// Serializable reports whether the protocol guarantees serializability or strict serializability, and its reads are as
// fresh as those of its rivals.
func (v *Variant) Serializable() bool {
	switch v.Runs[0].Isolation.Promised {
	case history.Serializable.String(), history.StrictSerializable.String():
		return !v.staler
	default:
		return false
	}
}

// UpperBound reports whether the protocol guarantees no isolation.
func (v *Variant) UpperBound() bool { return v.Runs[0].UpperBound() }

// among reports whether one of the variants has v's name.
func (v *Variant) among(variants []Variant) bool {
	return slices.ContainsFunc(variants, func(o Variant) bool { return o.Name == v.Name })
}

func (v *Variant) faulted() bool { return slices.ContainsFunc(v.Runs, (*result.Result).Faulted) }

// Exclusion is the reason why a variant is not ranked.
type Exclusion int

// The reasons, in order of precedence.
const (
	NotExcluded   Exclusion = iota
	Collapsed               // a run stopped making progress, or had a growing backlog
	NoPeak                  // no load is stable and meets the condition of the search for its peak
	Undefined               // the metric is undefined in a run
	NoIsolation             // the protocol guarantees no isolation
	Failed                  // a run failed a check, or reached a limit
	OtherWorkload           // the protocol ignores the workload's NOWAIT, SKIP LOCKED or priorities, and so ran another workload
)

// Exclusion returns the reason why v is not ranked, if there is one.
func (v *Variant) Exclusion() Exclusion {
	switch state := v.State(); {
	case state.Has(outcome.Unstable):
		return Collapsed
	case v.Runs[0].Peak != nil && v.Runs[0].Peak.Shape == result.PeakNone:
		return NoPeak
	case v.Undefined:
		return Undefined
	case v.UpperBound():
		return NoIsolation
	case state.Failure != nil:
		return Failed
	case v.side().IgnoresWorkload():
		return OtherWorkload
	default:
		return NotExcluded
	}
}

// Ranked reports whether v takes part in the ranking.
func (v *Variant) Ranked() bool { return v.Exclusion() == NotExcluded }

// Valid reports whether v's value can be compared with others: it is ranked, or only lacks isolation.
func (v *Variant) Valid() bool { return v.Ranked() || v.Exclusion() == NoIsolation }

// ClassOutcome has the metrics of one transaction class under a variant, over all seeds.
type ClassOutcome struct {
	Name           string
	Committed      uint64
	P99NS, Starved result.Interval
}

// class returns the outcome of the named class.
func (v *Variant) class(name string) ClassOutcome {
	out := ClassOutcome{Name: name, P99NS: v.OverSeeds(&result.P99Metric, name), Starved: v.OverSeeds(&result.StarvedMetric, name)}
	for _, r := range v.Runs {
		if k := r.Class(name); k != nil {
			out.Committed += k.Committed
		}
	}
	return out
}

// Classes returns the outcome of each transaction class, or nil if the workload has only one.
func (v *Variant) Classes() (all []ClassOutcome) {
	if classes := v.Runs[0].Classes; len(classes) > 1 {
		for i := range classes {
			all = append(all, v.class(classes[i].Name))
		}
	}
	return all
}
