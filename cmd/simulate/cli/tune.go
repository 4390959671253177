package cli

import (
	"io"
	"slices"

	"github.com/spf13/cobra"

	"interleave/experiments/search"
	"interleave/experiments/tune"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/tunereport"
	"interleave/reports/render/figures"
	"interleave/reports/render/page"
	"interleave/reports/render/tunetext"
	"interleave/sim/pool/store"
)

// tuneCommand implements simulate tune.
type tuneCommand struct {
	searchCommand
	options tune.Options
}

func newTuneCommand(env *environment) *cobra.Command {
	cmd := &tuneCommand{searchCommand: searchCommand{env: env}, options: tune.Options{Budget: tune.DefaultBudget}}
	c := &cobra.Command{
		Use:   "tune",
		Short: "Find the best protocol and settings for a workload",
		Long: `Search each protocol's parameters, the commit protocol, the write and read
paths, the retry policy, the backoff and the multiprogramming level, then
measure the winners on fresh seeds and recommend one. The workload, the
hardware and the isolation level never vary.

All settings of simulate run apply, and stay fixed if given. A list of values
makes one search for each. The exit code is 1 if no protocol has a stable
configuration that meets the constraints.`,
		Example: `  simulate tune --protocol 2pl,to,occ --distribution zipfian
  simulate tune --protocol 2pl,occ --distribution zipfian \
    --classes "short:9:ops=4;long:1:ops=40" \
    --minimize long.starved --subject-to "throughput >= 90%"`,
		Args: noArgs,
		RunE: cmd.run,
	}
	cmd.settings.define(c, "subject-to")
	textVar(c, &cmd.options.Maximize, "maximize", "a metric, such as throughput", "`metric` to maximize, overall or as CLASS.METRIC (default: throughput, or goodput with a deadline)")
	textVar(c, &cmd.options.Minimize, "minimize", "a metric, such as p99 or long.starved", "`metric` to minimize, such as p99 or long.starved")
	c.Flags().StringArrayVar(&cmd.options.SubjectTo, "subject-to", nil, "`constraint`, absolute (\"p99 < 50ms\") or relative to the best of all protocols (\"throughput >= 90%\"); may be repeated")
	markMetricFlags(c, "maximize", "minimize", "subject-to")
	c.Flags().StringArrayVar(&cmd.options.Vary, "vary", nil, "search only these `settings`: NAME,NAME or NAME=VALUES; may be repeated")
	countVar(c, &cmd.options.Budget, "budget", 1, 100_000, "number of runs of each search; more follow if runs prove too short, or the winner has many settings to test")
	cmd.define(c)
	cmd.files.define(c)
	return c
}

func (cmd *tuneCommand) run(c *cobra.Command, _ []string) error {
	if err := cmd.resolveFlags(); err != nil {
		return err
	}
	plan, err := planTuning(cmd.env, &cmd.settings, &cmd.options)
	if err != nil {
		return err
	}
	return cmd.execute(c.Context(), plan)
}

func planTuning(env *environment, settings *settingsFlags, options *tune.Options) (*searchPlan, error) {
	s, runs, err := settings.expand(env, tune.Expand) // A link may set options.
	if err != nil {
		return nil, err
	}
	noteLostPercent(env, metric.Constraint, options.SubjectTo...)
	plan, err := tune.New(s, runs, *options)
	if err != nil {
		return nil, bad(err)
	}
	return &searchPlan{kind: store.Tuning, spec: s, options: options, runPart: plan.RunPart, run: func(execute search.Executor) (*searchResult, error) {
		report, err := plan.Run(execute)
		if err != nil {
			return nil, err
		}
		return tuningResult(report), nil
	}}, nil
}

func tuningResult(r *tunereport.Report) *searchResult {
	return &searchResult{
		failed:       r.Failed(),
		inconclusive: slices.ContainsFunc(r.Scenarios(), func(searches []*tunereport.Best) bool { return len(tunereport.Contenders(searches)) == 0 }),
		text: func(env *environment, _ bool) string {
			return tunetext.Text(r, styler, env.terminal.width, env.program.invocation)
		},
		json:   r.WriteJSON,
		page:   func(w io.Writer) error { return page.WriteTuning(w, r) },
		charts: func() ([]figures.File, error) { return figures.Tuning(r) },
	}
}
