package cli

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/internal/analysis/metric"
	"interleave/internal/base/input"
	"interleave/reports"
	"interleave/sim/spec"
)

// metricFlags are --metric and --require.
type metricFlags struct {
	rank    rankingFlag
	require thresholdsFlag
}

func (f *metricFlags) add(c *cobra.Command) {
	c.Flags().Var(&f.rank, "metric", "rank and tabulate protocols by this metric instead of throughput, such as p99, abort_ratio or CLASS.starved")
	c.Flags().Var(&f.require, "require", "exit with 1 unless every run meets a threshold such as 'p99 < 50ms'; repeatable")
	_ = c.RegisterFlagCompletionFunc("metric", completeMetric)
}

// forFiles postpones abort reasons and counters until resolve, since result files define their own.
func (f *metricFlags) forFiles() { f.rank.late, f.require.late = true, true }

// resolve reads the flags with the metrics of results, and refuses those that no result can have.
func (f *metricFlags) resolve(results []*reports.Result) (err error) {
	if n := len(f.rank.given); n > 0 {
		if f.rank.by, err = reports.RankResultsBy(f.rank.given[n-1], results); err != nil {
			return badf("metric: %w", err)
		}
	}
	for _, text := range f.require.pending {
		more, err := metric.Threshold.Parse(reports.KnownMetrics(results...), text)
		if err != nil {
			return badf("require: %q: %w", text, err)
		}
		f.require.all = append(f.require.all, more...)
	}
	return f.checkMetrics(measuredInResults(results))
}

// rankingFlag is a flag that takes a metric to rank by.
type rankingFlag struct {
	by    reports.Ranking
	given []string
	why   error // that the last value was refused
	late  bool  // see metricFlags.forFiles
}

func (f *rankingFlag) String() string {
	if f.given == nil {
		return ""
	}
	return f.by.Metric().String()
}

func (f *rankingFlag) Set(text string) error {
	f.by, f.why = reports.RankBy(text)
	f.given = append(f.given, text)
	if f.late && metric.MayBeOfProtocol(text) {
		return nil
	}
	return f.why
}

// Type implements pflag.Value.
func (f *rankingFlag) Type() string { return "name" }

func (f *rankingFlag) wanted() string { return wantedExpression(f.why) }

func (f *rankingFlag) values() []string { return f.given }

// thresholdsFlag is a repeatable flag that takes comparisons.
type thresholdsFlag struct {
	all     metric.Conjunction
	why     error // that the last value was refused
	late    bool  // see metricFlags.forFiles
	pending []string
}

func (f *thresholdsFlag) String() string { return f.all.String() }

func (f *thresholdsFlag) Set(text string) error {
	more, err := metric.Threshold.Parse(reports.KnownMetrics(), text)
	if f.late && metric.MayBeOfProtocol(text) {
		f.pending = append(f.pending, text)
		return nil
	}
	f.all, f.why = append(f.all, more...), err
	return err
}

// Type implements pflag.Value.
func (f *thresholdsFlag) Type() string { return "condition" }

func (f *thresholdsFlag) wanted() string { return wantedExpression(f.why) }

// wantedExpression completes a flag's "want" for an error of package metric, or nil if the value is
// missing.
func wantedExpression(err error) string {
	if err == nil {
		return "a metric expression (see: simulate run --help)"
	}
	if form, ok := strings.CutPrefix(err.Error(), "want "); ok {
		return form
	}
	return "a valid metric expression; " + err.Error()
}

// measured is what decides which metrics a set of runs has.
type measured struct {
	classes          func() []string // a function because workloads can be slow to build
	zones            func() []string // with clients; none if every network has one zone
	faults, baseline bool            // some run has a fault plan; some run has none
}

func measuredInRuns(runs []spec.Run) measured {
	return measured{
		zones: func() (all []string) {
			for i := range runs {
				all = append(all, runs[i].ReportedZones()...)
			}
			return all
		},
		faults:   slices.ContainsFunc(runs, func(r spec.Run) bool { return r.HasFaults() }),
		baseline: slices.ContainsFunc(runs, func(r spec.Run) bool { return !r.HasFaults() }),
		classes: func() (all []string) {
			var seen []*spec.Run
			for i := range runs {
				r := &runs[i]
				if slices.ContainsFunc(seen, func(o *spec.Run) bool {
					return o.Workload == r.Workload && maps.Equal(o.WorkloadParam, r.WorkloadParam)
				}) {
					continue
				}
				seen = append(seen, r)
				if w, err := r.NewWorkload(); err == nil { // Expand has reported any error
					all = append(all, w.Classes()...)
				}
			}
			return all
		},
	}
}

func measuredInResults(results []*reports.Result) measured {
	return measured{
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
		classes: func() (all []string) {
			for _, r := range results {
				for i := range r.Classes {
					all = append(all, r.Classes[i].Name)
				}
			}
			return all
		},
	}
}

// check refuses a metric that none of the runs can have.
func (in measured) check(flag string, metrics ...metric.Metric) error {
	for _, m := range metrics {
		switch {
		case m.Faults && !in.faults:
			return badf("%s: %s is measured only in runs with faults: want runs with --fault or --crash", flag, m)
		case m.NeedsBaseline() && !in.baseline:
			return badf("%s: %s needs runs without faults to compare with: want --fault none as well", flag, m)
		case m.NeedsZones():
			if err := m.CheckZones(in.zones()); err != nil {
				return badf("%s: %w", flag, err)
			}
		case m.Class != metric.All:
			if err := m.CheckClass(slices.Compact(slices.Sorted(slices.Values(in.classes())))); err != nil {
				return badf("%s: %w", flag, err)
			}
		}
	}
	return nil
}

func (f *metricFlags) checkMetrics(in measured) error {
	if err := in.check("metric", f.rank.by.Metric()); err != nil {
		return err
	}
	return in.check("require", f.require.all.Metrics()...)
}

// checkMetricsOfRuns also checks --until, and refuses flags under which the metrics are not used.
func (o *outputFlags) checkMetricsOfRuns(c *cobra.Command, runs []spec.Run) error {
	for _, flag := range []string{"metric", "require"} {
		for _, other := range []string{"until", "cures", "follow", "print-link"} {
			if f := c.Flags().Lookup(other); c.Flags().Changed(flag) && f.Changed && f.Value.String() != "false" {
				return badf("%s: cannot be used with --%s: want only one of them", flag, other)
			}
		}
	}
	if o.part.n > 0 && slices.ContainsFunc(o.require.all.Metrics(), metric.Metric.NeedsBaseline) {
		return badf("require: throughput_lost cannot be used with --part, since the baseline may be in another part: want it in the final command without --part")
	}
	in, until := measuredInRuns(runs), o.until.all.Metrics()
	if slices.ContainsFunc(until, func(m metric.Metric) bool { return m.NeedsBaseline() || m.Faults && in.baseline }) {
		return badf("until: %q is not measured in every run: want a fault plan for all runs, and a metric other than throughput_lost", o.until.String())
	}
	if err := in.check("until", until...); err != nil {
		return err
	}
	return o.checkMetrics(in)
}

// noteUnusedMetric says so if no output depends on --metric.
func (a *app) noteUnusedMetric(v *view) {
	if !v.rank.by.Default() && v.html == "" && v.figures == "" && (strings.HasPrefix(v.format, "csv") || v.format == "bench") {
		a.note(fmt.Sprintf("--metric has no effect with --format %s", v.format))
	}
}

// checkThresholds applies --require. It writes to standard error, so that every format stays valid.
func (a *app) checkThresholds(v *view, results []*reports.Result) {
	if v.require.all == nil || len(results) == 0 {
		return
	}
	text, met := reports.CheckThresholds(v.require.all, results, a.screen.width)
	if !met {
		a.code = exitFailed
	}
	_, _ = io.WriteString(a.err, input.PrintableLines(text))
}
