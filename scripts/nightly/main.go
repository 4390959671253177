// Command nightly builds simulate from the working directory and runs simulate nightly with it:
//
//	go run ./scripts/nightly
//
// The exit code is 1 on a regression, 2 if the job did not complete and 3 if the comparison is
// inconclusive, but go run turns every failure into 1.
// The script cron runs it from cron and sends mail. See docs/reference/experiments.md.
package main

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strconv"
	"syscall"
	"time"

	"interleave/experiments/builds"
	"interleave/experiments/nightly"
	"interleave/internal/base/exit"
)

// exitTimeout is the exit code of timeout(1), which macOS lacks.
const exitTimeout = 124

func main() {
	dir := flag.String("dir", nightly.DefaultDir, "store results, history and reports in this `directory`")
	matrix := flag.String("matrix", "scripts/nightly/matrix.yaml", "spec `file` of the runs to compare")
	pairs := flag.Int("pairs", programs.Pairs, "`number` of paired timings of the baseline build and the new build")
	accept := flag.String("accept", "", "make the latest results the baseline and record this `reason` in the history")
	timeout := flag.Duration("timeout", 0, "interrupt the job after this `duration`, and exit with 124 (default: no limit)")
	var forwarded []string // the flags that simulate nightly validates
	forward := func(name string) func(string) error {
		return func(value string) error {
			forwarded = append(forwarded, "--"+name+"="+value)
			return nil
		}
	}
	flag.Func("tolerance", "allowed regression in `percent`, also by metric as in 5%,p99=15% (default: the baseline's, or 5%)", forward("tolerance"))
	flag.Func("speed", "spec `file` for the CPU time benchmark (default: the runs of the matrix)", forward("speed"))
	flag.Func("budget", "lengthen runs up to this `number` of million operations a night", forward("budget"))
	flag.Func("defaults", "use the defaults of this `version` instead of the baseline's", forward("defaults"))
	flag.BoolFunc("details", "print the full report", forward("details"))
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if *timeout != 0 {
		ctx, stop = context.WithTimeout(ctx, *timeout)
		defer stop()
	}
	var err error
	accepting := false
	flag.Visit(func(f *flag.Flag) { accepting = accepting || f.Name == "accept" })
	switch {
	case flag.NArg() > 0:
		err = fmt.Errorf("argument: %q is not expected: want only flags", flag.Arg(0))
	case accepting: // needs no build
		err = nightly.Accept(*dir, *accept, time.Now(), os.Stdout)
	case *pairs < 1:
		err = fmt.Errorf("pairs: %d is not allowed: want 1 or more", *pairs)
	default:
		err = buildAndRun(ctx, filepath.Clean(*dir), append(forwarded, "--spec", *matrix, "--pairs", strconv.Itoa(*pairs))...)
	}
	var status *exec.ExitError
	switch {
	case err == nil:
	case errors.Is(ctx.Err(), context.DeadlineExceeded):
		fmt.Fprintf(os.Stderr, "nightly: timed out after %v: run again to resume\n", *timeout)
		os.Exit(exitTimeout)
	case errors.As(err, &status) && status.Exited(): // simulate has printed the reason
		os.Exit(status.ExitCode())
	case ctx.Err() != nil:
		fmt.Fprintln(os.Stderr, "nightly: interrupted: run again to resume")
		os.Exit(exit.Interrupt)
	default:
		fmt.Fprintln(os.Stderr, "nightly:", err)
		os.Exit(exit.BadInput)
	}
}

// buildAndRun returns an *exec.ExitError only for simulate, never for the build.
func buildAndRun(ctx context.Context, dir string, args ...string) error {
	if err := nightly.MarkStarted(dir, os.Stderr); err != nil {
		return err
	}
	simulate, err := filepath.Abs(filepath.Join(dir, ".build", nightly.ExecutableName()))
	if err != nil {
		return err
	}
	if text, err := exec.CommandContext(ctx, "go", "build", "-buildvcs=auto", "-o", simulate, "./cmd/simulate").CombinedOutput(); err != nil {
		return nightly.ReportFailure(dir, os.Stderr, fmt.Errorf("build: %v: %s", err, bytes.TrimSpace(text)))
	}
	c := exec.CommandContext(ctx, simulate, append([]string{"nightly", "--git", "--dir", dir}, args...)...)
	c.Stdout, c.Stderr = os.Stdout, os.Stderr
	// Windows cannot send an interrupt, but there Ctrl-C reaches simulate through the console.
	c.Cancel = func() error { return c.Process.Signal(os.Interrupt) } // it keeps its finished runs
	c.WaitDelay = 10 * time.Second                                    // A job that has not stopped by then is killed.
	return c.Run()
}
