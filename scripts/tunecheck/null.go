package main

import (
	"fmt"
	"strings"

	"interleave/experiments/tune"
	"interleave/internal/kernel/rng"
	"interleave/reports"
	"interleave/reports/analysis/tunereport"
	"interleave/sim/spec"
)

// falseClaims tunes the retry settings of a read-only workload, which never retries. With common
// random numbers all configurations then give equal runs, which is easy. So the searches are
// repeated with unrelated seeds for each configuration, where the winner is always a lucky one.
func falseClaims() {
	const searches = 100
	unpaired := func(r spec.Run) *reports.Result {
		asked, _ := r.MarshalJSON() // a valid run
		r.Seed = rng.Seed(r.Seed.Key(r.Command()))
		result := *simulate(r)
		result.Spec = asked // Results are paired by the seed that they state.
		return &result
	}
	const workload = "protocol=2pl distribution=uniform keys=1000 read=1 ops=2 clients=4 warmup=5ms"
	for _, c := range []struct {
		name, length string
		budget       int
		engine       func(spec.Run) *reports.Result
	}{
		{"common seeds", "requests=400", 60, simulate},
		{"unrelated seeds", "requests=400", 60, unpaired},
		{"unrelated seeds, planned lengths", "", 120, unpaired},
	} {
		counts := map[tunereport.Status]int{}
		for seed := range searches {
			s := specOf(strings.Fields(fmt.Sprintf("%s %s seed=%d", workload, c.length, seed+1))...)
			counts[search(s, tune.Options{Vary: []string{"retry,backoff,backoff-max,jitter"}, Budget: c.budget}, c.engine).Status]++
		}
		fmt.Printf("%s: gain claimed in %d of %d searches; %v\n", c.name, counts[tunereport.Improved], searches, counts)
	}
}
