package cli

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"time"

	"github.com/spf13/cobra"

	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/experiment/nightly"
	"interleave/internal/experiment/pool"
	"interleave/sim/programs"
)

// The built-in specs of simulate nightly. scripts/nightly has the same as files.
var (
	nightlySettings  = []setting{{"protocol", "all"}, {"distribution", "uniform,zipfian"}, {"seed", "1..5"}}
	nightlyBenchmark = []string{"--protocol", "2pl,to,occ,si", "--distribution", "zipfian", "--replication", "quorum"}
)

type nightlyFlags struct {
	dir, spec, speed, accept string
	pairs, jobs              int
	git                      bool
}

func (a *app) nightlyCommand() *cobra.Command {
	o := nightlyFlags{dir: nightly.DefaultDir, pairs: programs.Pairs, jobs: min(runtime.NumCPU(), maxProcesses)}
	c := &cobra.Command{
		Use:   "nightly",
		Short: "Track results from night to night; exit 1 on regression",
		Long: `Run a spec and compare the results with a fixed baseline and with the previous
night. If this executable is not the baseline's, compare their CPU time too.
The first results become the baseline; --accept replaces it.

The directory keeps every night's results, the latest report (report.txt and
report.md) and a trend page (trend.html). An interrupted job resumes.

The exit code is 1 on a regression, a failed check or an unusable baseline,
2 if the job could not be completed, and 3 if a metric is much worse but the
results cannot confirm it.`,
		Example: `  simulate nightly --spec workload.yaml
  simulate nightly --accept 'the new index slows down writes'`,
		Args: noArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			for _, name := range []string{"spec", "speed", "pairs", "jobs", "git"} {
				if o.accept != "" && c.Flags().Changed(name) {
					a.note("--" + name + " has no effect with --accept, which runs nothing")
				}
			}
			err := pool.CatchPanic(func() error { return a.nightly(c.Context(), &o) })
			switch {
			case err == nil:
			case errors.Is(err, nightly.ErrRegression):
				a.code = exitFailed
			case errors.Is(err, nightly.ErrInconclusive):
				a.code = exit.Inconclusive
			case c.Context().Err() != nil:
				return exit.Interrupted("interrupted: run again to resume")
			default: // never exit code 1, which schedulers report as a regression
				fmt.Fprintln(a.err, "simulate: "+input.PrintableLines(err.Error()))
				a.code = exitBadInput
			}
			return nil
		},
	}
	f := c.Flags()
	textVar(f, &o.dir, "dir", "a directory", "store results, history and reports in this `directory`")
	textVar(f, &o.spec, "spec", "a file, - for standard input, or an experiment (see: simulate list experiments)", "spec `file` of the runs to compare; without it, every protocol with and without skew on five seeds")
	textVar(f, &o.speed, "speed", "a file", "spec `file` of the CPU time benchmark; without it, four protocols with skew")
	textVar(f, &o.accept, "accept", "a reason to record in the history", "make the latest results the baseline and record this `reason`, instead of running")
	countVar(f, &o.pairs, "pairs", 1, maxProcesses, "number of paired timings of the baseline's executable and this one")
	countVar(f, &o.jobs, "jobs", 1, maxProcesses, "number of runs to execute in parallel, in separate processes")
	f.BoolVar(&o.git, "git", false, "list suspect commits and bisection commands; the working directory must be a clone of the program's source")
	return c
}

func (a *app) nightly(ctx context.Context, o *nightlyFlags) error {
	workers := a.workerPool(o.jobs)
	if o.accept != "" {
		return nightly.Accept(o.dir, o.accept, time.Now(), a.out)
	}
	flags := &specFlags{file: o.spec}
	if o.spec == "" {
		flags.set = nightlySettings
	}
	s, runs, errSpec := a.expand(flags)
	executable, errExecutable := pool.Executable()
	build, errBuild := thisBuild()
	if err := errors.Join(errSpec, errExecutable, errBuild); err != nil {
		return nightly.ReportFailure(o.dir, err)
	}
	benchmark := nightlyBenchmark
	if o.speed != "" {
		benchmark = []string{"--spec", o.speed}
		// The benchmark first runs when the executable changes, which may be months from now.
		if _, _, err := a.expand(&specFlags{file: o.speed}); err != nil {
			a.note("--speed is unusable, so the CPU time benchmark will fail: " + err.Error())
		}
	}
	job := nightly.Job{
		Dir: o.dir, Spec: s, Runs: runs, Pool: workers,
		Executable: executable, Build: build, Commit: commit(), Package: a.program.pkg,
		Benchmark: benchmark, Pairs: o.pairs, Git: o.git,
		Out: a.out, Now: time.Now,
	}
	return job.Run(ctx)
}
