package cli

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/experiments/search"
	"interleave/reports"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/overview"
	"interleave/reports/result"
	"interleave/sim/spec"
)

// metricFlags are --metric and --require.
type metricFlags struct {
	rank    rankingFlag
	require thresholdsFlag
}

func (f *metricFlags) define(c *cobra.Command) {
	c.Flags().Var(&f.rank, "metric", "rank and tabulate protocols by this metric instead of throughput, such as p99, abort_ratio or CLASS.starved")
	c.Flags().Var(&f.require, "require", `exit with 1 unless every run meets a threshold such as "p99 < 50ms", or with 3 if the runs cannot tell; repeatable`)
	markMetricFlags(c, "metric", "require")
}

// metricsAnnotation marks a flag whose value has metrics, alone or in comparisons.
const metricsAnnotation = "metrics"

// markMetricFlags makes an unknown metric in the named flags of c get suggestions.
func markMetricFlags(c *cobra.Command, flags ...string) {
	for _, name := range flags {
		_ = c.Flags().SetAnnotation(name, metricsAnnotation, []string{})
	}
}

// deferProtocolMetrics postpones the validation of protocol-specific metrics (abort reasons and counters) until
// resolve is called, because a result file can define such metrics that this build does not know.
func (f *metricFlags) deferProtocolMetrics() { f.rank.deferred, f.require.deferred = true, true }

// resolve parses the flags against the metrics of results, and rejects those that no result has.
func (f *metricFlags) resolve(results []*reports.Result) (err error) {
	if n := len(f.rank.given); n > 0 {
		if f.rank.by, err = overview.RankResultsBy(f.rank.given[n-1], results); err != nil {
			return badf("metric: %w", err)
		}
	}
	for _, text := range f.require.pending {
		more, err := metric.Threshold.Parse(result.KnownMetrics(results...), text)
		if err != nil {
			return badf("require: %q: %w", text, err)
		}
		f.require.all = append(f.require.all, more...)
	}
	return f.check(scopeOfResults(results))
}

// check rejects a metric in either flag that the runs described by scope do not measure.
func (f *metricFlags) check(scope metricScope) error {
	if err := scope.check("metric", f.rank.by.Metric()); err != nil {
		return err
	}
	return scope.check("require", f.require.all.Metrics()...)
}

// named returns the metrics in both flags.
func (f *metricFlags) named() []metric.Metric {
	return append([]metric.Metric{f.rank.by.Metric()}, f.require.all.Metrics()...)
}

// rankingFlag is the value of --metric.
type rankingFlag struct {
	by       overview.Ranking
	given    []string
	err      error // the reason that the last value was rejected
	deferred bool  // see metricFlags.deferProtocolMetrics
}

// value returns the ranking. Without the flag, the runs decide between throughput and goodput.
func (f *rankingFlag) value() rank.By {
	if f.given == nil {
		return rank.By{}
	}
	return rank.ByMetric(f.by.Metric())
}

func (f *rankingFlag) String() string {
	if f.given == nil {
		return ""
	}
	return f.by.Metric().String()
}

func (f *rankingFlag) Set(text string) error {
	f.by, f.err = overview.RankBy(text)
	f.given = append(f.given, text)
	if f.deferred && metric.MayBeOfProtocol(text) {
		return nil
	}
	return f.err
}

// Type implements pflag.Value.
func (f *rankingFlag) Type() string { return "name" }

func (f *rankingFlag) allowed() string { return allowedExpression(f.err) }

func (f *rankingFlag) values() []string { return f.given }

// thresholdsFlag is the value of --require, which may be repeated.
type thresholdsFlag struct {
	all      metric.Conjunction
	err      error    // the reason that the last value was rejected
	deferred bool     // see metricFlags.deferProtocolMetrics
	pending  []string // the values whose validation was deferred
}

func (f *thresholdsFlag) String() string { return f.all.String() }

func (f *thresholdsFlag) Set(text string) error {
	more, err := metric.Threshold.Parse(result.KnownMetrics(), text)
	if f.deferred && metric.MayBeOfProtocol(text) {
		f.pending = append(f.pending, text)
		return nil
	}
	f.all, f.err = append(f.all, more...), err
	return err
}

// Type implements pflag.Value.
func (f *thresholdsFlag) Type() string { return "condition" }

func (f *thresholdsFlag) allowed() string { return allowedExpression(f.err) }

// noteLostPercent says how each bound of the conditions is read, if it seems to have lost its percent sign.
func noteLostPercent(env *environment, dialect metric.Dialect, conditions ...string) {
	for _, clause := range metric.Clauses(strings.Join(conditions, ",")) {
		all, err := dialect.Parse(result.KnownMetrics(), clause)
		if err != nil || !dialect.MayLackPercent(all[0]) { // Errors are reported where the condition is used.
			continue
		}
		c := all[0]
		reading := c.Value + "/s"
		if c.Metric.Unit == metric.Share {
			reading = fmt.Sprintf("%.6g%%", 100*c.Bound)
		}
		env.notef("the bound of %q means %s;\n  for a percentage, write %s%%, or %[3]s%%%% in a batch file", c, reading, c.Value)
	}
}

// allowedExpression describes the allowed values of a flag that takes a metric expression. err is the
// error from parsing the value, or nil if the value is missing.
func allowedExpression(err error) string {
	if err == nil {
		return "a metric expression (see: simulate run --help)"
	}
	if want, ok := errors.AsType[metric.WantError](err); ok {
		return string(want)
	}
	return "a valid metric expression; " + err.Error()
}

// metricScope holds the properties of a set of runs that determine which metrics they measure.
type metricScope struct {
	classes  func() []string // This is a function because workloads can be slow to build.
	zones    func() []string // the zones with clients; none if every network has one zone
	phases   []string        // the measured phases of the first run that has any
	faults   bool            // Some run has a fault plan.
	baseline bool            // Some run has no fault plan.
	deadline bool            // Some run has a deadline.
	finite   bool            // Some run measures the whole of a finite workload.
	old      bool            // Some result has no latency histogram.
	measured bool            // The runs are on real servers.
}

func scopeOfRuns(runs []spec.Run) metricScope {
	var phases []string
	for i := 0; i < len(runs) && phases == nil; i++ {
		phases = runs[i].Timetable().Measured(runs[i].Warmup)
	}
	return metricScope{
		phases: phases,
		zones: func() (all []string) {
			for i := range runs {
				all = append(all, runs[i].Geography().ReportedZones()...)
			}
			return all
		},
		deadline: search.AnyDeadline(runs...),
		finite:   slices.ContainsFunc(runs, func(r spec.Run) bool { return r.Length().FiniteRequests() > 0 && r.Warmup == 0 }),
		faults:   slices.ContainsFunc(runs, func(r spec.Run) bool { return r.Faults().Any() }),
		baseline: slices.ContainsFunc(runs, func(r spec.Run) bool { return !r.Faults().Any() }),
		classes: func() (all []string) {
			var seen []*spec.Run
			for i := range runs {
				r := &runs[i]
				all = append(all, r.Geography().ReportedLocalities()...)
				if slices.ContainsFunc(seen, func(o *spec.Run) bool {
					return o.Workload == r.Workload && maps.Equal(o.WorkloadParam, r.WorkloadParam)
				}) {
					continue
				}
				seen = append(seen, r)
				if w, err := r.Traffic().NewWorkload(); err == nil { // Expand has already reported any error.
					all = append(all, w.Classes()...)
				}
			}
			return all
		},
	}
}

func scopeOfResults(results []*reports.Result) metricScope {
	finished, _ := result.Finished(results)
	var phases []string
	for i := 0; i < len(results) && phases == nil; i++ {
		for _, p := range results[i].Phases {
			if p.ToNS > results[i].WarmupNS {
				phases = append(phases, p.Name)
			}
		}
	}
	return metricScope{
		phases: phases,
		zones: func() (all []string) {
			for _, r := range results {
				for i := 0; r.Zones != nil && i < len(r.Zones.Clients); i++ {
					all = append(all, r.Zones.Clients[i].Name)
				}
			}
			return all
		},
		faults:   slices.ContainsFunc(results, func(r *reports.Result) bool { return r.Availability != nil }),
		baseline: slices.ContainsFunc(results, func(r *reports.Result) bool { return r.Availability == nil }),
		deadline: result.HasDeadlines(results...),
		old:      slices.ContainsFunc(finished, (*reports.Result).LacksHistograms),
		finite: slices.ContainsFunc(results, func(r *reports.Result) bool {
			_, defined := r.Measure(metric.All, metric.Makespan)
			return defined || r.Settings().PerClient > 0
		}),
		classes: func() (all []string) {
			for _, r := range results {
				for _, k := range slices.Concat(r.Classes, r.LocalityClasses()) {
					all = append(all, k.Name)
				}
			}
			return all
		},
	}
}

// check rejects a metric that none of the runs can measure.
func (s metricScope) check(flag string, metrics ...metric.Metric) error {
	for _, m := range metrics {
		switch {
		case m.Faults && !s.faults:
			return badf("%s: %s is measured only in runs with faults: want runs with --fault or --crash", flag, m)
		case m.Name == metric.Missed && !s.deadline:
			return badf("%s: %s is measured only with a deadline: want runs with --deadline, or the metric failed, which counts the requests that are given up", flag, m)
		case m.OfDeadlines() && !s.deadline:
			return badf("%s: %s is measured only with a deadline: want runs with --deadline", flag, m)
		case m.Name == metric.Makespan && !s.finite:
			return badf("%s: %s needs a finite workload: want runs with --per-client and no warm-up", flag, m)
		case m.NeedsBaseline() && !s.baseline:
			return badf("%s: %s needs runs without faults to compare with: want --fault none as well", flag, m)
		case m.NeedsHistogram() && s.old:
			return badf("%s: %s needs the latency histogram, which results before version 0.7 lack: want p50, p90, p99 or p99.9, or repeat the runs", flag, m)
		case s.measured && isSimulatedOnly(m):
			return badf("%s: %s is not measured on a real cluster: want a metric that clients observe, such as throughput, abort_ratio or p99", flag, m)
		case m.OfPhase():
			if err := m.CheckPhases(s.phases); err != nil {
				return badf("%s: %w", flag, err)
			}
		case m.NeedsZones():
			if err := m.CheckZones(s.zones()); err != nil {
				return badf("%s: %w", flag, err)
			}
		case m.Class != metric.All, m.Name == metric.CommitShare:
			if err := m.CheckClass(slices.Compact(slices.Sorted(slices.Values(s.classes())))); err != nil {
				return badf("%s: %w", flag, err)
			}
		}
	}
	return nil
}

// isSimulatedOnly reports whether a result lacks a metric merely because it is from real servers.
func isSimulatedOnly(m metric.Metric) bool {
	simulated, measured := &reports.Result{}, &reports.Result{Measured: &result.Measurement{}}
	d, known := simulated.Definition(m.Name)
	if !known {
		return false
	}
	_, inSimulated := d.Lookup(simulated)
	_, inMeasured := d.Lookup(measured)
	return inSimulated && !inMeasured
}
