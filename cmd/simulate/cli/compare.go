package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"interleave/internal/base/exit"
	"interleave/internal/base/layout"
	"interleave/internal/experiment/formerdefaults"
	"interleave/internal/experiment/pool"
	"interleave/internal/experiment/store"
	"interleave/reports"
	"interleave/sim/programs"
)

func (a *app) compareCommand() *cobra.Command {
	o := compareFlags{percent: 5, format: "text", pairs: programs.Pairs}
	c := &cobra.Command{
		Use:   "compare OLD NEW [-- SETTINGS]",
		Short: "Compare results with a baseline; exit 1 on regression",
		Long: `Compare NEW results with the baseline OLD. Each is a file written by simulate
run --format json, a directory written by --out, or - for standard input.

Runs are matched by their settings. Equal digests mean identical events. Other
runs are compared on throughput, mean and p99 latency, abort rate, starvation
and, with faults, availability.

A regression is a change for the worse that exceeds the tolerance and is
statistically significant. The test uses each run's confidence intervals or,
more reliably, the variation between seeds (--seed 1..5). It is corrected for
multiple comparisons, with a family-wise error rate of 1%.

OLD and NEW can also be two simulate executables. They run alternately with the
settings after --, and their CPU time is compared too. A statistically
significant increase of 10% or more is a regression.

The exit code is 1 on a regression, a newly failing run or a missing run. It is
3 if a metric is much worse but the results cannot confirm it, as with one seed
of a run with faults.`,
		Example: `  simulate run --format json > old.json
  simulate run --format json > new.json   # after changing the code or a flag
  simulate compare old.json new.json
  simulate compare ./simulate-old ./simulate-new -- --protocol 2pl,occ`,
		Args: func(c *cobra.Command, args []string) error {
			if dash := c.ArgsLenAtDash(); dash >= 0 {
				o.settings, args = args[dash:], args[:dash]
			}
			if len(args) != 2 {
				return badf("files: %d given: want two, the baseline and the new results", len(args))
			}
			if args[0] == "-" && args[1] == "-" {
				return badf("files: both are standard input: want - for at most one")
			}
			return nil
		},
		RunE: func(c *cobra.Command, args []string) error {
			changes, err := a.changes(c.Context(), args[0], args[1], &o)
			if err != nil {
				return err
			}
			return a.writeChanges(changes, &o)
		},
	}
	c.Flags().Var(&countFlag{count: &o.percent, most: 1000, unit: "%"}, "tolerance", "allowed regression in `percent` (percentage points for the abort rate)")
	choiceVar(c, &o.format, "format", []string{"text", "markdown", "junit"}, "output format: text, markdown (for a pull request) or junit (for CI systems)")
	c.Flags().BoolVar(&o.exact, "exact", false, "exit 1 if any event or written value differs")
	countVar(c.Flags(), &o.pairs, "pairs", 1, maxProcesses, "number of timing pairs when comparing executables; fewer than 8 detect only large differences")
	return c
}

// compareFlags are how two results, or two programs, are compared.
type compareFlags struct {
	percent, pairs int
	exact          bool
	format         string
	settings       []string // of the runs of two programs
}

// changes compares two files of results, or two programs.
func (a *app) changes(ctx context.Context, before, after string, o *compareFlags) (*reports.Changes, error) {
	tolerance := float64(o.percent) / 100
	switch first, second := programs.Is(before), programs.Is(after); {
	case first != second:
		return nil, badf("files: only one of %s and %s is an executable: want two executables or two sets of results", before, after)
	case first:
		return a.comparePrograms(ctx, before, after, tolerance, o)
	case len(o.settings) > 0:
		return nil, badf("files: settings after -- do not apply to saved results: want two executables")
	}
	old, err := a.results(before)
	if err != nil {
		return nil, err
	}
	new, err := a.results(after)
	if err != nil {
		return nil, err
	}
	old, new = formerdefaults.Explicit(old, new)
	c, err := reports.Compare(old, new, tolerance)
	if err != nil {
		return nil, badf("%s, %s: %w", before, after, err)
	}
	return c, nil
}

func (a *app) comparePrograms(ctx context.Context, before, after string, tolerance float64, o *compareFlags) (*reports.Changes, error) {
	a.patience.Store(int64(pool.Grace)) // to end the processes
	meter := pool.NewMeter(a.err, o.pairs)
	defer meter.Stop()
	c, err := programs.Compare(ctx, before, after, o.settings, tolerance, o.pairs, func(pair int) { meter.Progress(pair, 1, 1) })
	switch {
	case ctx.Err() != nil:
		return nil, exit.Interrupted("interrupted")
	case err != nil:
		return nil, bad(err)
	}
	return c, nil
}

func (a *app) writeChanges(c *reports.Changes, o *compareFlags) error {
	switch o.format {
	case "markdown":
		fmt.Fprint(a.out, c.Markdown())
	case "junit":
		text, err := c.JUnit(o.exact)
		if err != nil {
			return err
		}
		fmt.Fprint(a.out, text)
	default:
		var text layout.Styled
		if err := c.WriteText(&text, a.screen.width); err != nil {
			return err
		}
		a.show(text.String())
	}
	if !c.Worse && o.exact && c.Different > 0 {
		fmt.Fprintln(a.err, "simulate: --exact: the results are not identical to the baseline")
	}
	if c.Worse || o.exact && c.Different > 0 {
		a.code = exitFailed
	} else if c.Inconclusive {
		a.code = exit.Inconclusive
	}
	return nil
}

// results reads the file's, or those that simulate run --out has kept in a directory.
func (a *app) results(file string) ([]*reports.Result, error) {
	if at, err := os.Stat(file); err == nil && at.IsDir() {
		return a.keptResults(file)
	}
	if strings.HasSuffix(file, store.RunSuffix) {
		r, _, err := keptResult(file)
		return []*reports.Result{r}, err
	}
	in, err := a.open(file)
	if err != nil {
		return nil, err
	}
	defer in.Close()
	results, err := reports.ReadJSON(in)
	switch {
	case errors.Is(err, reports.ErrNewerFormat):
		return nil, badf("%s: %w", file, err)
	case err != nil:
		return nil, badf("%s: %w: want the output of simulate run --format json", file, err)
	}
	return results, nil
}

// keptResult is store.ReadRun for commands to which a damaged file is bad input.
func keptResult(file string) (*reports.Result, string, error) {
	r, build, err := store.ReadRun(file)
	if errors.Is(err, store.ErrDamaged) {
		err = fmt.Errorf("%w: restore the file, or repeat the simulate run command that wrote it", err)
	}
	return r, build, bad(err)
}

// keptResults reads the runs of a directory. Those of several builds of the program are no
// one experiment: a difference between two of them may be the program's.
func (a *app) keptResults(dir string) ([]*reports.Result, error) {
	files, planned, err := store.RunFiles(dir, a.err)
	if err != nil {
		return nil, err
	}
	var all []*reports.Result
	build, first := "", ""
	for _, f := range files {
		r, b, err := keptResult(filepath.Join(dir, f))
		switch {
		case err != nil:
			return nil, err
		case first == "":
			build, first = b, f
		case b != build:
			return nil, badf("%s: contains runs from different builds, such as %s and %s: repeat the simulate run command with one build",
				dir, first, f)
		}
		all = append(all, r)
	}
	if !planned {
		store.Sort(all)
	}
	if len(all) == 0 {
		return nil, badf("%s: no runs found: want a directory written by simulate run --out", dir)
	}
	return all, nil
}
