//go:build long

package nightly

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"interleave/reports"
	"interleave/reports/analysis/regress"
	"interleave/sim"
	"interleave/sim/spec"
)

// The loss that a first night states is detected in at least 90% of the comparisons of simulated runs. Each trial draws
// both sides from a pool of seeds, and scales the throughput of the new side.
func TestStatedLossIsDetectedInSimulatedRuns(t *testing.T) {
	const trials, seeds, tolerance = 1000, 5, 0.02
	for _, distribution := range []string{"uniform", "zipfian"} {
		s := spec.New()
		must(t, s.Load("spec.yaml", []byte("protocol: 2pl\nreplication: quorum\ncheck: false\nrequests: 2000\nseed: 1..120\ndistribution: "+distribution+"\n")))
		runs, err := s.Expand()
		must(t, err)
		var pool []*reports.Result
		for _, run := range runs {
			r, err := sim.Run(t.Context(), run, sim.Options{})
			must(t, err)
			pool = append(pool, r)
		}
		random, detected, stated := rand.New(rand.NewPCG(1, 2)), 0, 0.0
		for range trials {
			random.Shuffle(len(pool), func(i, j int) { pool[i], pool[j] = pool[j], pool[i] })
			loss := regress.Forecast(pool[:seeds], regress.Uniform(tolerance)).Power[0].DetectableLoss(tolerance)
			var slower []*reports.Result
			for _, r := range pool[seeds : 2*seeds] {
				scaled := *r
				scaled.Throughput *= 1 - loss
				slower = append(slower, &scaled)
			}
			stated += loss / trials
			if regress.CompareNearest(pool[:seeds], slower, regress.Uniform(tolerance)).Changed[0].Changes[0].Assessment == regress.Regression {
				detected++
			}
		}
		outcome := fmt.Sprintf("%s keys: a loss of %.1f%% is detected in %d of %d trials", distribution, 100*stated, detected, trials)
		if t.Log(outcome); detected < trials*90/100 || detected > trials*98/100 {
			t.Error(outcome + ", want 90% to 98%")
		}
	}
}
