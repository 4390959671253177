package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"interleave/experiments/builds"
	"interleave/experiments/nightly"
	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// keptExecutable returns the file that a night stores, so that later nights can time it.
var keptExecutable = pool.Executable

// nightlySettings is the built-in spec of simulate nightly. scripts/nightly has the same spec as a file.
var nightlySettings = []setting{{"protocol", "all"}, {"distribution", "uniform,zipfian"}, {"seed", "1..5"}} // value: a stored baseline needs the same runs

// nightlyCommand implements simulate nightly.
type nightlyCommand struct {
	env                                *environment
	dir, spec, speed, accept, defaults string
	pairs, jobs, budget                int
	git                                bool
	comparisonFlags
}

func newNightlyCommand(env *environment) *cobra.Command {
	cmd := &nightlyCommand{env: env, dir: nightly.DefaultDir, pairs: programs.Pairs}
	c := &cobra.Command{
		Use:   "nightly",
		Short: "Track results from night to night; exit 1 on regression",
		Long: `Run a spec and compare the results with a baseline. If this executable is not
the baseline's, compare their CPU time too. The first results become the
baseline, and an improvement joins it once new seeds have confirmed it.

A regression is a statistically significant change for the worse that exceeds
the tolerance, as in simulate compare. It fails every night until it is undone,
or --accept replaces the baseline. If the spec names a metric, it is tested too.
Without --tolerance, a night has the tolerance of its baseline.

If the spec gives no run length, pilot runs choose lengths that detect a loss
near the tolerance, and later nights reuse them. Each night says how small a
loss of throughput it can detect.

The directory keeps every night's results, the latest full report (report.txt
and report.md) and a trend page (trend.html). An interrupted job resumes.

The exit code is 1 on a regression, a weaker guarantee, a new anomaly, different
work, a failed check or an unusable baseline, and 2 if the job could not be
completed. It is 3 if even 24 seeds on each side neither confirm nor dismiss a
loss, or if a configuration is unstable and has not been accepted as such.`,
		Example: `  simulate nightly --spec workload.yaml
  simulate nightly --spec workload.yaml --tolerance 2%
  simulate nightly --accept "the new index slows down writes"`,
		Args: noArgs,
		RunE: cmd.run,
	}
	outputVar(c, &cmd.dir, "dir", directoryOutput, "store results, history and reports in this `directory`")
	inputVar(c, &cmd.spec, "spec", specValues, "spec `file` of the runs to compare; without it, every protocol with and without skew on five seeds")
	textVar(c, &cmd.speed, "speed", "a file", "spec `file` of the CPU time benchmark; without it, the runs of --spec are timed")
	textVar(c, &cmd.accept, "accept", "a reason to record in the history", "make the latest results the baseline and record this `reason`, instead of running")
	textVar(c, &cmd.defaults, "defaults", "a version such as 0.2.0", "use the defaults of this `version` (default: the spec's version, or else the defaults of the baseline)")
	countVar(c, &cmd.pairs, "pairs", 1, maxProcesses, "number of paired timings of the baseline's executable and this one")
	countVar(c, &cmd.budget, "budget", 1, 1_000_000, fmt.Sprintf("lengthen runs up to this many million operations a night (default: the baseline's budget, or %d)", nightly.DefaultBudget))
	cmd.define(c)
	protocolFileVar(c)
	jobsVar(c, &cmd.jobs, "runs")
	c.Flags().BoolVar(&cmd.git, "git", false, "list suspect commits and bisection commands; the working directory must be a clone of the program's source")
	return c
}

func (cmd *nightlyCommand) run(c *cobra.Command, _ []string) error {
	if cmd.accept != "" {
		for _, name := range givenFlags(c, "spec", "defaults", "speed", "pairs", "budget", "jobs", "git", "tolerance", "metric", "exact", "format", "details") {
			cmd.env.note("--" + name + " has no effect with --accept, which runs nothing")
		}
	}
	err := pool.CatchPanic(func() error { return cmd.runJob(c.Context()) })
	switch {
	case err == nil:
	case errors.Is(err, nightly.ErrRegression):
		cmd.env.fail()
	case errors.Is(err, nightly.ErrInconclusive):
		cmd.env.exitCode = exitInconclusive
	case c.Context().Err() != nil:
		return exit.Interrupted("interrupted: run again to resume")
	default: // The exit code must not be 1, which schedulers report as a regression.
		fmt.Fprintln(cmd.env.err, "simulate: "+input.PrintableLines(err.Error()))
		cmd.env.exitCode = exitBadInput
	}
	return nil
}

// runJob runs the nightly job or, with --accept, replaces its baseline.
func (cmd *nightlyCommand) runJob(ctx context.Context) error {
	workers := (&executor{env: cmd.env, parallel: cmd.jobs}).pool()
	if cmd.accept != "" {
		return nightly.Accept(cmd.dir, cmd.accept, time.Now(), cmd.env.out)
	}
	settings := &settingsFlags{file: cmd.spec, defaults: cmd.defaults}
	if cmd.spec == "" {
		settings.given = nightlySettings
	}
	var refusal error // The job decides whether it counts, because the spec may be that of an earlier release.
	s, runs, errSpec := settings.expand(cmd.env, func(s *spec.Spec) (runs []spec.Run, _ error) {
		runs, refusal = s.Expand()
		return runs, nil
	})
	tolerance, errMetric := cmd.criteria(nil, s)
	executable, errExecutable := keptExecutable()
	build, errBuild := buildID()
	if err := errors.Join(errSpec, errMetric, errExecutable, errBuild); err != nil {
		return nightly.ReportFailure(cmd.dir, cmd.env.err, err)
	}
	cmd.noteUnused(cmd.env)
	noteUnusedKeys(cmd.env, s)
	if refusal == nil {
		noteUnusedFiles(cmd.env, runs)
	}
	var benchmark []string
	if cmd.speed != "" {
		benchmark = []string{"--spec", cmd.speed}
		// Validate the spec now: the benchmark runs only when the executable changes, which may be months away.
		if _, _, err := (&settingsFlags{file: cmd.speed}).expand(cmd.env, (*spec.Spec).Expand); err != nil {
			cmd.env.note("--speed is unusable, so the CPU time benchmark will fail: " + err.Error())
		}
	}
	job := nightly.Job{
		Dir: cmd.dir, Spec: s, Runs: runs, Refusal: refusal, Pool: workers,
		Executable: executable, Build: build, Commit: commit(), Package: cmd.env.program.pkg, Invocation: cmd.env.program.invocation,
		Tolerance: tolerance, KeepTolerance: !cmd.tolerance.given, Exact: cmd.exact, Budget: cmd.budget,
		Benchmark: benchmark, Pairs: cmd.pairs, Git: cmd.git,
		Out: cmd.env.out, Format: cmd.reportFormat(), Now: time.Now,
	}
	return job.Run(ctx)
}

// noteUnusedKeys names the keys of a spec that only describe the experiment, or shape the output of simulate run.
func noteUnusedKeys(env *environment, s *spec.Spec) {
	unused := slices.DeleteFunc(append([]string{"question", "source", "setup", "answer", "figures"}, layoutNames...), func(key string) bool { return s.Texts(key) == nil })
	if len(unused) > 0 {
		env.notef("these keys of the spec have no effect on a nightly job: %s", strings.Join(unused, ", "))
	}
}

// reportFormat returns the form of the report that the flags select.
func (cmd *nightlyCommand) reportFormat() nightly.Format {
	switch {
	case cmd.format == "markdown":
		return nightly.Markdown
	case cmd.format == "junit":
		return nightly.JUnit
	case cmd.details:
		return nightly.Details
	default:
		return nightly.Summary
	}
}
