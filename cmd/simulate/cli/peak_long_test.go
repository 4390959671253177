//go:build long

package cli

import (
	"flag"
	"fmt"
	"math"
	"strconv"
	"strings"
	"testing"

	"interleave/internal/testutil/golden"
	"interleave/reports"
	"interleave/sim"
)

var allPeaks = flag.Bool("all-peaks", false, "in TestPeakAgainstGrid, check more than one peak of each kind")

type gridPoint struct {
	Clients    int
	Throughput float64
}

// TestPeakAgainstGrid compares the search for the peak with grids of loads. Each grid has steps of about 25%, or 5% under a condition, and a
// seed that neither the search nor the reported run uses.
func TestPeakAgainstGrid(t *testing.T) {
	const (
		zipfian = "--distribution zipfian --theta "
		regions = " --pipeline --network five-regions --nodes 5 --shards 5 --workload-param txn-shards=2 --workload-param remote=0.1"
	)
	const kinds = 5 // The first cases are limited by the CPU, by waits, by aborts, by convoys across regions and by a condition.
	for i, c := range []struct {
		flags     string
		low, high int
		p99       float64 // the bound in milliseconds, or 0
	}{
		{"--protocol 2pl --distribution uniform --cpus 1", 25, 250, 0},
		{"--protocol 2pl " + zipfian + "0.85", 4, 30, 0},
		{"--protocol occ " + zipfian + "0.8", 16, 200, 0},
		{"--protocol cockroach " + zipfian + "0.7" + regions, 25, 200, 0},
		{"--protocol mvto " + zipfian + "0.6", 30, 48, 30},
		{"--protocol si --distribution uniform --mpl 16 --think 10ms", 25, 200, 0},
		{"--protocol to " + zipfian + "0.95", 4, 32, 0},
		{"--protocol 2pl-nowait --retry immediate " + zipfian + "0.9", 1, 16, 0},
		{"--protocol calvin --cpus 1 " + zipfian + "0.99", 60, 500, 0},
		{"--protocol 2pl --distribution uniform --cpus 0 --keys 2000", 16, 128, 0},
		{"--protocol 2pl --workload tpcc --workload-param warehouses=2", 4, 32, 0},
	} {
		if i >= kinds && !*allPeaks && !golden.Rewriting() {
			break
		}
		t.Run(c.flags, func(t *testing.T) {
			flags := strings.Fields(c.flags + " --replication quorum --format json --jobs 1")
			run := func(more ...string) []*reports.Result {
				out, errs, _ := command(sim.Run, "", append(more, flags...)...)
				results, err := reports.ReadJSON(strings.NewReader(out))
				if err != nil {
					t.Fatal(err, errs)
				}
				return results
			}
			search := []string{"--clients", "peak"}
			if c.p99 > 0 {
				search = append(search, "--subject-to", "p99 < "+strconv.FormatFloat(c.p99, 'f', -1, 64)+"ms")
			}
			peak := run(search...)[0]
			steps := 4
			if c.p99 > 0 { // throughput still rises steeply at the bound
				steps = 20
			}
			gridRun := func(load int, requests string) *reports.Result {
				return run("--clients", strconv.Itoa(load), "--seed", "101", "--requests", requests, "--check=false")[0]
			}
			probe := fmt.Sprint(c, gridRun(c.low, "1000").Digest, peak.Digest)
			grid := golden.LongRuns(t, "testdata/peak-grids.json", c.flags, probe, func() (best gridPoint) {
				for load := c.low; load <= c.high; load += max(1, load/steps) {
					r := gridRun(load, "24000")
					meets := c.p99 == 0 || float64(r.Latency.P99NS) < c.p99*1e6
					if !r.Verdict.Failed() && !r.Unstable() && meets && r.Throughput > best.Throughput {
						best = gridPoint{load, r.Throughput}
					}
				}
				return best
			})
			best := grid.Throughput
			t.Logf("%s, %s%s: %.0f/s at %d clients; grid: %.0f/s at %d; %+.1f%%", peak.Peak.Shape, peak.Peak.Limit, peak.Peak.Resource,
				peak.Throughput, peak.Peak.Clients, best, grid.Clients, 100*(peak.Throughput/best-1))
			allowed := 0.05 * best
			if half := peak.Confidence.Throughput.Half; half > 2*allowed { // convoys; the manual reports this case
				allowed = half
			}
			if peak.Throughput < best { // A lower bound may fall short by its headroom.
				allowed = max(allowed, peak.Peak.Headroom*peak.Throughput)
			}
			if math.Abs(peak.Throughput-best) > allowed {
				t.Errorf("the peak is not within %.0f/s of the best point of the grid", allowed)
			}
		})
	}
}
