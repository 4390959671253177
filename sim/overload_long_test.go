//go:build long

package sim_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/reports/result"
)

var (
	overloadDraw  = flag.Uint64("overload-draw", 2, "the seed of the cases of TestVerdictsAgreeWithLongerRuns")
	closedDraw    = flag.Uint64("closed-draw", 4, "the seed of the cases of TestClosedLoopVerdictsAgreeWithLongerRuns")
	overloadCases = flag.Int("overload-cases", 5, "the number of cases in each")
)

func oneOf(r *rand.Rand, values ...string) string { return values[r.IntN(len(values))] + " " }

// capacities caches the peak throughput of each system that was drawn.
var capacities = map[string]float64{}

// drawSystem returns a random protocol and workload, a kind of fault, and 70 to 95% of the peak throughput of a closed loop.
func drawSystem(t *testing.T, r *rand.Rand) (system, fault string, rate float64) {
	system = "check=false protocol=" + oneOf(r, "2pl", "2pl", "to", "occ", "2pl-woundwait", "2pl-nowait", "mvto", "ssi") + oneOf(r,
		"distribution=uniform keys=1000", "distribution=uniform keys=300", "distribution=zipfian theta=0.8",
		"distribution=uniform cpus=1 cpu-op=500us", "distribution=uniform keys=2000 cpus=1 cpu-op=400us")
	if capacities[system] == 0 {
		for _, clients := range []string{"4", "8", "16", "32"} {
			capacities[system] = max(capacities[system], runWith(t, strings.Fields(system+"duration=4s clients="+clients)...).Throughput)
		}
	}
	fault = oneOf(r, "surge=2:clients", "surge=4:clients", "pause:n2", "slow-disk=10:n1", "crash:leader0", "partition:leader1", "delay=5ms:all")
	return system, strings.TrimSpace(fault), capacities[system] * (0.7 + 0.25*r.Float64())
}

// drawOverload returns a random open loop with a fault.
func drawOverload(t *testing.T, r *rand.Rand) string {
	system, fault, rate := drawSystem(t, r)
	return system + fmt.Sprintf("rate=%.0f seed=%d ", rate, 1+r.IntN(1000)) +
		"clients=" + oneOf(r, "100", "300") + oneOf(r, "", "", "", "mpl=8", "mpl=16", "deadline=300ms", "max-open=80") +
		"fault=" + fault + "@4s+" + oneOf(r, "100ms", "400ms", "1s")
}

// drawClosedLoop returns a random closed loop with think time and a fault.
func drawClosedLoop(t *testing.T, r *rand.Rand) string {
	system, fault, rate := drawSystem(t, r)
	if strings.HasPrefix(fault, "surge") { // only an open loop can have one
		fault = "pause:n1"
	}
	think := float64(1 + r.IntN(2))
	return system + fmt.Sprintf("clients=%.0f think=exp:%vs seed=%d ", rate*think, think, 1+r.IntN(1000)) +
		oneOf(r, "", "", "", "mpl=16", "deadline=300ms") + "fault=" + fault + "@4s+" + oneOf(r, "100ms", "400ms", "1s")
}

// fate reads the end of a long run from its time series, which the rule under test does not use. The run has failed if,
// in its last third, it commits under 90% of the arrivals or its backlog stays above anything before the fault and grows.
func fate(r *result.Result) string {
	o := r.OverTime
	last, before := len(o.Commits)*2/3, int((4e9-r.WarmupNS)/o.StepNS)
	var arrived, committed uint64
	for i := last; i < len(o.Commits); i++ {
		arrived, committed = arrived+o.Arrivals[i], committed+o.Commits[i]
	}
	switch high := slices.Min(o.Backlog[last:]) > 2*slices.Max(o.Backlog[:before])+10; {
	case r.Verdict.NoProgress(), 10*committed < 9*arrived, high && o.Backlog[len(o.Backlog)-1] > o.Backlog[last]:
		return "fails"
	case high:
		return "drains"
	default:
		return "is normal"
	}
}

// The evidence in the manual has 60 cases, which take over five minutes. By default, the test repeats the first five.
func TestVerdictsAgreeWithLongerRuns(t *testing.T) {
	r := rand.New(rand.NewPCG(*overloadDraw, 0))
	counts := map[string]int{}
	for range *overloadCases {
		settings := drawOverload(t, r)
		short := runOne(t, specOf(t, strings.Fields(settings+"duration=12s")...)[0])
		long := runOne(t, specOf(t, strings.Fields(settings+"duration=36s")...)[0])
		outcome := fmt.Sprintf("%s, and then %s", short.RecoveryVerdict(), fate(long))
		counts[outcome]++
		t.Logf("%s (%s, %s): %s", outcome, long.RecoveryVerdict(), long.Verdict, settings)
		if short.RecoveryVerdict() == result.Recovered && fate(long) == "fails" {
			t.Errorf("a collapse is called a recovery; the backlog is %v", long.OverTime.Backlog)
		}
		if short.Availability.Baseline != long.Availability.Baseline {
			t.Errorf("the baseline is %v in the short run, but %v in the long one", short.Availability.Baseline, long.Availability.Baseline)
		}
	}
	t.Log(counts)
}

func meanCount(counts []uint64) (mean float64) {
	for _, n := range counts {
		mean += float64(n) / float64(len(counts))
	}
	return mean
}

// A closed loop has failed if the last third of the long run has under 90% of the throughput before the fault. The offered
// load is no reference, because an admission limit may never have served it. The evidence in the manual has 30 cases.
func TestClosedLoopVerdictsAgreeWithLongerRuns(t *testing.T) {
	r := rand.New(rand.NewPCG(*closedDraw, 0))
	counts := map[string]int{}
	for range *overloadCases {
		settings := drawClosedLoop(t, r) + "warmup=1s "
		short := runOne(t, specOf(t, strings.Fields(settings+"duration=12s")...)[0])
		long := runOne(t, specOf(t, strings.Fields(settings+"duration=36s")...)[0])
		commits := long.OverTime.Commits
		share := meanCount(commits[len(commits)*2/3:]) / meanCount(commits[:(4e9-long.WarmupNS)/long.OverTime.StepNS])
		fails := long.Verdict.NoProgress() || share < 0.9
		verdict := short.RecoveryVerdict()
		if verdict == result.Recovered && short.Availability.LastingLoss != nil { // its caveat states the loss
			verdict += " in part"
		}
		outcome := fmt.Sprintf("%s, and then fails: %t", verdict, fails)
		counts[outcome]++
		t.Logf("%s (%.2f of the throughput, %s, %s): %s", outcome, share, long.RecoveryVerdict(), long.Verdict, settings)
		if verdict == result.Recovered && fails {
			t.Errorf("a lasting loss is called a recovery; the commits are %v", long.OverTime.Commits)
		}
	}
	t.Log(counts)
}
