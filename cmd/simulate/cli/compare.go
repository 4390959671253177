package cli

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"interleave/experiments/builds"
	"interleave/experiments/formerdefaults"
	"interleave/internal/base/shell"
	"interleave/reports"
	"interleave/reports/analysis/regress"
	"interleave/reports/render/changes"
	"interleave/reports/render/suggest"
	"interleave/sim/pool"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// compareCommand implements simulate compare.
type compareCommand struct {
	env *environment
	comparisonFlags
	pairs    int
	settings []string // the arguments after --, which are passed to two executables
}

func newCompareCommand(env *environment) *cobra.Command {
	cmd := &compareCommand{env: env, pairs: programs.Pairs}
	c := &cobra.Command{
		Use:   "compare OLD NEW [-- SETTINGS]",
		Short: "Compare results with a baseline; exit 1 on regression",
		Long: `Compare NEW results with the baseline OLD. Each is a file written by simulate
run --format json, a directory written by --out, or - for standard input.

Runs are matched by their settings. Equal digests mean identical events. Other
runs are compared on throughput, mean and p99 latency, abort rate, starvation
and, with faults, availability. Classes and client zones are compared too, and
so is any metric that --metric, --tolerance or the spec of the runs names.

A regression is a change for the worse that exceeds the tolerance and is
statistically significant. The test uses each run's confidence intervals or,
more reliably, the variation between seeds (--seed 1..5). It is corrected for
multiple comparisons, with a family-wise error rate of 1%.

OLD and NEW can also be two simulate executables. They run alternately with the
settings after --, and their CPU time is compared too. A statistically
significant increase of 10% or more is a regression.

The exit code is 1 on a regression, weaker isolation or durability, a new
anomaly, different work (such as more rollbacks), or a run that is missing,
newly failing or newly unstable. It is 3 if a loss can be neither confirmed nor
dismissed, or if both sides are unstable or otherwise invalid.`,
		Example: `  simulate run --format json > old.json
  simulate run --fsync 1ms --format json > new.json
  simulate compare old.json new.json
  simulate compare ./simulate-old ./simulate-new -- --protocol 2pl,occ`,
		Args: cmd.parseArgs,
		RunE: cmd.run,
	}
	cmd.define(c)
	countVar(c, &cmd.pairs, "pairs", 1, maxProcesses, "number of timing pairs when comparing executables; fewer than 8 detect only large differences")
	return c
}

// parseArgs validates OLD and NEW, and saves the settings that follow them.
func (cmd *compareCommand) parseArgs(c *cobra.Command, args []string) error {
	if dash := c.ArgsLenAtDash(); dash >= 0 {
		cmd.settings, args = args[dash:], args[:dash]
	}
	if len(args) != 2 {
		return badf("files: %d given: want two, the baseline and the new results", len(args))
	}
	if args[0] == "-" && args[1] == "-" {
		return badf("files: both are standard input: want - for at most one")
	}
	return nil
}

func (cmd *compareCommand) run(c *cobra.Command, args []string) error {
	before, after := args[0], args[1]
	cmd.noteUnused(cmd.env)
	var report *regress.Report
	var err error
	switch first, second := programs.Is(before), programs.Is(after); {
	case first != second:
		return badf("files: only one of %s and %s is an executable: want two executables or two sets of results", before, after)
	case first:
		report, err = cmd.comparePrograms(c.Context(), before, after)
	case len(cmd.settings) > 0:
		return badf("files: settings after -- do not apply to saved results: want two executables")
	default:
		report, err = cmd.compareResults(before, after)
	}
	if err != nil {
		return err
	}
	return cmd.showChanges(report)
}

// compareResults compares two sets of stored results.
func (cmd *compareCommand) compareResults(before, after string) (*regress.Report, error) {
	old, err := readResults(cmd.env, before)
	if err != nil {
		return nil, err
	}
	new, err := readResults(cmd.env, after)
	if err != nil {
		return nil, err
	}
	old, new = formerdefaults.Pinned(old), formerdefaults.Pinned(new)
	noteMixedSystems(cmd.env, slices.Concat(old, new))
	return cmd.compare(before, after, old, new, store.SpecIn(before), store.SpecIn(after))
}

// compare tests the results of the files or executables before and after. specs are those of the runs, or nil.
func (cmd *compareCommand) compare(before, after string, old, new []*reports.Result, specs ...*spec.Spec) (*regress.Report, error) {
	all := slices.Concat(old, new)
	tolerance, err := cmd.criteria(all, specs...)
	if err != nil {
		return nil, err
	}
	if err := tolerance.Check(all); err != nil {
		return nil, bad(err)
	}
	if text := changes.NotTested(tolerance.Undefined(all)); text != "" {
		cmd.env.note(text)
	}
	old, new = formerdefaults.Explicit(old, new)
	c, err := regress.Compare(old, new, tolerance)
	if err != nil {
		return nil, badf("%s, %s: %w", before, after, err)
	}
	return c, nil
}

// comparePrograms runs two executables, and compares their results and their CPU time.
func (cmd *compareCommand) comparePrograms(ctx context.Context, before, after string) (*regress.Report, error) {
	cmd.env.setGracePeriod(pool.Grace) // The child processes must be stopped.
	meter := pool.NewMeter(cmd.env.err, 2*cmd.pairs)
	defer meter.Stop()
	speed, results, err := programs.Time(ctx, before, after, cmd.settings, cmd.pairs, func(pair int) {
		meter.Done(2 * pair)
		meter.Done(2*pair + 1)
	})
	switch {
	case ctx.Err() != nil:
		return nil, errInterrupted
	case err != nil:
		return nil, bad(err)
	}
	c, err := cmd.compare(before, after, results[0], results[1], cmd.specOfPrograms())
	if err != nil {
		return nil, err
	}
	command := []string{"simulate", "compare", before, after}
	if len(cmd.settings) > 0 {
		command = append(append(command, "--"), cmd.settings...)
	}
	c.AddSpeed(regress.Speed(speed), shell.Join(command...))
	return c, nil
}

// specOfPrograms returns a spec with the metric that the settings of two executables name, or nil. The executables have
// accepted the settings, so any that this build does not know can be ignored.
func (cmd *compareCommand) specOfPrograms() *spec.Spec {
	var settings settingsFlags
	flags := pflag.NewFlagSet("run", pflag.ContinueOnError)
	flags.ParseErrorsAllowlist.UnknownFlags = true
	flags.StringVar(&settings.file, "spec", "", "")
	name := flags.String("metric", "", "")
	if flags.Parse(cmd.settings) != nil {
		return nil
	}
	if *name != "" {
		settings = settingsFlags{given: []setting{{"metric", *name}}}
	}
	s, _ := settings.load(strings.NewReader(""))
	return s
}

// showChanges prints the comparison and sets the exit code.
func (cmd *compareCommand) showChanges(c *regress.Report) error {
	plain := changes.ForCompare(c, io.Discard, reports.Width)
	switch cmd.format {
	case "markdown":
		fmt.Fprint(cmd.env.out, plain.Markdown())
	case "junit":
		text, err := plain.JUnit(cmd.exact)
		if err != nil {
			return err
		}
		fmt.Fprint(cmd.env.out, text)
	default:
		view := changes.ForCompare(c, cmd.env.newOutput(suggest.Context{}), cmd.env.terminal.width)
		if cmd.details {
			cmd.env.show(view.Text())
		} else {
			cmd.env.show(view.Summary())
		}
	}
	switch {
	case c.Worse():
		cmd.env.fail()
	case cmd.exact && c.Different > 0:
		fmt.Fprintln(cmd.env.err, "simulate: --exact: the results are not identical to the baseline")
		cmd.env.fail()
	case c.Inconclusive(), c.Withheld != nil && !cmd.exact: // With --exact, the question is only whether the runs are identical.
		cmd.env.exitCode = exitInconclusive
	}
	return nil
}
