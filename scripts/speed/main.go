//go:build unix

// Command speed surveys the CPU time and peak memory of each feature, on a small input and on one ten times as large. It
// prints the table of docs/evidence/simulator.md. Run it from the root of a clone, with Node.js and Python installed:
//
//	go run ./scripts/speed [flags] [COMMIT]      also compare with a baseline, which runs alternately
//	go run -trimpath ./scripts/speed -profile    rewrite the profile for release builds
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

// options are the flags of a survey.
type options struct {
	pairs   int
	only    string
	timeout time.Duration
}

func main() {
	var opt options
	flag.IntVar(&opt.pairs, "pairs", 1, "runs of each input on each side")
	flag.StringVar(&opt.only, "only", "", "run only the features whose name matches this `regexp`")
	flag.DurationVar(&opt.timeout, "timeout", 10*time.Minute, "stop a run after this time")
	library := flag.String("library", "", "only execute the runs of these `flags`, for the survey to measure")
	profile := flag.Bool("profile", false, "rewrite "+releaseProfile+" instead of comparing")
	flag.Usage = func() {
		fmt.Fprintln(flag.CommandLine.Output(), "usage: go run ./scripts/speed [flags] [BASELINE-COMMIT]")
		flag.PrintDefaults()
	}
	flag.Parse()

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	var err error
	switch {
	case *library != "":
		err = execute(ctx, *library)
	case *profile && flag.NArg() == 0:
		err = writeProfile(ctx)
	case !*profile && flag.NArg() <= 1:
		err = survey(ctx, flag.Arg(0), opt)
	default:
		err = errors.New("want at most one baseline commit, or -profile; see -help")
	}
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "speed:", err)
		os.Exit(2)
	}
}

// survey builds the programs, and prints each feature's row as it finishes.
func survey(ctx context.Context, commit string, opt options) error {
	if opt.pairs < 1 {
		return fmt.Errorf("pairs: %d is not allowed: want at least 1", opt.pairs)
	}
	only, err := regexp.Compile(opt.only)
	if err != nil {
		return fmt.Errorf("only: %w", err)
	}
	selected, err := selectFeatures(only)
	if err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "speed")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	builds, err := buildSides(ctx, commit, dir, selected)
	if err != nil {
		return err
	}
	fmt.Println(header)
	for _, f := range selected {
		if r, failure := measure(ctx, builds, f, opt); failure == nil {
			fmt.Println(r)
		} else if err = errors.Join(err, fmt.Errorf("%s: %w", f.name, failure)); ctx.Err() != nil {
			break
		}
	}
	return err
}
