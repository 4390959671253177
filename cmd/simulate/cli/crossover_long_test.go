//go:build long

package cli

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/analysis/rank"
	"interleave/sim"
)

// TestFalseCrossovers splits simulated runs of one protocol at random between two names. A real lead
// is planted at an extra value, so that a single false lead makes a false crossover.
func TestFalseCrossovers(t *testing.T) {
	const points, seeds, sweeps = 6, 12, 200
	out, errs, code := command(sim.Run, "", strings.Fields(
		"--protocol occ --replication quorum --distribution zipfian --theta 0.3..0.8:0.1 --seed 1..12 --clients 8 --requests 1000 --jobs 1 --format json")...)
	var file struct{ Runs []reports.Result }
	if err := json.Unmarshal([]byte(out), &file); err != nil || code != exitOK {
		t.Fatalf("exit %d, %v: %s", code, err, errs)
	}
	byTheta := map[string][]reports.Result{}
	for _, r := range file.Runs {
		probe := r // Setting caches the spec, which is replaced below
		byTheta[probe.Setting("theta")] = append(byTheta[probe.Setting("theta")], r)
	}
	random := rand.New(rand.NewPCG(1, 2))
	for _, name := range []string{"throughput", "p99"} {
		by, _ := rank.Parse(name, nil)
		for _, n := range []int{1, 3, 5} {
			claims := 0
			for range sweeps {
				var all []*reports.Result
				for point := range points + 1 {
					runs := byTheta[fmt.Sprintf("0.%d", 3+point%points)]
					for i, pick := range random.Perm(seeds)[:2*n] {
						r := runs[pick]
						r.Spec = fmt.Appendf(nil, `{"protocol":"p%d","ops":%d,"seed":%d}`, i%2, point, i/2)
						if point == points && i%2 == 1 {
							r.Throughput, r.Latency.P99NS = 3*r.Throughput, 3*r.Latency.P99NS
						}
						all = append(all, &r)
					}
				}
				claims += min(len(rank.ConfirmedCrossovers(by, all)), 1)
			}
			const most = 16 // 5% plus two standard errors
			if t.Logf("%s, %d seeds: %d false crossovers in %d sweeps", name, n, claims, sweeps); claims > most {
				t.Errorf("want at most %d", most)
			}
		}
	}
}
