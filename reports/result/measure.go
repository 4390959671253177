package result

import (
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/stats"
	"interleave/txnproto"
)

// whole returns the totals over all requests, in the form of a Class.
func (r *Result) whole() *Class {
	return &Class{
		Name: metric.All, Committed: r.Committed, RolledBack: r.RolledBack, Errors: r.Errors, GivenUp: r.GivenUp, Unfinished: r.Unfinished,
		Starved: r.StarvedCount, Aborted: r.AbortedAttempts, AbortRatio: r.AbortRatio, Aborts: r.Aborts, Attempts: r.Attempts,
		Latency: r.Latency, Breakdown: r.Breakdown, Starvation: r.Starvation, Misses: r.Misses,
	}
}

func (r *Result) throughputOf(k *Class) float64 {
	if k.Name == metric.All || r.WindowNS <= 0 {
		return r.Throughput
	}
	if p := r.phaseOf(k.Name); p != nil {
		return p.Throughput.Mean
	}
	return float64(k.Committed) / (float64(r.WindowNS) / 1e9)
}

// Measure returns a metric of a transaction class, of "all", of a client zone such as "zone:tokyo", of a phase such as "phase:sale", or of a
// locality such as "multi-home". name is the metric's name in CSV; the name of a
// total may be followed by /commit to divide it by the number of commits. Any percentile has a name like
// latency_p99.99_ns.
//
// The value is undefined if the run lacks the class or the metric, or has no data for
// the metric, such as latency when nothing committed. An abort reason or a counter that did not occur is 0.
func (r *Result) Measure(class, name string) (value float64, defined bool) {
	i, defined := r.Estimate(class, name)
	return i.Mean, defined
}

// Estimate is like Measure, but also returns the run's own confidence interval, if it has one.
func (r *Result) Estimate(class, name string) (Interval, bool) {
	undefined := Interval{Half: stats.NoInterval}
	k := r.MeasuredClass(class)
	name, perCommit := strings.CutSuffix(name, metric.PerCommitSuffix)
	d, known := r.Definition(name)
	if k == nil || !known {
		return undefined, false
	}
	v, present := d.read(r, k)
	switch {
	case !present, v == 0 && d.sampled != nil && !d.sampled(k), d.censored != nil && d.censored(r, k), perCommit && (!d.Total || k.Committed == 0):
		return undefined, false
	case perCommit:
		return Interval{v / float64(k.Committed), stats.NoInterval}, true
	default:
		return Interval{v, d.half(r, k)}, true
	}
}

// MeasuredClass returns a transaction class, "all", a client zone, a locality or a phase, or nil if the run lacks it.
// A transaction class may have another spelling, such as NewOrder for new-order.
func (r *Result) MeasuredClass(class string) *Class {
	switch k := r.Class(class); {
	case class == metric.All, k != nil && len(r.Classes) == 1:
		return r.whole()
	case k == nil:
		if group := r.group(class); group != nil {
			return group
		}
		for i := range r.Classes {
			if name := r.Classes[i].Name; input.Identifier(class, []string{name}) == name {
				return r.MeasuredClass(name)
			}
		}
		return nil
	default:
		return k
	}
}

// Definition returns the metric with the given name in CSV, and whether the name is valid.
func (r *Result) Definition(name string) (Definition, bool) {
	if at := slices.IndexFunc(fixedMetrics, func(d Definition) bool { return d.Name == name }); at >= 0 {
		return fixedMetrics[at], true
	}
	if p, ok := metric.ParsePercentile(name); ok {
		d := definePercentile(p)
		return d, d.Name == name
	}
	// Another run of a comparison may have an abort reason or a counter that this run lacks, so any name that
	// could have been declared is valid. Declared names never contain an underscore.
	if reason, ok := strings.CutPrefix(name, metric.ReasonPrefix); ok {
		return defineReason(reason), !strings.Contains(reason, "_")
	}
	counter, ok := strings.CutPrefix(name, metric.CounterPrefix)
	_, counted := r.ProtocolExtra[counter]
	if !counted {
		counter = strings.TrimSuffix(counter, "_ns")
	}
	return defineCounter(txnproto.Counter{Name: counter}), ok && (counted || !strings.Contains(counter, "_"))
}

// Value is one number of a run: a metric of one class, or of all requests.
type Value struct {
	Class, Metric string
	Value         float64
	HalfWidth     float64 // the half-width of the run's own 95% confidence interval, or -1 if it has none
}

// CSVMetrics returns the metrics of the CSV output for results. It omits the abort reasons and counters
// that occur in none of them, goodput unless one has deadlines, and the overall starved share unless one has several classes.
func CSVMetrics(results []*Result) []Definition {
	hasClasses := slices.ContainsFunc(results, (*Result).HasClasses)
	return slices.DeleteFunc(definitions(ReasonsIn(results), countersIn(results)), func(d Definition) bool {
		return d.jsonOnly || d.OfDeadlines() && !HasDeadlines(results...) || d.Name == metric.StarvedOverall && !hasClasses
	})
}

// Values returns the run's values of the metrics: for all requests, then by class if there are
// several, then by client zone, by locality and by phase.
func (r *Result) Values(metrics []Definition) (all []Value) {
	add := func(k *Class) {
		isTransactionClass := k.Name != metric.All && r.Class(k.Name) != nil
		for i := range metrics {
			repeats := isTransactionClass && metrics[i].Name == metric.StarvedOverall
			if v, present := metrics[i].read(r, k); present && !repeats {
				all = append(all, Value{k.Name, metrics[i].Name, v, metrics[i].half(r, k)})
			}
		}
	}
	add(r.whole())
	if len(r.Classes) > 1 {
		for i := range r.Classes {
			add(&r.Classes[i])
		}
	}
	for _, k := range r.groups() {
		add(&k)
	}
	return all
}
