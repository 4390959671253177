//go:build unix

// Command speed compares the CPU time and peak memory of the working tree with those of a
// baseline commit, for docs/evidence/simulator.md. Run it from the root of a clone:
//
//	go run ./scripts/speed [flags] COMMIT
//	go run -trimpath ./scripts/speed -profile    rewrite the profile for release builds
//
// Each side is built as scripts/release builds it: with PGO if it has a profile.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"regexp"
	"time"
)

// options are the flags of a comparison.
type options struct {
	pairs   int
	only    string
	long    bool
	pgo     bool
	timeout time.Duration
}

func main() {
	var opt options
	flag.IntVar(&opt.pairs, "pairs", 5, "pairs of alternating runs for each speed target")
	flag.StringVar(&opt.only, "only", "", "run only the benchmarks whose name matches this `regexp`")
	flag.BoolVar(&opt.long, "long", false, "also run the sweeps, tune and 20 million requests, which take minutes each")
	flag.BoolVar(&opt.pgo, "pgo", true, "build with profile-guided optimization")
	flag.DurationVar(&opt.timeout, "timeout", time.Minute, "stop a run of a scaling benchmark after this time")
	profile := flag.Bool("profile", false, "rewrite "+releaseProfile+" instead of comparing")
	flag.Usage = func() {
		fmt.Fprintln(flag.CommandLine.Output(), "usage: go run ./scripts/speed [flags] BASELINE-COMMIT")
		flag.PrintDefaults()
	}
	flag.Parse()

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	var err error
	switch {
	case *profile && flag.NArg() == 0:
		err = writeProfile(ctx)
	case !*profile && flag.NArg() == 1:
		err = compare(ctx, flag.Arg(0), opt)
	default:
		err = errors.New("want one baseline commit, or -profile; see -help")
	}
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "speed:", err)
		os.Exit(2)
	}
}

// compare builds both sides, and prints each benchmark's row as it finishes.
func compare(ctx context.Context, commit string, opt options) error {
	if opt.pairs < 1 {
		return fmt.Errorf("pairs: %d is not allowed: want at least 1", opt.pairs)
	}
	only, err := regexp.Compile(opt.only)
	if err != nil {
		return fmt.Errorf("only: %w", err)
	}
	selected, err := selectBenchmarks(only, opt.long)
	if err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "speed")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	programs, err := buildBoth(ctx, commit, dir, opt.pgo)
	if err != nil {
		return err
	}
	fmt.Print(header(commit))
	var rows []row
	for _, b := range selected {
		r, err := measure(ctx, programs, b, opt)
		if err != nil {
			return fmt.Errorf("%s: %w", b.name, err)
		}
		fmt.Println(r)
		rows = append(rows, r)
	}
	fmt.Print(relativeCosts(rows))
	return nil
}
