package cli

import (
	"context"

	"github.com/spf13/cobra"

	"interleave/internal/experiment/pool"
	"interleave/internal/experiment/tune"
	"interleave/internal/render/tunereport"
	"interleave/reports"
	"interleave/sim/spec"
)

// tuneCommand implements simulate tune.
type tuneCommand struct {
	env      *environment
	settings settingsFlags
	options  tune.Options
	jobs     int
	out      string
	format   outputFormat
	files    reportFiles
}

func newTuneCommand(env *environment) *cobra.Command {
	cmd := &tuneCommand{env: env, format: formatAnswer, options: tune.Options{Budget: tune.DefaultBudget}}
	c := &cobra.Command{
		Use:   "tune",
		Short: "Find the best settings of each protocol for a workload",
		Long: `Search each protocol's parameters, the commit protocol, the write and read
paths, the retry policy, the backoff and the multiprogramming level, then
measure the winner against the default on fresh seeds. The workload, the
hardware and the isolation level never vary.

All settings of simulate run apply, and stay fixed if given. A list of values
makes one search for each. The exit code is 1 if a search finds no stable
configuration that meets the constraints.`,
		Example: `  simulate tune --protocol 2pl,to,occ --distribution zipfian
  simulate tune --protocol 2pl,occ --distribution zipfian \
    --classes 'short:9:ops=4;long:1:ops=40' \
    --minimize long.starved --subject-to 'throughput >= 90%'`,
		Args: noArgs,
		RunE: cmd.run,
	}
	cmd.settings.define(c, "subject-to")
	textVar(c, &cmd.options.Maximize, "maximize", "a metric, such as throughput", "`metric` to maximize, overall or as CLASS.METRIC (default: throughput)")
	textVar(c, &cmd.options.Minimize, "minimize", "a metric, such as p99 or long.starved", "`metric` to minimize, such as p99 or long.starved")
	c.Flags().StringArrayVar(&cmd.options.SubjectTo, "subject-to", nil, "`constraint`, absolute ('p99 < 50ms') or relative to the protocol's best ('throughput >= 90%'); may be repeated")
	c.Flags().StringArrayVar(&cmd.options.Vary, "vary", nil, "search only these `settings`: NAME,NAME or NAME=VALUES; may be repeated")
	countVar(c, &cmd.options.Budget, "budget", 1, 100_000, "maximum number of runs of each search")
	jobsVar(c, &cmd.jobs, "runs")
	choiceVar(c, &cmd.format, "format", []outputFormat{formatAnswer, formatJSON}, "output format: answer (summary) or json")
	outputVar(c, &cmd.out, "out", directoryOutput, "save the runs in this directory; repeating the command executes only the missing runs")
	cmd.files.define(c)
	return c
}

func (cmd *tuneCommand) run(c *cobra.Command, _ []string) error {
	s, runs, err := cmd.settings.expand(cmd.env, tune.Expand)
	if err != nil {
		return err
	}
	plan, err := tune.New(s, runs, cmd.options)
	if err != nil {
		return bad(err)
	}
	if err := cmd.files.prepare(); err != nil {
		return err
	}
	report, err := cmd.search(c.Context(), s, plan)
	if err != nil {
		return err
	}
	return showTuning(cmd.env, report, cmd.format, &cmd.files)
}

// search executes the runs of a plan, or reuses those that --out has stored.
func (cmd *tuneCommand) search(ctx context.Context, s *spec.Spec, plan *tune.Plan) (*tunereport.Report, error) {
	e := newSearchExecutor(cmd.env, s, cmd.jobs, cmd.out)
	defer e.status.Stop()
	return plan.Run(func(stage string, jobs []pool.Job) ([]*reports.Result, error) {
		return e.runBatch(ctx, stage, jobs)
	})
}
