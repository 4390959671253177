package result

import (
	"cmp"
	"strings"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/stats"
)

// Definition is a row of the table in metrics.go: a metric, and how to read it from a result. A metric may have a
// batch-means confidence interval, which covers all requests of one run.
type Definition struct {
	metric.Metric
	source
	interval func(*Result) Interval     // selects the run's own confidence interval; nil if there is none
	sampled  func(*Class) bool          // whether the class has data for the metric; nil if always defined
	censored func(*Result, *Class) bool // whether the run is too short for the metric; nil if it never is
	jsonOnly bool
}

// define returns the Definition of a metric. Its short name and title derive from name, and help defaults to the
// title.
func define(name string, unit metric.Unit, better metric.Direction, help string, s source) Definition {
	m := metric.Named(name)
	m.Unit, m.Better, m.Help, m.PerClass, m.Faults = unit, better, help, s.perClass, s.faults
	return Definition{Metric: m, source: s}
}

// defineTotal defines a metric that is summed over the measurement window. The metric is a time if name ends in
// _ns, and otherwise a count.
func defineTotal(name string, better metric.Direction, help string, s source) Definition {
	d := define(name, metric.Count, better, help, s)
	if d.Total = true; strings.HasSuffix(name, "_ns") {
		d.Unit = metric.Time
	}
	return d
}

func (d Definition) titled(title string) Definition { d.Label = title; return d }

func (d Definition) aliased(alias string) Definition { d.Alias = alias; return d }

func (d Definition) within(interval func(*Result) Interval) Definition {
	d.interval = interval
	return d
}

func (d Definition) sampledIf(sampled func(*Class) bool) Definition { d.sampled = sampled; return d }

func (d Definition) unless(censored func(*Result, *Class) bool) Definition {
	d.censored = censored
	return d
}

func (d Definition) ofRequests() Definition { d.OfRequests = true; return d.sampledIf(hasRequests) }

func (d Definition) notInCSV() Definition { d.jsonOnly = true; return d }

func hasCommits(k *Class) bool { return k.Committed > 0 }

func hasRequests(k *Class) bool { return k.Name == metric.All || k.Requests() > 0 }

// hasStarvation reports whether the class has starvation data. It returns false for results before version 0.3, so
// it also guards the other metrics that those results lack.
func hasStarvation(_ *Result, k *Class) bool { return k.Starvation != nil }

// source says how to read a metric's value from a result, for one class or for all requests (Result.whole).
type source struct {
	get              func(*Result, *Class) float64
	present          func(*Result, *Class) bool // nil if every result has the value
	perClass, faults bool
	serverSide       bool // a run on real servers lacks the value
}

type number interface {
	int | int64 | uint64 | float64
}

func ofClassIn(of func(*Result, *Class) float64) source { return source{get: of, perClass: true} }

func ofClass[T number](of func(*Class) T) source {
	return ofClassIn(func(_ *Result, k *Class) float64 { return float64(of(k)) })
}

func ofStarvation[T number](of func(*Class) T) source { return ofClass(of).onlyIf(hasStarvation) }

func ofRun[T number](of func(*Result) T) source {
	return source{get: func(r *Result, _ *Class) float64 { return float64(of(r)) }}
}

// ofNodes is like ofRun for a value that only the servers can observe. A run on real servers lacks it.
func ofNodes[T number](of func(*Result) T) source { return ofRun(of).simulatedOnly() }

// ofOutcome is 1 for a run that has any of the symptoms.
func ofOutcome(symptoms outcome.Outcome) source {
	return ofRun(func(r *Result) int { return map[bool]int{true: 1}[r.Outcome().Has(symptoms)] })
}

// ofOptional is like ofRun, but the value is absent if the callback returns nil.
func ofOptional[T number](of func(*Result) *T) source {
	return ofRun(func(r *Result) T { return *of(r) }).onlyIf(func(r *Result, _ *Class) bool { return of(r) != nil })
}

// ofFaults reads a value of Availability. The value is absent if the run has no faults or the callback returns
// nil.
func ofFaults[T number](of func(*Availability) *T) source {
	s := ofOptional(func(r *Result) *T {
		if !r.Faulted() {
			return nil
		}
		return of(r.Availability)
	})
	s.faults = true
	return s
}

func (s source) onlyIf(present func(*Result, *Class) bool) source { s.present = present; return s }

func (s source) simulatedOnly() source { s.serverSide = true; return s }

// read returns the value for a class, or 0 and false if the result lacks it.
func (s *source) read(r *Result, k *Class) (value float64, present bool) {
	if !s.perClass && k.Name != metric.All || s.serverSide && r.Measured != nil || s.present != nil && !s.present(r, k) {
		return 0, false
	}
	return s.get(r, k), true
}

// Lookup returns the run's value for all requests, or 0 and false if the run lacks the metric.
func (d *Definition) Lookup(r *Result) (value float64, present bool) { return d.read(r, r.whole()) }

// Value returns the metric's value for a transaction class or for "all", even if there is no data behind it, such
// as latency when nothing committed. A class that the run lacks counts as empty. REQUIRES: the run has the metric.
func (d *Definition) Value(r *Result, class string) float64 {
	if class == metric.All {
		return d.get(r, r.whole())
	}
	return d.get(r, cmp.Or(r.Class(class), r.group(class), &Class{}))
}

// HalfWidth returns the half-width of the run's own confidence interval for all requests, or -1 if it
// has none.
func (d *Definition) HalfWidth(r *Result) float64 {
	if d.interval == nil || r.Confidence.Batches == 0 {
		return stats.NoInterval
	}
	return d.interval(r).Half
}

// half is like HalfWidth for the class k. Only all requests, and the throughput of a phase, have a confidence interval.
func (d *Definition) half(r *Result, k *Class) float64 {
	if d.Name == "throughput" {
		if p := r.phaseOf(k.Name); p != nil {
			return p.Throughput.Half
		}
	}
	if k.Name != metric.All {
		return stats.NoInterval
	}
	return d.HalfWidth(r)
}

// ofFollowerReads reads a value of FollowerReads. The value is absent unless the run has --read-path follower.
func ofFollowerReads[T number](of func(*FollowerReads) T) source {
	return ofRun(func(r *Result) T { return of(r.FollowerReads) }).onlyIf(func(r *Result, _ *Class) bool { return r.FollowerReads != nil })
}

// ofRegionLoss reads a value of RegionLoss. It is absent unless regions replicate asynchronously.
func ofRegionLoss[T number](of func(*RegionLoss) T) source {
	return ofRun(func(r *Result) T { return of(r.RegionLoss) }).onlyIf(func(r *Result, _ *Class) bool { return r.RegionLoss != nil })
}

// ofZones reads a value of Zones. It is absent on a network of one zone.
func ofZones[T number](of func(*Zones) T) source {
	return ofRun(func(r *Result) T { return of(r.Zones) }).onlyIf(func(r *Result, _ *Class) bool { return r.Zones != nil })
}
