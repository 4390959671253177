package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"interleave/internal/layout"
	"interleave/reports"
	"interleave/sim/programs"
)

func (a *app) compareCommand() *cobra.Command {
	o := compareFlags{percent: 5, format: "text", pairs: programs.Pairs}
	c := &cobra.Command{
		Use:   "compare OLD NEW [-- SETTINGS]",
		Short: "Set new results beside old ones, and fail when something is worse",
		Long: `Set new results beside old ones, both written by simulate run --format json;
standard input is named -, and a directory of simulate run --out stands for the
runs in it. Runs are matched by their settings, and those with
equal digests are the same event by event. Of the others, throughput, mean
latency and abort ratio are judged, with several seeds p99 latency, too: worse
is what has changed for the worse by more than the tolerance and beyond chance.
What is chance, the runs' own intervals tell or, better, several seeds (--seed
1..5). All figures are judged together: where only chance differs, at most one
comparison in a hundred finds something worse. The exit code is 1 when
something is worse, when a run fails that did not, and when one is missing.

OLD and NEW can also be two builds of this program. Both carry out the runs of
simulate run with the settings after --, in turn and several times. Then their
processor time is judged, too: worse is 10 % more, beyond chance.`,
		Example: "  simulate run --format json > old.json\n  simulate run --format json > new.json   (another version, or one flag changed)\n  simulate compare old.json new.json\n  simulate compare ./simulate-old ./simulate-new -- --protocol 2pl,occ",
		Args: func(c *cobra.Command, args []string) error {
			if dash := c.ArgsLenAtDash(); dash >= 0 {
				o.settings, args = args[dash:], args[:dash]
			}
			if len(args) != 2 {
				return badf("files: %d given: want the old results and the new ones", len(args))
			}
			if args[0] == "-" && args[1] == "-" {
				return badf("files: both are standard input: want at most one that is")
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
	c.Flags().Var(&countFlag{count: &o.percent, most: 1000, unit: "%"}, "tolerance", "percent by which a metric may be worse, for the abort ratio points")
	choiceVar(c, &o.format, "format", []string{"text", "markdown", "junit"}, "output: text, markdown (for a pull request) or junit (for CI systems)")
	c.Flags().BoolVar(&o.exact, "exact", false, "fail when any run differs in an event or a written value")
	countVar(c.Flags(), &o.pairs, "pairs", 1, maxProcesses, "how often two programs take turns: more find smaller differences of speed, fewer than 8 only great ones")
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
		return nil, badf("files: only one of %s and %s is a program: want two programs, or two results", before, after)
	case first:
		return a.comparePrograms(ctx, before, after, tolerance, o)
	case len(o.settings) > 0:
		return nil, badf("files: settings after -- are given with results, which have theirs: want two programs")
	}
	old, err := a.results(before)
	if err != nil {
		return nil, err
	}
	new, err := a.results(after)
	if err != nil {
		return nil, err
	}
	c, err := reports.Compare(old, new, tolerance)
	if err != nil {
		return nil, badf("%s, %s: %w", before, after, err)
	}
	return c, nil
}

func (a *app) comparePrograms(ctx context.Context, before, after string, tolerance float64, o *compareFlags) (*reports.Changes, error) {
	a.patience.Store(int64(grace)) // to end the processes
	meter := newMeter(a.err, o.pairs)
	defer meter.stop()
	c, err := programs.Compare(ctx, before, after, o.settings, tolerance, o.pairs, func(pair int) { meter.progress(pair, 1, 1) })
	switch {
	case ctx.Err() != nil:
		return nil, errInterrupted{"interrupted"}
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
	if c.Worse || o.exact && c.Different > 0 {
		a.code = exitFailed
	}
	return nil
}

// results reads the file's, or those that simulate run --out has kept in a directory.
func (a *app) results(file string) ([]*reports.Result, error) {
	if at, err := os.Stat(file); err == nil && at.IsDir() {
		return a.keptResults(file)
	}
	if strings.HasSuffix(file, keptEnding) {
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
		return nil, badf("%s: %w: want results, as simulate run --format json writes them", file, err)
	}
	return results, nil
}

// keptResult is readKept for commands to which a damaged file is bad input.
func keptResult(file string) (*reports.Result, string, error) {
	r, build, err := readKept(file)
	if errors.Is(err, errDamaged) {
		err = fmt.Errorf("%w: want it as it was, or made anew by the simulate run that made it", err)
	}
	return r, build, bad(err)
}

// keptResults reads the runs of a directory. Those of several builds of the program are no
// one experiment: a difference between two of them may be the program's.
func (a *app) keptResults(dir string) ([]*reports.Result, error) {
	files, planned, err := a.runFiles(dir)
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
			return nil, badf("%s: it has runs of two builds of this program, such as %s and %s: want one, which the simulate run that made them gives, carried out again",
				dir, first, f)
		}
		all = append(all, r)
	}
	if !planned {
		inOrder(all)
	}
	if len(all) == 0 {
		return nil, badf("%s: it has no runs: want a directory of simulate run --out", dir)
	}
	return all, nil
}
