//go:build long

package nightly

import (
	"io"
	"math/rand/v2"
	"os"
	"slices"
	"testing"

	"interleave/reports"
	"interleave/reports/analysis/regress"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// BenchmarkPlantedLosses measures how often the guide's job detects a loss in one configuration. Both sides of a trial
// are drawn from seeds that the pilots did not use, so every random draw differs. It is a benchmark because it takes minutes.
func BenchmarkPlantedLosses(b *testing.B) {
	const draws, seeds, trials = 4, 5, 200
	text, err := os.ReadFile("../../examples/nightly.yaml")
	must(b, err)
	j := &Job{Spec: spec.New(), Build: "build", Tolerance: regress.Uniform(regress.DefaultTolerance), Pool: pool.Pool{Engine: sim.Run, Parallel: 1, Log: io.Discard}}
	must(b, j.Spec.Load("nightly.yaml", text))
	j.Runs, err = j.Spec.Expand()
	must(b, err)
	x, err := newRunner(j, &directory{root: b.TempDir()})
	must(b, err)
	first, err := newSizer(j, &history{}, nil).execute(b.Context(), x)
	must(b, err)
	matches := match(first, first)
	pools := make([]regress.Sample, len(matches))
	for i, m := range matches {
		n := &night{job: j, runner: x, further: map[string][]*reports.Result{}}
		pools[i], err = n.runSeeds(b.Context(), &m, seedsAfter(m.New.Runs, draws*seeds))
		must(b, err)
	}
	random := rand.New(rand.NewPCG(1, 2))
	fails := func(planted int, loss float64) bool {
		for i, p := range pools {
			random.Shuffle(len(p.Runs), func(a, b int) { p.Runs[a], p.Runs[b] = p.Runs[b], p.Runs[a] })
			matches[i].Old[0].Sample = sampleOf(p.Runs[:seeds])
			matches[i].New = sampleOf(slices.Clone(p.Runs[seeds : 2*seeds]))
		}
		for i, r := range matches[planted].New.Runs {
			slower := *r
			slower.Throughput *= 1 - loss
			matches[planted].New.Runs[i] = &slower
		}
		rep := regress.CompareMatched(matches, j.Tolerance)
		return rep.Worse() || rep.Inconclusive()
	}
	for i, p := range pools {
		failed := map[float64]int{}
		for _, loss := range []float64{0, 0.06, 0.08} {
			failed[loss] = 0
			for range trials {
				if fails(i, loss) {
					failed[loss]++
				}
			}
		}
		b.Logf("%s: failures in %d nights, by loss: %v", keyOf(p.Runs[0]), trials, failed)
	}
}
