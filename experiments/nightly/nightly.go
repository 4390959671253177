// Package nightly detects regressions from one night to the next. A night runs a spec and compares
// the results with a baseline, which only confirmed improvements and the user can change; state.go
// has these rules. It also benchmarks this executable against the baseline's. A comparison with the
// previous night shows when a change appeared, but does not affect the verdict.
//
// A night is recorded by appending its entry to the history, after all its files are on disk.
// Until then its runs are in a sweep store, from which the next job resumes. One job at a time
// holds the directory's lock.
package nightly

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"interleave/reports"
	"interleave/reports/analysis/regress"
	"interleave/reports/render/suggest"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// ErrRegression is the outcome of a recorded night with findings: a regression, a failed run or an
// unusable baseline.
var ErrRegression = errors.New("regression detected")

// ErrInconclusive is the outcome of a recorded night without findings in which even further seeds
// neither confirm nor dismiss a loss, or in which some runs cannot rule one out.
var ErrInconclusive = errors.New("inconclusive comparison")

// Job is the configuration of one night.
type Job struct {
	Dir  string
	Spec *spec.Spec
	Runs []spec.Run // of Spec; at least one, unless Refusal is set
	// Refusal is the error of expanding Spec. The job fails with it, unless the spec is valid in the release of the baseline.
	Refusal error
	Pool    pool.Pool

	Executable string          // this program's file
	Build      string          // identifies it in the sweep store
	Commit     string          // its revision; "" if unknown
	Package    string          // import path of its main package, if that is in another module
	Invocation suggest.Program // how the user starts the program

	Tolerance regress.Tolerance
	// KeepTolerance replaces the values of Tolerance by those of the baseline, if there is one.
	KeepTolerance bool
	Exact         bool // a run that is not identical to the baseline's fails the night
	Budget        int  // for the lengths of runs, in millions of operations; 0 for that of the baseline

	Benchmark []string // arguments of simulate run for the CPU time benchmark; nil to time the runs of Spec
	Pairs     int      // of timings; at least one
	Git       bool     // the working directory is a clone, whose log may be read

	Out    io.Writer // receives the report
	Format Format    // of the report on Out
	Now    func() time.Time
}

// Run executes and records the night. It returns ErrRegression or ErrInconclusive if the night does
// not pass, and another error if the job did not complete.
func (j *Job) Run(ctx context.Context) error {
	d, err := open(j.Dir, j.Pool.Log, reportFiles...)
	if err != nil {
		return err
	}
	defer d.close()
	// If the job is killed, the previous report must not pass for this night's.
	if err := d.writeIncomplete(stillRunning); err != nil {
		return err
	}
	r, err := j.record(ctx, d)
	if err != nil {
		return errors.Join(err, d.writeIncomplete(err.Error()))
	}
	err = errors.Join(d.writeReport(r), d.writeTrend(), d.clearUnfinished(), d.pruneExecutables())
	text, errFormat := r.format(j.Format)
	_, errOut := io.WriteString(j.Out, text) // last: a closed pipe ends the process
	if err := errors.Join(err, errFormat, errOut); err != nil {
		return fmt.Errorf("the night was recorded, but: %w", err)
	}
	return r.verdict().err
}

// record executes the runs, compares them and adds the night to the history.
func (j *Job) record(ctx context.Context, d *directory) (*report, error) {
	defaults, err := j.keepDefaults(d.baseline())
	if err != nil {
		return nil, err
	}
	given := j.Tolerance
	if err := j.keepTolerance(d.baseline()); err != nil {
		return nil, err
	}
	x, err := newRunner(j, d)
	if err != nil {
		return nil, err
	}
	n := &night{job: j, dir: d, runner: x, report: report{job: j}, files: map[string][]*reports.Result{}, further: map[string][]*reports.Result{}}
	if d.baseline() != nil {
		n.baseline, n.errBaseline = d.readBaseline()
	}
	n.sizer = newSizer(j, &d.history, n.baseline)
	results, err := n.sizer.execute(ctx, x)
	if err != nil {
		return nil, err
	}
	known := results
	if n.baseline != nil { // a class that has vanished is a finding, and not a mistake in the tolerance
		known = append(n.baseline.original(), results...)
	}
	if err := given.Check(known); err != nil {
		return nil, err
	}
	if n.results, err = d.stage(j.Executable, results, j.Commit); err != nil {
		return nil, err
	}
	n.entry = entry{
		Version: historyVersion, Time: timestamp(j.Now()), Simulator: sim.Version, Defaults: defaults, Commit: j.Commit,
		Tolerance: &j.Tolerance.Default, Tolerances: map[string]float64{},
		Lengths: n.sizer.tonight, Runs: summarize(n.sizer.asSpecified(n.results)),
	}
	for _, own := range j.Tolerance.Metrics {
		n.entry.Tolerances[own.Metric.String()] = own.Share
	}
	n.entry.ID = d.newID(&n.entry)
	err = n.compare(ctx)
	if ctx.Err() != nil {
		return nil, errInterrupted
	}
	if err != nil {
		return nil, err
	}
	for file, results := range n.further { // order: separate files
		if err := d.writeResults(filepath.Join(stagingDir, file), results, ""); err != nil {
			return nil, err
		}
	}
	if err := d.commit(n.entry, &n.report, n.files); err != nil || !n.upgraded || !n.report.passes() {
		return &n.report, err
	}
	return &n.report, d.acceptLatest("upgrade to version "+sim.Version+" with identical runs", j.Now())
}

// command returns a stored command as the user types it.
func (j *Job) command(stored string) string { return j.Invocation.Command(stored) }

const stillRunning = "it is still running, or was killed"

// MarkStarted creates dir and replaces its report, for a caller with lengthy work to do before
// Run. It fails if another job is active.
func MarkStarted(dir string, log io.Writer) error { return replaceReport(dir, log, stillRunning) }

// ReportFailure replaces the report in dir for a job that could not start, so that the previous
// report does not pass for this night's. It returns cause, joined with any error of its own.
func ReportFailure(dir string, log io.Writer, cause error) error {
	return errors.Join(cause, replaceReport(dir, log, cause.Error()))
}

func replaceReport(dir string, log io.Writer, why string) error {
	d, err := open(dir, log, reportFiles...)
	if err != nil {
		return err
	}
	defer d.close()
	return d.writeIncomplete(why)
}

// Accept makes the latest night in dir the baseline, and says so on out.
func Accept(dir, reason string, now time.Time, out io.Writer) error {
	if strings.TrimSpace(reason) == "" {
		return fmt.Errorf("accept: %q is not allowed: want a reason to record in the history", reason)
	}
	errEmpty := fmt.Errorf("accept: %s has no results: run the nightly job first", dir)
	if _, err := os.Stat(dir); errors.Is(err, os.ErrNotExist) {
		return errEmpty
	}
	d, err := open(dir, out)
	if err != nil {
		return err
	}
	defer d.close()
	last := d.latest()
	if last == nil {
		return errEmpty
	}
	if _, _, err := d.results(last.ID); err != nil {
		return fmt.Errorf("accept: cannot read the latest results: %w", err)
	}
	if err := d.acceptLatest(reason, now); err != nil {
		return err
	}
	err = errors.Join(d.writeTrend(), d.pruneExecutables())
	name := last.Time
	if last.Commit != "" {
		name += ", commit " + last.Commit
	}
	_, errOut := fmt.Fprintf(out, "New baseline: %s.\n", name)
	return errors.Join(err, errOut)
}

func timestamp(t time.Time) string { return t.UTC().Format(time.RFC3339) }
