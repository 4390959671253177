package cli

import (
	"cmp"
	"context"

	"interleave/internal/analysis/metric"
	"interleave/internal/experiment/loadsearch"
	"interleave/internal/render/suggest"
	"interleave/reports"
	"interleave/sim/spec"
)

// conditionFlag is the value of --until.
type conditionFlag struct {
	condition *reports.Condition
	all       metric.Conjunction // the comparisons of condition
	err       error              // the reason that the last value was rejected
}

func (f *conditionFlag) isSet() bool { return f.condition != nil }

func (f *conditionFlag) String() string {
	if f.condition == nil {
		return ""
	}
	return f.condition.Text
}

func (f *conditionFlag) Set(text string) error {
	f.condition, f.err = reports.ParseCondition(text)
	f.all, _ = metric.Until.Parse(reports.KnownMetrics(), text) // Any error here equals f.err.
	return f.err
}

// Type implements pflag.Value.
func (f *conditionFlag) Type() string { return "condition" }

func (f *conditionFlag) allowed() string { return allowedExpression(f.err) }

// findLimits implements --until. It prints the limits; the results include every run that was tried.
func findLimits(ctx context.Context, sw *sweep, runs []spec.Run, condition *reports.Condition) error {
	all, err := loadsearch.NewLimits(runs, condition)
	if err != nil {
		return err
	}
	var searches []*loadsearch.Search
	for _, l := range all {
		searches = append(searches, &l.Search)
	}
	err = loadsearch.Run(searches, func(round []spec.Run, _ int) ([]*reports.Result, error) {
		results, err := sw.executor.run(ctx, round)
		return results, cmp.Or(err, ctx.Err())
	})
	var tried []*reports.Result
	var limits []reports.Limit
	for _, l := range all {
		tried, limits = append(tried, l.Results()...), append(limits, l.Outcome())
	}
	return sw.publish(ctx, tried, err, "search interrupted after "+plural(len(tried), "run"), func() error {
		switch format, width := sw.output.format, sw.env.terminal.width; {
		case format == formatAnswer:
			text := sw.env.newOutput(suggest.Context{})
			err := reports.WriteLimits(text, condition, limits, tried, width)
			sw.env.show(text.String())
			return err
		case format == formatTable && len(tried) > 0:
			sw.env.show(reports.LimitLines(condition, limits, tried, width) + "\n")
		}
		return sw.output.print(sw.spec, tried)
	})
}
