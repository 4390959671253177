package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"

	"interleave/experiments/htmlreport"
	"interleave/experiments/search"
	"interleave/internal/base/layout"
	"interleave/reports"
	"interleave/reports/analysis/loadlimit"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/export"
	"interleave/reports/render/figures"
	"interleave/reports/render/overview"
	"interleave/reports/render/prose"
	"interleave/reports/render/suggest"
	"interleave/reports/render/summary"
	"interleave/reports/result"
	"interleave/sim/pool"
	"interleave/sim/pool/loadsearch"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// conditionFlag is the value of --until.
type conditionFlag struct {
	condition *loadsearch.Condition
	all       metric.Conjunction // the comparisons of condition
	err       error              // the reason that the last value was rejected
}

func (f *conditionFlag) String() string {
	if f.condition == nil {
		return ""
	}
	return f.condition.Text
}

func (f *conditionFlag) Set(text string) error {
	f.condition, f.err = loadsearch.ParseCondition(text)
	f.all, _ = metric.Until.Parse(result.KnownMetrics(), text) // Any error here equals f.err.
	return f.err
}

// Type implements pflag.Value.
func (f *conditionFlag) Type() string { return "condition" }

func (f *conditionFlag) allowed() string { return allowedExpression(f.err) }

// check rejects a metric that the runs will not measure, and runs whose load cannot be searched.
func (f *conditionFlag) check(runs []spec.Run) error {
	scope, metrics := scopeOfRuns(runs), f.all.Metrics()
	if slices.ContainsFunc(metrics, func(m metric.Metric) bool { return m.NeedsBaseline() || m.Faults && scope.baseline }) {
		return badf("until: %q is not measured in every run: want a fault plan for all runs, and a metric other than throughput_lost", f.String())
	}
	if err := scope.check("until", metrics...); err != nil {
		return err
	}
	_, err := loadsearch.NewLimits(runs, f.condition)
	return err
}

// limitOptions is what --until is asked beside its settings.
type limitOptions struct {
	Until string `json:"until"`
}

// searchLimits finds the limit of each row. After an error of execute, it also returns what is known so far.
func searchLimits(runs []spec.Run, condition *loadsearch.Condition, execute loadsearch.Executor) (*loadlimit.Report, error) {
	all, err := loadsearch.NewLimits(runs, condition)
	if err != nil {
		return nil, err
	}
	var searches []*loadsearch.Search
	for _, l := range all {
		searches = append(searches, l.Searches()...)
	}
	err = loadsearch.Run(searches, execute)
	found := loadsearch.NewOutcome(condition)
	for _, l := range all {
		found.Runs = append(found.Runs, l.Tried()...)
		found.Limits = append(found.Limits, l.Outcome())
	}
	return found, err
}

// findLimits implements --until.
func (cmd *runCommand) findLimits(c *cobra.Command) error {
	if cmd.out != "" {
		cmd.settings.recordFiles()
	}
	s, all, err := cmd.settings.expand(cmd.env, (*spec.Spec).Expand)
	if err != nil {
		return err
	}
	if err := cmd.until.check(all); err != nil { // Every part refuses what the whole does.
		return err
	}
	noteLostPercent(cmd.env, metric.Until, cmd.until.String())
	sw, err := cmd.newSweep(c, s, all, searchedSweep)
	if err != nil {
		return err
	}
	defer sw.close()
	return cmd.showLimits(c.Context(), sw)
}

// showLimits searches the limits of the sweep's rows. It prints them, and the runs that were tried.
func (cmd *runCommand) showLimits(ctx context.Context, sw *sweep) error {
	plan := &searchPlan{kind: store.Limits, spec: sw.spec, options: limitOptions{cmd.until.String()}}
	stored, err := plan.storeIn(cmd.env, cmd.out, &cmd.settings)
	if err != nil {
		return err
	}
	status := pool.NewStatus(cmd.env.err)
	stored.Log = status
	sw.executor.store, sw.executor.status = stored, status
	found, err := searchLimits(sw.runs, cmd.until.condition, func(round []spec.Run, _ int) ([]*reports.Result, error) {
		results, err := sw.executor.run(ctx, round)
		return results, cmp.Or(err, ctx.Err())
	})
	status.Stop()
	if found == nil {
		return err
	}
	result := limitsResult(sw.spec, found)
	if result.inconclusive {
		cmd.env.withhold()
	}
	sw.output.limits = found.Records()
	var written []string
	var saveErr error
	if err == nil && cmd.out != "" && !cmd.part.isSet() {
		written, saveErr = plan.save(cmd.env, stored.Artifact, result)
	}
	err = sw.publish(ctx, found.Runs, err, "search interrupted after "+plural(len(found.Runs), "run"), func() error {
		switch format := sw.output.format; {
		case format == formatAnswer && len(sw.runs) > 0:
			cmd.env.show(result.text(cmd.env, false))
			return nil
		case format == formatTable && len(found.Runs) > 0:
			cmd.env.show(summary.LimitsTable(found, cmd.env.terminal.width) + "\n")
		}
		return sw.output.print(sw.spec, found.Runs)
	})
	if sw.output.format.isText() {
		listSaved(cmd.env, cmd.out, written)
	}
	return cmp.Or(err, saveErr)
}

// planLimits returns the plan of a stored --until, which is never divided.
func planLimits(env *environment, settings *settingsFlags, options *limitOptions) (*searchPlan, error) {
	s, runs, err := settings.expand(env, (*spec.Spec).Expand)
	if err != nil {
		return nil, err
	}
	condition, err := loadsearch.ParseCondition(options.Until)
	if err != nil {
		return nil, fmt.Errorf("until: %w", err)
	}
	return &searchPlan{kind: store.Limits, spec: s, run: func(execute search.Executor) (*searchResult, error) {
		found, err := searchLimits(runs, condition, func(round []spec.Run, _ int) ([]*reports.Result, error) {
			return execute("", pool.NewJobs(round))
		})
		if err != nil {
			return nil, err
		}
		return limitsResult(s, found), nil
	}}, nil
}

// limitsResult returns the forms of the outcome. Its JSON, page and charts show the runs that were tried.
func limitsResult(s *spec.Spec, found *loadlimit.Report) *searchResult {
	r := &searchResult{
		failed:       slices.ContainsFunc(found.Runs, func(r *reports.Result) bool { return r.Verdict.Failed() }),
		inconclusive: slices.ContainsFunc(found.Limits, loadlimit.Limit.Undecided),
		text: func(env *environment, _ bool) string {
			printer := limitsPrinter(env)
			return summary.Limits(found, summary.LimitsTable(found, printer.Width), printer)
		},
		json: func(w io.Writer) error {
			return export.WriteFile(w, rank.By{}, found.Runs, result.File{Limits: found.Records()})
		},
		page: func(w io.Writer) error {
			return htmlreport.Write(w, s, found.Runs, htmlreport.Pictures{}, overview.Ranking{})
		},
		extra: func(func(string)) ([]figures.File, error) {
			return []figures.File{{Name: limitsTableFile, Text: layout.Plain(summary.LimitsTable(found, layout.ScreenWidth))}}, nil
		},
	}
	if kinds := s.Figures(); len(kinds) > 0 {
		r.charts = func() ([]figures.File, error) { return figures.Files(found.Runs, kinds...) }
	}
	return r
}

// limitsTableFile is the file of an --out directory that has the table of limits as text.
const limitsTableFile = "limits.txt"

func limitsPrinter(env *environment) prose.Printer {
	p := prose.For(env.newOutput(suggest.Context{}), env.terminal.width)
	p.Width = env.terminal.width // It may be narrower than a screen.
	return p
}
