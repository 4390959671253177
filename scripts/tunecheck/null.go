//go:build unix

package main

import (
	"fmt"
	"strconv"

	"interleave/internal/experiment/tune"
	"interleave/internal/render/tunereport"
	"interleave/reports"
	"interleave/sim/rng"
	"interleave/sim/spec"
)

// falseClaims tunes the retry settings of a read-only workload, which never retries. With common
// random numbers all configurations then give equal runs, which is easy. So the searches are
// repeated with unrelated seeds for each configuration, where the winner is always a lucky one.
func falseClaims() {
	const searches = 100
	unpaired := func(r spec.Run) *reports.Result {
		r.Seed = rng.Seed(r.Seed.Key(r.Command()))
		return simulate(r)
	}
	for i, engine := range []func(spec.Run) *reports.Result{simulate, unpaired} {
		counts := map[tunereport.Status]int{}
		for seed := range searches {
			s := specOf("protocol=2pl", "distribution=uniform", "keys=1000", "read=1", "ops=2", "clients=4", "requests=400", "warmup=5ms", "seed="+strconv.Itoa(seed+1))
			counts[search(s, tune.Options{Vary: []string{"retry,backoff,backoff-max,jitter"}, Budget: 60}, engine).Status]++
		}
		fmt.Printf("%s: gain claimed in %d of %d searches; %v\n", []string{"common seeds", "unrelated seeds"}[i], counts[tunereport.Improved], searches, counts)
	}
}
