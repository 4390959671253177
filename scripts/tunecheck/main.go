//go:build unix

// Command tunecheck measures the quality of simulate tune, for docs/evidence/simulator.md.
//
//	go run ./scripts/tunecheck grid [N...]   against an exhaustive grid and random search
//	go run ./scripts/tunecheck null          false claims where no setting has an effect
//
// N selects scenarios, from 1. All five take about ten CPU minutes.
//
// A grid varies mpl, retry, backoff, backoff-max and one more setting: 576 points for 2pl and
// 2pl-timeout, and 540 for the others. Runs have Zipfian keys, quorum replication and 500 requests. The
// grid uses three seeds per point; its ten best are then compared on ten more, which its CPU time
// excludes. Tune and random search (one seed per point) get 140 runs, three times each. Every choice is
// measured on 30 fresh seeds.
//
// The null check tunes the retry settings of a read-only workload, once with common seeds and twice with
// unrelated seeds for each configuration, so that the winner is always a lucky one. The last searches plan the
// lengths of their runs.
package main

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"interleave/internal/analysis/tunereport"
	"interleave/internal/experiment/pool"
	"interleave/internal/experiment/tune"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
)

func main() {
	sim.TuneProcess()
	switch args := os.Args[1:]; {
	case len(args) == 1 && args[0] == "null":
		falseClaims()
	case len(args) > 0 && args[0] == "grid":
		fmt.Println("| Scenario | Points | Default | Grid best | Tuned (worst) | Random (worst) | CPU, tuned / grid |\n|---|--:|--:|--:|--:|--:|--:|")
		for i, s := range scenarios {
			if len(args) == 1 || slices.Contains(args[1:], strconv.Itoa(i+1)) {
				s.compare()
			}
		}
	default:
		fmt.Fprintln(os.Stderr, "usage: tunecheck grid [N...] | tunecheck null")
		os.Exit(2)
	}
}

func must[T any](v T, err error) T {
	if err != nil {
		fmt.Fprintln(os.Stderr, "tunecheck:", err)
		os.Exit(1)
	}
	return v
}

// specOf reads settings of the form NAME=VALUES. A name with a dot is a protocol parameter.
func specOf(settings ...string) *spec.Spec {
	s := spec.New()
	for _, setting := range settings {
		name, value, _ := strings.Cut(setting, "=")
		if strings.Contains(name, ".") {
			name, value = "param", setting
		}
		must(0, s.Set(name, value))
	}
	return s
}

func simulate(r spec.Run) *reports.Result {
	return must(sim.Run(context.Background(), r, sim.Options{}))
}

// search tunes one protocol, executing each run with engine.
func search(s *spec.Spec, o tune.Options, engine func(spec.Run) *reports.Result) *tunereport.Best {
	plan := must(tune.New(s, must(tune.Expand(s)), o))
	return &must(plan.Run(func(_ string, jobs []pool.Job) ([]*reports.Result, error) {
		var results []*reports.Result
		for _, job := range jobs {
			results = append(results, engine(job.Spec))
		}
		return results, nil
	})).Best[0]
}

func cpuTime() time.Duration {
	var usage syscall.Rusage
	must(0, syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
