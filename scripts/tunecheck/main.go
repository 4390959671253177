// Command tunecheck measures the quality of the searches and of the verdicts, for docs/evidence/simulator.md.
//
//	go run ./scripts/tunecheck tuning SEED        tune against a grid
//	go run ./scripts/tunecheck peaks SEED         --clients peak against a grid
//	go run ./scripts/tunecheck limits SEED        the load of --until against long runs
//	go run ./scripts/tunecheck sensitivity SEED   the findings of sensitivity against long runs
//	go run ./scripts/tunecheck null               false claims of tune where no setting has an effect
//	go run ./scripts/tunecheck verdicts SEED      --require, compare and nightly against longer runs and more seeds
//
// The first four draw ten configurations from SEED, and print the CSV file of the same name. Each takes five to twenty
// CPU minutes. After a change to a search, use a new seed.
//
// The null check tunes the retry settings of a read-only workload, once with common seeds and twice with
// unrelated seeds for each configuration, so that the winner is always a lucky one. The last searches plan the
// lengths of their runs.
//
// The verdicts check draws 80 commands from SEED, prints each wrong verdict and a table of counts, and exits with 1 if
// a count misses its aim. It takes about half a CPU hour, and less once the true values are in its cache. Package
// verdicts describes the method, and -h after the seed lists the flags.
package main

import (
	"context"
	"encoding/csv"
	"fmt"
	"os"
	"strconv"
	"strings"

	"interleave/experiments/tune"
	"interleave/internal/kernel/rng"
	"interleave/reports"
	"interleave/reports/analysis/tunereport"
	"interleave/scripts/tunecheck/verdicts"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// checks has the header of each CSV file, and the function that draws and measures one of its rows.
var checks = map[string]struct {
	header string
	row    func(drawer) []string
}{
	"tuning":      {tuningHeader, checkTuning},
	"peaks":       {peakHeader, checkPeak},
	"limits":      {limitHeader, checkLimit},
	"sensitivity": {sensitivityHeader, checkSensitivity},
}

func main() {
	const configurations = 10
	sim.TuneProcess()
	switch args := os.Args[1:]; {
	case len(args) == 1 && args[0] == "null":
		falseClaims()
	case len(args) > 0 && args[0] == "verdicts":
		must(0, verdicts.Main(args[1:], os.Stdout))
	case len(args) == 2 && checks[args[0]].row != nil:
		check, out := checks[args[0]], csv.NewWriter(os.Stdout)
		d := drawer{Stream: rng.Seed(must(strconv.ParseUint(args[1], 10, 64))).Stream(args[0])}
		fmt.Println(check.header)
		for d.row = range configurations {
			must(0, out.WriteAll([][]string{check.row(d)}))
		}
	default:
		fmt.Fprintln(os.Stderr, "usage: tunecheck tuning|peaks|limits|sensitivity|verdicts SEED, or tunecheck null")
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

// simulateAll implements loadsearch.Executor.
func simulateAll(runs []spec.Run, _ int) (results []*reports.Result, _ error) {
	for _, r := range runs {
		results = append(results, simulate(r))
	}
	return results, nil
}

// search tunes one protocol, executing each run with engine.
func search(s *spec.Spec, o tune.Options, engine func(spec.Run) *reports.Result) *tunereport.Best {
	plan := must(tune.New(s, must(tune.Expand(s)), o))
	return &must(plan.Run(executingWith(engine))).Best[0]
}

// executingWith returns an executor of the jobs of a search.
func executingWith(engine func(spec.Run) *reports.Result) func(string, []pool.Job) ([]*reports.Result, error) {
	return func(_ string, jobs []pool.Job) (results []*reports.Result, _ error) {
		for _, job := range jobs {
			results = append(results, engine(job.Spec))
		}
		return results, nil
	}
}
