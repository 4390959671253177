package cli

import (
	"context"
	"io"

	"github.com/spf13/cobra"

	"interleave/internal/experiment/pool"
	"interleave/internal/experiment/sensitivity"
	"interleave/internal/render/sensreport"
	"interleave/reports"
	"interleave/reports/figures"
	"interleave/reports/page"
	"interleave/sim/spec"
)

// sensitivityCommand implements simulate sensitivity.
type sensitivityCommand struct {
	env      *environment
	settings settingsFlags
	options  sensitivity.Options
	jobs     int
	out      string
	format   outputFormat
	details  bool
	files    reportFiles
}

func newSensitivityCommand(env *environment) *cobra.Command {
	cmd := &sensitivityCommand{env: env, format: formatAnswer}
	c := &cobra.Command{
		Use:   "sensitivity",
		Short: "Test whether a ranking survives other assumptions",
		Long: `Rank the protocols, then try plausible alternatives to each setting that was not
given: execution, retries, costs, load, cluster, workload and the protocols'
parameters, singly and in some pairs. Report the alternatives that reverse the
ranking on fresh seeds. For one protocol, report those that matter most.

All settings of simulate run apply, and stay fixed if given. A list of values
makes one analysis for each. The exit code is 1 if a run fails a check; a
reversal is not a failure.`,
		Example: `  simulate sensitivity --protocol 2pl,to,occ --distribution zipfian
  simulate sensitivity --protocol 2pl,occ --distribution zipfian --metric p99 \
    --vary fsync,clients --vary theta=0.5,0.7,0.9`,
		Args: noArgs,
		RunE: cmd.run,
	}
	cmd.settings.define(c)
	textVar(c, &cmd.options.Metric, "metric", "a metric, such as p99 or long.starved", "`metric` to rank by, overall or as CLASS.METRIC (default: throughput)")
	c.Flags().StringArrayVar(&cmd.options.Vary, "vary", nil, "try only these `settings`, even if given: NAME,NAME or NAME=VALUES; may be repeated")
	jobsVar(c, &cmd.jobs, "runs")
	choiceVar(c, &cmd.format, "format", []outputFormat{formatAnswer, formatJSON}, "output format: answer (summary) or json")
	c.Flags().BoolVar(&cmd.details, "details", false, "show every reversal, and why an alternative is undecided or not possible")
	outputVar(c, &cmd.out, "out", directoryOutput, "save the runs in this directory; repeating the command executes only the missing runs")
	cmd.files.define(c)
	return c
}

func (cmd *sensitivityCommand) run(c *cobra.Command, _ []string) error {
	if cmd.details && cmd.format != formatAnswer {
		return badf("details: cannot be used with --format %s: want only one of them", cmd.format)
	}
	if cmd.details {
		cmd.format = formatTable
	}
	s, runs, err := cmd.settings.expand(cmd.env, sensitivity.Expand)
	if err != nil {
		return err
	}
	plan, err := sensitivity.New(s, runs, cmd.options)
	if err != nil {
		return bad(err)
	}
	for _, text := range plan.Notes {
		cmd.env.note(text)
	}
	if err := cmd.files.prepare(); err != nil {
		return err
	}
	report, err := cmd.analyze(c.Context(), s, plan)
	if err != nil {
		return err
	}
	return showSensitivity(cmd.env, report, cmd.format, &cmd.files)
}

// analyze executes the runs of a plan, or reuses those that --out has stored.
func (cmd *sensitivityCommand) analyze(ctx context.Context, s *spec.Spec, plan *sensitivity.Plan) (*sensreport.Report, error) {
	e := newSearchExecutor(cmd.env, s, cmd.jobs, cmd.out)
	defer e.status.Stop()
	return plan.Run(func(stage string, jobs []pool.Job) ([]*reports.Result, error) {
		return e.runBatch(ctx, stage, jobs)
	})
}

// showSensitivity writes the requested files for a result of simulate sensitivity, and prints it.
func showSensitivity(env *environment, r *sensreport.Report, format outputFormat, files *reportFiles) error {
	if len(r.Failures) > 0 {
		env.fail()
	}
	defer files.list(env, format)
	filesErr := files.write(func(w io.Writer) error { return page.WriteSensitivity(w, r) },
		func() ([]figures.File, error) { return figures.Sensitivity(r) })
	detail := sensreport.Brief
	if format == formatTable {
		detail = sensreport.Full
	}
	detail.Program = env.program.invocation
	if format != formatJSON {
		env.show(r.Text(styler, env.terminal.width, detail))
	} else if err := r.WriteJSON(env.out); err != nil {
		return resultsWriteError(err)
	}
	return filesErr
}
