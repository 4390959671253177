// Command nightly detects regressions in Interleave's simulated metrics and in its CPU time:
//
//	go run ./scripts/nightly
//
// It builds simulate, runs matrix.yaml, and compares the results with a fixed baseline, which
// reveals gradual drift, and with the previous night. It also benchmarks the new build against
// the baseline build. The exit status is 1 on a regression. See docs/nightly.md.
//
//	night.go      one job, from build to verdict
//	keeper.go     crash-safe storage of results and history
//	report.go     the text and Markdown reports
//	commits.go    suspect commits and the git bisect commands
//	trend.go      the HTML trend report
//	cron          wrapper for cron that sends mail
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"time"

	"interleave/sim/programs"
)

func main() {
	n := night{out: os.Stdout, now: time.Now}
	flag.StringVar(&n.dir, "dir", "nightly", "store results, history and reports in this `directory`")
	flag.StringVar(&n.matrix, "matrix", "scripts/nightly/matrix.yaml", "spec `file` of the runs to compare")
	flag.StringVar(&n.speed, "speed", "scripts/nightly/speed.yaml", "spec `file` for the CPU time benchmark")
	flag.IntVar(&n.pairs, "pairs", programs.Pairs, "`number` of paired timings of the baseline build and the new build")
	accept := flag.String("accept", "", "make the latest results the baseline and record this `reason` in the history")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	var err error
	accepting := false
	flag.Visit(func(f *flag.Flag) { accepting = accepting || f.Name == "accept" })
	switch {
	case flag.NArg() > 0:
		err = fmt.Errorf("argument: %q is not expected: want only flags", flag.Arg(0))
	case accepting:
		err = n.accept(*accept)
	default:
		err = n.run(ctx)
	}
	switch {
	case errors.Is(err, errWorse):
		os.Exit(1)
	case ctx.Err() != nil:
		fmt.Fprintln(os.Stderr, "nightly: interrupted: run again to resume")
		os.Exit(130)
	case err != nil:
		fmt.Fprintln(os.Stderr, "nightly:", err)
		os.Exit(2)
	}
}
