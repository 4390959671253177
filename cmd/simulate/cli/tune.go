package cli

import (
	"context"
	"fmt"
	"io"
	"runtime"

	"github.com/spf13/cobra"

	"interleave/internal/base/exit"
	"interleave/internal/experiment/pool"
	"interleave/internal/experiment/store"
	"interleave/internal/experiment/tune"
	"interleave/internal/render/tunereport"
	"interleave/reports"
	"interleave/sim/spec"
)

type tuneFlags struct {
	tune.Options
	view
	jobs int
	out  string
}

func (a *app) tuneCommand() *cobra.Command {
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
	}
	settings, flags := addSpecFlags(c), c.Flags()
	f := &tuneFlags{Options: tune.Options{Budget: tune.DefaultBudget}, view: view{format: "answer"}, jobs: min(runtime.NumCPU(), maxProcesses)}
	textVar(flags, &f.Maximize, "maximize", "a metric, such as throughput", "`metric` to maximize, overall or as CLASS.METRIC (default: throughput)")
	textVar(flags, &f.Minimize, "minimize", "a metric, such as p99 or long.starved", "`metric` to minimize, such as p99 or long.starved")
	flags.StringArrayVar(&f.SubjectTo, "subject-to", nil, "`constraint`, absolute ('p99 < 50ms') or relative to the protocol's best ('throughput >= 90%'); may be repeated")
	flags.StringArrayVar(&f.Vary, "vary", nil, "search only these `settings`: NAME,NAME or NAME=VALUES; may be repeated")
	countVar(flags, &f.Budget, "budget", 1, 100_000, "maximum number of runs of each search")
	countVar(flags, &f.jobs, "jobs", 1, maxProcesses, "number of runs to execute in parallel, in separate processes")
	choiceVar(c, &f.format, "format", []string{"answer", "json"}, "output format: answer (summary) or json")
	textVar(flags, &f.out, "out", "a directory", "save the runs in this directory; repeating the command executes only the missing runs")
	textVar(flags, &f.html, "html", "a file", "write a self-contained HTML report to this file")
	textVar(flags, &f.figures, "figures", "a directory", "write each chart to this directory as PDF and SVG, with its data as CSV")
	c.RunE = func(c *cobra.Command, _ []string) error {
		s, runs, err := a.expandWith(settings, tune.Expand)
		if err != nil {
			return err
		}
		plan, err := tune.New(s, runs, f.Options)
		if err != nil {
			return bad(err)
		}
		if err := f.view.check(); err != nil {
			return err
		}
		report, err := a.runTuning(c.Context(), s, plan, f)
		if err != nil {
			return err
		}
		return a.showTuning(report, &f.view)
	}
	return c
}

// runTuning executes the runs of a plan, or takes them from --out.
func (a *app) runTuning(ctx context.Context, s *spec.Spec, plan *tune.Plan, f *tuneFlags) (*tunereport.Report, error) {
	workers, status := a.workerPool(f.jobs), pool.NewStatus(a.err)
	defer status.Stop()
	workers.Log = struct{ io.Writer }{a.err} // not a terminal: one status replaces a bar for each batch
	execute := workers.Run
	if f.out != "" {
		build, err := thisBuild()
		if err != nil {
			return nil, err
		}
		execute = func(ctx context.Context, jobs []pool.Job) ([]*reports.Result, error) {
			return workers.Resume(ctx, jobs, &store.Sweep{Dir: f.out, Spec: s, Log: a.err}, build)
		}
	}
	done := 0
	return plan.Run(func(runs []spec.Run) ([]*reports.Result, error) {
		results, err := execute(ctx, pool.NewJobs(runs))
		if ctx.Err() != nil {
			advice := "use --out to make it resumable"
			if f.out != "" {
				advice = "repeat the command to resume"
			}
			return nil, exit.Interrupted("search interrupted after " + plural(done, "run") + ": " + advice)
		}
		done += len(runs)
		status.Show(fmt.Sprintf("tuning: %d of at most %d runs", done, plan.Budget()))
		return results, err
	})
}

func (a *app) showTuning(r *tunereport.Report, v *view) error {
	if r.Failed() {
		a.code = exitFailed
	}
	drawn := writeTuningFiles(r, v) // first: a reader such as head may end the command
	if v.format != "json" {
		a.show(r.Text(styler, a.screen.width))
	} else if err := r.WriteJSON(a.out); err != nil {
		return fmt.Errorf("write the results: %w", err)
	}
	return drawn
}
