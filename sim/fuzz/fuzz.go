// Package fuzz tests a protocol or a policy under random workloads, settings and faults, from a Go test. It
// draws the same cases as simulate fuzz --protocol NAME; see docs/reference/experiments.md.
package fuzz

import (
	"cmp"
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/sim"
	"interleave/sim/fuzz/fuzzer"
	"interleave/sim/pool"
)

// Options selects the cases. The zero value is usable.
type Options struct {
	Runs int      // number of cases; 0 means 200
	Seed rng.Seed // 0 means 1
	// Params fixes parameters of the protocol by name. The others are drawn at random, so fix any that has values
	// which prevent progress by design.
	Params map[string]string
	// Commit fixes the commit protocol, to a name or a comma-separated list; "" draws it at random.
	// With it, nearly all cases have several shards, and most lose a leader while commits are in flight.
	Commit string
	// Policy names a registered policy that all cases use. Its parameters are drawn too, unless Params has them.
	Policy string
}

// Run simulates random cases of a registered protocol, one at a time, and logs their coverage. At
// the first failed check, failure to recover, panic or hang, it shrinks the case and fails t with
// a command that reproduces it. It also fails t if the protocol works with none of the commit protocols
// in Options.Commit.
//
// The simulations run in this process. They are faster if TestMain calls sim.TuneProcess.
func Run(t testing.TB, protocol string, o Options) {
	t.Helper()
	if o.Runs < 0 {
		t.Fatalf("fuzz: Runs: %d is not allowed: want at least 0", o.Runs)
	}
	pinned := map[string]string{}
	if o.Commit != "" {
		pinned["commit"] = o.Commit
	}
	space, notes, err := fuzzer.Space{
		Seed: cmp.Or(o.Seed, 1), Protocols: []string{protocol}, Params: o.Params, Parts: pinned, Policy: o.Policy, Size: fuzzer.AllSizes,
	}.Compatible()
	if err != nil {
		t.Fatalf("fuzz: %v", err)
	}
	for _, note := range notes {
		t.Logf("fuzz: %s", note)
	}
	report, err := fuzzer.Search{
		Space: space,
		First: 1, Step: 1, Last: cmp.Or(o.Runs, 200),
		Parallel: 1, NewExecutor: func() pool.Executor { return pool.Engine(sim.Run) },
	}.Run(t.Context())
	switch {
	case err != nil:
		t.Fatalf("fuzz: %v", err)
	case len(report.Failures) > 0:
		t.Errorf("\n%v", report)
	default:
		t.Logf("\n%v", report)
	}
}
