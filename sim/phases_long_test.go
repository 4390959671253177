//go:build long

package sim_test

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/reports/analysis/stats"
)

// The steady runs have other seeds, and so other requests.
func TestLongPhaseAgreesWithSteadyRun(t *testing.T) {
	const seeds = 4
	random := rng.Seed(130).Stream("cases")
	draw := func(values ...string) string { return values[random.Uint64n(uint64(len(values)))] }
	for range 20 {
		common := "check=false distribution=zipfian keys=20000 protocol=" + draw("2pl", "2pl-nowait", "2pl-woundwait", "occ", "to", "si", "mvto", "tictoc")
		load := []string{"clients=" + draw("4", "12", "32"), "think=" + draw("0s", "exp:5ms", "20ms")}
		if draw("open", "closed", "closed") == "open" {
			common, load = common+" rate=200", []string{"rate=" + draw("100", "400", "600")}
		}
		own := append(load, "theta="+draw("0", "0.5", "0.7"), "read="+draw("0.2", "0.5", "0.9"), "ops="+draw("2", "5", "8"))
		values := map[string][2][]float64{}
		for seed := range seeds {
			phased := runFields(t, fmt.Sprintf("%s seed=%d phases=before:500ms:theta=0.9,ops=3;long:5s:%s;after:200ms", common, seed+1, strings.Join(own, ",")))
			steady := runFields(t, fmt.Sprintf("%s seed=%d duration=5s %s", common, seed+101, strings.Join(own, " ")))
			for _, name := range []string{"throughput", "latency_mean_ns", "abort_ratio"} {
				values[name] = [2][]float64{append(values[name][0], measured(t, phased, "phase:long", name)), append(values[name][1], measured(t, steady, "all", name))}
			}
		}
		for name, sides := range values {
			got, gotError := stats.MeanAndError(sides[0])
			want, wantError := stats.MeanAndError(sides[1])
			t.Logf("%s %v: %s is %.4g against %.4g", common, own, name, got, want)
			// The 24 requests that are open when the phase begins commit during its 5 s.
			allowed := 4*math.Hypot(gotError, wantError) + 0.01*want + map[string]float64{"throughput": 24.0 / 5, "abort_ratio": 0.001}[name]
			if math.Abs(got-want) > allowed {
				t.Errorf("%s %v: %s is %v in the phase, and %v in a steady run", common, own, name, got, want)
			}
		}
	}
}

func TestMovingHotSetIsAsHotAsAFixedOne(t *testing.T) {
	const hot = "workload-param=hot-data=0.0003 workload-param=hot-ops=0.5 ops=4 cpus=1 clients=48 check=false "
	for _, protocol := range []string{"protocol=2pl-woundwait ", "protocol=2pl-nowait "} {
		for _, length := range []string{"duration=2s ", "duration=8s ", "duration=40s "} {
			fixed := runFields(t, hot+protocol+length+"distribution=hotspot").Throughput
			for _, every := range []string{"workload-param=every=100", "workload-param=every=3s"} {
				moving := runFields(t, hot+protocol+length+"distribution=moving-hotspot "+every).Throughput
				if math.Abs(moving/fixed-1) > 0.15 {
					t.Errorf("%s%s%s: %.0f/s against %.0f/s with a fixed hot set", protocol, length, every, moving, fixed)
				}
			}
		}
	}
}
