//go:build long

package cli

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"interleave/reports"
	"interleave/reports/analysis/metric"
	"interleave/sim"
)

// A gate that a short run passes must hold in a run that is twenty times as long, within the confidence intervals of the two.
// Each bound is drawn above the short run's value, so that only the evidence of a bias can keep it from passing.
func TestGatesHoldInLongerRuns(t *testing.T) {
	random := rand.New(rand.NewPCG(2027, 0))
	pick := func(choices ...string) string { return " " + choices[random.IntN(len(choices))] }
	simulate := func(line string, duration time.Duration) (*reports.Result, string) {
		stored, errs, code := command(sim.Run, "", strings.Fields(fmt.Sprint(line, " --format json --duration ", duration))...)
		if code == exitBadInput {
			t.Fatal(errs)
		}
		return resultFile(t, stored).Runs[0], stored
	}
	counts := map[int]int{}
	for seed := 1001; seed <= 1025; seed++ {
		line := fmt.Sprint("run --replication quorum --check=false --ops 4 --keys 2000 --seed ", seed, " --protocol",
			pick("2pl", "occ", "to", "2pl-woundwait", "2pl-nowait"), " --distribution", pick("uniform", "zipfian"))
		if random.IntN(3) == 0 {
			line += " --clients" + pick("32", "64", "128") + pick("", "--mpl 8", "--mpl 8 --admission-order lifo")
		} else {
			line += " --clients" + pick("8", "24")
			closed, _ := simulate(line, 2*time.Second)
			line += fmt.Sprintf(" --rate %.0f", closed.Throughput*(0.8+0.4*random.Float64()))
		}
		duration := []time.Duration{400 * time.Millisecond, time.Second, 2 * time.Second}[random.IntN(3)]
		short, stored := simulate(line, duration)
		long, _ := simulate(line, 20*duration)
		for _, name := range []string{"latency_p99_ns", "latency_mean_ns", metric.Starved} {
			was, _ := short.Estimate(metric.All, name)
			bound := was.Mean * []float64{1.5, 2, 4}[random.IntN(3)]
			if name == metric.Starved {
				bound = min(bound+0.01, 1)
			}
			gate := fmt.Sprintf("%s < %.4f", name, bound)
			_, _, code := command(nil, stored, "report", "-", "--require", gate)
			counts[code]++
			is, _ := long.Estimate(metric.All, name)
			// A long run that does not keep up, or that has clients without any commit, refutes a gate whatever its value.
			unbounded := long.Unstable() && long.OldestNS > long.WindowNS && name != "latency_p99_ns"
			if code == exitOK && (is.Mean-max(is.Half, 0) > bound+max(was.Half, 0) || unbounded) {
				t.Errorf("%s --duration %v meets %s with %+v, but the longer run has %+v (%s)", line, duration, gate, was, is, long.Outcome().Kind())
			}
		}
	}
	t.Logf("%d gates are met, %d missed and %d inconclusive", counts[exitOK], counts[exitFailed], counts[exitInconclusive])
	if counts[exitOK] == 0 || counts[exitInconclusive] == 0 || counts[exitBadInput] > 0 {
		t.Errorf("the exit codes are %v", counts)
	}
}
