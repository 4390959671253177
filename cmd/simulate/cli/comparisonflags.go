package cli

import (
	"errors"
	"slices"

	"github.com/spf13/cobra"

	"interleave/reports"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/regress"
	"interleave/reports/render/overview"
	"interleave/sim/spec"
)

// comparisonFlags are the flags that compare and nightly share.
type comparisonFlags struct {
	tolerance      toleranceFlag
	metrics        []string
	format         string
	exact, details bool
}

// define adds the flags to c.
func (f *comparisonFlags) define(c *cobra.Command) {
	f.tolerance.Default, f.format = regress.DefaultTolerance, "text"
	c.Flags().Var(&f.tolerance, "tolerance", "allowed regression in `percent`, also by metric as in 5%,p99=15% "+
		"(percentage points for the abort rate and the starved share, and less if they are below 10%)")
	c.Flags().StringSliceVar(&f.metrics, "metric", nil, "also test these `metrics`, such as p99.9 or CLASS.mean, comma-separated; that of the spec is tested anyway")
	markMetricFlags(c, "metric")
	choiceVar(c, &f.format, "format", []string{"text", "markdown", "junit"}, "output `format`: text, markdown (for a pull request) or junit (for CI systems)")
	c.Flags().BoolVar(&f.exact, "exact", false, "exit 1 if any event or written value differs from the baseline's")
	c.Flags().BoolVar(&f.details, "details", false, "print every metric of every changed run as text, even if that takes more than one screen")
}

// criteria returns the tolerance with the metrics of --metric and of the specs, which may be nil.
// results may define further metrics.
func (f *comparisonFlags) criteria(results []*reports.Result, specs ...*spec.Spec) (regress.Tolerance, error) {
	tolerance, names := f.tolerance.Tolerance, slices.Clone(f.metrics)
	for _, s := range specs {
		if s != nil {
			names = append(names, s.Texts("metric")...)
		}
	}
	for _, name := range names {
		by, err := overview.RankResultsBy(name, results)
		if want, ok := errors.AsType[metric.WantError](err); ok {
			return tolerance, badf("metric: %q is not allowed: want %s", name, string(want))
		} else if err != nil {
			return tolerance, badf("metric: %w", err)
		}
		tolerance = tolerance.Testing(by.Metric())
	}
	return tolerance, nil
}

// noteUnused says so if the format makes --details pointless.
func (f *comparisonFlags) noteUnused(env *environment) {
	if f.details && f.format != "text" {
		env.note("--details has no effect with --format " + f.format)
	}
}

// toleranceFlag is the value of --tolerance.
type toleranceFlag struct {
	regress.Tolerance
	given bool
}

func (f *toleranceFlag) Set(text string) (err error) {
	f.given = true
	f.Tolerance, err = regress.ParseTolerance(text)
	return err
}

func (*toleranceFlag) allowed() string { return regress.ToleranceSyntax }

// Type implements pflag.Value.
func (*toleranceFlag) Type() string { return "percent" }
