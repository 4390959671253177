package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/rank"
	"interleave/internal/base/layout"
	"interleave/internal/experiment/htmlreport"
	"interleave/internal/experiment/loadsearch"
	"interleave/internal/experiment/pool"
	"interleave/internal/experiment/search"
	"interleave/internal/experiment/store"
	"interleave/internal/render/export"
	"interleave/internal/render/suggest"
	"interleave/internal/render/summary"
	"interleave/reports"
	"interleave/reports/figures"
	runresult "interleave/reports/result"
	"interleave/sim/spec"
)

// conditionFlag is the value of --until.
type conditionFlag struct {
	condition *reports.Condition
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
	f.condition, f.err = reports.ParseCondition(text)
	f.all, _ = metric.Until.Parse(reports.KnownMetrics(), text) // Any error here equals f.err.
	return f.err
}

// Type implements pflag.Value.
func (f *conditionFlag) Type() string { return "condition" }

func (f *conditionFlag) allowed() string { return allowedExpression(f.err) }

// check rejects a metric that the runs of s will not measure, and runs whose load cannot be searched.
func (f *conditionFlag) check(s *spec.Spec, runs []spec.Run) error {
	scope, metrics := scopeOfRuns(runs), f.all.Metrics()
	if slices.ContainsFunc(metrics, func(m metric.Metric) bool { return m.NeedsBaseline() || m.Faults && scope.baseline }) {
		return badf("until: %q is not measured in every run: want a fault plan for all runs, and a metric other than throughput_lost", f.String())
	}
	if err := scope.check("until", metrics...); err != nil {
		return err
	}
	_, err := loadsearch.NewLimits(s, runs, f.condition)
	return err
}

// limitOptions is what --until is asked beside its settings.
type limitOptions struct {
	Until string `json:"until"`
}

// loadLimits is the outcome of --until.
type loadLimits struct {
	condition *reports.Condition
	limits    []reports.Limit
	tried     []*reports.Result // see loadsearch.Limit.Tried
}

// searchLimits finds the limit of each row. After an error of execute, it also returns what is known so far.
func searchLimits(s *spec.Spec, runs []spec.Run, condition *reports.Condition, execute loadsearch.Executor) (*loadLimits, error) {
	all, err := loadsearch.NewLimits(s, runs, condition)
	if err != nil {
		return nil, err
	}
	var searches []*loadsearch.Search
	for _, l := range all {
		searches = append(searches, l.Searches()...)
	}
	err = loadsearch.Run(searches, execute)
	found := &loadLimits{condition: condition}
	for _, l := range all {
		found.tried, found.limits = append(found.tried, l.Tried()...), append(found.limits, l.Outcome())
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
	if err := cmd.until.check(s, all); err != nil { // Every part refuses what the whole does.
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
	found, err := searchLimits(sw.spec, sw.runs, cmd.until.condition, func(round []spec.Run, _ int) ([]*reports.Result, error) {
		results, err := sw.executor.run(ctx, round)
		return results, cmp.Or(err, ctx.Err())
	})
	status.Stop()
	if found == nil {
		return err
	}
	result := found.result(sw.spec)
	sw.output.limits = found.records()
	var written []string
	var saveErr error
	if err == nil && cmd.out != "" && !cmd.part.isSet() {
		written, saveErr = plan.save(cmd.env, stored.Artifact, result)
	}
	err = sw.publish(ctx, found.tried, err, "search interrupted after "+plural(len(found.tried), "run"), func() error {
		switch format := sw.output.format; {
		case format == formatAnswer && len(sw.runs) > 0:
			cmd.env.show(result.text(cmd.env, false))
			return nil
		case format == formatTable && len(found.tried) > 0:
			cmd.env.show(found.table(cmd.env.terminal.width) + "\n")
		}
		return sw.output.print(sw.spec, found.tried)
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
	condition, err := reports.ParseCondition(options.Until)
	if err != nil {
		return nil, fmt.Errorf("until: %w", err)
	}
	return &searchPlan{kind: store.Limits, spec: s, run: func(execute search.Executor) (*searchResult, error) {
		found, err := searchLimits(s, runs, condition, func(round []spec.Run, _ int) ([]*reports.Result, error) {
			return execute("", pool.NewJobs(round))
		})
		if err != nil {
			return nil, err
		}
		return found.result(s), nil
	}}, nil
}

func (l *loadLimits) table(width int) string {
	return reports.LimitLines(l.condition, l.limits, l.tried, width)
}

func (l *loadLimits) records() []runresult.LoadLimit {
	until, _ := metric.Until.Parse(reports.KnownMetrics(), l.condition.Text) // the text of a parsed condition
	return (&summary.LoadSearch{Until: until, Limits: l.limits, Runs: l.tried}).Records()
}

// result returns the forms of the outcome. Its JSON, page and charts show the runs that were tried.
func (l *loadLimits) result(s *spec.Spec) *searchResult {
	r := &searchResult{
		failed: slices.ContainsFunc(l.tried, func(r *reports.Result) bool { return r.Verdict.Failed() }),
		text: func(env *environment, _ bool) string {
			text := env.newOutput(suggest.Context{})
			_ = reports.WriteLimits(text, l.condition, l.limits, l.tried, env.terminal.width) // A buffer does not fail.
			return text.String()
		},
		json: func(w io.Writer) error {
			return export.WriteFile(w, rank.By{}, l.tried, runresult.File{Limits: l.records()})
		},
		page: func(w io.Writer) error {
			return htmlreport.Write(w, s, l.tried, htmlreport.Pictures{}, reports.Ranking{})
		},
		extra: func(func(string)) ([]figures.File, error) {
			return []figures.File{{Name: store.Limits.Name + ".txt", Text: layout.Plain(l.table(layout.ScreenWidth))}}, nil
		},
	}
	if kinds := s.Figures(); len(kinds) > 0 {
		r.charts = func() ([]figures.File, error) { return figures.Files(l.tried, kinds...) }
	}
	return r
}
