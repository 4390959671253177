package cli

import (
	"io"

	"github.com/spf13/cobra"

	"interleave/experiments/search"
	"interleave/experiments/sensitivity"
	"interleave/reports/analysis/sensreport"
	"interleave/reports/render/figures"
	"interleave/reports/render/page"
	"interleave/reports/render/senstext"
	"interleave/sim/pool/store"
)

// sensitivityCommand implements simulate sensitivity.
type sensitivityCommand struct {
	searchCommand
	options sensitivity.Options
}

func newSensitivityCommand(env *environment) *cobra.Command {
	cmd := &sensitivityCommand{searchCommand: searchCommand{env: env}}
	c := &cobra.Command{
		Use:   "sensitivity",
		Short: "Test whether a ranking survives other assumptions",
		Long: `Rank the protocols, then try plausible alternatives to each setting that was not
given: execution, retries, costs, cluster and workload, singly and in some
pairs. Report the alternatives that reverse the ranking on fresh seeds, or that
break a tie. For one protocol, report those that matter most.

All settings of simulate run apply, and stay fixed if given, except that lower
and higher loads are always tried. A list of values makes one analysis for each.
The exit code is 1 if a run fails a check; a reversal is not a failure.`,
		Example: `  simulate sensitivity --protocol 2pl,to,occ --distribution zipfian
  simulate sensitivity --protocol 2pl,occ --distribution zipfian --metric p99 \
    --vary fsync,clients --vary theta=0.5,0.7,0.9`,
		Args: noArgs,
		RunE: cmd.run,
	}
	cmd.settings.define(c)
	textVar(c, &cmd.options.Metric, "metric", "a metric, such as p99 or long.starved", "`metric` to rank by, overall or as CLASS.METRIC (default: throughput, or goodput with a deadline)")
	markMetricFlags(c, "metric")
	c.Flags().StringArrayVar(&cmd.options.Vary, "vary", nil, "try only these `settings`, even if given: NAME,NAME or NAME=VALUES; may be repeated")
	c.Flags().BoolVar(&cmd.options.DesignChoices, "design-choices", false, "also vary the protocols' parameters and their own optimizations, and report these separately")
	cmd.define(c)
	c.Flags().BoolVar(&cmd.details, "details", false, "show every reversal, and why an alternative is undecided or not possible")
	cmd.files.define(c)
	return c
}

func (cmd *sensitivityCommand) run(c *cobra.Command, _ []string) error {
	if err := cmd.resolveFlags(); err != nil {
		return err
	}
	plan, err := planSensitivity(cmd.env, &cmd.settings, &cmd.options)
	if err != nil {
		return err
	}
	return cmd.execute(c.Context(), plan)
}

func planSensitivity(env *environment, settings *settingsFlags, options *sensitivity.Options) (*searchPlan, error) {
	s, runs, err := settings.expand(env, sensitivity.Expand) // A link may set options.
	if err != nil {
		return nil, err
	}
	plan, err := sensitivity.New(s, runs, *options)
	if err != nil {
		return nil, bad(err)
	}
	run := func(execute search.Executor) (*searchResult, error) {
		report, err := plan.Run(execute)
		if err != nil {
			return nil, err
		}
		return sensitivityResult(report), nil
	}
	return &searchPlan{kind: store.Sensitivity, spec: s, options: options, notes: plan.Notes, run: run, runPart: plan.RunPart}, nil
}

func sensitivityResult(r *sensreport.Report) *searchResult {
	return &searchResult{
		failed: len(r.Failures) > 0,
		text: func(env *environment, details bool) string {
			detail := senstext.Brief
			if details {
				detail = senstext.Full
			}
			detail.Program = env.program.invocation
			return senstext.Text(r, styler, env.terminal.width, detail)
		},
		json:   r.WriteJSON,
		page:   func(w io.Writer) error { return page.WriteSensitivity(w, r) },
		charts: func() ([]figures.File, error) { return figures.Sensitivity(r) },
	}
}
