package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"interleave/cmd/live"
	"interleave/internal/base/atomicfile"
	"interleave/internal/base/exit"
	"interleave/internal/experiment/pool"
	"interleave/reports"
	"interleave/sim/spec"
)

func (a *app) runCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "run",
		Short: "Simulate a workload and compare protocols (default command)",
		Args:  noArgs,
	}
	settings, output := addSpecFlags(c), addOutputFlags(c)
	printSpec := c.Flags().Bool("print-spec", false, "print the settings as a spec file instead of running")
	printLink := addPrintLink(c)
	c.RunE = func(c *cobra.Command, _ []string) error {
		if err := output.settle(); err != nil {
			return err
		}
		if *printLink != "" {
			if err := checkPrintLink(c); err != nil {
				return err
			}
		}
		s, runs, err := a.expand(settings)
		if err != nil {
			return err
		}
		if *printSpec {
			for _, name := range []string{"metric", "require", "until", "cures", "follow", "out", "html", "figures", "svg", "trace"} {
				if c.Flags().Changed(name) {
					a.note("--" + name + " has no effect with --print-spec, and is not part of a spec")
				}
			}
			_, err := io.WriteString(a.out, s.YAML())
			return err
		}
		if err := s.CheckFiles(runs); err != nil {
			return bad(err)
		}
		if err := output.checkMetricsOfRuns(c, runs); err != nil {
			return err
		}
		a.noteUnusedMetric(&output.view)
		output.asked = runs
		runs = a.shareOf(runs, &output.part)
		if err := output.checkFiles(runs); err != nil {
			return err
		}
		output.spec = s
		switch {
		case output.until.c != nil:
			return a.findLimits(c.Context(), runs, output)
		case output.cures:
			return a.findCures(c.Context(), runs, output)
		case output.follow.String() != "":
			return a.follow(c.Context(), runs, output)
		}
		output.shared = settings.shared
		if *printLink != "" {
			task := output.shared.Task
			output.shared, output.linkAt = live.LinkTo(s), *printLink
			output.shared.Task = task
			if _, err := output.shared.Spec(); err != nil {
				return badf("print-link: %w", err)
			}
			if _, _, err := output.shared.Open(); err != nil {
				a.note("the web UI will reject this " + err.Error() + "; it still works with --link")
			}
			a.noteExtensionsInLink(runs)
		}
		return a.compare(c.Context(), runs, output)
	}
	return c
}

func noArgs(c *cobra.Command, args []string) error {
	if len(args) > 0 {
		if c.Flags().Lookup("protocol") == nil {
			return badf("argument: %q is not expected: %s takes no arguments", args[0], c.CommandPath())
		}
		if isBool(args[0]) {
			return badf("argument: %q is not expected: a boolean value needs an equals sign, as in --%s=%s", args[0], boolFlagGiven(c), args[0])
		}
		return badf("argument: %q is not expected: settings are flags, such as --protocol 2pl", args[0])
	}
	return nil
}

// expand returns the runs that flags and spec file ask for.
func (a *app) expand(flags *specFlags) (*spec.Spec, []spec.Run, error) {
	return a.expandWith(flags, (*spec.Spec).Expand)
}

func (a *app) expandWith(flags *specFlags, expand func(*spec.Spec) ([]spec.Run, error)) (*spec.Spec, []spec.Run, error) {
	s, err := flags.spec(a.in)
	if err != nil {
		return nil, nil, err
	}
	runs, err := expand(s)
	if err != nil {
		return nil, nil, bad(err)
	}
	for _, n := range slices.Concat(flags.notes, s.Notes()) {
		a.note(n)
	}
	return s, runs, nil
}

// compare carries out the runs and prints them in order.
func (a *app) compare(ctx context.Context, runs []spec.Run, o *outputFlags) error {
	jobs := make([]pool.Job, len(runs))
	for i, r := range runs {
		if r.History != "" && (i == 0 || filepath.Dir(r.History) != filepath.Dir(runs[i-1].History)) {
			atomicfile.RemoveAbandoned(filepath.Dir(r.History))
		}
		jobs[i] = jobOf(r, o)
	}
	results, err := a.performMissing(ctx, jobs, o)
	finished := 0
	var done []*reports.Result
	for _, r := range results {
		if r == nil {
			continue
		}
		done = append(done, r)
		if r.Verdict != reports.VerdictCutShort {
			finished++
		}
	}
	incomplete := err != nil && ctx.Err() == nil
	if incomplete {
		for _, r := range done {
			r.MissOthers(len(runs) - len(done))
		}
	}
	show := func(results []*reports.Result) error {
		if incomplete && (o.format == "answer" || o.format == "table") {
			a.show(fmt.Sprintf("%s  %d of %s finished: stopped after an error\n\n", styler.Bad("INCOMPLETE"), len(done), plural(len(runs), "run")))
		}
		return a.showExperiment(o.spec, &o.view, results)
	}
	err = a.conclude(ctx, done, fmt.Sprintf("interrupted after %d of %s", finished, plural(len(runs), "run")), err, o, show)
	a.nameHistories(jobs, results)
	if ctx.Err() == nil {
		a.checkThresholds(&o.view, done)
	}
	return err
}

// jobOf is the job of a run whose output is as the flags say.
func jobOf(r spec.Run, o *outputFlags) pool.Job {
	j := pool.NewJob(r)
	j.Wall, j.Events = o.wall, o.trace
	return j
}

// conclude writes the results, and returns why there are no more: err, or that a signal came.
func (a *app) conclude(ctx context.Context, done []*reports.Result, cut string, err error, o *outputFlags, show func([]*reports.Result) error) error {
	for _, r := range done {
		if r.Verdict.Failed() {
			a.code = exitFailed
		}
	}
	// Before anything is printed: head, for one, ends the command when it has read enough.
	// An experiment is whole, and the spec alone makes its runs again.
	experiment := o.out != "" && o.part.n == 0 && o.until.c == nil && err == nil && ctx.Err() == nil && a.sweep(o).Whole()
	drawn := a.writePictures(ctx, o, done, experiment)
	linked := err == nil && ctx.Err() == nil && a.tellLink(o, done)
	if !linked && (len(done) > 0 || err == nil) {
		a.ask(o)
		if werr := show(done); werr != nil {
			return fmt.Errorf("write the results: %w", werr)
		}
	}
	if ctx.Err() != nil {
		return exit.Interrupted(cut)
	}
	return cmp.Or(err, drawn)
}

// nameHistories says where the histories of several runs are: not in the file that was
// asked for.
func (a *app) nameHistories(jobs []pool.Job, results []*reports.Result) {
	var written []string
	for i, r := range results {
		if jobs[i].History != "" && r != nil && r.Verdict != reports.VerdictCutShort {
			written = append(written, jobs[i].History)
		}
	}
	switch n := len(written); {
	case len(jobs) == 1 || n == 0:
	case n == 1:
		fmt.Fprintln(a.err, "simulate: note: wrote 1 history file: "+written[0])
	default:
		fmt.Fprintf(a.err, "simulate: note: wrote %d history files: %s to %s\n", n, written[0], written[n-1])
	}
}
